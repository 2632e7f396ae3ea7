# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Perfect knowledge of an ordinary day, for the fleet that benchmarks take as their reference.

Robots and coordinators learn at once which lanes are obstructed, until when, and whether there is
room to pass. This replaces their own reports, so no report is ever wrong or late.
"""

from typing import Dict, Iterable, List, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.routing.obstacle_reports import OBJECT, ObstacleBoard, undirected
from robot_swarm_orch.sim.day.floor_plan import Lane, Lanes
from robot_swarm_orch.sim.day.visitors import OrdinaryDay, Visitor
from robot_swarm_orch.sim.processes import Clock, SimRobot
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site.passing import passing_width_m
from robot_swarm_orch.types import FloorNews, Sighting

_SOURCE = 'oracle'
_PERIOD_S = 1.0
_SIDE_M = 0.05        # a robot stops for what is this near to its side
_PASSING_GAP_M = 0.3  # that a pass needs besides the robot's width
_PASSING_S = 5.0      # that a pass costs
_BRAKES_M = 3.0       # an obstacle slows a robot from this distance on
_STOPPED_M = 1.0      # an obstacle this near to its path may be what has stopped a robot


class _TrueBoard(ObstacleBoard):
    def hear(self, now_s: float, news: FloorNews) -> bool:
        return news.robot == _SOURCE and super().hear(now_s, news)


class Oracle:
    """Writes the truth on the obstacle boards of a fleet."""

    def __init__(self, world: World, day: OrdinaryDay):
        """Observe a world and its day."""
        self._world, self._day = world, day
        self._standing: Sequence[Visitor] = ()
        self._impassable: Set[Tuple[int, Lane]] = set()  # visits that have stopped a robot there
        self._seq, self._due_s = 0, 0.0

    def step(self, robots: Iterable[SimRobot], replicas: Iterable[Tuple[Replica, Clock]]) -> None:
        """Update all boards, if the truth has changed or a period has passed."""
        world, now_s, standing = self._world, self._world.time_s, self._day.standing
        if standing == self._standing and now_s < self._due_s:
            return
        self._standing, self._seq, self._due_s = standing, self._seq + 1, now_s + _PERIOD_S
        for robot in robots:
            if (agent := robot.agent) is None:
                continue
            if not isinstance(agent.notes.board, _TrueBoard):
                agent.notes.board = _TrueBoard()
            if lane := agent.way.obstacles.stopped_on:
                self._impassable.update((one.number, undirected(lane)) for one in standing)
            at = complex(world.x[robot.index], world.y[robot.index])
            # What will be gone before the robot can be there is not in its way.
            drives_s = [max(0.0, abs(one.at - at) - _BRAKES_M) / agent.config.speed_mps
                        for one in standing]
            agent.notes.board.hear(robot.clock.at(now_s),
                                   self._news(world.half_width_m(robot.index), drives_s))
        for replica, clock in replicas:
            replica.floor.hear(clock.at(now_s),
                               self._news(self._day.half_width_m, [0.0] * len(standing)))

    def _news(self, half_width_m: float, drives_s: List[float]) -> FloorNews:
        """Return the costliest obstacle of each lane, for a robot that is so far from each."""
        plan = self._day.plan
        found: Dict[Lane, Tuple[float, Sighting]] = {}
        for one, drive_s in zip(self._standing, drives_s):
            remaining_s = one.until_s - self._world.time_s - drive_s
            touched = plan.within(one.at, one.visit.radius_m + half_width_m + _SIDE_M)
            for lane in plan.within(one.at, half_width_m + _STOPPED_M):
                has_stopped = (one.number, lane) in self._impassable
                passes = not has_stopped and _gap_m(plan, lane, one) >= (
                    2.0 * half_width_m + _PASSING_GAP_M)
                cost_s = min(remaining_s, _PASSING_S) if passes else remaining_s
                if (has_stopped or lane in touched) and cost_s > found.get(lane, (0.0,))[0]:
                    found[lane] = cost_s, Sighting(
                        lane[1], OBJECT, 0.0, lane[0], self._world.time_s - one.since_s,
                        remaining_s, _PASSING_S if passes else None, (one.at.real, one.at.imag))
        return FloorNews(_SOURCE, self._seq, tuple(sighting for _, sighting in found.values()))


def _gap_m(lanes: Lanes, lane: Lane, visitor: Visitor) -> float:
    """Return the wider gap beside a visitor that robots may use."""
    lane = lane if lanes.site.is_edge(*lane) else lane[::-1]
    left_m, right_m = passing_width_m(lanes.site, *lane)
    offset_m = lanes.local(lane, visitor.at).imag
    return max(left_m - offset_m, right_m + offset_m) - visitor.visit.radius_m
