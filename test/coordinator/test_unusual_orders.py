# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Dispatch copes with orders for robots that are out of service, and with a changing site."""

import pytest
from ring_hall import hall, move, ROBOTS
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario


def run(duration_s, **scenario):
    result = run_scenario(load_scenario({
        'site': hall(), 'robots': ROBOTS, 'step_s': 0.1, 'duration_s': duration_s, **scenario}),
        full=True)
    assert not result.violations
    return {order.order_id: order for order in result.orders}


@pytest.mark.parametrize('fault, at_s, urgent', [
    ('kill', 10, {'kind': 'go', 'drop': 'dock_1'}),
    ('pause', 36, {'kind': 'go', 'drop': 'dock_1'}),
    ('kill', 10, {'kind': 'park', 'drop': 'park_1'}),
    ('kill', 10, {'kind': 'charge'}),
    ('kill', 10, {'kind': 'inspect', 'places': ['rack_b', 'rack_c']}),
    ('kill', 10, {'kind': 'move', 'pick': 'rack_b', 'drop': 'rack_c'})])
def test_an_urgent_order_waits_for_its_robot_that_is_out_of_service(fault, at_s, urgent):
    orders = run(at_s + 60, events=[{'at_s': 2, fault: 'r2'}], orders=[
        move('job', 'rack_a', 'dock_2', at_s=at_s),
        {'order_id': 'urgent', 'robot': 'r2', 'priority': 200, 'at_s': at_s + 2, **urgent}])
    assert (orders['job'].state, orders['urgent'].state) == ('DONE', 'ACCEPTED')
    assert 'r2' in orders['urgent'].why
