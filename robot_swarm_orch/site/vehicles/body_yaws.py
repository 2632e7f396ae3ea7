# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Derives each robot type's body yaw at no-turn nodes and on their lanes, and checks the result.

The yaw at a no-turn node comes from the first of these that applies, and spreads along lanes to
the no-turn nodes next to it:

1.  A lane at the node that has an orientation.
2.  The heading of a place.
3.  One-way lanes, driven forwards.
4.  The lanes that lead in, driven forwards: robots back out of a dead end.

Where 3 or 4 give opposite yaws, as in an aisle that is open at both ends, both are allowed.

A lane that the type cannot drive with that yaw is closed to it. What remains must connect all
nodes where the type may be, so that no route, push or plan can strand a robot.
"""

from math import atan2, degrees, pi
from typing import Collection, Dict, FrozenSet, Iterable, List, Mapping, Optional, Set

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.checks import check_connected
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.vehicles.driving_format import Declared, declared_in, Layout
from robot_swarm_orch.site.vehicles.driving_rules import (
    angle_between, Driving, DrivingRules, Lane, OFFSETS_RAD, STEERED_RAD)
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.graphs import breadth_first

_CAUSES_MAX = 3


def driving_of(drawing: Mapping[str, Json], layout: Layout, xy: np.ndarray,
               rides: Collection[Lane], only: Mapping[int, FrozenSet[str]]) -> Driving:
    """
    Return the rules of each robot type, {} for a site without any; raises SiteError.

    rides: the ways by lift. only: the types that may be at a node, where not all may.
    """
    declared = declared_in(drawing, layout._replace(lanes=frozenset(layout.lanes)))
    if not any(one.headings or one.offsets or one.no_turn or one.empty_only
               or (one.backwards_mps, one.sideways_mps) != (Declared.backwards_mps, 0.0)
               for one in declared.values()):
        return {}
    result = {}
    for kind, one in declared.items():
        who = (f'robots of the type {kind}' if kind
               else 'robots without a type' if len(declared) > 1 else 'robots')
        nodes = {node for node in range(len(xy)) if kind in only.get(node, (kind,))}
        result[kind] = _Derivation(one, who, nodes, layout, xy, rides).rules()
    return result


class _Derivation:
    """The rules of one type, while they are worked out."""

    def __init__(self, declared: Declared, who: str, nodes: Set[int], layout: Layout,
                 xy: np.ndarray, rides: Collection[Lane]):
        """Begin with the lanes between `nodes`, where the type may be; `who` names the type."""
        self._who, self._nodes, self._names, self._xy = who, nodes, layout.names, xy
        self._place_at = {place.node: name for name, place in layout.places.items()}
        self._lanes = {lane for lane in layout.lanes if nodes.issuperset(lane)}
        self._rides = sorted(ride for ride in rides if nodes.issuperset(ride))
        self._declared = {lane: offset for lane, offset in sorted(declared.offsets.items())
                          if lane in self._lanes}
        self._headings = {node: one for node, one in declared.headings.items() if node in nodes}
        # A cabin is one place on all of its levels.
        self._no_turn = (declared.no_turn & nodes).union(
            b for a, b in self._rides if a in declared.no_turn)
        self._speeds = DrivingRules(xy, backwards_mps=declared.backwards_mps,
                                    sideways_mps=declared.sideways_mps)
        self._lanes_at: Dict[int, List[Lane]] = {node: [] for node in sorted(self._no_turn)}
        for lane in sorted(self._lanes):
            for node in self._no_turn.intersection(lane):
                self._lanes_at[node].append(lane)
        self._offsets: Dict[Lane, float] = {}
        self._closed: Dict[Lane, str] = {}  # with the cause
        self._yaws: Dict[int, float] = {}
        self._either_way: Set[int] = set()
        self._empty_only = frozenset(declared.empty_only & self._lanes)
        self._open_at: Dict[int, List[Lane]] = {node: [] for node in self._no_turn}

    def rules(self) -> DrivingRules:
        """Return the rules; raises SiteError."""
        for lane, offset in self._declared.items():
            if offset is None:
                self._closed[lane] = 'is closed to them'
            elif self._can_drive(lane, offset):
                self._prescribe(lane, offset)
        self._spread(list(self._yaws))
        for node in sorted(self._no_turn.intersection(self._headings)):
            self._align_with_heading(node)
        for node in self._lanes_at:
            if node not in self._yaws:
                self._choose_default(node)
        for lane in sorted({lane for lanes in self._lanes_at.values() for lane in lanes}):
            if lane not in self._offsets and lane not in self._closed:
                self._derive(lane)
        self._check_lifts()
        self._check_connected()
        for lane in self._offsets:
            if self._either_way.intersection(lane):
                self._offsets[lane] = 0.0  # derived for one of the two yaws
        # The other direction of a lane with a rule is driven forwards, if it has none itself.
        plain = {(b, a): 0.0 for a, b in self._offsets
                 if (b, a) in self._lanes and (b, a) not in self._closed}
        return DrivingRules(self._xy, {**plain, **self._offsets}, frozenset(self._closed),
                            self._yaws, self._headings, self._speeds.backwards_mps,
                            self._speeds.sideways_mps, frozenset(self._either_way),
                            self._empty_only)

    def _yaw(self, lane: Lane, offset: float) -> float:
        dx, dy = self._xy[lane[1]] - self._xy[lane[0]]
        return (atan2(dy, dx) + offset + pi) % (2.0 * pi) - pi

    def _offset_for(self, lane: Lane, yaw: float) -> Optional[float]:
        """Return how a lane is driven with a body yaw, None if it is oblique to that."""
        return next((offset for offset in OFFSETS_RAD.values()
                     if angle_between(self._yaw(lane, offset), yaw) <= STEERED_RAD), None)

    def _can_drive(self, lane: Lane, offset: float) -> bool:
        """Return whether the type can drive with an offset; close the lane if not."""
        if self._speeds.speed_with(offset) > 0.0:
            return True
        way = 'backwards' if offset == pi else 'sideways'
        self._closed[lane] = f'is driven {way}, which takes a robot type with {way}_mps above 0'
        return False

    def _conflict(self, node: int, lane: Lane, offset: float) -> Optional[Lane]:
        """Return an open lane at a no-turn node whose body yaw differs from that of another."""
        return next((other for other in self._open_at[node] if angle_between(
            self._yaw(other, self._offsets[other]), self._yaw(lane, offset)) > STEERED_RAD), None)

    def _open(self, lane: Lane, offset: float) -> None:
        self._offsets[lane] = offset
        for node in self._no_turn.intersection(lane):
            self._open_at[node].append(lane)
            self._yaws.setdefault(node, self._yaw(lane, offset))

    def _prescribe(self, lane: Lane, offset: float) -> None:
        """Open a lane with an offset; raises SiteError if that takes a forbidden turn."""
        for node in sorted(self._no_turn.intersection(lane)):
            other = self._conflict(node, lane, offset)
            if other is not None:
                raise SiteError(
                    f'{self._who} may not turn at {self._label(node)}, but face '
                    f'{_degrees(self._yaw(other, self._offsets[other]))} on {self._arrow(other)} '
                    f'and {_degrees(self._yaw(lane, offset))} on {self._arrow(lane)}: allow '
                    'turning there, or give the lanes one body yaw in `orientations`, such as '
                    '`drive: forwards, back: backwards`', [self._names[node]])
        self._open(lane, offset)

    def _spread(self, starts: Iterable[int]) -> None:
        """Pass the yaw of some nodes on to the no-turn nodes that robots drive to from them."""
        queue = list(starts)
        for node in queue:  # grows while it is traversed
            reached = {b: self._yaws[node] for a, b in self._rides if a == node}
            for lane in self._lanes_at[node]:
                offset = self._offset_for(lane, self._yaws[node])
                if (lane not in self._closed and offset is not None
                        and self._speeds.speed_with(offset) > 0.0):
                    reached[sum(lane) - node] = self._yaw(lane, offset)
            for other, yaw in reached.items():
                if other in self._no_turn and other not in self._yaws:
                    self._yaws[other] = yaw
                    queue.append(other)

    def _align_with_heading(self, node: int) -> None:
        """Take the yaw at a no-turn place from its heading, or check that it agrees."""
        heading = self._headings[node]
        options = [(not heading.admits(yaw), not self._speeds.speed_with(offset) > 0.0,
                    round(angle_between(yaw, heading.yaw_rad), 9), yaw)
                   for lane in self._lanes_at[node] if lane not in self._closed
                   for offset in OFFSETS_RAD.values() for yaw in (self._yaw(lane, offset),)]
        if node not in self._yaws and options:
            self._yaws[node] = min(options, key=lambda option: option[:3])[-1]
            self._spread([node])
        if node in self._yaws and not heading.admits(self._yaws[node]):
            raise SiteError(
                f'{self._who} cannot reach {self._label(node)} in its heading of '
                f'{_degrees(heading.yaw_rad)}: they arrive facing {_degrees(self._yaws[node])} '
                'and may not turn there. Allow turning there, or change the heading or the '
                'orientation of the lanes', [self._names[node]])

    def _choose_default(self, start: int) -> None:
        """Give a yaw to the connected no-turn nodes around one that no rule has reached."""
        def beside(node: int) -> List[int]:
            ways = [*(lane for lane in self._lanes_at[node] if lane not in self._closed),
                    *(ride for ride in self._rides if node in ride)]
            return sorted(end for way in ways for end in way
                          if end in self._no_turn and end not in self._yaws)
        group = list(breadth_first([start], beside))
        seen = set(group)
        lanes = sorted({lane for node in group for lane in self._lanes_at[node]
                        if lane not in self._closed})
        usable = set(lanes)
        forwards = [(a, b) for a, b in lanes if (b, a) not in usable] or [
            (a, b) for a, b in lanes if a not in self._no_turn]
        if not forwards:
            if lanes:
                raise self._undetermined(group)
            return  # no lane is left, which the check of connections reports
        for lane in forwards:
            yaw, ends = self._yaw(lane, 0.0), sorted(seen.intersection(lane))
            for end in ends:
                off = angle_between(self._yaws.setdefault(end, yaw), yaw)
                if off > STEERED_RAD:
                    if off < pi - STEERED_RAD or not self._speeds.backwards_mps:
                        raise self._undetermined([end], off >= pi - STEERED_RAD)
                    self._either_way.update(group)
            self._spread(ends)

    def _undetermined(self, group: List[int], is_two_way: bool = False) -> SiteError:
        return SiteError(
            f'{self._who} may not turn at {some(map(self._label, group))}, and ' + (
                'cannot reverse when two of them meet there: set backwards_mps above 0, make the '
                'aisle one-way' if is_two_way else
                'the lanes do not determine which way they face there: make them straight to '
                f'within {degrees(STEERED_RAD):.0f} degrees, list them '
                'in `orientations` with `drive: forwards, back: backwards`')
            + ', or allow turning', [self._names[node] for node in group])

    def _derive(self, lane: Lane) -> None:
        """Open a lane without an orientation in the yaw of its no-turn ends, or close it."""
        ends = [node for node in lane if node in self._yaws]
        offsets = {self._offset_for(lane, self._yaws[node]) for node in ends}
        offset = offsets.pop() if len(offsets) == 1 else None
        if (offset is None or any(self._conflict(node, lane, offset) for node in ends)
                or offset not in (0.0, pi) and self._either_way.intersection(lane)):
            self._closed[lane] = 'needs a turn at ' + ' or '.join(
                self._names[node] for node in lane if node in self._no_turn)
        elif self._can_drive(lane, offset):
            self._open(lane, offset)
        else:
            self._closed[lane] += (f' (they face {_degrees(self._yaws[ends[0]])} at '
                                   f'{self._names[ends[0]]} and may not turn there)')

    def _check_lifts(self) -> None:
        for a, b in self._rides:
            if a in self._yaws and angle_between(self._yaws[a], self._yaws[b]) > STEERED_RAD:
                raise SiteError(
                    f'{self._who} may not turn in the lift at {self._names[a]}, but face '
                    f'{_degrees(self._yaws[a])} there and {_degrees(self._yaws[b])} at '
                    f'{self._names[b]}: give the lanes into the cabin one body yaw in '
                    '`orientations`, or allow turning', [self._names[a], self._names[b]])

    def _check_connected(self) -> None:
        """Raise SiteError for the places and nodes that closed lanes cut off."""
        if not self._closed:
            return
        try:
            check_connected(self._names, [*self._lanes.difference(self._closed), *self._rides],
                            self._nodes)
        except SiteError as error:
            names = frozenset(error.nodes)
            lost = {node for node in self._nodes if self._names[node] in names}
            causes = [f'{self._arrow(lane)} {cause}' for lane, cause in sorted(
                self._closed.items()) if len(lost.intersection(lane)) == 1]
            first = sorted(lost, key=lambda node: (node not in self._place_at, node))
            raise SiteError(
                f'{self._who} cannot both reach and leave {some(map(self._label, first))}: '
                f'{"; ".join(causes[:_CAUSES_MAX])}. Change these rules, add a lane, or put the '
                'nodes into an area that is `only` for other robot types',
                error.nodes) from error

    def _label(self, node: int) -> str:
        name = self._names[node]
        return f'the place {self._place_at[node]} ({name})' if node in self._place_at else name

    def _arrow(self, lane: Lane) -> str:
        return f'{self._names[lane[0]]} -> {self._names[lane[1]]}'


def _degrees(yaw_rad: float) -> str:
    return f'{round(degrees(yaw_rad)) % 360} degrees'
