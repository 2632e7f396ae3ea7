# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Scenario files: parsing, events, expectations, results and `swarm simulate`."""

from copy import deepcopy
from dataclasses import FrozenInstanceError
import json
from pathlib import Path

import numpy as np
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.checkers.delivery_checks import DeliveryChecker
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.parse_orders import LEG_KEYS, ORDER_KEYS
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Leg, Order, OrderKind, Pose
import yaml

TOUR = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios' / 'tour.yaml'
# Two parallel corridors, joined at their eastern ends: r1 starts in one and r2 in the other.
SITE = {
    'name': 'yard',
    'nodes': {f'{row}{column}': [2.0 * column, y] for row, y in (('a', 0.0), ('b', 3.0))
              for column in range(4)},
    'edges': [*([f'{row}{column}', f'{row}{column + 1}'] for row in 'ab' for column in range(3)),
              ['a3', 'b3']],
    'places': {'p1': ['parking', 'a0'], 'dock': ['station', 'a1'], 'bench': ['station', 'a2'],
               'plug': ['charger', 'b0'], 'belt': ['station', 'b2']},
    'areas': {'east': {'nodes': ['a2', 'a3']}},
    'devices': {'feeder': {'kind': 'dispenser', 'place': 'belt', 'opens_s': 0.2}}}
QUICK = {'speed_mps': 3.0, 'acceleration_mps2': 4.0, 'brake_mps2': 4.0, 'jerk_mps3': 100.0,
         'yaw_rate_radps': 5.0, 'yaw_acceleration_radps2': 20.0}
GO = {'order_id': 'go', 'kind': 'go', 'drop': 'bench', 'robot': 'r1'}


def document(**keys):
    return {'site': SITE, 'duration_s': 20, 'robot': QUICK, 'robots': {'r1': {'at': 'p1'}},
            'world': {'pick_s': 0.3, 'drop_s': 0.3, 'inspect_s': 0.3}, 'orders': [GO], **keys}


def run(**keys):
    return run_scenario(load_scenario(document(**keys)))


@pytest.fixture(scope='module')
def plain():
    return run()


# Files

