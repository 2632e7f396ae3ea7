# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm estop`: stop robots, list the stops in force, release them."""

from argparse import Namespace
import asyncio
from datetime import datetime
from math import inf
from random import SystemRandom
import sys
from typing import Awaitable, Dict, List, Optional, Sequence, Set, Union

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.config import check
from robot_swarm_orch.domain.stops.overview import (
    affecting, HeldStop, naming, older_release_notice, summary)
from robot_swarm_orch.domain.stops.stop_set import published_s, unique_seq
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.port import FleetPort, Listener
from robot_swarm_orch.network.client.simulation import PAUSED
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import relay_hint, sites_on, where_else
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, on_domain, operator
from robot_swarm_orch.nodes.client.probing import key_problem, online
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.types import EmergencyStop, Report
from robot_swarm_orch.util.spelling import did_you_mean, meant
from robot_swarm_orch.util.wording import first_few

# Mistyped names are looked up among the robots that have reported, after each such round [s].
ROUND_S = 1.0
# DDS participants announce themselves every 3 s, so by now all running sites are known [s].
_DISCOVERY_S = 3.5
_POLL_S = 0.1
_NAMES_MAX = 10

Confirmed = Dict[str, Optional[bool]]  # robot -> whether it confirms; None: it is silent


class _Reporting(Listener):
    """Collects the names of the robots that report."""

    def __init__(self) -> None:
        self.robots: Set[str] = set()

    def hear_report(self, report: Report) -> None:
        self.robots.add(report.robot)


def send_stop(client: FleetClient, options: Namespace) -> int:
    """
    Stop or release robots, or list the stops; return the exit status.

    It is 1 unless every robot that is meant confirms; for the fleet these are all enrolled robots.
    Raises NoAnswer when nobody even subscribes.
    """
    names = list(dict.fromkeys((*options.robot, *options.robots)))
    # Callers of release 0.1 pass options without `only` and `list`.
    if getattr(options, 'only', ()) and not options.release:
        raise ConfigError('--only selects the stops to release: add --release')
    if getattr(options, 'list', False):
        return _list(client, options, names)
    act = EmergencyStop(source=operator(), seq=unique_seq(client.machine_ns(), SystemRandom()),
                        active=not options.release, reason=options.reason)
    return (_release if options.release else _stop)(client, options, act, names)


def _stop(client: FleetClient, options: Namespace, act: EmergencyStop, names: List[str]) -> int:
    port, reporting = client.port, _Reporting()
    port.listen(reporting)
    if names and not any(map(is_robot_id, names)):
        port.want_reports(True)
        client.wait(ROUND_S)
        names = _corrected(names, reporting.robots)
        if not any(map(is_robot_id, names)):
            raise ConfigError(f'--robot {names[0]!r} is not a valid robot ID')
    end_s = client.clock.timeout_s() + options.timeout
    # A key names its site, as --site does.
    may_search = getattr(options, 'site_is_default', False) and client.guard is None
    search_s = client.clock.timeout_s() + _DISCOVERY_S if may_search else inf
    confirmed: Confirmed = {}
    while not (confirmed and all(confirmed.values())):
        left_s = end_s - client.clock.timeout_s()
        if left_s <= 0.0 and may_search and all(does is None for does in confirmed.values()):
            left_s += search_s + ROUND_S - end_s  # a short time-out must not cut the search off
        if left_s <= 0.0:
            break
        latest = client.run(_or_other_site(client, search_s, _publish(
            port, dict.fromkeys(names or [''], act),
            min(ROUND_S, left_s) if names else left_s)))
        if isinstance(latest, str):
            print(f'site {client.site_id} was not found, so the stop goes to {latest}, the only '
                  f'site here. Other commands need --site {latest}', flush=True)
            with FleetClient(latest, options.timeout) as other:
                return _stop(other, Namespace(timeout=options.timeout), act, names)
        names = _corrected(names, reporting.robots)
        known = {**confirmed, **{name: does for name, does in latest.items() if does is not None}}
        confirmed = {name: known.get(name) for name in names or latest}
    return _print_result(client, names, confirmed, 'stopped')


