# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses a vehicle's factsheet: message limits, supported actions, size and motion limits."""

from dataclasses import dataclass, fields, replace
from functools import cached_property
from math import hypot, inf, isfinite
from typing import FrozenSet, Iterator, List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.bids import TOOLS_MAX
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.envelopes import body_of, Envelope, Outline
from robot_swarm_orch.util.documents import Json

_LIMITS = ('speed_mps', 'acceleration_mps2', 'brake_mps2', 'yaw_rate_radps')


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
        return any(name.startswith('order.edges.corridor') for name in self.parameters or ())

    def takes_instantly(self, kind: str) -> bool:
        """Return whether an optional action may be sent as an instant action."""
        return self.instant_actions is None or kind in self.instant_actions

    def takes(self, parameter: str) -> bool:
        """Return whether an optional parameter of orders may be sent."""
        return self.parameters is None or parameter.lower() in self.parameters


def factsheet_of(told: Mapping[str, Json], words: Dialect,
                 safety_fields: Sequence[str] = ()) -> Factsheet:
    """Return what a factsheet says; what it leaves out or gives as 0 sets no limit."""
    limits, features = _object(told, 'protocolLimits'), _object(told, 'protocolFeatures')
    lengths, arrays = (_object(limits, words['string_limits']),
                       _object(limits, words['array_limits']))
    scopes = [(one['actionType'], one.get('actionScopes'))
              for one in _objects(features, words['actions'])
              if isinstance(one.get('actionType'), str)]
    actions = [kind for kind, its in scopes if its != ['INSTANT']]
    instant = [kind for kind, its in scopes if not isinstance(its, list) or 'INSTANT' in its]
    parameters = [one['parameter'].lower() for one in _objects(features, 'optionalParameters')
                  if isinstance(one.get('parameter'), str)]
    orders = [name for name in parameters if name.startswith('order.')]
    physical = _object(told, 'physicalParameters')
    body = body_of(_envelopes(told, words), _number(physical, 'length'),
                   _number(physical, 'width'), safety_fields)
    radius_m, largest = max(((hypot(*corner), one.name) for one in body for corner in one.corners),
                            default=(0.0, ''))
    return Factsheet(
        message_bytes=_most(lengths, words['message_length']),
        nodes=min(_most(arrays, 'order.nodes'), _most(arrays, 'state.nodeStates'),
                  _most(arrays, 'order.edges') + 1, _most(arrays, 'state.edgeStates') + 1),
        order_interval_s=_number(_object(limits, 'timing'), words['order_interval']),
        id_length=_most(lengths, words['id_length']),
        has_numerical_ids=lengths.get('idNumericalOnly') is True,
        actions=frozenset(actions) if actions else None,
        instant_actions=frozenset(instant) if scopes else None,
        parameters=frozenset(orders) if orders else None,
        radius_m=radius_m, largest_envelope=largest,
        outline=tuple(corner for one in body for corner in one.corners),
        speed_mps=_most(physical, words['top_speed']),
        brake_mps2=_most(physical, words['braking']),
        acceleration_mps2=_most(physical, words['acceleration']),
        yaw_rate_radps=_most(physical, words['top_rate']))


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


def _number(told: Mapping[str, Json], name: str) -> float:
    """Return a number without its sign, 0 for what is none."""
    return abs(_signed(told, name))


def _signed(told: Mapping[str, Json], name: str) -> float:
    value = told.get(name)
    return float(value) if isinstance(value, (int, float)) and isfinite(value) else 0.0


def _most(told: Mapping[str, Json], name: str) -> float:
    return _number(told, name) or inf
