# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts table rows to orders, and reports invalid cells."""

from dataclasses import asdict, replace
from datetime import datetime, time
from functools import partial
import re
from typing import (
    Any, Callable, Dict, Iterable, List, Mapping, NamedTuple, Optional, Sequence, Tuple)
from zlib import crc32

from robot_swarm_orch.domain.action_parameters import pairs_text, read_pairs, Work
from robot_swarm_orch.domain.confirmations import confirm_of
from robot_swarm_orch.domain.error_codes import ALSO
from robot_swarm_orch.domain.order_reasons import FieldError
from robot_swarm_orch.domain.orders import Leg, LEGS_MAX, Order, OrderKind
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets import values
from robot_swarm_orch.integrations.sheets.cells import Number, plain
from robot_swarm_orch.integrations.sheets.columns import notes_in
from robot_swarm_orch.integrations.sheets.file_options import OptionHint
from robot_swarm_orch.integrations.sheets.listing import Listing, Problem
from robot_swarm_orch.integrations.sheets.names import ORDERS
from robot_swarm_orch.integrations.sheets.time_zones import is_unique, zone_in
from robot_swarm_orch.integrations.sheets.writing import Cell
from robot_swarm_orch.util.error_messages import explained

COLUMNS = ('order', 'kind', 'from', 'to', 'priority', 'deadline', 'load', 'mass', 'robot', 'tools',
           'alternates', 'places', 'group', 'after', 'not before', 'appointment',
           'repeat', 'action', 'repeatable', 'parameters', 'pick parameters', 'drop parameters',
           'confirm', 'step')
"""What the columns of a table of orders are called when it is written."""

_ID = re.compile(r'[A-Za-z0-9_.-]{1,56}').fullmatch
_STEM_MAX = 44  # with the number of a row behind it, an id still has at most 56
_LATEST_S = 2 ** 31  # ROS times end in 2038
_MOMENTS = {'deadline': values.DAYS_END, 'not before': time(), 'appointment': None}
_TELLING = {'kind', 'from', 'to', 'places'}  # a row without any of them is no order
_PARAMETERS = ('parameters', 'pick parameters', 'drop parameters')
# The columns that hold for a whole sequence, and their fields.
_OF_ORDER = {'priority': 'priority', 'deadline': 'deadline_s', 'mass': 'load_mass_kg',
             'robot': 'robot', 'tools': 'tools', 'group': 'group', 'after': 'after',
             'not before': 'not_before_s', 'appointment': 'appointment_s', 'repeat': 'repeat'}
_NUMBERS = frozenset({'priority', 'mass', *_MOMENTS})
_LISTS = frozenset({'to', 'tools', 'alternates', 'places', 'after'})  # an inspection's `to`
_NOT_KG = re.compile(r'\b(?:m?g|gram(?:me?)?s?|t|to|tons?|tonnes?|tonnen|oz|lbs?|pounds?)\b'
                     ).search
_PARTS = re.compile(r'[;\n]')


class Listed(NamedTuple):
    """An order and the row that it stands in."""

    row: int
    order: Order


class _Row(NamedTuple):
    """A row as it was read; order: None if it has none."""

    row: int
    cells: Dict[str, str]
    order: Optional[Order]


class Understood(NamedTuple):
    """What a table says; remarks: what people should know before they agree."""

    orders: Tuple[Listed, ...]
    problems: Tuple[Problem, ...]
    remarks: Tuple[str, ...]
    has_ids: bool = True  # false: they are made of the file name and row
    incomplete: Tuple[Listed, ...] = ()  # what could be read of the rows with problems
    leg_rows: Mapping[int, Sequence[int]] = {}  # the row of a sequence -> the row of each leg

    def with_rows(self, row: int, words: str) -> str:
        """Return the fleet's rejection of the order in a row, with rows in place of legs."""
        rows = dict(enumerate(self.leg_rows.get(row, ())))
        return ALSO.join(f'step in row {rows[error.args["leg"]]}: {error.operator_text}'
                         if error.args.get('leg') in rows else error
                         for error in map(FieldError.read, words.split(ALSO)))


class Settings(NamedTuple):
    """
    What people say of a file that it does not say itself.

    sheet: its name. encoding: of a CSV file, as Python calls it. day_first: how dates such as
    03/04/2026 are meant. ids: how ids begin that the file lacks; '': like its name.
    """

    sheet: str = ''
    encoding: str = ''
    day_first: Optional[bool] = None
    ids: str = ''


