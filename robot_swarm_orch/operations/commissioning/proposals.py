# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Replays each optional setting of a lidar, and keeps it only if it helps.

A setting that trusts a lidar more, or ignores some of its echoes, must let the robot drive better
on its own recording. A precaution that hides no approach must not hold the robot up. What the user
has stated and what safety rests on, such as a wide blind sector, is never withdrawn.
"""

from typing import Callable, Iterator, NamedTuple

import numpy as np
from robot_swarm_orch.edge.poses import distance_m, ORIGIN
from robot_swarm_orch.edge.ranging.filters import in_sectors
from robot_swarm_orch.operations.commissioning.gaps import check_gaps
from robot_swarm_orch.operations.commissioning.motion_checks import sample
from robot_swarm_orch.operations.commissioning.prediction import Cause, judge, predict, Prediction
from robot_swarm_orch.operations.commissioning.recording import Lidar, Recording
from robot_swarm_orch.operations.commissioning.report import Report, rounded_down
from robot_swarm_orch.util.documents import Document

_STRAY_M = 0.04


class _Trial(NamedTuple):
    """Other settings of a lidar, and the finding if they are adopted."""

    settings: Document
    text: str
    is_safer: bool = False  # so they are adopted unless the robot drives worse with them


def check_prediction(recording: Recording, report: Report,
                     show: Callable[[str], None]) -> Prediction:
    """Settle the proposals, and add the finding on how often the robot would stop."""
    if recording.is_bag:
        check_gaps(recording, report)
    best = predict(recording, report, show)
    for trials in (_without_slits, _without_open_floor, _with_filters):
        for lidar in recording.lidars:
            for trial in trials(lidar, recording, best):
                best = _try(trial, lidar, best, recording, report)
    judge(best, report)
    return best


def _try(trial: _Trial, lidar: Lidar, best: Prediction, recording: Recording,
         report: Report) -> Prediction:
    """Adopt or drop a trial; return the replay with the settings that then hold."""
    before, lidar.settings = lidar.settings, trial.settings
    found = predict(recording, report, lambda text: None,
                    give_up=lambda so_far: so_far.hindered > best.hindered)
    if found.hindered < best.hindered or trial.is_safer and found.hindered == best.hindered:
        for name in before.keys() - trial.settings.keys():
            report.parameters.pop(f'laser_{name}', None)
        report.ok('proposal', f'{lidar.stream.name}: {trial.text}', **recording.lidar_parameters())
        return found
    lidar.settings = before
    return best


def _without_slits(lidar: Lidar, recording: Recording, best: Prediction) -> Iterator[_Trial]:
    """Try them together, since any one of them may hold the robot."""
    if lidar.slits_deg and best.ticks[Cause.BLIND]:
        kept = [one for one in lidar.settings['body_deg'] if one not in lidar.slits_deg]
        yield _Trial({**lidar.settings, 'body_deg': kept},
                     f'the narrow sectors at {", ".join(lidar.slits_deg)} are not listed as '
                     'blind, since they would stop the robot and hide nothing that it approaches')


def _without_open_floor(lidar: Lidar, recording: Recording, best: Prediction) -> Iterator[_Trial]:
    """Try each value as unseen, except inf, which is free anyway and listed to detect covers."""
    if lidar.is_cloud:
        return
    for value in lidar.settings.get('no_echo', ()):
        if value != 'inf' and value not in lidar.stated.no_echo:
            others = [one for one in lidar.settings['no_echo'] if one != value]
            invalid = [*lidar.settings.get('invalid', ()), value]
            yield _Trial({**lidar.settings, 'no_echo': others, 'invalid': invalid},
                         f'{value} is read as unseen after all, which is safer and does not slow '
                         'this tour. If the robot must face open floor, record that too', True)


def _with_filters(lidar: Lidar, recording: Recording, best: Prediction) -> Iterator[_Trial]:
    if not best.ticks[Cause.STRAY]:
        return
    for name, value, effect in (
            ('stray_m', _STRAY_M, 'a very narrow object must repeat to count'),
            ('body_range_m', _body_range_m(lidar, recording),
             'echoes as near as the body count as unseen')):
        if value and not getattr(lidar.stated, name):
            yield _Trial({**lidar.settings, name: value}, f'there are stray returns, so {effect}')


def _body_range_m(lidar: Lidar, recording: Recording) -> float:
    """Return the range of the body's echoes that are inside the footprint; 0 without any."""
    ranges = np.concatenate([
        scan.ranges_m[in_sectors(lidar.settings.get('body_deg', ()), scan.angles_rad)]
        for scan in sample(lidar.scans)])
    ranges = ranges[ranges < recording.footprint_m - distance_m(ORIGIN, lidar.scans[-1].mount)]
    return rounded_down(float(np.median(ranges))) if len(ranges) else 0.0
