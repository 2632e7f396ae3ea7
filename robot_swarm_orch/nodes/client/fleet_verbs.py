# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm leader`, `swarm robots` and `swarm estop`."""

import asyncio
import json
from typing import Any, Dict, List, Optional, Set

from robot_swarm_orch.alarm_text import lacks_escape_routes
from robot_swarm_orch.client.port import FleetPort, Listener
from robot_swarm_orch.client.simulation import PAUSED
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.insight.picture import in_words
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, on_domain, operator
from robot_swarm_orch.nodes.client.fleet_site import site_with
from robot_swarm_orch.nodes.client.probing import robot_reports
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.spelling import meant
from robot_swarm_orch.types import EmergencyStop, Mode, Report

# All that report have done so by then [s].
STOP_HEARING_S = 1.0
# Robots that are not enrolled have reported within this time [s].
STRANGERS_S = 0.5


def show_leader(client: FleetClient, options) -> int:
    """Print who leads."""
    view = client.view(options.timeout)
    facts = {'leader': view.leader_id, 'term': view.term, 'commit_index': view.commit_index,
             'coordinators': list(view.coordinators), 'emergency_stop': view.emergency_stop,
             'alarm': view.alarm}
    _print(options, facts, [
        f'{view.leader_id} leads in term {view.term}, commit index {view.commit_index}, of '
        f'{", ".join(view.coordinators)}'
        + ('; EMERGENCY STOP' if view.emergency_stop else '')
        + (f'; ALARM: {view.alarm}' if view.alarm else '')])
    return 0


def show_alarm(client: FleetClient, options) -> int:
    """Print whether there is an alarm, and who is still in an escape route."""
    view = client.view(options.timeout)
    inside = view.in_escape_routes
    _print(options, {'alarm': view.alarm, 'in_escape_routes': list(inside)}, [
        'there is no alarm' if not view.alarm else f'ALARM: {view.alarm}' + (
            f'; still in escape routes: {", ".join(inside)}' if inside
            else '' if lacks_escape_routes(view.alarm) else '; escape routes are clear')])
    return 0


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
        _print(options, rows, [f'{row["robot"]:10}{row["mode"]}' for row in rows] + [
            f'Robots send no reports now. {PAUSED}'])
        return 0
    _print(options, rows, [
        f'{"robot":10}{"mode":12}{"x [m]":>8}{"y [m]":>8}{"m/s":>6}  {"battery":8}'
        f'{"limited by":12}order', *map(_robot_line, rows)])
    return 0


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
            order=report.order_id, errors=list(report.errors),
            battery=None if report.battery != report.battery else round(report.battery, 3))
    return row


def _robot_line(row: dict) -> str:
    """Return a robot's row as a line."""
    line = f'{row["robot"]:10}{row["mode"]:12}'
    if 'x_m' not in row:
        last = row.get('last_place')
        return f'{line}  ' + (f'(not heard; last at {last["text"]})' if last else
                              '(online for the leader, but no report arrived here: try --timeout)')
    battery = '-' if row['battery'] is None else f'{100 * row["battery"]:.0f} %'
    if not row['enrolled']:
        return f'{line}{row["x_m"]:8.2f}{row["y_m"]:8.2f}  not enrolled: enrol it where it stands'
    return (line + f'{row["x_m"]:8.2f}{row["y_m"]:8.2f}{row["speed_mps"]:6.2f}  {battery:8}'
            f'{row["safety"].lower():12}{row["order"]}' + ''.join(f'  {e}' for e in row['errors']))


class _Heard(Listener):
    """Remembers which robots report."""

    def __init__(self) -> None:
        """Know of none."""
        self.robots: Set[str] = set()

    def hear_report(self, report: Report) -> None:
        """Take in a robot's report."""
        self.robots.add(report.robot)


def send_stop(client: FleetClient, options: Any) -> int:
    """
    Stop the fleet or some robots, or release them: say it until the robots say that they obeyed.

    Robots count one act once. The exit status is 1 if a robot that is heard did not obey in time,
    one that was named is not heard, or none is; raises NoAnswer when nobody even listens.
    """
    port, heard = client.port, _Heard()
    port.listen(heard)
    names = list(dict.fromkeys((*options.robot, *options.robots)))
    if names and not any(map(is_robot_id, names)) and not options.release:
        port.want_reports(True)
        client.wait(STOP_HEARING_S)
        names = _corrected(names, heard.robots)
    strange = [name for name in names if not is_robot_id(name)]
    if strange and (options.release or strange == names):
        raise ConfigError(f'--robot {strange[0]!r} is no robot id')
    act = EmergencyStop(source=operator(), seq=client.machine_ns(), active=not options.release,
                        reason=options.reason)
    end_s = client.clock.timeout_s() + options.timeout
    obeys: Dict[str, bool] = {}  # robot that is heard -> whether it does
    while not obeys or not all(obeys.values()) or not obeys.keys() >= set(names):
        left_s = end_s - client.clock.timeout_s()
        if left_s <= 0.0:
            break
        told = client.run(_say(port, act, names, min(STOP_HEARING_S, left_s)))
        obeys.update((robot, does) for robot, does in told.items() if does is not None)
        if not options.release:
            names = _corrected(names, heard.robots)
    return _tell_stop(client, names, obeys, 'released' if options.release else 'stopped')


async def _say(port: FleetPort, act: EmergencyStop, names: List[str],
               patience_s: float) -> Dict[str, Optional[bool]]:
    """Say a stop to all robots that are meant at once; return who obeys, None for the unheard."""
    told = await asyncio.gather(*(port.stop(act, name, patience_s)
                                  for name in names or [''] if not name or is_robot_id(name)))
    return {robot: does for one in told for robot, does in one.items()}


def _corrected(names: List[str], heard: Set[str]) -> List[str]:
    """
    Return names of robots to stop, with the robot that is meant for each that was mistyped.

    In an emergency nobody looks a name up: one that leaves no doubt stops its robot.
    """
    robots = []
    for name in names:
        robot = '' if name in heard else meant(name, heard)
        if robot:
            print(f'{name!r} is not heard, so {robot} is stopped', flush=True)
        robots.append(robot or name)
    return list(dict.fromkeys(robots))


def _tell_stop(client: FleetClient, names: List[str], obeys: Dict[str, bool], done: str) -> int:
    """Print what came of a stop or release; 1 if somebody did not obey."""
    if not obeys and not any(client.radio.listeners(name) for name in names or ['']):
        topic = (topics.ROBOT_STOP.of_a_robot.name(robot=names[0]) if names
                 else topics.EMERGENCY_STOP.name(site=client.site_id))
        raise NoAnswer(f'nobody listens on {topic} {on_domain(client.node)}: nothing was stopped '
                       'or released')
    missing = sorted(robot for robot, does in obeys.items() if not does)
    unheard = sorted(set(names) - obeys.keys()) if obeys else []
    whom = ', '.join(names) or f'all robots of {client.site_id}'
    if client.is_paused and (missing or unheard or not obeys):
        print(f'sent to {whom}, but robots cannot confirm now that they are {done}. {PAUSED}')
        return 1
    print(f'{done}: {whom}; {len(obeys) - len(missing)} of {len(obeys)} robots that are heard say '
          'so' + (f', but not {", ".join(missing)}' if missing else '')
          + (f'; {", ".join(unheard)} {"is" if len(unheard) == 1 else "are"} not heard'
             if unheard else ''))
    return 1 if missing or unheard or not obeys else 0


def _print(options, facts, lines) -> None:
    """Print JSON or lines."""
    print(json.dumps(facts, indent=2) if options.json else '\n'.join(lines))
