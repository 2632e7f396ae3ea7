# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks of a robot's topics: rates, stamps, the localizer and the battery."""

from collections import Counter

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.ranging.blind_zone import LOW_OBSTACLE_REMEDY, OVERHANG_M
from robot_swarm_orch.operations.commissioning.lidar_checks import check_lidars
from robot_swarm_orch.operations.commissioning.lidar_drivers import (
    check_minimum_range, clock_remedy)
from robot_swarm_orch.operations.commissioning.lidar_mount import check_mount
from robot_swarm_orch.operations.commissioning.recording import Lidar, Recording, Stream
from robot_swarm_orch.operations.commissioning.report import Report, rounded_up
from robot_swarm_orch.util.clock_skew import ahead_words, remedy

_ROBOT = RobotConfig()
_TIMEOUTS = {'odom': 'odometry_stale_s', 'scan': 'scan_stale_s'}
# A stamp may be this far ahead of its message's arrival [s].
_AHEAD_S = 0.05
_REJECTED_MAX = 0.2
_OVERFULL = 1.25  # a driver that goes by the voltage reports so much for a fresh battery


def check_sensors(recording: Recording, report: Report) -> None:
    """Add the findings on the robot's topics."""
    report.parameters.update(footprint_radius_m=recording.footprint_m, **recording.parameters)
    odom = recording.streams['odom']
    _check_stream('odom', odom, recording, report)
    for lidar in recording.lidars:
        _check_stream('scan', lidar.stream, recording, report, clock_remedy(lidar))
        check_minimum_range(lidar, report)
        _check_blind_zone(lidar, len(recording.lidars) == 1, report)
    _check_rings(recording, report)
    if recording.is_bag and not -_AHEAD_S <= odom.age_s <= 0.5 * _ROBOT.odometry_stale_s:
        report.warn('clock', f'{odom.name} is stamped {ahead_words(-odom.age_s)} in the recording',
                    'harmless if another computer recorded it; check the live robot to be sure')
    if all(lidar.scans for lidar in recording.lidars):
        for lidar in recording.lidars:
            check_mount(lidar, recording, report)
        check_lidars(recording, report)
    elif not report.has_failed:
        report.fail('scan', 'a lidar has sent no scan that could be placed on the robot',
                    'record odometry, the lidars and TF together, for ten seconds or more')
    _check_pose(recording, report)
    _check_battery(recording, report)


