# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts table rows to site places, each at a node or at its own coordinates.

A table that `swarm map places SITE --out FILE` wrote says nothing new of its own site.
"""

from math import degrees, dist
from typing import Dict, Iterable, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets import values
from robot_swarm_orch.integrations.sheets.cells import Number, plain
from robot_swarm_orch.integrations.sheets.listing import Listing, Problem
from robot_swarm_orch.integrations.sheets.names import PLACES, RACK_PLACES
from robot_swarm_orch.integrations.sheets.shelves import Levels, ShelfCells
from robot_swarm_orch.integrations.sheets.writing import Cell
from robot_swarm_orch.site import Place, PlaceKind, Site
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.util.spelling import as_name, did_you_mean

COLUMNS = ('name', 'kind', 'x', 'y', 'node')
"""What the columns of a table of places are called when it is written."""

KINDS = {
    PlaceKind.STORAGE: 'storage shelf rack slot bin lager lagerplatz regal stockage rayonnage '
                       'almacen estanteria magazzino scaffale opslag stelling magazyn regal '
                       'armazem',
    PlaceKind.STATION: 'station workstation estacion stazione stacja estacao',
    PlaceKind.CHARGER: 'charger charging chargingstation ladestation ladeplatz chargeur cargador '
                       'caricatore oplader laadstation ladowarka carregador',
    PlaceKind.PARKING: 'parking park parkplatz stationnement aparcamiento estacionamiento '
                       'parcheggio parkeerplaats postoj estacionamento'}

_KINDS = {word: kind for kind, words in KINDS.items() for word in words.split()}
_AXES = ('x', 'y')
_NUMBERS = (*_AXES, 'heading', 'height', 'level')

EXACT_M = 0.01
"""A place that is this close to its coordinates is where it was put."""


class PlaceRow(NamedTuple):
    """What a row says. point: [m; map frame]. yaw_deg: the heading of a robot at the place."""

    row: int
    name: str
    kind: PlaceKind
    point: Tuple[float, float]
    yaw_deg: Optional[float] = None
    shelf: Shelf = Shelf()


class PlaceTable(NamedTuple):
    """The valid rows of a table, what is wrong with the others, and notes on how it was read."""

    rows: Tuple[PlaceRow, ...]
    problems: Tuple[Problem, ...]
    remarks: Tuple[str, ...]


class Placed(NamedTuple):
    """A place that a row names; away_m: how far its node lies from where the row says it is."""

    row: int
    name: str
    kind: PlaceKind
    node: str
    away_m: Optional[float]
    yaw_deg: Optional[float] = None
    shelf: Shelf = Shelf()


class NewPlaces(NamedTuple):
    """The places of a table that a site lacks; remarks: what people should know of the others."""

    places: Tuple[Placed, ...]
    problems: Tuple[Problem, ...]
    remarks: Tuple[str, ...]
    without_node: Tuple[PlaceRow, ...] = ()


def read_place_rows(path: str, sheet: str = '', encoding: str = '',
                    levels: Levels = None) -> PlaceTable:
    """Return the places of a table by their coordinates; raises ConfigError for another table."""
    listing = _open(path, sheet, encoding, levels)
    listing.need(*_AXES)
    reader, rows = _Cells(listing, levels), []
    for row, cells in listing.rows():
        name, kind, point, yaw_deg, shelf = reader.read(row, cells)
        if not cells.keys() >= set(_AXES):
            listing.wrong(row, '', 'the location is missing: enter x and y')
        if row not in listing.wrong_fields and kind is not None and point is not None:
            rows.append(PlaceRow(row, name, kind, point, yaw_deg, shelf))
    if not rows and not listing.problems:
        raise ConfigError(listing.idle('place'))
    return PlaceTable(tuple(rows), tuple(listing.problems),
                      (*listing.remarks('a place'), *reader.shelves.remarks))


def read_places(path: str, site: Site, within_m: Optional[float], sheet: str = '',
                encoding: str = '', levels: Levels = None) -> NewPlaces:
    """
    Return what the table in a file adds to a site; ConfigError says why it can't be one of places.

    within_m: farther from its node a place may not lie; with None it stays at its coordinates, and
    is listed as `without_node` if there is none. sheet, encoding: see `read_table`.
    """
    listing = _open(path, sheet, encoding, levels)
    cell_reader = _Cells(listing, levels)
    reader = _Reader(listing, cell_reader, site, within_m)
    found = [one for row, cells in listing.rows() for one in [reader.placed(row, cells)] if one]
    if not (found or reader.without_node or reader.known or listing.problems):
        raise ConfigError(listing.idle('place'))
    remarks = listing.remarks('a place') + cell_reader.shelves.remarks
    if reader.known:
        remarks.append(f'already on the site, unchanged: {reader.known}')
    return NewPlaces(tuple(found), tuple(listing.problems), tuple(remarks),
                     tuple(reader.without_node))


def _open(path: str, sheet: str, encoding: str, levels: Levels) -> Listing:
    listing = Listing(path, PLACES if levels is None else RACK_PLACES, ('name', 'kind'),
                      frozenset(_NUMBERS), sheet, encoding)
    if 'node' not in listing.columns:
        listing.need(*_AXES)
    for axis in _AXES:
        unit = values.other_unit(listing.columns[axis].name) if axis in listing.columns else ''
        if unit:
            raise ConfigError(f'{path}: the column {listing.columns[axis].name!r} is in {unit}, '
                              'but coordinates must be in meters: convert it and put m in the '
                              'header')
    return listing


class _Cells:
    """Reads the cells that need no site."""

    def __init__(self, listing: Listing, levels: Levels):
        self._listing = listing
        self._style = values.style_of(cell for field in _NUMBERS if field in listing.columns
                                      for cell in listing.cells(field))
        self._rows: Dict[str, int] = {}  # name -> its row
        self.shelves = ShelfCells(listing, self._style, levels)

    def read(self, row: int, cells: Dict[str, str]) -> Tuple[
            str, Optional[PlaceKind], Optional[Tuple[float, float]], Optional[float], Shelf]:
        """Return name, kind, position, heading and shelf, and note what is wrong with them."""
        name, kind, point = cells.get('name', ''), self._kind(row, cells), self._point(row, cells)
        if not name:
            self._listing.wrong(row, 'name', 'the cell is empty')
        elif (first := self._rows.setdefault(name, row)) != row:
            self._listing.wrong(row, 'name', f'{name} is also in row {first}')
        has_loads = kind in (PlaceKind.STORAGE, PlaceKind.STATION)
        return (name, kind, point, self._yaw_deg(row, cells),
                self.shelves.read(row, cells) if has_loads else Shelf())

    def _kind(self, row: int, cells: Dict[str, str]) -> Optional[PlaceKind]:
        kind = _KINDS.get(plain(cells.get('kind', '')).replace(' ', ''))
        if kind is None:
            self._listing.wrong(row, 'kind', f'{cells.get("kind", "")!r} is not one of '
                                + ', '.join(kind.name.lower() for kind in PlaceKind))
        return kind

    def _point(self, row: int, cells: Dict[str, str]) -> Optional[Tuple[float, float]]:
        """Return where a row says that its place is [m], None if it does not say that."""
        point: List[float] = []
        for axis in _AXES:
            cell = cells.get(axis)
            unit = values.other_unit(cell.unit) if isinstance(cell, Number) else ''
            if unit:
                self._listing.wrong(row, axis, f'is formatted as {unit}, but coordinates must be '
                                    'in meters: convert it')
            elif axis in cells:
                try:
                    point.append(values.number(cells[axis], self._style))
                except ValueError as error:
                    self._listing.wrong(row, axis, str(error))
        return (point[0], point[1]) if len(point) == 2 else None

    def _yaw_deg(self, row: int, cells: Dict[str, str]) -> Optional[float]:
        if 'heading' not in cells:
            return None
        try:
            yaw = values.number(cells['heading'], self._style)
        except ValueError as error:
            self._listing.wrong(row, 'heading', str(error))
            return None
        is_radians = {'rad', 'radians'} & set(plain(self._listing.columns['heading'].name).split())
        return round(degrees(yaw), 2) if is_radians else yaw


class _Reader:
    """Finds the nodes of rows."""

    def __init__(self, listing: Listing, cells: _Cells, site: Site, within_m: Optional[float]):
        """Know where the nodes are, and what is at them."""
        self._listing, self._site, self._within_m = listing, site, within_m
        self._number = {name: number for number, name in enumerate(site.node_names)}
        self._at: Dict[object, List[Tuple[PlaceKind, Shelf, str]]] = {  # by node, or by point
            node: [(one.kind, one.shelf, f'{one.name!r} of the site')
                   for one in site.places_at(node)] for node in site.points}
        self._cells = cells
        self.known = 0
        self.without_node: List[PlaceRow] = []

    def placed(self, row: int, cells: Dict[str, str]) -> Optional[Placed]:
        """Return the place of a row; None if the site has it, it has no node, or it is wrong."""
        name, kind, point, yaw_deg, shelf = self._cells.read(row, cells)
        node = self._node(row, cells, point)
        if row in self._listing.wrong_fields or kind is None:
            return None
        there = self._site.places.get(name)
        if there is not None and (there.kind, there.node) == (kind, node) and all(
                new in (None, old) for new, old in zip(shelf, there.shelf)):
            self.known += 1
            return None
        self._check_free(row, name, kind, shelf, node, point)
        if row in self._listing.wrong_fields:
            return None
        if node is None:
            self.without_node += (
                [PlaceRow(row, name, kind, point, yaw_deg, shelf)] if point else [])
            return None
        return Placed(row, name, kind, self._site.node_names[node],
                      dist(point, self._site.xy[node]) if point else None, yaw_deg, shelf)

    def _node(self, row: int, cells: Dict[str, str], point: Optional[Tuple[float, float]]
              ) -> Optional[int]:
        """Return the node that a row names, else the nearest one, if it is near enough."""
        name = as_name(cells.get('node', ''))
        if name and name not in self._number:
            self._listing.wrong(row, 'node', f'the site has no node {name!r}'
                                + did_you_mean(name, self._number))
            return None
        if point is None:
            if not name and not cells.keys() >= set(_AXES):
                self._listing.wrong(row, '', 'the location is missing: enter a node, or x and y')
            return self._number.get(name)
        node = self._number[name] if name else self._site.node_near(*point)
        away_m = dist(point, self._site.xy[node])
        if self._within_m is None:
            if name and away_m > EXACT_M:
                self._listing.wrong(row, '', f'its node {name} is {away_m:.2f} m away: give '
                                    'either the node or x and y, or pass --snap')
            return node if away_m <= EXACT_M else None
        if away_m > self._within_m:
            self._listing.wrong(row, '', f'{"its" if name else "the nearest"} node '
                                f'{self._site.node_names[node]} is {away_m:.2f} m away, more than '
                                f'{self._within_m:g} m: correct it, or raise --within')
        return node

    def _check_free(self, row: int, name: str, kind: PlaceKind, shelf: Shelf, node: Optional[int],
                    point: Optional[Tuple[float, float]]) -> None:
        """Note whether the site has another place of this name, or another one at this node."""
        known = self._site.places.get(name)
        if known is not None:
            self._listing.wrong(
                row, 'name', f'the site already has {name} as {known.kind.name.lower()} at node '
                + f'{self._site.node_names[known.node]} {known.shelf}'.strip()
                + ': change it there, or rename this one')
            return
        here = self._at.setdefault(point if node is None else node, [])
        for other_kind, other_shelf, other in here:
            if other_kind != kind or other_shelf.key == shelf.key:
                where = 'its point' if node is None else f'node {self._site.node_names[node]}'
                self._listing.wrong(row, '', f'{where} is already used by {other}: places at one '
                                    'node need the same kind, and different heights or sides')
                return
        here.append((kind, shelf, f'{name!r} of row {row}'))


def columns_of(site: Site) -> Tuple[str, ...]:
    """Return `COLUMNS`, with height and side if a place of the site has one."""
    has_shelves = any(place.shelf != Shelf() for place in site.places.values())
    return (*COLUMNS, 'height', 'side') if has_shelves else COLUMNS


def rows_of(site: Site, places: Iterable[Place]) -> List[List[Cell]]:
    """Return places of a site as rows below `columns_of`, which `read_places` reads back."""
    rows: List[List[Cell]] = [
        [place.name, place.kind.name.lower(),
         *(round(float(part), 3) for part in site.xy[place.node]),
         site.node_names[place.node], '' if place.height_m is None else place.height_m,
         place.side or ''] for place in places]
    width = len(columns_of(site))
    return [row[:width] for row in rows]
