# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells messages that the recorder has lost from those that a sensor never sent.

A hole in a topic's stamps is a recording gap if the next message arrived late, as it does from a
queue that has overflowed, or if odometry and all lidars are missing together.
"""

from typing import Iterator, List, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.operations.commissioning.recording import Recording, Stream
from robot_swarm_orch.operations.commissioning.report import Report

_HOLE_PERIODS = 2.5
_LATE_S = 0.5  # beyond the topic's usual delay
_TOGETHER = 0.5  # share of a hole in which each other topic is missing too
_EARLY_END_S = 3.0


class _Hole(NamedTuple):
    start_s: float
    end_s: float
    next_is_late: bool


def recording_gaps(recording: Recording, report: Report) -> List[Tuple[float, float]]:
    """Return the start and end of each gap that would stop the robot, in order and disjoint."""
    gaps: List[Tuple[float, float]] = []
    for start_s, end_s, _ in sorted(_lost(recording, report)):
        if gaps and start_s <= gaps[-1][1]:
            gaps[-1] = gaps[-1][0], max(gaps[-1][1], end_s)
        else:
            gaps.append((start_s, end_s))
    return gaps


def check_gaps(recording: Recording, report: Report) -> None:
    """Add a finding for each part of a bag that the replay leaves out."""
    if gaps := recording_gaps(recording, report):
        report.warn('gaps', f'the replay leaves out {len(gaps)} recording gap'
                    f'{"s" * (len(gaps) > 1)}, {np.diff(gaps).sum():.1f} s in all',
                    'record on the robot, not over Wi-Fi. If you did, its computer stalls, and '
                    'the robot would stop at each gap')
    stamps = {one.name: np.array(one.times_s)[:, 1] for one in _streams(recording)}
    end_s = max(stamps_s.max() for stamps_s in stamps.values())
    for name, stamps_s in stamps.items():
        if (early_s := end_s - stamps_s.max()) > _EARLY_END_S:
            report.warn('end', f'{name} falls silent {early_s:.0f} s before the recording ends',
                        'record on the robot, not over Wi-Fi; if you did, check its driver')
        if (share := np.mean(stamps_s < np.maximum.accumulate(stamps_s))) > 0.05:
            report.warn('order', f'the stamps on {name} jump back, so {share:.0%} of its messages '
                        'are left out', 'check one recording at a time, and set the clock first')


def _streams(recording: Recording) -> List[Stream]:
    return [recording.streams['odom'], *(lidar.stream for lidar in recording.lidars)]


def _lost(recording: Recording, report: Report) -> Iterator[_Hole]:
    streams = _streams(recording)
    holes = [_holes(stream, recording.age_s(stream)) for stream in streams]
    for stream, own in zip(streams, holes):
        name = 'odometry_stale_s' if stream is streams[0] else 'scan_stale_s'
        timeout_s = report.value(name, getattr(RobotConfig, name)) - recording.age_s(stream)
        for hole in (one for one in own if one.end_s - one.start_s > timeout_s):
            # A test drive aborts if a sensor is silent; its holes are its own pauses to compute.
            if recording.is_test_drive or recording.is_bag and (hole.next_is_late or all(
                    _share_within(hole, others) >= _TOGETHER for others in holes)):
                yield hole


def _holes(stream: Stream, delay_s: float) -> List[_Hole]:
    """Return the holes in the time of the replay, which delivers each message after `delay_s`."""
    if len(stream.times_s) < 2:
        return []
    arrivals_s, stamps_s = np.array(stream.times_s).T
    is_late = arrivals_s - stamps_s > stream.age_s + _LATE_S
    due_s = np.maximum.accumulate(stamps_s) + delay_s
    is_hole = np.diff(due_s) > _HOLE_PERIODS * np.median(np.diff(stamps_s))
    return [_Hole(due_s[at], due_s[at + 1], is_late[at + 1]) for at in np.flatnonzero(is_hole)]


def _share_within(hole: _Hole, others: Sequence[_Hole]) -> float:
    return sum(max(0.0, min(hole.end_s, one.end_s) - max(hole.start_s, one.start_s))
               for one in others) / (hole.end_s - hole.start_s)
