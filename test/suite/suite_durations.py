# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""A pytest plugin for `--durations-file`: writes how long each test took, the slowest first."""

from collections import defaultdict
from pathlib import Path
from typing import DefaultDict

import pytest


class Durations:
    """Sums setup, call and teardown, so a shared fixture counts for the first test to use it."""

    def __init__(self, path: Path) -> None:
        """Write nothing yet."""
        self._path = path
        self._seconds: DefaultDict[str, float] = defaultdict(float)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Add one phase of a test."""
        self._seconds[report.nodeid] += report.duration

    def pytest_sessionfinish(self) -> None:
        """Write one line per test: seconds, a tab, the test id."""
        self._path.parent.mkdir(parents=True, exist_ok=True)
        ranked = sorted(self._seconds.items(), key=lambda pair: -pair[1])
        self._path.write_text(''.join(f'{seconds:.2f}\t{test}\n' for test, seconds in ranked),
                              encoding='utf-8')
