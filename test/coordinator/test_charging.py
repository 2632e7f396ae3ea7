# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Who charges where; and that no robot runs empty, judged by the world itself."""

from functools import lru_cache
from math import nan

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.charging import low_below, plan_charging
from robot_swarm_orch.coordinator.assignment.batteries.energy import Energy
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.state.records import OpenCommand
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.maps.report import hints
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind
from view_rig import CONFIG, View
from work_counts import count_calls


@lru_cache
def hall(columns=4, **measures):
    return load_site({'name': 'hall', 'warehouse': {
        'columns': columns, 'blocks': 1, 'charger_every': 2, **measures}})


def planned(site, batteries, nodes, parking=(), needed=0.0, wanted=(), robot=RobotConfig(),
            driving_off_s=0.0):
    """Return the plan for robots r0, r1, ... that have these charges and stand at these nodes."""
    view = View(site, nodes, batteries, robot)
    records, forecast = view.state.robots, Forecast(view)
    for name, place in parking:
        records[name].parking = place
    forecast.update()
    idle = list(records)
    if driving_off_s:  # r0 has an order, and has been about to leave for so long
        records[idle.pop(0)].open = OpenCommand('c', 1, CommandKind.GO, 0, '', 'o', 0)
        plan_charging(forecast, idle, {})
        view.at(driving_off_s)
        forecast.update()
    return plan_charging(forecast, idle, {}, needed,
                         [[name] if name else site.chargers for name in wanted])


def test_a_robot_that_is_low_goes_to_the_nearest_charger_and_a_full_or_unknown_one_to_none():
    site = hall()
    node = site.places[site.storage[0]].node
    others = [site.places[name].node for name in site.storage[1:3]]
    plan = planned(site, [0.2, 0.5, nan], [node, *others])
    (robot, charger), = plan.to_charge.items()
    assert robot == 'r0' and plan.busy == {'r0'} and not plan.leaving
    planner = Planner(site, RobotConfig())
    ways_s = {name: drive_time_s(site, planner.route(node, 0.0, site.places[name].node), 0.0,
                                 planner.robot) for name in site.chargers}
    assert ways_s[charger] == min(ways_s.values())


@pytest.mark.parametrize('target, leaving', [(0.703, {}), (0.9, {'r0': 'r1'})])
def test_a_robot_that_is_about_to_have_enough_for_its_order_keeps_its_charger(target, leaving):
    site = load_site({
        'name': 'corridor', 'edges': [['charger', 'a'], ['a', 'park']],
        'nodes': {'charger': [0, 0], 'a': [9, 0], 'park': [9, 3]},
        'places': {'charger': ['charger', 'charger'], 'park': ['parking', 'park']}})
    view = View(site, [site.node_named('charger'), site.node_named('park')], [0.7, 0.05],
                RobotConfig(battery_drive_h=2.0))
    view.state.robots['r0'].parking = 'charger'
    forecast = Forecast(view)
    forecast.update()
    assert plan_charging(forecast, ['r0', 'r1'], {'r0': target}).leaving == leaving


def test_one_that_has_enough_makes_room_for_one_that_is_low_and_one_that_has_not_stays():
    site = hall()
    at = [site.places[name].node for name in site.chargers]
    low = site.places[site.storage[0]].node
    charges = [0.4] * len(at)
    assert planned(site, [*charges, 0.1], [*at, low]).leaving == {}
    plan = planned(site, [0.7, *charges[1:], 0.1], [*at, low])
    assert (plan.leaving, plan.to_charge) == ({'r0': f'r{len(at)}'}, {})
    assert plan.busy == {f'r{number}' for number in range(1, len(at) + 1)}
    assert planned(site, [0.7, *charges[1:], 0.5], [*at, low]).leaving == {}


def test_a_robot_that_is_slow_to_leave_its_charger_keeps_no_full_one_from_making_room():
    site = hall()
    nodes = [site.places[name].node for name in (*site.chargers, site.storage[0])]
    charges = [1.0] * (len(nodes) - 1) + [0.1]
    assert not planned(site, charges, nodes, driving_off_s=1.0).leaving
    assert len(planned(site, charges, nodes, driving_off_s=20.0).leaving) == 1


def test_a_fuller_robot_makes_room_for_one_that_could_not_wait_and_an_equal_one_does_not():
    site, small = hall(), RobotConfig(battery_drive_h=0.2)
    at = [site.places[name].node for name in site.chargers]
    nodes, others = [*at, site.places[site.storage[0]].node], [0.1] * (len(at) - 1)
    assert list(planned(site, [0.4, *others, 0.1], nodes, robot=small).leaving) == ['r0']
    assert not planned(site, [0.15, *others, 0.1], nodes, robot=small).leaving


