# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generating lanes never costs a site a place, and a rejected place blocks no other."""

from copy import deepcopy
from pathlib import Path

import cv2
import numpy as np
import pytest
from robot_swarm_orch import cli
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.site.model import Shelf
import yaml

ROBOT = {'footprint_radius_m': 0.3, 'pose_error_m': 0.1}
OLD = [PlacePose('park', 'parking', 0.7, 1.5), PlacePose('dock', 'station', 0.7, 3.3),
       PlacePose('ward', 'storage', 7.3, 2.0, 0.0)]
BENCH = PlacePose('bench', 'station', 4.47, 2.65)  # by the door, at the wall: no lane leads on


def two_rooms(door_m=1.1):
    """Return two rooms of 4 x 4 m, with a door at (4, 2)."""
    x, y = np.meshgrid(np.arange(-0.075, 8.1, 0.05), np.arange(4.075, -0.1, -0.05))
    is_wall = (abs(x - 4) < 0.05) & (abs(y - 2) > door_m / 2)
    free = (x > 0) & (x < 8) & (y > 0) & (y < 4) & ~is_wall
    return Floor(free, 0.05, (-0.1, -0.1, 0.0), occupied=~free)


def generate(site, *places, door_m=1.1, **options):
    mapping, findings = generate_roadmap(site, two_rooms(door_m), places, **options)
    return mapping, {finding.place: finding for finding in findings if finding.place}


@pytest.fixture(scope='module')
def site():
    mapping, rejected = generate(ROBOT, *OLD)
    assert not rejected
    return mapping


def drawn(site, place, lane_to=None):
    """Return the site as the editor sends it, with one more place, which is listed first."""
    site = deepcopy(site)
    site['nodes'][place.name] = [place.x_m, place.y_m]
    site['edges'] += [[place.name, lane_to]] if lane_to else []
    return {**site, 'places': {place.name: [place.kind, place.name], **site['places']}}


@pytest.mark.parametrize('how', ['table', 'editor', 'editor with a lane', 'start over'])
def test_a_place_that_would_block_a_door_is_rejected_and_changes_nothing(site, how):
    if how.startswith('editor'):
        mapping, rejected = generate(drawn(site, BENCH, 'ward' if 'lane' in how else None))
    else:
        mapping, rejected = generate(site, BENCH, keep_lanes=how == 'table')
    assert list(rejected) == ['bench'] and 'block the way to ward' in rejected['bench'].text
    assert mapping == site


@pytest.mark.tier('commit')
def test_a_rejected_place_blocks_neither_a_door_nor_its_neighbor():
    neighbor = PlacePose('neighbor', 'station', 5.0, 3.3)
    mapping, rejected = generate(ROBOT, BENCH, neighbor, *OLD)
    assert list(rejected) == ['bench']
    assert mapping == generate(ROBOT, neighbor, *OLD)[0]


@pytest.mark.tier('commit')
def test_many_new_places_in_a_closed_room_do_not_replace_the_site():
    site, _ = generate(ROBOT, *OLD[:2], door_m=0.0)
    new = [PlacePose(f'new_{number}', 'station', *at) for number, at in enumerate(
        [(7.3, 0.7), (7.3, 2.0), (7.3, 3.3), (4.8, 0.7), (4.8, 2.0), (4.8, 3.3)])]
    mapping, rejected = generate(site, *new, door_m=0.0)
    assert mapping == site and list(rejected) == [place.name for place in new]
    assert all('cut it off' in finding.text for finding in rejected.values())


@pytest.mark.parametrize('to, cause', [((0.1, 3.3), 'from an obstacle'),
                                       ((3.53, 2.65), 'block the way to ward')])
def test_a_place_that_cannot_be_moved_stays_where_it_was(site, to, cause):
    mapping, rejected = generate(site, PlacePose('dock', 'station', *to, 90.0))
    assert mapping == site and list(rejected) == ['dock']
    assert rejected['dock'].text.startswith('the new position of dock')
    assert cause in rejected['dock'].text


def test_two_places_change_positions_although_a_third_is_rejected(site):
    park, dock = OLD[0]._replace(y_m=3.3), OLD[1]._replace(y_m=1.5)
    mapping, rejected = generate(site, park, dock, BENCH)
    assert list(rejected) == ['bench']
    assert (mapping['nodes']['park'], mapping['nodes']['dock']) == ([0.7, 3.3], [0.7, 1.5])


def test_every_level_of_a_rejected_rack_is_named(site):
    levels = [PlacePose(name, 'storage', 2.0, 0.1, shelf=Shelf(height_m))
              for name, height_m in (('low', 0.0), ('high', 1.0))]
    assert generate(site, *levels)[1]['low'].text.startswith('low (with high) at')


def test_a_new_place_behind_a_rejected_one_is_accepted(site):
    bed = PlacePose('bed', 'station', 7.3, 0.7)
    mapping, rejected = generate(site, BENCH, bed)
    assert list(rejected) == ['bench'] and mapping == generate(site, bed)[0]


def test_a_new_parking_place_does_not_take_the_name_of_a_rejected_one(site):
    mapping, rejected = generate(drawn(site, PlacePose('park_1', 'parking', 2.0, 0.1)), robots=2)
    assert list(rejected) == ['park_1'] and 'park_1' not in mapping['places']


def test_a_site_file_is_not_overwritten_without_a_place_that_the_map_cuts_off(
        site, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    cv2.imwrite('map.pgm', two_rooms(door_m=0.0).free.astype(np.uint8) * 254)
    Path('map.yaml').write_text('image: map.pgm\nresolution: 0.05\norigin: [-0.1, -0.1, 0]\n')
    Path('places.csv').write_text('name,kind,x,y\ndock,station,0.7,3.3\n')
    text = yaml.safe_dump({**site, 'building': {'map': 'map.yaml'}})
    Path('site.yaml').write_text(text)
    assert cli.main(['map', 'import', 'site.yaml', '--places', 'places.csv',
                     '--out', str(tmp_path / 'site.yaml')]) != 0
    assert Path('site.yaml').read_text() == text
    assert 'ward at (7.30, 2.00) is left out' in capsys.readouterr().err