async def _or_other_site(client: FleetClient, search_s: float,
                         publishing: Awaitable[Confirmed]) -> Union[Confirmed, str]:
    """Return the confirmations, or from `search_s` on the only running site if it is another."""
    task = asyncio.ensure_future(publishing)
    while not task.done():
        sites = sites_on(client.node) if client.clock.timeout_s() >= search_s else []
        if len(sites) == 1 and sites != [client.site_id]:
            task.cancel()
            return sites[0]
        await asyncio.wait([task], timeout=_POLL_S)
    return task.result()


def _release(client: FleetClient, options: Namespace, act: EmergencyStop,
             names: List[str]) -> int:
    """Read the stops once, and name those: a stop that comes meanwhile stays in force."""
    port = client.port
    for name in names:
        check(is_robot_id(name), f'--robot {name!r} is not a valid robot ID')
    held = _current(client, options, names)
    if client.is_paused:
        print(f'nothing was released, because robots cannot list their stops now. {PAUSED}')
        return 1
    chosen = _chosen(held, getattr(options, 'only', ()), names)
    acts = {name: naming(act, chosen, name) for name in names or ['']}
    confirmed = client.run(_publish(port, acts, options.timeout))
    remaining = affecting(port.last_stops(), acts)
    if remaining and not any(one.ends for one in acts.values()):
        print('nothing was released: ' + (
            f'no individual stop is in force for {", ".join(names)}{_suggestion(client, names)}'
            if names else 'no fleet-wide stop is in force'))
        status = 1
    else:
        status = _print_result(client, names, confirmed, 'released')
        if names and None in confirmed.values():
            print('a robot that does not respond stays stopped: release it when it is back')
        if not (status or held):
            print('no robot reported a stop')
    latest = {str(one): one for one in remaining}
    for text, one in zip(summary(remaining), latest.values()):
        print(f'still in force: {text}; to release it: swarm estop --release'
              + ''.join(f' {robot}' for robot in one.robots if not one.stop.is_fleet))
    older = [] if names else [robot for robot in port.older_robots() if not confirmed.get(robot)]
    if older:
        print(f'{older_release_notice(older)}: swarm estop --release {" ".join(older)}')
    if not names and any(one.ends for one in acts.values()) and port.view() is None:
        print('no leader: if the robots stay stopped after one is elected, release again')
    return status or int(any(one.stop_id in (release.ends or ()) and one.is_of(name)
                             for one in remaining for name, release in acts.items()))


def _current(client: FleetClient, options: Namespace, names: List[str]) -> List[HeldStop]:
    """Return the stops in force, once discovery has found the robots that are meant."""
    port, reporting = client.port, _Reporting()
    port.listen(reporting)
    port.want_reports(True)

    def is_discovered() -> bool:
        view = port.view()
        if names:
            return reporting.robots >= set(names)
        return bool(port.last_stops()) if view is None else reporting.robots >= online(view)
    client.wait(options.timeout, lambda: client.is_paused or is_discovered())
    held: List[HeldStop] = client.run(port.stops())
    return held


def _chosen(held: List[HeldStop], only: Sequence[str], names: List[str]) -> List[HeldStop]:
    """Return the stops that `--only` names, or all without it; ConfigError for an unknown id."""
    known = {one.stop_id: one for one in held if any(map(one.is_of, names or ['']))}
    for one in held:
        if one.stop_id in only and one.stop_id not in known:
            raise ConfigError(
                f'--only {one.stop_id} is a {one}, so nothing was released: ' + (
                    'leave out the robot IDs' if one.stop.is_fleet else f'add {one.robots[0]}'))
    for name in only:
        check(name in known,
              f'--only {name}: not a current stop of {", ".join(names) or "all robots"}, so '
              'nothing was released. `swarm estop --list` shows the stops and their robots')
    return [known[name] for name in only] or held


