# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether a site change affects a robot of which only the reserved nodes are known.

Such a robot is on a reserved node, or on a lane that ends at one, and holds what that lane still
locks. If those nodes and lanes survive, and lock nothing more or longer, then every position that
the robot can have is also valid in the new version. The argument of `lock_sets.py` then keeps all
other robots clear of it, and by induction does so through any number of changes. Where lanes
allow passing, the robot may also stand beside them, so that floor must stay as it is too.
"""

from itertools import compress
from math import inf, pi
from typing import Dict, Iterable, Iterator, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.site.changes import Changes
from robot_swarm_orch.site.lock_sets import ROUNDING_M, segment_segment_m
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.passing import passing_width_m


class ChangeImpact:
    """The nodes that a change touches, each with the reason."""

    def __init__(self, changes: Changes):
        """Compare the two versions, which takes long on a large site."""
        self._old, self._new = changes.old, changes.new
        self._touched: Dict[int, str] = {}
        for node, reason in (*_changed_nodes(changes), *_changed_lanes(changes),
                             *_grown_locks(changes.old, changes.new), *_passing_room(changes)):
            self._touched.setdefault(node, reason)

    def why_affected(self, robot: str, reserved: Iterable[int]) -> Optional[str]:
        """Return what the change does to a robot with these nodes, None if nothing."""
        old, new = self._old, self._new
        if _size(old, robot) != _size(new, robot):
            return 'alters its footprint or allowed pose error'
        if needed := _abilities(new, robot) - _abilities(old, robot):
            return f'requires it to {min(needed)}'  # only the robot knows whether it can
        if (width_m := _narrowest_m(new, robot)) < _narrowest_m(old, robot):
            return f'requires it to drive a narrow lane of {width_m:g} m'
        return next((self._touched[node] for node in sorted(reserved) if node in self._touched),
                    None)


def _changed_nodes(changes: Changes) -> Iterator[Tuple[int, str]]:
    old, new = changes.old, changes.new
    for node in old.points:
        if node in changes.gone:
            yield node, f'removes, moves or restricts its node {old.node_names[node]}'
        elif _surroundings(old, node) != _surroundings(new, node):
            for near in (node, *old.successors[node]):
                yield near, f'alters the door, lift or level at node {old.node_names[node]}'


def _changed_lanes(changes: Changes) -> Iterator[Tuple[int, str]]:
    for verb, site, ways in (('closes', changes.old, changes.closed | changes.reshaped),
                             ('opens', changes.new, changes.opened)):
        for a, b in sorted(ways):
            for node in site.lock_set(a, b):
                yield node, f'{verb} the lane {_lane(site, a, b)} next to it'


def _grown_locks(old: Site, new: Site) -> Iterator[Tuple[int, str]]:
    """Yield the ends of lanes on which a robot may have released a node that it now needs."""
    ways = {way for a in old.points for b in old.successors[a] for way in ((a, b), (b, a))}
    for a, b in sorted(way for way in ways if old.joins(*way) and new.joins(*way)):
        before = old.release_m(a, b)
        if any(node not in before or release_m > before[node] + ROUNDING_M
               for node, release_m in new.release_m(a, b).items()):
            yield b, f'brings traffic closer to its lane {_lane(old, a, b)}'


def _passing_room(changes: Changes) -> Iterator[Tuple[int, str]]:
    """Yield the ends of lanes beside which a robot could stand where it no longer may."""
    old, new = changes.old, changes.new
    stubs = frozenset(old.stubs)  # a robot that passes there holds the other end too
    widths = {way: passing_width_m(old, *way) for way in sorted(old.free_m) if way[1] not in stubs}
    ways = [way for way, sides in widths.items() if any(sides)]
    if not ways:
        return
    is_touched = np.array([widths[way] != passing_width_m(new, *way) for way in ways])
    starts, ends = old.xy[np.array(ways).T]
    reach_m = np.array([max(widths[way]) for way in ways])
    for start, end, room_m in _new_traffic(changes):
        is_touched |= segment_segment_m(starts, ends, start[None], end[None]) < reach_m + room_m
    for a, b in compress(ways, is_touched):
        yield b, f'alters the room for passing beside its lane {_lane(old, a, b)}'


def _new_traffic(changes: Changes) -> Iterator[Tuple[np.ndarray, np.ndarray, float]]:
    """Yield the segments around which robots can newly be, and how far from them [m]."""
    old, new = changes.old, changes.new
    for a in new.points:
        for b in new.successors[a]:
            room_m, width_m = new.room_m(a, b), max(passing_width_m(new, a, b))
            if new.is_street(a, b) and (not old.joins(a, b) or room_m > old.room_m(a, b)
                                        or width_m > max(passing_width_m(old, a, b))):
                yield new.xy[a], new.xy[b], max(room_m, width_m)
    for place, dock in new.docks.items():
        if dock != old.docks.get(place):
            start = np.array(dock.start_m)
            yield start, start + dock.way_m, 0.5 * new.clearance_m + dock.margin_m
    for zone in new.free_zones:
        if all(zone.polygon != one.polygon for one in old.free_zones):
            corners = np.array(zone.polygon)
            for start, end in zip(corners, np.roll(corners, 1, axis=0)):
                yield start, end, 0.0


def _lane(site: Site, a: int, b: int) -> str:
    return f'{site.node_names[a]} - {site.node_names[b]}'


def _surroundings(site: Site, node: int) -> object:
    device, level = site.guards.get(node), site.levels.get(node)
    return (device and (device.name, device.nodes),
            (0.0, 0.0) if level is None else site.origins.get(level, (0.0, 0.0)))


def _size(site: Site, robot: str) -> object:
    return site.footprint_of(robot), site.polygon_of(robot), site.pose_error_m


def _narrowest_m(site: Site, robot: str) -> float:
    barred = site.barred_to(robot)
    return min((width_m for lane, width_m in site.narrow.items() if barred.isdisjoint(lane)),
               default=inf)


def _abilities(site: Site, robot: str) -> Set[str]:
    """Return what a robot checks for itself before it switches (`edge/site_fit.py`)."""
    barred, rules = site.barred_to(robot), site.driving_of(robot)
    asked = {
        'cross free zones': any(not barred.issuperset(zone.doors) for zone in site.free_zones),
        'drive sideways': bool(set(rules.offsets.values()) - {0.0, pi}),
        'drive backwards': pi in rules.offsets.values() or bool(rules.either_way),
        'stop at corners': site.has_polygons or rules.restricts_motion,
    }
    return {ability for ability, is_asked in asked.items() if is_asked}.union(
        f'take a lift to level {level}' for device in site.devices
        for level, node in device.levels if node not in barred)
