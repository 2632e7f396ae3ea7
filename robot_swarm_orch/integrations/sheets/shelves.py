# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the columns `level`, `height` and `side` of a table of places."""

from typing import Dict, List, Mapping, Optional

from robot_swarm_orch.integrations.sheets import values
from robot_swarm_orch.integrations.sheets.cells import Number, plain
from robot_swarm_orch.integrations.sheets.listing import Listing
from robot_swarm_orch.integrations.sheets.names import RACK_PLACES
from robot_swarm_orch.site.format import HEIGHT_MAX_M, number_or_nan
from robot_swarm_orch.site.model import Shelf

Levels = Optional[Mapping[str, float]]
"""The height of each rack level [m], as far as given. None: these columns are not used."""

_SIDES = {word: side for side, words in (
    ('left', 'left l links gauche izquierda sinistra lewa esquerda'),
    ('right', 'right r rechts droite derecha destra prawa direita')) for word in words.split()}
_EXAMPLE = '--level-heights 1=0,2=1.5'


def read_levels(text: str) -> Dict[str, float]:
    """Read `LEVEL=METERS,...`; raises ValueError for anything else."""
    pairs = [pair.partition('=') for pair in text.split(',')]
    levels = {_level(name): number_or_nan(height) for name, _, height in pairs}
    if len(levels) < len(pairs) or not all(0.0 <= one <= HEIGHT_MAX_M for one in levels.values()):
        raise ValueError(f'give each level once with its height in meters, as in {_EXAMPLE}')
    return levels


def _level(name: str) -> str:
    """Return the same for 1, 01 and 1.0, and for a and A."""
    number = name.value if isinstance(name, Number) else number_or_nan(name.replace(',', '.'))
    return f'{number:g}' if number == number else name.strip().casefold()


class ShelfCells:
    """A height goes before a level. Levels are names, unless their header says meters."""

    def __init__(self, listing: Listing, style: values.Style, levels: Levels):
        """Raise ConfigError if levels are given for a table without any."""
        self._listing, self._style, self._levels = listing, style, levels
        if levels:
            listing.need('level')
        level = listing.columns.get('level')
        is_metric = level and {'m', 'meters', 'metres'} & set(plain(level.name).split())
        self._height = 'level' if is_metric and 'height' not in listing.columns else 'height'
        self.remarks: List[str] = []
        if any(map(RACK_PLACES.field_of, listing.unused)):
            self.remarks.append('if the table describes racks, add --rack-columns, or give the '
                                f'heights of its levels, as in {_EXAMPLE}')
        if level and not levels and self._height not in listing.columns:
            self.remarks.append(f'not used: {level.name!r}; if these are rack levels, give their '
                                f'heights, as in {_EXAMPLE}')

    def read(self, row: int, cells: Mapping[str, str]) -> Shelf:
        """Return the height and side of a row, and note what is wrong with them."""
        side = _SIDES.get(plain(cells.get('side', '')))
        if 'side' in cells and side is None:
            self._listing.wrong(row, 'side', f'{cells["side"]!r} is neither left nor right')
        field = self._height if self._height in cells else 'level'
        try:
            return Shelf(self._height_m(field, cells[field]) if field in cells else None, side)
        except ValueError as error:
            self._listing.wrong(row, field, str(error))
            return Shelf()

    def _height_m(self, field: str, cell: str) -> Optional[float]:
        if field != self._height:
            if self._levels and _level(cell) not in self._levels:
                raise ValueError(f'the level {cell} has no height: add it to --level-heights')
            return self._levels[_level(cell)] if self._levels else None
        height_m = values.number(cell, self._style)
        unit = values.other_unit(self._listing.columns[field].name) or (
            values.other_unit(cell.unit) if isinstance(cell, Number) else None)
        if unit or not 0.0 <= height_m <= HEIGHT_MAX_M:
            raise ValueError(f'it is {height_m:g} {unit or "m"}, but heights must be in meters, '
                             f'from 0 to {HEIGHT_MAX_M:g}: convert it')
        return height_m
