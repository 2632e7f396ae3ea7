# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where the log continues after a restore, so that an index alone says on which side of it it is.

The lost log has used the indices behind the backup, and clients keep them as cursors. The restored
log therefore skips ahead to a multiple of BLOCK, its restore point. A client that continues from
an old cursor meets a gap, and never takes a new entry for one that it has had.
"""

from hashlib import sha256

BLOCK = 10 ** 11
"""More entries than a log gets: 30 years at 100 a second."""

_CHOICES = 256  # hundreds of restores stay below 2 ** 53, which JavaScript can count


def restore_point(index: int) -> int:
    """Return the point of the last restore up to an index, 0 if there was none."""
    return index - index % BLOCK


def is_restore_point(index: int) -> bool:
    """Return whether a log that was restored continues behind this index."""
    return index > 0 and index % BLOCK == 0


def next_restore_point(index: int, label: str) -> int:
    """Return the point for a backup that ends at an index; two restores seldom get the same."""
    choice = int(sha256(f'{index} {label}'.encode()).hexdigest(), 16) % _CHOICES
    return restore_point(index) + (1 + choice) * BLOCK
