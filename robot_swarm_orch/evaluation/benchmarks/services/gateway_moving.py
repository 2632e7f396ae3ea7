# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Judges a gateway that tells orders' events beside a fleet under way.

Two spans of the same length: `calm`, in which orders come just as fast as robots need them, and
`told`, in which many more are handed in and cancelled, and clients listen. Both run beside the
same robots and the same gateway, so their late ticks can be compared.
"""

from dataclasses import dataclass
from typing import Dict, List, Tuple

from robot_swarm_orch.evaluation.benchmarks.figures import above, below, summary
from robot_swarm_orch.evaluation.benchmarks.services.audience import AudienceReport
from robot_swarm_orch.evaluation.benchmarks.services.gateway import Load, order_bodies
from robot_swarm_orch.evaluation.benchmarks.services.gateway_kill import refuse_if_late
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed

CANCEL_AFTER_S = 1.0
WORK_PER_ROBOT_S = 0.02  # orders that one robot carries out [1/s], with some to spare
WORK_PRIORITY = 200      # robots take these before orders that will be cancelled


@dataclass(frozen=True)
class MovingBenchOptions:
    """What is measured; what ends with `_min` and `_max` are the bounds."""

    robots: int = 100
    websockets: int = 4
    server_sent: int = 2
    rate_per_s: float = 120.0  # orders and cancellations, together
    duration_s: float = 60.0   # of each span
    warm_s: float = 20.0
    events_per_s_min: float = 100.0
    lag_p99_s_max: float = 0.25
    late_ticks_more_max: float = 0.005  # part of all ticks, beyond those of the calm span
    moving_min: float = 0.5             # part of the robots, on average

    @property
    def work_per_s(self) -> float:
        """Return how many orders the robots need [1/s]."""
        return WORK_PER_ROBOT_S * self.robots


@dataclass(frozen=True)
class Span:
    """What the fleet did in a span."""

    ticks: int
    late_ticks: int
    moving: float  # part of the robots, on average

    @property
    def late_ratio(self) -> float:
        """Return which part of the ticks came late; raises BenchFailed if there were none."""
        if self.ticks <= 0:
            raise BenchFailed('the robots reported no ticks: their diagnostics were not received')
        return self.late_ticks / self.ticks


def work(stream, count: int) -> List[Tuple[str, bytes]]:
    """Return orders for the robots, as `hand_in` takes them."""
    return list(order_bodies([stream.next() for _ in range(count)], priority=WORK_PRIORITY))


def bustle(stream, options: MovingBenchOptions) -> List[Tuple[str, object]]:
    """Return work for the robots, among many orders that are cancelled after a while."""
    count = round(options.rate_per_s * options.duration_s)
    delay = max(1, round(CANCEL_AFTER_S * options.rate_per_s / 2))
    requests, cancelled, given = [], [], 0
    while len(requests) < count:
        if len(requests) >= given * options.rate_per_s / options.work_per_s:
            requests += work(stream, 1)
            given += 1
            continue
        requests += order_bodies([stream.next()], priority=0)
        cancelled.append(requests[-1][0])
        if len(cancelled) > delay:
            requests.append((cancelled[-1 - delay], None))
    return requests[:count]


def moving_report(load: Load, audience: AudienceReport, stamps: Dict, spans: Dict[str, Span],
                  options: MovingBenchOptions) -> Dict[str, object]:
    """
    Return the figures as JSON can carry them; raises BenchFailed when the load was late.

    stamps: (order id, log index) -> when the leader told it [s], of all events of the span.
    """
    late = {'orders': refuse_if_late('the load generator', load.late_s),
            'streams': refuse_if_late('the stream client process', audience.late_s)}
    clients = []
    for number, told in enumerate(audience.clients):
        clients.append({
            'kind': 'WebSocket' if number < options.websockets else 'SSE',
            'events_per_s': round((len(stamps) - told.missed) / options.duration_s, 1),
            'missed': told.missed, 'gaps': told.gaps, 'left_out_silently': told.holes,
            'lag_s': summary(told.lags_s) if told.lags_s else None})
    figures = {
        'robots': options.robots, 'events': len(stamps), 'late_p99_s': late, 'clients': clients,
        'statuses': {str(status): count for status, count in load.statuses.items()},
        'spans': {name: {'late_ticks_ratio': round(span.late_ratio, 6), 'ticks': span.ticks,
                         'moving_ratio': round(span.moving, 3)} for name, span in spans.items()}}
    return {**figures, 'broken': _broken(figures, options)}


def _broken(figures, options) -> List[str]:
    """Return what was not kept."""
    broken = []
    for number, client in enumerate(figures['clients'], 1):
        who = f'client {number} ({client["kind"]})'
        broken += [
            *below(f'{who}, events per second', client['events_per_s'], options.events_per_s_min),
            *above(f'{who}, missed events', client['missed']),
            *above(f'{who}, gap notices', client['gaps']),
            *above(f'{who}, events dropped silently', client['left_out_silently']),
            *above(f'{who}, p99 from commit to client', (client['lag_s'] or {}).get('p99', 0.0),
                   options.lag_p99_s_max, ' s')]
    calm, told = (figures['spans'][name] for name in ('calm', 'told'))
    return [*broken, *below('share of robots moving', told['moving_ratio'], options.moving_min),
            *above("share of the robots' ticks that the streams made late",
                   told['late_ticks_ratio'] - calm['late_ticks_ratio'],
                   options.late_ticks_more_max)]
