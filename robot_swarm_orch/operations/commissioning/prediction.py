# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts the first drive: replays a recording through the edge node's range input and limiter.

At each tick the robot is where it was recorded, and asks to drive straight on. The replay is open
loop: a stop does not change what follows. Ticks in a recording gap are not counted.
"""

from bisect import bisect_left
from collections import Counter, deque
from contextlib import suppress
from dataclasses import dataclass, field, replace
from enum import Enum
from math import inf
from typing import Callable, Iterator, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.robot_reasons import BLIND, SafetyDetail
from robot_swarm_orch.edge.poses import ORIGIN, transformed
from robot_swarm_orch.edge.ranging.filters import in_sectors
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.safety import Limiter, Situation
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.operations.commissioning.gaps import recording_gaps
from robot_swarm_orch.operations.commissioning.recording import RangePath, RawScan, Recording
from robot_swarm_orch.operations.commissioning.report import Report
from robot_swarm_orch.types import Mode, Motion, Odometry, Reason, Safety, Scan
from scipy.spatial import cKDTree

_HELD_MPS, _WANTED_MPS = 0.01, 0.2
_PAUSE_S = 1.0  # without any message for so long, the recorder was not recording
_SAME_M = 0.1  # echoes of consecutive scans that are this close are of one object
# Stops a minute and share of the time, without an obstacle: a good robot, and one that can work.
_GOOD, _WORKS = (0.2, 0.01), (6.0, 0.1)


class Cause(Enum):
    """Why the robot stops, and what to do about it."""

    OBSTACLE = 'obstacle', 'check --footprint, and that no part of the robot is in view'
    STRAY = 'stray return', 'clean the lidar, and keep cables and sunlight out of its view'
    BLIND = 'unseen floor', ('clean the lidar and free its view ahead; if that is open floor, '
                             'record a tour on which the robot turns near walls')
    FROZEN = 'frozen scan', "restart the lidar's driver"
    NO_SCAN = 'no scan', "check the lidar's driver, and record on the robot, not over Wi-Fi"
    NO_ODOMETRY = 'no odometry', "check the base's driver, and record on the robot"

    def __init__(self, label: str, remedy: str):
        """Name the parts of the value."""
        self.label, self.remedy = label, remedy


@dataclass
class PredictedStop:
    """Consecutive ticks in which the robot is held, with the cause and the scan of the first."""

    at_s: float  # since the start of the replay
    cause: Cause
    scan: Optional[Scan]
    duration_s: float = 0.0


@dataclass
class Prediction:
    """The stops of a replay, and the ticks by what held the robot in them; None: nothing."""

    tick_s: float
    stops: List[PredictedStop] = field(default_factory=list)
    ticks: Counter[Optional[Cause]] = field(default_factory=Counter)
    driving_ticks: Counter[Optional[Cause]] = field(default_factory=Counter)
    slowed_ticks: int = 0  # in which unseen floor lowers the speed, but does not hold the robot

    @property
    def hindered(self) -> Tuple[int, int]:
        """Return the ticks in which its sensors hold the robot, and those that they slow."""
        held = self.ticks.total() - self.ticks[None] - self.ticks[Cause.OBSTACLE]
        return held, self.slowed_ticks

    @property
    def duration_s(self) -> float:
        """Return the replayed time."""
        return self.tick_s * self.ticks.total()

    def rates(self, *causes: Cause) -> Tuple[float, float]:
        """Return the stops a minute, and the share of the time held, for some causes."""
        return (60.0 * sum(stop.cause in causes for stop in self.stops) / self.duration_s,
                sum(self.ticks[cause] for cause in causes) / self.ticks.total())


class _OpenRoad(Limiter):
    """The limiter of a robot whose movement authority never ends."""

    def _authority(self, s: Situation) -> float:
        return inf


def judge(found: Prediction, report: Report) -> None:
    """Add the finding on how often the robot would stop."""
    if not found.ticks:
        return report.fail('stops', 'odometry and scans do not overlap in time', 'record longer')
    faults = [cause for cause in Cause if cause is not Cause.OBSTACLE]
    rate, share = found.rates(*faults)
    text = (f'in a replay of {found.duration_s:.0f} s, the robot stops {rate:.1f} times a minute '
            'because of its sensors') + ''.join(
        '\n        {:13} {:5.1f} stops a minute, held {:5.1%} of the time'.format(
            cause.label, *found.rates(cause)) for cause in Cause if found.ticks[cause])
    remedy = max(faults, key=lambda cause: found.ticks[cause]).remedy
    driving = found.driving_ticks
    if driving.total() > 30 and driving[Cause.OBSTACLE] > 0.8 * driving.total():
        return report.fail('stops', f'{text}\n        It is held nearly wherever it has driven.',
                           Cause.OBSTACLE.remedy)
    if share > _WORKS[1] or rate * min(1.0, found.duration_s / 30.0) > _WORKS[0]:
        return report.fail('stops', text, remedy)
    if rate >= _GOOD[0] or share >= _GOOD[1]:
        return report.warn('stops', text, remedy)
    return report.ok('stops', text)


def predict(recording: Recording, report: Report, show: Callable[[str], None],
            give_up: Callable[[Prediction], bool] = lambda so_far: False) -> Prediction:
    """Replay a recording with the parameters proposed so far, or until it is given up."""
    assert recording.edge_node is not None
    path, config = recording.edge_node({**report.parameters, **recording.lidar_parameters(True)})
    limiter, echoes_only = _OpenRoad(config), _OpenRoad(replace(config, scan_required=False))
    found, was_held = Prediction(config.tick_s), False
    gaps = recording_gaps(recording, report)
    for count, (at_s, situation, motion) in enumerate(_ticks(recording, path, config)):
        if count % 3000 == 0:
            show('replaying through the safety limiter' + f', at {at_s:.0f} s' * bool(count))
        if any(start_s < situation.control_s < end_s for start_s, end_s in gaps):
            continue
        safety = limiter.limit(situation)
        cause = _cause(situation, safety, echoes_only, recording)
        if cause is None and safety.reason == Reason.SCAN:
            found.slowed_ticks += SafetyDetail.read(safety.detail).code in BLIND
        found.ticks[cause] += 1
        found.driving_ticks[cause] += motion.speed_mps > 0.05
        if cause is not None:
            if not was_held:
                found.stops.append(PredictedStop(at_s, cause, situation.scan))
            found.stops[-1].duration_s += config.tick_s
        was_held = cause is not None
        if give_up(found):
            break
    return found


def _ticks(recording: Recording, path: RangePath,
           config: RobotConfig) -> Iterator[Tuple[float, Situation, Motion]]:
    """Deliver each message at its stamp plus its topic's usual delay, while all topics run."""
    queues = {lidar.topic: deque((stamp_s + age_s, data) for stamp_s, data in lidar.messages)
              for lidar in recording.lidars for age_s in [recording.age_s(lidar.stream)]}
    odometry, delay_s = deque(recording.odometry), recording.age_s(recording.streams['odom'])
    seen = odometry[0]
    start_s = now_s = max(seen.taken_s + delay_s, *(queue[0][0] for queue in queues.values()))
    while odometry and any(queues.values()):
        while odometry and odometry[0].taken_s + delay_s <= now_s:
            seen = odometry.popleft()
        for topic, queue in queues.items():
            newest = None
            while queue and queue[0][0] <= now_s:
                newest = queue.popleft()[1]
            if newest is not None:
                with suppress(WireError):  # the scan then grows old, as on the robot
                    path.receive(topic, newest, seen.motion, now_s, Vantage(seen))
        yield now_s - start_s, _situation(seen, path.scan(now_s, seen.motion), now_s), seen.motion
        next_s = min([odometry[0].taken_s + delay_s if odometry else inf,
                      *(queue[0][0] for queue in queues.values() if queue)])
        is_pause = now_s - seen.taken_s > _PAUSE_S and next_s > now_s + _PAUSE_S
        now_s = next_s if is_pause else now_s + config.tick_s


