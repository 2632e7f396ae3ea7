# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""People, forklifts and boxes in the simulator, and the setting that turns them on."""

from collections import Counter
from random import Random

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.driving.day_run import hall_site
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.sim.day.floor_plan import FloorPlan
from robot_swarm_orch.sim.day.visitors import Phase, RobotZones, Visitor
from robot_swarm_orch.sim.day.visits import draw_round, Visit
from robot_swarm_orch.sim.hardware import scanner
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.sim.sites.ordinary_day import with_ordinary_day
from robot_swarm_orch.sim.sizing.fleet import SizedFleet
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.sim.sizing.study import make_study
from robot_swarm_orch.sim.verification.trial import start_trial, Trial
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Pose

LINE = {'name': 'line', 'nodes': {f'n{x}': [x, 0] for x in range(0, 21, 4)},
        'edges': [[f'n{x}', f'n{x + 4}'] for x in range(0, 20, 4)],
        'places': {'home': ['parking', 'n0'], 'far': ['station', 'n20']}}
SITE = load_site(LINE)
ERRAND = {'site': LINE, 'robots': 1, 'orders': [{'kind': 'go', 'drop': 'far'}]}


def an_hour(plan):
    rng = Random(1)
    return [visit for from_s in range(0, 3600, 240)
            for visit in draw_round(plan, rng, from_s, 240.0, 0.75)]


def busy_world(seed, **options):
    return World(SITE, [('r1', SITE.node_named('n8'))], RobotConfig(), seed,
                 WorldOptions(ordinary_day=20.0, step_s=0.2, **options))


def history(world, seconds=40):
    return [world.step(0.2) or world.obstacles for _ in range(5 * seconds)]


def gap_m(world, thing):
    return np.hypot(thing.x_m - world.x[0], thing.y_m - world.y[0]) - thing.radius_m - 0.75


def test_an_hour_has_sixty_stops_in_lanes_besides_boxes_and_passers_by():
    visits = an_hour(FloorPlan(SITE, ()))
    assert Counter((one.kind, bool(one.stay_s)) for one in visits if one.kind != 'box') == {
        ('person', True): 45, ('forklift', True): 15, ('person', False): 45,
        ('forklift', False): 15}
    edges_m = [abs(one.arrival[0].imag) - one.radius_m for one in visits if one.kind == 'box']
    assert min(edges_m) < 0.0 and 0.5 < max(edges_m) < 0.75
    assert {one.arrival[0].imag for one in visits if one.kind == 'person'} == {-3.0, 0.0, 3.0}


def test_nobody_walks_through_a_rack_or_a_wall():
    occupied = np.zeros((60, 300), dtype=bool)
    occupied[45] = True  # a thin wall from y = -1.6 to -1.5
    plan = FloorPlan(load_site({**LINE, 'racks': [[-5, 1.2, 25, 1.4]]}),
                     [Floor(~occupied, 0.1, (-5.0, -3.0, 0.0), occupied=occupied)])
    sides_m = [point.imag + side * one.radius_m for one in an_hour(plan)
               for point in one.arrival + one.departure for side in (-1, 1)]
    assert -1.5 < min(sides_m) < -1.2 and 1.0 < max(sides_m) < 1.2


def test_a_visitor_makes_room_for_a_robot_that_is_set_down():
    world = busy_world(1)
    first, *others = next(now for _ in range(500)
                          if len(now := world.step(0.2) or world.obstacles) > 2)
    world.set_down(0, Pose(first.x_m, first.y_m, 0.0))
    beside, = (one for one in world.obstacles if one.visit == first.visit)
    assert 0.2 < gap_m(world, beside) < 0.6 and set(others) & set(world.obstacles)
    assert first.visit not in {one.visit for one in history(world, 5)[-1]}


@pytest.mark.tier('commit')
def test_a_seed_gives_the_same_day_again_also_after_a_reset():
    world = busy_world(1)
    first = history(world)
    world.reset()
    assert first == history(world) != history(busy_world(2))


