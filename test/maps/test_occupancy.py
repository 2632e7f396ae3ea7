# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Streets derived from occupancy grids: none nearer to anything than the robot's size."""

from math import atan2, cos, hypot, pi, radians, sin

import cv2
from hypothesis import given, settings, strategies as st
from map_files import hall, saved
import numpy as np
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.occupancy import draw_floor, Floor, read_floor
from robot_swarm_orch.site import load_site

RADIUS_M, SPACING_M = 0.5, 1.2


def test_a_hall_becomes_a_site_around_its_racks(tmp_path):
    drawing = draw_floor(read_floor(saved(tmp_path, hall())), SPACING_M, RADIUS_M)
    site = load_site(drawing.mapping('hall', 0.4, 0.1))
    assert site.real_count > 80
    xs, ys = site.xy[:site.real_count].T
    # In pixels from the lower left corner, which is at the origin of the file.
    column, row = (xs + 3.0) / 0.1, 160 - (ys - 5.0) / 0.1
    assert column.min() > 2 and column.max() < 198 and row.min() > 2 and row.max() < 158
    inside = (column > 40) & (column < 160) & (((row > 40) & (row < 60))
                                               | ((row > 100) & (row < 120)))
    assert not inside.any()
    between = (column > 60) & (column < 140) & (row > 60) & (row < 100)
    assert between.any(), 'the aisle between the racks is used'


@pytest.mark.tier('commit')
@settings(max_examples=25, deadline=None)
@given(st.integers(0, 2 ** 32 - 1), st.floats(-pi, pi))
def test_no_street_comes_nearer_to_anything_than_the_robots_size(seed, yaw_rad):
    rng = np.random.default_rng(seed)
    racks = [(x, y, x + w, y + h) for x, y, w, h in zip(
        rng.integers(0, 90, 4), rng.integers(0, 70, 4), rng.integers(2, 30, 4),
        rng.integers(2, 30, 4))]
    free = hall(100, 80, racks)
    origin = (1.0, 2.0, yaw_rad)
    try:
        drawing = draw_floor(Floor(free, 0.1, origin), SPACING_M, RADIUS_M)
    except SiteError as error:
        assert 'fits nowhere' in str(error)
        return
    if len(drawing.nodes) > 1:
        load_site(drawing.mapping('hall', 0.4, 0.1))  # never refused
    blocked = np.argwhere(~free)
    centres = np.stack([(blocked[:, 1] + 0.5) * 0.1, (79.5 - blocked[:, 0]) * 0.1], axis=1)
    turn = np.array([[cos(yaw_rad), sin(yaw_rad)], [-sin(yaw_rad), cos(yaw_rad)]])
    for a, b in drawing.streets:
        ends = [turn @ (np.array(drawing.nodes[node]) - origin[:2]) for node in (a, b)]
        for part in np.linspace(0.0, 1.0, 7):
            at = ends[0] + part * (ends[1] - ends[0])
            # Half a diagonal less than to the middle of the nearest blocked pixel.
            gap_m = np.hypot(*(centres - at).T).min() - hypot(0.05, 0.05)
            assert gap_m > RADIUS_M - hypot(0.05, 0.05) - 1e-9


def test_every_aisle_of_a_warehouse_gets_a_street_and_the_site_loads(tmp_path):
    racks = [(x, 40, x + 10, 170) for x in range(25, 270, 32)]  # aisles of 2.2 m
    drawing = draw_floor(read_floor(saved(tmp_path, hall(300, 200, racks))), 1.75, 0.85)
    site = load_site(drawing.mapping('hall', 0.75, 0.1))
    columns = [(x + 3.0) / 0.1 for x, y in site.xy if 6.0 < (y - 5.0) < 14.0]
    for (_, _, left, _), (right, _, _, _) in zip(racks, racks[1:]):
        assert sum(left < column < right for column in columns) >= 4
    assert '0% of the free floor is farther than 1.75 m from any lane' in drawing.remarks


def turned(free, degrees):
    """Return a floor turned about its middle, on a larger picture."""
    rows, columns = free.shape
    turn = cv2.getRotationMatrix2D((columns / 2, rows / 2), degrees, 1.0)
    turn[:, 2] += 100
    return cv2.warpAffine(free.astype(np.uint8), turn, (columns + 200, rows + 200),
                          flags=cv2.INTER_NEAREST).astype(bool)


@pytest.mark.parametrize('degrees', [7.0, -31.0])
def test_streets_follow_the_walls_of_a_building_that_stands_askew(degrees):
    racks = [(x, 40, x + 10, 170) for x in range(25, 270, 32)]
    straight, askew = (draw_floor(Floor(free, 0.1), 1.75, 0.8) for free in (
        hall(300, 200, racks), turned(hall(300, 200, racks), degrees)))
    assert len(askew.nodes) > 0.9 * len(straight.nodes)
    for a, b in askew.streets:
        (ax, ay), (bx, by) = askew.nodes[a], askew.nodes[b]
        assert sin(2.0 * (atan2(by - ay, bx - ax) - radians(degrees))) == pytest.approx(
            0.0, abs=0.02)


def plan(tmp_path):
    """Return the map of a building of 20 x 12 m, drawn on a white sheet."""
    free = np.ones((320, 400), dtype=bool)
    free[100:220, 100:300] = False
    free[103:217, 103:297] = True
    assert cv2.imwrite(str(tmp_path / 'plan.png'), np.where(free, 255, 0).astype(np.uint8))
    path = tmp_path / 'plan.yaml'
    path.write_text('image: plan.png\nresolution: 0.1\norigin: [-5, 0, 0]\n')
    return path


