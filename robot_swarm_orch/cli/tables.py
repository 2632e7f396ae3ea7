# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Preview of a table read from a file, and the confirmation prompt that follows it."""

import argparse
from datetime import datetime
import sys
from typing import Iterable, List, Sequence

from robot_swarm_orch.cli.commands import AddArgument
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.listing import Problem
from robot_swarm_orch.util.wording import aligned

PROBLEMS_SHOWN = 20


def add_reading(add: AddArgument) -> None:
    """Add the options of commands that read a table; add: `add_argument` of one."""
    add('--sheet', default='', metavar='NAME', help='worksheet of an XLSX file (default: the one '
        'with known columns)')
    add('--encoding', default='', metavar='NAME',
        help='character encoding of a CSV file, such as cp1252 (default: detected)')


def add_asking(add: AddArgument, done: str) -> None:
    """Add the options of commands that ask first; done: as in `place the orders`."""
    add('--yes', action='store_true', help=f'{done} without asking for confirmation')
    add('--dry-run', action='store_true', help='only preview and validate; exit status 1 on '
        'errors')


def lines_of(names: Sequence[str], numbers: Sequence[int], rows: Sequence[Sequence[object]],
             always: int) -> List[str]:
    """Return rows below a head, with their numbers; after so many columns only those in use."""
    used = [place for place in range(len(names))
            if place < always or any(row[place] for row in rows)]
    texts = [('row', *(names[place] for place in used)), *(
        (str(number), *(_cell(row[place]) for place in used))
        for number, row in zip(numbers, rows))]
    return aligned(texts)


def _cell(value: object) -> str:
    if isinstance(value, datetime):
        return f'{value:%Y-%m-%d %H:%M}'
    return '-' if value in (None, '') else printable(str(value))


def printable(text: str) -> str:
    """Return a text that does nothing to a terminal."""
    return text if text.isprintable() else ''.join(
        sign if sign.isprintable() else '\ufffd' for sign in text)


def notes_of(remarks: Iterable[str], problems: Sequence[Problem]) -> List[str]:
    """Return what people should know of a table, and what is wrong in it, as lines."""
    lines = [f'note: {printable(remark)}' for remark in remarks]
    lines += [f'error: {printable(str(problem))}' for problem in problems[:PROBLEMS_SHOWN]]
    if len(problems) > PROBLEMS_SHOWN:
        lines.append(f'error: {len(problems) - PROBLEMS_SHOWN} more')
    return lines


def sum_of(what: str, count: int, problems: Sequence[Problem]) -> str:
    """Return the line below a table: how much there is of something, and what holds it up."""
    wrong = len({problem.row for problem in problems})
    return f'{what}: {count}' + (f'; rows with errors: {wrong}. Nothing was done: correct the '
                                 'file and try again') * bool(wrong)


def is_agreed(question: str, options: argparse.Namespace, nothing: str) -> bool:
    """Return whether people want something done; nothing: says that it was not."""
    if options.yes:
        return True
    if not sys.stdin.isatty():
        raise ConfigError(f'{nothing}: in a script, pass --yes to confirm or --dry-run to preview')
    if input(f'{question} [y/N] ').strip().lower() in ('y', 'yes'):
        return True
    print(nothing)
    return False
