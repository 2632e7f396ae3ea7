# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Proposes how the edge node reads each lidar: its blind sectors, and what its special values mean.

A proposal needs evidence. A value is read as open floor only if the lidar has shown that it sees
in the directions concerned; until then it counts as unseen. Scans in which the lidar seems covered
are no evidence.
"""

from math import ceil, degrees
from typing import Dict, List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.poses import distance_m, ORIGIN
from robot_swarm_orch.edge.ranging.filters import in_sectors
from robot_swarm_orch.edge.ranging.model import classify, Mount, SensorModel, SPECIAL_VALUES, Sweep
from robot_swarm_orch.edge.ranging.sensor import RangeSensor
from robot_swarm_orch.operations.commissioning.lidar_survey import (
    as_text, CODE_MAX_M, DIRECTIONS_RAD, echoes_m, largest, sectors, Survey, widened)
from robot_swarm_orch.operations.commissioning.motion_checks import sample
from robot_swarm_orch.operations.commissioning.recording import Lidar, Recording
from robot_swarm_orch.operations.commissioning.report import Report, rounded_down, rounded_up
from robot_swarm_orch.types import Motion
from robot_swarm_orch.util.documents import Json

_EDGE_DEG = 2  # margin for the flickering edges of the body
_SILENT_MIN_DEG, _DOUBT_MIN_DEG = 4, 10  # of a sector without echoes: to examine it, to doubt it
_DROPOUT_MAX_DEG = 5.0  # a wider run of one value is not just a failed measurement
_NO_ECHO_MAX = 0.99
_NAMES = {'zero': '0.0', 'nan': 'NaN', 'below_min': 'error codes', 'inf': 'out of range'}
_TURN = 'turn the robot once around near walls while you record, or use --drive'


def check_lidars(recording: Recording, report: Report) -> None:
    """Add the findings on the lidars, and their parameters; may be repeated with more data."""
    surveys = [Survey(lidar, recording) for lidar in recording.lidars]
    for lidar, survey in zip(recording.lidars, surveys):
        is_blind = _check_body(lidar, survey, len(surveys) == 1, report)
        is_body = is_blind.copy()
        # A direction of a cloud without points is unseen, whatever the reason.
        is_proven = lidar.is_cloud or _check_silence(
            lidar, survey, is_blind, len(surveys) == 1, report)
        _propose(lidar, body_deg=as_text(sectors(is_blind)))
        lidar.slits_deg = as_text(one for one in sectors(is_blind)
                                  if not is_body[one].any() and survey.is_slit(one))
        if not lidar.is_cloud:
            _check_values(lidar, _uncovered(lidar, recording), is_proven, report)
            _check_blind_zone(lidar, recording.footprint_m, report)
    if not any((survey.off_ahead_rad[survey.is_scanned] < 0.1).any() for survey in surveys):
        report.fail('body', 'the lidar does not look ahead', 'correct its mount or its transform')
    report.parameters.update(recording.lidar_parameters())


def _propose(lidar: Lidar, **values: Json) -> None:
    lidar.settings.update({name: value for name, value in values.items()
                           if value or name in lidar.settings or getattr(lidar.stated, name)})


def _where(found: Sequence[np.ndarray]) -> str:
    return f'at {", ".join(as_text(found))} degrees of its scan'


def _check_body(lidar: Lidar, survey: Survey, is_alone: bool, report: Report) -> np.ndarray:
    """Return the directions that the robot's body blocks."""
    name, is_blind = lidar.stream.name, np.zeros(360, bool)
    for sector in lidar.stated.body_deg:
        is_within = in_sectors([sector], DIRECTIONS_RAD, 0.5)
        if not (survey.has_turned and survey.sees_through(is_within)):
            is_blind |= is_within
    near = [one for one in survey.near_sectors() if not is_blind[one].all()]
    if ahead := [one for one in near if is_alone and survey.is_ahead[one].any()]:
        report.fail('body', f'{name} sees something inside the footprint ahead, {_where(ahead)}',
                    'clear the floor around the robot; if that is its body, move the lidar')
    elif others := [one for one in near if not survey.is_body(one)]:
        report.fail('body', f'{name} sees something at the footprint that may not be the robot, '
                    f'{_where(others)}', 'move the robot away from it. If it is the robot, let '
                    '--footprint contain it, and check a bag in which the robot turns')
    elif near:
        parts = np.concatenate([survey.with_edges(one) for one in near])
        is_blind |= widened(np.isin(np.arange(360), parts), _EDGE_DEG)
        report.warn('body', f"{name} sees the robot's own body {_where(sectors(is_blind))}",
                    'these count as blind' + '; if something stands beside the robot, remove it '
                    'and check again' * (not survey.has_moved))
    elif not is_blind.any():
        report.ok('body', f"{name} does not see the robot's own body")
    return is_blind


