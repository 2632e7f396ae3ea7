# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Roadmaps generated around places, on synthetic maps."""

from collections import Counter
from dataclasses import replace
from math import atan2, cos, degrees, dist, radians, sin
from pathlib import Path
import re

import cv2
import numpy as np
import pytest
from robot_swarm_orch import cli
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import read_building, with_keep_out_areas
from robot_swarm_orch.maps.building_check import check_building
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.site import load_site
from scipy.spatial.distance import pdist

SITE = {'footprint_radius_m': 0.4, 'pose_error_m': 0.1}
ENDS = [PlacePose('shelf', 'storage', 0.713, 3.0, 180.0), PlacePose('dock', 'station', 15.3, 3.0)]
LEGS = [(x, y, x + 0.1, y + 0.1) for x in (7.0, 8.1) for y in (1.9, 4.4)]


def turned(x, y, tilt_deg):
    c, s = cos(radians(tilt_deg)), sin(radians(tilt_deg))
    return c * x - s * y, s * x + c * y


def hall(*boxes, size=(16.0, 6.0), tilt_deg=0.0):
    """Return a hall with obstacles (x0, y0, x1, y1), turned about its corner at the origin."""
    xs, ys = (np.arange(-3.975, side, 0.05) for side in (size[0] + 1, size[1] + 1 + tilt_deg / 3))
    x, y = turned(*np.meshgrid(xs, ys[::-1]), -tilt_deg)
    free = (x > 0) & (x < size[0]) & (y > 0) & (y < size[1])
    for x0, y0, x1, y1 in boxes:
        free &= (x < x0) | (x > x1) | (y < y0) | (y > y1)
    return Floor(free, 0.05, (-4.0, -4.0, 0.0), occupied=~free)


def saved(floor, path):
    cv2.imwrite(str(path.with_suffix('.pgm')), floor.free.astype(np.uint8) * 254)
    path.write_text(f'image: {path.stem}.pgm\nresolution: 0.05\norigin: [-4, -4, 0]\n')
    return path


def generated(floor, places=(), site=SITE, robots=2, **options):
    """Generate, and check what holds for every roadmap."""
    mapping, findings = generate_roadmap(site, floor, places, robots, **options)
    loaded = load_site(mapping)
    assert check_building(loaded, {None: floor}) == []
    assert check_progress(loaded, robots).holds and len(loaded.parking) >= robots
    if site is SITE:  # nothing was drawn by hand; two pose errors leave the lidar its margin
        assert pdist(loaded.xy[:loaded.real_count]).min() > loaded.clearance_m + 0.145
    for place in places:
        if place.name not in {finding.place for finding in findings}:
            assert tuple(loaded.xy[loaded.places[place.name].node]) == (place.x_m, place.y_m)
    return mapping, findings


def lanes(mapping):
    return [(mapping['nodes'][a], mapping['nodes'][b], *rest) for a, b, *rest in mapping['edges']]


def across(mapping, x_m):
    return [lane for lane in lanes(mapping) if (lane[0][0] < x_m) != (lane[1][0] < x_m)]


def lane_counts(mapping):
    return Counter(name for row in mapping['edges'] for name in row[:2])


def share_along(mapping, tilt_deg):
    return np.mean([abs((degrees(atan2(b[1] - a[1], b[0] - a[0])) - tilt_deg + 45) % 90 - 45) < 0.6
                    for a, b, *_ in lanes(mapping)])


@pytest.mark.parametrize('tilt_deg', [2.0, 30.0])
def test_lanes_follow_a_tilted_building_and_pass_no_place(tilt_deg):
    places = [PlacePose(f'p{x}', 'storage', *turned(x, y, tilt_deg), yaw + tilt_deg)
              for x, y, yaw in ((1, 5.25, 90), (7, 0.75, -90), (15, 0.75, -90))]
    mapping, findings = generated(hall(tilt_deg=tilt_deg), places)
    assert not findings and share_along(mapping, tilt_deg) > 0.75
    assert {lane_counts(mapping)[name] for name in mapping['places']} == {1}
    assert mapping['headings'][0] == {'places': ['p1'], 'yaw_deg': 90 + tilt_deg}


def test_a_wide_aisle_gets_a_lane_for_each_direction_on_its_right():
    mapping, _ = generated(hall((3, 0, 13, 1.6), (3, 4.4, 13, 6)), ENDS)
    assert sorted((a[1] < 3.0, b[0] > a[0], way) for a, b, way, _ in across(mapping, 8.0)) == [
        (False, False, 'oneway'), (True, True, 'oneway')]


