# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that charge or rest where others have to pass: they make way, return, and gain charge."""

from itertools import groupby, pairwise
from pathlib import Path

import pytest
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.energy import with_energy_conflicts
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.sim.world import REST_SHARE
import yaml

pytestmark = pytest.mark.tier('commit')

FOLDER = Path(__file__).with_name('charging_and_traffic')
ROTATION = pytest.mark.tier('rotation')


def scenario(name, **changes):
    return {**yaml.safe_load((FOLDER / f'{name}.yaml').read_text()), **changes}


def passed(document, robot=None, full=False):
    """Run a scenario that must pass; return a robot's (time, node, battery) of each second."""
    run, track = Run(load_scenario(document)), []
    robot = robot or next(iter(document['robots']))
    fleet, index = run.fleet, run.fleet.world.index_of[robot]
    run.every(1.0, lambda: track.append(
        (fleet.now_s, fleet.nearest_place(robot), float(fleet.world.battery[index]))))
    result = run.finish(full=full)
    assert result.passed, result.summary()
    return track


def stays(track, place='charger'):
    """Return the samples of each stay at a place."""
    return [list(samples) for at, samples in groupby(track, lambda one: one[1]) if at == place]


@pytest.mark.tier('rotation', but='head_on|one_robot_area|the_queue|two_low|to_pass|full_robot')
@pytest.mark.parametrize('name', sorted(path.stem for path in FOLDER.glob('*.yaml')))
def test_orders_are_done_and_batteries_last(name):
    passed(scenario(name))


@ROTATION
@pytest.mark.parametrize('name', sorted(path.stem for path in FOLDER.glob('long/*.yaml')))
def test_orders_are_done_and_batteries_last_in_a_long_run(name):
    passed(scenario(f'long/{name}'))


@ROTATION
@pytest.mark.parametrize('seed', [22656, 771116, 18200497],
                         ids=['closure', 'rare_reports', 'long_queue'])
def test_low_vehicles_that_share_a_limited_area_do_not_run_empty(seed):
    passed({**with_energy_conflicts(generate(seed)).scenario, 'checks': 'liveness'})


def test_the_oldest_order_runs_during_a_long_queue_also_if_it_names_no_robot():
    document = scenario('delivery_before_the_queue')
    del document['orders'][0]['robot']
    passed(document)


def six_robots_and_one_charger(batteries, first_at, **more):
    bays = range(6)
    site = {'nodes': {'plug': [-3, 0], **{f'n{i}': [3 * i, 0] for i in bays},
                      **{f'p{i}': [3 * i, 3] for i in bays}},
            'edges': [['plug', 'n0'], *([f'n{i - 1}', f'n{i}'] for i in bays[1:]),
                      *([f'n{i}', f'p{i}'] for i in bays)],
            'places': {'plug': ['charger', 'plug'],
                       **{f'p{i}': ['parking', f'p{i}'] for i in bays}}}
    return Run(load_scenario({
        'site': site, 'step_s': 0.1, 'coordinators': 1, 'robot': {'battery_drive_h': 0.1},
        'robots': {f'r{i}': {'at': f'p{i}' if i else first_at, 'battery': batteries[i]}
                   for i in bays}, **more}))


def test_during_a_long_queue_an_order_for_the_robot_that_charges_holds_up_no_other():
    run = six_robots_and_one_charger((0.45, 0.15, 0.16, 0.17, 0.18, 1.0), 'plug', orders=[
        {'order_id': 'blocked', 'kind': 'go', 'drop': 'p0', 'robot': 'r0', 'at_s': 2},
        {'order_id': 'next', 'kind': 'go', 'drop': 'p5', 'robot': 'r5', 'at_s': 4}])
    run.advance(3)
    state = run.fleet.leading_replica().state
    run.advance(5, until=lambda: bool(state.engaged))
    assert list(state.engaged) == ['next']


def test_during_a_long_queue_orders_begin_by_age_and_skip_one_that_nobody_can_do():
    names = ['o1', 'o2', 'o3', 'o4']
    run = six_robots_and_one_charger(
        (0.13, 0.15, 0.17, 0.19, 0.21, 1.0), 'p0', events=[{'at_s': 0, 'drain': 'r4'}],
        orders=[{'order_id': 'blocked', 'kind': 'go', 'drop': 'p4', 'robot': 'r4', 'at_s': 2},
                *({'order_id': name, 'kind': 'go', 'drop': 'p5', 'at_s': 3 + number / 4}
                  for number, name in enumerate(names))])
    run.advance(3)
    state, begun = run.fleet.leading_replica().state, {}
    run.every(0.1, lambda: begun.update(dict.fromkeys(sorted(state.engaged))))
    run.advance(15, until=lambda: len(begun) == len(names))
    assert list(begun) == names
    assert min(run.fleet.world.battery[1:5]) < 0.2, 'the queue is still there'


