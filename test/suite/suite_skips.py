# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Pytest plugins about skips: their reasons are summed up, and a run without tests fails.

With `--strict-skips`, so does a run with a skip that `expected_skips.yaml` lacks.
"""

from collections import Counter
from dataclasses import dataclass
from fnmatch import fnmatchcase
from importlib.util import find_spec
import os
from pathlib import Path
import platform
from typing import Any, Dict, List, Optional, Set

import pytest
from robot_swarm_orch.util.dependencies import needed_for
import yaml

EXPECTED_SKIPS = Path(__file__).with_name('expected_skips.yaml')
CONDITIONS = ('always', 'not x86_64', 'not root')
TIER_PREFIX = 'tier '
GATEWAY_MODULES = [package.module for package in needed_for('gateway')]


def skipped_file(collector: pytest.Collector, reason: str) -> pytest.CollectReport:
    """Return the result of `pytest_make_collect_report` that skips a file."""
    where_and_why = (str(collector.path), 1, f'Skipped: {reason}')
    return pytest.CollectReport(collector.nodeid, 'skipped', where_and_why, [])


def skip_without(*modules: str) -> None:
    """Skip the running test if a module is missing."""
    for name in modules:
        if not find_spec(name):
            pytest.skip(f'{name} is not installed')


def skip_file_without(collector: pytest.Collector, *modules: str) -> Optional[Any]:
    """
    Skip a test file if a module is missing: the `pytest_make_collect_report` of a folder.

    A conftest.py must not call `importorskip` itself, because pytest 7 then skips the whole run.
    """
    missing = [name for name in modules if not find_spec(name)]
    if missing and isinstance(collector, pytest.Module):
        return skipped_file(collector, f'{missing[0]} is not installed')
    return None


def reason_of(report: Any) -> str:
    """Return why a test or a file was skipped. An expected failure hides as much as a skip."""
    if hasattr(report, 'wasxfail'):
        return f'xfail: {report.wasxfail}'
    return report.longrepr[2].removeprefix('Skipped: ')


class SkipSummary:
    """Counts the skips by reason, and fails a run that has no tests."""

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """Replace the exit status for `no tests`, which colcon takes for success."""
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.USAGE_ERROR

    def pytest_terminal_summary(self, terminalreporter: Any, exitstatus: int) -> None:
        """Print one line for each reason; `-rs` names the tests."""
        reasons = Counter(map(reason_of, terminalreporter.stats.get('skipped', ())))
        if reasons:
            terminalreporter.section('skipped tests and files, by reason')
        for reason, count in reasons.most_common():
            terminalreporter.line(f'{count:5}  {reason}')
        if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            remedy = 'See the reasons above' if reasons else 'Check the paths, -k and -m'
            terminalreporter.line(f'No test was collected, so the run fails. {remedy}.', red=True)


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
        """Check a report. A test of another tier runs elsewhere."""
        if not report.skipped:
            return
        message = reason_of(report)
        is_listed = any(fnmatchcase(report.nodeid, entry.tests) and entry.message in message
                        for entry in self._expected)
        if not is_listed and not message.startswith(TIER_PREFIX):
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