def _list(client: FleetClient, options: Namespace, names: List[str]) -> int:
    held = affecting(_current(client, options, names), names or [''])
    if not held and client.port.view() is None and not client.run(client.port.reports()):
        raise NoAnswer(f'no robot or leader of site {client.site_id} responded, so its stops are '
                       f'unknown. {client.what_to_check()}')
    if client.is_paused:
        print(f'swarm: the stops of single robots may be missing. {PAUSED}', file=sys.stderr)
    lines = [f'{one.stop_id}  {_described(one)}' for one in held]
    view = client.port.view()
    offline = [one.robot for one in (view.silent if view else ())
               if one.robot in names or not names]
    if offline:
        lines.append(f'stops of offline robots may be missing: {first_few(offline, _NAMES_MAX)}')
    if not held:
        lines.insert(0, 'no emergency stop is ' + ('reported' if offline else 'in force'))
    return show(options, [one.to_plain() for one in held], lines)


def _described(held: HeldStop) -> str:
    if not published_s(held.stop):
        return str(held)
    return f'{held} at {datetime.fromtimestamp(published_s(held.stop)):%Y-%m-%d %H:%M:%S}'


async def _publish(port: FleetPort, acts: Dict[str, EmergencyStop],
                   patience_s: float) -> Confirmed:
    """Publish to all robots that are meant at once ('': the fleet); return who confirms."""
    told = await asyncio.gather(*(port.stop(act, name, patience_s) for name, act in acts.items()
                                  if not name or is_robot_id(name)))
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
            print(f'no robot {name!r} is reporting, so {robot} is stopped instead', flush=True)
        robots.append(robot or name)
    return list(dict.fromkeys(robots))


def _print_result(client: FleetClient, names: List[str], confirmed: Confirmed, done: str) -> int:
    """Print what came of a stop or release; return 1 unless all robots confirmed it."""
    if all(does is None for does in confirmed.values()) and not any(
            client.radio.listeners(name) for name in names or ['']):
        topic = (topics.ROBOT_STOP.of_a_robot.name(robot=names[0]) if names
                 else topics.EMERGENCY_STOP.name(site=client.site_id))
        hint = relay_hint(client.node) or _site_hint(client)
        raise NoAnswer(f'no subscriber on {topic} {on_domain(client.node)}: nothing was stopped '
                       'or released' + (f'. {hint}' if hint else _suggestion(client, names)))
    refusing = sorted(robot for robot, does in confirmed.items() if does is False)
    silent = sorted(robot for robot, does in confirmed.items() if does is None)
    is_counted = bool(names) or client.port.enrolled() is not None
    is_complete = bool(confirmed) and not (refusing or silent)
    whom = ', '.join(names) or f'all robots of {client.site_id}'
    if client.is_paused and not is_complete:
        print(f'sent to {whom}, but robots cannot confirm now that they are {done}. {PAUSED}')
        return 1
    print(f'{done if is_complete else "sent to"}: {whom}; '
          f'{sum(map(bool, confirmed.values()))} of {len(confirmed)} robots confirm'
          + ('' if is_complete else f' that they are {done}')
          + (f', but not {first_few(refusing, _NAMES_MAX)}' if refusing else '')
          + (f'; no response from {first_few(silent, _NAMES_MAX)}'
             if silent else '')
          + ('' if is_counted else '; no coordinator responded, so there may be more robots'))
    if not any(confirmed.values()) and (problem := key_problem(client) or _site_hint(client)):
        print(problem)
    return int(not is_complete)


def _site_hint(client: FleetClient) -> Optional[str]:
    """Return how to select a site, if only other sites are running."""
    sites = sites_on(client.node)
    is_missing = sites and client.site_id not in sites
    return where_else(client.node, client.site_id) if is_missing else None


def _suggestion(client: FleetClient, names: List[str]) -> str:
    """Return which robot may be meant by the first unknown name, '' if none is similar."""
    if not names:
        return ''
    known = client.port.enrolled() or tuple(client.run(client.port.reports()))
    return next((did_you_mean(name, known) for name in names if name not in known), '')
