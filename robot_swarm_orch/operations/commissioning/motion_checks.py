# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What any motion of the robot shows: its lidar's true mount, odometry's drift, and its pose error.

The lidar is the reference. Matching one scan to another gives the motion without odometry, and
matching a scan to the map gives the pose without the localizer.
"""

from dataclasses import replace
from math import atan2, ceil, degrees, hypot
from statistics import median
from typing import Iterator, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.poses import compose, distance_m, ORIGIN, relative
from robot_swarm_orch.operations.commissioning.recording import RawScan, Recording
from robot_swarm_orch.operations.commissioning.report import Report, rounded_down, rounded_up
from robot_swarm_orch.operations.commissioning.scan_matching import Match, Reference
from robot_swarm_orch.types import Odometry, Pose

TRACKING_M = 0.12
"""What `position_error_m` allows for the controller and for jumps between estimates."""

_MOUNT_RAD = 0.06  # the lidar may be turned this far from its transform
_SCALE_ERROR = 0.1  # of odometry, at most
_DRIFT_MIN = 0.02
_MATCHES_MIN = 3  # of a bag, to fail a robot
_SAMPLES_MAX = 200  # of a long recording
_SEARCH_EVERY, _LOST_M = 10, 0.4  # so many estimates apart, a better pose is sought further away
_UNMATCHED_SHARE = 0.05
_ESTIMATES_MIN, _DRIVEN_MIN_M = 10, 2.0
# Margins on the largest error and spread that were seen, and on the smallest match.
_ERROR_MARGIN, _MATCH_MARGIN = 1.25, 0.6
# On a long run, AMCL's spread reaches 2.5 times that of a short drive while its error stays the
# same. A spread of up to `_HONEST` times the error may be a true bound.
_SPREAD_MARGIN, _HONEST = 3.0, 2.0
_OPEN_FLOOR = 'repeat it where the lidar sees walls in several directions'


class _Step(NamedTuple):
    """Two scans, and the motion between them by odometry."""

    before: RawScan
    after: RawScan
    moved: Pose


def motion_between(recording: Recording, before: RawScan, after: RawScan,
                   guess: Pose) -> Optional[Match]:
    """Return the pose of one scan as seen from an earlier one."""
    footprint_m = recording.footprint_m
    return Reference(before.points(footprint_m)).match(after.points(footprint_m), guess)


def motion_steps(recording: Recording, way_m: float, turn_rad: float) -> Iterator[_Step]:
    """Yield the consecutive parts of the motion that first reach a distance or an angle."""
    before, start = recording.scans[0], recording.pose_at(recording.scans[0].taken_s)
    for scan in recording.scans:
        pose = recording.pose_at(scan.taken_s)
        moved = relative(start, pose)
        if hypot(moved.x_m, moved.y_m) >= way_m or abs(moved.yaw_rad) >= turn_rad:
            yield _Step(before, scan, moved)
            before, start = scan, pose


def sample(items: Sequence, most: int = _SAMPLES_MAX) -> Sequence:
    """Return evenly spaced items."""
    return items[::ceil(len(items) / most) or 1]


def _straight(recording: Recording, way_m: float) -> Sequence[_Step]:
    return sample([step for step in motion_steps(recording, way_m, 0.1)
                   if abs(step.moved.yaw_rad) < 0.1])


def _name(recording: Recording) -> str:
    return next((f'the lidar on {lidar.stream.name}' for lidar in recording.lidars
                 if lidar.scans is recording.scans), 'the lidar')


def check_direction(recording: Recording, report: Report) -> bool:
    """Check that the lidar sees the motion that odometry reports; return whether it is known."""
    seen = [(step.moved, match.pose) for step in sample(_straight(recording, 0.15), 20)
            if (match := motion_between(recording, step.before, step.after, ORIGIN))]
    if not seen:
        return False
    errors = [wrap_rad(atan2(told.y_m, told.x_m) - atan2(true.y_m, true.x_m))
              for told, true in seen]
    error_rad = sorted(errors, key=abs)[(len(errors) - 1) // 2]
    scale = median(distance_m(ORIGIN, true) / distance_m(ORIGIN, told) for told, true in seen)
    agreeing = sum(abs(wrap_rad(error - error_rad)) < 0.5 * abs(error_rad) for error in errors)
    is_turned = abs(error_rad) > _MOUNT_RAD
    if recording.is_bag and scale < 0.3 and len(seen) < _MATCHES_MIN:
        report.warn('direction', f'{_name(recording)} may not see the motion that odometry '
                    'reports, but too few scans could be compared', _OPEN_FLOOR)
        return False
    if is_turned and scale >= 0.3 and recording.is_bag and agreeing < max(3, 0.7 * len(errors)):
        report.warn('direction', f'{_name(recording)} may be turned by {degrees(error_rad):.0f} '
                    'degrees more than its transform says, but too few scans agree', _OPEN_FLOOR)
    elif scale < 0.3:
        report.fail('direction', 'odometry reports motion that the lidar does not see',
                    'put the wheels on the floor, and check that the scans are live')
    elif is_turned:
        report.fail('direction', f'{_name(recording)} is turned by {degrees(error_rad):.0f} '
                    'degrees more than its transform says, or it is upside down',
                    "correct the lidar's joint in the robot's description")
    else:
        report.ok('direction', 'the lidar sees the robot drive the way that its transform says')
    return True


def check_turning(recording: Recording, report: Report) -> None:
    """Check that the lidar sees the robot turn the way that odometry reports."""
    votes = []
    for step in sample([one for one in motion_steps(recording, 0.1, 0.15)
                        if abs(one.moved.yaw_rad) >= 0.15], 10):
        mirrored = Pose(step.moved.x_m, step.moved.y_m, -step.moved.yaw_rad)
        told, other = (motion_between(recording, step.before, step.after, guess)
                       for guess in (step.moved, mirrored))
        best = max(filter(None, (told, other)), key=lambda match: match.share, default=None)
        votes += [] if best is None else [best.pose.yaw_rad * step.moved.yaw_rad]
    if votes and median(votes) < 0.0 and recording.is_bag and len(votes) < _MATCHES_MIN:
        report.warn('turning', f'{_name(recording)} may see the robot turn the other way than '
                    'odometry does, but too few scans could be compared', _OPEN_FLOOR)
    elif votes and median(votes) < 0.0:
        report.fail('turning', f'{_name(recording)} sees the robot turn the other way than '
                    'odometry does',
                    'its transform must say whether it is upside down; else swap the wheels')
    elif votes:
        report.ok('turning', 'the lidar and odometry agree on the direction of turns')


def odometry_errors(recording: Recording) -> List[Tuple[float, float]]:
    """Return true over reported distance, and the error per meter, of each straight half meter."""
    return [(distance_m(ORIGIN, match.pose) / way_m, distance_m(step.moved, match.pose) / way_m)
            for step in _straight(recording, 0.5) for way_m in [distance_m(ORIGIN, step.moved)]
            if (match := motion_between(recording, step.before, step.after, step.moved))]


def check_pose_error(recording: Recording, report: Report) -> None:
    """Measure the errors of odometry and of the localizer."""
    errors = odometry_errors(recording)
    if 0.5 * len(errors) < _DRIVEN_MIN_M:
        return report.warn('pose_error', 'the pose error is not measured: the lidar has not seen '
                           f'the robot drive {_DRIVEN_MIN_M:g} m straight',
                           'use --drive, or record a tour of the site and use --bag')
    scale = median(scale for scale, _ in errors)
    if abs(scale - 1.0) > _SCALE_ERROR:
        return report.fail('odometry', f'the robot drives {scale:.2f} m for each meter of '
                           'odometry', 'correct the wheel radius in its driver')
    if recording.map is None:
        return report.warn('pose_error', 'the pose error is not measured: no map on '
                           + recording.streams['robot_map'].name,
                           'start the map server, or set --map-topic')
    return _check_localizer(recording, median(error for _, error in errors), report)


def _check_localizer(recording: Recording, drift: float, report: Report) -> None:
    grid = recording.map
    assert grid is not None
    reference, estimates = Reference.of_map(grid), _after_settling(recording)
    errors, shares, unmatched = [], [], []
    elsewhere, suspected_m = [], 0.0
    for number, estimate in enumerate(sample(estimates)):
        scan = recording.scan_before(estimate.taken_s)
        pose = compose(estimate.pose, relative(recording.pose_at(estimate.taken_s),
                                               recording.pose_at(scan.taken_s)))
        points = scan.points(recording.footprint_m)
        if match := reference.match(points, pose):
            errors.append(relative(match.pose, pose))
        else:
            unmatched.append(pose)
        shares.append(grid.matching_share(pose, points))
        if number % _SEARCH_EVERY == 0 or suspected_m > _LOST_M:  # the next scan must confirm it
            match = reference.better_match(points, pose)
            away_m = distance_m(match.pose, pose) if match else 0.0
            elsewhere.append(min(away_m, suspected_m))
            suspected_m = away_m
    known = [one for one in shares if one is not None]
    share = min(map(max, zip(known, known[1:])), default=1.0)  # one odd scan does not count
    if share < 0.3 or max(elsewhere, default=0.0) > _LOST_M:
        return report.fail(
            'pose_error', f'at times only {share:.0%} of the scan matches the map' if share < 0.3
            else f'the scans fit the map better {max(elsewhere):.1f} m from the estimated pose',
            'give the localizer its initial pose, or update the map')
    if len(errors) < max(_ESTIMATES_MIN, 0.5 * len(shares)):
        return report.warn('pose_error', f'the pose error is not measured: only {len(errors)} '
                           'estimates could be compared with the map', _OPEN_FLOOR)
    worst_m = max(distance_m(ORIGIN, error) for error in errors)
    error_m = rounded_up(_ERROR_MARGIN * worst_m + 0.5 * grid.resolution_m)
    # A wrong heading moves the pose sideways until the next estimate, as drift does.
    drift = rounded_up(max(_DRIFT_MIN, _ERROR_MARGIN * drift)
                       + max(abs(error.yaw_rad) for error in errors))
    gap_m = max(distance_m(*(recording.pose_at(one.taken_s) for one in pair))
                for pair in zip(estimates, estimates[1:]))
    spread_m = max(one.pose_error_m for one in estimates)
    text = (f'{len(errors)} estimates are at most {worst_m:.2f} m off the map'
            + f'; their spread is up to {spread_m:.2f} m' * bool(spread_m))
    spread_max_m = rounded_up(_SPREAD_MARGIN * spread_m)
    if spread_m <= _HONEST * error_m:  # the bound then never falls below it
        error_m = spread_max_m = max(error_m, rounded_up(spread_m))
    jump_m = max(TRACKING_M, error_m, 2.0 * worst_m)  # from one side of the truth to the other
    found = {'odom_drift': drift, 'localisation_error_m': error_m,
             'pose_spread_max_m': spread_max_m,
             'map_match_min': rounded_down(_MATCH_MARGIN * share),
             'position_error_m': rounded_up(error_m + drift * gap_m + jump_m)}
    if len(unmatched) <= _UNMATCHED_SHARE * len(errors):
        return report.ok('pose_error', text, **found)
    middle = unmatched[len(unmatched) // 2]
    return report.warn(
        'pose_error', f'{text}. {len(unmatched)} more could not be compared with the map, as at '
        f'({middle.x_m:.1f}, {middle.y_m:.1f})', 'in a featureless aisle the error may be larger: '
        'measure it there by hand, and raise localisation_error_m and position_error_m', **found)


def _after_settling(recording: Recording) -> List[Odometry]:
    """Return the estimates from the first half meter on, in which a localizer converges."""
    start = recording.odometry[0].pose
    moved_s = next(one.taken_s for one in recording.odometry if distance_m(start, one.pose) >= 0.4)
    return [one for one in recording.estimates if one.taken_s >= moved_s]


def check_motion(recording: Recording, report: Report) -> None:
    """Add the findings on all motion in a recording."""
    for lidar in recording.lidars['direction' in report.findings:]:  # a drive checks the first
        if not lidar.assumed:
            check_direction(replace(recording, scans=lidar.scans), report)
            check_turning(replace(recording, scans=lidar.scans), report)
    if not report.has_failed:
        check_pose_error(recording, report)
