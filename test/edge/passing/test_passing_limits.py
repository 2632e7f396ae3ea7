# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Passing respects people and the site's rules, and does not go on trying without a pause."""

from dataclasses import replace
from math import nan

from aisle import aisle, POLYGON, Trip
import pytest
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.passing.surroundings import Surroundings
from robot_swarm_orch.edge.tick.passing import interrupted_pass
from robot_swarm_orch.types import Mode, Odometry, Pose, Reason, Sight, STANDSTILL

pytestmark = pytest.mark.tier('commit')

WALLS = [[-6, -6, 26, -5], [-6, 3.2, 26, 4]]


def change_inputs(trip, changed):
    """Replace the fields of r1's inputs that `changed(inputs)` returns."""
    agent = trip.agent

    def tick(inputs):
        return type(agent).tick(agent, replace(inputs, **changed(inputs)))
    agent.tick = tick


def test_person_whom_the_camera_detects_is_passed_at_a_distance():
    trip = Trip([(6, 0, 0.15)])
    change_inputs(trip, lambda inputs: {
        'sight': Sight(inputs.control_s, False, 0.0, 3.0, people=((6.0, 0.0),))})
    assert trip.advance(30, lambda: trip.at.real > 8.0) and trip.least_gap_m > 0.6


def test_pass_does_not_run_into_a_lane_that_is_driven_backwards():
    site = aisle(orientations=[{'along': ['n8', 'n12'], 'drive': 'backwards'}])
    trip = Trip([(6, 0, 0.3)], site, robot={'backwards_mps': 0.5})
    assert trip.advance(40, lambda: trip.at.real > 8.5) and trip.agent.steering.is_back


def test_robot_that_is_driven_out_of_a_pass_and_is_briefly_lost_finds_its_place():
    trip = Trip([(6, 0, 0.3)], events=[
        {'at_s': 8, 'manual': 'r1'}, {'at_s': 10, 'move': {'robot': 'r1', 'to': ['n0', 'W2']}},
        {'at_s': 11, 'automatic': 'r1'}])
    trip.advance(10)
    assert trip.agent.where.is_passing
    change_inputs(trip, lambda inputs: {'odometry': replace(inputs.odometry, pose_error_m=1.0)})
    assert trip.advance(20, lambda: trip.agent.book.mode == Mode.LOST)
    del trip.agent.tick
    assert trip.advance(15, lambda: trip.at.imag > -1.0)


def test_restarted_robot_does_not_claim_a_lane_behind_it_whose_start_it_does_not_hold():
    agent = Trip().agent
    held = tuple(map(agent.site.node_named, ('n8', 'n12')))
    lane = interrupted_pass(agent, held, Odometry(Pose(9.0, 0.8, 0.0), STANDSTILL, 0.0, 0.0))
    assert lane.nodes == held


def test_pause_doubles_after_each_pass_that_fails_at_the_same_obstacle():
    trip = Trip([(6, 0, 0.3)], aisle(free_m=(3.0, 0.9)), robot={'replan_after_s': 2.0})
    pauses_s = []
    for _ in range(2):
        trip.into_the_pass(0.3).put((6, 1.5, 0.3))
        assert trip.advance(30, lambda: trip.agent.passing.phase == Passing.NONE)
        trip.world.obstacles, back_s = trip.world.obstacles[:1], trip.fleet.now_s
        assert trip.advance(30, lambda: trip.agent.passing.phase != Passing.NONE)
        pauses_s.append(trip.fleet.now_s - back_s)
    assert pauses_s[0] >= 4.0 and pauses_s[1] >= 8.0


def test_robot_gives_up_if_both_sides_turn_out_too_narrow():
    trip = Trip(site=aisle(free_m=(2.0, 2.0))).into_the_pass()
    assert trip.advance(45, lambda: trip.agent.passing.phase == Passing.NONE)
    trip.advance(8)
    reports = trip.agent.notes.board.reports(trip.fleet.now_s).values()
    assert {report.passing_s for report in reports} == {None}
    assert abs(trip.at.imag) < 0.1 and not trip.fleet.judges.violations()


def test_scan_with_an_invalid_angle_stops_a_passing_robot():
    trip = Trip([(6, 0, 0.3)]).into_the_pass(0.3)
    change_inputs(trip, lambda inputs: {'scan': replace(inputs.scan, angle_min_rad=nan)})
    trip.agent.passing.look_s = 0.0
    trip.advance(0.5)
    assert trip.agent.safety.reason == Reason.STALE_SCAN


def test_walls_beside_a_free_lane_are_not_tracked(monkeypatch):
    monkeypatch.setattr(Surroundings, 'update', lambda *_, **__: pytest.fail('tracked'))
    trip = Trip([], aisle(racks=[[2, -3, 18, -1.2], [2, 1.2, 18, 3]]))
    assert trip.advance(15, lambda: trip.at.real > 4.0)


@pytest.mark.parametrize('lidars, keys', [
    ('lds01', {}), (['microscan3 front_left', 'microscan3 rear_right'], POLYGON)])
def test_robot_passes_with_a_short_range_lidar_and_with_two_on_its_corners(lidars, keys):
    trip = Trip([(6, 0, 0.3)], aisle(racks=WALLS, **keys), lidars=lidars)
    assert trip.advance(30, lambda: trip.at.real > 10.0), trip.fleet.why('r1')
    assert not trip.fleet.judges.violations()
