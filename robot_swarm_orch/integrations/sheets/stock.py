# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Imports stock counts and exports load locations as tables.

A row says that a load stands at a place, or that the place is empty: where the table has a column
of loads, by an empty cell there. A table without one lists places, and what they have in common is
for its reader to know.
"""

from datetime import datetime
from typing import Dict, Iterable, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.domain.loads import load_key, LoadPlace, LoadState
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import plain
from robot_swarm_orch.integrations.sheets.listing import Listing, Problem
from robot_swarm_orch.integrations.sheets.names import STOCK
from robot_swarm_orch.integrations.sheets.values import EMPTY, FULL
from robot_swarm_orch.integrations.sheets.writing import Cell
from robot_swarm_orch.util.spelling import composed

COLUMNS = ('load', 'state', 'place', 'robot', 'order', 'since', 'said by')
"""What the columns of a table of loads are called when it is written."""

# Loads in these states stand nowhere: `place` is where they go, may be, or were.
_AWAY = {state.name.lower() for state in (LoadState.CARRIED, LoadState.IN_DOUBT, LoadState.GONE)}


class Held(NamedTuple):
    """A storage place and the load there, '' for one without a name; row: that says so."""

    row: int
    place: str
    load: str = ''


class Stock(NamedTuple):
    """What a stock-taking found; remarks: what people should know before they agree."""

    held: Tuple[Held, ...]
    problems: Tuple[Problem, ...]
    remarks: Tuple[str, ...]


def read_stock(path: str, is_occupied: bool, sheet: str = '', encoding: str = '') -> Stock:
    """
    Return the places in a file that hold a load, or those that hold none; ConfigError if none do.

    sheet, encoding: what people say of the file, see `reading.read_table`.
    """
    listing = Listing(path, STOCK, ('place',), frozenset({'quantity'}), sheet=sheet,
                      encoding=encoding)
    reader = _Reader(listing, is_occupied)
    held = [one for row, cells in listing.rows() for one in [reader.held(row, cells)] if one]
    if not held and not listing.problems:
        raise ConfigError(listing.idle(
            f'place {"with" if is_occupied else "without"} a load'))
    return Stock(tuple(held), tuple(listing.problems), tuple(reader.remarks()))


class _Reader:
    """Makes words on storage places of rows."""

    def __init__(self, listing: Listing, is_occupied: bool):
        """Look for places that are occupied, or for empty ones."""
        self._listing, self._is_occupied = listing, is_occupied
        self._wrong = listing.wrong
        self._lists_loads = 'load' in listing.columns
        self._at: Dict[str, Held] = {}  # by place
        self._of: Dict[str, Held] = {}  # by load
        self._rows: Dict[str, List[int]] = {}  # what there is to know of rows -> which

    def held(self, row: int, cells: Dict[str, str]) -> Optional[Held]:
        """Return what a row says, None if that is nothing new, not asked for, or wrong."""
        load = '' if _word(cells, 'load') in EMPTY else cells.get('load', '')
        one = Held(row, cells.get('place', ''), load)
        if _word(cells, 'state').replace(' ', '_') in _AWAY:
            self._leave_out(row, 'loads that are not at a place, according to their state')
            return None
        if not one.place:
            self._wrong(row, 'place', 'the cell is empty, but the row has '
                        f'{next(iter(cells.values()))!r}')
            return None
        is_occupied = self._is_taken(one, cells)
        if row in self._listing.wrong_fields or not self._is_new(one):
            return None
        if is_occupied != self._is_occupied:
            self._leave_out(row, f'places {"with" if is_occupied else "without"} a load, which '
                            'are not changed')
            return None
        return one

    def _is_taken(self, one: Held, cells: Dict[str, str]) -> bool:
        """Return whether a row says that there is a load; notes it if that may mean either."""
        state = _word(cells, 'state')
        if self._lists_loads:
            if one.load and state in EMPTY:
                self._wrong(one.row, 'state', f'is {cells["state"]!r}, but the row has the load '
                            f'{one.load!r}')
            return bool(one.load)
        if state:
            if state not in EMPTY | FULL:
                self._wrong(one.row, 'state', f'{cells["state"]!r} is ambiguous: write full or '
                            'empty')
            return state in FULL
        quantity = cells.get('quantity', '')
        digits = set(filter(str.isdigit, quantity))  # 1.250 may be much or little, but not nothing
        if quantity and not digits:
            self._wrong(one.row, 'quantity', f'{quantity!r} is not a number')
        return digits != {'0'} if digits else self._is_occupied

    def _is_new(self, one: Held) -> bool:
        """Return whether no row before has said this; notes what can't be true beside them."""
        here = self._at.setdefault(composed(one.place), one)
        there = self._of.setdefault(load_key(one.load), one) if one.load else one
        if load_key(here.load) != load_key(one.load):
            self._wrong(one.row, 'place', f'{one.place} is also in row {here.row}, with '
                        f'{here.load or "no load"!r}: a storage place holds one load')
        elif here is not one:
            self._leave_out(one.row, 'duplicate rows')
        elif there is not one:
            self._wrong(one.row, 'load', f'{one.load} is already at {there.place} in row '
                        f'{there.row}')
        return here is one and there is one

    def _leave_out(self, row: int, why: str) -> None:
        self._rows.setdefault(why, []).append(row)

    def remarks(self) -> List[str]:
        """Return what people should know of how the rows were read."""
        return [*self._listing.remarks('a place'), *(
            f'skipped: {len(rows)} {why}; first row {rows[0]}'
            for why, rows in self._rows.items())]


def _word(cells: Dict[str, str], field: str) -> str:
    """Return what stands in a cell as people say it, however it is written."""
    return plain(cells.get(field, '')).strip()


def rows_of(loads: Iterable[LoadPlace]) -> List[List[Cell]]:
    """Return loads as rows below `COLUMNS`, from which `read_stock` makes the same stock."""
    return [[one.load_id, one.state.name.lower(), one.place, one.robot, one.order_id,
             datetime.fromtimestamp(one.since_s) if one.since_s else None, one.who]
            for one in loads]
