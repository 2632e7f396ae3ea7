# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Cameras of polygon robots: the lane, distances and depth follow the outline as it is loaded."""

from dataclasses import replace
from math import pi
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.safety import Situation
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.perception.onboard.depth import DepthImage, DepthObstacles
from robot_swarm_orch.perception.onboard.ground_projection import (
    geometry_of, Mount, simulated_mount)
from robot_swarm_orch.sim.hardware.cameras import Camera, NoPicture, view_of
from robot_swarm_orch.sim.hardware.depth_rendering import Block, DepthRenderer
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.description import description_of
from robot_swarm_orch.types import Mode, Motion, Odometry, Pose, Reason, Sight
from test_detector import guard, PICTURE, thing

EMPTY = ((1.2, 0.3), (1.2, -0.3), (-0.5, -0.3), (-0.5, 0.3))
LOADED = ((1.5, 0.6), (1.5, -0.6), (-0.5, -0.6), (-0.5, 0.6))
DRAWING = {'nodes': {'a': [0, 0], 'b': [20, 0]}, 'edges': [['a', 'b']],
           'places': {'start': ['parking', 'a'], 'end': ['station', 'b']},
           'robots': {'truck': {'names': 'FL*', 'footprint': EMPTY, 'loaded_footprint': LOADED}}}
SITE = load_site(DRAWING)
CONFIG = RobotConfig(footprint_radius_m=SITE.footprint_of('FL'), scan_required=False, camera=True,
                     speed_mps=3.0)


@pytest.mark.parametrize('label, beside_m', [('box', 0.5), ('person', 1.3)])
def test_the_lane_is_as_wide_as_the_robot_with_its_load(label, beside_m):
    def is_blocked(polygon):
        watch, model = guard()
        model.things = [thing(label, 3.0, beside_m, beside_m + 0.4)]
        image = replace(PICTURE, geometry=geometry_of(Mount(), 8, 6)._replace(polygon=polygon))
        return [watch.look(image, Odometry(Pose(0.0, 0.0, 0.0), Motion(1.0, 0.0), 1.0))
                for _ in range(3)][-1].blocked
    assert is_blocked(LOADED) and not is_blocked(EMPTY)


def limited(sight, is_empty=True, is_back=False, x_m=5.0, wanted=Motion(3.0, 0.0)):
    """Return the verdict on a robot that faces or backs along x, and the motion that it may do."""
    limiter, s, roadmap = PolygonLimiter(CONFIG, SITE, 'FL'), Situation(), Roadmap(SITE)
    track, held = Track(roadmap, CONFIG, (0, 1)), frozenset((0, 1))
    s.active, s.inside, s.mode, s.lease_left_s = True, True, Mode.AUTOMATIC, 1.0
    s.body, s.odometry_age_s = Odometry(Pose(x_m, 0.0, 0.0), Motion(0.0, 0.0), 0.0), 0.0
    s.base, s.wanted, s.sight, s.must_reverse = track.base(held, x_m, 0.0), wanted, sight, is_back
    where = SimpleNamespace(track=track, roadmap=roadmap, is_passing=False)
    limiter.locate(where, held, s.body, pi * is_back,
                   is_empty)
    return limiter.limit(s), limiter.limit_turn(wanted)


def room_m(sight, **more):
    """Return the distance within which the limiter lets the robot stop."""
    return stop_distance_m(limited(sight, **more)[0].speed_limit_mps,
                           CONFIG.tick_s + CONFIG.actuation_delay_s, CONFIG.brake_mps2)


def above_floor(*points):
    return Sight(0.0, False, 0.0, 4.0, obstacles=points)


def test_the_way_to_a_blocked_lane_counts_from_the_front_of_robot_or_load():
    blocked = Sight(0.0, True, 0.9, 3.0, Pose(5.0, 0.0, 0.0))
    assert room_m(blocked) == pytest.approx(3.0 - 1.2 - CONFIG.camera_margin_m)
    assert room_m(blocked, is_empty=False) == pytest.approx(3.0 - 1.5 - CONFIG.camera_margin_m)


@pytest.mark.parametrize('more, end_m', [
    ({}, 1.2), ({'is_empty': False}, 1.5), ({'is_back': True}, 0.5)])
