# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
What tests cost: their CPU seconds, or half of their wall time if that is more.

A row is a test file without its rotating tests, or one rotating test. The suite starts the most
expensive files first, and `./swarm check` and the rotation fill their budgets by these costs. An
outdated cost only makes a run take longer.
"""

from collections import defaultdict
from pathlib import Path
from typing import DefaultDict, Mapping

COSTS_FILE = Path('test/suite/costs.tsv')
HEADER = '# Seconds for each test file and rotating test: ./swarm test --full --record-costs\n'
UNLISTED_S = 1.0
UNLISTED_ROTATING_S = 30.0


def read_costs(root: Path) -> DefaultDict[str, float]:
    """Return the cost of any test file of a checkout by its path, and of tests by their ids."""
    path = root / COSTS_FILE
    lines = path.read_text(encoding='utf-8').splitlines() if path.exists() else []
    rows = [line.split(maxsplit=1) for line in lines if line.strip() and not line.startswith('#')]
    return defaultdict(lambda: UNLISTED_S, {test: float(seconds) for seconds, test in rows})


def update_costs(root: Path, measured_s: Mapping[str, float]) -> None:
    """Replace the costs of what was measured, and drop those of files and tests that are gone."""
    costs_s = {**read_costs(root), **measured_s}
    rows = [f'{max(1, round(seconds))}\t{test}\n' for test, seconds in sorted(costs_s.items())
            if _exists(root, test)]
    (root / COSTS_FILE).write_text(HEADER + ''.join(rows), encoding='utf-8')


def _exists(root: Path, test: str) -> bool:
    """Return whether a file is there, and has the function that the id names, if it names one."""
    file, _, case = test.partition('::')
    function = case.partition('[')[0]
    return (root / file).exists() and function in (root / file).read_text(encoding='utf-8')