def charger_on_the_way(waiting=0.28, robots_max=1, places=None, areas=None, orders=()):
    """Return a run after 45 s, and where the robot west of the charger's area was sent."""
    west = [f'w{i}' for i in range(8)]
    nodes = {**{name: [-3 * i - 3, 0] for i, name in enumerate(west)}, 'siding': [-3, 3],
             'home': [-24, 3], 'middle': [0, 0], 'plug': [0, 3], 'east': [3, 0], 'bay': [3, 3],
             'e2': [6, 0], 'far': [6, 3], 'dock': [9, 0]}
    lanes = ['w0 siding', 'w7 home', 'w0 middle', 'middle plug', 'middle east', 'east bay',
             'east e2', 'e2 far', 'e2 dock']
    site = {'nodes': nodes, 'edges': [*map(list, pairwise(west)), *map(str.split, lanes)],
            'places': {'plug': ['charger', 'plug'], 'far': ['parking', 'far'],
                       'bay': ['parking', 'bay'], 'dock': ['station', 'dock'], **(places or {})},
            'areas': {'charging': {'nodes': ['middle', 'plug'], 'robots_max': robots_max},
                      **(areas or {})}}
    run = Run(load_scenario({
        'site': site, 'step_s': 0.1, 'coordinators': 1, 'coordinator': {'park_after_s': 1},
        'orders': list(orders), 'duration_s': 400,
        'robots': {'idle': {'at': 'w1'}, 'charging': {'at': 'plug', 'battery': 0.35},
                   'waiting': {'at': 'bay', 'battery': waiting}}}))
    state, sent = run.fleet.replicas['c1'].state, []
    run.every(0.1, lambda: sent.extend(
        record.parking for name, record in state.robots.items() if name == 'idle'))
    run.advance(45)
    return run, [place for place, _ in groupby(filter(None, sent))]


@pytest.mark.tier('rotation', only='no_queue|area')
@pytest.mark.parametrize('changes, ends_at', [
    ({}, 'w1'), ({'waiting': 1.0}, 'far'), ({'robots_max': 2}, 'far'),
    ({'places': {'home': ['parking', 'home']}}, 'home'),
    ({'areas': {'other': {'nodes': ['w1'], 'robots_max': 1}}}, 'far')],
    ids=['queue', 'no_queue', 'room_in_the_area', 'place_on_its_side', 'in_another_area'])
def test_no_robot_ends_a_turn_at_a_charger_with_a_queue_merely_to_park(changes, ends_at):
    run, sent = charger_on_the_way(**changes)
    assert run.fleet.nearest_place('idle') == ends_at and len(sent) <= 2
    assert ends_at == 'far' or run.fleet.nearest_place('charging') == 'plug'


@pytest.mark.tier('rotation', only='appointment')
@pytest.mark.parametrize('start', [{'not_before': 45}, {'appointment': 190, 'robot': 'idle'}],
                         ids=['not_before', 'appointment'])
def test_a_robot_that_sets_out_for_a_later_order_is_not_called_back_from_that_area(start):
    _, sent = charger_on_the_way(
        places={'home': ['parking', 'home'], 'shelf': ['station', 'siding']},
        orders=[{'order_id': 'o', 'kind': 'move', 'pick': 'dock', 'drop': 'shelf', **start}])
    assert 1 <= len(sent) <= 2


def test_on_a_crowded_site_a_very_low_robot_sets_out_while_its_charger_is_in_use():
    run = Run(load_scenario(with_energy_conflicts(generate(17408168)).scenario))
    fleet = run.fleet
    run.advance(10.0)
    chargers = {fleet.world.site.places[name].node for name in fleet.world.site.chargers}
    reports = [robot.report for robot in fleet.robots.values()]
    assert all(report.battery < 0.5 for report in reports if report.held[0] in chargers)
    assert any(report.goal in chargers and report.battery < 0.15 for report in reports)


@pytest.mark.parametrize('name', ['charger_needed_to_pass',
                                  pytest.param('two_low_robots', marks=ROTATION)])
def test_orders_are_done_without_a_schedule(name):
    passed(scenario(name, coordinator={'schedule_robots_max': 0}))


@ROTATION
@pytest.mark.parametrize('at_s', [10, 42])
def test_a_new_leader_lets_a_robot_go_on_making_way(at_s):
    passed(scenario('charger_needed_to_pass', coordinators=3, step_s=0.01,
                    events=[{'at_s': at_s, 'kill': 'leader'}]))


