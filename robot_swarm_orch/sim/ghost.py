# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ghost bound: orders an hour if robots could drive through each other.

The same site, seed and dwell times as the real fleet, but each robot is always alone: a leg takes
the analytic time of its route (`edge.planning.drive_time_s`), commands take no time, and nobody
waits for anybody, nor for a door or lift to come. What a real fleet reaches of this bound says
what traffic costs. Ghosts take one order at a time, so a fleet that plans well can exceed it.
"""

from dataclasses import dataclass, replace
from heapq import heapify, heappop, heappush
from math import atan2
from typing import Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.allocation import allocate, ALLOCATORS, Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, Lane
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Order


@dataclass(frozen=True)
class GhostResult:
    """What ghosts did: orders done in the measured time, and what one order took."""

    orders_done: int
    measured_s: float
    cycle_s: float

    @property
    def orders_per_hour(self) -> float:
        """Return the bound [1/h]."""
        return 3600.0 * self.orders_done / self.measured_s


@dataclass(frozen=True)
class _Waiting:
    """A waiting order, as the allocator looks at it."""

    order_id: str
    priority: int
    placed_ms: int
    order: Order
    deadline_s: float = 0.0


class _RouteCosts:
    """What an allocation asks of `TravelTimes`, by a ghost's own routes and without a budget."""

    def __init__(self, planner: Planner):
        self._planner = planner

    def to_goals(self, robots, goals):
        return self._planner.costs_s([goal for goal, in goals], [robot.node for robot in robots],
                                     [robot.yaw_rad for robot in robots]).T


def heading_of(site: Site, a: int, b: int) -> float:
    """Return the heading of the edge a->b [rad]."""
    dx, dy = site.xy[b] - site.xy[a]
    return atan2(dy, dx)


def drive_alone(planner: Planner, node: int, yaw: float, goal: int) -> Tuple[float, float]:
    """Return the time of a leg driven alone [s], and the heading at its end [rad]."""
    route, site = planner.route(node, yaw, goal), planner.site
    if len(route) < 2:
        return 0.0, yaw
    robot, lanes = planner.robot, list(zip(route, route[1:]))
    more_s = sum(site.guards[a].opens_s for a, b in lanes if (a, b) in site.rides)  # it closes
    limits = {lane: min(robot.speed_mps, site.speed_mps(*lane))
              for lane in lanes if lane not in site.rides} if site.speeds else {}
    if limits:
        robot = replace(robot, speed_mps=max(limits.values()))
        more_s += sum(site.edge_length_m(*lane) * (1.0 / limit - 1.0 / robot.speed_mps)
                      for lane, limit in limits.items())
    return drive_time_s(site, route, yaw, robot) + more_s, heading_of(site, *route[-2:])


class Ghosts:
    """A fleet of ghosts working through an `OrderStream`."""

    def __init__(self, site: Site, robots: int, seed: int, config: RobotConfig = RobotConfig(),
                 world: WorldOptions = WorldOptions(), allocator: str = 'hungarian',
                 backlog: int = 0, trip_m: float = 0.0, stream=None,
                 placement: Sequence[Tuple[str, int]] = ()):
        """Put the ghosts where the robots start; placement: (robot, node), all of one type."""
        self._planner = Planner(site, config)
        if placement:
            self._planner = self._planner.for_robot(placement[0][0])
        self._stream = stream or OrderStream(site, seed, robots, backlog, trip_m)
        self._ready_s = {handover.place: handover.opens_s for handover in site.handovers}
        self._world = world
        self._strategy = ALLOCATORS[allocator]
        self._travel = _RouteCosts(self._planner)
        self._at = {}  # robot -> (node, yaw)
        for name, node in placement or site.place_robots(robots):
            self._at[name] = (node, heading_of(site, node, site.successors[node][0]))
        self._waiting = {}
        self._backlog = Backlog(lambda waiting: Lane(self._node(waiting.order.pick)))

    def _node(self, place) -> int:
        """Return the node of a place."""
        return self._planner.site.places[place].node

    def _carry_out(self, robot, order) -> float:
        """Move a robot through one order; return how long that takes."""
        pick, drop = self._node(order.pick), self._node(order.drop)
        node, yaw = self._at[robot]
        there, yaw = drive_alone(self._planner, node, yaw, pick)
        back, yaw = drive_alone(self._planner, pick, yaw, drop)
        self._at[robot] = (drop, yaw)
        ready_s = (self._ready_s.get(order.pick, 0.0) * (node != pick)  # else it is ready still
                   + self._ready_s.get(order.drop, 0.0))
        return there + self._world.pick_s + back + self._world.drop_s + ready_s

    def _assign(self, free, now):
        """Return (robot, order) pairs for the free robots, from a full backlog."""
        now_ms = int(1000 * now)
        for order in self._stream.refill(len(self._waiting)):
            self._waiting[order.order_id] = _Waiting(order.order_id, order.priority, now_ms, order)
            self._backlog.put(self._waiting[order.order_id])
        given = allocate(self._strategy, [Candidate(robot, *self._at[robot]) for robot in free],
                         self._backlog.look(now_ms, 0.0), self._travel)
        for _, order_id, _ in given:
            self._backlog.drop(order_id)
        return [(robot, self._waiting.pop(order_id).order) for robot, order_id, _ in given]

    def cycles(self, count) -> list:
        """Return the times of the first orders that one ghost carries out, one at a time [s]."""
        result, now = [], 0.0
        for _ in range(count):
            (robot, order), = self._assign(list(self._at), now)
            result.append(self._carry_out(robot, order))
            now += result[-1]
        return result

    def run(self, duration_s: float, settle_s: float = 0.0) -> GhostResult:
        """Return what is done between `settle_s` and the end of `duration_s`."""
        ends = [(0.0, robot, None) for robot in self._at]
        heapify(ends)
        done, cycles = 0, []
        while ends[0][0] <= duration_s:
            now, free = ends[0][0], []
            while ends and ends[0][0] == now:
                _, robot, order = heappop(ends)
                free.append(robot)
                done += order is not None and now > settle_s
            while free:
                pairs = self._assign(free, now)
                for robot, order in pairs:
                    cycles.append(self._carry_out(robot, order))
                    heappush(ends, (now + cycles[-1], robot, order.order_id))
                    free.remove(robot)
        return GhostResult(done, duration_s - settle_s, float(np.mean(cycles)))


def orders_per_hour_ghost(site: Site, robots: int, seed: int, duration_s: float = 3600.0,
                          settle_s: float = 300.0, **options) -> float:
    """Return the ghost bound in a steady state [1/h]; options as for `Ghosts`."""
    return Ghosts(site, robots, seed, **options).run(duration_s, settle_s).orders_per_hour