@pytest.mark.parametrize('keys, message', [
    ({'evnts': []}, "unknown key 'evnts': did you mean 'events'?"),
    ({'site': None}, 'site is missing'),
    ({'site': {**SITE, 'edgs': []}}, 'site: '),
    ({'robots': {}}, 'robots is {}: it must be a count'),
    ({'robots': 5}, 'has places for 2 robots'),
    ({'robots': {'r1': {'at': 'dok'}}}, "robots, r1: unknown place or node 'dok': did you mean"),
    ({'robots': {'r1': {'speed': 1}}}, "did you mean 'speed_mps'"),
    ({'robots': {'r1': {'speed_mps': '1 m/s'}}}, 'a number without a unit'),
    ({'robots': {'r1': {'speed_mps': 50}}}, 'robots, r1: speed_mps is 50.0: it must be between'),
    ({'robots': {'r1': {'battery': 80}}}, 'battery is 80: it must be a number from 0 to 1'),
    ({'robots': {'r1': {'footprint_radius_m': 2}}}, 'larger than the site yard allows'),
    ({'robot': {'footprint_radius_m': 2}}, 'larger than the site yard allows'),
    ({'robots': {'r1': {'watchdog_s': 0.3}}}, 'set it under `robot`'),
    ({'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'a0'}}}, 'r1 at p1 and r2 at p1 overlap'),
    ({'robots': {'c1': {}}}, 'reserved'),
    ({'orders': GO}, 'a list, with a dash'),
    ({'orders': [GO] * 10_001}, 'more than 10000'),
    ({'orders': [GO, GO]}, "orders, item 2: order_id 'go' is already"),
    ({'orders': [{**GO, 'drop': 'bnch'}]}, "did you mean 'bench'"),
    ({'orders': [{**GO, 'kind': 'mvoe'}]}, "did you mean 'move'"),
    ({'orders': [{'kind': 'go'}]}, 'drop'),
    ({'orders': [{**GO, 'after': 'later'}]}, "unknown earlier order 'later'"),
    ({'orders': [{**GO, 'at_s': 21}]}, 'raise duration_s'),
    ({'events': [{'block': 'a0-a2'}]}, 'events, item 1: yard has no lane a0-a2'),
    ({'events': [{'block': '99'}]}, 'needs places, nodes or lanes'),
    ({'events': [{'fail': 'dock'}]}, 'use one of feeder, plug'),
    ({'events': [{'kill': 'c2'}]}, "unknown robot or coordinator 'c2'"),
    ({'events': [{'kill': 'r1', 'fail': 'plug'}]}, 'cannot be combined'),
    ({'events': [{'at_s': 1}]}, 'needs one of the keys'),
    ({'events': [{'cancel': 'go', 'for_s': 1}]}, 'cannot be undone'),
    ({'events': [{'message_loss': 30}]}, 'from 0 to 1'),
    ({'expect': [{'order': 'go', 'state': 'don'}]}, "did you mean 'done'"),
    ({'expect': [{'order': 'go', 'at': 'dock'}]}, 'at applies to robots'),
    ({'expect': [{'state': 'done', 'from_s': 5, 'by_s': 4}]}, 'before from_s'),
    ({'robots': {'r1': {'at': 'p1', 'vda5050': True, 'camera': True}}}, 'no camera images'),
])
def test_a_mistake_is_named_with_its_position(keys, message):
    with pytest.raises(ConfigError) as raised:
        load_scenario(document(**keys))
    assert message in str(raised.value)


def slots(value):
    """Yield (container, key) of every value in a document."""
    for key in value if isinstance(value, dict) else range(len(value)):
        yield value, key
        if isinstance(value[key], (dict, list)) and key != 'site':
            yield from slots(value[key])


@pytest.mark.tier('commit')
def test_a_value_of_the_wrong_type_anywhere_is_a_config_error(monkeypatch):
    tour = load_scenario(TOUR)
    monkeypatch.setattr('robot_swarm_orch.sim.scenarios.parse_sites.load_site',
                        lambda _: tour.site)
    given = {**tour.to_dict(), 'robot': {'horizon': 8, 'tools': ['scan']}}
    for container, key in list(slots(given)):
        before = container[key]
        for container[key] in ([[]], float('nan'), 10 ** 400):
            with pytest.raises(ConfigError):
                load_scenario(given)
        container[key] = before


def test_orders_have_the_fields_of_the_http_api():
    requests = pytest.importorskip('robot_swarm_orch.gateway.schemas.order_requests')
    assert set(ORDER_KEYS) == {'at_s', 'every_s', *requests.GivenOrder.model_fields}
    assert set(LEG_KEYS) == set(requests.GivenLeg.model_fields)


@pytest.mark.parametrize('encoding', ('utf-8-sig', 'utf-16'))
def test_names_stay_as_written_and_the_site_is_found_beside_the_file(tmp_path, encoding):
    (tmp_path / 'maps').mkdir()
    (tmp_path / 'maps' / 'site.yaml').write_text(
        'name: yard\nnodes: {a: [0, 0], b: [3, 0]}\nedges: [[a, b]]\n'
        'places: {010: [parking, a], no: [station, b]}\n')
    path = tmp_path / 'night shift.yaml'
    path.write_text('site: maps\\site.yaml\r\nrobots: {r1: {at: 010}}\r\n'
                    'orders: [{order_id: 007, kind: GO, drop: no}]\r\n', encoding)
    scenario = load_scenario(path)
    order = scenario.script.orders[0].order
    assert (scenario.name, order.order_id, order.drop) == ('night shift', '007', 'no')
    path.write_text(scenario.to_yaml())
    (tmp_path / 'maps' / 'site.yaml').unlink()
    again = load_scenario(path)
    assert again.script == scenario.script and again.to_dict() == scenario.to_dict()


def test_a_scenario_does_not_change_with_the_mapping_that_it_came_from():
    given = deepcopy(document(seed=np.int64(3)))
    scenario = load_scenario(given)
    given['orders'].clear()
    scenario.to_dict()['robots'].clear()
    assert yaml.safe_load(scenario.to_yaml()) == document(name='scenario', seed=3)


# Runs

def test_a_run_ends_with_its_last_order_and_its_seed_replays_it(plain):
    assert plain.passed and plain.orders[0].ended_s < plain.time_s <= plain.orders[0].ended_s + 0.1
    assert (plain.robots[0].near, round(plain.driven_m)) == ('bench', 4)
    assert run() == plain
    assert run(seed=2).samples != plain.samples
    with pytest.raises(FrozenInstanceError):
        plain.seed = 2


def test_each_robot_has_its_own_speed_size_and_battery():
    fleet = Run(load_scenario(document(
        robots={'r1': {'at': 'p1'}, 'r2': {'at': 'b1', 'speed_mps': 0.5, 'acceleration_mps2': 0.25,
                                           'footprint_radius_m': 0.3, 'battery_drive_h': 0.08}},
        orders=[GO, {'kind': 'go', 'drop': 'plug', 'robot': 'r2'}])))
    result = fleet.finish()
    steps_s, *steps_m = np.diff([(one.time_s, *one.x_m) for one in result.samples], axis=0).T
    speeds = np.abs(steps_m) / steps_s
    assert result.passed and speeds[0].max() > 2.0 and 0.4 < speeds[1].max() < 0.52
    assert fleet.fleet.world.radii_m.tolist() == [0.75, 0.3]
    assert 0.95 - result.robots[1].battery > 50 * (0.95 - result.robots[0].battery) > 0.0


@pytest.mark.tier('commit')
@pytest.mark.parametrize('vda5050', (False, True))
def test_orders_of_every_kind_are_done_without_a_false_alarm(vda5050):
    there, back = ({'kind': 'move', 'pick': pick, 'drop': drop}
                   for pick, drop in (('dock', 'bench'), ('bench', 'dock')))
    result = run(
        duration_s=90, coordinator={'inspect_places_max': 1},
        robots={'r1': {'at': 'p1', 'vda5050': vda5050, 'tools': 'scan', 'battery': 0.9995}},
        world={**document()['world'], 'charge_hours': 0.01},
        orders=[{'kind': 'sequence', 'legs': [there, back], 'priority': 120},
                {'kind': 'act', 'place': 'dock', 'action': 'scan', 'parameters': {'lane': 3}},
                {'kind': 'inspect', 'places': ['dock', 'bench']},
                {'kind': 'park', 'drop': 'p1', 'after': 'order-2'},
                {'kind': 'charge', 'robot': 'r1', 'after': ['order-3', 'order-4']}])
    assert result.passed, result.summary()
    assert [order.state for order in result.orders] == ['DONE'] * 5


@pytest.mark.parametrize('event', [
    {'block': 'dock-bench'}, {'block': ['a1']}, {'close': 'east'}, {'pause': 'r1'},
    {'pause': 'fleet'}, {'pause': 'east'}, {'drain': 'r1'}, {'kill': 'r1'}, {'kill': 'leader'},
    {'disconnect': 'r1'}, {'disconnect': 'c1'}, {'message_loss': 1.0}], ids=str)
def test_an_event_holds_an_order_up_until_it_is_undone(event, plain):
    assert plain.time_s < 3.5
    result = run(events=[{'at_s': 0.1, 'for_s': 4, **event}], orders=[{**GO, 'at_s': 0.3}])
    assert result.passed and result.orders[0].ended_s > 4.1, result.summary()
    assert [(one.time_s, one.rejection) for one in result.events] == [(0.1, ''), (4.1, '')]


@pytest.mark.tier('commit')
def test_the_fleet_drives_on_when_the_leader_of_three_is_killed(plain):
    """The first kill waits for the election; commands and orders reach the successor."""
    result = run(coordinators=3, events=[{'kill': 'leader'}, {'at_s': 0.2, 'pause': 'r1'},
                                         {'at_s': 1, 'restart': 'leader'},
                                         {'at_s': 1, 'resume': 'r1'}])
    killed, restarted = (one for one in result.events if one.text[:-3] in ('kill', 'restart'))
    assert killed.time_s > 0.1 and killed.text[-2:] == restarted.text[-2:]
    assert result.passed and result.time_s < plain.time_s + 2.0
    assert not any(one.rejection for one in result.events)


def test_a_charger_and_a_dispenser_work_only_after_their_repair():
    result = run(robots={'r1': {'at': 'plug', 'battery': 0.5}, 'r2': {'at': 'belt'}},
                 orders=[{'order_id': 'o', 'kind': 'move', 'pick': 'belt', 'drop': 'bench'}],
                 events=[{'fail': 'plug', 'for_s': 2}, {'fail': 'feeder', 'for_s': 3}],
                 expect=[{'robot': 'r1', 'battery_above': 0.5}, {'state': 'picking'},
                         {'order': 'o', 'why_contains': 'FEEDER'}])
    charges_s, picks_s, says_s = (check.time_s for check in result.checks[:3])
    assert result.passed and 2.0 < charges_s < 3.0 < picks_s and says_s < 3.0


@pytest.mark.tier('commit')
def test_a_cancelled_order_need_not_be_done_and_a_rejected_command_is_reported():
    result = run(orders=[GO, {**GO, 'order_id': 'next', 'at_s': 1}],
                 events=[{'at_s': 0.5, 'cancel': 'go'}, {'at_s': 15, 'kill': 'r1'}])
    assert result.passed and [order.state for order in result.orders] == ['CANCELLED', 'DONE']
    assert 'The run ended before 1 of the events' in result.summary()
    result = run(world={'pick_s': 0, 'drop_s': 5}, events=[{'at_s': 7, 'cancel': 'o'}],
                 orders=[{'order_id': 'o', 'kind': 'move', 'pick': 'dock', 'drop': 'bench'}])
    assert result.events[0].rejection and 'Rejected commands' in result.summary()


@pytest.mark.parametrize('expectation, line', [
    ({'state': 'done', 'by_s': 1}, '1.0 s: expected that go is DONE by 1 s, but it is ASSIGNED'),
    ({'state': ['failed', 'cancelled']}, 'go is FAILED or CANCELLED, but it is DONE'),
    ({'robot': 'r1', 'at': 'p1', 'from_s': 1.5, 'by_s': 1.6}, 'r1 is at p1 from 1.5 s by 1.6 s'),
    ({'battery_never_below': 0.96}, 'is never below 96 %, but it has 95.0 %'),
    ({'battery_never_below': 0.95}, 'is never below 95 %, but it has just under 95.0 %'),
    ({'battery_above': 0.96, 'by_s': 0.5}, 'is above 96 % by 0.5 s, but it has 95.0 %'),
    ({'robot': 'r1', 'why_contains': 'fire', 'by_s': 1}, 'but it says: r1 is driving to bench')])
def test_an_unmet_expectation_ends_the_run_and_says_what_was_found(expectation, line):
    result = run(expect=[expectation])
    assert not result.passed and result.time_s < 4.0 and line in result.summary()


def test_by_default_an_open_order_or_an_empty_battery_fails():
    result = run(duration_s=3, events=[{'pause': 'r1'}], orders=[{**GO, 'at_s': 0.5}])
    assert not result.passed and 'paused' in result.orders[0].why
    assert result.orders[0].why in result.summary()
    assert 'is never empty' in run(robots={'r1': {'battery': 0}}, orders=[]).summary()


def test_with_nothing_to_wait_for_or_with_full_a_run_lasts_to_its_end():
    assert run(duration_s=1, expect=[{'state': 'any'}]).time_s == 1.0
    scenario = load_scenario(document(duration_s=2, expect=[{'state': 'assigned'}]))
    times_s = []
    result = run_scenario(scenario, full=True, progress=lambda time_s, _: times_s.append(time_s))
    assert result.passed and result.time_s == 2.0 and times_s == [0.5, 1.0, 1.5, 2.0]


def test_a_contact_fails_a_run_whatever_it_expects():
    one = Run(load_scenario(document(robots={'r1': {'at': 'p1'}, 'r2': {'at': 'plug'}})))
    one.fleet.world.put(1, Pose(0.0, 1.0, 0.0))
    result = one.finish()
    assert not result.passed and result.time_s == 0.5 and 'r1 and r2 overlap' in result.summary()


def test_a_crash_of_the_code_under_test_is_a_failed_run(monkeypatch):
    def tick(*_):
        raise InvariantError('planted')
    monkeypatch.setattr(RobotAgent, 'tick', tick)
    assert 'crashed with InvariantError: planted' in run().violations[0]


@pytest.mark.parametrize('places, violation', [
    ('a b  b c', ''), ('a x  x b  b c', ''), ('a b', 'nothing was dropped at c'),
    ('a b  b c  b c', 'was started twice'), ('a b  b c  c b', 'was started twice')])
def test_the_delivery_checker_allows_legs_and_handovers_but_no_repetition(places, violation):
    checker = DeliveryChecker([Order('o', 'o', OrderKind.SEQUENCE, '', '', legs=(
        Leg(OrderKind.MOVE, 'a', 'b'), Leg(OrderKind.MOVE, 'b', 'c')))])
    for number, place in enumerate(places.split()):
        step = ('pick', 'drop')[number % 2]
        for kind in (f'{step}_started', step):
            checker.feed(Happening(float(number), kind, 'r1', 'o', place))
    checker.close(['o'])
    assert violation in checker.violations[0] if violation else not checker.violations


# The command

def simulate(tmp_path, *arguments, **keys):
    (tmp_path / 's.yaml').write_text(json.dumps(document(**keys)))
    return main(['simulate', str(tmp_path / 's.yaml'), *map(str, arguments)])


def test_the_command_prints_json_and_saves_a_file_that_replays_the_run(tmp_path, capsys):
    assert simulate(tmp_path, '--json', '--seed', 7, '--save', tmp_path / 'bug.yaml') == 0
    printed = json.loads(capsys.readouterr().out)
    assert (printed['passed'], printed['seed'], printed['orders'][0]['state']) == (True, 7, 'DONE')
    assert main(['simulate', str(tmp_path / 'bug.yaml'), '--json']) == 0
    assert json.loads(capsys.readouterr().out) == printed


@pytest.mark.tier('commit')
def test_the_command_draws_a_failed_run(tmp_path, capsys):
    pytest.importorskip('matplotlib')
    assert simulate(tmp_path, '--picture', tmp_path / 'run.svg', duration_s=1, name='$5 $^',
                    events=[{'close': 'east'}]) == 1
    assert capsys.readouterr().out.startswith('FAIL $5 $^ (seed 1) after 1.0 s: 0 of 1 orders')
    picture = (tmp_path / 'run.svg').read_text('utf-8')
    assert all(text in picture for text in ('close east', 'bench', 'go (', 'battery'))


def test_the_command_rejects_bad_input_before_it_runs(tmp_path, capsys):
    assert simulate(tmp_path, robts=1) == 2
    assert simulate(tmp_path, '--save', tmp_path / 's.yaml') == 2
    assert simulate(tmp_path, '--picture', tmp_path / 'none' / 'run.png') == 2
    (tmp_path / 'site.yaml').write_text(json.dumps(SITE))
    assert main(['simulate', str(tmp_path / 'site.yaml')]) == 2
    printed = capsys.readouterr()
    assert not printed.out and all(text in line for text, line in zip(
        ("s.yaml: unknown key 'robts'", 'exists', 'does not exist', 'this is a site file'),
        printed.err.splitlines(), strict=True))
