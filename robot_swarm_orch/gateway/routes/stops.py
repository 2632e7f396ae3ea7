# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The routes of the emergency stop: said until robots obey, with or without a leader.

A stop does not fail for its form. What cannot be read stops the whole fleet, and the answer says
so; a body that names a robot stops that one alone. A release is read as strictly as any act.
"""

from dataclasses import dataclass
from random import SystemRandom
import re
from typing import Annotated, Iterable, List, Optional

from fastapi import Body, Request
from robot_swarm_orch.domain.stops.overview import (
    affecting, HeldStop, NO_REASON, older_release_notice, summary)
from robot_swarm_orch.domain.stops.stop_set import is_fleet_id, unique_seq
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.middleware.shield import STOP_PATH
from robot_swarm_orch.gateway.middleware.strict_json import BadJson, parse
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import GivenStop, ROBOT_ID
from robot_swarm_orch.gateway.schemas.told import (
    answer, moment, ToldActiveStop, ToldActiveStops, ToldNotObeyed, ToldStop)
from robot_swarm_orch.network.client.simulation import is_paused, PAUSED
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.wording import first_few

_CONTROL = re.compile('[\x00-\x1f\x7f\ud800-\udfff]')
_REASON_MAX, _NAMES_MAX = 128, 10
_BODY = {'requestBody': {'required': False, 'content': {'application/json': {
    'schema': {'$ref': '#/components/schemas/GivenStop'}}}}}


@dataclass(frozen=True)
class Asked:
    """Who is to stop ('' for all), why, and what was wrong with the asking."""

    robot: str = ''
    reason: str = ''
    trouble: str = ''


def read_stop(body: bytes) -> Asked:
    """Return what a body asks for, whatever it is made of."""
    if not body.strip():
        return Asked()
    try:
        value = parse(body)
    except BadJson as error:
        return Asked(trouble=f'the body is not valid JSON ({error})')
    if not isinstance(value, dict):
        return Asked(trouble='the body is not a JSON object')
    robot, reason = value.get('robot') or '', value.get('reason') or ''
    reason = _CONTROL.sub(' ', reason)[:_REASON_MAX] if isinstance(reason, str) else ''
    if not isinstance(robot, str) or robot and not re.fullmatch(ROBOT_ID, robot):
        return Asked('', reason, f'robot {robot!r:.80} is not a valid robot id')
    unknown = ', '.join(repr(name)[:40] for name in value if name not in ('robot', 'reason'))
    return Asked(robot, reason, f'ignored fields: {unknown[:200]}' if unknown else '')


def add_stop_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    about = {'response_model': ToldStop, 'responses': {503: {
        'model': ToldNotObeyed, 'description': 'Not all robots confirmed, or none responded'}}}

    @app.serve(f'GET {STOP_PATH}', 'viewer', 'acts')
    async def list_emergency_stops() -> ToldActiveStops:
        """List the active stops, as published by robots and coordinators. Needs no leader."""
        return ToldActiveStops(stops=_told(gate.port.last_stops()))

    @app.serve(f'POST {STOP_PATH}', 'operator', 'acts', unlimited=True, openapi_extra=_BODY,
               **about)
    async def emergency_stop(request: Request):
        """
        Stop one robot or all robots immediately. Needs no leader.

        An unreadable body stops all robots. Returns 200 once all have confirmed, else 503 with
        those that are `missing`. The stop is sent either way, and every robot that receives it
        stops.
        """
        unread = getattr(request.state, 'unread_body', None)
        asked = Asked(trouble=unread.detail) if unread else read_stop(await request.body())
        told = await _say(gate, names, request.state.caller, asked, True)
        return answer(told, headers=unread.headers if unread else None)

    @app.serve(f'POST {STOP_PATH}/release', 'admin', 'acts', **about)
    async def release_emergency_stop(request: Request,
                                     given: Annotated[Optional[GivenStop], Body()] = None):
        """
        Release stops of a robot or of the fleet, after checking that nobody is in danger.

        Stops of the other scope, and those not listed, stay active: the response lists them.
        """
        given = given or GivenStop()
        robot, ends = given.robot or '', None if given.stops is None else tuple(given.stops)
        for name in ends or ():
            if is_fleet_id(name) == bool(robot):
                raise Problem('invalid', f'{name} is a stop of ' + (
                    'the fleet: release it without `robot`' if robot
                    else 'one robot: specify it in `robot`'))
        gate.use_once(request.state.caller)
        return await _say(gate, names, request.state.caller, Asked(robot, given.reason), False,
                          ends)


def _told(held: Iterable[HeldStop]) -> List[ToldActiveStop]:
    return [ToldActiveStop(**one.to_plain()) for one in held]


async def _say(gate, names, caller, asked, is_active, ends=None) -> ToldStop:
    """Say a stop or its release until robots obey; note what came of it; raise Problem."""
    if asked.robot and names.view() is not None:  # it needs no leader to stop a robot
        names.check_robot(asked.robot)
    before = affecting(gate.port.last_stops(), [asked.robot])
    obeys = await gate.port.stop(EmergencyStop(
        caller.subject, unique_seq(int(gate.wall_clock() * 1e9), SystemRandom()), is_active,
        asked.reason or 'via the gateway', ends), asked.robot)
    obey = sorted(robot for robot, does in obeys.items() if does)
    missing = sorted(set(obeys) - set(obey))
    whom = asked.robot or 'all robots'
    what = f'{"" if is_active else "release of the "}emergency stop of {whom}'
    result = f'{len(obey)} of {len(obeys)} robots confirmed'
    gate.keep_note(caller, f'{what}: {asked.reason}' if asked.reason else what,
                   f'{result}, {moment(gate.wall_clock())}'
                   + (f'; not confirmed: {first_few(missing, _NAMES_MAX)}' if missing else ''))
    about = f'{what}: {result}' + (f'. {asked.trouble}' if asked.trouble else '')
    older = [] if is_active or asked.robot else [
        robot for robot in gate.port.older_robots() if robot in missing]
    if older:
        about += f'; {older_release_notice(older)}'
    if (missing or not obeys) and is_paused(gate.port.simulation()):
        raise Problem('not-heard', f'{about}. It was sent, but robots cannot confirm it now. '
                      f'{PAUSED}', 1.0, obey=obey, missing=missing)
    if not any(does is not None for does in obeys.values()):
        raise Problem('not-heard', f'{about}. It was sent repeatedly, but '
                      + (f'{asked.robot} did not respond: ' if asked.robot
                         else 'no robot responded: ')
                      + ('use the stop buttons on the '
                         'robots' if is_active else 'release again when '
                         'the robots are online'), 1.0, obey=obey, missing=missing)
    if missing:
        silent = [robot for robot in missing if obeys[robot] is None]
        heard = [robot for robot in missing if robot not in silent]
        raise Problem('not-obeyed', f'{about}. ' + '; '.join(
            f'{first_few(some, _NAMES_MAX)} {verb}' for some, verb in (
                (silent, 'did not respond'), (heard, 'responded but did not confirm')) if some)
            + ': check on site, then retry', 1.0, obey=obey, missing=missing)
    held, short = affecting(gate.port.last_stops(), [asked.robot]), ''
    if held and not is_active:
        if {one.stop_id for one in before} <= {one.stop_id for one in held}:
            about += '. Nothing was released'
        short = f'{about}. Still active: {first_few(summary(held, NO_REASON), _NAMES_MAX)}'
        about += f'. Still active: {first_few(summary(held), _NAMES_MAX)}'
    return ToldStop(obey=obey, missing=missing, stops=_told(held), text=about, operator_text=short)
