# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated robots pass obstacles under all invariant checkers, whatever happens meanwhile."""

from random import Random

from aisle import aisle, CARTON, POLYGON, Trip
import numpy as np
import pytest
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.walking import Walk
from robot_swarm_orch.sim.process_delays import RandomDelays
from robot_swarm_orch.types import Reason

pytestmark = pytest.mark.tier('commit')

LEFT_ONLY = (3.0, 0.9)
MID_PASS_S = 11.5
PASSES = {
    'carton at the left edge': {'obstacles': [(10, 0.8, 0.15)]},
    'carton at the right edge': {'obstacles': [(10, -0.8, 0.15)]},
    'forklift on a node': {'obstacles': [(12, 0, 0.6)]},
    'train of hidden length': {'obstacles': [(9 + 0.5 * i, 0, 0.5) for i in range(8)]},
    'short lanes': {'site': aisle(spacing_m=2)},
    'one long lane': {'site': aisle(spacing_m=20)},
    'just wide enough': {'site': aisle(free_m=(2.15, 0.9))},
    'rack on the shorter side': {'site': aisle(racks=[[6, -3, 14, -1.2]]),
                                 'obstacles': [(10, 0.3, 0.3)]},
    'right in front at the start': {'site': aisle(passing={'free_m': 3}),
                                    'obstacles': [(-1.78, 0, 0.3)]},
    'on a corner': {'site': aisle(passing={'free_m': 3}, pockets={'K': (12, -7)}),
                    'trips': [('W', 'K')], 'obstacles': [(12, 0, 0.3)]},
    'polygon': {'site': aisle(**POLYGON)},
    'motion plugin': {'own': {'path_follower': True}},
    'real lidar': {'lidars': 'vlp16'},
}
VARIANTS = ('carton at the right edge', 'one long lane', 'just wide enough', 'real lidar')


@pytest.mark.parametrize('case', [
    pytest.param(case, marks=[pytest.mark.tier('rotation')] * (case in VARIANTS))
    for case in PASSES])
def test_robot_passes_and_loses_only_seconds(case):
    trip = Trip(**PASSES[case])
    assert trip.finish() < 30.0  # 20 s on an empty floor
    assert Passing.DRIVING in trip.phases and len(trip.agent.book.held) == 1


@pytest.mark.parametrize('site', [
    aisle(free_m=None), aisle(free_m=(1.7, 1.7)), aisle(passing=False),
    aisle(racks=[[2, -3, 18, -1.2], [2, 1.2, 18, 3]]),
], ids=['no width', 'too narrow', 'forbidden', 'walls inside the stated width'])
def test_robot_that_cannot_pass_waits_on_its_lane_until_the_obstacle_is_gone(site):
    trip = Trip(site=site)
    trip.advance(15)
    assert trip.at.real < 9.0 and abs(trip.widest_m) < 0.1
    trip.world.obstacles = ()
    assert trip.advance(20, lambda: trip.at.real > 10.0) and not trip.fleet.judges.violations()


def test_robot_takes_the_longer_side_if_another_is_parked_on_the_shorter_one():
    trip = Trip([(12, 0.3, 0.3)], aisle(pockets={'K': (12, -2.2)}), [('W', 'E'), ('K', None)])
    trip.finish()
    assert trip.widest_m > 1.4


def beside_a_pocket(**keys):
    return Trip([(12, 0, 0.3)], aisle(free_m=LEFT_ONLY, pockets={'K': (12, 2.5)}), **keys)


def test_node_beside_the_route_is_reserved_for_the_pass_and_released_after_it():
    trip = beside_a_pocket().into_the_pass()
    pocket = trip.world.site.node_named('K')
    assert pocket in trip.agent.book.held and 'is passing an obstacle' in trip.fleet.why('r1')
    trip.finish()
    assert pocket not in trip.fleet.replicas['c1'].state.keeper.owner


def test_mutant_that_passes_without_reserving_is_caught(monkeypatch):
    monkeypatch.setattr(WideLane, '_conflicts', lambda _, points, off_m, traffic, tolerance_m:
                        np.zeros((len(points), len(traffic)), bool))
    trip = beside_a_pocket()
    trip.advance(18)
    found = trip.fleet.judges[ReservationChecker].violations
    assert any('outside its reserved' in one for one in found)


def test_robot_that_is_refused_a_node_gives_up_and_passes_when_it_is_free():
    trip = beside_a_pocket(events=[{'at_s': 2, 'block': 'K'}, {'at_s': 30, 'unblock': 'K'}])
    trip.advance(14)
    assert 'waiting for room to pass' in trip.fleet.why('r1')
    assert trip.advance(15, lambda: trip.agent.safety.reason == Reason.SCAN)
    assert abs(trip.widest_m) < 0.1
    trip.finish()


@pytest.mark.parametrize('scheduled', [20, pytest.param(0, marks=pytest.mark.tier('rotation'))])
def test_robots_from_both_sides_pass_one_after_the_other(scheduled):
    Trip(trips=[('W', 'E2'), ('E', 'W2')],
         coordinator={'schedule_robots_max': scheduled}).finish()


