# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides whether the simulation node runs with Numba, without importing Numba."""

from pathlib import Path
import sys
from typing import Tuple

from robot_swarm_orch.domain.node_kinds import LEAN

ROBOTS_MIN = 50
"""A smaller fleet saves too little CPU time for the 110 MiB and the half second that it costs."""

_CACHE = Path(__file__).resolve().parents[2] / 'sim' / 'hardware' / '__pycache__'


def simulator_environment(robots: int) -> Tuple[Tuple[str, str], ...]:
    """Return the node's default variables: Numba only if no start has to wait for the compiler."""
    return (('NUMBA_DISABLE_JIT', '0'),) if robots >= ROBOTS_MIN and is_lidar_cached() else LEAN


def is_lidar_cached() -> bool:
    """Return whether Numba has compiled the lidar before, as the set-up of a checkout does."""
    return any(_CACHE.glob('scanner._cast-*.py%d%d*.nbi' % sys.version_info[:2]))