def read_orders(path: str, now: datetime, settings: Settings = Settings(),
                data: Optional[bytes] = None) -> Understood:
    """
    Return the orders in a file; ConfigError says why it can't be one of orders.

    now: local time, of whose day a deadline is that has none. data: see `reading.read_table`.
    """
    listing = Listing(path, ORDERS, (), _NUMBERS, settings.sheet, settings.encoding, _LISTS, data)
    if 'kind' not in listing.columns:
        listing.need('load' if 'load' in listing.columns else 'from', 'to')
    stem = settings.ids or _id_of(path)
    found = _Reader(path, listing, now, settings.day_first, stem).understood()
    if not found.orders and not found.problems:
        raise ConfigError(listing.idle('order'))
    return found


def _id_of(path: str) -> str:
    """Return the name of a file as ids may begin; what had to be changed is told apart."""
    name = re.split(r'[/\\]', path)[-1].rpartition('.')[0] or path
    stem = re.sub('[^A-Za-z0-9_-]+', '-', name).strip('-')[:_STEM_MAX - 5]
    return stem if stem == name else f'{stem}-{crc32(name.encode()) & 0xffff:04x}'.lstrip('-')


class _Reader:
    """Makes orders of a listing."""

    def __init__(self, file: str, listing: Listing, now: datetime, day_first: Optional[bool],
                 stem: str):
        """Find out how the columns write dates and numbers."""
        self._listing, self._now, self._stem = listing, now, stem
        self._columns, self._wrong = listing.columns, listing.wrong
        mass = self._columns.get('mass')
        unit = _NOT_KG(plain(mass.name)) if mass else None
        if mass and unit:
            raise ConfigError(f'{file}: the column {mass.name!r} is in {unit[0]}, but masses must '
                              'be in kg: convert it and put kg in the header')
        self._styles: Dict[str, values.Style] = {
            field: values.style_of(listing.cells(field))
            for field in ('mass', *_MOMENTS) if field in self._columns}
        if day_first is not None:
            self._styles.update(dict.fromkeys(_MOMENTS, values.Style(day_first)))
        for field in _MOMENTS.keys() & self._columns.keys():
            name = self._columns[field].name
            with explained(f'{file}: the column {name!r}', ValueError):
                self._styles[field] = self._styles[field]._replace(zone=zone_in(name))
        readers: Dict[str, Callable[[str], Any]] = {
            'kind': values.kind, 'priority': values.priority, 'repeatable': values.yes,
            **dict.fromkeys(_PARAMETERS, read_pairs),
            'mass': self._mass_kg, 'confirm': lambda cell: confirm_of(dict(read_pairs(cell))),
            **{field: partial(self._moment_s, field) for field in _MOMENTS}}
        self._readers = {field: readers[field] for field in readers if field in self._columns}
        self._seen: Dict[str, int] = {}  # order id -> its row
        self._leg_rows: Dict[int, List[int]] = {}

    def understood(self) -> Understood:
        """Return the orders of all rows."""
        orders: List[Listed] = []
        incomplete: List[Listed] = []
        steps: Dict[object, List[_Row]] = {}  # the rows of each order
        for row, cells in self._listing.rows():
            steps.setdefault('step' in self._columns and cells.get('order') or row, []).append(
                _Row(row, cells, self._order(row, cells)))
        self._reject_next_to_unknown_steps(steps)
        for rows in steps.values():
            row, order = rows[0].row, self._sequence(rows) if rows[1:] else rows[0].order
            if order is not None:
                is_wrong = row in self._listing.wrong_fields
                (incomplete if is_wrong else orders).append(Listed(row, order))
        return Understood(tuple(orders), tuple(self._listing.problems),
                          (*self._remarks([item.order for item in orders]),
                           *self._remarks_on_steps(steps.values())),
                          'order' in self._columns, tuple(incomplete), self._leg_rows)

    def _reject_next_to_unknown_steps(self, steps: Mapping[object, Sequence[_Row]]) -> None:
        """Reject the orders to which a wrong row without a readable id may belong."""
        named = [rows for key, rows in steps.items() if isinstance(key, str)]
        unknown = self._listing.wrong_fields.keys() - {one.row for rows in named for one in rows}
        for rows in named:
            near = [row for one in rows if 'step' in one.cells
                    for row in (one.row - 1, one.row + 1) if row in unknown]
            if near:
                self._wrong(rows[0].row, '', f'row {near[0]} has an error, and may be a step of '
                            'this order')

    def _remarks_on_steps(self, orders: Iterable[Sequence[_Row]]) -> List[str]:
        """Return a remark if an order begins at a later step than others, as after a typo."""
        starts = [min(numbered) for rows in orders if (numbered := [
            (step, one.row) for one in rows if (step := _step_in(one.cells)) is not None])]
        lowest = max(1, min(starts, default=(1, 0))[0])
        return [f'row {row} begins an order with step {step}: the steps of a sequence need the '
                'same id in the column `order`' for step, row in starts
                if step > lowest and row not in self._listing.wrong_fields][:1]

    def _sequence(self, rows: Sequence[_Row]) -> Order:
        """Return the order whose steps are in these rows; an error in one is one of the first."""
        legs: Dict[int, Tuple[int, Leg]] = {}
        given: Dict[str, Any] = {}
        for row, cells, order in rows:
            step = _step_in(cells)
            if step is None or step in legs:
                self._wrong(row, 'step', f'{cells["order"]} is in several rows, so each needs a '
                            'whole number of its own here')
            elif order is not None:
                legs[step] = row, Leg(*(getattr(order, name) for name in Leg.__match_args__))
            for column, name in _OF_ORDER.items() if order is not None else ():
                value = getattr(order, name)
                if column in cells and given.setdefault(name, value) != value:
                    self._wrong(row, column, 'differs from an earlier step, but holds for the '
                                'whole order: give it once')
        first, wrong = rows[0], [one.row for one in rows if one.row in self._listing.wrong_fields]
        if len(rows) > LEGS_MAX:
            self._wrong(first.row, 'step', f'the order has more than {LEGS_MAX} steps: split it')
        elif wrong and wrong[0] != first.row:
            self._wrong(first.row, '', f'its step in row {wrong[0]} has an error')
        self._leg_rows[first.row] = [legs[step][0] for step in sorted(legs)]
        return Order(first.cells['order'], '', OrderKind.SEQUENCE, '', '',
                     legs=tuple(legs[step][1] for step in sorted(legs)), **given)

    def _order(self, row: int, cells: Dict[str, str]) -> Optional[Order]:
        """Return the order of a row, without the cells that are wrong; None if it has none."""
        wrong = self._listing.wrong_fields
        if _TELLING.isdisjoint((*cells, *wrong.get(row, ()))):
            self._wrong(row, '', f'the row has {next(iter(cells.values()))!r} but no destination: '
                        'complete the row, or delete it')
            return None
        read, order_id = self._read(row, cells), self._id_in(row, cells)
        kind = read.get('kind', OrderKind.MOVE)
        if 'kind' not in wrong.get(row, ()):
            self._check_places(row, kind, cells)
        drop, places = cells.get('to', ''), _parts(cells.get('places', ''))
        if kind == OrderKind.INSPECT:
            drop, places = '', _parts(drop) + places
        return Order(
            order_id, '', kind, cells.get('from', ''), drop, cells.get('load', ''),
            read.get('priority', 100), read.get('deadline', 0.0),
            _parts(cells.get('alternates', '')), places, robot=cells.get('robot', ''),
            load_mass_kg=read.get('mass', 0.0), tools=_parts(cells.get('tools', '')),
            group=cells.get('group', ''), after=_parts(cells.get('after', '')),
            not_before_s=read.get('not before', 0.0), appointment_s=read.get('appointment', 0.0),
            repeat=cells.get('repeat', ''), work=Work(
                cells.get('action', ''), read.get('repeatable', False),
                read.get('parameters', ()), read.get('pick parameters', ()),
                read.get('drop parameters', ()), read.get('confirm')))

    def _read(self, row: int, cells: Dict[str, str]) -> Dict[str, Any]:
        """Return the values of cells that are no names, without those that are wrong."""
        read = {}
        for field, value_of in self._readers.items():
            if field in cells:
                try:
                    read[field] = value_of(cells[field])
                except ValueError as error:
                    self._wrong(row, field, str(error))
        return read

    def _check_places(self, row: int, kind: OrderKind, cells: Dict[str, str]) -> None:
        """Find out whether the row says where to go."""
        needs = {OrderKind.MOVE: ('from', 'to'), OrderKind.GO: ('to',), OrderKind.PARK: ('to',),
                 OrderKind.ACT: ('to', 'action')}
        named = f'{"an" if kind.name[0] in "AI" else "a"} {kind.name.lower()}'
        missing = [field for field in needs.get(kind, ()) if field not in cells
                   and not (field == 'from' and 'load' in cells)]
        if kind == OrderKind.INSPECT and not cells.keys() & {'places', 'to'}:
            missing = ['places']
        for field in missing:
            self._wrong(row, field, f'the cell is empty, but {named} order requires it'
                        if field in self._columns else
                        f'{named} order requires a column {field!r}')
        if kind != OrderKind.MOVE and 'from' in cells:
            self._wrong(row, 'from', f'not allowed for {named} order: change the kind to move, or '
                        'empty the cell')

    def _id_in(self, row: int, cells: Dict[str, str]) -> str:
        """Return the id of a row's order: its own, or one made of the file's name and the row."""
        if 'order' not in self._columns:
            return f'{self._stem}-{row}'
        order_id = cells.get('order', '')
        first = self._seen.setdefault(order_id, row)
        if not order_id:
            self._wrong(row, 'order', 'the cell is empty, though other orders have an id')
        elif not _ID(order_id):
            like = re.sub('[^A-Za-z0-9_.-]+', '-', order_id).strip('-')[:56]
            self._wrong(row, 'order', f'{order_id!r} must be 1 to 56 characters from A-Z a-z 0-9 '
                        '_ . -'
                        + f', such as {like}' * bool(like))
        elif first != row and 'step' not in self._columns:
            self._wrong(row, 'order', f'{order_id} is also in row {first}')
        return order_id

    def _mass_kg(self, cell: str) -> float:
        unit = _NOT_KG(plain(cell.unit)) if isinstance(cell, Number) else None
        if unit:
            raise ValueError(f'is formatted as {unit[0]}, but masses must be in kg: convert it')
        return values.number(cell, self._styles['mass'])

    def _moment_s(self, field: str, cell: str) -> float:
        moment = values.moment(cell, self._styles[field], self._now, _MOMENTS[field])
        try:
            moment_s = moment.timestamp()
        except (OverflowError, OSError, ValueError):
            moment_s = -1.0
        if not 0.0 < moment_s < _LATEST_S:
            raise ValueError(f'{cell!r} must be between 1970 and 2038')
        return round(moment_s, 3)

    def _remarks(self, orders: Sequence[Order]) -> List[str]:
        """Return what people should know of how the rows were read."""
        remarks = self._listing.remarks('an order')
        if orders and 'order' not in self._columns:
            remarks.append(OptionHint.IDS(first=orders[0].order_id))
        for field in _MOMENTS:
            column = self._columns.get(field)
            zone = self._styles[field].zone if column else None
            if column and (zone or notes_in(column.name)):
                remarks.append(f'{column.name!r} is read in ' + (
                    f'{zone}, and shown in local time' if zone else 'local time'))
        if orders and 'priority' in self._columns and max(
                order.priority for order in orders) < 10:
            remarks.append('priorities range from 0 to 255; higher goes first')
        return remarks