@pytest.mark.tier('commit')
def test_a_narrow_aisle_gets_one_lane_in_its_middle_and_a_passing_bay():
    floor = hall((4, 0, 26, 2.2), (4, 3.8, 14, 6), (15.6, 3.8, 26, 6), size=(30, 6))
    mapping, _ = generated(floor, [ENDS[0], ENDS[1]._replace(x_m=29.0)], robots=1)
    (_, _, way, options), = across(mapping, 9.0)
    assert way == 'both' and all(0.74 <= width <= 0.85 for width in options['free_m'])
    assert any(14 < x < 15.6 and y > 3.9 for x, y in mapping['nodes'].values())


@pytest.mark.tier('commit')
@pytest.mark.parametrize('kind, routes', [('storage', 2), ('charger', 1)])
def test_a_second_route_may_lead_through_a_place_where_no_robot_rests(kind, routes):
    floor = hall((6, 0, 10, 1.2), (6, 2.8, 10, 6.2), (6, 7.8, 10, 9), size=(16, 9))
    places = [PlacePose(f'p{number}', 'station', x_m, y_m) for number, (x_m, y_m)
              in enumerate(((1, 1), (1, 3), (15, 1), (15, 3)))]
    mapping, findings = generated(floor, [*places, PlacePose('in_the_aisle', kind, 8.0, 7.0)])
    assert not findings and lane_counts(mapping)['in_the_aisle'] == routes
    assert generated(floor, site=mapping)[0] == mapping


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(3))
def test_in_clutter_no_lane_locks_more_than_its_ends(seed):
    random = np.random.default_rng(seed)
    floor = hall(*((x, y, x + 0.6, y + 0.9) for x, y in random.uniform(0, 12, (10, 2))),
                 size=(12, 12))
    places = [PlacePose(f'p{number}', 'station', *at)
              for number, at in enumerate(random.uniform(0.7, 11.3, (10, 2)).tolist())]
    site = load_site(generated(floor, places, robots=4)[0])
    assert len(site.stations) >= 4
    assert all(len(site.lock_set(a, b)) == 2 for a in site.points for b in site.successors[a])


@pytest.mark.tier('commit')
@pytest.mark.parametrize('at, reason', [((5.0, 0.45), '0.45 m from an obstacle'),
                                        ((15.3, 3.6), '0.60 m from dock')])
def test_a_refused_place_fits_where_its_remedy_says(at, reason):
    mapping, (finding,) = generated(hall(), [*ENDS, PlacePose('new', 'charger', *at, 0.0)])
    assert reason in finding.text and 'new' not in mapping['places']
    better = [float(number) for number in re.findall(r'\d+\.\d+', finding.remedy)]
    assert tuple(better) == finding.move_to
    assert not generated(hall(), [*ENDS, PlacePose('new', 'charger', *better)])[1]


@pytest.mark.tier('commit')
def test_a_narrow_door_is_marked_with_the_place_behind_it():
    _, findings = generated(hall((11, 0, 11.2, 1), (11, 1.9, 11.2, 6)), ENDS)
    place, door = findings
    assert (place.place, door.kind) == ('dock', 'door') and door.text in place.text
    assert dist(door.at, (11.1, 1.45)) < 0.2
    assert 'leaves 0.90 m, and a robot needs 1.00 m' in door.text
    assert not generated(hall((11, 0, 11.2, 1), (11, 2.2, 11.2, 6)), ENDS)[1]


@pytest.mark.parametrize('avoid', [True, False])
def test_lanes_avoid_rack_legs_unless_told_otherwise(avoid):
    mapping, findings = generated(hall(*LEGS), ENDS, avoid_racks=avoid)
    assert [finding.kind for finding in findings] == ['rack'] * avoid
    assert any(1.9 < lane[0][1] < 4.4 for lane in across(mapping, 7.5)) != avoid


def test_lanes_take_the_limit_of_the_speed_mask():
    floor = hall()
    speeds = np.full(floor.free.shape, np.inf)
    speeds[:, 230:250] = 0.4
    mapping, _ = generated(replace(floor, speed_mps=speeds), ENDS)
    assert {lane[3] for lane in across(mapping, 8.0)} == {0.4}


