# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking in a simulated fleet: reserved space, failures, interruptions and crashes."""

from dataclasses import replace
from math import degrees

import pytest
from reason_checks import has_reason
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.domain.operator_commands import Takeover
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.sim.engine.checkers.basic import BASIC_CHECKERS
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.warehouse_scenarios import ROBOT
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop, Mode, Motion, Order, OrderKind, OrderState, Pause

pytestmark = pytest.mark.tier('commit')

DRAWING = {
    'nodes': {'p': [0, 0], 'm': [3, 0], 's': [3, 3], 'd': [6, 0], 'u': [0, 5], 'v': [6, 5]},
    'edges': [['p', 'm'], ['m', 's'], ['m', 'd'], ['p', 'u'], ['u', 'v']],
    'places': {'park': ['parking', 'p'], 'shelf': ['storage', 's'], 'desk': ['station', 'd']},
    'docking': {'shelf': {'distance_m': 0.5, 'attempts': 2, 'timeout_s': 6},
                'desk': {'distance_m': 0.5}}}
SITE = load_site(DRAWING)
ONCE = ['dock', 'pick', 'undock', 'dock', 'drop']


class Fleet:
    """One robot with one order, and what its hardware really did."""

    def __init__(self, fault='', site=SITE):
        self.cluster = cluster = SimFleet(site, 1, 1, FleetOptions(
            robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
            coordinator=CoordinatorConfig(voters=('c1',))))
        cluster.world.docking_faults['shelf'] = fault
        self.events, moved = [], cluster.judges.moved

        def watch(happenings):
            self.events += [one.kind for one in happenings]
            moved(happenings)
        cluster.judges.moved = watch
        cluster.run(3.0)
        cluster.replicas['c1'].submit(cluster.hosts['c1'].clock.at(cluster.now_s),
                                      Order('o', 't', OrderKind.MOVE, 'shelf', 'desk'))

    def until(self, event):
        self.cluster.run(60.0, until=lambda: event in self.events)
        assert event in self.events

    def finish(self):
        state = self.cluster.replicas['c1'].state
        self.cluster.run(400.0, until=lambda: 'o' in state.ended)
        assert not self.cluster.judges.violations()
        return state.status_of(state.order('o'), 1)

    def take_over(self, is_manual):
        cluster, mode = self.cluster, Mode.MANUAL if is_manual else Mode.AUTOMATIC
        cluster.replicas['c1'].operate(cluster.hosts['c1'].clock.at(cluster.now_s),
                                       Takeover('r001', is_manual, 'ann'), 'a person')
        cluster.run(1.0)
        assert cluster.robots['r001'].agent.book.mode == mode

    def completed(self):
        return [kind for kind in self.events if kind in ONCE]


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('after_s', [0.0, 1.5])
@pytest.mark.parametrize('event', ['dock_started', 'dock', 'pick', 'undock_started', 'undock'])
def test_each_step_completes_once_across_a_crash_of_the_robot(event, after_s):
    fleet = Fleet()
    fleet.until(event)
    fleet.cluster.run(after_s)
    fleet.cluster.kill_robot('r001')
    fleet.cluster.run(1.0)
    fleet.cluster.restart_robot('r001')
    assert fleet.finish().state == OrderState.DONE
    done = fleet.completed()
    # Backing out of an interrupted approach is the only extra.
    assert done[done.index('dock'):] == ONCE


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('fault, why', [('dock', 'not detected'), ('hang', 'within 6 s')])
def test_an_order_fails_with_place_and_cause(fault, why):
    fleet = Fleet(fault)
    status = fleet.finish()
    assert status.state == OrderState.FAILED and 'pick_started' not in fleet.events
    assert 'docking at shelf failed' in status.reason and why in status.reason


def test_a_failed_docking_at_the_drop_is_named():
    run = Run(load_scenario({
        'site': DRAWING, 'robots': 1, 'step_s': 0.05, 'duration_s': 300,
        'coordinator': {'drop_wait_s': 20},
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}],
        'expect': [{'state': 'failed'}]}))
    run.fleet.world.docking_faults['desk'] = 'dock'
    assert run.finish().passed
    assert has_reason(run.fleet.statuses['o'].reason, OrderReason.DROP_FAILED_FOR, place='desk',
                      why='docking at desk failed (the dock was not detected): check the dock')


@pytest.mark.tier('rotation')
def test_a_robot_that_cannot_undock_stays():
    fleet = Fleet('undock')
    fleet.until('pick')
    fleet.cluster.run(30.0)
    assert fleet.events.count('undock_started') == 2
    assert fleet.cluster.world.y[0] == pytest.approx(3.5, abs=0.01)