@ROTATION
@pytest.mark.parametrize('name', ['charger_needed_to_pass', 'charger_in_one_robot_area'])
def test_vda5050_vehicles_make_way_in_the_same_manner(name):
    document = scenario(name)
    passed({**document, 'robots': {robot: {**one, 'vda5050': True}
                                   for robot, one in document['robots'].items()}})


def with_one_order(**r1):
    document = scenario('charger_in_one_robot_area', duration_s=120, expect=[])
    return {**document, 'robots': {**document['robots'], 'r1': r1}, 'orders': [
        *document['orders'][:1], {'kind': 'go', 'drop': 'park_2', 'robot': 'r2', 'after': ['a']}]}


def test_a_charging_robot_leaves_just_in_time_and_returns():
    """Order a takes 68 s without r1, which needs 20 s to get out of its way."""
    document = with_one_order(at='charger', battery=0.28)
    first, second = stays(passed(
        {**document, 'expect': [{'order': 'a', 'state': 'done', 'by_s': 72}]}, full=True))
    assert first[-1][0] > 20.0 and second[-1][0] > 119.0


@ROTATION
def test_a_low_robot_has_more_each_time_that_it_makes_way():
    document = scenario('charger_in_one_robot_area', duration_s=700)
    left_with = [stay[-1][2] for stay in stays(passed(document, full=True))]
    assert len(left_with) > 2 and left_with == sorted(left_with)


@pytest.mark.tier('rotation')
def test_a_loaded_robot_does_not_set_out_for_its_drop_before_it_has_enough():
    """The pause drains r1, so that it reaches the charger too low to make way."""
    document = scenario('charger_in_one_robot_area', duration_s=750)
    document.update(
        robot={'battery_drive_h': 0.1}, world={'charge_hours': 0.02},
        robots={'r1': {'at': 'receiving', 'battery': 0.5}, 'r2': {'at': 'park_2'}},
        orders=[{'kind': 'move', 'pick': 'receiving', 'drop': 'packing', 'robot': 'r1'}],
        events=[{'at_s': 15, 'for_s': 520, 'pause': 'r1'}], expect=[{'state': 'done'}])
    (stay,) = stays(passed(document))
    assert stay[-1][2] > 0.55


def test_a_parked_robot_returns_once_its_way_is_clear():
    document = scenario('charger_on_one_way_loop', duration_s=75, expect=[])
    document['site']['places'].update(charger=['charger', 'q'], park_2=['parking', 'b'])
    document.update(robots={'r1': {'at': 'e'}, 'r2': {'at': 'park_1'}}, orders=[
        {'kind': 'park', 'drop': 'park_2', 'robot': 'r1'},
        {'kind': 'go', 'drop': 'east', 'robot': 'r2', 'at_s': 15},
        {'kind': 'park', 'drop': 'park_1', 'robot': 'r2', 'at_s': 16}])
    first, second = stays(passed(document, full=True), 'park_2')
    assert first[-1][0] > 15.0 and second[-1][0] > 74.0


CORRIDOR = {
    'nodes': {**{f'n{x}': [3 * x, 0] for x in range(5)}, 'p': [3, 3]},
    'edges': [*([f'n{x}', f'n{x + 1}'] for x in range(4)), ['n1', 'p']],
    'places': {'west': ['station', 'n0'], 'east': ['station', 'n4'],
               'charger': ['charger', 'n3'], 'park': ['parking', 'p']}}


@pytest.mark.parametrize('scheduled', [0, 100])
def test_a_wait_for_a_robot_that_must_charge_first_is_no_stall(scheduled):
    run, told = Run(load_scenario({
        'site': CORRIDOR, 'step_s': 0.1, 'coordinators': 1, 'duration_s': 200,
        'coordinator': {'schedule_robots_max': scheduled},
        'robots': {'r1': {'at': 'charger', 'battery': 0.08}, 'r2': {'at': 'west'}},
        'orders': [{'order_id': 'a', 'kind': 'go', 'drop': 'east', 'robot': 'r2'}]})), []
    run.every(1.0, lambda: told.extend(map(run.fleet.why, ('r1', 'r2'))))
    assert run.finish().passed and run.fleet.now_s > 60
    assert not [text for text in told if 'stalled' in text or 'charging at park' in text]


def test_a_vehicle_that_its_safety_field_stops_uses_no_more_than_one_at_rest():
    run = Run(load_scenario({
        'site': CORRIDOR, 'step_s': 0.05, 'coordinators': 1, 'lidar': True,
        'robot': {'battery_drive_h': 0.5},
        'robots': {'r1': {'at': 'park', 'vda5050': True, 'speed_mps': 1.3}},
        'orders': [{'order_id': 'a', 'kind': 'go', 'drop': 'east'}]}))
    run.fleet.world.obstacles = (Obstacle(4.6, 0.3, 0.2, 'box'),)
    run.advance(13)
    before = run.fleet.world.battery[0]
    run.advance(6)  # later, it backs out
    assert 'safety field' in run.fleet.why('r1')
    assert before - run.fleet.world.battery[0] == pytest.approx(6 / 1800 * REST_SHARE, rel=0.05)


