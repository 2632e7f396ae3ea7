# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether a site change affects a robot of which only the reserved nodes are known.

Such a robot is on a reserved node, or on a lane that ends at one, and holds what that lane still
locks. If those nodes and lanes survive, and lock nothing more or longer, then every position that
the robot can have is also valid in the new version. The argument of `lock_sets.py` then keeps all
other robots clear of it, and by induction does so through any number of changes.
"""

from math import pi
from typing import Dict, Iterable, Iterator, Optional, Set, Tuple

from robot_swarm_orch.site.changes import Changes
from robot_swarm_orch.site.lock_sets import ROUNDING_M
from robot_swarm_orch.site.model import Site


class ChangeImpact:
    """The nodes that a change touches, each with the reason."""

    def __init__(self, changes: Changes):
        """Compare the two versions, which takes long on a large site."""
        self._old, self._new = changes.old, changes.new
        self._touched: Dict[int, str] = {}
        for node, reason in (*_changed_nodes(changes), *_changed_lanes(changes),
                             *_grown_locks(changes.old, changes.new)):
            self._touched.setdefault(node, reason)

    def why_affected(self, robot: str, reserved: Iterable[int]) -> Optional[str]:
        """Return what the change does to a robot with these nodes, None if nothing."""
        old, new = self._old, self._new
        if _size(old, robot) != _size(new, robot):
            return 'alters its footprint or allowed pose error'
        if needed := _abilities(new, robot) - _abilities(old, robot):
            return f'requires it to {min(needed)}'  # only the robot knows whether it can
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


def _lane(site: Site, a: int, b: int) -> str:
    return f'{site.node_names[a]} - {site.node_names[b]}'


def _surroundings(site: Site, node: int) -> object:
    device, level = site.guards.get(node), site.levels.get(node)
    return (device and (device.name, device.nodes),
            (0.0, 0.0) if level is None else site.origins.get(level, (0.0, 0.0)))


def _size(site: Site, robot: str) -> object:
    return site.footprint_of(robot), site.polygon_of(robot), site.pose_error_m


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
