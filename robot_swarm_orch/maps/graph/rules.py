# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an imported graph says about its lanes, nodes and robots, besides their geometry."""

from dataclasses import dataclass, field, replace
from math import inf, pi, remainder
from typing import Container, Dict, FrozenSet, Iterable, Mapping, NamedTuple, Optional, Tuple

Point = Tuple[float, float]
Lane = Tuple[str, str]
"""One direction of a lane: from, to."""

Types = Optional[FrozenSet[str]]
"""Names of robot types; None stands for all."""

EVERY_TYPE = ''
"""In place of a type's name: the rule is for all robots."""

FORWARDS, BACKWARDS, LEFT, RIGHT = 'forwards', 'backwards', 'left', 'right'
DRIVE_OFFSETS_RAD = {FORWARDS: 0.0, BACKWARDS: pi, LEFT: -pi / 2.0, RIGHT: pi / 2.0}
"""Yaw of the body minus the direction of travel."""

_SAME_ANGLE_RAD = 0.09


@dataclass(frozen=True)
class LaneRules:
    """
    The rules of one direction of a lane.

    drives: robot type -> a key of DRIVE_OFFSETS_RAD. groups: names of mutual exclusion groups.
    door: a door somewhere on the lane, where the source does not give its position.
    empty_only: the robot types that may drive it only without a load.
    """

    speed_mps: float = inf
    types: Types = None
    drives: Mapping[str, str] = field(default_factory=dict)
    groups: FrozenSet[str] = frozenset()
    door: str = ''
    empty_only: FrozenSet[str] = frozenset()

    def combined(self, other: 'LaneRules') -> 'LaneRules':
        """Return the rules of one lane that replaces two: for the robots of both, and stricter."""
        drives = {name: drive for rules in (other, self) for key, drive in rules.drives.items()
                  for name in (sorted(rules.types) if key == EVERY_TYPE and rules.types
                               and self.types != other.types else (key,))}
        return LaneRules(min(self.speed_mps, other.speed_mps), either((self.types, other.types)),
                         drives, self.groups | other.groups, self.door or other.door,
                         self.empty_only | other.empty_only)


class Handover(NamedTuple):
    """A conveyor or dispenser at a place."""

    name: str
    kind: str


@dataclass(frozen=True)
class NodeRules:
    """
    The rules of a node.

    lift, door: the device whose cabin or doorway it is. no_turn: robot types that must not turn.
    headings: robot type -> yaw [rad]. Headings, dock and handover need a place at the node.
    """

    level: str = ''
    lift: str = ''
    door: str = ''
    groups: FrozenSet[str] = frozenset()
    no_turn: FrozenSet[str] = frozenset()
    headings: Mapping[str, float] = field(default_factory=dict)
    dock: str = ''
    handover: Optional[Handover] = None

    def combined(self, other: 'NodeRules') -> 'NodeRules':
        """Return the rules of this node after it has absorbed another."""
        return replace(
            self, lift=self.lift or other.lift, door=self.door or other.door,
            groups=self.groups | other.groups, no_turn=self.no_turn | other.no_turn,
            headings={**other.headings, **self.headings}, dock=self.dock or other.dock,
            handover=self.handover or other.handover)


@dataclass(frozen=True)
class RobotType:
    """
    Robots of one size; what the source does not give is 0, None or empty.

    names: patterns of robot names. footprint: a polygon within the circle of radius_m.
    """

    names: Tuple[str, ...]
    radius_m: float = 0.0
    footprint: Tuple[Point, ...] = ()
    backwards_mps: Optional[float] = None


class Line(NamedTuple):
    """A wall, or a door with its name."""

    level: str
    start: Point
    end: Point
    name: str = ''


NO_LANE_RULES, NO_NODE_RULES = LaneRules(), NodeRules()


def either(several: Iterable[Types]) -> Types:
    """Return the union of sets of types."""
    union: FrozenSet[str] = frozenset()
    for types in several:
        if types is None:
            return None
        union |= types
    return union


def add_rules(rules: Dict[Lane, LaneRules], lane: Lane, more: LaneRules) -> None:
    """Give a lane its rules, combined with those that it has."""
    rules[lane] = rules[lane].combined(more) if lane in rules else more


def drive_of(offset_rad: float) -> str:
    """Return the way of driving with this yaw against the direction of travel; '' if oblique."""
    return next((drive for drive, angle_rad in DRIVE_OFFSETS_RAD.items()
                 if abs(remainder(offset_rad - angle_rad, 2.0 * pi)) < _SAME_ANGLE_RAD), '')


def unused_name(name: str, taken: Container[str]) -> str:
    """Return a name, numbered if it is taken."""
    result, number = name, 1
    while result in taken:
        number += 1
        result = f'{name}_{number}'
    return result


def as_identifier(text: str) -> str:
    """Return the ASCII letters and digits of a text, joined by single underscores."""
    return '_'.join(''.join(letter if letter.isascii() and letter.isalnum() else ' '
                            for letter in text).split())


def named_like(type_name: str) -> RobotType:
    """Return a type whose robots have names that begin with its own."""
    return RobotType((f'{as_identifier(type_name) or "robot"}*',))