def test_a_robot_is_stopped_at_the_edge_of_its_space():
    fleet = Fleet('overshoot')
    fleet.until('dock_started')
    fleet.cluster.run(10.0)
    assert 3.5 < fleet.cluster.world.y[0] < 3.65 and 'pick_started' not in fleet.events


def test_a_lost_lease_cancels_the_maneuver():
    fleet = Fleet()
    fleet.until('dock_started')
    fleet.cluster.kill_replica('c1')
    fleet.cluster.run(8.0)
    assert not fleet.completed() and fleet.cluster.world.y[0] < 3.45
    fleet.cluster.start_replica('c1')
    assert fleet.finish().state == OrderState.DONE
    assert fleet.completed() == ['undock', *ONCE]


@pytest.mark.tier('rotation')
def test_a_low_robot_leaves_a_charger_at_which_it_cannot_dock():
    site = load_site({
        **DRAWING, 'places': {**DRAWING['places'], 'shelf': ['charger', 's'],
                              'desk': ['charger', 'v'], 'out': ['station', 'd']},
        'docking': {'shelf': {'distance_m': 0.5, 'attempts': 1}, 'desk': {'distance_m': 0.5}}})
    cluster = SimFleet(site, 1, 1, FleetOptions(
        robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',))))
    world = cluster.world
    world.docking_faults['shelf'], world.battery[0] = 'dock', 0.2
    cluster.run(40.0, until=lambda: world.y[0] > 3.2 and world.x[0] > 2.9)
    assert world.x[0] == pytest.approx(3.0, abs=0.1)
    cluster.run(120.0, until=lambda: world.battery[0] > 0.201)
    assert world.battery[0] > 0.201 and world.x[0] == pytest.approx(6.5, abs=0.01)


@pytest.mark.tier('rotation')
def test_two_robots_share_the_same_docks():
    site = load_site({**DRAWING, 'places': {**DRAWING['places'], 'spare': ['parking', 'v']}})
    cluster = SimFleet(site, 2, 1, FleetOptions(
        robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',))))
    cluster.run(3.0)
    replica, orders = cluster.replicas['c1'], ('a', 'b', 'c')
    for name in orders:
        replica.submit(cluster.hosts['c1'].clock.at(cluster.now_s),
                       Order(name, 't', OrderKind.MOVE, 'shelf', 'desk'))
    state = replica.state
    cluster.run(400.0, until=lambda: all(name in state.ended for name in orders))
    assert {state.status_of(state.order(name), 1).state for name in orders} == {OrderState.DONE}
    assert cluster.world.truth.picks == dict.fromkeys(orders, 1)
    assert not cluster.judges.violations()


def test_a_pause_cancels_the_maneuver():
    fleet = Fleet()
    fleet.until('dock_started')
    fleet.cluster.act(1, Pause('r001', '', True))
    fleet.cluster.run(8.0)
    assert not fleet.completed() and fleet.cluster.world.y[0] < 3.45
    fleet.cluster.act(2, Pause('r001', '', False))
    assert fleet.finish().state == OrderState.DONE


@pytest.mark.parametrize('event', ['dock_started', 'undock_started'])
def test_an_emergency_stop_halts_the_maneuver_until_it_is_released(event):
    fleet = Fleet()
    cluster = fleet.cluster
    fleet.until(event)
    cluster.run(1.5)
    y_m, before = float(cluster.world.y[0]), list(fleet.events)
    cluster.stops.publish(cluster.now_s, EmergencyStop('ann', 1, True))
    cluster.run(8.0)  # longer than the time limit: a stop is no failed attempt
    assert cluster.world.y[0] == pytest.approx(y_m, abs=0.05) and fleet.events == before
    cluster.stops.publish(cluster.now_s, EmergencyStop('ann', 2, False))
    assert fleet.finish().state == OrderState.DONE
    assert fleet.completed()[-len(ONCE):] == ONCE


@pytest.mark.parametrize('back_m', [0.0, 0.3])
def test_a_takeover_halts_the_maneuver_and_the_robot_docks_anew_afterwards(back_m):
    fleet = Fleet()
    cluster = fleet.cluster
    fleet.until('dock_started')
    cluster.run(2.0)
    y_m = float(cluster.world.y[0])
    fleet.take_over(True)
    cluster.run(3.0)
    assert cluster.world.y[0] == pytest.approx(y_m, abs=0.08) and not fleet.completed()
    cluster.joysticks['r001'] = Motion(-0.1, 0.0)
    cluster.run(10.0 * back_m)
    del cluster.joysticks['r001']
    cluster.run(1.0)
    fleet.take_over(False)
    assert fleet.finish().state == OrderState.DONE
    assert fleet.completed() == (ONCE if back_m else ['undock', *ONCE])


def test_a_robot_takes_the_heading_first_and_docks_along_it():
    fleet = Fleet(site=load_site({**DRAWING, 'headings': [{'places': 'shelf', 'yaw_deg': 0}]}))
    world = fleet.cluster.world
    fleet.until('dock_started')
    assert abs(degrees(world.yaw[0])) < 5.0
    fleet.until('pick_started')
    assert (world.x[0], world.y[0]) == pytest.approx((3.5, 3.0), abs=0.01)
    assert fleet.finish().state == OrderState.DONE and fleet.completed() == ONCE


def test_a_docked_robot_that_is_in_the_way_undocks_before_it_moves():
    site = load_site({
        'nodes': {'p': [0, 0], 'm': [3, 0], 'c': [6, 0], 'd': [9, 0], 'q': [6, -3]},
        'edges': [['p', 'm'], ['m', 'c'], ['c', 'd'], ['c', 'q']],
        'places': {'park': ['parking', 'p'], 'plug': ['charger', 'c'], 'desk': ['station', 'd']},
        'docking': {'plug': {'distance_m': 0.5, 'direction_deg': 90}}})
    cluster = SimFleet(site, 2, 1, FleetOptions(
        robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',))),
        placement=[('A', site.node_named('c')), ('B', site.node_named('p'))])
    world, replica = cluster.world, cluster.replicas['c1']
    cluster.run(20.0, until=lambda: world.y[0] > 0.499)
    assert world.y[0] > 0.499
    replica.submit(cluster.hosts['c1'].clock.at(cluster.now_s),
                   Order('o', 't', OrderKind.GO, '', 'desk', robot='B'))
    cluster.run(60.0, until=lambda: world.y[0] < 0.001)
    assert world.y[0] < 0.001 and world.x[0] == pytest.approx(6.0) and world.x[1] < 4.5
    cluster.run(60.0, until=lambda: 'o' in replica.state.ended)
    assert world.x[1] == pytest.approx(9.0, abs=0.1) and not cluster.judges.violations()


def test_a_scenario_breaks_a_dock_and_swarm_why_names_place_and_cause():
    result = run_scenario(load_scenario({
        'site': DRAWING, 'robots': {'r1': {'at': 'shelf'}}, 'duration_s': 20,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}],
        'events': [{'fail': 'shelf'}],
        'expect': [{'order': 'o', 'state': 'any'},
                   {'robot': 'r1', 'why_contains': 'is docking at shelf'},
                   {'robot': 'r1', 'why_contains': 'is undocking at shelf'},
                   {'order': 'o', 'why_contains':
                    'docking at shelf failed (the dock was not detected): check the dock'}]}))
    assert result.passed, result.summary()


@pytest.mark.tier('rotation')
def test_swarm_why_says_how_to_free_a_robot_that_cannot_undock():
    scenario = load_scenario({
        'site': DRAWING, 'robots': {'r1': {'at': 'shelf'}}, 'duration_s': 60,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}]})
    fleet = ScenarioFleet(scenario, 1, BASIC_CHECKERS)
    fleet.world.docking_faults['shelf'] = 'undock'
    fleet.submit(scenario.script.orders[0].order)
    fleet.run(25.0, until=fleet.serve_client)
    why = fleet.why('r1')
    assert 'cannot undock at shelf: the latch does not open' in why and 'take it over' in why


@pytest.mark.tier('rotation')
def test_a_forklift_that_backs_into_an_aisle_docks_there():
    result = run_scenario(load_scenario({
        'site': {**DRAWING, 'robots': {'forklift': {
            'names': 'FL*', 'footprint': [[0.6, 0.3], [0.6, -0.3], [-0.6, -0.3], [-0.6, 0.3]]}},
            'headings': [{'places': 'shelf', 'yaw_deg': -90}], 'no_turn': [{'nodes': ['s']}],
            'docking': {'shelf': {'distance_m': -0.5}, 'desk': {'distance_m': 0.5}}},
        'robots': {'FL1': {'at': 'park'}}, 'duration_s': 90,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}]}))
    assert result.passed, result.summary()
