# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The generated scenery, read back from its files and compared with the site."""

from pathlib import Path
import tempfile
import xml.etree.ElementTree as ElementTree

import numpy as np
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.gazebo.visuals.assets import Assets, temporary_assets
from robot_swarm_orch.sim.gazebo.visuals.mesh import Material, Mesh
from robot_swarm_orch.sim.gazebo.visuals.racks import rack
from robot_swarm_orch.sim.gazebo.visuals.window import FIELD_DEG, opening_camera
from robot_swarm_orch.sim.gazebo.world import Hull, world_sdf
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.description import load_description
from robot_swarm_orch.site.description.meshes import vertices_of
from robot_swarm_orch.site.description.poses import matrix_of
from robot_swarm_orch.site.lock_sets import point_segment_m

CONFIG = Path(__file__).resolve().parents[2] / 'config'


def generated(site, folder, robots=3, **options):
    poses = {name: (*site.xy[node], 0.0) for name, node in site.place_robots(robots)}
    hulls = dict.fromkeys(poses, Hull(0.75, 150.0, 14.0))
    return ElementTree.fromstring(world_sdf(site, poses, hulls, 0.02,
                                            assets=Assets(folder, str(folder)), **options))[0]


def count_in_view(robots, pose):
    ahead, left, up = ((robots - np.array(pose[:3])) @ matrix_of(pose[:3], pose[3:])[:3, :3]).T
    half = ahead * np.tan(np.radians(0.5 * FIELD_DEG))
    return ((abs(left) < half) & (abs(up) < 0.6 * half)).sum()


def vertices(visual):
    pose = [float(word) for word in (visual.findtext('pose') or '0 0 0 0 0 0').split()]
    where = matrix_of(pose[:3], pose[3:])
    return vertices_of(visual.findtext('geometry/mesh/uri')) @ where[:3, :3].T + where[:3, 3]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('name', ['site', 'two_floors_site', 'free_zone_site', 'camera_site'])
def test_no_scenery_stands_where_robots_drive_and_the_camera_sees_all_robots(name, tmp_path):
    site = load_site(CONFIG / f'{name}.yaml')
    world = generated(site, tmp_path)
    points = np.vstack([vertices(visual) for model in ('floor', 'racks', 'places')
                        for visual in world.iterfind(f"model[@name='{model}']/link/visual")])
    points = np.unique(points[(points[:, 2] > 0.02) & (points[:, 2] < 2.0), :2], axis=0)
    for a in site.points:
        for b in site.successors[a]:
            if site.is_street(a, b):
                low, high = np.sort(site.xy[[a, b]], axis=0) + [[-1.0], [1.0]]
                near = points[((points > low) & (points < high)).all(axis=1)]
                assert (point_segment_m(near, site.xy[a], site.xy[b])
                        >= site.footprint_radius_m).all(), site.node_names[a]
    pose = [float(word) for word in world.findtext('gui/plugin/camera_pose').split()]
    robots = [(*site.xy[node], 0.0) for _, node in site.place_robots(3)]
    assert count_in_view(robots, pose) == 3


@pytest.mark.parametrize('count, expected', [(1, 1), (10, 10), (20, 20), (100, 20)])
def test_the_opening_view_has_a_small_fleet_whole_and_part_of_a_large_one(count, expected):
    site = load_site(CONFIG / 'site.yaml')
    robots = [(*site.xy[node], 0.0) for _, node in site.place_robots(count)]
    *eye, pitch, yaw = opening_camera(site, robots)
    assert count_in_view(robots, (*eye, 0.0, pitch, yaw)) >= expected


@pytest.mark.tier('commit')
def test_detail_adds_no_collisions_and_no_entity_per_place(tmp_path):
    site = load_site(CONFIG / 'site.yaml')
    world = generated(site, tmp_path, 100)
    assert len(world.findall('.//collision')) == 1 + len(site.racks) + 100
    assert len(world.findall('.//visual')) == 4 + len(site.racks) + 4 * 100


def test_rendered_lidars_see_no_equipment_that_the_site_lacks(tmp_path):
    site = load_site(CONFIG / 'camera_site.yaml')
    for has_lidars in (False, True):
        world = generated(site, tmp_path, has_lidars=has_lidars)
        assert (world.find(".//visual[@name='equipment']") is None) == has_lidars


def test_a_robot_has_the_shape_of_its_description(tmp_path):
    link = generated(load_site(CONFIG / 'camera_site.yaml'), tmp_path).find(".//*[@name='r001']")
    hull = vertices(link.find("visual[@name='hull']")) + (0.0, 0.0, 0.75)
    assert np.ptp(hull[:, :2], axis=0) == pytest.approx(
        np.ptp(load_description('default').footprint, axis=0), abs=0.03)
    assert hull[:, 2].min() == pytest.approx(0.0, abs=1e-3)


@pytest.mark.parametrize('length, depth', [(0.1, 0.1), (0.5, 0.4), (7.8, 1.8), (900.0, 300.0)])
def test_a_rack_fills_its_rectangle_with_a_bounded_number_of_faces(length, depth):
    faces = np.concatenate(list(rack(length, depth, 1).faces().values()))
    assert np.abs(faces[..., :2]).max(axis=(0, 1)) == pytest.approx([length / 2, depth / 2])
    assert len(faces) < 40_000


def test_a_missing_mesh_of_a_description_is_named(tmp_path):
    urdf = tmp_path / 'r.urdf'
    urdf.write_text('<robot><link name="body"><visual><geometry><mesh filename="package://no/a.dae'
                    '"/></geometry></visual></link></robot>')
    site = load_site({'nodes': {'a': [0, 0], 'b': [8, 0]}, 'edges': [['a', 'b']],
                      'places': {'p': ['parking', 'a']}, 'robots': {'cart': {
                          'names': '*', 'footprint_radius_m': 0.5, 'description': str(urdf)}}})
    with pytest.raises(ConfigError, match='package://no/a.dae of link body in .*r.urdf was not'):
        generated(site, tmp_path, 1)


def test_the_meshes_of_a_killed_process_are_removed_by_the_next(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, 'tempdir', str(tmp_path))
    temporary_assets.__wrapped__().mesh('rack', rack(0.1, 0.1, 1))
    in_use, = tmp_path.iterdir()
    abandoned = tmp_path / f'{in_use.name}_unlocked'
    abandoned.mkdir()
    (abandoned / 'rack.obj').touch()
    temporary_assets.__wrapped__()
    assert any(in_use.iterdir()) and not abandoned.exists()


def test_faces_of_solids_point_outward():
    mesh, gray, origin = Mesh(), Material(0.5, 0.5, 0.5), (0.0, 0.0, 0.0)
    mesh.box(gray, origin, (1.0, 2.0, 3.0))
    mesh.cylinder(gray, origin, 1.0, 2.0)
    mesh.ellipsoid(gray, origin, (1.0, 1.0, 2.0))
    faces = mesh.faces()[gray]
    corners, middles = faces[..., :3], faces[..., :3].mean(axis=1)
    winding = np.cross(corners[:, 2] - corners[:, 0], corners[:, 3] - corners[:, 1])
    for normals in (winding, faces[..., 3:6].mean(axis=1)):
        assert ((normals * middles).sum(axis=1) > 0.0).all()
