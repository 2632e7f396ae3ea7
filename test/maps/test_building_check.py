# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map check` compares the roadmap with the walls and masks of the building."""

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.building_check import check_building
from robot_swarm_orch.site import load_site
from test_building import LONG, PILLAR, write_map, write_site


def problems(path):
    site = load_site(path)
    return ' | '.join(one.text for one in check_building(site, read_building(site)))


@pytest.mark.parametrize('box, text', [
    ((3, 1.45, 3.2, 2, 0), 'the lane a - b is 0.02 m too close'),
    ((5.5, 0, 6, 2, 0), 'the lane a - b is 0.05 m too close'),
    ((2, 0, 3, 2, 205), 'leaves the mapped floor')])
def test_walls_beside_and_ahead_and_unknown_floor_are_found(tmp_path, box, text):
    assert text in problems(write_site(tmp_path, box))


def test_walls_at_the_clearance_of_the_limiter_pass(tmp_path):
    assert not problems(write_site(tmp_path, (0, 1.5, 8, 2, 0), (5.55, 0, 6, 2, 0)))


def test_lanes_must_obey_keep_out_areas_and_the_speed_mask(tmp_path):
    assert 'enters the keep-out area' in problems(write_site(
        tmp_path, masks={'keep_out_areas': [[[3, 1.2], [4, 2], [2, 2]]]}))
    masks = {'speed': write_map(tmp_path / 's.yaml', (2, 0, 3, 2, 60), more='mode: raw')}
    assert 'faster than' in problems(write_site(tmp_path, masks=masks))
    assert not problems(write_site(tmp_path, masks=masks, edges=[['a', 'b', 'both', 0.6]]))


def test_a_long_robot_passes_a_gap_in_which_it_could_not_turn(tmp_path):
    assert not problems(write_site(tmp_path, (2.5, 1.6, 3.5, 2, 0), robots=LONG))
    assert 'the node b' in problems(write_site(tmp_path, (4.5, 1.6, 5.5, 2, 0), robots=LONG))


def test_a_pillar_in_a_free_zone_is_found(tmp_path):
    zone = {'free_zones': {'z': {'polygon': [[3, 1.5], [7, 1.5], [7, 4], [3, 4]], 'doors': ['b']}},
            'places': {'pad': ['storage', 'z', 6, 3]}}
    assert not problems(write_site(tmp_path, **zone))
    assert 'free zone z' in problems(write_site(tmp_path, (4, 3, 4.2, 3.2, 0), **zone))


@pytest.mark.tier('commit')
def test_map_check_fails_with_a_picture_and_for_a_missing_map(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    write_site(tmp_path, PILLAR)
    assert main(['map', 'check', 'site.yaml']) == 1
    assert 'too close to the wall' in capsys.readouterr().out
    assert (tmp_path / 'site.yaml.wrong.png').is_file()
    assert main(['map', 'check', 'site.yaml', '--walls', 'map.yaml']) == 0
    (tmp_path / 'map.png').unlink()
    assert main(['map', 'check', 'site.yaml']) == 1
    assert 'image is missing' in capsys.readouterr().err
