# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Seeded mutation of valid input, and limits on what a parser may spend on it."""

from contextlib import contextmanager
import gc
import os
from random import Random
import sys
import tracemalloc

from robot_swarm_orch.errors import WireError

SEEDS = range(int(os.environ.get('SWARM_FUZZ_SEEDS', '1')))
_EDGES = (0, 1, 2, 0x7f, 0x80, 0xff, 0x100, 0xffff, 1 << 20, 1 << 24, 0x7f800000, 0x7fffffff, -1)


def mutated(rng, samples):
    """Return one of some samples with a few changes."""
    rng = Random(rng.getrandbits(32))  # the varying length of a signature changes no later draw
    data = bytearray(rng.choice(samples))
    for _ in range(rng.choice((1, 1, 1, 2, 4))):
        size = rng.choice((1, 2, 4, 4, 8))
        at = rng.randrange(1 + min(len(data), rng.choice((96, len(data), len(data)))))
        at -= at % rng.choice((1, size))
        edge = (rng.choice(_EDGES) % 256 ** size).to_bytes(size, rng.choice(('little', 'big')))
        end, new = rng.choice((
            (at + size, edge), (at + size, edge), (at + 1, rng.randbytes(1)),
            (at + size, rng.randbytes(size)), (at + size, b''), (at, edge), (len(data), b''),
            (len(data), rng.choice(samples)[at:])))
        data[at:end] = new
    return bytes(data)


def is_accepted(lines_max, parse, *arguments):
    """
    Return False if a parser raises WireError; fail if it runs too many lines of Python.

    Unlike a time limit, that gives the same result on a busy machine.
    """
    def count(*_):
        nonlocal lines_max
        lines_max -= 1
        assert lines_max > 0, f'too much work for {arguments}'
        return count
    before, was_collecting = sys.gettrace(), gc.isenabled()
    gc.disable()  # or the finalizers of other tests would count
    sys.settrace(count)
    try:
        parse(*arguments)
    except WireError:
        return False
    finally:
        sys.settrace(before)
        if was_collecting:
            gc.enable()
    return True


@contextmanager
def memory_limit(bytes_max):
    """Fail if Python objects of a block ever take more memory than this."""
    tracemalloc.start()
    try:
        yield
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert peak <= bytes_max, f'too much memory: {peak} bytes'