def _step_in(cells: Mapping[str, str]) -> Optional[int]:
    """Return the number of a row's step, also if it is written as 2.0 or 2., else None."""
    found = re.fullmatch('([0-9]{1,9})(?:[.,]0{0,2})?', cells.get('step', ''))
    return int(found[1]) if found else None


def _parts(cell: str) -> Tuple[str, ...]:
    """Return the names in a cell, between semicolons or on lines of their own."""
    return () if not cell else tuple(filter(None, map(str.strip, _PARTS.split(cell))))


def rows_of(orders: Iterable[Order]) -> List[List[Cell]]:
    """
    Return orders as rows below `COLUMNS`, from which `read_orders` makes the same orders.

    A sequence has a row for each leg.
    """
    rows = []
    for order in orders:
        legs = order.legs if order.kind == OrderKind.SEQUENCE else ()
        rows += [_cells(replace(order, **vars(leg)), step)
                 for step, leg in enumerate(legs, 1)] or [_cells(order, None)]
    return rows


def _cells(order: Order, step: Optional[int]) -> List[Cell]:
    return [order.order_id, order.kind.name.lower(), order.pick, order.drop, order.priority,
            local_cell(order.deadline_s), order.load_id, order.load_mass_kg or None, order.robot,
            '; '.join(order.tools), '; '.join(order.alternates), '; '.join(order.places),
            order.group, '; '.join(order.after), local_cell(order.not_before_s),
            local_cell(order.appointment_s), order.repeat, order.work.action,
            'yes' if order.work.repeatable else '',
            *(pairs_text(getattr(order.work, field.replace(' ', '_'))) for field in _PARAMETERS),
            pairs_text(tuple(asdict(order.work.confirm).items())) if order.work.confirm else '',
            step]


def local_cell(time_s: float) -> Cell:
    """Return a local time; as text with its offset where that alone would be ambiguous."""
    if not time_s:
        return None
    local = datetime.fromtimestamp(time_s)
    return local if is_unique(local) else local.astimezone().isoformat(' ')
