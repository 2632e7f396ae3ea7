# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the true bodies of robots: what they touch, how they face, and how fast they drive."""

from math import inf
from typing import Optional, Sequence

from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.checkers.door_checks import DoorChecker, LiftChecker
from robot_swarm_orch.sim.checkers.heading_checks import HeadingChecker
from robot_swarm_orch.sim.checkers.loaded_speed_checks import LoadedSpeedChecker
from robot_swarm_orch.sim.checkers.obstacle_checks import ObstacleContactChecker
from robot_swarm_orch.sim.checkers.polygon_checks import PolygonContactChecker
from robot_swarm_orch.sim.checkers.wall_checks import WallContactChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.site import Site


class RobotContacts(FleetChecker):
    """No two robots touch, and no polygon touches a rack."""

    name = 'robot_contacts'

    def __init__(self, fleet: FleetBase):
        """Compare polygons if the site has any, and else circles."""
        super().__init__()
        self._fleet = fleet
        self.circles = self.use(OverlapJudge(fleet.world.robots, fleet.world.radii_m))
        self._polygons = self.use(PolygonContactChecker()) if fleet.site.has_polygons else None

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare all bodies."""
        now_s, world = self._fleet.now_s, self._fleet.world
        if self._polygons is None:
            self.circles.feed(now_s, world.bodies.x, world.bodies.y)
        else:
            self._polygons.feed(now_s, world)


class WallContacts(FleetChecker):
    """No robot touches a wall of the site's map."""

    name, has_checked = 'wall_contacts', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because a site change can add a map."""
        super().__init__()
        self._fleet, self._walls = fleet, self.use(WallContactChecker())

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare bodies and walls."""
        if self._fleet.world.floors:
            self.has_checked = True
            self._walls.feed(self._fleet.now_s, self._fleet.world)


class ObstacleContacts(FleetChecker):
    """No robot drives into a person, a forklift or a box."""

    name, has_checked = 'obstacle_contacts', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because obstacles come and go."""
        super().__init__()
        self._fleet, self._obstacles = fleet, self.use(ObstacleContactChecker())

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare bodies and obstacles."""
        fleet = self._fleet
        if fleet.world.obstacles:
            self.has_checked = True
            self._obstacles.feed(fleet.now_s, fleet.world, fleet.joysticks)


class Doorways(FleetChecker):
    """No robot is in a door or lift that is not fully open."""

    name, has_checked = 'doors_and_lifts', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because a site change can add a device."""
        super().__init__()
        self._fleet, world = fleet, fleet.world
        self._doors = self.use(DoorChecker(world.radii_m))
        self._lifts = self.use(LiftChecker(world.radii_m, world.site.pose_error_m))

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare bodies and devices."""
        fleet = self._fleet
        doors, lifts = fleet.doors.doors, fleet.doors.lifts
        if not (doors or lifts):
            return
        self.has_checked = True
        bodies = fleet.world.robots, fleet.world.bodies.x, fleet.world.bodies.y
        self._doors.feed(
            fleet.now_s, [(one.name, one.where, one.opened) for one in doors.values()], *bodies)
        self._lifts.feed(
            fleet.now_s, [(one.name, one.stops, one.at, one.opened) for one in lifts.values()],
            *bodies)


class Orientations(FleetChecker):
    """Robots keep the site's headings, driving directions and no-turn nodes."""

    name, has_checked = 'orientations', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because a site change can add a rule."""
        super().__init__()
        self._fleet = fleet
        self._headings = self.use(HeadingChecker(self._passes_along, self._reserved))

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare each yaw with the rules."""
        world = self._fleet.world
        if world.site.driving:
            self.has_checked = True
            self._headings.feed(self._fleet.now_s, world.site, world, happenings)

    def _reserved(self, robot: str) -> Sequence[int]:
        agent = self._fleet.robots[robot].agent
        return () if agent is None else (*agent.book.held, *agent.book.heir_of)

    def _passes_along(self, robot: str) -> Sequence[int]:
        agent = self._fleet.robots[robot].agent
        return () if agent is None or agent.passing.lane is None else agent.passing.lane.nodes


class LoadedSpeed(FleetChecker):
    """A loaded robot keeps to the speed limit of its type."""

    name, has_checked = 'loaded_speed', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because a site change can add a limit."""
        super().__init__()
        self._fleet, self._speeds = fleet, self.use(LoadedSpeedChecker())
        self._site: Optional[Site] = None

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare speeds and limits, once any version of the site has had a limit."""
        world = self._fleet.world
        if world.site is not self._site:
            self._site = world.site
            self.has_checked |= world.site.loaded_limits().speed_mps < inf
        if self.has_checked:
            self._speeds.feed(world, happenings, self._fleet.joysticks)
