# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Connects docking to a robot's agent: when to dock, when to stop, and what the agent sees of it.

From the start of docking to the end of undocking the agent sees the robot at rest on the place's
node. So it keeps that node, and with it the docking space (`site/vehicles/docks.py`). The true
pose is checked here: a maneuver is cancelled before the robot would leave the space, or a polygon
robot the yaws for which that was reserved.
"""

from dataclasses import replace
from math import cos, inf, sin
from typing import Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.docking.limiter import DockingLimiter
from robot_swarm_orch.edge.docking.sequence import CLEAR_M, DockingSequence
from robot_swarm_orch.edge.docking.server_undocking import ServerUndocking
from robot_swarm_orch.edge.journal import DockState, Journal
from robot_swarm_orch.edge.ports import DockingServerState, Inputs, Outputs
from robot_swarm_orch.edge.safety import clamp, is_fresh, limit_yaw
from robot_swarm_orch.edge.task_runner import Phase, TaskRunner
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import (
    DOCK_FAILED, Mode, Motion, Odometry, Reason, Safety, Scan, STANDSTILL, UNDOCK_FAILED)

_REST_S = 2.0     # a robot docks after it has rested on a charger for this long
_RETRY_S = 120.0  # and tries again this long after it gave up
_MOVED_M = 0.5    # a robot that starts this far outside the space was moved while it was off
_OVERSPEED = 1.25


class DockingSupervisor:
    """Supervises one robot; the agent calls `see`, `step` and `say` in each tick."""

    loaded_mps = inf  # see `Limiter.loaded_mps`

    def __init__(self, robot: str, site: Site, config: RobotConfig, journal: Journal,
                 runner: TaskRunner):
        """Continue from the journal."""
        kind = site.kind_of_robot(robot)
        docks = {name: dock for name, dock in site.docks.items()
                 if not dock.only or kind is not None and kind.name in dock.only}
        self.sequence = DockingSequence(journal, docks, runner.boot_id)
        self._robot, self._config, self._runner = robot, config, runner
        self._at = {dock.start_m: dock for dock in docks.values()}
        self._chargers = frozenset(site.names_of(PlaceKind.CHARGER)).intersection(docks)
        self._seen: Optional[Odometry] = None
        self._scan: Optional[Scan] = None
        self._server: Optional[DockingServerState] = None
        self._undocking: Optional[ServerUndocking] = None
        self._lidar = DockingLimiter(config, site, robot)
        self._rested_s = self._gave_up_s = inf
        self._here: Optional[Dock] = None
        self._leaves, self._seq = False, -1
        runner.docks_at = docks.__contains__

    def configure(self, config: RobotConfig) -> None:
        """Use settings with another braking rate."""
        self._config = self._lidar.config = config

    @property
    def is_engaged(self) -> bool:
        """Return whether the robot is docked or may be, so that it must not drive."""
        return self.sequence.dock is not None

    @property
    def is_busy(self) -> bool:
        """Return whether the robot stands because of docking, and does not just rest docked."""
        return self.is_engaged and (self._leaves or self.sequence.state != DockState.DOCKED)

    @property
    def is_moving(self) -> bool:
        """Return whether a maneuver moves the robot, although the agent sees it at rest."""
        maneuver, seen = self.sequence.maneuver, self._seen
        return maneuver is not None and (not maneuver.is_cancelled or seen is not None
                                         and abs(seen.motion.speed_mps) >= STILL_MPS)

    @property
    def is_outside(self) -> bool:
        """Return whether the robot has left its docking space."""
        dock, seen = self.sequence.dock, self._seen
        return dock is not None and seen is not None and not (
            self._fits(dock, seen, 0.0) and self._lidar.admits(seen.pose.yaw_rad))

    def errors(self) -> Tuple[str, ...]:
        """Return the words for the robot's report."""
        if self.sequence.stuck or self.is_outside:
            return (UNDOCK_FAILED, 'unavailable')
        return (DOCK_FAILED,) if self.sequence.failure else ()

    def detail(self) -> str:
        """Return what the robot does, for people; '' if it is nothing to do with docking."""
        sequence = self.sequence
        if sequence.dock is None or not self.is_busy:
            return ''
        if sequence.stuck:
            return SafetyDetail.CANNOT_UNDOCK(place=sequence.dock.place,
                                              fault=sequence.stuck)[:200]
        verb = 'dock' if sequence.state == DockState.DOCKING else 'undock'
        return SafetyDetail.ACTION(action=verb, place=sequence.dock.place)

    def see(self, inputs: Inputs, mode: Mode) -> Inputs:
        """Follow the device and the true pose; return the inputs for the rest of the agent."""
        seen = self._seen = inputs.odometry
        self._server, self._scan = inputs.docking, inputs.scan
        dock = self.sequence.dock
        if dock is None or seen is None:
            return inputs
        self._lidar.enter(dock, inputs.load is not None and not inputs.load.carrying)
        x_m, y_m, tolerance_m = seen.pose.x_m, seen.pose.y_m, self._tolerance_m(seen)
        at_node = dock.off_node_m(x_m, y_m) <= tolerance_m
        if inputs.docking is not None:
            self._server = self._with_return(inputs, inputs.docking, dock, seen)
        self.sequence.watch(inputs.now_s, inputs.load if self._server is None
                            else self._server.reading, at_node)
        if tolerance_m >= 0.0:
            has_left = at_node and dock.distance_m > 2.0 * tolerance_m
            if mode == Mode.MANUAL:
                self.sequence.take_over(not self._fits(dock, seen, 0.0) or has_left)
            elif mode == Mode.JOINING and dock.off_space_m(x_m, y_m) > _MOVED_M:
                self.sequence.take_over(True)
            elif mode == Mode.JOINING and has_left and self.sequence.state == DockState.DOCKED:
                self.sequence.take_over(False)  # it was pulled off the dock while it was off
        if not self.is_engaged or mode == Mode.MANUAL and self.is_outside:
            return inputs
        return replace(inputs, odometry=replace(seen, motion=STANDSTILL, pose=replace(
            seen.pose, x_m=dock.start_m[0], y_m=dock.start_m[1])))

    def _with_return(self, inputs: Inputs, server: DockingServerState, dock: Dock,
                     seen: Odometry) -> DockingServerState:
        """Return a docking server's state, as if it always undocked as far as the node."""
        maneuver = self.sequence.maneuver
        if self._undocking is None or self._undocking.maneuver is not maneuver:
            return server
        return self._undocking.state(server, seen, self._tolerance_m(seen),
                                     lambda way_rad: self._free_mps(inputs, way_rad))

    def _free_mps(self, inputs: Inputs, way_rad: float) -> float:
        """Return the speed that the lidar allows in a direction from ahead."""
        config, scan = self._config, inputs.scan
        if scan is None:
            return 0.0 if config.scan_required else inf
        if scan.frozen or not is_fresh(inputs.control_s - scan.taken_s, config.scan_stale_s):
            return 0.0
        free_m = self._lidar.free_m(scan, way_rad, turns=False)
        return stoppable_speed_mps(free_m - config.scan_margin_m,
                                   config.scan_stale_s + self._lidar.react_s, config.brake_mps2)

    def step(self, now_s: float, site: Site, node: int, leaves: bool, may_move: bool) -> None:
        """
        Start or cancel a maneuver, and tell the task runner how docking stands.

        node: where the robot stands, or -1. leaves: its route leads elsewhere. may_move: nothing
        but docking keeps it from moving.
        """
        sequence, runner = self.sequence, self._runner
        leaves = self._leaves = leaves and runner.phase != Phase.DOCKING  # a command comes first
        wanted = self._wanted(now_s, site, node)
        may_move = may_move and node >= 0
        maneuver, dock, seen = sequence.maneuver, sequence.dock, self._seen
        if maneuver is not None and dock is not None:
            if seen is not None and not self._is_safe(dock, seen):
                maneuver.cancel(now_s, 'it was too fast or about to leave its docking space')
            elif not may_move or (leaves if maneuver.docks else self._is_back(dock)):
                maneuver.cancel(now_s)
        elif may_move and runner.phase in (Phase.IDLE, Phase.DRIVING, Phase.DOCKING):
            was_docked = sequence.state == DockState.DOCKED
            sequence.advance(now_s, wanted, leaves)
            if dock is None and sequence.dock is not None:
                self._lidar.enter(sequence.dock, False)
            if (sequence.maneuver is not None and not sequence.maneuver.docks
                    and self._server is not None and dock is not None and seen is not None):
                self._undocking = ServerUndocking(sequence.maneuver, dock, seen, was_docked,
                                                  self._lidar.may_turn)
        runner.is_docked = sequence.state == DockState.DOCKED
        why = sequence.failure or sequence.stuck
        is_over = sequence.stuck or not self.is_engaged
        runner.dock_failure = why if runner.phase == Phase.DOCKING and is_over else ''

    def _wanted(self, now_s: float, site: Site, node: int) -> Optional[Dock]:
        """Return where the robot is to dock now; each command and each visit has its attempts."""
        runner, seen, sequence = self._runner, self._seen, self.sequence
        here = sequence.dock or (
            None if node < 0 else self._at.get((site.xy.item(node, 0), site.xy.item(node, 1))))
        self._gave_up_s = min(self._gave_up_s, now_s) if sequence.failure else inf
        commanded = runner.phase == Phase.DOCKING
        if (here is not self._here or now_s - self._gave_up_s >= _RETRY_S
                or commanded and runner.command_seq != self._seq):
            sequence.try_again()
        self._here, self._seq = here, runner.command_seq if commanded else -1
        rests = (here is not None and here.place in self._chargers and not self._leaves
                 and runner.phase == Phase.IDLE and seen is not None
                 and abs(seen.motion.yaw_rate_radps) < STILL_MPS)
        self._rested_s = min(self._rested_s, now_s) if rests else inf
        return here if commanded or now_s - self._rested_s >= _REST_S else None

    @property
    def _drives_itself(self) -> bool:
        undocking = self._undocking
        return (undocking is not None and undocking.maneuver is self.sequence.maneuver
                and not undocking.uses_server)

    def _is_back(self, dock: Dock) -> bool:
        """Return whether to end a server's undocking, whose offset may lead past the node."""
        seen = self._seen
        return (self._server is not None and not self._drives_itself and seen is not None
                and dock.distance_m > CLEAR_M
                and dock.off_node_m(seen.pose.x_m, seen.pose.y_m) <= 0.5 * self._tolerance_m(seen))

    def _motion(self) -> Motion:
        """Return the server's velocity within the limits, while its maneuver may go on."""
        maneuver, dock, seen = self.sequence.maneuver, self.sequence.dock, self._seen
        if (self._server is None or dock is None or maneuver is None or maneuver.is_cancelled
                or seen is None):
            return STANDSTILL
        # A server watches for obstacles itself, and knows which of them is the dock.
        motion = self._lidar.steer(limit_yaw(self._server.motion, self._config.yaw_rate_radps),
                                   seen.pose.yaw_rad, self._scan if self._drives_itself else None)
        return clamp(motion,
                     Safety(min(dock.speed_mps, self._config.speed_mps, self.loaded_mps),
                            Reason.PAYLOAD, False))

    def _tolerance_m(self, seen: Odometry) -> float:
        return self._config.position_error_m - seen.pose_error_m

    def _fits(self, dock: Dock, seen: Odometry, ahead_m: float) -> bool:
        pose = seen.pose
        return dock.off_space_m(pose.x_m + ahead_m * cos(pose.yaw_rad),
                                pose.y_m + ahead_m * sin(pose.yaw_rad)) <= self._tolerance_m(seen)

    def _is_safe(self, dock: Dock, seen: Odometry) -> bool:
        """Return whether the robot is slow enough, and would stop inside the space if told now."""
        config, speed_mps = self._config, seen.motion.speed_mps
        stop_m = stop_distance_m(abs(speed_mps), config.tick_s + config.actuation_delay_s,
                                 config.brake_mps2)
        return self._tolerance_m(seen) < 0.0 or (  # a lost robot is stopped for that reason
            abs(speed_mps) <= _OVERSPEED * dock.speed_mps + STILL_MPS
            and self._lidar.admits(seen.pose.yaw_rad, seen.motion.yaw_rate_radps)
            and self._fits(dock, seen, stop_m if speed_mps > 0.0 else -stop_m))

    def say(self, now_s: float, outputs: Outputs) -> Outputs:
        """Return the agent's outputs with the maneuver's request; neighbors get the true pose."""
        if not self.is_engaged:
            return outputs
        maneuver, seen, state = self.sequence.maneuver, self._seen, outputs.state
        if state is not None and seen is not None:
            state = replace(state, pose=seen.pose, motion=seen.motion)
        request = (outputs.load_request if maneuver is None
                   else None if self._drives_itself else maneuver.request(now_s))
        return replace(outputs, motion=self._motion(), state=state, load_request=request)
