# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets in which robots have to let each other pass, with real agents and coordinators."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.right_of_way import deadlock_resolution
from robot_swarm_orch.coordinator.right_of_way.advice import Advisor
from robot_swarm_orch.coordinator.right_of_way.oncoming import Oncoming
from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.running_plan import RunningPlan
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site

# west - n1 - n2 - n3 - n4 - n5 - east, with a bay beside n3
CORRIDOR = {
    'nodes': {**{f'n{index}': [2 * index, 0] for index in range(7)}, 'bay': [6, 2]},
    'edges': [*([f'n{index}', f'n{index + 1}'] for index in range(6)), ['n3', 'bay']],
    'places': {'west': ['station', 'n0'], 'east': ['station', 'n6']}}
# A two-way ring has no bridge.
RING = {'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [4, 2], 'e': [2, 2], 'f': [0, 2]},
        'edges': [list(pair) for pair in zip('abcdef', 'bcdefa')],
        'places': {'goal': ['station', 'c']}}


def go(robot, place, **more):
    return {'order_id': f'{robot}_{place}', 'kind': 'go', 'drop': place, 'robot': robot, **more}


def run(site, robots, orders, duration_s=90, step_s=0.05, **more):
    return run_scenario(load_scenario({'site': site, 'robots': robots, 'orders': orders,
                                       'duration_s': duration_s, 'step_s': step_s,
                                       'coordinator': {'schedule_robots_max': 0}, **more}))


def swap(r1=(), r2=(), **more):
    """Let two robots change ends in the corridor."""
    return run(CORRIDOR, {'r1': {'at': 'west', **dict(r1)}, 'r2': {'at': 'east', **dict(r2)}},
               [go('r1', 'east'), go('r2', 'west')], **more)


@pytest.fixture
def plans(monkeypatch):
    """Switch pushing off; return the plans that begin, as (time, the first robot)."""
    begun, begin = [], RunningPlan.__init__

    def record(running, now_s, plan, first, *more):
        begun.append((now_s, first))
        begin(running, now_s, plan, first, *more)
    monkeypatch.setattr(RunningPlan, '__init__', record)
    monkeypatch.setattr(Advisor, 'advise', lambda *arguments: None)
    return begun


@pytest.mark.tier('commit')
def test_a_robot_that_waits_for_its_conveyor_is_not_moved_away():
    site = {**CORRIDOR, 'devices': {'belt': {'kind': 'conveyor', 'place': 'east', 'opens_s': 6}}}
    orders = [{'kind': 'move', 'pick': 'east', 'drop': 'west', 'robot': name}
              for name in ('r1', 'r2')]
    result = run(site, {'r1': {'at': 'n5'}, 'r2': {'at': 'bay'}}, orders, 150)
    assert result.passed, result.summary()


@pytest.mark.tier('commit')
def test_a_robot_at_a_broken_conveyor_makes_way():
    site = {**CORRIDOR, 'devices': {'belt': {'kind': 'conveyor', 'place': 'east'}}}
    result = run(site, {'r1': {'at': 'n5'}, 'r2': {'at': 'bay'}},
                 [{'order_id': 'load', 'kind': 'move', 'pick': 'east', 'drop': 'west',
                   'robot': 'r1'}, go('r2', 'east', at_s=2)],
                 events=[{'at_s': 1, 'fail': 'belt'}], expect=[{'order': 'load', 'state': 'any'}])
    assert result.passed, result.summary()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('more', [
    {}, {'r2': {'speed_mps': 0.3, 'yaw_rate_radps': 0.3}},
    {'r1': {'vda5050': True}, 'r2': {'vda5050': True}}], ids=['default', 'slow', 'vda5050'])
def test_one_plan_lets_two_robots_pass(plans, more):
    result = swap(**more)
    assert result.passed, result.summary()
    assert len(plans) == 1


@pytest.mark.tier('commit')
def test_a_new_leader_plans_again_and_loss_only_delays(plans):
    result = swap(coordinators=3, step_s=0.01, network={'loss_ratio': 0.3},
                  events=[{'at_s': 6, 'kill': 'leader'}])
    assert result.passed, result.summary()
    assert plans[0][0] < 6 < plans[-1][0]


@pytest.mark.tier('commit')
def test_a_robot_that_restarts_during_a_plan_gets_a_new_one(plans):
    result = swap(events=[{'at_s': 5, 'for_s': 3, 'kill': 'r2'}])
    assert result.passed, result.summary()


@pytest.mark.tier('commit')
def test_a_search_that_needs_many_slices_gets_them(plans, monkeypatch):
    monkeypatch.setattr(deadlock_resolution, 'SLICE', 1)
    result = swap()
    assert result.passed, result.summary()
    assert plans[0][0] > 6


