# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
OK, WARN, ERROR or STALE: what the figures of a process or a robot mean for a person.

A finding is (level, words). The levels are those of diagnostic_msgs/DiagnosticStatus. STALE is for
what says nothing any more: there is no telling how it is.
"""

from collections import deque
from dataclasses import dataclass, field
from typing import Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.config import check, check_ranges, param

OK, WARN, ERROR, STALE = range(4)
Finding = Tuple[int, str]
WINDOW_S = 10.0
"""Shares and ratios are taken over so long: a late tick in a second of ten says little."""


@dataclass(frozen=True)
class HealthParams:
    """Warning and error thresholds for /diagnostics."""

    overruns_warn: float = param(
        0.01, 'warning threshold for the fraction of ticks that overran in the last 10 s',
        0.0, 1.0)
    overruns_error: float = param(
        0.2, 'error threshold for the fraction of ticks that overran in the last 10 s', 0.0, 1.0)
    cpu_warn: float = param(
        0.8, 'warning threshold for CPU usage over the last 10 s [cores]', 0.0, 1024.0)
    cpu_error: float = param(
        0.97, 'error threshold for CPU usage over the last 10 s [cores]', 0.0, 1024.0)
    input_warn_s: float = param(
        0.3, 'warning threshold for the age of the pose or laser scan [s]', 0.01, 60.0)
    input_error_s: float = param(
        0.6, 'error threshold for the age of the pose or laser scan [s]', 0.01, 60.0)
    input_stale_s: float = param(
        3.0, 'age of the pose or laser scan at which the robot is reported STALE, as it is before '
        'the first one [s]',
        0.1, 600.0)
    lease_warn_s: float = param(
        0.3, 'remaining lease time below which a warning is reported; no lease is an error [s]',
        0.0, 30.0)
    battery_warn: float = param(
        0.2, 'battery state of charge below which a warning is reported', 0.0, 1.0)
    battery_error: float = param(
        0.05, 'battery state of charge below which an error is reported', 0.0, 1.0)
    sync_warn_s: float = param(
        0.05, 'warning threshold for the slowest Raft log write (fsync) in each second [s]',
        0.0, 60.0)
    sync_error_s: float = param(
        0.15, 'error threshold for the slowest Raft log write (fsync) in each second [s]',
        0.0, 60.0)
    leaderless_warn_s: float = param(
        1.0, 'warning threshold for the time without a known leader [s]', 0.0, 600.0)
    leaderless_error_s: float = param(
        5.0, 'error threshold for the time without a known leader [s]', 0.0, 600.0)

    def __post_init__(self):
        """Check ranges, and that no error comes before its warning."""
        check_ranges(self)
        for name in ('overruns', 'cpu', 'input', 'sync', 'leaderless'):
            unit = '' if name in ('overruns', 'cpu') else '_s'
            warn, error = (f'{name}_{level}{unit}' for level in ('warn', 'error'))
            check(getattr(self, warn) <= getattr(self, error),
                  f'{warn} {getattr(self, warn)} must not exceed {error} {getattr(self, error)}')
        check(self.battery_error <= self.battery_warn,
              f'battery_error {self.battery_error} must not exceed battery_warn '
              f'{self.battery_warn}')


def worst(findings: Iterable[Finding]) -> Finding:
    """Return the highest level, and the words of all, the gravest first."""
    ordered = sorted(findings, key=lambda finding: -finding[0])
    return (ordered[0][0] if ordered else OK,
            '; '.join(words for _, words in ordered if words))


def above(value: float, warn: float, error: float, words: str) -> Tuple[Finding, ...]:
    """Return the finding about a value that should be low, () if it is."""
    if value >= error:
        return ((ERROR, words),)
    return ((WARN, words),) if value >= warn else ()


class Window:
    """Ticks, overruns and processor time of a process over the last `WINDOW_S`."""

    def __init__(self):
        """Start with nothing."""
        self._samples = deque()

    def add(self, now_s: float, cpu_s: float, counters: Mapping[str, float]) -> None:
        """Take in counts that are cumulative since the start, about once a second."""
        ticks, overruns = (sum(counters.get(prefix + name, 0)
                               for prefix in ('', 'consensus_', 'sim_'))
                           for name in ('ticks', 'tick_overruns'))
        self._samples.append((now_s, cpu_s, ticks, overruns))
        while self._samples[0][0] < now_s - WINDOW_S - 0.5:
            self._samples.popleft()

    def _grown(self, which: int) -> float:
        return self._samples[-1][which] - self._samples[0][which]

    @property
    def cpu_cores(self) -> float:
        """Return the cores used; 0 until there are two samples."""
        if len(self._samples) < 2 or self._grown(0) <= 0.0:
            return 0.0
        return self._grown(1) / self._grown(0)

    @property
    def overrun_ratio(self) -> float:
        """Return which part of the ticks overran; 0 while there were none."""
        if len(self._samples) < 2 or self._grown(2) <= 0:
            return 0.0
        return self._grown(3) / self._grown(2)


def judge_process(window: Window, limits: HealthParams) -> Tuple[Finding, ...]:
    """Return what is to be said of a process's ticks and processor."""
    ratio, cores = window.overrun_ratio, window.cpu_cores
    return (above(ratio, limits.overruns_warn, limits.overruns_error,
                  f'{100.0 * ratio:.1f} % of ticks were late')
            + above(cores, limits.cpu_warn, limits.cpu_error,
                    f'CPU usage is {cores:.2f} of a core'))


