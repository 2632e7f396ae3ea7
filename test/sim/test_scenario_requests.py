# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The events `submit`, `send` and `ask`, which leave it to the fleet to reject a request."""

import pytest
from ring_hall import move, start
from robot_swarm_orch.coordinator.event_log import wording
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.standstills.records import StandstillQuery
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.client.queries import QUERIES as SERVICES
from robot_swarm_orch.sim.scenarios.queries import QUERIES
from robot_swarm_orch.util.merge_patch import apply_patch, patch_between

ALONE = {'r1': {'at': 'park_1'}}


def play(duration_s, *events, **more):
    run = start(duration_s, robots=ALONE, events=[{'at_s': 1, **one} for one in events], **more)
    return run, run.finish()


@pytest.mark.parametrize('event, rejection', [
    ({'submit': move('a', 'rack_a', 'moon')}, "unknown place 'moon'"),
    ({'submit': [move('a', 'rack_a', 'moon'), move('b', 'rack_a', 'dock_1')]}, 'all-or-none'),
    ({'send': {'drain': {'robot': ['r1', 'r9']}}}, 'r9 is unknown, so nothing was done'),
    ({'send': {'block': {'nodes': ['moon']}}}, 'moon'),
    ({'send': {'clear': {'robot': 'r1'}}}, 'switch it off')])
def test_a_senseless_request_is_rejected_while_the_scenario_runs(event, rejection):
    run, result = play(2, event)
    assert result.passed and rejection in result.events[0].rejection
    assert not run.director.client.log.state.live and run.fleet.nearest_place('r1') == 'park_1'


@pytest.mark.parametrize('event, message', [
    ({'submit': {'kind': 'go'}}, 'submit: order_id is missing'),
    ({'send': {'strnd': {}}}, 'strand'),
    ({'send': {'strand': {'robot': 'r1'}}}, 'send, strand: place is missing'),
    ({'ask': {'search': {'states': ['late']}}}, "unknown state 'late'"),
    ({'ask': {'report': {'bounds': 3}}}, 'a list of 2 whole numbers')])
def test_a_request_of_the_wrong_form_is_an_error_in_the_file(event, message):
    with pytest.raises(ConfigError, match=f'events, item 1.*{message}'):
        play(2, event)


def test_a_request_waits_for_a_leader_and_a_site_change_is_a_patch():
    run, result = play(6, {'kill': 'leader', 'for_s': 1},
                       {'send': {'change_site': {'text': {'places': {'rack_d': None}}}}})
    assert result.passed and result.events[-1].time_s > 2
    assert list(run.fleet.world.site.storage) == ['rack_a', 'rack_b', 'rack_c']


def test_a_recovery_switches_the_robot_off_and_carries_it_to_the_named_place():
    run, result = play(10, {'disconnect': 'r1'}, {'at_s': 9, 'send': {'recover': {
        'robot': 'r1', 'robot_is': 'moved', 'robot_at': 'dock_2'}}})
    assert result.passed and result.robots[0].near == 'dock_2'
    assert run.fleet.robots['r1'].agent is None


def test_a_recovery_switches_a_vehicle_off_also_if_it_is_carried_only_a_little():
    run = start(20, robots={'r1': {'at': 'park_1', 'vda5050': True}}, events=[
        {'at_s': 1, 'submit': {'order_id': 'a', 'kind': 'go', 'drop': 'dock_2'}}])
    world = run.fleet.world
    run.advance(10, until=lambda: world.v[0] > 0.1)
    node = world.site.node_near(world.x[0], world.y[0])
    run.fleet.kill_robot('r1')
    run.director.client._carry('r1', [node])
    run.advance(2)
    # The base still obeys the commands that were within its actuation delay.
    assert [world.x[0], world.y[0]] == pytest.approx(world.site.xy[node].tolist(), abs=0.2)
    assert not world.v[0]


def test_queries_are_answered_from_the_state_and_the_event_log():
    run, result = play(3, {'submit': move('a', 'rack_a', 'dock_1', load_id='P')},
                       {'send': {'drain': {'robot': 'r1'}}},
                       *({'at_s': 2, 'ask': {name: {}}} for name in QUERIES))
    answers = run.director.client.answers
    assert result.passed and answers.keys() == QUERIES.keys()
    assert answers['search']['a'].load_id == 'P' and 'P is at rack_a' in answers['loads'][0]
    assert 'DrainSet' in [line.kind for line in answers['log']]
    assert answers['audit'][0].kind == 'DrainSet'


def test_every_query_service_can_be_asked():
    """The stop record is no part of a replica: `test_stop_delivery.py` tries its service."""
    assert set(SERVICES) - {StandstillQuery} <= {type(query.default) for query in QUERIES.values()}


def test_check_log_finds_state_that_a_snapshot_loses(monkeypatch):
    restore = FleetState.restore

    def forgetful(data):
        state = restore(data)
        state.pauses.drained.clear()
        return state
    monkeypatch.setattr(FleetState, 'restore', forgetful)
    _, result = play(3, {'drain': 'r1'}, {'at_s': 2, 'pause': 'r1'}, check_log=True)
    assert 'restored from a snapshot' in result.violations[0]


def test_check_log_finds_an_event_that_cannot_be_put_into_words(monkeypatch):
    monkeypatch.setattr(wording, '_sentence', lambda *_: {}['wording'])
    assert "crashed with KeyError: 'wording'" in play(1, check_log=True)[1].violations[0]


def test_a_patch_names_only_what_differs():
    old, new = {'a': {'b': 1, 'c': [2]}, 'd': 3}, {'a': {'c': [2, 4], 'e': {'f': 5}}, 'd': 3}
    patch = patch_between(old, new)
    assert patch == {'a': {'b': None, 'c': [2, 4], 'e': {'f': 5}}}
    assert apply_patch(old, patch) == new and old['a'] == {'b': 1, 'c': [2]}
