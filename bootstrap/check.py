# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""`./swarm check`: finds what has changed, and chooses the tests that give quick feedback."""

import argparse
from dataclasses import dataclass
import math
import os
from pathlib import Path
import subprocess
from typing import Dict, List, Optional, Sequence

from bootstrap.affected_tests import Checkout, is_test, within_budget
from bootstrap.costs import read_costs
from bootstrap.steps import SetupError

# Style, types, imports, the manual, the generated files, and one small fleet over DDS.
ALWAYS = (
    'test/test_style.py', 'test/test_types.py', 'test/test_layering.py', 'test/test_pages.py',
    'test/docs/test_reference.py', 'test/interfaces/test_interfaces.py',
    'test/gateway/test_contract.py', 'test/nodes/test_params.py', 'test/nodes/test_smoke.py')
BUDGET_S = 150.0
CONTEXT_LINES = 12
FAILURES_MAX = 5
"""A check ends after this many failures: tests that wait for a broken fleet take long to fail."""


@dataclass(frozen=True)
class Plan:
    """What one check runs, and the affected test files that it has no time for."""

    changed: List[str]
    tests: List[str]
    left_out: List[str]
    only_list: bool

    def pytest_arguments(self) -> List[str]:
        """Return the arguments that run the plan."""
        return ['--quiet', '-rfE', f'--maxfail={FAILURES_MAX}',
                f'--style-only={os.pathsep.join(self.changed)}', *self.tests]

    def summary(self) -> str:
        """Return one line on what is checked, and on what is not."""
        text = f'changed files: {len(self.changed)}, test files to run: {len(self.tests)}'
        if self.left_out:
            text += (f'; {len(self.left_out)} more can be affected, and run with '
                     '`./swarm check --all` or `./swarm test --ci`')
        return text


def plan_check(root: Path, arguments: Sequence[str]) -> Plan:
    """Return the plan for the arguments after `check`."""
    parser = argparse.ArgumentParser(
        prog='./swarm check', description='Check style, types and generated files, start a small '
        'fleet over DDS, and run the tests that are closest to your changes.')
    parser.add_argument('paths', nargs='*', metavar='PATH', type=Path,
                        help='files or folders to treat as changed (default: all uncommitted)')
    parser.add_argument('--since', metavar='COMMIT', default='HEAD',
                        help='also check what was committed after this commit or branch')
    parser.add_argument('--all', action='store_true',
                        help='run every affected test, not only the closest ones that fit into '
                        'about two minutes')
    parser.add_argument('--list', action='store_true', help='only print the test files')
    options = parser.parse_args(arguments)
    changes = find_changes(root, options.since, options.paths)
    relevance = Checkout(root).relevance(changes)
    edited = [path for path in changes if is_test(path) and (root / path).exists()]
    required = list(dict.fromkeys([*ALWAYS, *edited]))
    others = {test: value for test, value in relevance.items() if test not in required}
    chosen = within_budget(others, read_costs(root), math.inf if options.all else BUDGET_S)
    return Plan(sorted(changes), required + chosen, sorted(others.keys() - chosen), options.list)


def find_changes(root: Path, since: str, named: Sequence[Path]) -> Dict[str, str]:
    """Return each changed file with the text around its changes, or else with its whole text."""
    if named:
        paths = [path for given in named for path in _files_in(root, given)]
    else:
        listed = [_git(root, 'diff', '--name-only', '--no-renames', '-z', since, '--'),
                  _git(root, 'ls-files', '--others', '--exclude-standard', '-z')]
        if None in listed:
            raise SetupError(f'git cannot compare {root} with {since}: give an existing commit '
                             'to --since, or name the changed files')
        paths = [path for text in listed for path in (text or '').split('\0') if path]
    return {path: _git(root, 'diff', f'--unified={CONTEXT_LINES}', since, '--', path)
            or _text_of(root / path) for path in paths}


def _files_in(root: Path, given: Path) -> List[str]:
    """Return a named file, or those in a named folder, as paths from the root."""
    path = given.resolve()
    if not path.exists() or not path.is_relative_to(root):
        raise SetupError(f'{given} is no file or folder of the checkout {root}')
    files = [path] if path.is_file() else sorted(path.rglob('*'))
    names = [file.relative_to(root) for file in files if file.is_file()]
    return [name.as_posix() for name in names if not {'.git', '.swarm', '__pycache__'} & {
        *name.parts}]


def _text_of(path: Path) -> str:
    return path.read_text('utf-8', 'replace') if path.is_file() else ''


def _git(root: Path, *arguments: str) -> Optional[str]:
    """Return the output of a git command; None if it fails or git is missing."""
    try:
        return subprocess.run(['git', *arguments], cwd=root, capture_output=True, text=True,
                              errors='replace', check=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return None
