# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The building of a site: its keys and paths, its masks, and what simulation and RViz show."""

from math import inf, pi
from xml.etree import ElementTree

import cv2
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import has_other_building, lane_speed_mps, read_building
from robot_swarm_orch.nodes.simulation.truth_file import TruthFile
from robot_swarm_orch.operations.viz.building import building_grid, KEEP_OUT
from robot_swarm_orch.sim.checkers.wall_checks import WallContactChecker
from robot_swarm_orch.sim.floors import floors_drawing
from robot_swarm_orch.sim.gazebo.world import world_sdf
from robot_swarm_orch.sim.hardware import wall_rays
from robot_swarm_orch.sim.hardware.scanner import Scanner
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.editing import edited_text
from robot_swarm_orch.site.loading import site_in, unpacked
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of
from robot_swarm_orch.site.writing import site_text
from robot_swarm_orch.types import Motion, Pose

LANE = {'footprint_radius_m': 0.3, 'nodes': {'a': [1, 1], 'b': [5, 1]}, 'edges': [['a', 'b']],
        'places': {'A': ['parking', 'a'], 'B': ['station', 'b']}}
END_WALL, PILLAR = (6.0, 0.0, 6.05, 4.0, 0), (3.0, 1.25, 3.2, 1.5, 0)
LONG = {'long': {'names': '*', 'footprint': [[0.8, 0.2], [-0.8, 0.2], [-0.8, -0.2], [0.8, -0.2]]}}


def write_map(path, *boxes, size_m=0.05, origin=(0.0, 0.0, 0.0), more=''):
    """Write a free floor of 8 x 4 m with boxes (x0, y0, x1, y1, grey); return its path."""
    image = np.full((round(4 / size_m), round(8 / size_m)), 255, np.uint8)
    for *box, grey in boxes:
        x0, y0, x1, y1 = (round(value / size_m) for value in box)
        image[y0:y1, x0:x1] = grey
    cv2.imwrite(str(path.with_suffix('.png')), image[::-1])
    path.write_text(
        f'image: {path.stem}.png\nresolution: {size_m}\norigin: {list(origin)}\n{more}')
    return str(path)


def write_site(folder, *boxes, masks=(), **keys):
    write_map(folder / 'map.yaml', *boxes)
    path = folder / 'site.yaml'
    path.write_text(site_text(
        {**LANE, 'building': {'map': 'map.yaml', **dict(masks)}, **keys}, ()))
    return path


def world_of(site, **options):
    return World(load_site(site), [('r001', 0)], RobotConfig(), options=WorldOptions(**options))


def drive(site, **keys):
    return run_scenario(load_scenario({
        'site': str(site), 'robots': 1, 'duration_s': 15,
        'orders': [{'kind': 'go', 'drop': 'B'}], **keys}))


def test_a_site_loads_without_its_maps_and_keeps_its_hash_but_is_not_simulated(tmp_path):
    path = write_site(tmp_path, edges=[['a', 'b', {'free_m': [1.0, 0.5]}]])
    (tmp_path / 'map.yaml').unlink()
    site = load_site(path)
    assert site.hash == load_site(LANE).hash
    assert unpacked(site.source) == path.read_text()
    assert not has_other_building(site_in(path.read_text()), site)
    assert has_other_building(load_site(LANE), site)
    with pytest.raises(SiteError, match='building.*map.yaml'):
        world_of(path)


def test_building_and_free_width_survive_editing_and_a_live_change():
    text = edited_text(site_text(LANE, ['kept']), {
        **LANE, 'nodes': {'c': [9, 1], **LANE['nodes']}, 'building': {'map': 'map.yaml'},
        'edges': [['a', 'b', 'both', 0.5, {'free_m': [1.0, 0.5]}], ['b', 'c']]})
    assert text.startswith('# kept')
    before = first_drawing(load_site(LANE))
    after = next_drawing(before, site_in(text).source)
    assert site_of(after, before).free_m == {(0, 1): (1.0, 0.5), (1, 0): (0.5, 1.0)}
    summary = ' '.join(in_words(changes_between(before, after)))
    assert "building's maps" in summary and 'free width' in summary


