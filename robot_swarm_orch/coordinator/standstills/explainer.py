# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds to robots' stops what only the leader knows.

A robot knows that it gets no further node, or no lease. The leader knows whether that is for a
door or another robot, for a lost link or an election. It also records robots that have gone
silent, which may never report that themselves.
"""

from collections import Counter, deque
from dataclasses import dataclass, field, replace
from typing import Deque, Dict, List, NamedTuple, Optional, Tuple, TYPE_CHECKING

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.charging import CHARGER_QUEUE, CHARGING, DETAINED
from robot_swarm_orch.domain.confirmations import WAIT_KIND
from robot_swarm_orch.domain.standstills.causes import CAUSES, Kind
from robot_swarm_orch.domain.standstills.records import Batch, DAY_MS, DURATION_MAX_MS, Standstill
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.positions import located
from robot_swarm_orch.types import Report

if TYPE_CHECKING:  # the process that writes the record does not load the leader's code
    from robot_swarm_orch.coordinator.replica import Replica

SAMPLE_PERIOD_S = 1.0
OFFLINE_S = 5.0
_OFFLINE_UPDATE_MS = 10_000
_OFFLINE_IDS = 1 << 60
_CLOCKS_AGREE_MS = 2000
_RESUMES_MS = 3000  # robots have a lease again within this time of an election
_WAITS_KEPT = 64
_OF_WAIT = {'shut': 'closed', 'blocked': 'closed', 'barred': 'closed', 'paused': 'paused',
            'load': 'stray_load', WAIT_KIND: 'confirmation', DETAINED: 'no_destination',
            CHARGING: 'charging', CHARGER_QUEUE: 'charger_queue'}


class Wait(NamedTuple):
    """What a robot waits for, according to the leader."""

    cause: str
    detail: Optional[str]
    order_id: Optional[str]


@dataclass(frozen=True)
class Sample:
    """What a leader knows at a ROS time. silent: for how long [s], and the last report."""

    time_ms: int
    leads_since_ms: int
    site: Site
    waits: Dict[str, Wait] = field(default_factory=dict)
    silent: Dict[str, Tuple[float, Optional[Report]]] = field(default_factory=dict)


def sample_of(replica: 'Replica', time_ms: int) -> Optional[Sample]:
    """Return what a coordinator knows now; None unless it leads."""
    if not replica.leads:
        return None
    rows, silent = replica.words()
    robots = replica.state.robots
    devices = {one.name: 'lift' if one.is_lift else 'door' for one in replica.site.devices}
    waits = {name: Wait('alarm', None, robot.order_id or None)
             for name, robot in robots.items()} if replica.state.alarms.is_site_wide else {}
    for name, _, kind, holder, _ in rows:
        if name in robots and kind != 'stall':
            cause = devices.get(holder, kind) if kind == 'device' else _OF_WAIT.get(kind)
            detail = None if kind == WAIT_KIND else holder or None
            waits.setdefault(name, Wait(cause or 'traffic', detail, robots[name].order_id or None))
    return Sample(time_ms, time_ms - round(1000 * replica.leading_s()), replica.site, waits,
                  {name: (age_s, replica.last_report(name)) for name, age_s in silent.items()
                   if age_s >= OFFLINE_S})


class SeenWaits(NamedTuple):
    """The waits of one sample. leads_since_ms: None for a coordinator that does not lead."""

    number: int
    time_ms: int
    leads_since_ms: Optional[int]
    waits: Dict[str, Wait]


class WaitHistory:
    """What robots have recently waited for. A copy stays equal if it is given the same waits."""

    def __init__(self) -> None:
        """Begin as a follower."""
        self._last: Optional[SeenWaits] = None
        self._waits: Dict[str, Deque[Tuple[int, int, Wait]]] = {}  # from when, until when, what

    def note(self, sample: Optional[Sample]) -> SeenWaits:
        """Take in the next sample; return what to `add` to copies."""
        number = self._last.number + 1 if self._last else 0
        seen = SeenWaits(number, 0, None, {}) if sample is None else SeenWaits(
            number, sample.time_ms, sample.leads_since_ms, sample.waits)
        self.add(seen)
        return seen

    def add(self, seen: SeenWaits) -> None:
        """Take in the waits of a sample, unless they are known."""
        if self._last and seen.number <= self._last.number:
            return
        before = self._last if self._last and self._last.leads_since_ms is not None else None
        self._last = seen
        for robot, wait in seen.waits.items():
            runs = self._waits.setdefault(robot, deque(maxlen=_WAITS_KEPT))
            goes_on = before is not None and before.waits.get(robot) == wait
            since_ms = runs.pop()[0] if goes_on else (before or seen).time_ms
            runs.append((since_ms, seen.time_ms, wait))

    def stops_of(self, batch: Batch, received_ms: int) -> List[Standstill]:
        """Return a robot's own stops on this coordinator's clock, explained where possible."""
        offset_ms = received_ms - batch.sent_ms
        if abs(offset_ms) <= _CLOCKS_AGREE_MS:
            offset_ms = 0
        # A stop that seems to lie ahead was stamped before the robot restarted with another time.
        return [self._explained(replace(stop, begin_ms=max(0, min(
                    received_ms, stop.begin_ms + offset_ms * (stop.begin_ms <= batch.sent_ms)))))
                for stop in batch.stops if stop.robot == batch.robot]

    def _explained(self, stop: Standstill) -> Standstill:
        if self._last is None or self._last.leads_since_ms is None:
            return stop
        since_ms = self._last.leads_since_ms
        if stop.cause == 'no_lease' and stop.end_ms >= since_ms - _CLOCKS_AGREE_MS:
            ends_with_election = stop.begin_ms < since_ms + _CLOCKS_AGREE_MS and (
                stop.end_ms < since_ms + max(_RESUMES_MS, stop.duration_ms // 2))
            return replace(stop, explained_ms=stop.duration_ms,
                           fleet_cause='no_leader' if ends_with_election else 'no_link')
        # A new leader does not overrule the one that saw most of the stop.
        seen_ms = stop.end_ms - max(stop.begin_ms, since_ms)
        if stop.cause not in ('traffic', 'idle', 'lift', 'unknown') or seen_ms <= 0:
            return stop
        overlaps: Counter[Wait] = Counter()
        for from_ms, until_ms, wait in self._waits.get(stop.robot, ()):
            overlaps[wait] += max(0, min(until_ms, stop.end_ms) - max(from_ms, stop.begin_ms))
        if 2 * sum(overlaps.values()) < seen_ms:
            return replace(stop, explained_ms=seen_ms) if stop.cause == 'idle' else stop
        wait = overlaps.most_common(1)[0][0]
        return replace(stop, fleet_cause=wait.cause, fleet_detail=wait.detail,
                       explained_ms=seen_ms, order_id=stop.order_id or wait.order_id,
                       lost_time=CAUSES[wait.cause].kind is not Kind.ROUTINE)


class OfflineStops:
    """Follows the robots that a leader does not hear."""

    def __init__(self) -> None:
        """Begin as a follower."""
        self._offline: Dict[str, Standstill] = {}

    def observe(self, sample: Optional[Sample]) -> List[Standstill]:
        """Take in the next sample; return the stops that have changed."""
        if sample is None:
            self._offline.clear()
            return []
        changed = [_offline(sample, robot) for robot in sample.silent
                   if robot not in self._offline]
        for robot, stop in self._offline.items():
            duration_ms = min(DURATION_MAX_MS, max(0, sample.time_ms - stop.begin_ms))
            ended = robot not in sample.silent or duration_ms >= DAY_MS
            if ended or duration_ms - stop.duration_ms >= _OFFLINE_UPDATE_MS:
                changed.append(replace(stop, duration_ms=duration_ms, ended=ended))
            if ended and robot in sample.silent:
                changed.append(replace(stop, stop_id=_OFFLINE_IDS + sample.time_ms,
                                       begin_ms=sample.time_ms, duration_ms=0))
        for stop in changed:
            self._offline[stop.robot] = stop
            if stop.ended:
                del self._offline[stop.robot]
        return changed


def _offline(sample: Sample, robot: str) -> Standstill:
    """Return the stop of a robot that has gone silent."""
    age_s, report = sample.silent[robot]
    duration_ms = min(DAY_MS, sample.time_ms, round(1000 * age_s))
    stop = Standstill(robot, _OFFLINE_IDS + sample.time_ms, sample.time_ms - duration_ms,
                      duration_ms, False, 'offline')
    if report is None:
        return stop
    return located(
        replace(stop, order_id=report.order_id or None, carrying=report.carrying,
                lost_time=report.goal >= 0 or bool(report.order_id)),
        sample.site, report.pose,
        report.pose_error_m if abs(report.speed_mps) < STILL_MPS else None)
