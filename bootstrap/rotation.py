# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Tests and platforms that are too long for every commit take turns.

The turn is the number of commits, so a run can be repeated. SWARM_TURN chooses another.
"""

import os
from pathlib import Path
import subprocess
from typing import List, Mapping

BUDGET_S = 240.0
"""What the tests of one turn may cost together, in the seconds of `costs.py`."""


def current_turn(root: Path) -> int:
    """Return the turn of a checkout; 0 without its history."""
    chosen = os.environ.get('SWARM_TURN')
    if chosen:
        if not chosen.isdecimal():
            raise SystemExit(f'SWARM_TURN={chosen}: must be a whole number, such as 0')
        return int(chosen)
    try:
        return int(subprocess.run(['git', 'rev-list', '--count', 'HEAD'], cwd=root,
                                  capture_output=True, check=True).stdout)
    except (OSError, subprocess.CalledProcessError):
        return 0


def divide(costs_s: Mapping[str, float], budget_s: float = BUDGET_S) -> List[List[str]]:
    """
    Put each test into the first group that has room for it; one group runs in each turn.

    Tests are taken by name, so that those of a file mostly stay together and share its fixtures.
    A test that costs more than the budget gets a group of its own.
    """
    groups: List[List[str]] = []
    left_s: List[float] = []
    for test, cost_s in sorted(costs_s.items()):
        index = next((index for index, room_s in enumerate(left_s) if cost_s <= room_s), None)
        if index is None:
            groups.append([test])
            left_s.append(budget_s - cost_s)
        else:
            groups[index].append(test)
            left_s[index] -= cost_s
    return groups
