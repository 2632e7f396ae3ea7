# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""A pytest plugin for `--durations-file` and `--record-costs`: what each test took."""

from collections import Counter
import os
from typing import Any, Dict, Generator

from bootstrap.costs import read_costs, UNLISTED_ROTATING_S, update_costs
from fork_server import ForkedProcess
import pytest
from suite_tiers import ROTATION, tier_of

OUTDATED_S = 30.0
"""A cost is outdated if it has doubled and grown by this much."""


def cpu_time_s() -> float:
    """Return the CPU time of this process and of its children and forks that have ended."""
    return sum(os.times()[:4]) + ForkedProcess.cpu_s


class Durations:
    """Sums setup, call and teardown, so a shared fixture counts for the first test to use it."""

    def __init__(self) -> None:
        """Write nothing yet."""
        self._wall_s: Any = Counter()
        self._cpu_s: Any = Counter()
        self._rows: Dict[str, str] = {}  # of the tests that ran: their rows in costs.tsv
        self._counted_s = 0.0

    def pytest_collection_finish(self) -> None:
        """Leave the collection out of the first test's CPU time."""
        self._counted_s = cpu_time_s()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, Any, None]:
        """Put the CPU time into the report, which a worker sends to the controller."""
        report = (yield).get_result()
        before_s, self._counted_s = self._counted_s, cpu_time_s()
        report.cpu_s = self._counted_s - before_s
        is_rotating = tier_of(item) == ROTATION
        report.cost_row = item.nodeid if is_rotating else item.nodeid.partition('::')[0]

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Add one phase of a test."""
        self._wall_s[report.nodeid] += report.duration
        self._cpu_s[report.nodeid] += getattr(report, 'cpu_s', 0.0)  # a crash has none
        if report.when == 'call' and not report.skipped and hasattr(report, 'cost_row'):
            self._rows[report.nodeid] = report.cost_row

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """Write one line per test, the slowest first: wall seconds, CPU seconds, the test id."""
        config = session.config
        if hasattr(config, 'workerinput'):
            return
        if path := config.getoption('--durations-file'):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(''.join(f'{wall_s:.2f}\t{self._cpu_s[test]:.2f}\t{test}\n'
                                    for test, wall_s in self._wall_s.most_common()), 'utf-8')
        if config.getoption('--record-costs'):
            update_costs(config.rootpath, self._costs_s())

    def pytest_terminal_summary(self, terminalreporter: Any, config: pytest.Config) -> None:
        """Name what costs much more than costs.tsv says: the budgets rest on that file."""
        listed_s = read_costs(config.rootpath)
        for row, cost_s in sorted(self._costs_s().items()):
            known_s = listed_s.get(row, UNLISTED_ROTATING_S) if '::' in row else listed_s[row]
            if cost_s > max(2.0 * known_s, known_s + OUTDATED_S):
                terminalreporter.line(f'{row} cost {cost_s:.0f} s instead of {known_s:.0f}: '
                                      'shorten it, or run it with --record-costs')

    def _costs_s(self) -> Dict[str, float]:
        costs_s: Any = Counter()
        for test, row in self._rows.items():
            costs_s[row] += max(self._cpu_s[test], self._wall_s[test] / 2.0)
        return costs_s