@pytest.mark.tier('commit')
def test_generating_again_keeps_edits_and_adds_only_what_is_missing():
    first, _ = generated(hall(), ENDS)
    edited = next(row for row in first['edges'] if row[2] == 'oneway')
    edited[2:3] = ['both', 0.3]
    assert generated(hall(), ENDS, first)[0] == first
    detour, findings = generated(hall(), [PlacePose('near_a_lane', 'charger', 8.0, 5.3)], first)
    assert not findings and sum(row not in detour['edges'] for row in first['edges']) == 1
    second, findings = generated(hall(), [PlacePose('new', 'charger', 8.0, 0.7)], first)
    assert not findings and edited in second['edges']
    assert first['places'].items() <= second['places'].items()
    assert len(second['edges']) <= len(first['edges']) + 3
    fresh, _ = generated(hall(), (), second, keep_lanes=False)
    assert all(len(row) == 4 for row in fresh['edges'])


def test_a_new_place_does_not_bring_back_a_missing_shortcut():
    nodes = {'shelf': [1, 1], 'wp1': [6, 1], 'wp2': [6, 5], 'dock': [1, 5]}
    site = {**SITE, 'nodes': nodes, 'edges': [['shelf', 'wp1'], ['wp1', 'wp2'], ['wp2', 'dock']],
            'places': {'shelf': ['parking', 'shelf'], 'dock': ['station', 'dock']}}
    mapping, findings = generated(hall(), [PlacePose('new', 'charger', 8.0, 3.0)], site, robots=1)
    assert not findings and len(mapping['edges']) == len(mapping['nodes']) - 1


@pytest.mark.tier('commit')
def test_generated_lanes_give_way_to_a_new_keep_out_area():
    first, _ = generated(hall(), ENDS)
    floor = with_keep_out_areas(hall(), [[(7, 0), (9, 0), (9, 4), (7, 4)]])
    second, findings = generated(floor, (), first)
    assert not findings and second['places'] == first['places']


def test_a_huge_floor_and_places_off_the_map_are_refused():
    with pytest.raises(SiteError, match='the limit is 100,000'):
        generate_roadmap(SITE, replace(hall(), resolution_m=5.0), ENDS)
    with pytest.raises(SiteError, match='outside the map: give it in meters'):
        generate_roadmap(SITE, hall(), [PlacePose('dock', 'station', 1500.0, 3000.0)])


@pytest.mark.tier('commit')
def test_the_grid_follows_a_small_tilt_and_avoids_walls_racks_and_masks(tmp_path):
    mask = saved(hall((12, 0, 16, 2), tilt_deg=2.0), tmp_path / 'mask.yaml')
    found = read_any(saved(hall(*LEGS, tilt_deg=2.0), tmp_path / 'map.yaml'),
                     ImportOptions(footprint_radius=0.4, keepout=str(mask)))
    site, (rack,) = load_site(found.mapping), found.findings
    floor = with_keep_out_areas(read_building(site)[None], rack.outlines)
    assert check_building(site, {None: floor}) == [] and share_along(found.mapping, 2.0) > 0.9


@pytest.mark.tier('commit')
def test_the_command_writes_a_site_with_its_building_and_extends_it(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    saved(hall(), Path('map.yaml'))
    table, site = Path('places.csv'), Path('site.yaml')
    table.write_text('name,kind,x,y,heading\nshelf,storage,0.7,3,180\ndock,station,15.9,3,0\n')
    flags = ['--places', 'places.csv', '--robots', '3', '--out', 'site.yaml']
    assert cli.main(['map', 'import', 'map.yaml', '--footprint-radius', '0.4', *flags]) == 1
    assert '[1] dock at (15.90, 3.00) is left out' in capsys.readouterr().out
    site.write_text(site.read_text() + '# checked on site\n')
    table.write_text(table.read_text().replace('15.9', '15.3'))
    assert cli.main(['map', 'import', 'site.yaml', *flags]) == 0
    text = site.read_text()
    assert 'checked on site' in text and 'left out' not in text and str(tmp_path) not in text
    assert cli.main(['map', 'check', 'site.yaml', '--robots', '3']) == 0
    assert 'clear of the walls' in capsys.readouterr().out


def test_a_group_that_loses_its_place_is_rejected_with_the_reason():
    with pytest.raises(SiteError, match=r'(?s)place group racks.*bin at .* is left out'):
        generate_roadmap({**SITE, 'place_groups': {'racks': ['bin']}}, hall(),
                         [*ENDS, PlacePose('bin', 'storage', 8.0, 0.1)])
