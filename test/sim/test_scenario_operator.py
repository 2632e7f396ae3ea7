# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Operator events of scenarios: their effect on the fleet and the floor, and their errors."""

from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.delivery_checks import DeliveryChecker
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Order, OrderKind
import yaml

pytestmark = pytest.mark.tier('commit')

SITE = {
    'name': 'comb',
    'nodes': {f'{row}{column}': [3.0 * column, y] for row, y in (('a', 0.0), ('b', 2.0))
              for column in range(5)},
    'edges': [*([f'a{column}', f'a{column + 1}'] for column in range(4)),
              *([f'a{column}', f'b{column}'] for column in range(5))],
    'places': {'p1': ['parking', 'b1'], 'p2': ['parking', 'b0'], 'dock': ['station', 'b2'],
               'bin': ['storage', 'b3'], 'belt': ['station', 'b4']}}
LARGER = {**SITE, 'nodes': {'new': [3.0, -2.0], **SITE['nodes']},
          'edges': [*SITE['edges'], ['a1', 'new']],
          'places': {**SITE['places'], 'annex': ['station', 'new']}}
MOVE = {'order_id': 'o', 'kind': 'move', 'pick': 'dock', 'drop': 'belt', 'group': 'g'}
LOADED_S = 16


def document(*events, **keys):
    return {'site': SITE, 'duration_s': 90, 'step_s': 0.05, 'orders': [MOVE],
            'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}},
            'world': {'pick_s': 1, 'drop_s': 1},
            'events': [{'at_s': at_s, **event} for at_s, event in events], **keys}


def passed(*events, **keys):
    result = run_scenario(load_scenario(document(*events, **keys)))
    assert result.passed and not result.events_skipped, result.summary()
    assert not any(event.rejection for event in result.events), result.summary()
    return result


@pytest.mark.parametrize('event, message', [
    ({'strand': 'r1'}, 'write `strand: {robot: ..., place: ...}`'),
    ({'settle': {'robot': 'r1'}}, 'happened is missing'),
    ({'enrol': {'robot': 'r1', 'node': 'dok'}}, "did you mean 'dock'"),
    ({'clear': {'robot': 'r1', 'occupied': ['x']}}, "unknown place or node 'x'"),
    ({'clear': 'r1', 'for_s': 1}, 'clear cannot be undone'),
    ({'move': {'robot': 'r1', 'to': 'a1'}}, 'put `manual: r1` or `kill: r1` before move'),
    ({'move': {'robot': 'r1'}}, 'to is missing'),
    ({'stop': 'r9'}, "unknown robot 'r9'"),
    ({'cancel_group': 'h'}, "unknown order group 'h'"),
    ({'change_site': 3}, 'it must be the path of a site file'),
    ({'change_site': 'missing.yaml'}, 'missing.yaml'),
    ({'change_site': {**SITE, 'edgs': []}}, 'edgs')])
def test_a_bad_event_is_rejected_with_its_position(event, message):
    with pytest.raises(ConfigError, match='events, item 1') as error:
        load_scenario(document((1, event)))
    assert message in str(error.value)


@pytest.mark.parametrize('event, word', [
    ({'alarm': 'smoke'}, 'alarm'), ({'stop': 'r1'}, 'emergency'), ({'stop': 'fleet'}, 'emergency'),
    ({'manual': 'r1'}, 'manual')])
def test_work_waits_until_an_interruption_is_undone(event, word):
    result = passed((LOADED_S, {**event, 'for_s': 20}),
                    expect=[{'robot': 'r1', 'why_contains': word}])
    assert result.orders[0].ended_s > LOADED_S + 20


def test_a_robot_is_driven_by_hand_and_goes_on_from_there():
    passed((LOADED_S, {'manual': 'r1', 'for_s': 1}),
           (LOADED_S, {'move': {'robot': 'r1', 'to': ['a3', 'bin']}}),
           expect=[{'robot': 'r1', 'at': 'bin'}])


def test_driving_into_another_robot_is_a_violation():
    result = run_scenario(load_scenario(document(
        (2, {'manual': 'r1'}), (2, {'move': {'robot': 'r1', 'to': 'p2'}}), orders=[])))
    assert 'r1 and r2 overlap' in result.violations[0]


