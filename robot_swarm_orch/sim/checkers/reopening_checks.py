# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures how long work waits for a lane that is free again, from true positions.

Work depends on a lane if a robot's goal, or a waiting order while a robot is idle, cannot be
reached without it. The lane is in use again when a robot drives where the obstacle stood.
The reaction time is the part of that delay in which nothing else holds the work up.
"""

from dataclasses import dataclass
from functools import lru_cache
from math import inf
from typing import Callable, Collection, Dict, FrozenSet, List, Mapping, Optional, Sequence

import numpy as np
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.liveness_checks import lane_s
from robot_swarm_orch.sim.day.floor_plan import Lane, Lanes
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.world import MOVING, World
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import connected_components, dijkstra

REOPENING_MAX_S = 15.0
_STANDS_S = 2.0  # what stays for less is only walking by

Errands = Mapping[int, Sequence[Sequence[int]]]
"""For the index of a robot, each sequence of nodes that it has to visit, or is free to."""

HeldUp = Callable[[int, Sequence[int]], bool]
"""Whether other work or a real obstacle keeps a robot from one of its errands."""


@dataclass
class _Spot:
    """Where an obstacle stands or stood, and the time that work has waited for it since."""

    at: complex
    reach_m: float
    lanes: FrozenSet[Lane]
    since_s: float
    waited_s: float = 0.0
    traffic_s: float = 0.0  # of that, while a dependent robot moved or waited for another robot
    drive_left_s: float = 0.0
    reaction_s: float = 0.0
    standing_s: float = 0.0  # of that, while no dependent robot moved or handled a load
    reaction_drive_left_s: float = 0.0  # is not used up while the work is held up
    nearest: Optional[int] = None          # whose drive was estimated; None: no work depends
    closed: FrozenSet[Lane] = frozenset()  # the lanes that this drive had to avoid


class ReopeningChecker(Checker):
    """
    Checks a fleet without breakdowns and closures, on a site that does not change.

    The drive there is not counted: that is the time in which a dependent robot moves or handles a
    load, up to an estimate for the nearest one alone. The estimate is renewed when that robot
    takes other work, or when another obstacle comes or goes.
    """

    def __init__(self, world: World):
        """Begin with free lanes."""
        self._world, self._lanes, self._time_s = world, Lanes(world.site), 0.0
        self._half_width_m = max(map(world.half_width_m, range(len(world.robots))))
        self._standing: Dict[Obstacle, _Spot] = {}
        self._freed: List[_Spot] = []
        self._ended_s: List[float] = []
        self.worst_reaction_s = 0.0
        self.late_reactions: List[str] = []
        self.obstructed_s = 0.0  # how long obstacles have stood in lanes, added up
        site = world.site
        self._arcs_s = {(a, b): lane_s(site, a, b, world.config.speed_mps)
                        for a in site.points for b in site.successors[a]}
        self._graph = lru_cache(64)(self._graph_without)
        self._times_s = lru_cache(1024)(
            lambda closed, goal: dijkstra(self._graph(closed), indices=goal))
        self._components = lru_cache(256)(
            lambda closed: connected_components(self._graph(closed), connection='strong')[1])
        self._lane_at = lru_cache(1024)(
            lambda center: self._lanes.pairs[self._lanes.distances_m(center).argmin()])

    @property
    def delays_s(self) -> List[float]:
        """Return the delay of each lane that work has depended on, or still does."""
        return self._ended_s + [spot.waited_s for spot in self._freed if spot.nearest is not None]

    def feed(self, time_s: float, errands: Errands, handling: Collection[int] = (),
             queuing: Collection[int] = (), is_held_up: HeldUp = lambda *_: False) -> None:
        """Look at the world, given the robots that handle a load or wait for a node."""
        world, dt, self._time_s = self._world, time_s - self._time_s, time_s
        self._follow_obstacles(time_s)
        self.obstructed_s += dt * sum(bool(spot.lanes) and spot.since_s < time_s
                                      for spot in self._standing.values())
        if not self._freed:
            return
        centers, drives = world.x + 1j * world.y, np.abs(world.v) > MOVING
        closed = frozenset(lane for spot in self._standing.values() for lane in spot.lanes)
        for spot in list(self._freed):
            if (drives & (np.abs(centers - spot.at) < spot.reach_m)).any():
                self._end(spot)
                self._freed.remove(spot)
            elif closed.isdisjoint(spot.lanes):
                drives_s = self._dependents(spot, closed, errands)
                works = any(robot in handling or drives[robot] or abs(world.w[robot]) > MOVING
                            for robot in drives_s)
                unhindered = self._dependents(spot, closed, {
                    robot: [trip for trip in errands[robot] if not is_held_up(robot, trip)]
                    for robot in drives_s})
                if not drives_s:
                    self._end(spot)
                    continue
                if spot.nearest is not None:
                    self._wait(spot, dt, drives_s, works, queuing)
                    if unhindered:
                        self._count_reaction(spot, dt, min(unhindered), works)
                if spot.nearest not in drives_s or spot.closed != closed:
                    spot.nearest, spot.closed = min(drives_s, key=drives_s.__getitem__), closed
                    spot.drive_left_s = spot.reaction_drive_left_s = drives_s[spot.nearest]

    def _follow_obstacles(self, time_s: float) -> None:
        before, self._standing = self._standing, {}
        for thing in self._world.obstacles:
            if thing.is_there(time_s):
                at, reach_m = complex(thing.x_m, thing.y_m), thing.radius_m + self._half_width_m
                self._standing[thing] = before.pop(thing) if thing in before else _Spot(
                    at, reach_m + 0.1, frozenset(self._lanes.within(at, reach_m)), time_s)
        self._freed += [spot for spot in before.values()
                        if spot.lanes and time_s - spot.since_s >= _STANDS_S]

    def _end(self, spot: _Spot) -> None:
        if spot.nearest is not None:
            self._ended_s.append(spot.waited_s)
        spot.waited_s, spot.traffic_s, spot.nearest = 0.0, 0.0, None
        spot.reaction_s = spot.standing_s = 0.0

    def _count_reaction(self, spot: _Spot, dt: float, robot: int, works: bool) -> None:
        if spot.reaction_drive_left_s > 0.0 and works:
            spot.reaction_drive_left_s -= dt
            return
        spot.standing_s += dt * (not works)
        if spot.reaction_s <= REOPENING_MAX_S < spot.reaction_s + dt:
            self.late_reactions.append(
                f'{self._time_s:.2f} s: {self._world.robots[robot]} has not used the free lane at '
                f'({spot.at.real:.1f}, {spot.at.imag:.1f}), though nothing else holds it up '
                f'({spot.standing_s:.0f} s at a standstill, the rest under way)')
        spot.reaction_s += dt
        self.worst_reaction_s = max(self.worst_reaction_s, spot.reaction_s)

    def _wait(self, spot: _Spot, dt: float, drives_s: Dict[int, float], works: bool,
              queuing: Collection[int]) -> None:
        world = self._world
        if spot.drive_left_s > 0.0 and works:
            spot.drive_left_s -= dt
        else:
            spot.waited_s += dt
            spot.traffic_s += dt * (works or any(robot in queuing for robot in drives_s))
        if spot.waited_s > REOPENING_MAX_S:
            self.report(self._time_s, f'the lane at ({spot.at.real:.1f}, {spot.at.imag:.1f}) is '
                        f'free, but {world.robots[min(drives_s, key=drives_s.__getitem__)]} has '
                        f'not used it after {REOPENING_MAX_S:g} s and the drive there '
                        f'({spot.traffic_s:.0f} s of it in traffic)', once=(spot.at, spot.since_s))

    def _dependents(self, spot: _Spot, closed: FrozenSet[Lane],
                    errands: Errands) -> Dict[int, float]:
        """Return the robots whose work needs a spot, each with its time to get there."""
        found: Dict[int, float] = {}
        component = self._components(closed | spot.lanes)
        if all(component[a] == component[b] for a, b in spot.lanes):
            return found
        for robot, trips in errands.items():
            start = self._node_of(robot, spot)
            for trip in trips:
                legs = list(zip((start, *trip), trip))
                if all(component[a] == component[b] for a, b in legs):
                    continue
                legs_s = [self._times_s(closed, b)[a] for a, b in legs]
                cut = [self._times_s(closed | spot.lanes, b)[a] == inf for a, b in legs]
                if any(cut) and inf not in legs_s:
                    leg = cut.index(True)
                    across_s = min(max(self._times_s(closed, end)[legs[leg][0]] for end in lane)
                                   for lane in spot.lanes)
                    found[robot] = min(found.get(robot, inf), sum(legs_s[:leg])
                                       + leg * self._world.options.pick_s + across_s)
        return found

    def _node_of(self, robot: int, freed: _Spot) -> int:
        """Return the nearer end of a robot's lane, or the end on its side of an obstacle."""
        lanes, center = self._lanes, complex(self._world.x[robot], self._world.y[robot])
        lane = self._lane_at(center)
        divide = next((spot.at for spot in (freed, *self._standing.values())
                       if lane in spot.lanes), 0.5 * sum(lanes.points[end] for end in lane))
        return lane[lanes.local(lane, center).real > lanes.local(lane, divide).real]

    def _graph_without(self, closed: FrozenSet[Lane]) -> csr_matrix:
        """Return the reversed roadmap, so that one search gives all times to a goal."""
        arcs = [arc for arc in self._arcs_s if (min(arc), max(arc)) not in closed]
        return csr_matrix(([self._arcs_s[arc] for arc in arcs],
                           ([b for _, b in arcs], [a for a, _ in arcs])),
                          (self._world.site.real_count,) * 2)