def _check_blind_zone(lidar: Lidar, is_alone: bool, report: Report) -> None:
    """State the lowest object that a robot stops for, by a point cloud and at its full speed."""
    if not lidar.blind_zones:
        return
    zone = sorted(lidar.blind_zones, key=lambda one: one.slope)[len(lidar.blind_zones) // 2]
    periods_s = np.diff([scan.taken_s for scan in lidar.scans])
    period_s = max(_ROBOT.tick_s, float(np.median(periods_s)) if len(periods_s) else 0.0)
    warning = zone.warning(report.value('speed_mps', _ROBOT.speed_mps) * period_s)
    report.warn('blind_zone', f'{lidar.stream.name} {warning}', LOW_OBSTACLE_REMEDY)
    widest = max(lidar.blind_zones, key=lambda one: one.rise)
    if is_alone and widest.is_tilted_too_far:
        report.fail('tilt', f'{lidar.stream.name} shows nothing ahead that is higher than '
                    f'{widest.highest_object_m:.2f} m, so the robot would drive into raised forks',
                    f'tilt the sensor down less, or mount it at least {OVERHANG_M:g} m high')


def _check_rings(recording: Recording, report: Report) -> None:
    """Reject a ring of a 3D lidar as a lidar, and say why the others are not used."""
    used = [lidar.stream.name for lidar in recording.lidars]
    for scan, cloud in recording.rings.items():
        text = f'{scan} is from a 3D lidar, whose single rings can pass over obstacles'
        if scan in recording.projections:
            text = f'{scan} is projected from a point cloud, and loses low obstacles as they near'
        if scan not in used:
            report.ok('ring', f'{text}, so it is not used')
        elif scan in recording.projections:
            report.warn('projection', text, f"use the lidar's point cloud {cloud}".strip()
                        + ': the edge node then remembers them')
        elif cloud:
            others = dict.fromkeys(cloud if name == scan else name for name in used)
            report.fail('ring', text, f'use its point cloud: --scan-topic {",".join(others)}')
        else:
            report.fail('ring', text, 'record its point cloud too' if recording.is_bag else
                        'let its driver publish the point cloud, and use that')


def _check_stream(check: str, stream: Stream, recording: Recording, report: Report,
                  own_remedy: str = '') -> None:
    """Check that a sensor's newest message is never older than the edge node accepts."""
    if stream.fault:
        return report.fail(check, f'{stream.name}: {stream.fault}', '')
    if stream.rejections:
        share = len(stream.rejections) / (len(stream.rejections) + len(stream.times_s))
        reason, _ = Counter(stream.rejections).most_common(1)[0]
        text = f'{stream.name}: {share:.1%} of its messages are rejected: {reason}'
        if recording.is_bag and share > _REJECTED_MAX:  # live, TF may just have come late
            return report.fail(check, text, '')
        report.warn('rejected', text, '')
    if len(stream.times_s) < 2:
        return report.fail(check, f'no messages on {stream.name}',
                           'record it too' if recording.is_bag else
                           f"start its driver in the robot's namespace, or set --{check}-topic")
    stale_s, periods_s = getattr(_ROBOT, _TIMEOUTS[check]), np.diff(stream.times_s, axis=0)[:, 1]
    age_s, period_s = recording.age_s(stream), np.median(periods_s)
    if not period_s > 0.0:
        report.fail(check, f'the stamps on {stream.name} do not advance',
                    'let the driver stamp each message with the time of its measurement')
    elif not -_AHEAD_S <= age_s <= 0.5 * stale_s:
        report.fail(check, f'{stream.name} is stamped {ahead_words(-age_s)} on arrival'
                    + ', compared with the other sensors' * recording.is_bag,
                    own_remedy or remedy(-age_s))
    elif period_s > stale_s - _ROBOT.tick_s:
        report.fail(check, f'{stream.name} has only {1.0 / period_s:.1f} messages a second, so '
                    'the robot would keep stopping', 'configure its driver for 10 Hz or more')
    else:
        report.ok(check, f'{stream.name}: {1.0 / period_s:.0f} Hz'
                  + f', {max(0.0, 1e3 * age_s):.0f} ms old on arrival' * (not recording.is_bag))
        _check_timeout(_TIMEOUTS[check], stream, age_s + periods_s, report)
    return None


def _check_timeout(name: str, stream: Stream, ages_s: np.ndarray, report: Report) -> None:
    """Lengthen a timeout that a slow sensor regularly comes near, to at most twice its default."""
    default_s = getattr(_ROBOT, name)
    timeout_s = report.value(name, default_s)
    ages_s = ages_s[ages_s < 2.0 * default_s]  # the others are outages
    needed_s = min(2.0 * default_s, rounded_up(ages_s.max() + _ROBOT.tick_s))
    if np.mean(ages_s > 0.7 * default_s) > 0.02 and needed_s > timeout_s:
        report.warn(name, f'{stream.name} is slow or irregular, so {name} is {needed_s:g}',
                    'a failure is noticed that late; 10 Hz or more is better', **{name: needed_s})


def _check_pose(recording: Recording, report: Report) -> None:
    stream = recording.streams['pose']
    missing = f'no pose on {stream.name}, and no transform from the map'
    if stream.fault:
        report.fail('pose', f'{stream.name}: {stream.fault}', '')
    elif recording.estimates:
        pose = recording.estimates[-1].pose
        report.ok('pose', f'localized at ({pose.x_m:.2f}, {pose.y_m:.2f})')
    elif recording.is_bag:
        report.warn('pose', missing, 'the robot needs a localizer to join a fleet')
    else:
        report.fail('pose', missing, 'start the localizer and give it its initial pose; '
                    '--pose-topic names another topic')


def _check_battery(recording: Recording, report: Report) -> None:
    stream = recording.streams['battery_state']
    if not recording.battery:
        return report.warn('battery', f'no {"percentage" if stream.times_s else "messages"} on '
                           f'{stream.name}',
                           'without its state of charge, the robot is not sent to charge')
    value = float(np.median(recording.battery))
    full = report.value('battery_full', 1.0)
    if value > _OVERFULL and full == 1.0:
        full = 100.0
    elif full == 1.0 < value:
        full = rounded_up(value)
    if not 0.0 <= value <= _OVERFULL * full:
        return report.fail('battery', f'{stream.name}: the percentage is {value:g}',
                           'let the driver publish 0 to 1, or NaN if it is unknown')
    return report.ok('battery', f'the battery is at {value / full:.0%}, on a scale of 0 to '
                     f'{full:g}', **({} if full == 1.0 else {'battery_full': full}))