@pytest.mark.tier('commit')
def test_of_a_drawn_plan_the_building_is_taken_and_not_the_white_around_it(tmp_path):
    floor = read_floor(plan(tmp_path))
    drawing = draw_floor(floor, 1.75, 0.85)
    assert all(5 < x < 25 and 10 < y < 22 for x, y in drawing.nodes.values())
    assert 'the floor around the building' in drawing.remarks[0]
    assert drawing.remarks[-1].startswith('0% of the free floor'), 'the white around is none'
    outside = draw_floor(floor, 1.75, 0.85, inside=(-4.0, 3.0))
    assert len(outside.nodes) > 3 * len(drawing.nodes)
    assert draw_floor(floor, 1.75, 0.85, inside=(6.0, 11.0)).nodes == drawing.nodes
    with pytest.raises(SiteError, match='--inside 5.1,15 is not on free floor'):
        draw_floor(floor, 1.75, 0.85, inside=(5.1, 15.0))


def test_unknown_pixels_are_not_driven_and_negate_turns_the_picture(tmp_path):
    free = hall()
    plain = read_floor(saved(tmp_path, free))
    assert not plain.free[0].any(), 'grey means unknown'
    assert read_floor(saved(tmp_path, ~free, negate=1)).free[80, 20]


@pytest.mark.parametrize('grey, negate', [(205, 0), (50, 1), (203, 0), (207, 0), (51, 1)])
def test_the_grey_of_unknown_floor_is_never_driven(tmp_path, grey, negate):
    path = saved(tmp_path, hall(), negate=negate, free_thresh=0.25)
    image = np.full((160, 200), 0 if negate else 254, dtype=np.uint8)
    image[40:90, 50:90] = grey
    assert cv2.imwrite(str(tmp_path / 'hall.pgm'), image)
    free = read_floor(path).free
    assert free[20, 20] and not free[40:90, 50:90].any()


def test_a_colour_image_with_transparent_parts_is_read(tmp_path):
    path = saved(tmp_path, hall(), 'hall.png')
    image = np.full((160, 200, 4), 255, dtype=np.uint8)
    image[:80, :, 3], image[100, :, 3] = 0, 127
    cv2.imwrite(str(tmp_path / 'hall.png'), image)
    floor = read_floor(path)
    assert floor.free[120].all() and not floor.free[40].any()
    assert not floor.free[100].any(), 'what is half transparent is not known either'


@pytest.mark.parametrize('keys', [
    {'origin': '[-3e+00, 5.0e0, -1e-17]'}, {'mode': 'Trinary'}, {'mode': 'SCALE'},
    {'negate': '"0"'}, {'negate': 'false'}, {'resolution': '1e-1'}, {'free_thresh': '"0.25"'},
    {'image': '/home/robot/maps/hall.pgm'}, {'image': r'C:\maps\Hall.PGM'},
    {'image': '"hall.pgm "'}, {'origin': '[\u22123.0, 5.0, 0.0]'}])
def test_a_map_is_read_however_its_values_are_written(tmp_path, keys):
    plain = read_floor(saved(tmp_path, hall()))
    path = tmp_path / 'hall.yaml'
    lines = path.read_text().splitlines()
    path.write_text('\n'.join(f'{key}: {keys.get(key, value)}' for key, value in (
        line.split(': ', 1) for line in (*lines, 'mode: trinary'))))
    floor = read_floor(path)
    assert (floor.free == plain.free).all() and floor.resolution_m == 0.1
    assert floor.origin == pytest.approx((-3.0, 5.0, 0.0))


def test_a_floor_of_kilometres_is_refused_before_it_costs_minutes():
    with pytest.raises(SiteError, match='5 m per pixel'):
        draw_floor(Floor(np.ones((400, 400), dtype=bool), 5.0), 1.75, 0.85)


def test_where_the_robot_fits_nowhere_is_said():
    with pytest.raises(SiteError, match='fits nowhere'):
        draw_floor(Floor(np.ones((8, 8), dtype=bool), 0.1), 1.2, 0.6)


@pytest.mark.parametrize('keys, words', [
    ({'resolution': 0.0}, 'resolution is 0.0'), ({'resolution': 'fine'}, 'resolution is'),
    ({'origin': 'here'}, 'origin is'), ({'mode': 'raw'}, 'mode is'),
    ({'origin': [0, 0, 90]}, 'in radians'), ({'resolution': '0,05'}, "resolution is '0,05'"),
    ({'free_thresh': 19.6}, 'between 0 and 1'), ({'negate': 'maybe'}, 'negate is'),
    ({'free_thresh': -1.0}, 'no pixel is free'), ({'image': 'gone.pgm'}, 'image is missing'),
    ({'origin': '[-1,5, 2,0, 0]'}, 'with decimal points'),
    ({'image': 'hall.png'}, "did you mean 'hall.pgm'")])
def test_a_wrong_map_file_is_refused_with_file_and_key(tmp_path, keys, words):
    path = saved(tmp_path, hall(), **keys)
    with pytest.raises(SiteError, match=words):
        read_floor(path)


def test_a_file_that_is_no_image_is_refused(tmp_path):
    path = saved(tmp_path, hall())
    (tmp_path / 'hall.pgm').write_text('no image')
    with pytest.raises(SiteError, match='not an image'):
        read_floor(path)