def test_the_way_to_a_depth_obstacle_counts_from_the_end_that_leads(more, end_m):
    assert room_m(above_floor((8.0, 0.2)), **more) == pytest.approx(
        3.0 - end_m - CONFIG.camera_margin_m)


def test_a_depth_obstacle_beside_the_lane_stops_only_a_load_that_reaches_it():
    beside = above_floor((6.9, 0.5))
    assert limited(beside)[0].speed_limit_mps == 3.0
    assert limited(beside, is_empty=False)[0].speed_limit_mps == 0.0


def test_a_robot_does_not_turn_into_a_depth_obstacle():
    beside = above_floor((1.0, 0.37))
    safety, _ = limited(beside, x_m=0.0, wanted=Motion(0.0, 1.0))
    assert safety.stopped and safety.reason == Reason.DETECTION
    safety, motion = limited(beside, x_m=0.0, wanted=Motion(0.0, -1.0))
    assert not safety.stopped and motion.yaw_rate_radps == -1.0


@pytest.mark.parametrize('point, more', [
    ((6.3, 0.0), {}), ((5.6, 0.0), {'is_back': True}), ((6.0, 0.37), {'wanted': Motion(0.0, 1.0)})
], ids=['ahead', 'reversing', 'turning'])
def test_a_depth_obstacle_that_is_only_remembered_is_named_so(point, more):
    safety, _ = limited(replace(above_floor((9.0, 3.0), point), remembered=1), **more)
    assert safety.speed_limit_mps == 0.0 and safety.detail.startswith('out of view')


def test_depth_ignores_the_own_body_but_nothing_else_inside_its_circle():
    geometry = geometry_of(Mount(0.0), 320, 240)._replace(polygon=EMPTY)
    forks, box = Block(0.9, 0.0, 0.0, 0.6, 0.5, 0.08), Block(1.1, 0.6, 0.0, 0.2, 0.2, 0.2)

    def found(*blocks):
        finder = DepthObstacles(CONFIG.footprint_radius_m, 4.0, 1.8)
        depths = DepthRenderer(geometry, 320, 240, np.random.default_rng(1)).render(blocks)
        assert not finder.look(DepthImage(depths, 1e-3, 0.0), geometry, Pose(0.0, 0.0, 0.0))
        return finder.known
    assert not len(found(forks))
    assert found(forks, box).min(axis=0) == pytest.approx((1.0, 0.5), abs=0.05)


def test_the_simulated_camera_is_near_the_front_where_the_description_has_it():
    joint, = (one for one in description_of(SITE, 'FL').joints if one.child == 'camera_link')
    assert joint.xyz[0] == pytest.approx(simulated_mount(SITE.polygon_of('FL')).forward_m)
    assert joint.xyz[0] == pytest.approx(0.95)


def test_a_polygon_robot_is_drawn_as_long_and_as_wide_as_it_is():
    world = World(SITE, [('r1', 0), ('FL', 1)], RobotConfig())
    try:
        camera = Camera(SITE)
    except NoPicture as error:
        pytest.skip(str(error)[:200])
    sizes_m = []
    for pose in (Pose(3.5, 0.0, 0.0), Pose(3.3, 0.0, 0.5 * pi)):  # its near side is 3 m ahead
        world.put(1, pose)
        camera.picture(*view_of(world, 0))
        seen = geometry_of(Mount(), 160, 120).thing('robot', 1.0, camera.outlines()[0][:4], 160,
                                                    120)
        sizes_m.append(seen.left_m - seen.right_m)
    camera.close()
    assert sizes_m == pytest.approx([0.6, 1.7], abs=0.15)


@pytest.mark.tier('commit')
def test_a_long_forklift_stops_with_its_front_short_of_a_person():
    try:
        result = run_scenario(load_scenario({
            'site': DRAWING, 'robots': {'FL': {'at': 'start'}}, 'duration_s': 13, 'step_s': 0.05,
            'robot': {'camera': True, 'speed_mps': 1.0}, 'camera_model': 'floor',
            'people': [{'at': [10, 0], 'hidden_from_lidar': True}],
            'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'end'}]}))
    except NoPicture as error:
        pytest.skip(str(error)[:200])
    assert not result.violations and 0.8 < result.encounters.gap_min_m < 1.6