@pytest.mark.tier('commit')
def test_nobody_walks_into_a_robot_or_comes_and_goes_near_it_and_all_leave_when_the_day_ends():
    world = busy_world(1, day_ends_s=100.0)
    seen = [{one.visit: gap_m(world, one) for one in things} for things in history(world, 120)]
    assert 0.2 < min(gap for gaps in seen for gap in gaps.values()) < 0.6
    assert min({**before, **after}[visit] for before, after in zip(seen, seen[1:])
               for visit in before.keys() ^ after.keys()) >= 3.0
    assert seen[505] and not seen[-1]


def test_a_forklift_that_robots_have_closed_in_between_racks_still_leaves():
    plan = FloorPlan(load_site({**LINE, 'racks': [[-5, 1, 25, 2], [-5, -2, 25, -1]]}), ())
    zones = RobotZones(np.array([4 + 0j, 8 + 0j]), np.zeros(2), np.full(2, 0.75))
    goal = zones.exit_path(6 + 0j, 0.6, plan)[-1]
    assert abs(goal.imag) > 3.0 and not zones.is_near(goal, 0.6)


def test_a_person_with_robots_in_every_straight_way_out_walks_around_them():
    centers = np.array([5.58 + 4.69j, 3.98 + 3.31j, 6.27 + 2.41j, 3.98 + 0j, 6.27 + 0j])
    zones, plan = RobotZones(centers, np.zeros(5), np.full(5, 0.75)), FloorPlan(SITE, ())
    assert not zones.exit_path(4.77 + 2.41j, 0.3, plan)
    _, goal = zones.way_out(4.77 + 2.41j, 0.3, plan)
    assert not zones.is_near(goal, 0.3)


def test_a_visitor_can_walk_every_way_out_that_it_plans():
    rng, plan, walked = Random(1), FloorPlan(SITE, ()), 0
    for _ in range(100):
        centers = np.array([rng.uniform(0.85, 1.3) * np.exp(2j * np.pi * rng.random())
                            for _ in range(2)]) + 6
        zones = RobotZones(centers, np.zeros(2), np.full(2, 0.5))
        if path := zones.exit_path(6 + 0j, 0.3, plan):
            steps, walked = np.linspace(6 + 0j, path[-1], 100), walked + 1
            assert all(zones.allow_step(*step, 0.3) for step in zip(steps, steps[1:])), centers
    assert walked > 80


def test_a_forklift_that_robots_stand_around_squeezes_between_two_of_them():
    centers = 6 + 2.1 * np.exp(2j * np.pi * np.arange(4) / 4)
    zones, plan = RobotZones(centers, np.zeros(4), np.full(4, 0.75)), FloorPlan(SITE, ())
    forklift = Visitor(1, Visit(0.0, 'forklift', 0.6, 1.2, 60.0, (6 + 0j,), (6 + 0j,)))
    forklift.phase = Phase.RETURNING
    for step in range(100):
        if 0.1 * step >= forklift.until_s:
            forklift.step(0.1 * step, 0.1, zones, plan)
        assert np.abs(centers - forklift.at).min() > 0.75 + 0.6
    assert forklift.phase is Phase.GONE


def test_a_person_within_a_turning_circle_walks_straight_out_and_not_along_the_body():
    zones = RobotZones(np.array([4 + 0j]), np.zeros(1), np.array([0.77]))
    assert not zones.allow_step(4 + 0.9j, 4.12 + 0.9j, 0.3)
    assert zones.allow_step(4 + 0.9j, 4 + 1.02j, 0.3)
    goal = zones.exit_path(4 + 0.9j, 0.3, FloorPlan(SITE, ()))[-1]
    assert abs(goal.real - 4.0) < 0.45 * (goal.imag - 0.9)


