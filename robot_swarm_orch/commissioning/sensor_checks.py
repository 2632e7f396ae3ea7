# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that need no motion: topics, rates, stamps, frames, and returns from the robot's body."""

from math import ceil, degrees, floor, pi
from typing import List, Sequence

import numpy as np
from robot_swarm_orch.commissioning.recording import RawScan, Recording, Stream
from robot_swarm_orch.commissioning.report import Report
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.util.clock_skew import ahead_words, remedy

_ROBOT = RobotConfig()
# A stamp may be this far ahead of its message's arrival [s].
_AHEAD_S = 0.05
# A beam hits the body if it is that near in this share of the scans.
_BODY_SHARE = 0.5
# The lidar must see this far to each side of straight ahead [rad].
_AHEAD_RAD = 0.87


def check_sensors(recording: Recording, report: Report) -> None:
    """Add the findings on the robot's topics."""
    streams = recording.streams
    report.parameters.update(footprint_radius_m=recording.footprint_m, **recording.parameters)
    _check_stream('odom', streams['odom'], _ROBOT.odometry_stale_s, report)
    _check_stream('scan', streams['scan'], _ROBOT.scan_stale_s, report)
    if recording.scans:
        _check_lidar(recording.scans, recording.footprint_m, report)
    if streams['pose'].fault:
        report.fail('pose', f'{streams["pose"].name}: {streams["pose"].fault}', '')
    elif recording.estimates:
        pose = recording.estimates[-1].pose
        report.ok('pose', f'localized at ({pose.x_m:.2f}, {pose.y_m:.2f})')
    else:
        report.fail('pose', f'no pose on {streams["pose"].name}, and no transform from the map',
                    'start the localizer and give it its initial pose; --pose-topic names another '
                    'topic')
    if not streams['battery_state'].times_s:
        report.warn('battery', f'no messages on {streams["battery_state"].name}',
                    'without its state of charge, the robot is not sent to charge')


def _check_stream(check: str, stream: Stream, stale_s: float, report: Report) -> None:
    """Check that a sensor's newest message is never older than the edge node accepts."""
    if stream.fault:
        return report.fail(check, f'{stream.name}: {stream.fault}', '')
    if len(stream.times_s) < 2:
        return report.fail(check, f'no messages on {stream.name}',
                           f"start its driver in the robot's namespace, or set --{check}-topic")
    arrivals_s, stamps_s = np.array(stream.times_s).T
    age_s, period_s = float(np.median(arrivals_s - stamps_s)), np.median(np.diff(stamps_s))
    if not period_s > 0.0:
        report.fail(check, f'the stamps on {stream.name} do not advance',
                    'let the driver stamp each message with the time of its measurement')
    elif not -_AHEAD_S <= age_s <= 0.5 * stale_s:
        report.fail(check, f'{stream.name} is stamped {ahead_words(-age_s)} on arrival',
                    remedy(-age_s))
    elif age_s + period_s > stale_s - _ROBOT.tick_s:
        report.fail(check, f'{stream.name} has only {1.0 / period_s:.1f} messages a second, so '
                    'the robot would keep stopping', 'configure its driver for 10 Hz or more')
    else:
        report.ok(check, f'{stream.name}: {1.0 / period_s:.0f} Hz, '
                  f'{max(0.0, 1e3 * age_s):.0f} ms old on arrival')
    return None


def _check_lidar(scans: Sequence[RawScan], footprint_m: float, report: Report) -> None:
    last = scans[-1]
    mount, angles = last.mount, last.angles_rad
    report.ok('mount', f'the lidar is at ({mount.x_m:.2f}, {mount.y_m:.2f}), turned by '
              f'{degrees(mount.yaw_rad):.0f} degrees' + ', upside down' * last.is_upside_down)
    alike = [scan for scan in scans[::ceil(len(scans) / 200)] if scan.ranges_m.size == angles.size]
    on_body = np.mean([scan.is_inside(footprint_m) for scan in alike], 0) >= _BODY_SHARE
    on_body |= np.roll(on_body, 1) | np.roll(on_body, -1)  # the edge of a post flickers
    bearings = mount.yaw_rad + (-angles if last.is_upside_down else angles)
    off_ahead = np.abs((bearings + pi) % (2.0 * pi) - pi)
    sectors = _sectors_deg(angles, on_body)
    if (off_ahead[on_body] < _AHEAD_RAD).any():
        report.fail('body', f'the lidar sees something inside the footprint ahead, in the sectors '
                    f'{", ".join(sectors)} degrees of its scan',
                    'clear the floor around the robot; if that is its body, move the lidar')
    elif not (off_ahead < 0.1).any():
        report.fail('body', 'the lidar does not look ahead', 'correct its mount or its transform')
    elif sectors:
        report.warn('body', f"the lidar sees the robot's own body in the sectors "
                    f'{", ".join(sectors)} degrees of its scan',
                    'these count as blind; if something stands beside the robot, remove it and '
                    'check again', laser_body_deg=sectors)
    else:
        report.ok('body', "the lidar does not see the robot's own body")


def _sectors_deg(angles_rad: np.ndarray, chosen: np.ndarray) -> List[str]:
    """Return each run of chosen beams as 'FROM:TO'."""
    edges = np.flatnonzero(np.diff(np.concatenate(([False], chosen, [False]))))
    runs = (np.degrees(angles_rad[first:end]) for first, end in zip(edges[::2], edges[1::2]))
    return [f'{floor(run.min() + 1e-3)}:{ceil(run.max() - 1e-3)}' for run in runs]
