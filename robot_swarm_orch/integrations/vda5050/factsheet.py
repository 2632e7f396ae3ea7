# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses a vehicle's factsheet: message limits, supported actions, size and motion limits."""

from dataclasses import dataclass, fields, replace
from functools import cached_property
from math import hypot, inf, isfinite
import re
from typing import FrozenSet, Iterator, List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.bids import TOOLS_MAX
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.envelopes import body_of, Envelope, Outline
from robot_swarm_orch.util.documents import Json

_LIMITS = ('speed_mps', 'acceleration_mps2', 'brake_mps2', 'yaw_rate_radps')
_CONTROL_ACTIONS = frozenset((
    'cancelOrder', 'startPause', 'stopPause', 'stateRequest', 'factsheetRequest'))


@dataclass(frozen=True)
class ParameterSpec:
    """A parameter of an action; is_optional: None if the factsheet does not say."""

    key: str
    data_type: str = ''
    is_optional: Optional[bool] = None


@dataclass(frozen=True)
class ActionSpec:
    """An action that a vehicle offers; parameters: None if the factsheet does not list them."""

    kind: str
    parameters: Optional[Tuple[ParameterSpec, ...]] = None
    blocking_types: Tuple[str, ...] = ()


@dataclass(frozen=True)
class Factsheet:
    """
    Limits of one vehicle; without a factsheet there are none.

    nodes: of one order, all of them released. actions: kinds that may stand at nodes, None: it
    does not say. parameters: optional ones that it takes, None: it does not say. radius_m: of the
    circle around its control point that holds it, 0: unknown. outline: the corners of its
    body [m]. largest_envelope: the name of the envelope that gives `radius_m`, if one does.
    """

    message_bytes: float = inf
    nodes: float = inf
    order_interval_s: float = 0.0
    id_length: float = inf
    has_numerical_ids: bool = False
    actions: Optional[FrozenSet[str]] = None
    parameters: Optional[FrozenSet[str]] = None
    radius_m: float = 0.0
    speed_mps: float = inf
    outline: Outline = ()
    instant_actions: Optional[FrozenSet[str]] = None  # None: it lists no action at all
    brake_mps2: float = inf
    largest_envelope: str = ''
    acceleration_mps2: float = inf
    yaw_rate_radps: float = inf
    required: Tuple[str, ...] = ()  # optional parameters of orders, as it spells them
    specs: Tuple[ActionSpec, ...] = ()
    base_nodes: float = inf         # released and not passed, over all updates of an order
    action_parameters: float = inf  # of one action
    instant_states: float = inf     # instant actions that one state lists
    load_id_length: float = inf
    load_types: Tuple[str, ...] = ()
    load_positions: Tuple[str, ...] = ()
    state_interval_s: float = 0.0   # the shortest
    report_interval_s: float = inf  # of states or visualization, unasked; inf: it does not say

    def limit(self, config: RobotConfig) -> RobotConfig:
        """Return settings whose speed, acceleration, braking and turning are within its own."""
        return replace(config, **{
            item.name: max(item.metadata['low'],
                           min(getattr(self, item.name), getattr(config, item.name)))
            for item in fields(config) if item.name in _LIMITS})

    @cached_property
    def tools(self) -> Tuple[str, ...]:
        """Return the names of all actions as a robot's tools, which orders ask for."""
        return tuple(sorted(self.actions or ()))[:TOOLS_MAX]

    @cached_property
    def lists_corridors(self) -> bool:
        """Return whether the optional parameters name the corridor of edges, or a part of it."""
        return self.lists('order.edges.corridor')

    def lists(self, parameter: str) -> bool:
        """Return whether the optional parameters name one, or a part of it."""
        return any(is_within(name, parameter.lower()) for name in self.parameters or ())

    def needs(self, parameter: str) -> bool:
        """Return whether an optional parameter of orders, or a part of it, is required."""
        return parameter.lower() in self._needed

    @cached_property
    def _needed(self) -> FrozenSet[str]:
        paths = [plain_name(name).split('.') for name in self.required]
        return frozenset('.'.join(path[:end + 1]) for path in paths for end in range(len(path)))

    def spec_of(self, kind: str) -> ActionSpec:
        """Return what the factsheet says of an action."""
        return next((spec for spec in self.specs if spec.kind == kind), None) or ActionSpec(kind)

    def omits(self, kind: str) -> bool:
        """Return whether it lacks a standard instant action; many factsheets list none of them."""
        listed = self.instant_actions or frozenset()
        if kind == 'stopPause' and 'startPause' in listed:
            return False  # a pause must be able to end
        return kind not in listed and not listed.isdisjoint(_CONTROL_ACTIONS)

    def takes_instantly(self, kind: str) -> bool:
        """Return whether an optional action may be sent as an instant action."""
        return self.instant_actions is None or kind in self.instant_actions

    def takes(self, parameter: str) -> bool:
        """Return whether an optional parameter of orders may be sent."""
        return self.parameters is None or parameter.lower() in self.parameters


def is_within(name: str, parent: str) -> bool:
    """Return whether a dotted name is another one, or a part of that."""
    return name == parent or name.startswith(f'{parent}.')


def plain_name(parameter: str) -> str:
    """Return one spelling for `order.edges.length`, `order.edge.length` and `edges[].length`."""
    name = re.sub(r'\b(node|edge|action)\.', r'\1s.', re.sub(r'\[.*?\]', '', parameter.lower()))
    return f'order.{name}' if name.startswith(('nodes.', 'edges.')) else name


