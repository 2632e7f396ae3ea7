# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Chargers and parking places that are assigned to robots or robot types."""

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site
from test_busy_robots import ring

SITE = ring(8, a=('station', 0), c1=('charger', 1), c2=('charger', 3), p1=('parking', 2),
            p2=('parking', 5))


def rests_at(assigned, battery, orders=(), **site):
    result = run_scenario(load_scenario({
        'site': {**SITE, 'assigned': assigned, **site}, 'step_s': 0.05, 'duration_s': 35,
        'robots': {'r1': {'at': 'a', 'battery': battery}}, 'orders': list(orders),
        'expect': [{'order': order['order_id'], 'state': 'any'} for order in orders]}), full=True)
    assert not result.violations
    return result.robots[0].near


@pytest.mark.tier('commit')
@pytest.mark.parametrize('assigned, battery, place', [
    ({}, 0.2, 'c1'), ({'c1': 'r2'}, 0.2, 'c2'), ({'c2': ['r2', 'r1']}, 0.2, 'c2'),
    ({'c*': 'r2'}, 0.2, 'c1'),  # it would otherwise run empty
    ({}, 0.95, 'p1'), ({'p1': 'r2'}, 0.95, 'p2'), ({'p2': 'r*'}, 0.95, 'p2')])
def test_a_robot_prefers_its_own_places_and_avoids_those_of_others(assigned, battery, place):
    assert rests_at(assigned, battery) == place


@pytest.mark.tier('commit')
def test_a_place_can_be_assigned_to_a_robot_type():
    types = {'tote': {'names': ['r*'], 'footprint_radius_m': 0.75}}
    assert rests_at({'c2': 'tote'}, 0.2, robots=types) == 'c2'


@pytest.mark.tier('commit')
def test_an_order_to_charge_avoids_the_chargers_of_others():
    assert rests_at({'c1': 'r2'}, 0.9, [{'order_id': 'o', 'kind': 'charge'}]) == 'c2'


@pytest.mark.parametrize('assigned, cause', [
    ({'a': 'r1'}, 'no charger or parking place matches a'), ({'c1': []}, 'must list robots')])
def test_a_wrong_entry_is_named(assigned, cause):
    with pytest.raises(SiteError, match=cause):
        load_site({**SITE, 'assigned': assigned})
