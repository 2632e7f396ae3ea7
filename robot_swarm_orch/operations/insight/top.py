# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The table of `swarm top`: who leads, how the work goes, and each robot, trouble first."""

from dataclasses import dataclass
from math import isnan
from typing import List, Sequence, Tuple

from robot_swarm_orch.domain.alarm_text import areas_of, NO_ESCAPE_ROUTES
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.causes import Cause, cause_of
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.stalls import stall_cause, stalls_in
from robot_swarm_orch.types import Mode, Report

# What is told first: what needs a person, then what keeps robots from their work, then the rest.
_RANK = {row.name: rank for rank, row in enumerate(Why.codes())}
_WORK = _RANK['payload']


@dataclass(frozen=True)
class Row:
    """One robot's line."""

    robot: str
    mode: str
    place: str
    order: str
    battery: str
    says: str
    kind: str
    waited_s: float = 0.0

    @property
    def is_trouble(self) -> bool:
        """Return whether something keeps the robot from its work."""
        return _RANK.get(self.kind, 0) < _WORK


def rows(picture: Picture) -> List[Row]:
    """Return a row for each robot, trouble first, those that wait longest before the others."""
    stalls = {robot: stall for stall in stalls_in(picture.waits) for robot in stall.robots}
    return sorted((_row(picture, robot, stalls.get(robot)) for robot in picture.robots()),
                  key=lambda row: (_RANK.get(row.kind, 0), -row.waited_s, row.robot))


def _row(picture, robot, stall):
    report, cause = picture.reports.get(robot), cause_of(picture, robot)
    if stall is not None and not cause.remedy:
        cause = stall_cause(picture, stall, robot)
    wait = picture.waits.get(robot)
    waited_s = wait.waited_s if wait is not None and cause.kind.startswith('node_') else 0.0
    says = _says(cause) + (f' ({waited_s:.0f} s)' if waited_s >= 1.0 else '')
    if report is None:
        mode = picture.mode_in_view(robot)
        last = picture.last_place(robot)
        return Row(robot, '-' if mode is None else Mode(mode).name.lower(),
                   '-' if last is None else picture.place(last.node)
                   or f'{last.x_m:.1f} {last.y_m:.1f}', '', '-', says, cause.kind)
    return Row(robot, report.mode.name.lower(), _place(picture, report), report.order_id,
               _battery(report), says, cause.kind, waited_s)


def _battery(report: Report) -> str:
    if isnan(report.battery):
        return '-'
    return f'{"~" if "battery" in report.estimated else ""}{100.0 * report.battery:.0f} %'


def _says(cause: Cause) -> str:
    """Return a cause in few words."""
    text = cause.text
    for start in ('is stopped: ', 'is ', 'has been '):
        if text.startswith(start):
            return text[len(start):]
    return text


def _place(picture, report: Report) -> str:
    """Return where a robot is: the place, or its point [m]."""
    node = report.held[0] if len(report.held) == 1 else -1
    place = picture.own_place(report.robot, node) or picture.place(node)
    return place or f'{report.pose.x_m:.1f} {report.pose.y_m:.1f}'


def worth_a_word(picture: Picture, most: int = 12) -> Tuple[str, ...]:
    """Return the robots in trouble whose limiter could tell more than their report does."""
    return tuple(row.robot for row in rows(picture)[:most]
                 if row.is_trouble and not row.kind.startswith('node_'))


def headline(picture: Picture) -> str:
    """Return the fleet in a line: who leads, the work, the crew, the cores."""
    view, lease = picture.view, picture.lease
    parts = [f'site {picture.site_id}']
    if picture.is_paused:
        parts.append(f'SIMULATION PAUSED ({picture.command("sim", "resume")})')
    elif picture.simulation is not None:
        parts.append(f'simulation at {picture.simulation.real_time_factor:.2f}x')
    if lease is not None:
        parts.append(f'leader {lease.leader_id}, term {lease.term}')
    elif not picture.is_paused:
        parts.append('NO LEADER')
    if view is not None:
        if view.emergency_stop:
            parts.append('EMERGENCY STOP')
        if view.alarm:
            alarm = ' in '.join(filter(None, ('ALARM', ', '.join(sorted(areas_of(view.alarms))))))
            parts.append(f'{alarm}, {NO_ESCAPE_ROUTES}' if view.no_escape_routes else
                         f'{alarm}, {len(view.in_escape_routes)} robots in escape routes')
        parts.append(f'orders: {view.orders_waiting} waiting, {view.orders_open} in progress, '
                     f'{view.orders_done} done')
    if picture.processes:
        cores, count = sum(process.cores for process in picture.processes.values()), len(
            picture.processes)
        parts.append(f'{cores:.2f} cores in {count} process{"es" if count > 1 else ""}')
    return '  |  '.join(parts)


def _attention(needed: Sequence[object], height: int) -> List[str]:
    """Return the lines of what needs a person; they take half of a screen at most."""
    room = max(1, height // 2 - 4) if height else len(needed)
    more = [f'  ... and {len(needed) - room} more'] * (len(needed) > room)
    return [f'Needs a person ({len(needed)}):', *(f'  {row}' for row in needed[:room]), *more,
            ''] if needed else []


def page(picture: Picture, width: int = 120, height: int = 0,
         needed: Sequence[object] = ()) -> Tuple[str, ...]:
    """
    Return the whole page as lines of at most `width`; `height` 0: as many as there are.

    needed: the rows of what needs a person (`operations/attention`).
    """
    table = rows(picture)
    count = sum(row.is_trouble for row in table)
    name = max([6, *(len(row.robot) for row in table)]) + 2
    place = max([5, *(len(row.place) for row in table)]) + 2
    order = min(18, max([5, *(len(row.order) for row in table)])) + 2
    out = [headline(picture), f'{len(table)} robots, {count} unable to work', '',
           *_attention(needed, height),
           f'{"robot":{name}}{"mode":11}{"place":{place}}{"order":{order}}{"battery":9}why']
    out += [f'{row.robot:{name}}{row.mode:11}{row.place:{place}}'
            f'{row.order[:order - 2]:{order}}{row.battery:9}{row.says}' for row in table]
    if height and len(out) > height:
        hidden = len(out) - height + 1
        out = out[:height - 1] + [f'... and {hidden} more']
    return tuple(line[:width] for line in out)


def to_plain(picture: Picture) -> dict:
    """Return the table as values for JSON."""
    view, lease = picture.view, picture.lease
    return {
        'site': picture.site_id, 'leader': lease.leader_id if lease else None,
        'term': lease.term if lease else None,
        'simulation_paused': picture.is_paused,
        'orders': None if view is None else {
            'waiting': view.orders_waiting, 'open': view.orders_open, 'done': view.orders_done},
        'cores': {name: round(process.cores, 3) for name, process in picture.processes.items()},
        'robots': [{'robot': row.robot, 'mode': row.mode, 'place': row.place,
                    'order': row.order, 'battery': row.battery, 'kind': row.kind,
                    'why': row.says} for row in rows(picture)]}