@pytest.mark.tier('commit')
@settings(max_examples=60, deadline=None)
@given(st.lists(st.one_of(st.floats(0.0, 1.0), st.just(nan)), max_size=12), st.randoms())
def test_no_charger_is_given_twice_or_while_somebody_stands_there_and_the_lowest_go_first(
        charges, rng):
    site = hall()
    nodes = rng.sample(range(site.real_count), len(charges))
    plan = planned(site, charges, nodes)
    used = list(plan.to_charge.values())
    assert len(set(used)) == len(used)
    assert not {site.places[name].node for name in used} & set(nodes)
    at_charger = {site.places[name].node for name in site.chargers}
    low = {f'r{number}': charge for number, charge in enumerate(charges)
           if charge < CONFIG.charge_below and nodes[number] not in at_charger}
    sent = set(plan.to_charge)
    assert sent <= set(low)
    trip = 0.003  # the trip to a charger counts too, and costs at most this
    assert all(low[name] <= low[other] + trip for name in sent for other in set(low) - sent
               if low[other] > trip), 'one that cannot reach a free charger waits for its nearest'


def test_chargers_that_robots_are_leaving_cost_one_scan_of_the_fleet():
    site = hall()
    forecast = Forecast(View(site, range(4)))
    none, one, every = (count_calls(lambda: forecast.note_clearing(chargers))['consumption']
                        for chargers in ((), site.chargers[:1], site.chargers))
    assert len(site.chargers) > 1 and none == 0 < one == every


def test_robots_keep_what_traffic_has_cost_on_the_way_to_a_charger():
    site = hall()
    node = site.places[site.stations[0]].node
    view = View(site, [node])
    view.state.robots['r0'].parking = site.chargers[0]
    forecast = Forecast(view)
    kept = []
    for now_s, (battery, at) in enumerate([
            (0.55, node), (0.45, node), (0.45, site.places[site.chargers[0]].node)]):
        view.put(0, at, battery)
        view.at(now_s)
        forecast.update()
        kept.append(forecast.queueing('r0'))
    assert kept == pytest.approx([0.0, 0.1, 0.09], abs=0.005)


def test_turns_at_a_charger_grow_with_the_time_that_robots_take_to_get_there():
    site = hall()
    view = View(site, [site.places[site.stations[0]].node], [0.2])
    view.state.robots['r0'].parking = site.chargers[0]
    forecast = Forecast(view)
    forecast.update()
    usual = forecast.useful_gain('r0')
    view.put(0, site.places[site.chargers[0]].node, 0.2)
    view.at(45.0)
    forecast.update()
    assert forecast.useful_gain('r0') == pytest.approx(2.0 * usual)


def test_a_charger_that_is_kept_for_one_on_its_way_is_not_free():
    site = hall()
    away = [site.places[name].node for name in site.storage[:2]]
    plan = planned(site, [0.2, 0.2], away, [('r0', site.chargers[0])])
    assert plan.to_charge['r1'] != site.chargers[0]
    assert 'r0' in plan.busy


def test_a_robot_that_can_do_none_of_the_orders_that_wait_charges_before_it_is_low():
    site = hall()
    node = site.places[site.storage[0]].node
    assert not planned(site, [0.4], [node]).to_charge
    assert len(planned(site, [0.4], [node], needed=0.43).to_charge) == 1
    assert low_below(CONFIG, 0.0) == CONFIG.charge_below
    assert CONFIG.charge_below < low_below(CONFIG, 9.0) < CONFIG.charge_enough


def test_one_that_has_enough_makes_room_for_an_order_to_charge_and_one_that_has_not_stays():
    site = hall()
    at = [site.places[name].node for name in site.chargers]
    for wanted in ((site.chargers[0],), ('',)):
        assert planned(site, [0.7] + [0.4] * (len(at) - 1), at, wanted=wanted).leaving == {
            'r0': ''}
        assert not planned(site, [0.4] * len(at), at, wanted=wanted).leaving
    assert not planned(site, [0.7], at[:1], wanted=('',)).leaving  # another charger is free


def with_area(*area):
    """Return a corridor with a near and a far charger, in which some nodes admit one robot."""
    return load_site({
        'name': 'corridor', 'edges': [*(['c', node] for node in 'abd'), ['d', 'e'], ['d', 'f']],
        'nodes': {'a': [0, 0], 'b': [3, 3], 'c': [3, 0], 'd': [6, 0], 'e': [6, 3], 'f': [20, 0]},
        'places': {'near': ['charger', 'e'], 'far': ['charger', 'f']},
        'areas': {'narrow': {'nodes': list(area), 'robots_max': 1}}})