@pytest.mark.tier('commit')
def test_a_plan_ends_with_the_order_that_it_was_made_for(plans):
    result = run(CORRIDOR, {'r1': {'at': 'west'}, 'r2': {'at': 'n5'}}, [go('r1', 'east')],
                 robot={'speed_mps': 0.5}, events=[{'at_s': 20, 'cancel': 'r1_east'}],
                 expect=[{'state': 'cancelled'}, {'robot': 'r2', 'at': 'bay', 'from_s': 45}])
    assert result.passed, result.summary()
    assert plans and result.robots[0].near != 'east'


@pytest.mark.tier('commit')
def test_a_robot_with_a_low_battery_goes_first(plans):
    site = {**CORRIDOR, 'places': {'west': ['charger', 'n0'], 'east': ['station', 'n6']}}
    result = run(site, {'r1': {'at': 'n1'}, 'r2': {'at': 'n5', 'battery': 0.15}},
                 [go('r1', 'east')])
    assert result.passed, result.summary()
    assert plans[0][1] == 1


@pytest.mark.tier('commit')
def test_an_urgent_plan_waits_until_the_plan_that_it_displaces_has_put_a_robot_aside(plans):
    """Otherwise r2 turns back into the corridor, which it still holds, and the plan fails."""
    sidings = {'west_bay': ([2, 2], 'n1'), 'east_bay': ([10, 2], 'n5'), 'plug': ([10, -2], 'n5')}
    site = {'nodes': {**CORRIDOR['nodes'], **{name: at for name, (at, _) in sidings.items()}},
            'edges': CORRIDOR['edges'] + [[node, name] for name, (_, node) in sidings.items()],
            'places': {**CORRIDOR['places'], 'plug': ['charger', 'plug'],
                       'park': ['parking', 'west_bay'], 'desk': ['station', 'n1']}}
    robots = {'r1': {'at': 'east'}, 'r2': {'at': 'n3'}, 'r3': {'at': 'west', 'battery': 0.15}}
    result = run(site, robots, [go('r1', 'desk'), go('r2', 'east')], step_s=0.1)
    assert result.passed, result.summary()
    assert [first for _, first in plans[:2]] == [0, 2]
    assert [first for _, first in plans].count(2) == 1


@pytest.mark.tier('commit')
def test_robots_on_their_way_into_and_out_of_a_free_zone_pass_in_its_only_corridor(plans):
    site = load_site({**CORRIDOR, 'free_zones': {'hall': {
        'polygon': [[12.9, -4], [20, -4], [20, 4], [12.9, 4]], 'doors': ['n6']}},
        'places': {'west': ['station', 'n0'], 'pad': ['station', 'hall', 18, 2],
                   'spare': ['parking', 'hall', 18, -2]}})
    node = site.node_named
    errands = Errands({'r1': iter([node('pad')]), 'r2': iter([node('west')])})
    cluster = SimFleet(site, 2, 1, FleetOptions(
        coordinator=CoordinatorConfig(voters=('c1',), schedule_robots_max=0), orders=False,
        step_s=0.05),
        leader=errands.lead, placement=[('r1', node('n4')), ('r2', node('n5'))])
    cluster.run(120.0, until=lambda: len(errands.reached) == 2)
    assert len(errands.reached) == 2 and not cluster.judges.violations()
    assert plans


def occupied_goal():
    return run(RING, {'r1': {'at': 'a'}, 'r2': {'at': 'goal'}}, [go('r1', 'goal')], 30)


@pytest.mark.tier('commit')
def test_a_stall_away_from_bridges_is_found_by_its_lack_of_progress(plans, monkeypatch):
    assert occupied_goal().passed
    monkeypatch.setattr(ProgressWatch, 'stalled', lambda *arguments, **keywords: [])
    assert not occupied_goal().passed


def two_visits():
    nodes = {name: [3 * x, y] for name, (x, y) in CORRIDOR['nodes'].items()}
    return run({**CORRIDOR, 'nodes': nodes}, {'r1': {'at': 'east'}, 'r2': {'at': 'bay'}},
               [go('r1', 'west'), go('r2', 'east')])


@pytest.mark.tier('commit')
def test_a_robot_waits_in_its_bay_for_one_that_comes_the_other_way(plans, monkeypatch):
    assert two_visits().passed and not plans
    monkeypatch.setattr(Oncoming, 'obstacle', lambda *arguments: None)
    assert two_visits().passed and plans


@pytest.mark.tier('commit')
@pytest.mark.parametrize('orders', [[], [go('r2', 'west', at_s=3)]], ids=['idle', 'oncoming'])
def test_a_robot_that_rests_off_its_node_within_the_sites_pose_error_makes_way(orders):
    trial = Run(load_scenario({
        'site': {**CORRIDOR, 'footprint_radius_m': 0.35, 'pose_error_m': 0.4},
        'robot': {'position_error_m': 0.4}, 'robots': {'r1': {'at': 'n3'}, 'r2': {'at': 'n4'}},
        'orders': [go('r1', 'east', at_s=3), *orders], 'duration_s': 60, 'step_s': 0.05,
        'coordinator': {'schedule_robots_max': 0}}))
    trial.fleet.world.y[:] = -0.33
    result = trial.finish()
    assert result.passed, result.summary()