def _check_blind_zone(lidar: Lidar, footprint_m: float, report: Report) -> None:
    """Keep obstacles far enough away that they never come nearer than `range_min`."""
    blind_m = largest(sweep.range_min_m for sweep in lidar.sweeps)
    margin_m = rounded_up(distance_m(ORIGIN, lidar.scans[-1].mount) + blind_m - footprint_m)
    if margin_m > report.value('scan_margin_m', RobotConfig.scan_margin_m):
        report.warn('range_min', f'{lidar.stream.name} is blind within {blind_m:.2f} m, so '
                    f'scan_margin_m is {margin_m:g}', 'the robot stops that far from obstacles, '
                    'and does not see what steps in nearer', scan_margin_m=margin_m)


def _check_silence(lidar: Lidar, survey: Survey, is_blind: np.ndarray, is_alone: bool,
                   report: Report) -> bool:
    """Add covered sectors to `is_blind`; return whether the lidar has shown to see elsewhere."""
    covered, aisles, unproven = [], [], []
    for sector in survey.silent_sectors(is_blind, _SILENT_MIN_DEG):
        if len(sector) > 0.95 * survey.is_scanned.sum():
            report.fail('cover', f'{lidar.stream.name} has no echoes',
                        'uncover the lidar, and check it near walls')
            return False
        if survey.is_masked(sector) or survey.has_missed_objects(sector) or (
                len(sector) >= _DOUBT_MIN_DEG and survey.cuts_off_a_surface(sector)):
            covered.append(sector)
            is_blind[sector] = True
        elif survey.is_aisle(sector):
            aisles.append(sector)
        elif len(sector) >= _DOUBT_MIN_DEG:
            unproven.append(sector)
    if ahead := [one for one in covered if is_alone and len(one) >= _DOUBT_MIN_DEG
                 and survey.off_ahead_rad[one].min() < 0.1]:
        report.fail('cover', f'{lidar.stream.name} is covered straight ahead, {_where(ahead)}: it '
                    'has no echo there from things that the beams beside see',
                    'remove what blocks its view, or clean it')
    for check, found, meaning, remedy in (
            ('cover', covered, 'so it counts as blind there',
             'if it should see there, clean it and check again'),
            ('aisle', aisles, 'which is taken for the open aisle that it drove along',
             f'a cover there would look the same: {_TURN}'),
            ('unproven', unproven, 'which may be open floor or a cover', _TURN)):
        if found:
            report.warn(check, f'{lidar.stream.name} never has an echo {_where(found)}, {meaning}',
                        remedy)
    return not unproven


