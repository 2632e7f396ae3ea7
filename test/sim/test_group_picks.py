# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which robot gets an order that picks from a place group."""

import pytest
from robot_swarm_orch.coordinator.assignment import backlog
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import OrderKind, OrderState

# A corridor with a pocket at each node. r1 parks at its western end, r2 at its eastern end.
POCKETS = {'west': 'parking', 'w1': 'storage', 'w2': 'storage', 'desk': 'station',
           'e2': 'storage', 'e1': 'storage', 'east': 'parking'}
SITE = {
    'nodes': {name: [4 * index, y_m] for index, place in enumerate(POCKETS)
              for name, y_m in ((f'n{index}', 0), (place, 3))},
    'edges': [*([f'n{index}', f'n{index + 1}'] for index in range(6)),
              *([f'n{index}', place] for index, place in enumerate(POCKETS))],
    'places': {place: [kind, place] for place, kind in POCKETS.items()},
    'place_groups': {'racks': ['w1', 'w2', 'e1', 'e2'], 'desks': ['desk']}}


def started(loads, *orders, duration_s=4, **site):
    """Return a fleet shortly after its orders came; each load is named after its place."""
    run = Run(load_scenario({
        'site': {**SITE, **site}, 'robots': {'r1': {'at': 'west'}, 'r2': {'at': 'east'}},
        'step_s': 0.05, 'duration_s': duration_s, 'coordinator': {'drop_wait_s': 2}, 'orders': [
            {'order_id': f'o{number}', 'at_s': 3, 'kind': 'move', 'pick': 'racks', 'drop': 'desk',
             **order} for number, order in enumerate(orders)]}))
    run._advance(200)
    for place in loads:
        run.fleet.replicas['c1'].state.slots.put(place, f'load_{place}')
    run.finish()
    return run.fleet


@pytest.mark.parametrize('loads, robot', [
    (['w1'], 'r1'), (['e1'], 'r2'), (['w1', 'e2'], 'r1'), (['w2', 'e1'], 'r2')])
def test_the_robot_nearest_to_a_load_wins(loads, robot):
    fleet = started(loads, {})
    assert fleet.statuses['o0'].robot == robot
    assert fleet.replicas['c1'].state.live['o0'].chosen.startswith('nearest of 2')


def test_a_load_that_another_order_names_does_not_count():
    fleet = started(['w1', 'e2'], {}, {'pick': 'w1', 'after': ['o0']})
    assert fleet.statuses['o0'].robot == 'r2'


def test_orders_for_named_loads_start_together_with_the_nearest_robots():
    fleet = started(['w1', 'e1'], {'load_id': 'load_e1', 'drop': 'e2'},
                    {'load_id': 'load_w1', 'drop': 'w2'})
    orders = fleet.replicas['c1'].state.live.values()
    assert [order.robot for order in orders] == ['r2', 'r1']
    assert all(order.chosen.startswith('nearest of 2') for order in orders)


def test_a_place_at_which_a_robot_is_not_allowed_does_not_count_for_it():
    fleet = started(['w1', 'w2'], {}, robots={'tote': {'names': 'r2'}},
                    areas={'block': {'nodes': ['w1', 'w2'], 'only': 'tote'}})
    assert fleet.statuses['o0'].robot == 'r2'


def test_an_order_whose_group_has_only_its_drop_place_fails():
    status = started([], {'pick': 'desks'}, duration_s=8).statuses['o0']
    assert status.state == OrderState.FAILED and 'would pick and drop at desk' in status.reason


def test_lanes_of_past_orders_are_forgotten(monkeypatch):
    monkeypatch.setattr(backlog, '_SPARE_LANES', 3)
    waiting = backlog.Backlog(lambda order: backlog.Lane(int(order.order_id)))
    for number in range(50):
        waiting.put(OrderRecord(str(number), '', OrderKind.GO, '', 'desk', '', 100, 0.0, 0))
        if number % 20:
            waiting.drop(str(number))
    queues = waiting.look(0, 0.0)
    assert len(waiting.lanes) < 10
    assert [(lane.goal, *queues.order_ids(number, 1)) for number, lane in enumerate(queues.lanes)
            ] == [(0, '0'), (20, '20'), (40, '40')]
