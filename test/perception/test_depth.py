# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Obstacles in rendered depth images, with noise and a camera that is not quite as stated."""

from math import pi, radians

import numpy as np
import pytest
from robot_swarm_orch.perception.onboard.depth import DepthImage, DepthObstacles
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of, Mount
from robot_swarm_orch.sim.hardware.depth_rendering import Block, DepthRenderer, forks
from robot_swarm_orch.types import Pose

SIZE = 424, 240
STATED = geometry_of(Mount(), *SIZE)


def camera(seed):
    """Return a renderer whose pitch is 2 degrees and whose height is 3 cm off, and its finder."""
    sign = (-1) ** seed
    true = Mount(height_m=0.55 + 0.03 * (-1) ** (seed // 2), pitch_rad=radians(20.0 + 2.0 * sign))
    return (DepthRenderer(geometry_of(true, *SIZE), *SIZE, np.random.default_rng(seed)),
            DepthObstacles(0.75, 4.0, 1.8))


def look(renderer, finder, blocks, x_m=0.0, time_s=0.0):
    """Return the known obstacles after an image from a place on the x axis."""
    values = renderer.render(block._replace(x_m=block.x_m - x_m) for block in blocks)
    assert not finder.look(DepthImage(values, 1e-3, time_s), STATED, Pose(x_m, 0.0, 0.0))
    return finder.known


@pytest.mark.parametrize('seed', range(20))
def test_forks_are_found_within_15_cm_and_a_bare_floor_is_clear(seed):
    rng, eye = np.random.default_rng(seed), camera(seed)
    assert not len(look(*eye, []))
    for away_m in (3.0, 2.5, 2.0, 1.7):
        blocks = forks(away_m, rng.uniform(-0.2, 0.2), rng.uniform(0.0, pi))
        assert look(*eye, blocks)[:, 0].min() == pytest.approx(
            min(block.nearest_m for block in blocks), abs=0.15)


@pytest.mark.parametrize('block', [Block(3.0, 0.0, 0.0, 3.0, 4.0, 0.144),
                                   Block(1.7, 0.0, 0.0, 0.4, 9.0, 3.0)], ids=['pallets', 'wall'])
def test_what_fills_the_view_is_not_taken_for_the_floor(block):
    assert look(*camera(0), [block])[:, 0].min() == pytest.approx(1.5, abs=0.15)


def test_an_obstacle_is_remembered_below_the_view_and_forgotten_where_it_is_seen_gone():
    eye, box = camera(0), Block(2.0, 0.0, 0.0, 0.1, 0.3, 0.08)
    assert len(look(*eye, [box])) and not len(look(*eye, []))
    look(*eye, [box])
    assert look(*eye, [box], 1.3, 1.0)[:, 0].min() == pytest.approx(1.95, abs=0.1)
    assert not len(eye[1].fresh) and len(look(*eye, [], 1.3, 400.0))
    assert not len(look(*eye, [], 0.0, 401.0))


def test_a_robot_ahead_leaves_nothing_behind_when_it_drives_on():
    eye, ahead = camera(0), Block(2.6, 0.0, 0.0, 1.0, 0.8, 1.2)
    for step in range(14):
        look(*eye, [ahead], 0.1 * step, 0.1 * step)
    assert not len(look(*eye, [], 1.3, 5.0))


class WarpedRenderer:
    """Adds an error of inverse depth [1/m] that grows over the outer 15 % of each side."""

    def __init__(self, renderer, warp):
        self._renderer = renderer
        self._error = 1e-3 * warp * np.interp(abs(np.linspace(-1, 1, SIZE[0])), (0.7, 1), (0, 1))

    def render(self, blocks):
        values = self._renderer.render(blocks)
        return (values / (1.0 + self._error * values)).astype(np.uint16)


def warped_camera(seed, warp):
    renderer, finder = camera(seed)
    return WarpedRenderer(renderer, warp), finder


@pytest.mark.parametrize('warp', [-0.1, 0.1, 0.25])
@pytest.mark.parametrize('seed', range(4))
def test_a_floor_that_is_warped_at_the_sides_of_the_image_is_clear(seed, warp):
    assert not len(look(*warped_camera(seed, warp), []))


@pytest.mark.parametrize('warp', [0.0, 0.1, 0.25])
@pytest.mark.parametrize('side', [-1.0, 1.0])
@pytest.mark.parametrize('size', [(0.1, 0.1, 0.06), (1.15, 0.1, 0.08), (0.2, 0.8, 0.144),
                                  (0.1, 0.1, 1.5)], ids=['block', 'fork', 'pallet', 'post'])
def test_an_obstacle_on_the_warped_part_of_the_floor_is_found(size, side, warp):
    block = Block(1.2 + 0.5 * size[0], side * (0.7 + 0.5 * size[1]), 0.0, *size)
    found = look(*warped_camera(0, warp), [block])
    assert np.hypot(*(found - (1.2, 0.7 * side)).T).min() < 0.15
    assert (side * found[:, 1] > 0.0).all()


def test_more_than_a_camera_can_warp_is_an_obstacle():
    assert len(look(*warped_camera(0, 0.8), []))


def test_an_obstacle_is_not_gone_because_its_pixels_could_be_warp():
    renderer, finder = camera(0)
    look(renderer, finder, [Block(1.3, 0.8, 0.0, 0.1, 0.1, 0.08)])
    assert len(look(WarpedRenderer(renderer, 0.25), finder, [])) and not len(finder.fresh)


@pytest.mark.parametrize(('column', 'rows', 'has_holes', 'is_obstacle'), [
    (10, 12, True, False), (400, 12, True, False), (400, 12, False, True), (200, 12, True, True),
    (400, 80, True, True)], ids=['left', 'right', 'no holes', 'middle', 'large'])
def test_only_a_small_patch_among_holes_at_a_side_is_a_false_match(column, rows, has_holes,
                                                                   is_obstacle):
    renderer, finder = camera(0)
    values = renderer.render([])
    if has_holes:
        values[:180, column - 10:column + 24] = 0
    values[80:80 + rows, column:column + 12] = 700
    assert not finder.look(DepthImage(values, 1e-3, 0.0), STATED, Pose(0.0, 0.0, 0.0))
    assert bool(len(finder.known)) == is_obstacle


def test_a_level_camera_that_is_stated_to_look_down_is_blind():
    renderer = DepthRenderer(geometry_of(Mount(pitch_rad=0.0), *SIZE), *SIZE,
                             np.random.default_rng(0))
    image = DepthImage(renderer.render(forks(2.0, 0.0, 0.0)), 1e-3, 0.0)
    assert 'too low' in camera(0)[1].look(image, STATED, Pose(0.0, 0.0, 0.0))


def test_an_obstacle_is_not_gone_because_its_pixels_have_no_depth():
    (renderer, finder), box = camera(0), Block(2.0, 0.0, 0.0, 0.3, 0.3, 0.3)
    look(renderer, finder, [box])
    values = renderer.render([box])
    values[:120, 170:250] = 0
    assert not finder.look(DepthImage(values, 1e-3, 1.0), STATED, Pose(0.0, 0.0, 0.0))
    assert len(finder.known) and not len(finder.fresh)


@pytest.mark.parametrize('value', [0.0, np.nan, np.inf, -np.inf])
def test_an_image_without_depths_is_not_a_clear_lane(value):
    image = DepthImage(np.full(SIZE[::-1], value, np.float32), 1.0, 0.0)
    assert 'no depth' in DepthObstacles(0.75, 4.0, 1.8).look(image, STATED, Pose(0.0, 0.0, 0.0))


def test_depth_corrects_the_distance_of_a_box_unless_it_shows_only_the_background():
    true, eye = geometry_of(Mount(pitch_rad=radians(22.0)), *SIZE), camera(0)
    _, down, depth = np.subtract((3.5, 0.0, 0.0), true.pose.position) @ np.array(true.pose.axes)
    box = 195.0, 0.0, 229.0, SIZE[1] * (0.5 + true.lens.fy * down / depth)

    def distance(obstacles):
        return STATED._replace(obstacles=obstacles).thing('box', 0.9, box, *SIZE).ahead_m
    assert distance(None) > 4.2
    points = look(*eye, [Block(3.7, 0.0, 0.0, 0.4, 0.5, 1.0)])
    assert distance(points) == pytest.approx(3.5, abs=0.15)
    assert distance(np.array([(9.0, 0.0)] * 5)) == distance(None)


def test_an_obstacle_that_has_left_the_view_at_the_side_is_remembered_for_any_time():
    eye = camera(0)
    look(*eye, [Block(2.0, 1.0, 0.0, 0.2, 0.2, 0.08)])
    assert len(look(*eye, [], 2.0, 400.0))
    assert not len(look(*eye, [], 0.0, 401.0))


def test_an_obstacle_is_not_gone_because_something_stands_before_it():
    eye, box = camera(0), Block(2.4, 0.0, 0.0, 0.2, 0.2, 0.1)
    look(*eye, [box])
    assert look(*eye, [box, Block(1.5, 0.0, 0.0, 0.2, 0.6, 1.7)], 0.0, 9.0)[:, 0].max() > 2.2
