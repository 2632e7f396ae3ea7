# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Scenarios and `swarm verify` over relays, and the planted bugs that they must find."""

from dataclasses import replace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from link_histories import History  # noqa: E402,I100
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.domain.stops.stop_latch import StopLatch  # noqa: E402
from robot_swarm_orch.domain.stops.stop_set import StopSet  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.network.link import channels  # noqa: E402
from robot_swarm_orch.network.link.connection import Connection  # noqa: E402
from robot_swarm_orch.network.link.known_stops import KnownStops  # noqa: E402
from robot_swarm_orch.nodes.link import fleet_feed  # noqa: E402
from robot_swarm_orch.nodes.link.relay_core import RelayCore  # noqa: E402
from robot_swarm_orch.nodes.link.robot_proxy import RobotProxy  # noqa: E402
from robot_swarm_orch.sim.engine.checkers.statistics import RunDigest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario  # noqa: E402
from robot_swarm_orch.sim.scenarios.running import Run  # noqa: E402
from robot_swarm_orch.sim.verification.combination_trial import run_combination  # noqa: E402
from robot_swarm_orch.sim.verification.seed_records import read_records  # noqa: E402

pytestmark = pytest.mark.tier('commit')

HALL = {
    'site': {
        'name': 'hall', 'nodes': {'p': [0, 2], 'west': [0, 3.8], 'east': [6, 3.8], 'q': [6, -16]},
        'edges': [['p', 'west'], ['q', 'east'], ['west', 'east']],
        'free_zones': {'square': {'polygon': [[-2, 4.9], [8, 4.9], [8, 18], [-2, 18]],
                                  'doors': ['west', 'east']}},
        'places': {'park_1': ['parking', 'p'], 'park_2': ['parking', 'q'],
                   'pad_1': ['storage', 'square', 0, 16.5], 'pad_2': ['storage', 'square', 6.5, 9],
                   'pad_3': ['storage', 'square', 6.5, 16]}},
    'robots': {'r1': {'at': 'park_1'}, 'r2': {'at': 'park_2'}}, 'relays': 2, 'step_s': 0.1,
    'coordinator': {'schedule_robots_max': 0},  # a schedule grants a spot only near the zone
    'orders': [{'order_id': 'a', 'kind': 'go', 'drop': 'pad_1', 'robot': 'r1'}],
    'expect': [{'order': 'a', 'state': 'done'}], 'duration_s': 40}
FAR_ROBOT = {**HALL, 'events': [{'at_s': 10, 'stop': 'r2'}], 'expect': [
    *HALL['expect'], {'order': 'b', 'state': 'assigned', 'by_s': 12}], 'orders': [
    *HALL['orders'], {'order_id': 'b', 'kind': 'go', 'drop': 'pad_2', 'robot': 'r2', 'at_s': 6}]}


def stops_only_for_robots_that_use_the_relay(monkeypatch):
    send = RelayCore._send

    def to_active(core, sessions, now_s):
        for session in sessions:
            if session.has_resumed:
                core._proxies[session.robot].stops.add(session)
        send(core, sessions, now_s)
    monkeypatch.setattr(RobotProxy, 'add', lambda proxy, session: proxy.sessions.append(session))
    monkeypatch.setattr(RelayCore, '_send', to_active)


def release_erases_later_stops(monkeypatch):
    receive = KnownStops.receive_state

    def erase(known, state):
        if not (known.is_fleet or state.stops) and any(known._reported.values()):
            known._set = StopSet()
        receive(known, state)
    monkeypatch.setattr(KnownStops, 'receive_state', erase)


def late_copy_counts_as_a_new_stop(monkeypatch):
    hear = StopLatch.hear
    monkeypatch.setattr(KnownStops, 'is_over', lambda *_: False)
    monkeypatch.setattr(StopLatch, 'hear', lambda latch, act: hear(
        latch, replace(act, may_be_late=False)))


def lease_does_not_wait_for_a_lost_stop(monkeypatch):
    send = Connection.send
    monkeypatch.setattr(Connection, 'send', lambda connection, channel, data: send(
        connection, channel._replace(copies=1, is_reliable=False)
        if channel is channels.STOPS_IN_FORCE else channel, data))