@pytest.mark.parametrize('keys, message', [
    ({'building': 'map.yaml'}, 'write `building'),
    ({'building': {'keepout': 'k.yaml'}}, 'has no map'),
    ({'building': {'map': 3}}, 'must be the path'),
    ({'building': {'map': 'm', 'keep_out': 'k'}}, 'unknown key keep_out'),
    ({'building': {'map': 'm', 'keep_out_areas': [[[0, 0], [1, 1]]]}}, 'three corners'),
    ({'building': {'map': 'm', 'speed_unit': 'mps'}}, 'needs speed_base'),
    ({'building': {'attic': {'map': 'm'}}}, 'no lift stops'),
    ({'edges': [['a', 'b', {'free_m': [1, -1]}]]}, 'left, right')])
def test_malformed_keys_are_rejected(keys, message):
    with pytest.raises(SiteError, match=message):
        load_site({**LANE, **keys})


@pytest.mark.parametrize('key', ['map', 'keepout', 'speed'])
def test_an_oversized_image_is_rejected_by_its_header_alone(tmp_path, key):
    (tmp_path / 'big.pgm').write_bytes(b'P5\n# saved\n20000 8000\n255\n')
    (tmp_path / 'big.yaml').write_text('image: big.pgm\nresolution: 0.05')
    with pytest.raises(SiteError, match='million pixels'):
        read_building(load_site(write_site(tmp_path, masks={key: 'big.yaml'})))


def test_a_keep_out_mask_has_its_own_grid_and_only_lethal_values_count(tmp_path):
    mask = write_map(tmp_path / 'k.yaml', (0, 0, 1, 1, 0), (1, 0, 2, 1, 128), size_m=0.2,
                     origin=(4.0, 1.0, pi / 2), more='mode: scale')
    floor = read_building(load_site(write_site(tmp_path, masks={'keepout': mask})))[None]
    x, y = floor.middles(*floor.keep_out.nonzero())
    assert (x.min(), x.max(), y.min(), y.max()) == pytest.approx((3.025, 3.975, 1.025, 1.975))


@pytest.mark.parametrize('mode, keys, limit_mps', [
    ('scale\nfree_thresh: 0\noccupied_thresh: 1', {}, 0.3),
    ('raw', {'speed_unit': 'mps', 'speed_base': 0.0, 'speed_multiplier': 0.01}, 0.51)])
def test_a_speed_mask_means_what_it_means_in_nav2(tmp_path, mode, keys, limit_mps):
    mask = write_map(tmp_path / 's.yaml', (2, 0, 3, 2, 51), more=f'mode: {mode}')
    floor = read_building(load_site(write_site(tmp_path, masks={'speed': mask, **keys})))[None]
    assert lane_speed_mps(floor, (1, 1), (5, 1)) == limit_mps
    assert lane_speed_mps(floor, (1, 3), (50, 3)) == inf


def test_the_map_of_a_level_lies_at_the_origin_of_that_level(tmp_path):
    site = load_site({**floors_drawing(), 'levels': {'upper': {'at': [60, 2]}},
                      'building': {'upper': {'map': write_map(tmp_path / 'map.yaml')}}})
    floor = read_building(site)['upper']
    assert floor.origin[:2] == floor.walls.corners[0] == (60.0, 2.0)


@pytest.mark.parametrize('grey, range_m', [(0, 5.0), (150, 5.0), (205, inf)])
def test_ideal_and_profiled_lidars_see_walls_but_not_unknown_floor(tmp_path, grey, range_m):
    world = world_of(write_site(tmp_path, (*END_WALL[:4], grey)))
    assert world.scans()[0, 36] == pytest.approx(range_m)
    assert world.cast_rays(0, Pose(2.0, 1.0, 0.0), 360, 12.0, 0.2)[0] == pytest.approx(range_m - 1)


@pytest.mark.parametrize('in_loops', [True, False])
def test_rays_on_a_tilted_map_agree_with_rays_on_boxes(tmp_path, monkeypatch, in_loops):
    monkeypatch.setattr(wall_rays, 'IS_COMPILED', in_loops)
    path = write_map(tmp_path / 'map.yaml', END_WALL, PILLAR, origin=(3.0, -2.0, 0.7))
    floor = read_building(load_site({**LANE, 'building': {'map': path}}))[None]
    x, y, yaw = np.random.default_rng(1).uniform(-2.0, 9.0, (3, 20))
    expected = Scanner([END_WALL[:4], PILLAR[:4]], 0.0, 90, 6.0).ranges(x, y, yaw)
    assert np.isfinite(expected).sum() > 100
    assert Scanner([], 0.0, 90, 6.0, [floor]).ranges(
        *floor.to_map(x, y), yaw + 0.7) == pytest.approx(expected, abs=1e-3)


