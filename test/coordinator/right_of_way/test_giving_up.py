# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot gives up a lift, door, dock or charger that does not come, and takes another."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

pytestmark = pytest.mark.tier('commit')

CABIN, CABIN_UPSTAIRS, EXIT_UPSTAIRS = [8, 4], [8, 24], [8, 22]
UP = {'kind': 'go', 'drop': 'goal', 'robot': 'r1'}
UNSCHEDULED = {'coordinator': {'schedule_robots_max': 0}}


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.tier('rotation'))


def two_lifts():
    """Return two floors with a corridor each; the lift `near` is 4 m before the lift `far`."""
    nodes, edges = {}, []
    for floor, y_m in (('g', 0), ('u', 20)):
        nodes.update({f'{floor}{i}': [4 * i, y_m] for i in range(4)})
        nodes.update({f'{floor}_near': [8, y_m + 4], f'{floor}_far': [12, y_m + 4],
                      f'{floor}_a': [0, y_m - 3], f'{floor}_b': [0, y_m + 3]})
        edges += [[f'{floor}{a}', f'{floor}{b}'] for a, b in (
            (0, 1), (1, 2), (2, 3), (2, '_near'), (3, '_far'), (0, '_a'), (0, '_b'))]
    return {'name': 'hall', 'nodes': nodes, 'edges': edges,
            'places': {'p1': ['parking', 'g_a'], 'p2': ['parking', 'g_b'],
                       'goal': ['parking', 'u_a'], 'goal_2': ['parking', 'u_b']},
            'devices': {name: {'kind': 'lift', 'nodes': {'low': f'g_{name}', 'up': f'u_{name}'}}
                        for name in ('near', 'far')}}


def two_rooms():
    """Return rooms with two doors between them; the second has two docks and two chargers."""
    nodes = {'p': [0, -3], 'source': [-3, 0], 'a': [0, 0], 'd1': [4, 0], 'b': [8, 0],
             'a2': [0, 6], 'd2': [4, 6], 'b2': [8, 6], 'c': [12, 0], 's1': [12, -3],
             's2': [16, 0], 'k1': [8, -3], 'k2': [8, 9]}
    lanes = 'p-a source-a a-d1 d1-b a-a2 a2-d2 d2-b2 b2-b b-c c-s1 c-s2 b-k1 b2-k2'
    return {'name': 'rooms', 'nodes': nodes, 'edges': [one.split('-') for one in lanes.split()],
            'places': {'p1': ['parking', 'p'], 'store': ['station', 'source'],
                       'dock_1': ['station', 's1'], 'dock_2': ['station', 's2'],
                       'charger_1': ['charger', 'k1'], 'charger_2': ['charger', 'k2']},
            'place_groups': {'docks': ['dock_1', 'dock_2']},
            'docking': {name: {'distance_m': 0.4} for name in ('dock_1', 'charger_1')},
            'devices': {'door_1': {'kind': 'door', 'nodes': ['d1']},
                        'door_2': {'kind': 'door', 'nodes': ['d2']}}}


def assert_passes(site, trouble, **keys):
    """Run with a person who stays at [x, y], or with a device or place that fails for good."""
    fault = ({'people': [{'at': trouble}], 'lidar': True} if isinstance(trouble, list)
             else {'events': [{'at_s': 0.5, 'fail': trouble}]})
    result = run_scenario(load_scenario({
        'site': site, 'step_s': 0.1, 'duration_s': 300, 'robots': {'r1': {'at': 'p1'}},
        **fault, **keys}))
    assert result.passed, result.summary()


@pytest.mark.parametrize('trouble', [CABIN, slow(CABIN_UPSTAIRS), EXIT_UPSTAIRS, slow('near')])
def test_a_robot_takes_the_other_lift(trouble):
    assert_passes(two_lifts(), trouble, orders=[UP])


@pytest.mark.parametrize('trouble, keys', [
    slow(CABIN, {}), slow(CABIN, UNSCHEDULED), slow(EXIT_UPSTAIRS, {}),
    slow(EXIT_UPSTAIRS, UNSCHEDULED)])
def test_a_robot_takes_the_other_lift_with_a_second_robot_behind_it(trouble, keys):
    assert_passes(two_lifts(), trouble, robots={'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}},
                  orders=[UP, {'kind': 'go', 'drop': 'goal_2', 'robot': 'r2'}], **keys)


@pytest.mark.tier('rotation')
def test_a_vda_5050_vehicle_takes_the_other_lift():
    assert_passes(two_lifts(), CABIN, robots={'r1': {'at': 'p1', 'vda5050': True}}, orders=[UP],
                  step_s=0.05)


@pytest.mark.parametrize('trouble', [slow([4, 0]), slow('door_1')])
def test_a_robot_takes_the_other_door(trouble):
    assert_passes(two_rooms(), trouble, orders=[{'kind': 'go', 'drop': 'dock_2'}])


@pytest.mark.parametrize('trouble', [slow([12, -3]), slow('dock_1')])
@pytest.mark.parametrize('places', [
    {'pick': 'store', 'drop': 'docks'}, {'pick': 'docks', 'drop': 'store'},
    {'pick': 'store', 'drop': 'dock_1', 'alternates': ['dock_2']}])
def test_a_robot_takes_the_other_dock(trouble, places):
    assert_passes(two_rooms(), trouble, orders=[{'kind': 'move', **places}])


@pytest.mark.parametrize('trouble', [slow([8, -3]), slow('charger_1')])
def test_a_low_robot_takes_the_other_charger(trouble):
    assert_passes(two_rooms(), trouble, robots={'r1': {'at': 'p1', 'battery': 0.2}},
                  expect=[{'robot': 'r1', 'battery_above': 0.22}])


@pytest.mark.parametrize('trouble', [[8, -3], slow('charger_1')])
def test_an_order_to_charge_takes_the_other_charger(trouble):
    assert_passes(two_rooms(), trouble, robots={'r1': {'at': 'p1', 'battery': 0.9}},
                  world={'charge_hours': 0.05}, orders=[{'kind': 'charge'}])
