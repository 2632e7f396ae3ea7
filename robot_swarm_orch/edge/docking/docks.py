# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's docking across versions of its site, which may have docks or none."""

from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.docking.supervisor import DockingSupervisor
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Mode


class Docks:
    """Holds the supervisor, which exists from the first version of the site that has docks."""

    def __init__(self, robot: str, journal: Journal, runner: TaskRunner, where: RoadmapPosition):
        """Know no docks until `adopt` is called."""
        self.supervisor: Optional[DockingSupervisor] = None
        self._robot, self._journal, self._runner, self._where = robot, journal, runner, where
        self._site: Optional[Site] = None

    def adopt(self, site: Site, config: RobotConfig, mode: Mode) -> None:
        """Take the docks of the version in force, as soon as the robot is not at a dock."""
        if (site is self._site or site.following is not None
                or self.is_engaged and mode != Mode.JOINING):
            return
        previous, self._site = self.supervisor, site
        if site.docks or previous is not None:
            self.supervisor = DockingSupervisor(self._robot, site, config, self._journal,
                                                self._runner)
            if previous is not None:  # the device ignores an action id that it knows
                self.supervisor.sequence.count = previous.sequence.count

    @property
    def is_engaged(self) -> bool:
        """Return whether the robot is docked or may be."""
        return self.supervisor is not None and self.supervisor.is_engaged

    @property
    def is_moving(self) -> bool:
        """Return whether a maneuver moves the robot."""
        return self.supervisor is not None and self.supervisor.is_moving

    @property
    def wants_to_leave(self) -> bool:
        """Return whether the robot's route leads away from where it is."""
        return self._where.track is not None and len(self._where.track.nodes) > 1

    @property
    def holds_robot(self) -> bool:
        """Return whether the robot docks or undocks, or has to undock before it drives."""
        supervisor = self.supervisor
        return supervisor is not None and supervisor.is_engaged and (
            supervisor.is_busy or self.wants_to_leave)