@pytest.mark.tier('commit')
def test_a_robot_without_lidar_touches_a_pillar_and_one_with_lidar_stops(tmp_path):
    site = write_site(tmp_path, PILLAR)
    assert 'r001 touches the wall at (3.0' in drive(site).violations[0]
    careful = drive(site, lidar=True, duration_s=6)
    assert not careful.violations and 1.0 < careful.driven_m < 2.0


def test_a_robot_with_the_full_pose_error_passes_walls_at_the_stated_clearance(tmp_path):
    site = write_site(tmp_path, (0, 0, 8, 0.5, 0), (0, 1.5, 8, 2, 0), (5.55, 0, 6, 2, 0))
    assert drive(site, lidar=True, world={'pose_bias_m': 0.1}).passed


def test_a_polygon_touches_a_wall_only_when_it_turns_into_it(tmp_path):
    world, checker = world_of(write_site(tmp_path, END_WALL, robots=LONG)), WallContactChecker()
    truth = TruthFile('', world)
    for yaw, contacts in ((pi / 2, 0), (0.0, 1), (0.1, 1)):
        world.put(0, Pose(5.3, 2.0, yaw))
        checker.feed(0.0, world)
        truth.step(0.0)
        assert len(checker.violations) == truth.overlaps == contacts


def test_the_pose_bias_keeps_its_size_and_turns_slowly():
    world, errors = world_of(LANE, pose_bias_m=0.1, pose_noise_m=0.0), []
    for _ in range(150):
        pose = world.odometry(0).pose
        errors.append(complex(pose.x_m - world.x[0], pose.y_m - world.y[0]))
        world.command(0, Motion(1.0, 0.0))
        world.step(0.1)
    assert np.abs(errors) == pytest.approx(0.1)
    assert np.abs(np.diff(errors)).max() < 0.003 and abs(errors[-1] - errors[0]) > 0.1


@pytest.mark.parametrize('site', ['site.yaml', {**LANE, 'building': {'map': 'map.yaml'}}])
def test_a_scenario_that_is_saved_elsewhere_keeps_its_walls(tmp_path, site):
    write_site(tmp_path, END_WALL)
    (tmp_path / 'run.yaml').write_text(site_text({'site': site, 'robots': 1}, ()))
    saved = tmp_path / 'other' / 'saved.yaml'
    saved.parent.mkdir()
    saved.write_text(load_scenario(tmp_path / 'run.yaml').to_yaml())
    assert read_building(load_scenario(saved).site)[None].occupied.sum() == 80


def test_gazebo_and_rviz_have_the_walls_where_the_map_has_them(tmp_path):
    site = load_site(write_site(tmp_path, END_WALL, masks={
        'keep_out_areas': [[[1, 2], [3, 2], [2, 4]]]}))
    (wall,) = ElementTree.fromstring(world_sdf(site, {}, {}, 0.01)).iterfind(
        './/model[@name="walls"]//collision/pose')
    assert list(map(float, wall.text.split()[:2])) == pytest.approx([6.025, 2.0])
    cells = building_grid(site, read_building(site).values(), 0.25).cells
    assert (cells[60, 120], cells[60, 40], cells[60, 100]) == (100, KEEP_OUT, 0)


@pytest.mark.tier('commit')
def test_a_wall_beside_a_gentle_bend_before_a_corner_does_not_stop_a_robot(tmp_path):
    site = write_site(tmp_path, (0, 0, 8, 0.5, 0), pose_error_m=0.05, footprint_radius_m=0.37,
                      nodes={'a': [1, 1], 'bend': [3, 1], 'corner': [4, 1.08], 'b': [4, 3]},
                      edges=[['a', 'bend'], ['bend', 'corner'], ['corner', 'b']])
    assert drive(site, lidar=True).passed
    for x_m, driven_m in ((2.8, 1.0), (3.9, 2.0)):  # an obstacle on either lane still stops it
        write_map(tmp_path / 'map.yaml', (x_m, 0.8, x_m + 0.1, 1.3, 0))
        result = drive(site, lidar=True, duration_s=7)
        assert not result.violations and driven_m < result.driven_m < x_m - 1.37
