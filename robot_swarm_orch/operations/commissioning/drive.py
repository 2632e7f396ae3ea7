# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Drives a robot to and fro in a clear area, and measures how it stops.

Each part relies only on what the parts before it have shown. The robot first creeps, with room on
all sides, until it is known where its lidar looks. It stops by command before it is left to its
watchdog, and slowly before it does so at full speed.
"""

from math import pi
from statistics import median
from typing import Callable, List, Optional, Protocol, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m, wrap_rad
from robot_swarm_orch.edge.poses import distance_m
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.operations.commissioning import motion_checks, stops
from robot_swarm_orch.operations.commissioning.lidar_checks import check_lidars
from robot_swarm_orch.operations.commissioning.recording import RawScan, Recording
from robot_swarm_orch.operations.commissioning.report import Report, rounded_down, rounded_up
from robot_swarm_orch.operations.commissioning.stops import Stop
from robot_swarm_orch.types import Motion, STANDSTILL

PERIOD_S = 0.02
ROOM_M = 0.7
"""The floor must be clear this far around the footprint."""

_ROBOT = RobotConfig()
_CREEP_MPS, _CREEP_M = 0.1, 0.35
_SLOW_MPS, _TURN_RADPS = 0.2, 0.8
_ACCELERATION_MPS2, _CRUISE_S = 0.5, 0.8
_RUN_M = 1.2  # at least, so that the localizer makes some estimates
_WORST = Stop(0.0, 0.5, 0.2, 0.0)  # assumed until a stop has been measured
_WATCHDOG_MAX_S, _DELAY_MAX_S, _BRAKE_RANGE_MPS2 = 2.0, 1.0, (0.1, 10.0)
_PATIENCE_S, _REST_S = 10.0, 0.4
_GAP_M = 0.2  # kept to obstacles
_RUNS = 3  # at full speed


class MobileBase(Protocol):
    """The robot under test."""

    def step(self, motion: Optional[Motion]) -> float:
        """Publish a velocity, or none; record for `PERIOD_S`; return the ROS time of the call."""


class _Abort(Exception):
    """The drive cannot go on; the arguments are those of `Report.fail`."""


def run_length_m(speed_mps: float) -> float:
    """Return the clear floor that a drive needs ahead, for brakes of 0.5 m/s^2."""
    return _run_m(speed_mps, _WORST.delay_s + _WATCHDOG_MAX_S, 0.5)


def _run_m(speed_mps: float, react_s: float, brake_mps2: float) -> float:
    return (max(_RUN_M, stop_distance_m(speed_mps, _CRUISE_S + _WORST.delay_s, _ACCELERATION_MPS2))
            + stop_distance_m(speed_mps, react_s, brake_mps2) + _GAP_M)


class Drive:
    """One drive; `show` gets a line before each part."""

    def __init__(self, base: MobileBase, recording: Recording, report: Report,
                 show: Callable[[str], None]):
        """Use a robot whose sensors have passed their checks, and whose recording goes on."""
        self._base, self._recording, self._report, self._show = base, recording, report, show
        self._now_s = base.step(STANDSTILL)
        self._known, self._watchdog_s = _WORST, _WATCHDOG_MAX_S
        self._is_turned, recording.is_test_drive = False, True
        self._use_parameters()

    def run(self, speed_mps: float) -> None:
        """Drive and measure. The robot is told to stop in the end, whatever happens."""
        try:
            self._read_lidars()
            self._check_directions()
            if not self._report.has_failed:
                self._measure(speed_mps)
                check_lidars(self._recording, self._report)
        except _Abort as abort:
            self._report.fail(*abort.args)
        finally:
            for _ in range(round(_REST_S / PERIOD_S)):
                self._base.step(STANDSTILL)

    # Motions

    @property
    def _motion(self) -> Motion:
        return self._recording.odometry[-1].motion

    def _use_parameters(self) -> None:
        """Read the lidars as an edge node would with the parameters found so far."""
        assert self._recording.edge_node is not None
        self._path, config = self._recording.edge_node(
            {**self._report.parameters, 'scan_required': True})
        self._limiter = Limiter(config)
        self._read_s = {lidar.topic: -1.0 for lidar in self._recording.lidars}

    def _read_lidars(self) -> None:
        for lidar in self._recording.lidars:
            taken_s, data = lidar.messages[-1]
            if taken_s == self._read_s[lidar.topic]:
                continue
            self._read_s[lidar.topic] = taken_s
            try:
                self._path.receive(lidar.topic, data, self._motion, self._now_s,
                                   Vantage(self._recording.odometry[-1]))
            except WireError as error:
                raise _Abort('scan', f'{lidar.stream.name}: {error}', '') from error
            scan = self._path.scan(self._now_s, self._motion)
            if scan is None or scan.frozen:
                raise _Abort('scan', f'{lidar.stream.name} stays the same while the robot drives',
                             'restart its driver')
            self._echoes, self._seen_m = RawScan.of(scan), self._limiter.free_m(scan, 0.0)

    def _free_m(self, is_ahead: bool) -> float:
        """Return the gap from the footprint to the nearest obstacle, ahead or all around."""
        return self._echoes.free_m(self._recording.footprint_m, (), _GAP_M if is_ahead else None)

    def _step(self, motion: Optional[Motion]) -> None:
        """Publish a velocity; abort if a sensor fails or something comes near."""
        self._now_s, recording = self._base.step(motion), self._recording
        config = self._limiter.config
        for key, stream, newest_s, stale_s in (
                ('odom', recording.streams['odom'], recording.odometry[-1].taken_s,
                 config.odometry_stale_s),
                *(('scan', lidar.stream, lidar.scans[-1].taken_s, config.scan_stale_s)
                  for lidar in recording.lidars)):
            if not self._now_s - newest_s <= stale_s:
                raise _Abort(key, f'{stream.name}: {stream.fault or "it fell silent"}', '')
        self._read_lidars()
        react_s = self._known.delay_s + max(_ROBOT.tick_s,
                                            self._now_s - recording.scans[-1].taken_s)
        stop_m = stop_distance_m(abs(self._motion.speed_mps), react_s, self._known.deceleration)
        if motion != STANDSTILL and (self._free_m(False) < _GAP_M or (
                max(self._motion.speed_mps, (motion or STANDSTILL).speed_mps) > STILL_MPS
                and min(self._free_m(True), self._seen_m) < stop_m + _GAP_M)):
            raise _Abort('area', "something is in the robot's way, or its lidar is blind there",
                         'keep the area clear, clean the lidar, and start facing a wall in range')

    def _until(self, motion: Optional[Motion], holds: Callable[[], bool],
               limit_s: float = _PATIENCE_S) -> bool:
        """Keep publishing a velocity; return whether a condition came true in time."""
        end_s = self._now_s + limit_s
        while not holds() and self._now_s < end_s:
            self._step(motion)
        return holds()

    def _rest(self, motion: Optional[Motion] = STANDSTILL) -> None:
        if not self._until(motion, lambda: max(abs(self._motion.speed_mps), 0.5 * abs(
                self._motion.yaw_rate_radps)) < STILL_MPS):
            raise _Abort('brakes', f'the robot has not stopped after {_PATIENCE_S:g} s',
                         'press its emergency stop')
        self._until(motion, bool, _REST_S)

    def _require_room(self, needed_m: float, is_ahead: bool) -> None:
        if (free_m := self._free_m(is_ahead)) < needed_m:
            raise _Abort('area', f'the robot needs {needed_m:.1f} m of clear floor '
                         f'{"ahead" if is_ahead else "all around"}, but its lidar sees '
                         f'{free_m:.1f} m',
                         'move it to a larger area' + ', or lower --speed' * is_ahead)

    def _check_directions(self) -> None:
        self._show('creeping and turning')
        self._require_room(ROOM_M, False)
        self._require_room(ROOM_M, True)
        odometry = self._recording.odometry
        start = odometry[-1].pose
        if not self._until(Motion(_CREEP_MPS, 0.0),
                           lambda: distance_m(start, odometry[-1].pose) >= _CREEP_M):
            raise _Abort('cmd_vel', 'odometry does not show the robot following cmd_vel',
                         'release its emergency stop, and enable its motors')
        if not self._motion.speed_mps > 0.5 * _CREEP_MPS:
            raise _Abort('odom', f'odometry reports {self._motion.speed_mps:.2f} m/s while the '
                         f'robot is told to drive {_CREEP_MPS} m/s',
                         'let the driver publish the measured twist in the base frame')
        self._rest()
        if not motion_checks.check_direction(self._recording, self._report):
            raise _Abort('area', 'the scans do not show which way the robot moves',
                         'move it to where the lidar sees walls in several directions')
        if not self._report.has_failed:
            self._turn_around()
            motion_checks.check_turning(self._recording, self._report)
            check_lidars(self._recording, self._report)  # the turn tells open floor from a cover
            self._use_parameters()

    def _turn_around(self) -> None:
        """Turn by half a circle; the first time, with a stop that is measured."""
        odometry = self._recording.odometry
        goal_rad = odometry[-1].pose.yaw_rad + pi

        def left_rad() -> float:
            return wrap_rad(goal_rad - odometry[-1].pose.yaw_rad)
        turn = Motion(0.0, _TURN_RADPS)
        if not self._until(turn, lambda: abs(left_rad()) < 0.5 * pi, 2.0 * _PATIENCE_S):
            raise _Abort('cmd_vel', 'odometry does not show the robot turning', 'check its driver')
        if not self._is_turned:
            commanded_s = self._base.step(STANDSTILL)
            self._rest()
            stop = self._fit(commanded_s, True)
            rate = min(30.0, rounded_down(stops.deceleration_for([stop])))
            self._report.ok('yaw', f'it stops turning at {rate:g} rad/s^2',
                            yaw_acceleration_radps2=rate)
            self._is_turned = True
        end_s = self._now_s + _PATIENCE_S
        while abs(left_rad()) > 0.03 and self._now_s < end_s:
            self._step(Motion(0.0, float(np.sign(left_rad())) * min(
                _TURN_RADPS, 0.1 + abs(left_rad()))))
        self._rest()

    def _straight_run(self, speed_mps: float, by_watchdog: bool) -> Stop:
        """Drive, and stop by a command or by publishing none."""
        known, odometry = self._known, self._recording.odometry
        self._require_room(_run_m(speed_mps, known.delay_s + by_watchdog * self._watchdog_s,
                                  known.deceleration), True)
        began_s, start = self._now_s, odometry[-1].pose
        while (told_mps := _ACCELERATION_MPS2 * (self._now_s - began_s)) < speed_mps:
            self._step(Motion(told_mps, 0.0))
        cruise = Motion(speed_mps, 0.0)
        if not self._until(cruise, lambda: self._motion.speed_mps >= 0.93 * speed_mps, 3.0):
            raise _Abort('cmd_vel', f'the robot reaches only {self._motion.speed_mps:.2f} m/s '
                         f'when told to drive {speed_mps:g} m/s', 'lower --speed')
        self._until(cruise, bool, _CRUISE_S)
        self._until(cruise, lambda: distance_m(start, odometry[-1].pose) >= _RUN_M)
        commanded_s = self._now_s if by_watchdog else self._base.step(STANDSTILL)
        if by_watchdog and not self._until(
                None, lambda: self._motion.speed_mps < 0.7 * speed_mps,
                self._watchdog_s + known.delay_s + 0.4 * speed_mps / known.deceleration + 0.1):
            raise _Abort('watchdog', 'the base keeps driving when cmd_vel stops: it has no '
                         f'watchdog, or one of more than {_WATCHDOG_MAX_S:g} s',
                         'set a timeout in its driver, such as cmd_vel_timeout of '
                         'diff_drive_controller, or run cmd_vel_watchdog of this package; connect '
                         'no velocity smoother')
        self._rest(None if by_watchdog else STANDSTILL)
        errors = motion_checks.odometry_errors(self._recording)
        return stops.by_lidar(self._recording, self._fit(commanded_s, False), commanded_s,
                              median(scale for scale, _ in errors) if errors else 1.0)

    # Measurements

    def _fit(self, commanded_s: float, is_turn: bool) -> Stop:
        stop = stops.fit_stop(self._recording.odometry, commanded_s, is_turn)
        if stop is None:
            raise _Abort('odom', 'the speed in odometry shows no clear stop',
                         'let the driver publish the measured twist, at 20 Hz or more')
        return stop

    def _measure(self, speed_mps: float) -> None:
        slow_mps = min(_SLOW_MPS, speed_mps)
        plan = [(slow_mps, False), (slow_mps, True), *[(speed_mps, False)] * _RUNS,
                (speed_mps, True)]
        commanded: List[Stop] = []
        timed_out: List[Stop] = []
        for number, (run_mps, by_watchdog) in enumerate(plan, 1):
            self._show(f'stop {number} of {len(plan)}: from {run_mps:g} m/s, by '
                       + ('the watchdog' if by_watchdog else 'command'))
            self._turn_around()
            (timed_out if by_watchdog else commanded).append(
                self._straight_run(run_mps, by_watchdog))
            delay_s, brake_mps2 = self._figures(commanded, timed_out)
            self._known = Stop(run_mps, delay_s, brake_mps2, 0.0)
        self._state(speed_mps, delay_s, min(_BRAKE_RANGE_MPS2[1], brake_mps2))

    def _figures(self, commanded: List[Stop], timed_out: List[Stop]) -> Tuple[float, float]:
        """Return the delay and deceleration that cover all stops so far; note the watchdog."""
        delay_s = rounded_up(max(stop.delay_s for stop in commanded) + 0.5 * PERIOD_S)
        if timed_out:
            self._watchdog_s = max(0.05, rounded_up(
                max(stop.delay_s for stop in timed_out) + PERIOD_S - delay_s))
        brake_mps2 = rounded_down(stops.deceleration_for(commanded + timed_out))
        if (delay_s > _DELAY_MAX_S or brake_mps2 < _BRAKE_RANGE_MPS2[0]
                or self._watchdog_s > _WATCHDOG_MAX_S):
            raise _Abort('brakes', f'the robot reacts after {delay_s:g} s, times out after '
                         f'{self._watchdog_s:g} s and brakes at {brake_mps2:g} m/s^2, which is '
                         'too slow for a fleet', 'correct the limits in its driver')
        return delay_s, brake_mps2

    def _state(self, speed_mps: float, delay_s: float, brake_mps2: float) -> None:
        report = self._report
        report.ok('delay', f'it reacts to cmd_vel within {delay_s:g} s', actuation_delay_s=delay_s)
        report.ok('watchdog', f'it stops by itself {self._watchdog_s:g} s after the last cmd_vel',
                  watchdog_s=self._watchdog_s)
        text = f'it brakes at {brake_mps2:g} m/s^2 from up to {speed_mps:g} m/s'
        values = {'speed_mps': speed_mps, 'brake_mps2': brake_mps2}
        if brake_mps2 < 0.9 * _ROBOT.brake_mps2:
            report.warn('brakes', f'{text}, less than the {_ROBOT.brake_mps2:g} m/s^2 that '
                        'coordinators assume', 'raise the deceleration limit of its driver, or '
                        'give the coordinators this brake_mps2 too', **values)
        else:
            report.ok('brakes', text, **values)
