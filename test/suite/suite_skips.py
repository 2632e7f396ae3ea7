# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""A pytest plugin for `--strict-skips`: a skip that `expected_skips.yaml` lacks fails the run."""

from dataclasses import dataclass
from fnmatch import fnmatchcase
import os
from pathlib import Path
import platform
from typing import Any, Dict, List, Set

import pytest
import yaml

EXPECTED_SKIPS = Path(__file__).with_name('expected_skips.yaml')
CONDITIONS = ('always', 'not x86_64', 'not root')


@dataclass(frozen=True)
class ExpectedSkip:
    """An entry of the list, whose header explains the fields."""

    tests: str
    message: str
    why: str
    when: str = 'always'


def read_expected_skips(path: Path = EXPECTED_SKIPS) -> List[ExpectedSkip]:
    """Return the entries of the list."""
    return [ExpectedSkip(**entry) for entry in yaml.safe_load(path.read_text(encoding='utf-8'))]


def conditions_here() -> Set[str]:
    """Return the conditions that hold on this machine."""
    holds = (True, platform.machine() != 'x86_64', os.geteuid() != 0)
    return {name for name, is_true in zip(CONDITIONS, holds) if is_true}


class StrictSkips:
    """Collects the skips of tests and of whole modules that are not expected."""

    def __init__(self, expected: List[ExpectedSkip], conditions: Set[str]) -> None:
        """Keep the entries that apply under the conditions."""
        self._expected = [entry for entry in expected if entry.when in conditions]
        self._unexpected: Dict[str, str] = {}

    def pytest_runtest_logreport(self, report: Any) -> None:
        """Check a report. An expected failure counts as a skip: it hides as much."""
        if not report.skipped:
            return
        if hasattr(report, 'wasxfail'):
            message = f'xfail: {report.wasxfail}'
        else:
            message = report.longrepr[2].removeprefix('Skipped: ')
        if not any(fnmatchcase(report.nodeid, entry.tests) and entry.message in message
                   for entry in self._expected):
            self._unexpected[report.nodeid] = message

    pytest_collectreport = pytest_runtest_logreport

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """Fail a run that would otherwise pass."""
        if self._unexpected and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """Name each unexpected skip."""
        if self._unexpected:
            terminalreporter.section('unexpected skips', red=True)
            for test, message in sorted(self._unexpected.items()):
                terminalreporter.line(f'UNEXPECTED SKIP {test}: {message}')
            terminalreporter.line('The run fails. Install what is missing, or add the skip and '
                                  f'its reason to test/suite/{EXPECTED_SKIPS.name}.')
