# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Roadmaps for a robot of 0.5 m with the pose error of a stock localizer, and their check."""

from copy import deepcopy
from dataclasses import replace
from math import dist

import numpy as np
import pytest
from robot_swarm_orch.maps.building import with_keep_out_areas
from robot_swarm_orch.maps.building_check import check_building
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.maps.sensed_walls import open_edges
from robot_swarm_orch.site import load_site
from test_roadmap_generator import across, generated, hall, lane_counts, turned

pytestmark = pytest.mark.tier('commit')

STOCK = {'footprint_radius_m': 0.25, 'pose_error_m': 0.4}
ROOMS = [PlacePose('store', 'storage', 1.0, 1.0), PlacePose('ward', 'station', 9.0, 4.0)]


def two_rooms(*doors, tilt_deg=0.0):
    """Return rooms with a wall at x = 5 that has doors (from y, to y)."""
    ends = [0.0, *(y for door in doors for y in door), 5.0]
    return hall(*((4.9, y0, 5.1, y1) for y0, y1 in zip(ends[::2], ends[1::2])), size=(10, 5),
                tilt_deg=tilt_deg)


def unmapped(floor, box):
    """Return a floor on which a box is neither free nor occupied."""
    inside = hall(size=(10, 5)).free & ~hall(box, size=(10, 5)).free
    return replace(floor, free=floor.free & ~inside, occupied=floor.occupied & ~inside)


def roadmap(floor, places, site=STOCK, robots=1):
    mapping, findings = generated(floor, places, site, robots)
    assert not findings
    return mapping


def left_out(floor, places):
    return [one.place for one in generate_roadmap(STOCK, floor, places).findings if one.place]


@pytest.mark.parametrize('width_m', [0.9, 0.75])
def test_one_narrow_lane_leads_squarely_through_a_door_and_nobody_waits_in_it(width_m):
    mapping = roadmap(two_rooms((2.0, 2.0 + width_m)), ROOMS, robots=3)
    middle = 5.0, 2.0 + width_m / 2.0
    (a, b, *options), = across(mapping, 5.0)
    assert options == ['both'] and [a[1], b[1]] == pytest.approx([middle[1]] * 2, abs=0.006)
    stated_m, = (row[2] for row in mapping['narrow']['lanes']
                 if [mapping['nodes'][name] for name in row[:2]] == [a, b])
    assert stated_m == pytest.approx(width_m, abs=0.011)
    assert min(dist(at, middle) for at in mapping['nodes'].values()) > 0.7
    assert all(dist(at, middle) > 1.1 for name, at in mapping['nodes'].items() if 'park' in name)


def test_a_door_in_a_tilted_building_is_passed():
    places = [PlacePose(*place[:2], *turned(*place[2:4], 27.0)) for place in ROOMS]
    assert roadmap(two_rooms((2.0, 2.9), tilt_deg=27.0), places)['narrow']['lanes']


def test_a_wide_door_is_preferred_even_if_other_lanes_are_narrow():
    floor = two_rooms((0.5, 1.4), (3.0, 4.8))
    places = [ROOMS[0], PlacePose('ward', 'station', 9.0, 1.0)]
    assert 'narrow' not in roadmap(floor, places)
    mapping = roadmap(floor, [*places, PlacePose('shelf', 'storage', 0.4, 4.0)])
    assert all(a[1] > 3.0 for a, *_ in across(mapping, 5.0))


def test_places_in_an_aisle_become_part_of_it():
    floor = hall((3, 0, 11, 2.0), (3, 3.0, 11, 5), size=(14, 5))
    places = [PlacePose('left', 'station', 1.0, 1.0), PlacePose('right', 'station', 13.0, 4.0),
              PlacePose('low', 'storage', 6.0, 2.35), PlacePose('high', 'storage', 7.6, 2.6)]
    mapping = roadmap(floor, places, robots=3)
    assert lane_counts(mapping)['low'] == lane_counts(mapping)['high'] == 2
    assert mapping['narrow']['places'] == {'low': {'gap_m': 0.1, 'toward_deg': -90},
                                           'high': {'gap_m': 0.15, 'toward_deg': 90}}


def test_a_place_that_only_a_lane_past_another_reaches_is_kept_when_generating_again():
    floor = hall((4, 0, 10, 2.0), (4, 3.7, 10, 5), (6.4, 2.0, 6.6, 2.4), size=(10, 5))
    places = [ROOMS[0], PlacePose('before', 'storage', 5.9, 2.4),
              PlacePose('behind', 'station', 7.4, 2.4)]
    mapping = generate_roadmap(STOCK, floor, places).mapping
    assert {'before', 'behind'} <= set(mapping['places'])
    assert check_building(load_site(mapping), {None: floor}) == []
    assert generate_roadmap(mapping, floor).mapping == mapping


