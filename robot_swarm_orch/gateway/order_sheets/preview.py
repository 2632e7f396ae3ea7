# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns an uploaded spreadsheet into request bodies, and finds what the fleet would reject."""

from dataclasses import replace
from datetime import datetime
from functools import lru_cache
import json
from typing import Callable, Dict, List, Optional, Sequence, Set, Tuple

from pydantic import ValidationError
from robot_swarm_orch.coordinator.intake import why_refused
from robot_swarm_orch.domain.error_codes import faults_of
from robot_swarm_orch.domain.orders import content_digest, Order
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.schemas.given import words_of
from robot_swarm_orch.gateway.schemas.order_requests import GivenOrder
from robot_swarm_orch.integrations.sheets.file_options import OptionHint
from robot_swarm_orch.integrations.sheets.listing import PROBLEMS_MAX
from robot_swarm_orch.integrations.sheets.orders import read_orders, Settings
from robot_swarm_orch.network.client.http_json import write_order
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import did_you_mean, meant

_ERRORS_MAX = 25  # of one row: more than it has columns
_COLUMNS = {'order_id': 'order', 'pick': 'from', 'drop': 'to', 'load_id': 'load',
            'load_mass_kg': 'mass', 'legs': 'step'}


def for_page(message: str) -> str:
    """Return a message without options of the command line."""
    return OptionHint.read(message).operator_text


def preview(name: str, data: bytes, site: Site, robots: Optional[Sequence[str]], now_s: float,
            settings: Tuple[str, str, Optional[bool], str]) -> bytes:
    """
    Return JSON of `rows` and `notes`; ConfigError if the file is no table of orders.

    A row has its number, `errors`, and if it could be read its `order` and that one's `content`
    digest. What depends on the orders that exist already is left to the caller.
    """
    try:
        found = read_orders(name, datetime.fromtimestamp(now_s), Settings(*settings), data)
    except ConfigError as error:
        raise ConfigError(for_page(error.args[0])) from error
    rows: Dict[int, Document] = {}
    for row, column, words in found.problems:
        rows.setdefault(row, {'row': row, 'errors': []})['errors'].append(
            {'column': column, 'detail': for_page(words)})
    notes, wrong = list(found.remarks), len(rows)
    place = _place_finder(site)
    for row, order in sorted((*found.orders, *found.incomplete), key=lambda one: one.row):
        if wrong >= PROBLEMS_MAX:  # suggestions for unknown names are slow
            notes.append(f'orders from row {row} on were not checked: fix the other errors first')
            break
        order = replace(order, pick=place(order.pick), drop=place(order.drop), legs=tuple(
            replace(leg, pick=place(leg.pick), drop=place(leg.drop)) for leg in order.legs))
        if row not in rows:
            rows[row] = {'row': row, **_checked(order, site, robots)}
            wrong += bool(rows[row]['errors'])
            for one in rows[row]['errors']:
                one['detail'] = found.with_rows(row, one['detail'])
        elif 0.0 < order.deadline_s <= now_s:
            rows[row]['errors'].append(_error('deadline', 'is in the past'))
        if errors := rows[row]['errors']:
            errors += _unknown_names(order, site, robots, {one['column'] for one in errors})
    return json.dumps({
        'rows': [rows[row] for row in sorted(rows)], 'notes': [for_page(note) for note in notes],
        'has_ids': found.has_ids, 'operator_notes': [  # the page offers new ids by itself
            for_page(note) for note in notes if OptionHint.read(note).code is not OptionHint.IDS]
    }).encode()


def _place_finder(site: Site) -> Callable[[str], str]:
    """Return a function that turns `Station 5` into `station_05`; a bare number stays as it is."""
    known = dict.fromkeys((*site.places, *site.place_groups))

    @lru_cache(maxsize=None)
    def place(name: str) -> str:
        if name in known or not any(map(str.isalpha, name)):
            return name
        return meant(name, known) or name
    return place


def _checked(order: Order, site: Site, robots: Optional[Sequence[str]]) -> Document:
    body = {name: value for name, value in write_order(order).items() if value}
    body['priority'] = order.priority
    try:
        submitted = GivenOrder.model_validate(body).value(order.order_id, '', '')
    except ValidationError as error:
        return {'order': body, 'errors': [
            _error(str(one['loc'][0]) if one['loc'] else '', words_of(dict(one)))
            for one in error.errors()[:_ERRORS_MAX]]}
    reason = why_refused(submitted, site, robots)
    return {'order': body, 'content': str(content_digest(submitted)), 'errors': [
        _error(where, words) for words, where in (faults_of(reason) if reason else ())]}


def _unknown_names(order: Order, site: Site, robots: Optional[Sequence[str]],
                   reported: Set[str]) -> List[Document]:
    """Return the unknown names of a row, which the fleet checks only if all else is valid."""
    places = {**site.places, **site.place_groups}
    return [_error(column, f'unknown {what} {name!r}' + did_you_mean(name, known))
            for column, what, names, known in (
                ('from', 'place', [order.pick], places), ('to', 'place', [order.drop], places),
                ('alternates', 'place', order.alternates, places),
                ('places', 'place', order.places, places),
                ('robot', 'robot', [order.robot], robots))
            if known is not None and column not in reported
            for name in [one for one in names if one and one not in known][:3]]


def _error(where: str, words: str) -> Document:
    field = where.partition('/')[0]
    return {'column': _COLUMNS.get(field, field.replace('_', ' ')), 'detail': words}