@pytest.mark.parametrize('battery, charger', [(0.2, 'far'), (0.05, 'near')])
def test_only_a_very_low_robot_prefers_a_near_charger_in_a_limited_area(battery, charger):
    site = with_area('e')
    assert planned(site, [battery], [site.node_named('a')]).to_charge == {'r0': charger}


@pytest.mark.parametrize('battery, sent', [(0.05, {'r0'}), (0.15, {'r0', 'r1'})])
def test_a_very_low_robot_passes_a_limited_area_before_a_fuller_one_sets_out(battery, sent):
    site = with_area('d')
    plan = planned(site, [battery, 0.2], [site.node_named(node) for node in 'ab'])
    assert set(plan.to_charge) == sent and plan.busy == {'r0', 'r1'}


@pytest.mark.parametrize('drive_h, spur_m, battery, is_sent', [
    (0.1, 3, 0.2, False), (0.1, 3, 0.45, True), (0.1, 200, 0.45, True), (8.0, 3, 0.2, True)])
def test_a_robot_that_charges_in_a_limited_area_is_not_made_very_low_by_a_fuller_one(
        drive_h, spur_m, battery, is_sent):
    site = load_site({
        'name': 'fork',
        'edges': [['park', 'a'], ['a', 'b'], ['b', 'inside'], ['b', 'behind'], ['a', 'far']],
        'nodes': {'park': [0, 0], 'a': [9, 0], 'b': [18, 0], 'inside': [18, 3], 'behind': [21, 0],
                  'far': [9, spur_m]},
        'places': {'inside': ['charger', 'inside'], 'behind': ['charger', 'behind'],
                   'yard': ['station', 'far']},
        'areas': {'narrow': {'nodes': ['b', 'inside'], 'robots_max': 1}}})
    plan = planned(site, [battery, 0.22], [site.node_named('inside'), site.node_named('park')],
                   parking=[('r0', 'inside')], robot=RobotConfig(battery_drive_h=drive_h))
    assert plan.to_charge == ({'r1': 'behind'} if is_sent else {})


@pytest.mark.parametrize('drive_h, battery, first', [
    (0.2, 0.09, 'r0'), (0.2, 0.11, ''), (8.0, 0.09, '')])
def test_orders_wait_for_a_robot_whose_reserve_does_not_pay_for_making_way(
        drive_h, battery, first):
    site = hall()
    plan = planned(site, [battery], [site.places[site.storage[0]].node],
                   robot=RobotConfig(battery_drive_h=drive_h))
    assert plan.first == first


@pytest.mark.parametrize('robots, sent', [(8, {'r0', 'r1'}), (9, {'r0'})])
def test_on_a_dense_site_one_robot_at_a_time_drives_to_a_charger(robots, sent):
    site = load_site({
        'name': 'ring', 'edges': [[f'n{i}', f'n{(i + 1) % 14}'] for i in range(14)],
        'nodes': {f'n{i}': [3 * min(i, 13 - i), 3 * (i > 6)] for i in range(14)},
        'places': {'west': ['charger', 'n0'], 'east': ['charger', 'n13']}})
    nodes = [site.node_named(f'n{i}') for i in (1, 12, *range(2, robots))]
    plan = planned(site, [0.1, 0.12, *[1.0] * (robots - 2)], nodes)
    assert set(plan.to_charge) == sent


def test_orders_stop_waiting_for_a_low_robot_that_stands_until_it_is_moved_again():
    site = hall()
    here, there = (site.places[name].node for name in site.storage[:2])
    view = View(site, [here], [0.09], RobotConfig(battery_drive_h=0.2))
    forecast, trip_s = Forecast(view), view.parts.travel.routes.longest_s

    def first_after(trips, node):
        view.put(0, node, 0.09)
        view.at(trips * trip_s)
        forecast.update()
        return plan_charging(forecast, ['r0'], {}).first
    assert [first_after(trips, here) for trips in (0.0, 2.9, 3.1)] == ['r0', 'r0', '']
    assert [first_after(trips, there) for trips in (3.2, 6.1, 6.3)] == ['r0', 'r0', '']


