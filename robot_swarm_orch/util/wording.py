# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lists, counts and tables as text for people."""

from typing import Container, Iterable, List, Sequence


def first_few(items: Iterable[object], most: int) -> str:
    """Return `a, b, c`, or `a, b and 3 more` if there are more than `most`."""
    names = [str(item) for item in items]
    return ', '.join(names[:most]) + (f' and {len(names) - most} more' if names[most:] else '')


def joined(names: Sequence[str], most: int = 6) -> str:
    """Return `a, b and c`, or `a, b and 3 more` if there are more than `most`."""
    if len(names) > most:
        return first_few(names, most)
    return ' and '.join(filter(None, (', '.join(names[:-1]), *names[-1:])))


def counted(count: int, noun: str) -> str:
    """Return `1 robot` or `2 robots`."""
    return f'{count} {noun}' if count == 1 else f'{count} {noun}s'


def aligned(rows: Sequence[Sequence[str]], right: Container[int] = ()) -> List[str]:
    """Return rows as lines with even columns; those numbered in `right` are right-aligned."""
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ['  '.join(cell.rjust(width) if column in right else cell.ljust(width)
                      for column, (cell, width) in enumerate(zip(row, widths))).rstrip()
            for row in rows]
