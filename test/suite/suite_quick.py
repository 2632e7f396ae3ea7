# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A pytest plugin for `--quick`: it leaves out the files of `not_quick.yaml`, and says so."""

from pathlib import Path
from typing import Any, Dict, List, Optional

import yaml

NOT_QUICK = Path(__file__).resolve().with_name('not_quick.yaml')
TESTS = NOT_QUICK.parents[1]


def read_patterns() -> Dict[str, List[str]]:
    """Return the patterns of the files that are left out, by reason."""
    return {reason: [f'{folder}/test_{name}.py' for folder in folders for name in folders[folder]]
            for reason, folders in yaml.safe_load(NOT_QUICK.read_text('utf-8')).items()}


class QuickTier:
    """The files are not even imported, so the first tests start sooner."""

    def __init__(self) -> None:
        """Find the files."""
        self.left_out = {reason: {file for pattern in patterns for file in TESTS.glob(pattern)}
                         for reason, patterns in read_patterns().items()}

    def pytest_ignore_collect(self, collection_path: Path) -> Optional[bool]:
        """Ignore a folder too if none of its files runs: its conftest.py may need a tool."""
        path = collection_path.resolve()
        files = set(path.rglob('test_*.py')) or {path}
        return not files.difference(*self.left_out.values()) or None

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """Say what was left out."""
        terminalreporter.section(f'left out: see test/suite/{NOT_QUICK.name}')
        for reason, files in self.left_out.items():
            terminalreporter.line(f'{len(files)} files that {reason}')
        terminalreporter.line('In the other files: the tests that are marked extended or slow')
