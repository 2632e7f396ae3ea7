# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Judges what a fleet gives up when its coordinators have too little of a processor.

Spans of the same length take turns: `calm`, and `slowed`, in which each coordinator gets less than
the leader took in the calm one, and more orders come than the queue takes. Repetitions, which are
telemetry, are to get rarer; motion is to stay what it was; an emergency stop is to be obeyed as
soon.
"""

from dataclasses import dataclass, field
from statistics import median
from typing import Dict, List, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import OverloadOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, below
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.metrics import merged, Metrics

REPEATED_MAX = 0.9  # repetitions, slowed over calm
DRIVEN_MIN = 0.95  # metres driven, slowed over calm
STOPPED_MORE_S_MAX = 0.1  # until the last robot obeys a stop, beyond calm: a period
LEASE_STOPS_MAX = 0.2  # for each robot and slowed span: each costs way driven, too


@dataclass
class Span:
    """What the fleet did in a span."""

    seconds: float = 0.0
    reports: int = 0          # that went to the leader
    driven_m: float = 0.0
    lease_stops: int = 0
    terms: int = 0            # changes of the leader
    refused: int = 0          # orders, since the queue was full
    leader_cores: float = 0.0
    asked_s: float = 0.0      # how seldom the leader wanted repetitions, at the end
    metrics: Metrics = field(default_factory=Metrics)  # of the processes that host robots
    stop_s: Tuple[float, ...] = ()  # from an emergency stop until each robot obeyed


def overload_report(spans: Dict[str, List[Span]], options: OverloadOptions) -> Dict[str, object]:
    """Return the figures as JSON can carry them: of each kind of span the medians over rounds."""
    figures = {kind: _figures(some, options) for kind, some in spans.items()}
    calm, slowed = figures['calm'], figures['slowed']
    if not calm['reports_per_robot_s'] or not calm['driven_mps']:
        raise BenchFailed('no robot drove or reported in the calm rounds, so there is no baseline')
    ratios = {name: round(slowed[name] / calm[name], 3)
              for name in ('reports_per_robot_s', 'driven_mps')}
    return {'robots': options.robots, 'rounds': options.rounds, 'span_s': options.span_s,
            'spans': figures, 'slowed_over_calm': ratios,
            'broken': _broken(calm, slowed, ratios, options)}


def _figures(spans, options) -> Dict[str, object]:
    """Return the medians of some spans, and sums of what should not happen at all."""
    def middle(value):
        return median(value(span) for span in spans)

    decisions = merged([span.metrics for span in spans])
    ticks = decisions.counters.get
    robots = options.robots
    return {
        'reports_per_robot_s': round(middle(lambda s: s.reports / s.seconds / robots), 3),
        'driven_mps': round(middle(lambda s: s.driven_m / s.seconds / robots), 4),
        'between_robots_per_s': round(middle(
            lambda s: s.metrics.counters.get('messages_received', 0) / s.seconds), 1),
        'decision_p99_s': decisions.histogram('decision_s').quantile(0.99),
        'late_ticks_ratio': round(ticks('tick_overruns', 0) / max(1, ticks('ticks', 0)), 5),
        'leader_cores': round(middle(lambda s: s.leader_cores), 3),
        'report_period_asked_s': round(middle(lambda s: s.asked_s), 3),
        'orders_refused_per_s': round(middle(lambda s: s.refused / s.seconds), 1),
        'stop_p50_s': round(middle(lambda s: median(s.stop_s)), 3),
        'stop_last_s': round(middle(lambda s: max(s.stop_s)), 3),
        'lease_stops': sum(span.lease_stops for span in spans),
        'changes_of_leader': sum(span.terms for span in spans)}


def _broken(calm, slowed, ratios, options) -> List[str]:
    """Return what was not kept."""
    return [
        *above('telemetry under overload over that in calm rounds', ratios['reports_per_robot_s'],
               REPEATED_MAX),
        *below('distance under overload over that in calm rounds', ratios['driven_mps'],
               DRIVEN_MIN),
        *above('added delay of an emergency stop', slowed['stop_last_s'] - calm['stop_last_s'],
               STOPPED_MORE_S_MAX, ' s'),
        *above(f'stops for an expired lease ({calm["lease_stops"]} in calm rounds)',
               slowed['lease_stops'], LEASE_STOPS_MAX * options.robots * options.rounds)]