def judge_coordinator(leaderless_s: Optional[float], sync_worst_s: float,
                      limits: HealthParams) -> Tuple[Finding, ...]:
    """
    Return what is to be said of a coordinator.

    leaderless_s: for how long no leader is known; None while one is. sync_worst_s: the longest
    write of the log since the last look.
    """
    found = above(sync_worst_s, limits.sync_warn_s, limits.sync_error_s,
                  f'a Raft log write took {1000.0 * sync_worst_s:.0f} ms')
    if leaderless_s is not None:
        found += above(leaderless_s, limits.leaderless_warn_s, limits.leaderless_error_s,
                       f'no leader for {leaderless_s:.1f} s')
    return found


@dataclass
class RobotCondition:
    """
    What the judgement of a robot rests on; ages in seconds, inf where nothing ever came.

    lacks: what is missing at the other end of its topics, in words by topic.
    """

    halted: str = ''
    active: bool = True
    mode: str = 'AUTOMATIC'
    reason: str = 'NONE'
    stopped: bool = False
    pose_age_s: float = 0.0
    scan_age_s: float = 0.0
    scan_required: bool = True
    lease_left_s: float = 1.0
    emergency: str = ''
    order_id: str = ''
    battery: float = float('nan')
    lacks: Mapping[str, str] = field(default_factory=dict)


_STANDS = {
    'EMERGENCY': (ERROR, 'emergency stop: {0.emergency}'),
    'POSE': (ERROR, 'the robot is outside its reserved nodes, or its pose is too uncertain'),
    'IN_DOUBT': (ERROR, 'a pick or drop is in doubt: an operator must resolve it'),
    'FENCED': (WARN, 'fenced: its previous session has ended; rejoining'),
    'JOINING': (WARN, 'joining: waiting for the coordinators'),
    'INACTIVE': (WARN, 'inactive'),
}


def judge_robot(robot: RobotCondition, limits: HealthParams) -> Finding:
    """Return how a robot is."""
    if robot.halted:
        return ERROR, f'halted by an internal error: {robot.halted}'
    found = _inputs(robot, limits) + tuple((WARN, word) for word in robot.lacks.values())
    if robot.reason in _STANDS and robot.stopped:
        level, words = _STANDS[robot.reason]
        found += ((level, words.format(robot)),)
    elif not robot.lease_left_s > 0.0:
        found += ((ERROR, 'no lease: there is no leader, or the leader receives no reports from '
                   'this robot'),)
    elif robot.lease_left_s < limits.lease_warn_s:
        found += ((WARN, f'lease expires in {robot.lease_left_s:.2f} s'),)
    if robot.battery < limits.battery_error:
        found += ((ERROR, f'battery {100.0 * robot.battery:.0f} %'),)
    elif robot.battery < limits.battery_warn:
        found += ((WARN, f'battery {100.0 * robot.battery:.0f} %'),)
    if found:
        return worst(found)
    return OK, f'order {robot.order_id}' if robot.order_id else 'no order'


def _inputs(robot: RobotCondition, limits: HealthParams) -> Tuple[Finding, ...]:
    """Return what is to be said of pose and laser scan."""
    found = ()
    scan_age_s = robot.scan_age_s if robot.scan_required else 0.0
    for what, age_s in (('pose', robot.pose_age_s), ('laser scan', scan_age_s)):
        if age_s == float('inf'):
            found += ((STALE, f'no {what} yet'),)
        elif age_s >= limits.input_stale_s:
            found += ((STALE, f'no {what} for {age_s:.1f} s'),)
        else:
            found += above(age_s, limits.input_warn_s, limits.input_error_s,
                           f'{what} is {age_s:.2f} s old')
    return found
