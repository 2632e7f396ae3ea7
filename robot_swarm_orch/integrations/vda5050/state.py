# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses and validates the messages of a vehicle: each is accepted whole or rejected.

Nothing is guessed. A state without `nodeStates` could be taken for one of a vehicle that has
nothing left to drive, and that would free nodes.
"""

from dataclasses import dataclass, field
from functools import cached_property
from math import hypot, nan
from typing import Dict, Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.json_fields import FAR_M, member, number, objects
from robot_swarm_orch.types import Motion, Pose
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.nan_equality import nan_equal

CONTROLLED = frozenset(('AUTOMATIC', 'SEMIAUTOMATIC'))
"""Operating modes in which the fleet drives the vehicle."""

CLEARING = frozenset(('MANUAL', 'SERVICE', 'TEACHIN', 'TEACH_IN'))
"""Operating modes that a vehicle enters only after it has cleared its order."""

STARTUP, INTERVENED = 'STARTUP', 'INTERVENED'

ENDED = frozenset(('FINISHED', 'FAILED'))
"""What an action says that is over."""

ASIDE = frozenset(('startPause', 'stopPause', 'stateRequest', 'factsheetRequest', 'cancelOrder',
                   'initPosition', 'initializePosition', 'clearInstantActions'))
"""Instant actions, which versions before 3.0 list among those of the order."""

_FASTEST = 50.0  # [m/s; rad/s]


@dataclass(frozen=True)
class ActionState:
    """How far an action is."""

    kind: str
    status: str
    result: str = ''


@dataclass(frozen=True)
class Fault:
    """One entry of `errors`."""

    kind: str
    level: str
    text: str
    about: Mapping[str, str] = field(default_factory=dict)

    @property
    def plain_kind(self) -> str:
        """Return the type in lowercase and without underscores, as it is in every version."""
        return self.kind.replace('_', '').lower()

    @property
    def summary(self) -> str:
        """Return the type and the description, for people."""
        return f'{self.kind} {self.text}'.strip()[:200]

    def reference(self, key: str) -> str:
        """Return what the error refers to by a key in any case, '' if nothing."""
        return next((value for name, value in self.about.items()
                     if name.lower() == key.lower()), '')

    @property
    def is_late_cancel(self) -> bool:
        """Return whether it only says that a `cancelOrder` arrived after the order had ended."""
        return self.plain_kind == 'noordertocancel'


@dataclass(frozen=True)
class Place:
    """
    Where the vehicle is, on which of its maps.

    error_m: what the map's transform adds. range_m: its `deviationRange`, which the standard
    allows for display only.
    """

    pose: Pose
    map_id: str
    localized: bool
    error_m: float
    range_m: float = 0.0


@nan_equal
@dataclass(frozen=True)
class State:
    """
    A state message; None: the vehicle does not say.

    ahead: sequence numbers of the released nodes that it has not passed. actions: of the order and
    instant ones, by id, in the order of the message. battery: 0 to 1.
    """

    order_id: str
    update_id: int
    last_node: str
    last_sequence: int
    ahead: Tuple[int, ...]
    driving: bool
    paused: bool
    mode: str
    place: Optional[Place]
    motion: Optional[Motion]
    actions: Mapping[str, ActionState]
    carrying: Optional[bool]
    mass_kg: float
    load_id: str
    battery: float
    charging: bool
    emergency_stop: str
    field_violation: bool
    wants_base: bool
    errors: Tuple[Fault, ...]
    has_horizon: bool = False
    reports_pause: bool = True  # `paused` is optional

    @property
    def is_idle(self) -> bool:
        """Return whether the vehicle has no order left, and so takes a new one."""
        return self.has_finished_base and not self.has_horizon

    @cached_property
    def has_finished_base(self) -> bool:
        """Return whether the vehicle has driven and done all that was released."""
        return not self.ahead and not self.driving and all(
            one.status in ENDED or one.kind in ASIDE for one in self.actions.values())

    def is_running(self, kind: str) -> bool:
        """Return whether an action of a type is listed, and has not ended."""
        return any(one.kind == kind and one.status not in ENDED for one in self.actions.values())

    def is_settled(self, fault: Fault) -> bool:
        """Return whether an error only recalls an action that has failed, of an ended order."""
        action = self.actions.get(fault.reference('actionId'))
        return action is not None and action.status == 'FAILED' and self.is_idle

    @cached_property
    def is_disabled(self) -> bool:
        """Return whether the vehicle takes no order until a person has seen to it."""
        return self.emergency_stop != 'NONE' or any(one.level == 'FATAL' for one in self.errors)

    @cached_property
    def is_self_stopped(self) -> bool:
        """Return whether the vehicle reports a reason of its own not to drive."""
        return (self.is_disabled or self.field_violation
                or any(fault.level == 'CRITICAL' for fault in self.errors))

    @cached_property
    def is_at_rest(self) -> bool:
        """Return whether nothing changes until the vehicle reports an event."""
        return self.has_finished_base or not self.driving and (self.paused or self.is_self_stopped)


STARTING = State('', 0, '', 0, (), False, False, STARTUP, None, None, {}, None, nan, '', nan,
                 False, 'NONE', False, False, ())
"""What is known of a vehicle in mode STARTUP, whose states may be incomplete or invalid."""


def stamp_of(told: Mapping[str, Json]) -> Tuple[str, int]:
    """Return the (timestamp, headerId) of a message, by which newer ones are told from older."""
    return member(told, 'timestamp', str), member(told, 'headerId', int)


def state_of(told: Mapping[str, Json], address: Address) -> State:
    """Return what a state message says; WireError if a field is missing or can't be."""
    words = address.dialect
    actions = _actions(objects(told, 'actionStates'), words['result'])
    if words['instant_states'] != 'actionStates':
        actions.update(_actions(objects(told, words['instant_states'], ()), words['result']))
    nodes = objects(told, 'nodeStates')
    loads = member(told, 'loads', list, None)
    first = loads[0] if loads and isinstance(loads[0], dict) else {}
    power, safety = member(told, words['power'], dict, {}), member(told, 'safetyState', dict, {})
    charge = number(power, words['charge'], nan) / 100.0
    errors = tuple(map(_fault, objects(told, 'errors', ())))
    if any(fault.plain_kind == 'batteryunknown' for fault in errors):  # as native robots report it
        charge = nan
    return State(
        order_id=member(told, 'orderId', str), update_id=member(told, 'orderUpdateId', int),
        last_node=member(told, 'lastNodeId', str),
        last_sequence=member(told, 'lastNodeSequenceId', int),
        ahead=tuple(member(node, 'sequenceId', int) for node in nodes
                    if member(node, 'released', bool)),
        driving=member(told, 'driving', bool), paused=member(told, 'paused', bool, False),
        mode=member(told, 'operatingMode', str), place=place_of(told, address),
        motion=motion_of(told), actions=actions,
        carrying=None if loads is None else bool(loads),
        mass_kg=number(first, 'weight', nan) if loads or loads is None else 0.0,
        load_id=member(first, 'loadId', str, ''), battery=charge if 0.0 <= charge <= 1.0 else nan,
        charging=member(power, 'charging', bool, False),
        emergency_stop=member(safety, words['emergency_stop'], str, 'NONE'),
        field_violation=member(safety, 'fieldViolation', bool, False),
        wants_base=member(told, 'newBaseRequest', bool, False),
        errors=errors,
        has_horizon=any(not node['released'] for node in nodes),
        reports_pause=told.get('paused') is not None)


