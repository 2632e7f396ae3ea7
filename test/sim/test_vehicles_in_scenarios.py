# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""VDA 5050 vehicles in scenarios, together with each of the other features."""

from dataclasses import replace

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from test_scenario_operator import document, LARGER, passed, SITE

pytestmark = pytest.mark.tier('commit')

AGV = {'r1': {'at': 'p1', 'vda5050': True}}
TWO_FLOORS = {
    'name': 'floors',
    'nodes': {f'{name}{floor}': [x, y + 20.0 * floor] for floor in (0, 1) for name, (x, y) in {
        'a': (0, 0), 'lobby': (3, 0), 'cab': (6, 0), 'p': (0, -3), 's': (0, 3)}.items()},
    'edges': [[f'{a}{floor}', f'{b}{floor}'] for floor in (0, 1)
              for a, b in (('a', 'lobby'), ('lobby', 'cab'), ('a', 'p'), ('a', 's'))],
    'places': {f'{name}_{floor}': [kind, f'{name[0]}{floor}'] for floor in (0, 1)
               for name, kind in (('park', 'parking'), ('station', 'station'))},
    'devices': {'lift': {'kind': 'lift', 'nodes': {'ground': 'cab0', 'upper': 'cab1'},
                         'opens_s': 1, 'rides_s': 2}}}
ZONE = {**SITE, 'robots': {'own': {'names': 'own*'}, 'agv': {'names': 'r*'}},
        'nodes': {**SITE['nodes'], 'gate': [6.0, -2.0]}, 'edges': [*SITE['edges'], ['a2', 'gate']],
        'free_zones': {'yard': {'polygon': [[2, -10], [10, -10], [10, -2.9], [2, -2.9]],
                                'doors': ['gate']}},
        'places': {**SITE['places'], 'pad': ['station', 'yard', 6.0, -5.0],
                   'spare': ['parking', 'yard', 4.0, -8.0]}}


def go(place, **more):
    return {'kind': 'go', 'drop': place, **more}


def test_a_vehicle_rides_a_lift_on_a_site_whose_levels_have_frames_of_their_own():
    passed(site={**TWO_FLOORS, 'levels': {'upper': {'at': [0, 20]}}},
           robots={'r1': {'at': 'park_0', 'vda5050': True}}, orders=[go('station_1')])


def test_a_dead_vehicle_is_enrolled_on_another_floor():
    passed((3, {'kill': 'r1', 'for_s': 15}), (14, {'clear': 'r1'}),
           (16, {'enrol': {'robot': 'r1', 'node': 'park_1'}}), site=TWO_FLOORS,
           robots={'r1': {'at': 'park_0', 'vda5050': True}},
           orders=[go('station_0'), go('station_1', at_s=20)],
           expect=[{'order': 'order-1', 'state': 'any'}])


def test_a_vehicle_drives_to_a_place_that_a_site_change_adds():
    passed((2, {'change_site': LARGER}), robots=AGV, orders=[go('annex', at_s=10)])


def test_a_vehicle_rides_to_a_level_that_a_site_change_adds():
    one = {'name': 'floors', 'nodes': {name: at for name, at in TWO_FLOORS['nodes'].items()
                                       if name.endswith('0')}, 'edges': TWO_FLOORS['edges'][:4]}
    passed((2, {'change_site': {**TWO_FLOORS, 'levels': {'upper': {'at': [0, 20]}}}}), site=one,
           orders=[go('station_1', at_s=10)], robots={'r1': {'at': 'p0', 'vda5050': True}})


def test_a_vehicle_is_driven_by_hand_and_then_finishes_its_order():
    passed((3, {'manual': 'r1'}), (8, {'move': {'robot': 'r1', 'to': ['a1', 'a0']}}),
           (9, {'automatic': 'r1'}), robots=AGV, expect=[{'robot': 'r1', 'at': 'a0'}])


def test_a_vehicle_stops_for_a_person_and_has_none_of_the_cameras_of_the_fleet():
    result = passed(robots=AGV, orders=[go('belt')], lidar=True, robot={'camera': True},
                    people=[{'at': [9, -3], 'walks_to': [9, 0], 'trigger_m': 6, 'stay_s': 8}])
    assert 0.0 < result.encounters.gap_min_m < 0.3


def test_a_vehicle_works_beside_a_free_zone_that_it_is_kept_out_of():
    robots = {**AGV, 'own1': {'at': 'p2'}}
    with pytest.raises(ConfigError, match='r1 cannot enter free zones, such as yard'):
        run_scenario(load_scenario(document(site=ZONE, robots=robots)))
    result = passed(site={**ZONE, 'areas': {'entry': {'nodes': ['gate'], 'only': ['own']}}},
                    robots=robots, orders=[go('pad'), go('belt')])
    assert [order.robot for order in result.orders] == ['own1', 'r1']