def test_a_forklift_between_the_fronts_of_two_trucks_leaves_sideways():
    def to_front_m(robot, point):
        return abs(complex(abs(point.real - 2.9 * robot) - 0.65, max(0.0, abs(point.imag) - 0.4)))
    zones = RobotZones(np.array([0j, 2.9 + 0j]), np.zeros(2), np.full(2, 0.77), to_front_m)
    goal = zones.exit_path(1.36 + 0j, 0.6, FloorPlan(SITE, ()))[-1]
    assert goal.real == pytest.approx(1.36) and abs(goal.imag) > 3.0


@pytest.mark.parametrize('stop_m, phase', [(0.0, Phase.STAYING), (2.0, Phase.EXPECTED)])
def test_a_person_does_not_step_into_a_stopping_distance(stop_m, phase):
    person = Visitor(1, Visit(0.0, 'person', 0.3, 1.2, 60.0, (6 + 3j, 6 + 0j), (6 + 0j,)))
    plan = FloorPlan(SITE, ())
    for step in range(100):
        if 0.1 * step >= person.until_s:
            person.step(0.1 * step, 0.1, RobotZones(
                np.array([4 + 0j]), np.array([stop_m * (step > 0)]), np.array([0.75])), plan)
    assert person.phase is phase


def test_lidars_see_circles_and_polygons_alike_with_and_without_numba(monkeypatch):
    rng, lidar = np.random.default_rng(1), scanner.Scanner([], 0.5, 72, 8.0)
    scene = (*rng.uniform(-6.0, 6.0, (3, 6)), None, rng.uniform(0.2, (9.0, 9.0, 0.6), (5, 3)),
             [(), ((0.6, 0.4), (-0.6, 0.4), (-0.6, -0.4), (0.9, -0.4))] * 3)
    ranges = lidar.ranges(*scene)
    monkeypatch.setattr(scanner, 'IS_COMPILED', not scanner.IS_COMPILED)
    assert np.isfinite(ranges).any() and np.array_equal(ranges, lidar.ranges(*scene))


@pytest.mark.tier('commit')
def test_one_setting_turns_the_day_and_the_lidars_on():
    study = make_study({**LINE, 'places': {**LINE['places'], 'rack': ['storage', 'n8']}},
                       SizingSettings(rate=10.0, ordinary_day=1.0))
    for options in (load_scenario({**ERRAND, 'ordinary_day': True}).script.options,
                    SizedFleet(study, 2).run.fleet.options,
                    start_trial(Trial(1, 2, ordinary_day=1.0))[0].fleet.options):
        assert options.scans and options.world.ordinary_day == 1.0
    assert SimParams(ordinary_day=2.0).world_options().ordinary_day == 2.0


@pytest.mark.parametrize('seed, asked, has_day', [
    (5, None, True), (4, None, False), (4, 1.0, True), (5, 0.0, False)])
def test_every_fifth_generated_site_has_a_day_and_room_to_pass(seed, asked, has_day):
    scenario = load_scenario(with_ordinary_day(generate(seed), asked).scenario)
    assert bool(scenario.script.options.world.ordinary_day) == has_day
    assert bool(scenario.site.free_m) == has_day


@pytest.mark.parametrize('keys, message', [
    ({'ordinary_day': 'busy'}, 'ordinary_day'), ({'ordinary_day': 21}, 'ordinary_day'),
    ({'ordinary_day': True, 'lidar': False}, 'needs lidars'),
    ({'robots': {'r1': {'vda5050': True, 'path_follower': True}}}, 'remove `path_follower`')])
def test_a_wrong_setting_is_rejected(keys, message):
    with pytest.raises(ConfigError, match=message):
        load_scenario({**ERRAND, **keys})


@pytest.mark.tier('commit')
def test_a_path_follower_delivers_a_load_round_corners():
    result = run_scenario(load_scenario({
        'site': hall_site('loop'), 'robots': {'r1': {'at': 'parking_0_2', 'path_follower': True}},
        'orders': [{'kind': 'move', 'pick': 'station_0_1', 'drop': 'station_0_3'}],
        'duration_s': 90}))
    assert result.passed, result.summary()
