# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Findings of the generator name the real cause, what matters comes first, and pictures help."""

from dataclasses import replace
from itertools import combinations
from math import dist

import numpy as np
import pytest
from robot_swarm_orch.maps.building import with_keep_out_areas
from robot_swarm_orch.maps.findings import Finding
from robot_swarm_orch.maps.picture import draw_mapping
from robot_swarm_orch.maps.rack_legs import without_racks
from robot_swarm_orch.maps.roadmap.diagnosis import Access
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.maps.roadmap.obstacles import Obstacles
from robot_swarm_orch.maps.roadmap.space import robot_of, Space
from test_roadmap_generator import hall, turned

AMCL = {'footprint_radius_m': 0.25, 'pose_error_m': 0.4}
SIZE = (9.0, 4.0)
LEFT = [PlacePose('park', 'parking', 0.8, 0.8), PlacePose('store', 'storage', 0.8, 3.2)]
WARD = PlacePose('ward', 'station', 8.0, 2.0)


def wall(door_m, x_m=5.0):
    return [(x_m, 0, x_m + 0.1, 2 - door_m / 2), (x_m, 2 + door_m / 2, x_m + 0.1, 4)]


def legs(xs, ys):
    return [(x, y, x + 0.05, y + 0.05) for x in xs for y in ys]


def generate(floor, *places, **options):
    return generate_roadmap(AMCL, floor, [*LEFT, *places], **options)


@pytest.mark.parametrize('tilt_deg', [0.0, 40.0])
@pytest.mark.parametrize('walls_y, is_rack', [((), True), ((0.9, 3.05), False), ((2.0,), False)])
def test_a_suspected_rack_stays_within_a_room(walls_y, is_rack, tilt_deg):
    walls = [(0, y, 9, y + 0.05) for y in walls_y]
    floor = hall(*walls, size=SIZE, tilt_deg=tilt_deg)
    free = floor.free.copy()
    for x, y in ((4.0, 0.7), (4.8, 0.7), (4.0, 3.3), (4.8, 3.3)):
        free[floor.pixels(*floor.from_map(*turned(x, y, tilt_deg)))] = False
    _, findings = without_racks(replace(floor, free=free, occupied=~free))
    assert bool(findings) == is_rack


def test_the_last_bay_of_a_rack_may_end_at_a_wall():
    _, (finding,) = without_racks(hall(*legs((5.0, 7.0), (1.5, 2.5)), size=SIZE))
    assert len(finding.outlines) == 2


@pytest.mark.tier('commit')
def test_a_rack_that_closes_the_way_is_named_although_a_door_is_too_narrow_as_well():
    divider = [(3, 2.6, 7, 2.7), (5, 2.7, 5.1, 3.1), (5, 3.7, 5.1, 4)]
    floor = hall(*divider, *legs((4.5, 5.3), (0.2, 2.3)), size=SIZE)
    place, rack = generate(floor, WARD).findings
    assert 'a suspected rack at' in place.text and '--no-racks' in place.remedy
    assert rack.kind == 'rack' and not generate(floor, WARD, avoid_racks=False).findings


@pytest.mark.parametrize('door_m, area, words', [
    (0.0, None, 'walls or unmapped floor cut it off'),
    (0.6, None, 'leaves 0.60 m, and a robot needs 0.70 m'),
    (0.9, [(5.2, 2.5), (6, 2.5), (6, 4), (5.2, 4)], 'a keep-out area at (5.')])
def test_the_cause_of_a_closed_way_is_named(door_m, area, words):
    floor = with_keep_out_areas(hall(*wall(door_m), size=SIZE), [area] if area else [])
    assert words in generate(floor, WARD).findings[0].text