def test_a_vehicle_backs_out_of_a_two_way_aisle_from_either_end():
    aisle = {'nodes': {name: [3 * x, 0] for x, name in enumerate('abcde')},
             'edges': [list(lane) for lane in zip('abcd', 'bcde')],
             'no_turn': [{'nodes': ['b', 'c', 'd']}],
             'places': {'west': ['parking', 'a'], 'rack': ['station', 'c'],
                        'east': ['parking', 'e']},
             'robots': {'cart': {'names': 'r*', 'footprint': [
                 [0.7, 0.35], [0.7, -0.35], [-0.8, -0.35], [-0.8, 0.35]]}}}
    for end in ('west', 'east'):
        passed(site=aisle, robots={'r1': {'at': end, 'vda5050': True}}, orders=[{
            'kind': 'sequence', 'legs': [{'kind': 'go', 'drop': one} for one in ('rack', end)]}])


@pytest.mark.parametrize('limits', [
    {'speed_mps': 0.3, 'acceleration_mps2': 0.1}, {'brake_mps2': 0.3, 'yaw_rate_radps': 0.1}])
def test_a_vehicle_bids_by_its_factsheet_as_a_native_robot_by_its_parameters(limits):
    def offers(robot, factsheet, *events):
        run = Run(load_scenario(document(
            *events, robots={'r2': {'at': 'p2'}, 'r1': {'at': 'p1', **robot}}, duration_s=15,
            orders=[go('dock', at_s=6, tools=['saw'])], coordinator={'robot_silent_s': 10})))
        for one in run.fleet.bought.values():
            one.robot.config = replace(one.robot.config, **factsheet)
        r1 = run.fleet.robots['r1']
        while not (r1.outputs and r1.outputs.bid) and run.fleet.now_s < 15.0:
            run._advance(run.fleet.stride)
        return r1.outputs.bid.offers[0][1]
    native_s = offers(limits, {})
    assert native_s > 2.0 * offers({'vda5050': True}, {})
    assert offers({'vda5050': True}, limits) == pytest.approx(native_s)
    assert offers({'vda5050': True}, limits, (1, {'change_site': LARGER})) == pytest.approx(
        native_s)


def test_a_vehicle_without_a_load_sensor_works_again_after_its_load_is_taken_off_in_a_restore():
    move = {'kind': 'move', 'pick': 'west', 'drop': 'east'}
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [12, 0]}, 'edges': [['a', 'b']],
                 'places': {'west': ['station', 'a'], 'east': ['station', 'b']}},
        'robots': {'agv': {'at': 'west', 'vda5050': True, 'liberties': {'omits': ['loads']}}},
        'world': {'pick_s': 1, 'drop_s': 1}, 'step_s': 0.1, 'duration_s': 90, 'check_log': True,
        'orders': [{**move, 'order_id': 'lost', 'at_s': 3},
                   {**move, 'order_id': 'next', 'at_s': 40}],
        'events': [{'at_s': 2, 'inject': 'back_up'},
                   {'at_s': 8, 'inject': 'restore_backup', 'for_s': 3}],
        'expect': [{'order': 'lost', 'state': 'any'}]}))
    assert result.passed, result.summary()


def test_a_polygon_vehicle_does_not_drive_forwards_against_a_one_way_lane():
    ring = ['a', 'b', 'c', 'd', 'e', 'f']
    run = Run(load_scenario({
        'site': {'name': 'ring', 'footprint_radius_m': 0.75,
                 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [8, 6], 'e': [4, 6],
                           'f': [0, 6]},
                 'edges': [[*lane, 'oneway'] for lane in (*zip(ring, [*ring[1:], 'a']), 'be')],
                 'places': {'park': ['parking', 'a'], 'via': ['station', 'c'],
                            'goal': ['station', 'f']},
                 'robots': {'agv': {'names': 'r*', 'backwards_mps': 1.0, 'footprint': [
                     [0.6, 0.35], [0.6, -0.35], [-0.6, -0.35], [-0.6, 0.35]]}}},
        'step_s': 0.1, 'coordinators': 1,
        'robots': {'r1': {'at': 'c', 'vda5050': True}}, 'lidar': True,
        'obstacles': [{'at': [8, 1.4], 'kind': 'box', 'until_s': 60}], 'duration_s': 150,
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}]}))
    result = run.finish()
    assert result.passed, result.summary()
