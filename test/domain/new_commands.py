# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds operator commands as contributing.md says, and gives them through every interface.

Tables are built from the descriptors on import, so this runs in a process of its own.
"""

from dataclasses import dataclass
from importlib import import_module
from pathlib import Path
from random import Random
import sys

import pytest
from robot_swarm_orch.coordinator.state import events, robot_events
from robot_swarm_orch.domain.command_descriptor import Argument, Kind
from robot_swarm_orch.domain.operator_commands import command, given_by, ROBOTS, Together
from robot_swarm_orch.util.codec import register

APPLIED = []


@command('unlimit', 201, 'end the limit of robots', undoes='limit', audit='Freed {robot}')
@command('limit', 200, 'limit the speed of robots', ROBOTS,
         Argument('speed_mps', Kind.NUMBER, 'speed [m/s]', low=0.1, high=2.0),
         Argument('near', Kind.PLACE, 'only near this place'),
         Argument('is_quiet', Kind.FLAG, 'also be quiet'),
         fixed={'is_limited': True}, role='admin', event='LimitSet',
         check=lambda limit, site: 'too odd' * (limit.speed_mps == 1.25),
         audit='Limited {robot} to {speed_mps} m/s', attempt='slow {} down')
@dataclass(frozen=True)
class Limit:
    robot: str
    speed_mps: float
    near: str = ''
    is_quiet: bool = False
    is_limited: bool = True
    operator_id: str = ''


@register(9000)
@dataclass(frozen=True)
class LimitSet:
    robot: str
    speed_mps: float
    is_limited: bool
    operator_id: str


events.LimitSet = LimitSet
robot_events.APPLY[LimitSet] = lambda state, event, effects: APPLIED.append(event) or ''


def product(module):
    return import_module(f'robot_swarm_orch.{module}')


def command_line():
    options = product('cli').parser('limit').parse_args('limit r1 r2 0.5 --is-quiet'.split())
    assert given_by(options.act_of(options), 'ann') == Together(tuple(
        Limit(robot, 0.5, '', True, True, 'ann') for robot in ('r1', 'r2')))


def ros():
    wire, limit = product('nodes.messages.wire').Wire('site', 9), Limit('r1', 0.5, 'dock', True)
    request = wire.write_operation(limit)
    assert (request.verb, request.what, wire.read_operation(request)) == (200, '0.5', limit)
    for request.what in ('2.5', 'nan', '', '1_0'):
        with pytest.raises(product('errors').WireError, match='what'):
            wire.read_operation(request)


def http_and_audit_trail(folder):
    rig = import_module('gateway_rig').GatewayRig(
        folder, import_module('recorded_fleet').RecordedFleet())

    def post(verb='limit', role='admin', robot='r001', **body):
        return rig.call('POST', f'/robots/{robot}/{verb}', role, json=body).status_code
    assert [post(speed_mps=0.5, reason='wet floor'), post('unlimit', speed_mps=1),
            post(speed_mps=1.25)] == [200, 200, 409]
    assert [post(speed_mps=3), post(), post(speed_mps=1, near='nowhere'),
            post(robot='r999', speed_mps=1)] == [422, 422, 422, 404]
    assert set(APPLIED) == {LimitSet('r001', 0.5, True, 'wms'), LimitSet('r001', 1, False, 'wms')}
    rig.run(rig.desk.reports())  # time for the note of the rejection
    records = rig.call('GET', '/audit/trail?who=wms', 'viewer').json()['records']
    assert [(one['action'], one['target'], one['text'], one['reason']) for one in records] == [
        ('rejected', '', 'Tried to slow r001 down, which was rejected: too odd', ''),
        ('unlimit', 'r001', 'Freed r001', ''),
        ('limit', 'r001', 'Limited r001 to 0.5 m/s', 'wet floor')]
    assert post(role='operator', speed_mps=1) == 403
    body = rig.call('GET', '/openapi.json').json()['components']['schemas']['GivenLimitCommand']
    assert body['required'] == ['speed_mps'] and post(**body['examples'][0]) == 200
    rig.close()


def scenario(folder):
    APPLIED.clear()
    (folder / 'limit.yaml').write_text(
        'site: {nodes: {a: [0, 0], b: [3, 0]}, edges: [[a, b]], places: {010: [parking, a]}}\n'
        'robots: {r1: {}}\nduration_s: 6\n'
        'events: [{at_s: 2, for_s: 1, limit: {robot: r1, speed_mps: 0.5, near: 010}}]\n')
    scenarios = product('sim.scenarios')
    assert scenarios.run_scenario(scenarios.load_scenario(folder / 'limit.yaml'), full=True).passed
    assert APPLIED == [LimitSet('r1', 0.5, True, ''), LimitSet('r1', 0.5, False, '')]


def verify():
    APPLIED.clear()
    trial, profiles = product('sim.verification.trial'), product('sim.verification.profiles')
    run, _ = trial.start_trial(trial.Trial(1, 3, profiles.FaultOptions(profile='none')))
    run.advance(2.0)
    run.cast.operator.begin(profiles.Fault(2.0, 'drain', 0.5, 0.1), Random(1))
    run.advance(10.0, until=lambda: not run.cast.operator.unfinished)
    assert not run.cast.operator.unfinished
    assert {event.is_limited for event in APPLIED} == {True, False}


if __name__ == '__main__':
    command_line()
    ros()
    http_and_audit_trail(Path(sys.argv[1]))
    scenario(Path(sys.argv[1]))
    verify()
