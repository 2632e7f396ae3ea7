# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure the disk space and query time for a year of report data.

    swarm bench orders --days 365

Makes the log entries of MOVE orders, evenly over the day, and folds them into the store as a
coordinator does. Folding a whole year takes long, so the sums of the first days are added again
for the others: an hour has as many rows, and as large numbers, as if it had been folded.
"""

from contextlib import closing
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
import sqlite3
import time
from typing import Dict, Iterator, List

from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Applied
from robot_swarm_orch.coordinator.event_log.report_store import NAME, ReportWriter
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.records import Change, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.domain.report_fields import bounds, GROUPS, HOUR_S, SUMS
from robot_swarm_orch.evaluation.benchmarks.harness import MIB, resident_mib, timed
from robot_swarm_orch.types import OrderKind, OrderState

START_S = 24 * 20_000 * HOUR_S
_AT_ONCE = 2000
_LIFE = (OrderState.ACCEPTED, OrderState.ASSIGNED, OrderState.ASSIGNED, OrderState.PICKING,
         OrderState.CARRYING, OrderState.CARRYING, OrderState.DROPPING, OrderState.DONE)
_STEP_MS = 15_000


@dataclass(frozen=True)
class YearBenchOptions:
    """days: of the year; folded: how many of them from log entries. rate: orders an hour."""

    days: int = 365
    folded: int = 1
    rate: int = 2500
    robots: int = 100
    stations: int = 40


def measure(folder: Path, options: YearBenchOptions) -> dict:
    """Return the figures."""
    hours, before_mib = ReportWriter(folder / NAME), resident_mib()
    log, started_s = entries(options), time.thread_time()
    for some in iter(lambda: list(islice(log, _AT_ONCE)), []):
        hours.take(some)
    folding_s, folded_mib = time.thread_time() - started_s, resident_mib()
    _repeat(folder / NAME, options)
    end_s = START_S + options.days * 24 * HOUR_S
    report = {'orders': hours.report((START_S, end_s)).rows[0].sums[1],
              'fold_us': 1e6 * folding_s / (24 * options.folded * options.rate),
              'fold_mib': folded_mib - before_mib, 'store_mib': _size_mib(folder),
              'report_s': {f'{group or "fleet"}, {period or "in one"}': timed(
                  hours.report, bounds(START_S, end_s, period), group)[0]
                  for group in ('', *GROUPS) for period in ('', 'day')},
              'memory_mib': resident_mib() - folded_mib}
    hours.close()
    return report


def _repeat(path: Path, options: YearBenchOptions) -> None:
    """Add the sums of the days that were folded again for all others."""
    first, length = START_S // HOUR_S, 24 * options.folded
    with closing(sqlite3.connect(path)) as store, store:
        for begin in range(length, 24 * options.days, length):
            store.execute(
                'INSERT OR REPLACE INTO sums SELECT dimension, hours, hour + ?, name, '
                f'{", ".join(SUMS)} FROM sums WHERE hour >= ? AND hour < ?',
                (begin, first, first + length))


def entries(options: YearBenchOptions) -> Iterator[Applied]:
    """Go through the log of so many days; robots join first."""
    start_ms, every_ms = 1000 * START_S, 3_600_000 // options.rate
    yield Applied(1, 0, start_ms, {number: events.BootRegistered(f'r{number:03}', 1)
                                   for number in range(options.robots)})
    index, last = 1, 24 * options.folded * options.rate
    for beat in range(last + len(_LIFE) * _STEP_MS // every_ms):
        changes: List[Change] = []
        placed: Dict[int, events.OrderPlaced] = {}
        ended: Dict[str, OrderRecord] = {}
        for step, state in enumerate(_LIFE):
            number = beat - step * _STEP_MS // every_ms
            if 0 <= number < last:
                robot = f'r{number % options.robots:03}' if step else ''
                changes.append(Change(step, f'order-{number:030}', state, robot, ''))
                if state == OrderState.ACCEPTED:
                    placed[step] = events.OrderPlaced(_spec(number, options))
                elif state == OrderState.DONE:
                    ended[changes[-1].order_id] = OrderRecord(_spec(
                        number, options, START_S + 1.4 * number), 0, state=State.DONE)
        index += 1
        yield Applied(index, (beat + 1) * every_ms, start_ms + beat * every_ms, placed,
                      tuple(changes), ended)


def _spec(number: int, options: YearBenchOptions, deadline_s: float = 0.0) -> OrderSpec:
    return OrderSpec(f'order-{number:030}', 't', OrderKind.MOVE, 'storage',
                     f'station_{number % options.stations:02}', deadline_s=deadline_s)


def _size_mib(folder: Path) -> float:
    return sum(path.stat().st_size for path in folder.iterdir()) / MIB
