# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Judges a gateway that was killed: who listened to it, and what its return took from commits.

Commits are those of orders that another gateway takes meanwhile, timed from the moment they were
due. Windows: `before` a kill, `during` (from the kill on), and `after` that.
"""

from dataclasses import dataclass
from typing import Dict, List, Sequence

from robot_swarm_orch.evaluation.benchmarks.figures import above, below, quantile, summary
from robot_swarm_orch.evaluation.benchmarks.services.audience import AudienceReport
from robot_swarm_orch.evaluation.benchmarks.services.gateway import Load
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed

WINDOWS = ('before', 'during', 'after')
WINDOW_S = 10.0
LATE_MAX_S = 0.05
"""A load, or an audience, whose own timers ring later than this (p99) measures itself."""
BEHIND_MAX = 100


@dataclass(frozen=True)
class KillBenchOptions:
    """What is measured; `back_max_s` and `ratio_max` are the bounds."""

    sockets: int = 200
    kills: int = 3
    rate_per_s: float = 50.0
    warm_s: float = 5.0  # orders before the first window: connections open, code is loaded
    back_max_s: float = 10.0
    ratio_max: float = 2.0  # commit p99 during and after, over that before

    @property
    def duration_s(self) -> float:
        """Return how long orders are handed in: three windows for each kill."""
        return self.warm_s + len(WINDOWS) * WINDOW_S * self.kills

    @property
    def kills_s(self) -> List[float]:
        """Return when to kill, from the first order on [s]."""
        return [self.warm_s + WINDOW_S * (1 + len(WINDOWS) * number)
                for number in range(self.kills)]


def refuse_if_late(who: str, late_s: Sequence[float]) -> float:
    """Return p99 of how late somebody's own timers were [s]; raise BenchFailed above the bound."""
    p99_s = quantile(late_s, 0.99)
    if p99_s > LATE_MAX_S:
        raise BenchFailed(
            f'{who} itself ran {1000 * p99_s:.0f} ms late (p99, limit {1000 * LATE_MAX_S:g} ms), '
            'so the measurement is invalid: use a less busy machine or a lower load')
    return p99_s


def by_window(load: Load, killed_s: Sequence[float]) -> Dict[str, List[float]]:
    """Return the times of commits [s] in each window; killed_s: moments on the steady clock."""
    found = {name: [] for name in WINDOWS}
    for due_s, latency_s in zip(load.due_s, load.latencies_s):
        for kill_s in killed_s:
            number = int((due_s - kill_s) // WINDOW_S) + 1
            if 0 <= number < len(WINDOWS):
                found[WINDOWS[number]].append(latency_s)
    return found


def times_back(audience: AudienceReport, killed_s: Sequence[float]) -> List[List[float]]:
    """Return, for each kill, after how long each client that came back heard events again [s]."""
    ends_s = [*killed_s[1:], float('inf')]
    return [[back.heard_s - kill_s for client in audience.clients for back in client.returns
             if kill_s <= back.lost_s < end_s] for kill_s, end_s in zip(killed_s, ends_s)]


def kill_report(load: Load, audience: AudienceReport, killed_s: Sequence[float],
                options: KillBenchOptions) -> Dict[str, object]:
    """Return the figures as JSON can carry them; raises BenchFailed when the load was late."""
    late = {'orders': refuse_if_late('the load generator', load.late_s),
            'streams': refuse_if_late('the stream client process', audience.late_s)}
    commits = by_window(load, killed_s)
    for name, times in commits.items():
        if not times:
            raise BenchFailed(f'no order was accepted {name} a kill')
    back = times_back(audience, killed_s)
    clients = audience.clients
    refusals = sum((client.refusals for client in clients), type(clients[0].refusals)())
    figures = {
        'sockets': len(clients), 'kills': len(killed_s), 'late_p99_s': late,
        'asked': round(options.rate_per_s * options.duration_s), 'accepted': len(load.latencies_s),
        'statuses': {str(status): count for status, count in load.statuses.items()},
        'commit_s': {name: summary(times) for name, times in commits.items()},
        'back_s': [summary(times) if times else None for times in back],
        'came_back': [len(times) for times in back],
        'gaps_told': sum(client.gaps for client in clients),
        'left_out_silently': sum(client.holes for client in clients),
        'behind_in_the_end': max(client.behind for client in clients),
        'attempts_failed': dict(sorted(refusals.items()))}
    return {**figures, 'broken': _broken(figures, options)}


def _broken(figures, options) -> List[str]:
    """Return what was not kept."""
    broken = []
    for number, (count, times) in enumerate(zip(figures['came_back'], figures['back_s']), 1):
        broken += below(f'kill {number}, clients that reconnected', count, options.sockets)
        broken += above(f'kill {number}, the last reconnection', times['max'] if times else 0.0,
                        options.back_max_s, ' s')
    p99_s = {name: times['p99'] for name, times in figures['commit_s'].items()}
    for name in WINDOWS[1:]:
        broken += above(f'commit p99 {name} a kill over that before',
                        p99_s[name] / p99_s['before'], options.ratio_max)
    return [*broken, *below('accepted orders', figures['accepted'], figures['asked']),
            *above('events dropped without a gap notice', figures['left_out_silently']),
            *below('gap notices', figures['gaps_told'], sum(figures['came_back'])),
            *above('events that a client is behind at the end', figures['behind_in_the_end'],
                   BEHIND_MAX)]