def factsheet_of(told: Mapping[str, Json], words: Dialect,
                 safety_fields: Sequence[str] = ()) -> Factsheet:
    """Return what a factsheet says; what it leaves out or gives as 0 sets no limit."""
    limits, features = _object(told, 'protocolLimits'), _object(told, 'protocolFeatures')
    lengths, arrays = (_object(limits, words['string_limits']),
                       _object(limits, words['array_limits']))
    offered = [one for one in _objects(features, words['actions'])
               if isinstance(one.get('actionType'), str)]
    optional = [one for one in _objects(features, 'optionalParameters')
                if isinstance(one.get('parameter'), str)
                and plain_name(one['parameter']).startswith('order.')]
    timing, loads = _object(limits, 'timing'), _object(told, 'loadSpecification')
    base_nodes = min(_most(arrays, 'state.nodeStates'), _most(arrays, 'state.edgeStates'))
    physical = _object(told, 'physicalParameters')
    body = body_of(_envelopes(told, words), _number(physical, 'length'),
                   _number(physical, 'width'), safety_fields)
    radius_m, largest = max(((hypot(*corner), one.name) for one in body for corner in one.corners),
                            default=(0.0, ''))
    return Factsheet(
        message_bytes=_most(lengths, words['message_length']),
        nodes=min(_most(arrays, 'order.nodes'), max(2.0, _most(arrays, 'state.nodeStates')),
                  _most(arrays, 'order.edges') + 1, _most(arrays, 'state.edgeStates') + 1),
        order_interval_s=_number(timing, words['order_interval']),
        id_length=_most(lengths, words['id_length']),
        has_numerical_ids=lengths.get('idNumericalOnly') is True,
        actions=_in_scope(offered, 'NODE') or None,
        instant_actions=_in_scope(offered, 'INSTANT') if offered else None,
        parameters=frozenset(plain_name(one['parameter']) for one in optional) or None,
        radius_m=radius_m, largest_envelope=largest,
        outline=tuple(corner for one in body for corner in one.corners),
        speed_mps=_most(physical, words['top_speed']),
        brake_mps2=_most(physical, words['braking']),
        acceleration_mps2=_most(physical, words['acceleration']),
        yaw_rate_radps=_most(physical, words['top_rate']),
        required=tuple(one['parameter'] for one in optional if one.get('support') == 'REQUIRED'),
        specs=tuple(map(_action_spec, offered)), base_nodes=base_nodes,
        action_parameters=_most(arrays, 'actions.actionsParameters'),
        instant_states=_most(arrays, f'state.{words["instant_states"]}'),
        load_id_length=_most(lengths, words['load_id_length']),
        load_types=tuple(dict.fromkeys(
            str(one['loadType']) for one in _objects(loads, 'loadSets') if one.get('loadType'))),
        load_positions=_texts(loads, 'loadPositions'),
        state_interval_s=_number(timing, words['state_interval']),
        report_interval_s=min(_most(timing, 'defaultStateInterval'),
                              _most(timing, 'visualizationInterval')))


def _in_scope(actions: Sequence[Mapping[str, Json]], scope: str) -> FrozenSet[str]:
    """Return the types of the actions that have a scope, or name none."""
    return frozenset(one['actionType'] for one in actions
                     if scope in (_texts(one, 'actionScopes') or (scope,)))


def _action_spec(told: Mapping[str, Json]) -> ActionSpec:
    parameters = tuple(
        ParameterSpec(one['key'], str(one.get('valueDataType', '')),
                      one['isOptional'] if isinstance(one.get('isOptional'), bool) else None)
        for one in _objects(told, 'actionParameters') if isinstance(one.get('key'), str))
    return ActionSpec(told['actionType'], parameters or None, _texts(told, 'blockingTypes'))


def _envelopes(told: Mapping[str, Json], words: Dialect) -> List[Envelope]:
    """Return all 2D envelopes, safety fields included."""
    return [Envelope(str(one.get(words['envelope_name']) or ''), str(one.get('description') or ''),
                     tuple((_signed(point, 'x'), _signed(point, 'y'))
                           for point in _objects(one, words['envelope'])))
            for one in _objects(_object(told, words['geometry']), 'envelopes2d')]


def _object(told: Mapping[str, Json], name: str) -> Mapping[str, Json]:
    value = told.get(name)
    return value if isinstance(value, dict) else {}


def _objects(told: Mapping[str, Json], name: str) -> Iterator[Mapping[str, Json]]:
    value = told.get(name)
    return (one for one in value if isinstance(one, dict)) if isinstance(value, list) else iter(())


def _texts(told: Mapping[str, Json], name: str) -> Tuple[str, ...]:
    value = told.get(name)
    return tuple(one for one in value if isinstance(one, str)) if isinstance(value, list) else ()


def _number(told: Mapping[str, Json], name: str) -> float:
    """Return a number without its sign, 0 for what is none."""
    return abs(_signed(told, name))


def _signed(told: Mapping[str, Json], name: str) -> float:
    value = told.get(name)
    return float(value) if isinstance(value, (int, float)) and isfinite(value) else 0.0


def _most(told: Mapping[str, Json], name: str) -> float:
    return _number(told, name) or inf
