# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The cells and rows of a table, independent of the file format.

A cell is the text that a person sees there, so that a name is what it looks like: the number 8
with the format 000 is `008`. What the file knows to be a number or a moment keeps its value beside
that.
"""

from dataclasses import dataclass
from datetime import datetime
import re
from typing import NamedTuple, Tuple
from unicodedata import combining, normalize

from robot_swarm_orch.util.spelling import composed

# What spreadsheets would take for a formula, and the apostrophe that tells them not to.
_FORMULA = re.compile(r"'*[=+\-@\t\r]").match

ROWS_MAX = 20_000
COLUMNS_MAX = 256
CELL_MAX = 8192
"""Characters in a cell that is used."""

# What databases, pandas, R and people write for "no value".
_NO_VALUE = frozenset(('null', '(null)', '<null>', '[null]', '\\n', 'n/a', 'n.a.', 'n.a', 'k.a.',
                       'k. a.', 'n/d', '<na>', '(blank)', '(none)', 'undefined'))
_NO_VALUE_BUT_IN_PLACES = frozenset(('na', 'nan', 'nat', 'none', 'nil'))  # an aisle may be NA
_PLACE_FIELDS = frozenset(('from', 'to', 'place', 'places', 'alternates', 'name', 'node'))
_ZERO_FIELDS = frozenset(('load', 'robot'))  # a formula shows an empty cell as 0
NAME_FIELDS = _PLACE_FIELDS | _ZERO_FIELDS | {'order', 'group', 'after', 'tools', 'action'}
_LETTERS = str.maketrans({'ł': 'l', 'ø': 'o', 'æ': 'ae', 'œ': 'oe', '°': ' ', 'º': ' '})


class Number(str):
    """A cell that the file knows to be a number; unit: the text that its format adds to it."""

    __slots__ = ('value', 'unit')
    value: float
    unit: str

    def __new__(cls, text: str, value: float, unit: str = '') -> 'Number':
        """Return a cell with its value."""
        self = super().__new__(cls, text)
        self.value, self.unit = value, unit
        return self


class Moment(str):
    """
    A cell that the file knows to be a date, a time of day, or both; local time.

    has_date, has_time: which of them it says.
    """

    __slots__ = ('value', 'has_date', 'has_time')
    value: datetime
    has_date: bool
    has_time: bool

    def __new__(cls, value: datetime, has_date: bool = True, has_time: bool = True) -> 'Moment':
        """Return a cell with its value."""
        text = value.isoformat(' ', 'seconds')
        self = super().__new__(cls, text[0 if has_date else 11:None if has_time else 10])
        self.value, self.has_date, self.has_time = value, has_date, has_time
        return self


class Row(NamedTuple):
    """A row with its number in the file, as spreadsheets count them, from 1."""

    number: int
    cells: Tuple[str, ...]


@dataclass(frozen=True)
class Table:
    """
    Rows in which something stands; name: of the sheet, '' where there are none.

    remarks: what people should know of how it was read. separator: of a CSV file, else ''.
    """

    rows: Tuple[Row, ...]
    name: str = ''
    remarks: Tuple[str, ...] = ()
    separator: str = ''


def letter(column: int) -> str:
    """Return how spreadsheets call a column, from 0: A, B, ..., Z, AA."""
    name = ''
    column += 1
    while column:
        column, rest = divmod(column - 1, 26)
        name = chr(65 + rest) + name
    return name


def guarded(text: str) -> str:
    """Return a text that no spreadsheet takes for a formula when it opens a CSV file."""
    return f"'{text}" if _FORMULA(text) else text


def unguarded(text: str) -> str:
    """Return the text that was guarded, without what nobody sees."""
    text = composed(text.replace('\0', ' '))  # fixed-width exports fill up with them
    return text[1:] if text[:1] == "'" and _FORMULA(text[1:]) else text


def is_placeholder(text: str, field: str) -> bool:
    """Return whether a text such as NULL means that a field has no value."""
    word = text.lower()
    return (word in _NO_VALUE or word in _NO_VALUE_BUT_IN_PLACES and field not in _PLACE_FIELDS
            or word == '0' and field in _ZERO_FIELDS)


def escaped(name: str, field: str) -> str:
    """Return a name as a cell holds it: with an apostrophe if it looks like a placeholder."""
    return f"'{name}" if is_placeholder(name.lstrip("'"), field) else name


def unescaped(text: str, field: str) -> str:
    """Return the name in a cell that `escaped` may have made."""
    return text[1:] if text[:1] == "'" and is_placeholder(text.lstrip("'"), field) else text


def plain(text: str) -> str:
    """Return a text without case, accents and signs, to compare words that people write."""
    text = normalize('NFKD', text.casefold().translate(_LETTERS))
    return ''.join(sign if sign.isalnum() else ' ' for sign in text if not combining(sign))
