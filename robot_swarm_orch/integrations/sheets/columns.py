# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the header of a table by the names that its columns may have."""

from functools import lru_cache
import re
from typing import AbstractSet, Dict, List, Mapping, NamedTuple, Sequence, Tuple
from unicodedata import normalize

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import COLUMNS_MAX, letter, plain, Row, Table
from robot_swarm_orch.integrations.sheets.csv_files import HEAD_ROWS
from robot_swarm_orch.util.spelling import did_you_mean

_BRACKETS = re.compile(r'[(\[][^)\]]*[)\]]')
_SHOWN_MAX = 80


class Column(NamedTuple):
    """What a field is made of: the name above it, and the columns that may hold it, from 0."""

    name: str
    places: Tuple[int, ...]


class Header(NamedTuple):
    """The header of a table: its row, the columns of each field, and those of no use."""

    row: int
    columns: Dict[str, Column]
    unused: Tuple[str, ...]


class Vocabulary:
    """What may stand above the columns of one kind of table."""

    def __init__(self, names: Mapping[str, str], idle: Mapping[str, AbstractSet[str]],
                 examples: str):
        """
        Know the names of each field, as `cells.plain` writes them.

        idle: words that say nothing beside a name of a field: `Order No.`, `From location`.
        examples: names of columns, for people whose file has none.
        """
        self.names, self._idle, self._examples = names, idle, examples
        self._fields = {word: field for field, words in names.items() for word in words.split()}
        self.field_of = lru_cache(maxsize=4096)(self._field_of)

    def _field_of(self, name: str) -> str:
        """Return the field that a name of a column means beyond doubt, or ''."""
        if not name or len(name) > 60:
            return ''
        words = plain(_BRACKETS.sub(' ', normalize('NFKC', name))).split()
        whole = self._fields.get(''.join(words), '')
        return whole or next((field for field, idle in self._idle.items() if self._fields.get(
            ''.join(word for word in words if word not in idle)) == field), '')

    def known(self, cells: Sequence[str]) -> int:
        """Return how many fields a row names."""
        return len({self.field_of(cell) for cell in cells} - {''})

    def header_of(self, table: Table, file: str, needed: Sequence[str]) -> Header:
        """
        Return the header of a table; ConfigError if it lacks one of the needed fields.

        Two fields make a header, or the only one that is needed.
        """
        head = table.rows[:HEAD_ROWS]
        best = max(head, key=lambda row: self.known(row.cells), default=Row(0, ()))
        columns, unused = _columns(best.cells, self)
        is_header = len(columns) > 1 or columns and list(columns) == list(needed)
        if not is_header or any(field not in columns for field in needed):
            raise ConfigError(f'{file}: {self._missing(best, columns, needed)}')
        return Header(best.number, columns, unused)

    def _missing(self, best: Row, columns: Dict[str, Column], needed: Sequence[str]) -> str:
        """Return in words what was found and what is expected."""
        found = [f'{letter(number)} {cell[:_SHOWN_MAX]!r}'
                 for number, cell in enumerate(best.cells[:COLUMNS_MAX]) if cell][:12]
        if not found:
            return 'the table is empty'
        if len(columns) < 2:
            return (f'no header row found. Expected column names such as {self._examples}; row '
                    f'{best.number} has {", ".join(found)}')
        lacking = [field for field in needed if field not in columns]
        strange = [cell[:_SHOWN_MAX] for cell in best.cells[:COLUMNS_MAX]
                   if cell and not self.field_of(cell)]
        hints = ''.join(f'{cell!r}{hint}' for cell in strange
                        for hint in [did_you_mean(cell.casefold(), lacking)] if hint)
        return (f'no column is named {" or ".join(map(repr, lacking))}, or its equivalent in '
                f'another language; row {best.number} has {", ".join(found)}. {hints}').strip()


def notes_in(name: str) -> List[str]:
    """Return what the name of a column has in brackets, such as a unit or a time zone."""
    return [note[1:-1].strip() for note in _BRACKETS.findall(normalize('NFKC', name))]


def _columns(cells: Sequence[str], words: Vocabulary
             ) -> Tuple[Dict[str, Column], Tuple[str, ...]]:
    """
    Return the columns of each field, and the names that mean none.

    A column without a name belongs to the one on its left, as below merged cells.
    """
    places: Dict[str, List[int]] = {}
    names: Dict[str, str] = {}
    unused: List[str] = []
    field = ''
    for number, name in enumerate(cells):
        if name:
            field = words.field_of(name)
            names.setdefault(field, name)
            if not field and len(unused) < COLUMNS_MAX and name[:_SHOWN_MAX] not in unused:
                unused.append(name[:_SHOWN_MAX])
        places.setdefault(field, []).append(number)
    return ({field: Column(names[field], tuple(numbers)) for field, numbers in places.items()
             if field}, tuple(unused))