def states_only_from_nearby_robots(monkeypatch):
    monkeypatch.setattr(fleet_feed, 'zone_members', lambda *_: [])


def test_a_distant_robot_with_a_spot_in_a_free_zone_holds_up_nobody_there(monkeypatch):
    result = run_scenario(load_scenario(FAR_ROBOT))
    assert result.passed, result.summary()
    states_only_from_nearby_robots(monkeypatch)
    assert 'r1 gets no states of r2' in str(run_scenario(load_scenario(FAR_ROBOT)).violations)


@pytest.mark.parametrize('fault', [
    {'kill': 'relay1'}, {'stall': 'relay1'}, {'disconnect': 'relay1'},
    {'cut': {'from': 'relay1', 'to': 'r1'}}, {'cut': {'from': 'relay1', 'to': 'c1'}}], ids=str)
def test_a_robot_stops_while_its_only_relay_fails_and_then_drives_on(fault):
    run = Run(load_scenario({**HALL, 'relays': 1, 'events': [{'at_s': 7, 'for_s': 4, **fault}]}))
    moves = {}
    run.finish(progress=lambda now_s, _: moves.update({now_s: run.fleet.world.v[0] > 0.05}),
               until=lambda: run.fleet.now_s > 17)
    assert moves[7] and not moves[11] and any(moves[second] for second in range(12, 17))
    assert not run.fleet.judges.violations()


def test_a_seed_replays_exactly_with_keys_loss_and_three_coordinators():
    scenario = load_scenario({**HALL, 'authentication': True, 'coordinators': 3, 'step_s': 0.01,
                              'network': {'loss_ratio': 0.1}, 'duration_s': 8})
    runs = [Run(scenario), Run(scenario)]
    assert all(not run.finish().violations and run.fleet.relays.users for run in runs)
    assert runs[0].fleet.judges[RunDigest].digest == runs[1].fleet.judges[RunDigest].digest


@pytest.mark.parametrize('relays, event, text', [
    (0, {'stall': 'relay1'}, 'add `relays: 2`'), (2, {'kill': 'relay3'}, 'relay3'),
    (2, {'cut': {'from': 'r1', 'to': 'c1'}}, 'must be a relay'), (9, {'kill': 'r1'}, 'relays')])
def test_a_mistake_is_explained(relays, event, text):
    with pytest.raises(ConfigError, match=text):
        load_scenario({**HALL, 'relays': relays, 'events': [{'at_s': 1, **event}]})


def test_a_seed_of_swarm_verify_pairs_its_features_with_relays(tmp_path):
    assert main(['verify', '--relays', '--seeds', '1', '--workers', '1', '--first-seed', '5',
                 '--failures', str(tmp_path), '--results', str(tmp_path / 'r')]) == 0
    record, = read_records(tmp_path / 'r')
    *paired, relays, day = record.features
    assert (relays, day) == ('relays', 'ordinary_day')
    assert {f'{name} + relays' for name in paired} <= set(record.covered)


@pytest.mark.parametrize('plant, finding, first', [
    (stops_only_for_robots_that_use_the_relay, 'lacks the stop', 8),
    (release_erases_later_stops, 'lacks the stop', 178),
    (late_copy_counts_as_a_new_stop, 'has returned', 24),
    (lease_does_not_wait_for_a_lost_stop, 'got a lease', 130)])
def test_generated_histories_find_a_planted_bug(plant, finding, first, monkeypatch):
    plant(monkeypatch)
    assert any(finding in str(History(seed).run()) for seed in range(first, first + 2000))


@pytest.mark.parametrize('plant, finding, first', [
    (stops_only_for_robots_that_use_the_relay, 'lacks the stop', 12),
    (release_erases_later_stops, 'lacks the stop', 12),
    (late_copy_counts_as_a_new_stop, 'has returned', 3),
    (states_only_from_nearby_robots, 'gets no states', 2)])
def test_swarm_verify_finds_a_planted_bug(plant, finding, first, monkeypatch):
    plant(monkeypatch)
    assert any(finding in run_combination(seed, True).record.failure
               for seed in range(first, first + 30))
