# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A pytest plugin that runs the chosen tiers, and skips the other tests with the reason.

  quick     a test without a mark; `./swarm test` and `colcon test` run these
  commit    a longer test, or one that needs a large tool; CI runs all of these
  rotation  more seeds, sizes and long cases, and benchmarks; CI runs those whose turn it is

`pytest.mark.tier('commit')` marks a file, a test or a case. Its options `only` and `but` are
patterns that choose among the ids of a test's cases. The last tier that applies counts.
"""

from pathlib import Path
import re
from typing import Any, List, Optional, Set

from bootstrap.costs import read_costs, UNLISTED_ROTATING_S
from bootstrap.rotation import current_turn, divide
import pytest
from suite_skips import skipped_file, TIER_PREFIX

QUICK, COMMIT, ROTATION = TIERS = ('quick', 'commit', 'rotation')
REASONS = {
    COMMIT: f'{TIER_PREFIX}commit: longer, or needs a large tool; --ci runs it',
    ROTATION: f'{TIER_PREFIX}rotation: takes turns in CI; --full runs it',
}
_FILE_MARK = re.compile(r"(?m)^pytestmark = (?:.*\n +)*?.*\.tier\('(\w+)'\)")


def add_options(parser: pytest.Parser) -> None:
    """Add the flags that choose tiers. The second names are those of earlier releases."""
    parser.addoption('--quick', action='store_true',
                     help='run the tier quick alone; the default unless a path is given')
    parser.addoption('--commit', '--extended', '--planted-bugs', action='store_true',
                     help='run the tiers quick and commit; the default for a path')
    parser.addoption('--ci', '--all', action='store_true',
                     help='run what CI runs: quick, commit, and this turn of the rotation')
    parser.addoption('--full', '--slow', action='store_true', help='run every test')


def has_paths(config: pytest.Config) -> bool:
    """Return whether the arguments name files or folders."""
    return bool(config.getoption('file_or_dir'))


def last_tier(config: pytest.Config) -> str:
    """Return the last tier of which every test runs."""
    option = config.option
    if option.full:
        return ROTATION
    if option.ci or option.commit or option.record_costs:
        return COMMIT
    return COMMIT if has_paths(config) and not option.quick else QUICK


def tier_of(item: pytest.Item) -> str:
    """Return the tier of a test, from the marks of its file, its function and its case."""
    case = item.name.partition('[')[2]
    tiers = [QUICK]
    for mark in item.iter_markers('tier'):
        if mark.args not in ((COMMIT,), (ROTATION,)) or mark.kwargs.keys() - {'only', 'but'}:
            raise pytest.UsageError(f"{item.nodeid}: write tier('commit') or tier('rotation'), "
                                    'with no other options than `only` and `but`')
        is_exempt = 'but' in mark.kwargs and re.search(mark.kwargs['but'], case)
        if re.search(mark.kwargs.get('only', ''), case) and not is_exempt:
            tiers.append(mark.args[0])
    return max(tiers, key=TIERS.index)


def tier_of_file(path: Path) -> str:
    """Return the tier that a file gives all of its tests, without importing it."""
    found = _FILE_MARK.search(path.read_text(encoding='utf-8'))
    return found[1] if found and found[1] in TIERS else QUICK


class Tiers:
    """Skips the tests of the tiers that were not asked for."""

    def __init__(self, config: pytest.Config) -> None:
        """Read the flags."""
        self._root = config.rootpath
        self._chosen = TIERS[:TIERS.index(last_tier(config)) + 1]
        # A test that is named by its id runs in any tier.
        self._named_files = {Path(argument.partition('::')[0]).resolve()
                             for argument in config.option.file_or_dir if '::' in argument}
        takes_turn = config.getoption('ci') and ROTATION not in self._chosen
        self._turn = current_turn(self._root) if takes_turn else None

    @pytest.hookimpl(tryfirst=True)
    def pytest_make_collect_report(self, collector: pytest.Collector) -> Optional[Any]:
        """Skip a whole file without importing it, so that the first tests start sooner."""
        if not isinstance(collector, pytest.Module) or self._turn is not None:
            return None
        tier = tier_of_file(collector.path)
        return None if self._runs(collector.path, tier) else skipped_file(collector, REASONS[tier])

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection_modifyitems(self, items: List[pytest.Item]) -> None:
        """Mark the tests to skip. This comes before `-k`, which thus does not change the turns."""
        tiers = {item.nodeid: tier_of(item) for item in items}
        in_turn = self._in_turn([test for test, tier in tiers.items() if tier == ROTATION])
        for item in items:
            tier = tiers[item.nodeid]
            if not self._runs(item.path, tier) and item.nodeid not in in_turn:
                item.add_marker(pytest.mark.skip(reason=REASONS[tier]))

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """Say how to repeat this turn."""
        if self._turn is not None:
            terminalreporter.line(f'The rotation was at turn {self._turn}; '
                                  f'SWARM_TURN={self._turn} repeats it.')

    def _runs(self, file: Path, tier: str) -> bool:
        return tier in self._chosen or file.resolve() in self._named_files

    def _in_turn(self, rotating: List[str]) -> Set[str]:
        if self._turn is None or not rotating:
            return set()
        costs_s = read_costs(self._root)
        groups = divide({test: costs_s.get(test, UNLISTED_ROTATING_S) for test in rotating})
        return set(groups[self._turn % len(groups)])
