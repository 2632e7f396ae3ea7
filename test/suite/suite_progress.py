# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A pytest plugin for `--progress`: a whole line every few seconds instead of dots.

colcon passes on only whole lines, and a line of dots can take minutes to fill.
"""

from threading import Event, Thread
from time import monotonic
from typing import Any, Generator, Sequence

import pytest

PERIOD_S = 10.0


class Progress:
    """Counts finished tests, and names a failed one at once and in every later line."""

    def __init__(self, config: pytest.Config) -> None:
        """Start the clock."""
        self._config = config
        self._total = self._done = self._failed = 0
        self._last_failure = ''  # repeated, since a run that is cut off may keep only its end
        self._loaded = Event()
        self._start_s = self._due_s = monotonic()

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection(self) -> None:
        """Explain the first pause."""
        self._print('loading the tests; the longest run first, so the count starts slowly')
        if self._config.pluginmanager.has_plugin('dsession'):  # the workers load them
            Thread(target=self._wait_for_workers, daemon=True).start()

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        """Count the tests of a serial run."""
        self._total = len(session.items)

    @pytest.hookimpl(optionalhook=True)
    def pytest_xdist_node_collection_finished(self, ids: Sequence[str]) -> None:
        """Count the tests of a parallel run."""
        self._total = len(ids)
        self._loaded.set()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_report_teststatus(self) -> Generator[None, Any, None]:
        """Remove the dot. Failures and skips keep their words for the summary."""
        outcome = yield
        category, _, word = outcome.get_result()
        outcome.force_result((category, '', word))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Print a line if one is due."""
        if report.failed:
            self._failed += 1
            self._last_failure = f' (last: {report.nodeid})'
            self._print(f'failed: {report.nodeid}')
        self._done += report.when == 'teardown'
        if monotonic() >= self._due_s or self._done == self._total:
            self._due_s = monotonic() + PERIOD_S
            self._print(f'{self._done:,} of {self._total:,} tests, failures: {self._failed}'
                        f'{self._last_failure}  {report.nodeid.partition("::")[0]}')

    def _wait_for_workers(self) -> None:
        while not self._loaded.wait(PERIOD_S):
            self._print('still loading the tests')

    def _print(self, text: str) -> None:
        minutes, seconds = divmod(int(monotonic() - self._start_s), 60)
        terminal: Any = self._config.pluginmanager.get_plugin('terminalreporter')
        terminal.write_line(f'{minutes:2}:{seconds:02}  {text}')
        terminal.flush()