def test_a_long_corridor_gets_a_bay_behind_a_door():
    floor = hall((3, 0, 24, 1.0), (3, 2.2, 13, 5), (13, 2.2, 14, 2.35), (14.9, 2.2, 16, 2.35),
                 (16, 2.2, 24, 5), size=(27, 5))
    mapping = roadmap(floor, [ROOMS[0], PlacePose('far', 'station', 26.0, 4.0)], robots=2)
    assert any(13 < x < 16 and y > 3.0 for x, y in mapping['nodes'].values())


def test_what_no_lidar_sees_keeps_the_whole_margin():
    floor = two_rooms((1.0, 4.0))
    jambs = (4.5, 0.5, 5.5, 2.0), (4.5, 3.2, 5.5, 4.5)
    areas = [[(x0, y0), (x1, y0), (x1, y1), (x0, y1)] for x0, y0, x1, y1 in jambs]
    assert len(left_out(with_keep_out_areas(floor, areas), ROOMS)) == 1
    assert len(left_out(unmapped(unmapped(floor, jambs[0]), jambs[1]), ROOMS)) == 1


def test_unknown_floor_is_an_open_edge_only_where_a_robot_could_drive_into_it():
    room = hall(size=(10, 5))
    behind_walls = unmapped(hall((6, 0, 6.05, 2), (6, 2.3, 6.05, 5), size=(10, 5)),
                            (6.05, 0, 10, 5))
    assert not open_edges(behind_walls, 0.25).any()
    assert not open_edges(unmapped(room, (3, 2, 5, 2.1)), 0.25).any()
    stairs = unmapped(hall((6, 0, 6.05, 2), (6, 2.9, 6.05, 5), size=(10, 5)), (6.05, 0, 10, 5))
    x, y = stairs.to_map(*stairs.middles(*np.nonzero(open_edges(stairs, 0.25))))
    assert len(x) and np.hypot(x - 6.05, y - 2.45).max() < 0.3


@pytest.fixture(scope='module')
def site():
    return roadmap(two_rooms((2.0, 2.9)), [*ROOMS, PlacePose('shelf', 'storage', 7.0, 0.4)])


def test_generating_again_keeps_narrow_entries_and_renews_them_from_the_map(site):
    site = deepcopy(site)
    site['narrow']['places']['shelf']['gap_m'] = 0.12  # measured on site
    assert roadmap(two_rooms((2.0, 2.9)), (), site) == site
    tighter = roadmap(two_rooms((2.05, 2.85)), (), site)
    assert tighter['nodes'] == site['nodes']
    assert 0.8 in [row[2] for row in tighter['narrow']['lanes']]
    opened = roadmap(two_rooms((1.0, 4.0)), (), site)
    assert all('shelf' in row for row in opened['narrow']['lanes'])
    moved = roadmap(two_rooms((2.0, 2.9)), [PlacePose('shelf', 'storage', 9.6, 1.0)], site)
    assert moved['narrow']['places'] == {'shelf': {'gap_m': 0.15, 'toward_deg': 0}}


def test_a_speed_mask_never_speeds_up_a_narrow_lane():
    floor = two_rooms((2.0, 2.9))
    for limit_mps, options in ((0.8, ['both']), (0.2, ['both', 0.2])):
        masked = replace(floor, speed_mps=np.full(floor.free.shape, limit_mps))
        assert list(across(roadmap(masked, ROOMS), 5.0)[0][2:]) == options


def problems(floor, width_m=0.9, y_m=2.45, **narrow):
    site = {**STOCK, 'nodes': {'a': [4, y_m], 'b': [6, y_m]}, 'edges': [['a', 'b']],
            'places': {'b': ['station', 'b']},
            'narrow': {'lanes': [['a', 'b', width_m]] if width_m else [], **narrow}}
    return ' | '.join(f'{one.text}: {one.remedy}'
                      for one in check_building(load_site(site), {None: floor}))


def test_the_check_compares_narrow_lanes_and_places_with_the_map():
    floor = two_rooms((2.0, 2.9))
    assert not problems(floor)
    assert 'add [a, b, 0.90] to the lanes of `narrow`' in problems(floor, None)
    assert 'is 0.80 m wide on the map, but `narrow` states 0.9 m' in problems(floor, y_m=2.4)
    assert '0.05 m too close to the wall' in problems(floor, 0.7, 2.3)
    assert 'no wall 0.1 m from' in problems(floor, places={'b': {'gap_m': 0.1, 'toward_deg': 0}})
    assert 'too close to the unmapped floor' in problems(unmapped(floor, (5.7, 3.0, 8, 5)))
    assert 'too close to the keep-out area' in problems(
        with_keep_out_areas(floor, [[(5.7, 3.05), (8, 3.05), (8, 5)]]))
