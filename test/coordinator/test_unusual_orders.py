# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Dispatch copes with orders for robots that are out of service, and with a changing site."""

import pytest
from ring_hall import hall, move, start

pytestmark = pytest.mark.tier('commit')


def run(duration_s, **scenario):
    result = start(duration_s, **scenario).finish(full=True)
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


def during_site_change(removed, *events):
    """Return an order, and events by which an offline robot holds up the removal of a slot."""
    return {'orders': [move('job', 'rack_a', 'dock_2', robot='r1', at_s=5)], 'events': [
        {'at_s': 2, 'kill': 'r2'}, {'at_s': 4, 'change_site': hall(without=[removed])}, *events]}


@pytest.mark.parametrize('removed', ['rack_b', 'rack_c', 'rack_d'])
def test_a_cancelled_load_goes_to_a_slot_that_a_site_change_keeps(removed):
    job = run(90, **during_site_change(
        removed, {'at_s': 22, 'occupy': 'rack_a'}, {'at_s': 23, 'cancel': 'job'}))['job']
    assert job.state == 'CANCELLED'
    assert 'stands at rack_' in job.why and removed not in job.why


def test_a_failing_battery_sets_its_load_down_during_a_site_change():
    trial = start(60, **during_site_change('rack_d'))
    fleet = trial.fleet

    def is_handed_over():
        status = fleet.statuses.get('job')
        if status and status.state.name == 'CARRYING':
            fleet.world.battery[fleet.world.index_of['r1']] = 1e-4
        return status and 'is too low to reach dock_2' in status.reason
    assert not trial.finish(full=True, until=is_handed_over).violations
    assert is_handed_over()
