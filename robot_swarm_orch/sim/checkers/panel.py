# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The judges of a simulated fleet in one place: what is shown to whom, and when."""

from math import inf

from robot_swarm_orch.sim.checkers.checks import (
    HoldJudge, InsideJudge, LeaderJudge, LoadJudge, OrderJudge, OverlapJudge, PrefixJudge)
from robot_swarm_orch.sim.checkers.door_checks import DoorChecker, LiftChecker
from robot_swarm_orch.sim.checkers.heading_checks import HeadingChecker
from robot_swarm_orch.sim.checkers.loaded_speed_checks import LoadedSpeedChecker
from robot_swarm_orch.sim.checkers.obstacle_checks import ObstacleContactChecker
from robot_swarm_orch.sim.checkers.polygon_checks import PolygonContactChecker
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.checkers.wall_checks import WallContactChecker
from robot_swarm_orch.site.node_names import with_node_names
from robot_swarm_orch.types import incarnation_of, STANDSTILL

_INSIDE_EVERY = 5  # the inside judge looks at every so manieth report


class Judges:
    """
    The judges that any simulated fleet has; `strict_panel.py` adds those of `swarm verify`.

    A fleet calls `committed`, `spoke`, `failed`, `moved`, `ticked` and `stepped` as things
    happen.
    """

    def __init__(self, cluster):
        """Judge a cluster, whose world must exist."""
        self.cluster = cluster
        self.overlap = OverlapJudge(cluster.world.robots, cluster.world.radii_m)
        self.polygons = PolygonContactChecker() if cluster.site.has_polygons else None
        self.walls = WallContactChecker()
        self.obstacles = ObstacleContactChecker()
        self.inside = InsideJudge(cluster.site)
        self.hold = HoldJudge()
        self.order = OrderJudge()
        self.load = LoadJudge(cluster.site.storage, cluster.world.pallets is not None)
        self.leader = LeaderJudge()
        self.prefix = PrefixJudge()
        self.door = DoorChecker(cluster.world.radii_m)
        self.lift = LiftChecker(cluster.world.radii_m, cluster.world.site.pose_error_m)
        self.stop = StopChecker()
        self.heading = HeadingChecker(self._passes_along)
        self.loaded_speed = (LoadedSpeedChecker() if cluster.site.loaded_limits().speed_mps < inf
                             else None)
        self.failures = []

    def _passes_along(self, robot: str) -> tuple:
        agent = self.cluster.robots[robot].agent
        return () if agent is None or agent.passing.lane is None else agent.passing.lane.nodes

    def violations(self) -> list:
        """Return all that any judge found."""
        return self.failures + [with_node_names(self.cluster.world.site, text)
                                for judge in self.__dict__.values()
                                for text in getattr(judge, 'violations', ())]

    def committed(self, name, entry) -> None:
        """Look at an entry that a coordinator calls committed and is about to apply."""
        self.prefix.feed(name, entry.index, entry.term, entry.data)

    def spoke(self, name, outputs) -> None:
        """Look at what leaves a coordinator."""
        if outputs.lease is not None:
            self.leader.feed(outputs.lease.term, outputs.lease.leader_id)

    def failed(self, name, error) -> None:
        """Note that a program broke: an error that no fault explains."""
        self.failures.append(f'{self.cluster.now_s:.2f} s: {name} crashed with '
                             f'{type(error).__name__}: {error}')

    def moved(self, happenings) -> None:
        """Look at the world, which has just moved."""
        world, doors, now_s = self.cluster.world, self.cluster.doors, self.cluster.now_s
        x, y = world.bodies.x, world.bodies.y
        if self.polygons is None:
            self.overlap.feed(now_s, x, y)
        else:
            self.polygons.feed(now_s, world)
        if world.floors:
            self.walls.feed(now_s, world)
        if world.obstacles:
            self.obstacles.feed(now_s, world, self.cluster.joysticks)
        if doors.doors:
            self.door.feed(now_s, [(door.name, door.where, door.opened)
                                   for door in doors.doors.values()], world.robots, x, y)
        if doors.lifts:
            self.lift.feed(now_s, [(lift.name, lift.stops, lift.at, lift.opened)
                                   for lift in doors.lifts.values()], world.robots, x, y)
        if world.site.driving:
            self.heading.feed(now_s, world.site, world, happenings)
        if self.loaded_speed is not None:
            self.loaded_speed.feed(world, happenings, self.cluster.joysticks)
        for happening in happenings:
            self.order.feed(happening)
            self.load.feed(happening)

    def ticked(self, robot, inputs, outputs) -> None:
        """Look at a robot that has just ticked; `outputs` is None if its program died of it."""
        if outputs is not None:
            self._check_stops(robot, inputs, outputs)
        if outputs is None or outputs.report is None or not incarnation_of(outputs.report.seq):
            return
        report, cluster = outputs.report, self.cluster
        self.hold.feed(robot.name, report.boot_id, report.seq, cluster.now_s, report.held)
        if robot.reports % _INSIDE_EVERY == 0 and not outputs.by_hand:
            self.inside.on(robot.agent.site).feed(
                cluster.now_s, robot.name, cluster.world.x[robot.index],
                cluster.world.y[robot.index], report.held + report.heir_of)

    def _check_stops(self, robot, inputs, outputs) -> None:
        """Compare the stops that a robot keeps after a tick with those that it received."""
        if self.stop.has_stops:
            self.stop.feed(
                self.cluster.now_s, robot.name, robot.journal, robot.agent,
                (stop for stop in inputs.stops if stop.active),
                (stop.reason for stop in robot.agent.latch.stops), outputs.motion != STANDSTILL)

    def stepped(self) -> None:
        """Look at the whole, at the end of a step."""
