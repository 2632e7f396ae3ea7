# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How one robot type may drive on a site: its body yaw on lanes, where it may turn, and headings.

Every open lane may follow every other one, whatever a robot did before, so routing, pushing and
deadlock resolution reason about nodes alone. For that, a type has one body yaw on each directed
lane and at each no-turn node. In a two-way aisle it may have the opposite yaw as well: it drives
in forwards from either end, and reverses if it has to go back. `body_yaws.py` derives the yaws.
"""

from dataclasses import dataclass, field, replace
from functools import cached_property
from math import atan2, inf, pi, radians
from typing import Dict, FrozenSet, Mapping, NamedTuple, Optional, Sequence, Tuple

import numpy as np

Lane = Tuple[int, int]
"""A directed lane: (from, to)."""

OFFSETS_RAD = {'forwards': 0.0, 'backwards': pi, 'left': -0.5 * pi, 'right': 0.5 * pi}
"""The body yaw minus the direction of travel, for each way to drive a lane."""

BACKWARDS_MPS = 0.3
"""How fast robots reverse unless their type says otherwise [m/s]."""

STEERED_RAD = radians(4.9)
"""Body yaws that differ by no more than this are joined by steering, not by a turn [rad]."""


def angle_between(one_rad: float, other_rad: float) -> float:
    """Return the smaller angle between two yaws, 0 to pi [rad]."""
    return abs((one_rad - other_rad + pi) % (2.0 * pi) - pi)


class Heading(NamedTuple):
    """The body yaw in which a robot picks, drops or charges at a place [rad; map frame]."""

    yaw_rad: float
    tolerance_rad: float

    def admits(self, yaw_rad: float) -> bool:
        """Return whether a body yaw is within the tolerance."""
        return angle_between(yaw_rad, self.yaw_rad) <= self.tolerance_rad


@dataclass(frozen=True, eq=False)
class DrivingRules:
    """
    The rules of one robot type; by default it drives forwards and turns at any node.

    offsets: of the open lanes that have a rule; see `OFFSETS_RAD`. closed: lanes that the type
    cannot drive. fixed_yaws: the body yaw at each no-turn node [rad; map frame]. either_way: the
    no-turn nodes where it may also face the opposite way. empty_only: lanes that it cannot drive
    with a load.
    """

    xy: np.ndarray = field(repr=False)
    offsets: Mapping[Lane, float] = field(default_factory=dict)
    closed: FrozenSet[Lane] = frozenset()
    fixed_yaws: Mapping[int, float] = field(default_factory=dict)
    headings: Mapping[int, Heading] = field(default_factory=dict)
    backwards_mps: float = BACKWARDS_MPS
    sideways_mps: float = 0.0
    either_way: FrozenSet[int] = frozenset()
    empty_only: FrozenSet[Lane] = frozenset()

    @cached_property
    def loaded(self) -> 'DrivingRules':
        """Return the rules while a robot carries a load."""
        return replace(self, closed=self.closed | self.empty_only,
                       empty_only=frozenset()) if self.empty_only else self

    @property
    def restricts_motion(self) -> bool:
        """Return whether there are rules for lanes or turning, not just headings."""
        return bool(self.offsets or self.closed or self.fixed_yaws)

    def is_open(self, a: int, b: int) -> bool:
        """Return whether the type can drive a lane of the site from a to b."""
        return (a, b) not in self.closed

    def may_turn(self, node: int) -> bool:
        """Return whether the type may turn at a node."""
        return node not in self.fixed_yaws

    def yaws_at(self, node: int) -> Tuple[float, ...]:
        """Return the body yaws that the type may have at a no-turn node; () if it may turn."""
        yaw_rad = self.fixed_yaws.get(node)
        if yaw_rad is None:
            return ()
        return (yaw_rad, yaw_rad % (2.0 * pi) - pi) if node in self.either_way else (yaw_rad,)

    def heading_at(self, node: int) -> Optional[Heading]:
        """Return the heading of the place at a node, None if any will do."""
        return self.headings.get(node)

    def offset_rad(self, a: int, b: int, facing_rad: Optional[float] = None) -> float:
        """
        Return the body yaw minus the direction of travel from a to b [rad].

        facing_rad: the body yaw at a, which decides in a two-way aisle; None: it faces b. A robot
        that backs out of a lane whose only rule is for the other direction keeps the yaw of that
        direction.
        """
        if facing_rad is not None and a in self.either_way:
            return pi * (angle_between(facing_rad, self._direction_rad(a, b)) > 0.5 * pi)
        if (a, b) in self.offsets:
            return self.offsets[a, b]
        return opposite_rad(self.offsets[b, a]) if (b, a) in self.offsets else 0.0

    def _direction_rad(self, a: int, b: int) -> float:
        dx, dy = self.xy[b] - self.xy[a]
        return atan2(dy, dx)

    def yaw_rad(self, a: int, b: int, facing_rad: Optional[float] = None) -> float:
        """Return the body yaw on the way from a to b, -pi to pi [rad; map frame]."""
        yaw_rad = self._direction_rad(a, b) + self.offset_rad(a, b, facing_rad)
        return (yaw_rad + pi) % (2.0 * pi) - pi

    def speed_mps(self, a: int, b: int, facing_rad: Optional[float] = None) -> float:
        """Return the type's speed limit from a to b [m/s]; inf where it drives forwards."""
        return self.speed_with(self.offset_rad(a, b, facing_rad))

    def speed_with(self, offset_rad: float) -> float:
        """Return the speed limit for one of `OFFSETS_RAD` [m/s]; 0 if it cannot drive so."""
        if offset_rad == 0.0:
            return inf
        return self.backwards_mps if offset_rad == pi else self.sideways_mps

    def renumbered(self, ids: Sequence[int], xy: np.ndarray) -> 'DrivingRules':
        """Return the same rules for nodes that have other ids."""
        return replace(
            self, xy=xy, closed=frozenset((ids[a], ids[b]) for a, b in self.closed),
            offsets={(ids[a], ids[b]): offset for (a, b), offset in self.offsets.items()},
            fixed_yaws={ids[node]: yaw for node, yaw in self.fixed_yaws.items()},
            either_way=frozenset(ids[node] for node in self.either_way),
            empty_only=frozenset((ids[a], ids[b]) for a, b in self.empty_only),
            headings={ids[node]: heading for node, heading in self.headings.items()})

    @property
    def content(self) -> Tuple[object, ...]:
        """Return what the site's hash covers, in whole numbers that every computer agrees on."""
        newer = tuple(sorted(self.either_way)), tuple(sorted(self.empty_only))
        return (tuple(sorted((*lane, round(offset / (0.5 * pi)))
                             for lane, offset in self.offsets.items())),
                tuple(sorted(self.closed)), tuple(sorted(self.fixed_yaws)),
                tuple(sorted((node, round(1e6 * one.yaw_rad), round(1e6 * one.tolerance_rad))
                             for node, one in self.headings.items())),
                round(1e6 * self.backwards_mps), round(1e6 * self.sideways_mps),
                *(newer if any(newer) else ()))


Driving = Dict[str, DrivingRules]
"""The rules of each robot type, '' for robots without one; empty if the site has no rules."""


def opposite_rad(offset_rad: float) -> float:
    """Return the offset that gives the same body yaw in the other direction of a lane."""
    return pi - offset_rad if offset_rad in (0.0, pi) else -offset_rad


def rules_for(driving: Mapping[str, DrivingRules], kind: str, xy: np.ndarray) -> DrivingRules:
    """Return the rules of a robot type, or the default ones."""
    return driving[kind] if kind in driving else DrivingRules(xy)