def _uncovered(lidar: Lidar, recording: Recording) -> List[Sweep]:
    """Return some sweeps, without those after echoes vanish at once or before they so return."""
    model = SensorModel(no_echo=SPECIAL_VALUES, no_echo_max=_NO_ECHO_MAX,
                        body_deg=tuple(lidar.settings.get('body_deg', ())))
    mount, doubtful = Mount(upside_down=lidar.scans[-1].is_upside_down), set()
    for way in (1, -1):
        sensor = RangeSensor(model, RobotConfig.scan_stale_s)
        for sweep in lidar.sweeps[::way]:
            motion = recording.odometry_near(sweep.taken_s).motion
            sensor.read(sweep, mount, Motion(way * motion.speed_mps, way * motion.yaw_rate_radps))
            if sensor.fault:
                doubtful.add(sweep.taken_s)
    return list(sample([one for one in lidar.sweeps if one.taken_s not in doubtful], 1000))


def _statistics(sweeps: Sequence[Sweep], body_deg: Sequence[str]) -> Dict[str, np.ndarray]:
    """Return for each special value, and for 'any', its shares and widest runs by sweep."""
    rows: Dict[str, List[Tuple[float, float]]] = {}
    for sweep in sweeps:
        is_used, kinds = ~in_sectors(body_deg, sweep.angles_rad()), classify(sweep)
        kinds['below_min'] &= sweep.ranges_m < CODE_MAX_M
        for kind, is_set in {**kinds, 'any': np.isnan(echoes_m(sweep))}.items():
            breaks, count = np.flatnonzero(~is_set[is_used]), max(1, is_used.sum())
            widest = np.diff(breaks, append=breaks[0] + count).max() - 1 if len(breaks) else count
            rows.setdefault(kind, []).append(
                (1.0 - len(breaks) / count, widest * degrees(abs(sweep.angle_step_rad))))
    return {kind: np.array(found).T for kind, found in rows.items()}


def _check_values(lidar: Lidar, sweeps: List[Sweep], is_proven: bool, report: Report) -> None:
    """Decide which special values are open floor, and which are failed measurements."""
    if not sweeps:
        return
    found = _statistics(sweeps, lidar.settings.get('body_deg', ()))
    sent = [kind for kind in SPECIAL_VALUES if found[kind][0].any()]
    # A driver that has inf for open floor seldom means the same by another value.
    dropout_deg = _DROPOUT_MAX_DEG * (4.0 if found['inf'][0].mean() > 0.01 else 1.0)
    no_echo = [kind for kind in SPECIAL_VALUES if kind in lidar.stated.no_echo or (
        kind in sent and kind not in lidar.stated.invalid if kind == 'inf'
        else is_proven and np.mean(found[kind][1] > dropout_deg) > 0.01)]
    _propose(lidar, no_echo=no_echo, invalid=[
        kind for kind in SPECIAL_VALUES
        if kind in (*sent, *lidar.stated.invalid) and kind not in no_echo])
    if no_echo and is_proven:
        _propose_limits(lidar, *map(largest, found['any']))
    if sent:
        report.ok('values', f'{lidar.stream.name}: ' + '; '.join(
            f'{found[kind][0].mean():.1%} of the beams are {_NAMES[kind]}, read as '
            + ('open floor' if kind in no_echo else 'unseen') for kind in sent))
    farthest_m = largest(float(np.fmax.reduce(echoes_m(one), initial=0.0)) for one in sweeps)
    if no_echo and not lidar.stated.range_m and 1.0 < farthest_m < 0.2 * sweeps[0].range_max_m:
        _propose(lidar, range_m=rounded_down(farthest_m))


def _propose_limits(lidar: Lidar, share: float, widest_deg: float) -> None:
    """Let the lidar count as covered beyond the emptiest scan, with room for emptier places."""
    limits = {'no_echo_max': min(_NO_ECHO_MAX, rounded_up(0.5 * (1.0 + share))),
              'no_echo_max_deg': min(360.0, float(ceil(1.5 * widest_deg + 30.0)))}
    for name, limit in limits.items():
        stated = getattr(lidar.stated, name)
        lidar.settings[name] = max(limit, 0.0 if stated == getattr(SensorModel, name) else stated)