def test_the_places_that_keep_lanes_from_a_door_are_named():
    floor = hall(*wall(0.9), size=SIZE)
    space = Space(floor, robot_of(AMCL)).with_narrow_lanes()
    places = {'store': (1.0, 1.0), 'park_1': (4.6, 2.8)}
    nodes = np.array([space.from_map(at) for at in (*places.values(), (3.0, 2.0))])
    access = Access(Obstacles(space, floor), nodes, measure=None)
    (finding,) = access.refusal('ward', (8.0, 2.0), places)
    assert 'the way to it leads past park_1, and' in finding.text


def test_a_passage_between_unmapped_floor_needs_the_pose_error():
    floor = hall((4, 0, 6, 1.5), (4, 2.5, 6, 4), size=SIZE)
    floor = replace(floor, occupied=~hall(size=SIZE).free)
    place, _ = generate(floor, WARD).findings
    assert 'leaves 1.00 m, and a robot needs 1.44 m beside unmapped floor' in place.text


@pytest.mark.tier('commit')
def test_what_costs_a_place_comes_first_and_rooms_without_a_place_are_not_listed():
    floor = hall(*wall(0.6, 3.0), *wall(0.6, 6.0), *legs((3.8, 4.8), (0.4, 1.0)), size=SIZE)
    assert [finding.kind for finding in generate(floor).findings] == ['rack']
    findings = generate(floor, WARD, PlacePose('bin', 'station', 2.0, 0.1), robots=9).findings
    assert [finding.kind for finding in findings if finding.kind != 'fleet'] == [
        'place', 'place', 'door', 'rack']


@pytest.mark.tier('commit')
def test_a_rejected_place_opens_no_rack_to_lanes():
    floor = hall(*legs((4.0, 5.0), (1.0, 3.6)), size=(9.0, 6.0))
    mapping, findings = generate(floor, WARD, PlacePose('low', 'storage', 4.1, 1.1))
    assert mapping == generate(floor, WARD).mapping
    assert 'low at (4.10, 1.10) is left out, because it is on a suspected rack' in findings[0].text


@pytest.mark.tier('commit')
def test_proposed_positions_are_on_the_side_of_the_lanes_and_apart():
    floor = hall(*wall(0.0), size=SIZE)
    bad = [PlacePose('one', 'station', 5.09, 2.0), PlacePose('two', 'station', 4.9, 2.2)]
    one, two = (finding.move_to for finding in generate(floor, *bad).findings)
    assert max(one[0], two[0]) < 5.0 and dist(one, two) > 1.45
    moved = [place._replace(x_m=x, y_m=y) for place, (x, y) in zip(bad, (one, two))]
    assert not generate(floor, *moved).findings


@pytest.mark.tier('commit')
def test_a_picture_names_its_places_and_nothing_covers_the_map(tmp_path, monkeypatch):
    from matplotlib.figure import Figure
    figures, save = [], Figure.savefig
    monkeypatch.setattr(Figure, 'savefig', lambda figure, path: (
        save(figure, path), figures.append(figure)))
    nodes = {f'n{x}': [1.5 * x, 0.0] for x in range(20)}
    mapping = {'nodes': nodes, 'edges': [['n0', 'n1']], 'narrow': {'lanes': [['n0', 'n1', 0.9]]},
               'places': {f'long_shelf_{name}': ['storage', name] for name in nodes}}
    draw_mapping(mapping, tmp_path / 'map.png',
                 findings=[Finding('place', (3.0, 1.5), 'why ' * 99, 'remedy', place='dock')])
    (axes,) = figures[0].axes
    assert {text.get_text() for text in axes.texts} == {*mapping['places'], '1 dock'}
    assert '1 narrow' in axes.get_legend_handles_labels()[1]
    names = [text.get_window_extent() for text in axes.texts]
    assert not any(one.overlaps(two) for one, two in combinations(names, 2))
    for beside in (axes.get_legend(), *figures[0].texts):
        box = beside.get_window_extent()
        assert not box.overlaps(axes.bbox) and np.all(box.max <= figures[0].bbox.max)
