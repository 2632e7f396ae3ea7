# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""A pytest plugin: runs a test of `retried_tests.yaml` once more if it fails, and reports that."""

from pathlib import Path
from typing import Any, Dict, List

import pytest
import yaml

RETRIED_TESTS = Path(__file__).with_name('retried_tests.yaml')


class Retries:
    """Marks the listed tests for pytest-rerunfailures; without that plugin nothing is retried."""

    def __init__(self, path: Path = RETRIED_TESTS) -> None:
        """Read the list: {test id without parameters: reason}."""
        self.reasons: Dict[str, str] = yaml.safe_load(path.read_text(encoding='utf-8')) or {}

    def pytest_collection_modifyitems(self, items: List[pytest.Item]) -> None:
        """Mark the listed tests, and reject a mark that bypasses the list."""
        for item in items:
            if item.get_closest_marker('flaky'):
                raise pytest.UsageError(f'{item.nodeid} is marked flaky: remove the mark, and fix '
                                        f'the test or list it in {RETRIED_TESTS.name}')
            if item.nodeid.partition('[')[0] in self.reasons:
                item.add_marker(pytest.mark.flaky(reruns=1))

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """Show each failure that a retry would otherwise hide."""
        for report in terminalreporter.stats.get('rerun', ()):
            terminalreporter.section(f'retried: {report.nodeid}', yellow=True)
            reason = self.reasons.get(report.nodeid.partition('[')[0], 'asked for by --reruns')
            terminalreporter.line(f'{reason}\n{report.longreprtext[-2000:]}')
