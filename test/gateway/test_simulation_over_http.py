# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The gateway of a simulated fleet: its clock routes, and what it answers during a pause."""

import json
from math import inf

from fake_simulator import FakeSimulator
from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.domain.simtime.state import Command, Control
from robot_swarm_orch.gateway.frames import Frames
from robot_swarm_orch.gateway.wait_heatmap import Heatmap
from robot_swarm_orch.network.client.simulation import confirms

PATH = '/simulation'


@pytest.fixture
def simulated(tmp_path):
    rig = GatewayRig(tmp_path)
    rig.simulator = FakeSimulator()
    rig.fleet.send_control = rig.simulator.send_control
    rig.desk.simulation = lambda: rig.simulator.state
    yield rig
    rig.close()


def pause(rig):
    """Stop the fleet's time; the time-out clock goes on by a tenth of a second at each reading."""
    assert rig.call('POST', PATH, json={'command': 'pause'}).json()['paused']
    ticks = iter(range(10 ** 6))
    rig.desk._timeout_s = lambda: 1000.0 + 0.1 * next(ticks)
    rig.fleet.cluster.run = lambda *_, **__: None


def test_a_fleet_in_real_time_has_no_simulation(simulated):
    simulated.simulator.state = None
    assert problem_of(simulated.call('GET', PATH)) == 'not-found'
    assert problem_of(simulated.call('POST', PATH, json={'command': 'pause'})) == 'not-found'
    assert not simulated.simulator.controls


def test_an_operator_controls_the_simulation_and_a_viewer_only_reads_it(simulated):
    def post(role='operator', **body):
        return simulated.call('POST', PATH, role, json=body)
    assert problem_of(post('viewer', command='pause')) == 'forbidden'
    assert post(command='pause').json()['paused']
    assert simulated.call('GET', PATH, 'viewer').json()['real_time_factor'] == 0.0
    assert not post(command='resume').json()['paused']
    assert post(command='speed', speed=2).json()['speed'] == 2.0
    assert post(command='speed', speed='max').json()['speed'] is None
    assert simulated.simulator.state.speed == inf


@pytest.mark.parametrize('body', [
    {'command': 'speed'}, {'command': 'speed', 'speed': 0}, {'command': 'speed', 'speed': 'fast'},
    {'command': 'pause', 'speed': 2}, {'command': 'reset'}, {}])
def test_an_invalid_command_is_not_sent(simulated, body):
    assert problem_of(simulated.call('POST', PATH, json=body)) == 'invalid'
    assert not simulated.simulator.controls


def test_an_unconfirmed_command_is_repeated_under_one_id_and_then_reported(simulated):
    simulated.simulator.is_deaf = True
    assert problem_of(simulated.call('POST', PATH, json={'command': 'pause'})) == 'no-simulator'
    controls = simulated.simulator.controls
    assert len(controls) > 1 and len(set(controls)) == 1


def test_a_command_whose_id_another_client_has_replaced_is_confirmed_by_its_effect():
    state = FakeSimulator().state._replace(paused=True, request_id=9)
    assert confirms(state, Control(Command.PAUSE, 0.0, 8), 7)
    assert not confirms(state, Control(Command.PAUSE, 0.0, 8), 9)
    assert not confirms(state, Control(Command.RESUME, 0.0, 8), 7)
    assert not confirms(state, Control(Command.STEP, 1.0, 8), 7)


def test_during_a_pause_the_leader_stays_known_and_requests_end_and_name_the_pause(simulated):
    pause(simulated)
    for response in (simulated.order('o1'), simulated.call('POST', '/emergency-stop')):
        assert response.status_code == 503
        assert 'swarm sim resume' in response.json()['detail']
    assert simulated.desk.leader()['leader']
    assert simulated.desk.breaker.is_closed


def test_a_client_that_connects_during_a_pause_gets_the_state_and_the_last_view(simulated):
    pause(simulated)
    sent = simulated.raw([{'type': 'websocket.connect'}], path='/ws', kind='websocket',
                         query=b'topics=fleet,simulation', token=simulated.token(),
                         until=lambda answers: len(answers) >= 3)
    messages = {one['type']: one['data'] for one in (
        json.loads(message['text']) for message in sent if 'text' in message)}
    assert messages['simulation']['paused'] and messages['fleet']['leader']


def test_a_pause_adds_nothing_to_the_recording_which_resumes_with_a_full_frame():
    frames = Frames()
    frames.make(100.0)
    for _ in range(50):
        frames.make(100.0, is_paused=True)
    frames.make(100.2)
    assert [json.loads(frame.text).get('is_full') for frame in frames.since(0.0, inf)] == [
        True, True]


def test_the_heat_map_does_not_claim_the_time_in_which_the_gateway_was_idle():
    now = [0.0]
    heat = Heatmap(lambda: now[0])
    with heat.suspended():
        now[0] = 500.0
        assert heat.covers_s(3600.0) == 0.0
    now[0] = 560.0
    assert (heat.covers_s(3600.0), heat.covers_s(30.0)) == (60.0, 30.0)
