# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
What each test file costs: its CPU seconds, or half of its wall time if that is more.

The suite starts the most expensive files first, and `./swarm check` fills its time budget by these
costs. An outdated cost only makes a run take longer.
"""

from collections import defaultdict
from pathlib import Path
from typing import DefaultDict, Mapping

COSTS_FILE = Path('test/suite/costs.tsv')
HEADER = '# Seconds for each test file that costs more than one: ./swarm test --record-costs\n'
UNLISTED_S = 1.0


def read_costs(root: Path) -> DefaultDict[str, float]:
    """Return the cost of any test file of a checkout, by its path."""
    path = root / COSTS_FILE
    lines = path.read_text(encoding='utf-8').splitlines() if path.exists() else []
    rows = [line.split() for line in lines if line.strip() and not line.startswith('#')]
    return defaultdict(lambda: UNLISTED_S, {test: float(seconds) for seconds, test in rows})


def update_costs(root: Path, measured_s: Mapping[str, float]) -> None:
    """Replace the costs of the measured files, and drop those of files that are gone."""
    costs_s = {**read_costs(root), **measured_s}
    rows = [f'{round(seconds)}\t{test}\n' for test, seconds in sorted(costs_s.items())
            if round(seconds) > UNLISTED_S and (root / test).exists()]
    (root / COSTS_FILE).write_text(HEADER + ''.join(rows), encoding='utf-8')