def _situation(seen: Odometry, scan: Optional[Scan], now_s: float) -> Situation:
    s = Situation()
    s.active, s.inside, s.mode, s.lease_left_s = True, True, Mode.AUTOMATIC, inf
    s.control_s, s.odometry_age_s, s.scan = now_s, now_s - seen.taken_s, scan
    s.body, s.base = Odometry(ORIGIN, seen.motion, now_s), Base(0, (), None, 0.0)
    s.wanted = Motion(max(_WANTED_MPS, seen.motion.speed_mps), 0.0)
    return s


def _cause(situation: Situation, safety: Safety, echoes_only: Limiter,
           recording: Recording) -> Optional[Cause]:
    scan = situation.scan
    if safety.speed_limit_mps >= _HELD_MPS:
        return None
    if safety.reason == Reason.STALE_ODOM:
        return Cause.NO_ODOMETRY
    if scan is None or safety.reason == Reason.STALE_SCAN:
        return Cause.FROZEN if scan is not None and scan.frozen else Cause.NO_SCAN
    if echoes_only.limit(situation).speed_limit_mps >= _HELD_MPS:
        return Cause.BLIND
    situation.scan = _repeated_echoes(scan, recording)
    is_real = echoes_only.limit(situation).speed_limit_mps < _HELD_MPS
    situation.scan = scan
    return Cause.OBSTACLE if is_real else Cause.STRAY


def _repeated_echoes(scan: Scan, recording: Recording) -> Scan:
    """Return a scan without the lone echoes that are inside the robot or do not repeat."""
    others = [np.empty((0, 2))]
    for lidar in recording.lidars:
        index = bisect_left(lidar.scans, scan.taken_s + 1e-6, key=lambda one: one.taken_s)
        for other in lidar.scans[max(0, index - 2):index + 1:2]:
            is_used = np.isfinite(other.ranges_m) & ~in_sectors(
                lidar.settings.get('body_deg', ()), other.angles_rad)
            others.append(transformed(recording.pose_at(other.taken_s), other.beams()[is_used]))
    ranges = np.array(scan.ranges_m)
    beams = np.flatnonzero(np.isfinite(ranges))
    points = transformed(recording.pose_at(scan.taken_s), RawScan.of(scan).beams()[beams])
    is_lone = cKDTree(points).query(points, [4])[0][:, 0] > _SAME_M
    is_new = cKDTree(np.concatenate(others)).query(points)[0] > _SAME_M
    ranges[beams[is_lone & (is_new | (ranges[beams] < recording.footprint_m))]] = inf
    return replace(scan, ranges_m=ranges, sources=())
