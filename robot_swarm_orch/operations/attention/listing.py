# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Makes the list of what needs a person."""

from dataclasses import replace
from typing import Dict, Iterable, List, Optional

from robot_swarm_orch.domain.alarm_text import area_in
from robot_swarm_orch.domain.needs import LISTED_MAX, Needs, OrderGroup, OTHERS
from robot_swarm_orch.domain.order_reasons import Bar, BY_ALARM, NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.operations.attention import fleet_rows, order_rows, robot_rows
from robot_swarm_orch.operations.attention.row import (
    ALARM, CRITICAL, DEVICE, Row, STOCK_DIFFERENCE, STOP)
from robot_swarm_orch.operations.insight.group import leader_of, offline_voters
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.upkeep.finding import Finding
from robot_swarm_orch.operations.upkeep.findings import check

_FAILED = (Bar.LOST, Bar.OFFLINE, Bar.NEVER_CONNECTED, Bar.NOT_ENROLLED, Bar.NOT_READY,
           Bar.STRAY_LOAD)


def rows_of(picture: Picture, findings: Iterable[Finding] = (),
            offline_coordinators: Iterable[str] = ()) -> List[Row]:
    """
    Return what needs a person now, critical rows first. findings: those of the upkeep check.

    Orders that wait for what has a row of its own, such as an offline robot, are added to it.
    """
    needs = picture.needs or Needs()
    rows = [*fleet_rows.of_stops(picture.stops),
            *(fleet_rows.of_view(picture.view) if picture.view else ()),
            *robot_rows.of_robots(picture), *robot_rows.of_confirmations(picture),
            *robot_rows.of_stalls(picture),
            *(fleet_rows.of_device(*device) for device in needs.devices),
            *(fleet_rows.of_internal_error(*error) for error in picture.internal_errors),
            *map(fleet_rows.of_offline_coordinator, offline_coordinators),
            *map(fleet_rows.of_upkeep, findings)]
    causes = _causes_among(rows)
    for group in needs.blocked:
        number = _cause_of(group, causes)
        if number is not None:
            rows[number] = _holding_up(rows[number], group)
        elif group.reason:
            rows.append(order_rows.of_blocked(picture, group))
    rows += map(order_rows.of_failed, needs.failed)
    return sorted(rows, key=lambda row: row.severity != CRITICAL)


def rows_heard(picture: Picture) -> List[Row]:
    """Return the list from the picture of a listener that hears all diagnostics."""
    leader = leader_of(dict(picture.members))
    rows = rows_of(picture, check(picture.upkeep), offline_voters(leader) if leader else ())
    return rows if picture.lease or picture.is_paused else [fleet_rows.QUORUM_LOST, *rows]


def _causes_among(rows: List[Row]) -> Dict[str, int]:
    """Return the number of the first row about each thing that orders may wait for."""
    causes: Dict[str, int] = {}
    for number, row in enumerate(rows):
        names = [f'robot {robot}' for robot in row.robots]
        if row.kind == ALARM:
            names.append(f'alarm {area_in(row.text)}')
        elif row.kind == DEVICE:
            names.append(f'device {row.subject.name}')
        elif row.kind == STOCK_DIFFERENCE:
            names += [f'order {order}' for order in row.orders]
        elif row.kind == STOP and not row.robots:
            names.append(row.kind)
        for name in names:
            causes.setdefault(name, number)
    return causes


def _cause_of(group: OrderGroup, causes: Dict[str, int]) -> Optional[int]:
    """Return the number of the row that some orders wait for, None if they need their own."""
    if group.key == OTHERS:
        return None
    why, names = OrderReason.read(group.reason), [f'order {group.orders[0]}']
    if not why or why.code in NEEDS_RECOVERY:
        names = [f'robot {robot}' for robot in group.robots[:1]]
    elif why.code in BY_ALARM:
        names.append(f'alarm {why.args["area"]}')
    elif 'device' in why.args or why.code is OrderReason.CHARGER_DEAD:
        names.append(f'device {why.args.get("device") or why.args["place"]}')
    elif why.code is OrderReason.NO_ROBOT and all(bar.code in _FAILED for bar in why.args['bars']):
        names += [f'robot {robot}' for robot in group.robots] or [
            name for name in causes if name.startswith('robot ')]
    if why.part(Bar.STOPPED):
        names += [STOP, *(f'robot {robot}' for robot in group.robots[:1])]
    if why.part(Bar.ALARM):
        names += [name for name in causes if name.startswith('alarm ')]
    return next((causes[name] for name in names if name in causes), None)


def _holding_up(row: Row, group: OrderGroup) -> Row:
    """Return a row with further orders."""
    twice = len(set(row.orders).intersection(group.orders))
    return replace(row, orders=tuple(dict.fromkeys((*row.orders, *group.orders)))[:LISTED_MAX],
                   order_count=row.order_count + group.count - twice)