@pytest.mark.parametrize('place, robot', [('bin', 'r2'), ('dock', 'r2'), ('belt', 'r1')])
def test_a_stranded_order_ends_when_its_load_has_arrived(place, robot):
    result = passed((LOADED_S, {'kill': 'r1'}), (22, {'clear': 'r1'}),
                    (23, {'strand': {'robot': 'r1', 'place': place}}))
    assert result.orders[0].robot == robot


@pytest.mark.parametrize('vda5050', [False, True])
def test_a_robot_is_pushed_aside_and_returns_with_its_load(vda5050):
    passed((LOADED_S + 3, {'kill': 'r1', 'for_s': 15}),
           (30, {'move': {'robot': 'r1', 'to': 'bin'}}),
           (31, {'clear': {'robot': 'r1', 'occupied': 'bin'}}),
           (32, {'settle': {'robot': 'r1', 'happened': False}}),
           (33, {'enrol': {'robot': 'r1', 'node': 'p1'}}),
           robots={'r1': {'at': 'p1', 'vda5050': vda5050}},
           expect=[{'robot': 'r1', 'at': 'bin'}, {'robot': 'r1', 'at': 'p1', 'from_s': 33}])


def test_a_rejected_command_leaves_the_floor_as_it_is():
    result = run_scenario(load_scenario(document((LOADED_S, {'clear': 'r1'}))))
    assert result.passed and 'switch it off' in result.events[0].rejection


def test_a_pick_in_doubt_is_settled():
    passed((13, {'kill': 'r1'}), (22, {'clear': 'r1'}),
           (23, {'settle': {'robot': 'r1', 'happened': True}}),
           (24, {'strand': {'robot': 'r1', 'place': 'bin'}}), world={'pick_s': 8})


def test_a_load_without_an_order_is_delivered():
    passed((2, {'load': 'r1'}), (4, {'unload': {'robot': 'r1', 'place': 'dock'}}), orders=[],
           expect=[{'robot': 'r1', 'at': 'dock'}, {'robot': 'r1', 'at': 'p1', 'from_s': 15}])


def test_orders_are_changed_under_a_new_leader():
    result = passed((2, {'transfer': 'c1'}), (3, {'transfer': 'c2'}),
                    (4, {'amend': {'order_id': 'o', 'priority': 7}}),
                    (4, {'amend_group': {'group': 'g', 'deadline_s': 60}}),
                    (5, {'cancel_group': 'g'}), coordinators=3, step_s=0.01)
    assert result.orders[0].state == 'CANCELLED'


def test_later_items_use_the_names_of_a_changed_site(tmp_path):
    (tmp_path / 'larger.yaml').write_text(yaml.safe_dump(LARGER))
    (tmp_path / 'run.yaml').write_text(yaml.safe_dump(document(
        (2, {'change_site': 'larger.yaml'}), (8, {'kill': 'r2', 'for_s': 7}),
        (13, {'clear': 'r2'}), (14, {'enrol': {'robot': 'r2', 'node': 'annex'}}),
        orders=[{**MOVE, 'pick': 'annex', 'robot': 'r2', 'at_s': 16}],
        expect=[{'robot': 'r2', 'at': 'annex', 'by_s': 15}])))
    self_contained = yaml.safe_load(load_scenario(tmp_path / 'run.yaml').to_yaml())
    result = run_scenario(load_scenario(self_contained))
    assert result.passed, result.summary()
    with pytest.raises(ConfigError, match='orders, item 1.*annex'):
        load_scenario({**self_contained, 'orders': [{**MOVE, 'pick': 'annex'}]})


@pytest.mark.parametrize('put, picked, finding', [
    ('bin', 'dock', 'its load is at bin'), ('belt', 'belt', 'started twice')])
def test_a_wrong_rescue_is_found(put, picked, finding):
    checker = DeliveryChecker([Order('o', 'o', OrderKind.MOVE, 'dock', 'belt')])
    for kind, order, place in (('pick_started', 'o', 'dock'), ('unloaded', 'o', put),
                               ('pick_started', 'o.r1', picked), ('pick', 'o.r1', picked)):
        checker.feed(Happening(0.0, kind, 'r1', order, place))
    assert finding in checker.violations[0]


def test_a_robot_drives_in_a_free_zone_within_the_limiter():
    site = Path(__file__).resolve().parents[2] / 'config' / 'free_zone_site.yaml'
    passed(site=str(site), robots=2, duration_s=200,
           orders=[{'kind': 'move', 'pick': 'pad_1', 'drop': 'dock_1'}])