def place_of(told: Mapping[str, Json], address: Address) -> Optional[Place]:
    """Return where a state or visualization message says that the vehicle is."""
    words = address.dialect
    where = member(told, words['position'], dict, None)
    if where is None:
        return None
    pose = Pose(number(where, 'x'), number(where, 'y'), number(where, 'theta'))
    if max(abs(pose.x_m), abs(pose.y_m), abs(pose.yaw_rad)) > FAR_M:
        raise WireError(f'{words["position"]} is out of range')
    return Place(pose, member(where, 'mapId', str), member(where, words['localized'], bool),
                 error_m=0.0, range_m=min(FAR_M, abs(number(where, 'deviationRange', 0.0))))


def motion_of(told: Mapping[str, Json]) -> Optional[Motion]:
    """Return how fast a state or visualization message says that the vehicle is."""
    velocity = member(told, 'velocity', dict, None)
    if not velocity or velocity.get('vx') is None:  # each component is optional
        return None
    motion = Motion(hypot(number(velocity, 'vx', 0.0), number(velocity, 'vy', 0.0)),
                    number(velocity, 'omega', 0.0))
    if max(motion.speed_mps, abs(motion.yaw_rate_radps)) > _FASTEST:
        raise WireError('velocity is out of range')
    return motion


def _actions(told: Iterable[Mapping[str, Json]], result: str) -> Dict[str, ActionState]:
    return {member(one, 'actionId', str): ActionState(
        member(one, 'actionType', str, ''), member(one, 'actionStatus', str),
        member(one, result, str, '')) for one in told}


def _fault(told: Mapping[str, Json]) -> Fault:
    about = {str(one.get('referenceKey')): str(one.get('referenceValue'))
             for one in objects(told, 'errorReferences', ())}
    return Fault(member(told, 'errorType', str), member(told, 'errorLevel', str, ''),
                 member(told, 'errorDescription', str, ''), about)