def parallel_lanes(**keys):
    """Return two robots in opposite lanes, which both need the floor between these."""
    site = aisle(free_m=LEFT_ONLY)
    site['nodes'].update({f'm{x}': [x, 3.4] for x in range(-4, 25, 4)})
    site['edges'] += [['n0', 'm0'], *([f'm{x + 4}', f'm{x}', 'both', {'free_m': list(LEFT_ONLY)}]
                                      for x in range(-4, 21, 4))]
    site['places'].update(A=['parking', 'm24'], B=['parking', 'm-4'])
    return Trip([CARTON, (10, 3.4, 0.3)], site, [('W', 'E'), ('A', 'B')], **keys)


def test_robots_on_parallel_lanes_take_turns_on_the_floor_between_them():
    parallel_lanes(events=[{'at_s': 0, 'pause': 'r2'}, {'at_s': 7, 'resume': 'r2'}]).finish()


@pytest.mark.tier('rotation')
def test_robots_that_need_each_others_nodes_to_pass_give_up_without_a_deadlock():
    trip = parallel_lanes()
    trip.advance(25)
    trip.world.obstacles = trip.world.obstacles[:1]
    trip.finish()


def test_person_who_walks_ahead_is_not_overtaken():
    trip = Trip([])
    walk = Walk((3, 0), (30, 0), 99, 99, 0.6)
    trip.world.obstacles = (Obstacle(3, 0, 0.3, 'person', walk=walk),)
    trip.advance(20)
    assert trip.at.real > 10.0 and Passing.DRIVING not in trip.phases


def test_robot_stops_for_a_person_who_steps_into_the_gap_and_then_goes_on():
    trip = Trip(site=aisle(free_m=LEFT_ONLY)).into_the_pass(0.3)
    trip.put((10, 1.5, 0.3))
    trip.advance(4)
    assert trip.world.v[0] == 0.0 and trip.agent.safety.reason == Reason.SCAN
    trip.world.obstacles = trip.world.obstacles[:1]
    assert trip.finish() < 32.0


@pytest.mark.parametrize('keys', [pytest.param({}, marks=pytest.mark.tier('rotation')), POLYGON],
                         ids=['round', 'polygon'])
def test_robot_returns_to_its_lane_if_the_gap_stays_closed(keys):
    trip = Trip(site=aisle(free_m=LEFT_ONLY, **keys)).into_the_pass(0.3)
    trip.put((10, 1.5, 0.3))
    assert trip.advance(25, lambda: trip.agent.passing.phase == Passing.NONE)
    assert Passing.RETURNING in trip.phases and abs(trip.at.imag) < 0.05
    trip.world.obstacles = trip.world.obstacles[:1]
    trip.finish()


@pytest.mark.parametrize('fault, repair, who, keys', [
    ('stop', 'release', 'fleet', {}), ('disconnect', 'reconnect', 'r1', {}),
    ('kill', 'restart', 'r1', {}), ('kill', 'restart', 'r1', POLYGON),
    ('kill', 'restart', 'c1', {}), ('manual', 'automatic', 'r1', {})])
def test_robot_that_is_stopped_beside_its_lane_finishes_the_pass(fault, repair, who, keys):
    trip = Trip(site=aisle(**keys), events=[{'at_s': MID_PASS_S, fault: who},
                                            {'at_s': MID_PASS_S + 4, repair: who}])
    trip.advance(MID_PASS_S + 3.9)
    assert trip.world.v[0] == 0.0 and abs(trip.at.imag) > 0.4
    assert trip.finish() < 45.0 and abs(trip.at - 23) < 0.1


def test_robot_whose_order_is_canceled_in_a_pass_comes_to_rest_on_a_node():
    trip = Trip(events=[{'at_s': MID_PASS_S, 'cancel': 'go_r1'}]).into_the_pass()
    assert trip.advance(30, lambda: trip.agent.where.standing_at >= 0)
    trip.finish()


def test_site_change_waits_for_the_end_of_a_pass():
    changed = aisle(pockets={'K': (8, 3)}, passing=False)
    trip = Trip(events=[{'at_s': MID_PASS_S, 'change_site': changed}]).into_the_pass()
    before = trip.agent.site
    assert trip.advance(20, lambda: trip.agent.site is not before)
    assert trip.at.real > 12.0 and abs(trip.at.imag) < 0.1
    trip.finish()


@pytest.mark.parametrize('seed', [0, pytest.param(1, marks=pytest.mark.tier('rotation'))])
def test_late_ticks_and_lost_messages_keep_the_robot_inside_a_narrow_reservation(seed):
    trip = Trip(site=aisle(free_m=(2.2, 0.9)), seed=seed, step_s=0.05, network={'loss_ratio': 0.1})
    trip.advance(7)
    delays = trip.fleet.robots['r1'].delays = RandomDelays(Random(seed), 0.01)
    trip.finish()
    assert delays.counts.total() > 5


def test_pass_that_starts_at_a_release_point_keeps_the_node_behind():
    trip = Trip([(12.76, 0, 0.3)])
    assert trip.advance(20, lambda: trip.agent.where.is_passing)
    assert 9.4 < trip.at.real < 9.7 and trip.world.site.node_named('n8') in trip.agent.book.held


def test_polygon_with_a_plugin_turns_round_at_a_dead_end_and_passes_again():
    trip = Trip(site=aisle(**POLYGON), own={'path_follower': True}, orders=[
        {'kind': 'go', 'drop': 'E'}, {'kind': 'go', 'drop': 'W', 'at_s': 5}])
    trip.finish()
    assert trip.advance(30, lambda: trip.at.real < 6.0) and not trip.fleet.judges.violations()
