# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The least time for which an order occupies each place and single lane, whatever the fleet does.

Every time here is one that no robot can beat, so that the capacity is a true upper bound.

* A place is occupied by the work, and while the next robot moves up by one body.
* A single lane is a run of bridges. Orders from one side to the other must cross it, and as many
  robots cross back. It is used in one direction at a time, and at best all robots that fit behind
  it pass as one convoy.
* A dead end is a single lane with room for one robot, which also works and turns there.
"""

from collections import defaultdict
from dataclasses import dataclass
from math import pi
from typing import (
    AbstractSet, Any, Dict, Iterator, List, Mapping, NamedTuple, Optional, Sequence, Tuple)

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.capacity.demand import TypeDemand
from robot_swarm_orch.routing.planning import ramp_time_s, turn_time_s
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.site.streets import segments_of
from robot_swarm_orch.util.graphs import adjacency, breadth_first, bridges

STATION, STORAGE, LANE = 'station', 'storage place', 'single lane'
BAY, BYPASS = 'a passing bay halfway along {}', 'a second lane beside {}'
Array = np.ndarray[Any, Any]


@dataclass(frozen=True)
class Timing:
    """The robots, and how long they work at a place [s]."""

    robot: RobotConfig = RobotConfig()
    pick_s: float = 5.0
    drop_s: float = 5.0


class Resource(NamedTuple):
    """
    Something that serves one robot, or one direction, at a time.

    busy_s: for how long one order of each type occupies it. changes: `busy_s` after each change
    that could be made to it, the cheapest first. singly_s: of a single lane, without convoys.
    """

    kind: str
    name: str
    busy_s: Array
    changes: Mapping[str, Array] = {}
    singly_s: Optional[Array] = None


class Roadmap:
    """
    The part of a site that the robots of some demands may use.

    picks, drops: (nodes, types), how many of a type's places each node has. gap_m: the least
    distance between two robots.
    """

    def __init__(self, site: Site, demands: Sequence[TypeDemand], timing: Timing,
                 occupied: AbstractSet[int] = frozenset()):
        """Read the site once; occupied: nodes to leave out."""
        self.site, self._timing, self._robot = site, timing, timing.robot
        names = [demand.robots[0] for demand in demands]
        barred = frozenset.intersection(*map(site.barred_to, names)) | occupied
        self.arcs = [(a, b) for a in site.points for b in site.successors[a]
                     if a not in barred and b not in barred]
        lanes = segments_of(self.arcs)
        self.neighbors = adjacency(lanes, both_ways=True)
        self.bridges = {lane for lane in bridges(site.node_count, lanes) if site.is_street(*lane)}
        self.picks, self.drops = np.zeros((2, site.node_count, len(demands)))
        for column, demand in enumerate(demands):
            for counts, places in ((self.picks, demand.picks), (self.drops, demand.drops)):
                np.add.at(counts[:, column], [site.places[name].node for name in places], 1.0)
        self.trips = np.array([demand.trip_count for demand in demands])
        self._all_picks, self._all_drops = self.picks.sum(axis=0), self.drops.sum(axis=0)
        self._works = set(np.flatnonzero((self.picks + self.drops).any(axis=1)).tolist())
        self._ready_s = {site.places[one.place].node: one.opens_s for one in site.handovers}
        self.gap_m = 2.0 * min(_half_width_m(site, name) for name in names)
        self._rate_mps2 = max(self._robot.acceleration_mps2, self._robot.brake_mps2)
        self.headway_s = self.gap_m / self._robot.speed_mps
        reverses = self._robot.backwards_mps or any(
            rules.offsets or rules.fixed_yaws for rules in site.driving.values())
        self._turn_s = 0.0 if reverses else turn_time_s(pi, self._robot)

    def drive_s(self, path: Sequence[int], stops: bool, share: float = 1.0) -> float:
        """Return the least time for a share of a path and half a gap; stops: it ends at rest."""
        site, top_mps = self.site, self._robot.speed_mps
        lanes = [(share * site.edge_length_m(a, b),
                  min(top_mps, max(site.speed_mps(a, b), site.speed_mps(b, a))))
                 for a, b in zip(path, path[1:])] + [(0.5 * self.gap_m, top_mps)]
        both_ways_m = 2.0 * sum(length_m for length_m, _ in lanes)
        return max(sum(length_m / speed_mps for length_m, speed_mps in lanes),
                   0.5 * stops * ramp_time_s(both_ways_m, top_mps, *[self._rate_mps2] * 2))

    def resources(self) -> List[Resource]:
        """Return the places, dead ends and single lanes that orders occupy."""
        places, lanes = {node: self._place(node) for node in sorted(self._works)}, []
        for path, room, picks, drops in self._single_lanes():
            trips = np.maximum((self._all_picks - picks) * drops,
                               picks * (self._all_drops - drops)) / self.trips
            if trips.any() and room == 1:
                places[path[-1]] = self._dead_end(path, places[path[-1]])
            elif trips.any():
                lanes.append(self._lane(path, room, trips))
        return [*places.values(), *lanes]

    def _busy_s(self, node: int, change_s: float) -> Array:
        """Return the time at a place for one order; change_s: from one robot to the next."""
        picks, drops = self.picks[node] / self._all_picks, self.drops[node] / self._all_drops
        # A conveyor that was ready a moment ago may be ready again as soon. A robot that drops a
        # load can pick up the next one in the same visit.
        change_s += min(change_s, self._ready_s.get(node, 0.0))
        busy_s: Array = (picks * self._timing.pick_s + drops * self._timing.drop_s
                         + np.maximum(picks, drops) * change_s)
        return busy_s

    def _place(self, node: int) -> Resource:
        place = self.site.place_at(node)
        assert place is not None
        kind = STORAGE if place.kind == PlaceKind.STORAGE else STATION
        return Resource(kind, f'the {kind} {place.name}',
                        self._busy_s(node, 2.0 * self.drive_s((), True)))

    def _dead_end(self, path: Sequence[int], place: Resource) -> Resource:
        whole_s, half_s = (
            self._busy_s(path[-1], 2.0 * self.drive_s(path, True, share) + self._turn_s)
            for share in (1.0, 0.5))
        bay = {BAY.format('the dead end'): half_s} if self._fits_bay(path) else {}
        return Resource(
            place.kind, f'{place.name} in its dead end of {self._length_m(path):.0f} m', whole_s,
            {**bay, 'a second lane that lets robots drive through it': place.busy_s})

    def _lane(self, path: Sequence[int], room: int, trips: Array) -> Resource:
        def convoy_s(time_s: float) -> Array:
            return 2.0 * trips * min(time_s, (time_s + (room - 1) * self.headway_s) / room)
        names, guards = self.site.node_names, self.site.guards
        door = next((f' through the {guards[node].kind} {guards[node].name}' for node in path
                     if node in guards and not guards[node].is_lift), '')
        bay = {BAY: convoy_s(self.drive_s(path, False, 0.5))} if self._fits_bay(path) else {}
        crossing_s = self.drive_s(path, False)
        return Resource(LANE, f'the single lane from {names[path[0]]} to {names[path[-1]]}{door}',
                        convoy_s(crossing_s), {**bay, BYPASS: trips * self.headway_s},
                        2.0 * trips * crossing_s)

    def _length_m(self, path: Sequence[int]) -> float:
        return sum(map(self.site.edge_length_m, path, path[1:]))

    def _fits_bay(self, path: Sequence[int]) -> bool:
        return self._length_m(path) >= 2.0 * self.site.clearance_m

    def _single_lanes(self) -> Iterator[Tuple[List[int], int, Array, Array]]:
        """Yield each single lane, with the nodes, picks and drops from its last node on."""
        parents: Dict[int, int] = {}
        order: Dict[int, None] = {}
        # Every spanning tree has all bridges, and the subtree below one is what lies behind it.
        for root in sorted(self.neighbors, key=lambda node: -len(self.neighbors[node])):
            if root not in order:
                order.update(dict.fromkeys(
                    breadth_first([root], self.neighbors.__getitem__, parents)))
        room: Dict[int, int] = defaultdict(lambda: 1)
        picks, drops = self.picks.copy(), self.drops.copy()
        for node, parent in reversed(parents.items()):
            room[parent] += room[node]
            picks[parent] += picks[node]
            drops[parent] += drops[node]
        paths: Dict[int, List[int]] = {}  # by their last node
        for node, parent in parents.items():
            if (min(node, parent), max(node, parent)) in self.bridges:
                goes_on = len(self.neighbors[parent]) == 2 and parent not in self._works
                paths[node] = paths.pop(parent, [parent]) if goes_on else [parent]
                paths[node].append(node)
        return ((path, room[node], picks[node], drops[node]) for node, path in paths.items())


def _half_width_m(site: Site, robot: str) -> float:
    """Return the radius of the largest circle around a robot's center that its body covers."""
    footprint = site.polygon_of(robot)
    if footprint is None:
        return site.footprint_of(robot)
    corners = np.array(footprint.empty)
    return float(point_segment_m(np.zeros(2), corners, np.roll(corners, 1, axis=0)).min())