@pytest.mark.parametrize('at, first', [('lane', 'r1'), ('park', '')])
def test_a_robot_that_waits_in_a_lane_counts_with_the_charge_that_it_would_arrive_with(at, first):
    site = load_site({
        'name': 'corridor', 'edges': [['charger', 'a'], ['a', 'lane'], ['a', 'park']],
        'nodes': {'charger': [0, 0], 'a': [9, 0], 'lane': [12, 0], 'park': [9, 3]},
        'places': {'charger': ['charger', 'charger'], 'park': ['parking', 'park']}})
    plan = planned(site, [0.05, 0.11], [site.node_named('charger'), site.node_named(at)],
                   parking=[('r0', 'charger')], robot=RobotConfig(battery_drive_h=0.1))
    assert plan.waiting == ['r1'] and plan.first == first


@pytest.mark.parametrize('at, battery, takes_over', [
    ('c', 0.09, True), ('c', 0.11, False), ('e', 0.09, False), ('h', 0.09, False)])
def test_an_emptier_robot_on_the_route_takes_the_charger_that_another_is_sent_to(
        at, battery, takes_over):
    site = load_site({
        'name': 'corridor', 'edges': list(map(list, 'ac cb cd be ef fg ga hd'.split())),
        'nodes': {'a': [0, 0], 'b': [3, 3], 'c': [3, 0], 'd': [6, 0],
                  'e': [3, 6], 'f': [0, 6], 'g': [0, 3], 'h': [9, 0]},
        'places': {'charger': ['charger', 'd']}})
    plan = planned(site, [0.1, battery], [site.node_named('a'), site.node_named(at)],
                   parking=[('r0', 'charger')], robot=RobotConfig(battery_drive_h=0.05))
    assert plan.leaving == ({'r0': 'r1'} if takes_over else {})


@pytest.mark.parametrize('area, warns', [('e', True), ('d', False)])
def test_the_map_check_points_out_a_charger_in_a_limited_area(area, warns):
    assert any('narrow admits only 1 robot and has 1 charger (such as near)' in hint
               for hint in hints(with_area(area))) == warns


def test_what_a_robot_may_still_drive_ends_where_the_reserve_begins():
    energy = Energy(hall(), RobotConfig(battery_drive_h=2.0), 0.25)
    assert energy.range_s(0.75) == 3600.0
    assert energy.range_s(0.2) < 0.0
    assert str(energy.range_s(nan)) == 'nan'


def test_ways_are_taken_for_longer_than_they_are_and_few_kinds_are_told_apart():
    site = hall()
    energy = Energy(site, RobotConfig(), 0.1)
    nodes = [site.places[name].node for name in (*site.storage[:5], *site.stations)]
    tails = {energy.tail_s((one, two)) for one in nodes for two in nodes}
    assert len(tails) <= 3 and min(tails) >= 300.0
    bare = load_site({'name': 'bare', 'nodes': {'a': [0, 0], 'b': [4, 0]},
                      'edges': [['a', 'b']]})
    assert Energy(bare, RobotConfig(), 0.1).tail_s((0, 1)) == 0.0
    assert str(Energy(bare, RobotConfig(), 0.1).range_s(0.01)) == 'nan'


def test_bounds_that_would_leave_robots_with_nothing_are_refused():
    with pytest.raises(ConfigError, match='must increase in this order'):
        CoordinatorConfig(voters=('c1',), node_id='c1', charge_below=0.7)


def drained(seconds, robots, site, believed_h=0.2, has_power=True, **config):
    """Return (least charge of any robot, orders done) of a busy fleet; batteries drive 0.2 h."""
    robot = RobotConfig(scan_required=False, battery_drive_h=believed_h)
    cluster = SimFleet(site, robots, 1, FleetOptions(
        scans=False, robot=robot,
        coordinator=CoordinatorConfig(voters=('c1',), **config),
        world=WorldOptions(drive_hours=0.2, charge_hours=0.03)))
    cluster.world.battery[:] = 0.9
    for name in site.chargers:
        cluster.world.set_charger_power(site.places[name].node, has_power)
    least = 1.0
    while cluster.now_s < seconds and least > 0.0:
        cluster.run(1.0)
        least = min(least, float(cluster.world.battery.min()))
    assert not cluster.judges.violations()
    return least, len(cluster.client.done_s)


@pytest.mark.tier('rotation')
def test_no_robot_runs_empty_while_orders_keep_coming_and_without_charging_some_do():
    site = hall()
    least, done = drained(1500.0, 4, site)
    assert least > 0.02 and done > 20
    least, _ = drained(1500.0, 4, site, 1000.0, False, battery_reserve=0.0, charge_below=0.0)
    assert least == 0.0
