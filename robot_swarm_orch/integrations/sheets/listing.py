# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Maps the cells of each row to fields, and collects errors and warnings.

Nothing is left out silently: whoever reads a `Listing` makes something of each row or says what is
wrong with it, and columns that are not used are named.
"""

from collections import Counter
import re
from typing import AbstractSet, Dict, Iterator, List, NamedTuple, Optional, Sequence, Set, Tuple

from robot_swarm_orch.integrations.sheets import values
from robot_swarm_orch.integrations.sheets.cells import (
    is_placeholder, letter, Moment, Row, unescaped)
from robot_swarm_orch.integrations.sheets.columns import notes_in, Vocabulary
from robot_swarm_orch.integrations.sheets.reading import read_table
from robot_swarm_orch.util.spelling import did_you_mean

PROBLEMS_MAX = 1000
_NOTHING = ('-', '\N{EN DASH}', '\N{EM DASH}')
_MAY_BE_DATES = ('group', 'repeat')  # other names that are dates were converted by a spreadsheet
_DECIMALS = ('mass', 'x', 'y', 'height', 'quantity')
_COUNT = r"\d[\d.,' ]*(?: ?kg| [^\W\d]+)?"  # 12, 1,250 kg or 3 orders
_IS_COUNT = re.compile(_COUNT).fullmatch
_IS_TOTAL = re.compile(
    r'(?:(?:grand |sub[ -]?|sous[ -])?total[es]?|totaal|sum|suma|razem|gesamt|ergebnis'
    rf'|(?:gesamt|zwischen)?summe|gesamtergebnis) ?(?:: ?(?:{_COUNT})?)?').fullmatch


class Problem(NamedTuple):
    """What is wrong with a cell, or with a row (column '')."""

    row: int
    column: str
    words: str

    def __str__(self) -> str:
        """Return a line for people."""
        return f'row {self.row}, {self.column}: {self.words}' if self.column else (
            f'row {self.row}: {self.words}')


class Listing:
    """A table in a file whose header is known; problems: what was found wrong so far."""

    def __init__(self, path: str, words: Vocabulary, needed: Sequence[str],
                 numbers: AbstractSet[str] = frozenset(), sheet: str = '', encoding: str = '',
                 lists: AbstractSet[str] = frozenset(), data: Optional[bytes] = None):
        """
        Read a file; ConfigError says why it can't be such a table.

        needed: fields that must have a column. numbers: those that are no names, so that a number
        in them may be written in any way. lists: those with several names, on lines of their own.
        sheet, encoding, data: see `reading.read_table`.
        """
        self._table = read_table(path, words.known, sheet, encoding, data)
        self._header = words.header_of(self._table, path, needed)
        self._path, self._words, self._numbers, self._lists = path, words, numbers, lists
        self.head_row, self.columns = self._header.row, self._header.columns
        self.unused = self._header.unused
        self.problems: List[Problem] = []
        self.wrong_fields: Dict[int, Set[str]] = {}  # by row
        self._idle: List[int] = []
        self._totals: List[int] = []
        head = next(row.cells for row in self._table.rows if row.number == self.head_row)
        # A table that was made for paper has its header on each page.
        self._rows = [row for row in self._table.rows
                      if row.number > self.head_row and row.cells != head]
        self._head = head
        self._usual_width = max(Counter(len(row.cells) for row in self._rows).items(),
                                key=lambda pair: (pair[1], -pair[0]), default=(0, 0))[0]
        self._placeholders: Dict[str, List[int]] = {}  # text -> rows in which it was left out
        loads = self.cells('load') if 'load' in self.columns else []
        ends = {cell[-3:] for cell in loads if len(cell) == 18 and cell.isdecimal()}
        self._are_loads_rounded = ends == {'000'}

    def need(self, *fields: str) -> None:
        """Raise ConfigError unless these fields have columns, too."""
        self._words.header_of(self._table, self._path, fields)

    def idle(self, what: str) -> str:
        """Return why there is nothing to do with a file that holds none of something."""
        return f'{self._path} has a header in row {self.head_row}, but contains no {what}'

    def cells(self, field: str) -> List[str]:
        """Return all cells of a field that has a column."""
        return [row.cells[place] for row in self._rows for place in self.columns[field].places
                if place < len(row.cells)]

    def rows(self) -> Iterator[Tuple[int, Dict[str, str]]]:
        """
        Go through the rows in which something is used: number, {field: cell that says it}.

        Unreadable cells are left out and noted in `wrong_fields`, so the others are still checked.
        """
        for row in self._rows:
            if len(self.problems) >= PROBLEMS_MAX:
                self.wrong(row.number, '', 'this row and those below were not checked: fix the '
                           'other errors first')
                return
            if self._is_total(row):
                self._totals.append(row.number)
            elif self._fits_header(row) and (cells := self._used(row)):
                yield row.number, cells
            elif row.number not in self.wrong_fields:
                self._idle.append(row.number)

    def _is_total(self, row: Row) -> bool:
        """Return whether a row is a label such as Total with sums, and cannot be meant as data."""
        label = next(filter(None, row.cells), '')
        if len(label) > 40 or not _IS_TOTAL(label.casefold().strip()):
            return False
        filled = [place for place, cell in enumerate(row.cells) if cell and cell not in _NOTHING]
        fields = {field for field, column in self.columns.items() if column.places[0] in filled}
        return not fields >= {'from', 'to'} and all(
            len(row.cells[place]) <= 40 and _IS_COUNT(row.cells[place]) for place in filled[1:])

    def _fits_header(self, row: Row) -> bool:
        """Return whether the cells of a row are below their names; else report the row."""
        width, separator = len(self._head), self._table.separator
        if not separator or len(row.cells) <= width:
            return True
        # Some programs end each row but the header with a separator.
        if (len(row.cells) <= self._usual_width and not any(row.cells[width:])
                and not (separator == ',' and self._may_have_decimal_comma(row))):
            return True
        self.wrong(row.number, '', f'it has {len(row.cells)} cells and the header has {width}, so '
                   f'its values may be in the wrong columns: put a value that contains '
                   f'{separator!r} in quotation marks, or remove the extra {separator!r}')
        return False

    def _may_have_decimal_comma(self, row: Row) -> bool:
        """Return whether a whole number is followed by digits, as if 12,5 had been split."""
        places = [self.columns[field].places[0] for field in _DECIMALS if field in self.columns]
        return any(row.cells[place].lstrip('-').isdecimal() and row.cells[place + 1].isdecimal()
                   for place in places)

    def _used(self, row: Row) -> Dict[str, str]:
        """Return the cells that say something and can be used, by field."""
        used, count = {}, len(row.cells)
        for field, column in self.columns.items():
            places = column.places
            cell = row.cells[places[0]] if places[0] < count else ''
            if len(places) > 1:
                found = {row.cells[place]: place for place in places
                         if place < count and row.cells[place]}
                if len(found) > 1:
                    self.wrong(row.number, field, 'columns ' + ' and '.join(
                        f'{letter(place)} ({text[:80]!r})' for text, place in found.items())
                        + ' share one header: give each column its own name')
                cell, place = next(iter(found.items()), ('', places[0]))
                name = self._head[place]
                if name and notes_in(name) != notes_in(column.name):
                    self.wrong(row.number, field, f'its value is in the column {name!r}: keep one '
                               'of the two columns')
            if not cell or cell in _NOTHING:
                continue
            if len(cell) < 12 and is_placeholder(cell, field):
                self._placeholders.setdefault(str(cell), []).append(row.number)
                continue
            why = self._trouble(cell, field)
            if why:
                self.wrong(row.number, field, why)
            else:
                used[field] = unescaped(cell, field)
        return used

    def _trouble(self, cell: str, field: str) -> str:
        """Return why a cell does not hold what was meant, '' if it may."""
        is_name = field not in self._numbers
        if is_name and isinstance(cell, Moment) and field not in _MAY_BE_DATES:
            return (f'contains the date or time {cell}: a spreadsheet may have converted a name. '
                    'Format the column as text and enter it again')
        if field == 'load' and self._are_loads_rounded and values.is_rounded_sscc(cell):
            return (f'{cell} ends in 000 and has a wrong check digit: a spreadsheet converted it '
                    'to a number and lost digits. Format the column as text and enter it again')
        is_list = field in self._lists and '\n' in cell
        return values.trouble(cell.replace('\n', ' ') if is_list else cell, is_name)

    def wrong(self, row: int, field: str, words: str) -> None:
        """Note what is wrong with a cell, or ('') with a whole row; one error for each cell."""
        known = self.wrong_fields.setdefault(row, set())
        if field and field in known:
            return
        known.add(field)
        column = self.columns.get(field)
        self.problems.append(Problem(row, '' if column is None else column.name, words))

    def remarks(self, what: str) -> List[str]:
        """Return what people should know of how it was read; what: a row is one, as an order."""
        remarks = list(self._table.remarks)
        if self._header.unused:
            lacking = [field for field in self._words.names if field not in self.columns]
            remarks.append('not used: ' + ', '.join(
                repr(name) + did_you_mean(name.casefold(), lacking).rstrip('?')
                for name in self._header.unused))
        width = len(self._head)
        beyond = [row.number for row in self._rows if any(row.cells[width:])]
        if beyond and not self._table.separator:
            remarks.append(f'not used: cells after column {letter(width - 1)}, which have no '
                           f'header; first row {beyond[0]}')
        last = max(column.places[0] for column in self.columns.values())
        short = [row.number for row in self._rows if 1 < len(row.cells) <= last]
        if short and self._table.separator:
            remarks.append(f'{len(short)} rows have fewer cells than the header, and are read as '
                           f'if the last ones were empty; first row {short[0]}')
        remarks += [f"{text!r} is read as an empty cell, first in row {rows[0]}; write '{text} if "
                    'it is a name' for text, rows in self._placeholders.items()]
        if self._are_loads_rounded:
            remarks.append('all loads of 18 digits end in 000: check that no spreadsheet has '
                           'rounded them')
        if self._totals:
            remarks.append(f'rows with totals are skipped; first row {self._totals[0]}')
        if self._idle:
            remarks.append(f'{len(self._idle)} rows contain no data for {what}; first row '
                           f'{self._idle[0]}')
        return remarks
