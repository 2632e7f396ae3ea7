# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the pauses of Python's garbage collector short in the leader of a large fleet.

Python collects when allocations exceed deallocations by a threshold. A leader replaces its objects
without adding many, so collections become rare, and each finds most of the heap in the youngest
generation. No thread can send a heartbeat during such a pause, which costs the leader its term.
"""

import gc
from math import inf
import sys

_PERIOD_S = 1.0
_YOUNG_OBJECTS = 50_000     # 10 to 50 ms to collect
_GROWTH_BLOCKS = 5_000_000  # more than the leader of 1,000 robots needs, so it must be garbage
_NEVER = 2**31 - 1


def young_objects() -> int:
    """Return the size of the youngest generation."""
    # No bytecode runs while the list exists, so no other thread resizes a tuple that is in it.
    return sum(map(len, map(gc.get_objects, (0,))))


class GarbageCollector:
    """Collects by the number of young objects. With a small fleet it never has to."""

    def __init__(self, growth_blocks: int = _GROWTH_BLOCKS):
        """Take by how many memory blocks the heap may grow before a full collection."""
        self._growth_blocks, self._blocks = growth_blocks, sys.getallocatedblocks()
        self._due_s = -inf

    def step(self, now_s: float) -> None:
        """Collect what is due."""
        if now_s < self._due_s:
            return
        self._due_s = now_s + _PERIOD_S
        if young_objects() >= _YOUNG_OBJECTS:
            # Python would count this towards a full collection, which is started below instead.
            young, middle, _ = gc.get_threshold()
            gc.set_threshold(young, middle, _NEVER)
            gc.collect(1)
        if sys.getallocatedblocks() > self._blocks + self._growth_blocks:
            gc.collect()
            self._blocks = sys.getallocatedblocks()
