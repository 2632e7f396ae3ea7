# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which of the places at a node an order means, as a row of the leader's waits.

A robot reports only the node that it drives to, and a rack has several places at one node.
"""

from typing import Tuple

WAIT_KIND = 'place'


def row_name(robot: str) -> str:
    """Return the name of a robot's row. No robot has it, so earlier releases ignore the row."""
    return f'{WAIT_KIND} {robot}'


def as_wait(robot: str, node: int, place: str) -> Tuple[str, int, str, str, float]:
    """Return the row that says which place a robot's order uses next."""
    return row_name(robot), node, WAIT_KIND, place, 0.0
