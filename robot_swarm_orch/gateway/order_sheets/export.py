# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes lists of orders, an example to fill in, and other tables as CSV or XLSX."""

from typing import List, Sequence, Union

from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.orders import OrderStatus
from robot_swarm_orch.integrations.sheets.orders import local_cell
from robot_swarm_orch.integrations.sheets.writing import Cell, table_bytes

COLUMNS = ('order', 'kind', 'from', 'to', 'load', 'priority', 'deadline', 'group', 'state',
           'minutes late', 'done by', 'submitted by', 'submitted at', 'ended at', 'why')


def export(file_type: str, orders: Sequence[Union[OrderStatus, str]], now_s: float) -> bytes:
    """Return a file with a row for each order; a string is the id of one that is forgotten."""
    return table_bytes(f'.{file_type}', COLUMNS, (
        _padded([one, *[None] * 7, 'unknown']) if isinstance(one, str) else _row(one, now_s)
        for one in orders))


def table(file_type: str, titles: Sequence[str], rows: Sequence[Sequence[Cell]]) -> bytes:
    """Return a file with any table, such as a report."""
    return table_bytes(f'.{file_type}', titles, rows)


def _padded(row: List[Cell]) -> List[Cell]:
    return row + [None] * (len(COLUMNS) - len(row))


def _row(status: OrderStatus, now_s: float) -> List[Cell]:
    facts, state = status.facts, status.state.name.lower()
    if facts is None:
        return _padded([status.order_id, *[None] * 4, status.priority,
                        local_cell(status.deadline_s), None, state, None, status.robot])
    late_s = (facts.ended_s or now_s) - status.deadline_s if status.deadline_s else 0.0
    return [status.order_id, facts.kind.name.lower(), facts.pick, facts.drop, facts.load_id,
            status.priority, local_cell(status.deadline_s), facts.group, state,
            round(late_s / 60.0, 1) if late_s > 0.0 else None, status.robot, facts.client,
            local_cell(round(facts.accepted_s)), local_cell(round(facts.ended_s)),
            words_of(status.reason)]


def example(file_type: str, places: Sequence[str]) -> bytes:
    """Return a file with the usual columns and one order, between two of some places."""
    rows: List[List[Cell]] = []
    if len(places) > 1:
        rows.append([places[0], places[-1], 'pallet 1', 'normal', None, None])
    return table_bytes(f'.{file_type}', ('From', 'To', 'Load', 'Priority', 'Deadline', 'Group'),
                       rows)
