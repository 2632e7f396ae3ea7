# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which charger a low robot takes, and who makes room or waits for it."""

import pytest
from robot_swarm_orch.coordinator.assignment.batteries.charging import plan_charging
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from view_rig import View

pytestmark = pytest.mark.tier('commit')


def charger_taken(far_m, other, events=()):
    run = Run(load_scenario({
        'site': {'nodes': {'a': [-9, 0], 'b': [0, 0], 'c': [0, 3], 'd': [0, -3], 'e': [far_m, 0],
                           'f': [0, 6]},
                 'edges': [*(['b', node] for node in 'acde'), ['c', 'f']],
                 'areas': {'aisle': {'nodes': ['c']}},
                 'places': {'near': ['charger', 'f'], 'bay': ['parking', 'd'],
                            'far': ['charger', 'e']}},
        'robots': {'low': {'at': 'a', 'battery': 0.25}, 'other': other}, 'events': list(events),
        'duration_s': 70, 'step_s': 0.1}))
    assert run.finish(full=True).passed
    return run.fleet.site.place_at(*run.fleet.robots['low'].report.held).name


@pytest.mark.parametrize('far_m, battery, charger', [
    (60, 0.95, 'near'), (12, 0.95, 'far'), (60, 0.4, 'far')])
def test_a_charged_robot_makes_room_if_that_saves_a_long_trip(far_m, battery, charger):
    assert charger_taken(far_m, {'at': 'near', 'battery': battery}) == charger


@pytest.mark.parametrize('other_at, at_s', [('near', 0), ('bay', 0), ('bay', 2)])
def test_a_robot_does_not_wait_for_a_charger_behind_a_paused_area(other_at, at_s):
    assert charger_taken(60, {'at': other_at}, [{'at_s': at_s, 'pause': 'aisle'}]) == 'far'


@pytest.mark.parametrize('battery, drive_h, is_held', [
    (0.12, 8, False), (0.003, 8, True), (0.25, 0.05, True)])
def test_on_a_crowded_site_orders_wait_only_for_a_robot_that_they_could_run_empty(
        battery, drive_h, is_held):
    run = Run(load_scenario({
        'site': {'nodes': {f'n{x}{y}': [3 * x, 3 * y] for x in range(3) for y in range(2)},
                 'edges': [*([f'n{x}0', f'n{x}1'] for x in range(3)),
                           *([f'n{x}{y}', f'n{x + 1}{y}'] for x in range(2) for y in range(2))],
                 'places': {'dock': ['charger', 'n20'], 'desk': ['station', 'n01']}},
        'robots': {'low': {'at': 'n00', 'battery': battery},
                   **{node: {'at': node} for node in ('n01', 'n11', 'n10')}},
        'robot': {'battery_drive_h': drive_h},
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'desk', 'at_s': 1}]}))
    result = run.finish()
    assert result.passed, result.summary()
    assert (run.fleet.site.places['dock'].node in run.fleet.robots['low'].report.held) == is_held


@pytest.mark.parametrize('robots, battery, begun', [
    (10, 0.003, 0), (10, 0.12, 2), (9, 0.003, 2)])
def test_a_dense_site_runs_orders_side_by_side_unless_a_robot_is_nearly_empty(
        robots, battery, begun):
    nodes = {f'n{x}{y}': [3 * x, 3 * y] for x in range(8) for y in range(2)}
    run = Run(load_scenario({
        'site': {'nodes': nodes,
                 'edges': [*([f'n{x}0', f'n{x}1'] for x in range(8)),
                           *([f'n{x}{y}', f'n{x + 1}{y}'] for x in range(7) for y in range(2))],
                 'places': {'dock': ['charger', 'n70'], 'a': ['station', 'n60'],
                            'b': ['station', 'n61']}},
        'robots': {node: {'at': node, 'battery': battery if node == 'n00' else 0.9}
                   for node in list(nodes)[:robots]},
        'coordinator': {'look_ahead_s': 0}, 'duration_s': 3,
        'orders': [{'kind': 'go', 'drop': place, 'at_s': 1} for place in 'ab']}))
    assert sum(bool(order.robot) for order in run.finish().orders) == begun


@pytest.mark.parametrize('battery, is_sent', [(0.25, False), (0.05, True)])
def test_on_a_crowded_site_only_a_very_low_robot_sets_out_while_an_order_runs(battery, is_sent):
    site = load_site({
        'name': 'grid',
        'nodes': {f'n{x}{y}': [3 * x, 3 * y] for x in range(3) for y in range(2)},
        'edges': [*([f'n{x}0', f'n{x}1'] for x in range(3)),
                  *([f'n{x}{y}', f'n{x + 1}{y}'] for x in range(2) for y in range(2))],
        'places': {'dock': ['charger', 'n20']}})
    view = View(site, map(site.node_named, ('n00', 'n01', 'n11', 'n10')), [battery, 1, 1, 1])
    forecast = Forecast(view)
    forecast.update()
    assert plan_charging(forecast, ['r0'], {}).to_charge
    view.state.engaged.add('order of another robot')
    assert bool(plan_charging(forecast, ['r0'], {}).to_charge) == is_sent
