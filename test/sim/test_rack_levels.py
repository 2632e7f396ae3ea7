# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Several places at one node: which robot serves which, and what its payload device is told."""

import pytest
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import LoadAction, OrderState

pytestmark = pytest.mark.tier('commit')

POCKETS = ('west', 'desk', 'bay', 'east')
SITE = {
    'nodes': {name: [2 * index, y_m] for index, place in enumerate(POCKETS)
              for name, y_m in ((f'n{index}', 0), (place, 2))},
    'edges': [*([f'n{index}', f'n{index + 1}'] for index in range(3)),
              *([f'n{index}', place] for index, place in enumerate(POCKETS))],
    'places': {'west': ['parking', 'west'], 'east': ['parking', 'east'],
               'desk': ['station', 'desk'],
               'top': ['storage', 'bay', {'height_m': 3, 'side': 'left'}],
               'low': ['storage', 'bay', {'height_m': 0, 'side': 'right'}]},
    'place_groups': {'rack': ['top', 'low']},
    'robots': {'short': {'names': 'short', 'reach_m': 1}, 'tall': {'names': 'tall', 'reach_m': 3}}}
SHORT = {'short': {'at': 'west'}}
BOTH = {**SHORT, 'tall': {'at': 'east'}}


def run(robots, *orders, events=(), site=SITE, duration_s=150):
    """Return the statuses, and robot, place and parameters of each pick and drop."""
    one = Run(load_scenario({
        'site': site, 'robots': robots, 'step_s': 0.05, 'duration_s': duration_s,
        'events': list(events), 'orders': [
            {'order_id': f'o{number}', 'at_s': 3, 'kind': 'move', 'pick': 'desk', **order}
            for number, order in enumerate(orders)]}))
    world, asked = one.fleet.world, {}
    request_load = world.request_load

    def note(robot, request):
        if request.action in (LoadAction.PICK, LoadAction.DROP):
            asked[robot, request.action_id] = (world.robots[robot], request.place,
                                               dict(request.parameters))
        request_load(robot, request)
    world.request_load = note
    one.finish()
    return one.fleet.statuses, list(asked.values())


@pytest.mark.parametrize('is_vda5050, docks', [(False, False), (True, False), (False, True)])
def test_a_load_moves_between_levels_with_their_heights_and_sides(is_vda5050, docks):
    statuses, asked = run(
        {'tall': {'at': 'east', 'vda5050': is_vda5050}},
        {'pick': 'low', 'drop': 'top', 'drop_parameters': {'height': 9, 'lhd': 'fork'}},
        site={**SITE, 'docking': dict.fromkeys(('low', 'top') * docks, {'distance_m': 0.3})})
    assert statuses['o0'].state == OrderState.DONE
    assert [(place, given['height'], given['side']) for _, place, given in asked] == [
        ('low', 0.0, 'right'), ('top', 3.0, 'left')]
    assert asked[1][2]['lhd'] == 'fork'


@pytest.mark.parametrize('order, events', [
    ({'drop': 'top'}, []), ({'drop': 'rack'}, [{'occupy': 'low'}]),
    ({'drop': 'low', 'alternates': ['top']}, [{'occupy': 'low'}])])
def test_the_nearer_robot_does_not_get_an_order_beyond_its_reach(order, events):
    statuses, _ = run(BOTH, order, events=events, duration_s=7)
    assert statuses['o0'].robot == 'tall'


def test_a_robot_gets_the_places_of_a_group_that_it_reaches_and_no_more():
    statuses, asked = run(SHORT, {'drop': 'rack'}, {'drop': 'rack'}, duration_s=50)
    assert [place for _, place, _ in asked] == ['desk', 'low']
    assert 'top at 3 m is beyond the reach of short' in statuses['o1'].reason


def test_an_order_that_no_robot_can_reach_says_so():
    statuses, _ = run(SHORT, {'drop': 'top'}, duration_s=5)
    assert statuses['o0'].reason == 'no robot can take it: 1 cannot reach that height'


def test_a_load_is_handed_to_a_taller_robot_when_the_last_low_place_fills():
    statuses, asked = run(BOTH, {'drop': 'rack'}, events=[{'at_s': 22, 'occupy': 'low'}])
    assert statuses['o0'].state == OrderState.DONE
    assert [one[:2] for one in asked] == [
        ('short', 'desk'), ('short', 'desk'), ('tall', 'desk'), ('tall', 'top')]


def test_an_order_changes_robots_when_a_site_change_swaps_their_reach():
    swapped = {**SITE, 'robots': {'short': {'names': 'short'},
                                  'tall': {'names': 'tall', 'reach_m': 1}}}
    _, asked = run(BOTH, {'drop': 'top'}, events=[{'at_s': 5, 'change_site': swapped}])
    assert [one[:2] for one in asked] == [('short', 'desk'), ('short', 'top')]


@pytest.mark.parametrize('full, height_m', [('top', 3.0), ('low', 2.0)])
def test_a_live_change_moves_a_level_only_while_it_is_empty(full, height_m):
    lower = {**SITE['places'], 'top': ['storage', 'bay', {'height_m': 2, 'side': 'left'}]}
    _, asked = run({'tall': {'at': 'east'}}, {'pick': 'top', 'drop': 'desk', 'at_s': 10}, events=[
        {'occupy': full}, {'at_s': 4, 'change_site': {**SITE, 'places': lower}}], duration_s=35)
    assert asked[0][2]['height'] == height_m
