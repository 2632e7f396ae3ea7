# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""A pytest plugin for `--durations-file` and `--record-costs`: what each test took."""

from collections import Counter
import os
from typing import Any, Generator

from bootstrap.costs import update_costs
from fork_server import ForkedProcess
import pytest


def cpu_time_s() -> float:
    """Return the CPU time of this process and of its children and forks that have ended."""
    return sum(os.times()[:4]) + ForkedProcess.cpu_s


class Durations:
    """Sums setup, call and teardown, so a shared fixture counts for the first test to use it."""

    def __init__(self) -> None:
        """Write nothing yet."""
        self._wall_s: Any = Counter()
        self._cpu_s: Any = Counter()
        self._counted_s = 0.0

    def pytest_collection_finish(self) -> None:
        """Leave the collection out of the first test's CPU time."""
        self._counted_s = cpu_time_s()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, Any, None]:
        """Put the CPU time into the report, which a worker sends to the controller."""
        report = (yield).get_result()
        before_s, self._counted_s = self._counted_s, cpu_time_s()
        report.cpu_s = self._counted_s - before_s

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Add one phase of a test."""
        self._wall_s[report.nodeid] += report.duration
        self._cpu_s[report.nodeid] += getattr(report, 'cpu_s', 0.0)  # a crash has none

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
            costs_s: Any = Counter()
            for test, wall_s in self._wall_s.items():
                costs_s[test.partition('::')[0]] += max(self._cpu_s[test], wall_s / 2.0)
            update_costs(config.rootpath, costs_s)
