# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what a robot's process commands against the leases, commands and inputs that it had."""

from typing import Dict, Optional, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.program import SILENT_S
from robot_swarm_orch.sim.checkers.lidar_checks import BlindDrivingChecker
from robot_swarm_orch.sim.checkers.word_checks import (
    CommandJudge, HushJudge, LeaseJudge, LimiterJudge, SentReports)
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import AcceptedCommand, FleetChecker
from robot_swarm_orch.sim.engine.checkers.motion import finishes_base, TICK_SLACK_S
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.types import Mode, STANDSTILL


class Leases(FleetChecker):
    """A robot is commanded to move only while it has a lease."""

    name = 'leases'

    def __init__(self, fleet: FleetBase):
        """Start before the first report."""
        super().__init__()
        self._fleet, self.reports = fleet, SentReports()
        self.leases = self.use(LeaseJudge(self.reports, fleet.options.drift_ratio))
        self._boots: Dict[str, Tuple[int, int]] = {}  # robot -> its process and boot id
        self._clusters: Dict[str, int] = {}  # robot -> the cluster that it obeys; 0: any
        self._exempt = {name for name in fleet.world.robots if finishes_base(fleet, name)}

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check the velocity, and note when the report was sent."""
        name, now_s = robot.name, self._fleet.now_s
        boot = robot.boots, robot.agent.book.boot_id
        cluster = robot.agent.allegiance.group_id
        # The leases and terms of one cluster mean nothing in another.
        if self._boots.get(name) != boot or self._clusters.get(name) not in (0, cluster):
            self.leases.booted(name)
        self._boots[name], self._clusters[name] = boot, cluster
        motion, report = outputs.motion, outputs.report
        moves = bool(motion.speed_mps or motion.yaw_rate_radps)
        leases = [lease for lease in inputs.leases if lease.group_id in (0, cluster)]
        self.leases.feed(now_s, name, leases, moves and name not in self._exempt)
        if report is not None:
            self.reports.sent(now_s, name, report.boot_id, report.seq)


class Commands(FleetChecker):
    """A robot answers every command, and executes none that is stale or repeated."""

    name = 'commands'

    def __init__(self, fleet: FleetBase):
        """Share the reports and terms that `Leases` follows."""
        super().__init__()
        self._fleet, leases, options = fleet, fleet.judges[Leases], fleet.options
        self._term_of = leases.leases.term
        self._commands = self.use(CommandJudge(leases.reports, options.drift_ratio,
                                               options.robot.command_ttl_max_s))

    def handled_commands(self, robot: SimRobot, inputs: Inputs, outputs: Optional[Outputs],
                         accepted: Sequence[AcceptedCommand]) -> None:
        """Compare the journal and the answers with the commands of the robot's own cluster."""
        commands = inputs.commands
        if outputs is not None:
            own = (0, robot.agent.allegiance.group_id)
            commands = tuple(command for command in commands if command.group_id in own)
        self._commands.feed(self._fleet.now_s, robot.name, commands, accepted,
                            None if outputs is None else outputs.acks, self._term_of(robot.name))


class SafetyLimiter(FleetChecker):
    """The limiter only reduces speed, and stops the robot on stale input."""

    name = 'safety_limiter'

    @classmethod
    def applies(cls, fleet: FleetBase) -> bool:
        """Apply unless all robots limit their speed by themselves."""
        return not all(finishes_base(fleet, name) for name in fleet.world.robots)

    def __init__(self, fleet: FleetBase):
        """Take the timeouts of the fleet's robots."""
        super().__init__()
        robot = fleet.options.robot
        self._fleet = fleet
        self._limiter = self.use(LimiterJudge(robot.odometry_stale_s, robot.scan_stale_s,
                                              robot.scan_required))
        self._exempt = {name for name in fleet.world.robots if finishes_base(fleet, name)}

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Compare the velocity with the driver's request and the age of the inputs."""
        if robot.name in self._exempt:
            return
        requested, sent = robot.asked or STANDSTILL, outputs.motion
        odometry, scan = inputs.odometry, inputs.scan
        self._limiter.feed(
            self._fleet.now_s, robot.name, (requested.speed_mps, requested.yaw_rate_radps),
            (sent.speed_mps, sent.yaw_rate_radps),
            None if odometry is None else inputs.control_s - odometry.taken_s,
            None if scan is None else inputs.control_s - scan.taken_s)


class RejectedProcesses(FleetChecker):
    """A process that the leader has rejected sends nothing to the base for a while."""

    name = 'rejected_processes'

    def __init__(self, fleet: FleetBase):
        """Allow for a fast clock."""
        super().__init__()
        self._fleet = fleet
        self._silence = self.use(
            HushJudge(SILENT_S * (1.0 - fleet.options.drift_ratio) - TICK_SLACK_S))

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check a robot's own process in the same way as a second one."""
        self.duplicate_ticked(robot, inputs)

    def duplicate_ticked(self, robot: SimRobot, inputs: Inputs) -> None:
        """Check whether the process has commanded the base."""
        book = robot.agent.book
        self._silence.feed(self._fleet.now_s, robot.name, book.boot_id, inputs.grants,
                           book.mode == Mode.JOINING, robot.has_told)


class BlindDriving(FleetChecker):
    """A robot stops when all of its lidars have failed."""

    name = 'blind_driving'

    @classmethod
    def applies(cls, fleet: FleetBase) -> bool:
        """Apply to lidars with a profile, because only those can fail."""
        return bool(fleet.lidars)

    def __init__(self, fleet: FleetBase):
        """Take the lidar timeout of the fleet's robots."""
        super().__init__()
        self._fleet, self._driving = fleet, self.use(BlindDrivingChecker(fleet.options.robot))

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Count the tick if the robot moves and is commanded to."""
        fleet = self._fleet
        if robot.name in fleet.lidars:
            speed_mps = min(abs(outputs.motion.speed_mps), abs(fleet.world.v[robot.index]))
            self._driving.feed(fleet.now_s, robot.name, robot.boots, fleet.lidars[robot.name],
                               speed_mps > STILL_MPS)
