# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm leader` and `swarm robots`."""

from contextlib import suppress

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.verbs.stop_verbs import send_stop  # noqa: F401 - released name
from robot_swarm_orch.domain.alarm_text import areas_of
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.network.client.port import ListOrders, NoConsensus
from robot_swarm_orch.network.client.simulation import PAUSED
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.nodes.client.fleet_site import site_with
from robot_swarm_orch.nodes.client.probing import robot_reports
from robot_swarm_orch.operations.insight.picture import in_words
from robot_swarm_orch.types import Mode, OrderState

# Robots that are not enrolled have reported within this time [s].
STRANGERS_S = 0.5
STOP_HEARING_S = 1.0  # unused; kept for programs written against release 0.1
_MAY_WAIT = (OrderState.ASSIGNED, OrderState.CARRYING, OrderState.WORKING)
_PAGE = 500


def show_leader(client: FleetClient, options) -> int:
    """Print who leads."""
    view = client.view(options.timeout)
    facts = {'leader': view.leader_id, 'term': view.term, 'commit_index': view.commit_index,
             'coordinators': list(view.coordinators), 'emergency_stop': view.emergency_stop,
             'alarm': view.alarm}
    return show(options, facts, [
        f'{view.leader_id} is the leader in term {view.term}, commit index {view.commit_index}; '
        f'coordinators: {", ".join(view.coordinators)}'
        + ('; EMERGENCY STOP' if view.emergency_stop else '')
        + (f'; ALARM: {view.alarm}' if view.alarm else '')])


def show_alarm(client: FleetClient, options) -> int:
    """Print whether there is an alarm, and who is still in an escape route."""
    view = client.view(options.timeout)
    inside = view.in_escape_routes
    return show(options, {'alarm': view.alarm, 'areas': sorted(areas_of(view.alarms)),
                          'in_escape_routes': list(inside)}, [
        'no alarm is active' if not view.alarm else f'ALARM: {view.alarm}' + (
            f'; still in escape routes: {", ".join(inside)}' if inside
            else '' if view.no_escape_routes else '; escape routes are clear')])


def show_robots(client: FleetClient, options) -> int:
    """Print a line for each robot that is enrolled, then for those that only report."""
    view, reports = robot_reports(client, options.timeout, STRANGERS_S)
    site = site_with(client, options.site_file, view.site_hash)
    last = {last.robot: last for last in view.silent}
    rows = [_robot_row(robot, mode, reports.get(robot), last.get(robot), site)
            for robot, mode in zip(view.robots, view.modes)]
    rows += [{**_robot_row(robot, reports[robot].mode, reports[robot]), 'enrolled': False}
             for robot in sorted(reports.keys() - set(view.robots))]
    if client.is_paused and not reports:
        return show(options, rows, [f'{row["robot"]:10}{row["mode"]}' for row in rows] + [
            f'Robots are not reporting. {PAUSED}'])
    waiting = _awaiting_confirmation(client)
    for row in rows:
        if status := waiting.get(row['robot']):
            row.update(order=status.order_id, wait=wait_in(status.reason), reason=status.reason)
    return show(options, rows, [
        f'{"robot":10}{"mode":12}{"x [m]":>8}{"y [m]":>8}{"m/s":>6}  {"battery":8}'
        f'{"limited by":12}order', *map(_robot_line, rows)])


def _awaiting_confirmation(client: FleetClient) -> dict:
    """Return the statuses of such orders by robot; a robot reports no order while it waits."""
    found = {}
    with suppress(NoAnswer, NoConsensus):  # the robots are still worth listing
        for page in () if client.is_paused else client.pages(ListOrders(_MAY_WAIT, limit=_PAGE)):
            found.update((one.robot, one) for one in page.orders if wait_in(one.reason))
    return found


def _robot_row(robot: str, mode: Mode, report, last=None, site=None) -> dict:
    """
    Return what is known of a robot; positions and the like only if it was heard.

    last: where it was (LastPlace), if the leader does not hear it. site: names the place there.
    """
    row = {'robot': robot, 'mode': Mode(mode).name, 'enrolled': True}
    if last is not None:
        row['last_place'] = {'node': last.node, 'x_m': round(last.x_m, 2),
                             'y_m': round(last.y_m, 2), 'text': in_words(last, site)}
    if report is not None:
        row.update(
            x_m=round(report.pose.x_m, 2), y_m=round(report.pose.y_m, 2),
            speed_mps=round(report.speed_mps, 2), safety=report.safety.name,
            order=report.order_id, errors=list(report.faults), estimated=list(report.estimated),
            battery=None if report.battery != report.battery else round(report.battery, 3))
    return row


def _robot_line(row: dict) -> str:
    """Return a robot's row as a line."""
    line = f'{row["robot"]:10}{row["mode"]:12}'
    if 'x_m' not in row:
        last = row.get('last_place')
        return f'{line}  ' + (f'(offline; last seen at {last["text"]})' if last else
                              '(online at the leader, but no report received here: increase '
                              '--timeout)')
    battery = '-' if row['battery'] is None else f'{100 * row["battery"]:.0f} %'
    if not row['enrolled']:
        # A robot reports AUTOMATIC only after it was enrolled; the leader's view may lag behind.
        return f'{line}{row["x_m"]:8.2f}{row["y_m"]:8.2f}  ' + (
            'not listed by the leader yet' if row['mode'] == Mode.AUTOMATIC.name
            else f'not enrolled: run `swarm enrol {row["robot"]}`')
    return (line + f'{row["x_m"]:8.2f}{row["y_m"]:8.2f}{row["speed_mps"]:6.2f}  {battery:8}'
            f'{row["safety"].lower():12}{row["order"]}'
            + (f' ({row["reason"]})' if 'wait' in row else '')
            + ''.join(f'  {e}' for e in row['errors'])
            + ''.join(f'  {name} estimated' for name in row.get('estimated', ())))
