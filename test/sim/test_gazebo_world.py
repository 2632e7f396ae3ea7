# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Worlds for Gazebo: valid by SDFormat's own checker, and with what the site has where it is."""

import os
from pathlib import Path
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ElementTree

import numpy as np
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.maps.drawing import Walls
from robot_swarm_orch.maps.wall_boxes import wall_boxes
from robot_swarm_orch.site import load_site
import yaml

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
SMALL = {'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
         'places': {'<shelf> & "desk"': ['station', 'a'], 'here': ['parking', 'b']}}


def checker():
    """Return the command of SDFormat's checker; skips where there is none."""
    if shutil.which('gz'):
        return ['gz', 'sdf', '-k']
    prefix = Path(os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable).parents[1]
    found = sorted(prefix.glob('libexec/gz/sdformat*/gz-sdformat-sdf'))
    if not found:
        pytest.skip('SDFormat has no checker here (`gz sdf`): .ci/gazebo installs one')
    return [str(found[-1]), '--check']


def sites(folder):
    """Return the site files that are checked; some are made for it."""
    made = {'small': SMALL, 'a rack': {**SMALL, 'racks': [[1, 3, 3, 9]]},
            'forklift': {**SMALL, 'robots': {'truck': {'names': 'r*', 'description': 'forklift',
                                                       'footprint_radius_m': 0.7}}},
            'wide': {'warehouse': {'columns': 8, 'blocks': 1}}}
    for name, mapping in made.items():
        (folder / f'{name}.yaml').write_text(repr({'name': 'hall', **mapping}), encoding='utf-8')
    return [*sorted(folder.glob('*.yaml')), ROOT / 'config' / 'site.yaml',
            ROOT / 'config' / 'free_zone_site.yaml', ROOT / 'config' / 'two_floors_site.yaml']


def test_worlds_of_seven_sites_are_valid_sdformat(tmp_path):
    command = checker()
    for site in sites(tmp_path):
        out = tmp_path / 'hall.sdf'
        assert main(['gazebo', 'world', '--site-file', str(site), '--out', str(out),
                     '--robots', '1']) == 0
        said = subprocess.run([*command, str(out)], capture_output=True, text=True, check=False)
        assert (said.stdout.strip(), said.stderr) == ('Valid.', ''), site
        meshes = [uri.text for uri in ElementTree.parse(out).iter('uri')]
        assert meshes and all((tmp_path / uri).is_file() for uri in meshes)
    out.write_text(out.read_text().replace('</model>', '', 1))
    assert subprocess.run([*command, str(out)], capture_output=True, check=False).stderr


def test_a_world_has_every_rack_and_robot_where_the_site_has_it(tmp_path):
    out = tmp_path / 'hall.sdf'
    assert main(['gazebo', 'world', '--robots', '20', '--out', str(out)]) == 0
    site, world = load_site(ROOT / 'config' / 'site.yaml'), ElementTree.parse(out).find('world')
    racks = [[float(word) for word in body.findtext('pose').split()[:2]]
             for body in world.iterfind("model[@name='racks']/link/collision")]
    assert racks == pytest.approx(0.5 * (site.racks[:, :2] + site.racks[:, 2:]))
    for robot, node in site.place_robots(20):
        pose = world.findtext(f"model/link[@name='{robot}']/pose").split()
        assert [float(word) for word in pose[:2]] == pytest.approx(site.xy[node])


def test_robots_of_your_own_come_into_the_hall_and_their_topics_over_bridges(tmp_path, capsys):
    out, own = tmp_path / 'hall.sdf', ROOT / 'examples' / 'gazebo_robots.sdf'
    assert main(['gazebo', 'world', '--models', str(own), '--out', str(out)]) == 0
    names = {model.get('name') for model in ElementTree.parse(out).iterfind('world/model')}
    assert names == {'floor', 'racks', 'places', 'r101', 'r102'}
    assert main(['gazebo', 'bridge', 'r101', 'r102', '--robots-per-bridge', '1',
                 '--out', str(tmp_path)]) == 0
    assert capsys.readouterr().out.count('parameter_bridge') == 3
    table = yaml.safe_load((tmp_path / 'robots_2.yaml').read_text())
    assert [row['ros_topic_name'] for row in table] == [
        f'/r102/{name}' for name in ('odom', 'scan', 'battery_state', 'cmd_vel')]
    said = own.read_text().split('<topic>')[1:]
    assert table[1]['gz_topic_name'] in {name.split('<')[0] for name in said}
    assert main(['gazebo', 'bridge', 'r-1', '--out', str(tmp_path)]) == 2
    assert main(['gazebo', 'world', '--models', __file__, '--out', str(out)]) == 2
    assert 'not an SDF file' in capsys.readouterr().err


def test_walls_cover_what_is_dark_in_the_floor_plan():
    rng = np.random.default_rng(4)
    dark = rng.random((12, 17)) < 0.4
    # A quarter turn to the left: rows go to the right, columns up.
    walls = Walls(np.where(dark, 0, 255), ((7.0, 1.0), (7.0, 18.0), (-5.0, 1.0)))
    covered = np.zeros(dark.shape, dtype=int)
    for x, y, yaw, length, width in wall_boxes(walls):
        assert yaw == pytest.approx(np.pi / 2)
        top, first = x + 5.0 - 0.5 * width, y - 1.0 - 0.5 * length
        covered[round(top):round(top + width), round(first):round(first + length)] += 1
    assert (covered == dark).all()