@pytest.mark.parametrize('drive_h, areas, parks', [
    (0.02, {}, False), (8.0, {}, True),
    (0.02, {'gate': {'nodes': ['n2'], 'robots_max': 1}}, True)])
def test_a_robot_spends_a_third_of_its_charge_on_parking_only_to_free_an_area(drive_h, areas,
                                                                              parks):
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'p': [0, 12]}, 'areas': areas}
    run = Run(load_scenario({
        'site': site, 'step_s': 0.1, 'coordinators': 1, 'robot': {'battery_drive_h': drive_h},
        'coordinator': {'park_after_s': 2, 'top_up_below': 0},
        'robots': {'r1': {'at': 'n2', 'battery': 0.7}}}))
    run.advance(25, until=lambda: run.fleet.nearest_place('r1') == 'park')
    assert run.fleet.nearest_place('r1') == ('park' if parks else 'n2')


def test_no_robot_parks_while_orders_wait_for_a_low_one():
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'n0': [-24, 0]}}
    run = Run(load_scenario({
        'site': site, 'step_s': 0.1, 'coordinators': 1, 'robot': {'battery_drive_h': 0.1},
        'coordinator': {'park_after_s': 3, 'top_up_below': 0},
        'robots': {'low': {'at': 'west', 'battery': 0.099}, 'full': {'at': 'east'}}}))
    run.advance(10)
    full = run.fleet.leading_replica().state.robots['full']
    assert not full.parking
    run.advance(30, until=lambda: full.parking)
    assert full.parking == 'park'


@pytest.mark.parametrize('battery, parks', [(0.06, False), (0.25, True)])
def test_a_low_robot_that_is_cut_off_from_its_charger_parks_only_if_it_can_afford_to(battery,
                                                                                     parks):
    run = Run(load_scenario({
        'site': CORRIDOR, 'step_s': 0.1, 'coordinators': 1, 'robot': {'battery_drive_h': 0.1},
        'coordinator': {'park_after_s': 5}, 'robots': {'r1': {'at': 'n2', 'battery': battery}},
        'events': [{'at_s': 0, 'block': 'n2-n3'}]}))
    run.advance(25)
    assert run.fleet.nearest_place('r1') == ('park' if parks else 'n2')


def two_low_robots_at_a_fork(*events):
    """Return a run after 120 s; r1 begins on the charger, and r2 can pass it only by the bay."""
    run = Run(load_scenario({
        'site': {'name': 'fork', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'bay': [2, 2]},
                 'edges': [['a', 'b'], ['b', 'c'], ['b', 'bay']],
                 'places': {'park': ['parking', 'a'], 'charger': ['charger', 'c'],
                            'spare': ['parking', 'bay']}},
        'step_s': 0.1, 'coordinators': 1, 'robot': {'battery_drive_h': 0.1},
        'world': {'charge_hours': 0.01},
        'robots': {'r1': {'at': 'c', 'battery': 0.25}, 'r2': {'at': 'a', 'battery': 0.29}},
        'events': list(events)}))
    run.advance(120)
    return run


def test_a_robot_that_was_taken_out_of_a_corridor_keeps_nobody_from_the_charger():
    run = two_low_robots_at_a_fork(
        {'at_s': 0, 'block': 'b-bay'}, {'at_s': 3, 'kill': 'r1'},
        {'at_s': 20, 'send': {'recover': {'robot': 'r1', 'robot_is': 'removed'}}})
    assert run.fleet.world.battery[1] > 0.7


@pytest.mark.parametrize('is_shut_in', [True, False])
def test_a_robot_leaves_its_charger_only_for_one_that_can_get_past_it(is_shut_in):
    run = two_low_robots_at_a_fork(*[{'at_s': 0, 'block': 'b-bay'}] * is_shut_in)
    first, second = run.fleet.world.battery
    assert first > 0.7 and (second > 0.3) != is_shut_in
    if is_shut_in:
        assert list(map(run.fleet.nearest_place, ('r1', 'r2'))) == ['charger', 'park']


@ROTATION
def test_the_first_schedule_of_a_new_leader_sends_no_nearly_empty_robot_past_its_charger():
    run = Run(load_scenario(with_energy_conflicts(generate(18900171)).scenario))
    run.advance(36.0)
    assert run.fleet.nearest_place('small001') == 'charger_3'
