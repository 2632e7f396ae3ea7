# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map places --add` keeps a place where it was put, or says why it cannot."""

import json
from math import dist, pi

import numpy as np
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.maps.lane_edits import Lanes
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.editing import edited_text

LOOP = {'nodes': {'a': [2, 2], 'b': [6, 2], 'c': [10, 2], 'd': [10, 8], 'e': [2, 8]},
        'edges': [[a, b, 'oneway', 0.5] for a, b in zip('abcde', 'bcdea')],
        'places': {'dock': ['station', 'e']}}
BUILDING = {'building': {'map': 'map.yaml', 'keep_out_areas': [[[5, 4], [7, 4], [7, 6], [5, 6]]]}}


@pytest.fixture
def add(tmp_path, capsys):
    """Return a function that adds the place `new`: (the site or None, the output)."""
    pixels = np.full((140, 160), 254, np.uint8)
    pixels[:, 120] = 0  # a wall at x = 12 m
    (tmp_path / 'map.pgm').write_bytes(b'P5 160 140 255\n' + pixels.tobytes())
    (tmp_path / 'map.yaml').write_text(json.dumps({
        'image': 'map.pgm', 'resolution': 0.1, 'origin': [0, 0, 0], 'negate': 0,
        'occupied_thresh': 0.65, 'free_thresh': 0.196}))
    site, table, out = tmp_path / 'site.yaml', tmp_path / 'places.csv', tmp_path / 'out/new.yaml'
    out.parent.mkdir()

    def run(point, heading=('heading', ''), **keys):
        site.write_text(json.dumps({**LOOP, **keys}))
        table.write_text(f'name,kind,x,y,{heading[0]}\n'
                         f'new,charger,{point[0]},{point[1]},{heading[1]}\n')
        status = main(['map', 'places', str(site), '--add', str(table), '--out', str(out)])
        assert status == (0 if out.exists() else 1)
        result = load_site(out) if out.exists() else None
        assert result is None or dist(result.xy[result.places['new'].node], point) <= 0.01
        return result, capsys.readouterr().out
    return run


@pytest.mark.parametrize('point, sources, targets, removed', [
    ((4, 2), 'a', 'b', ''), ((7, 2), 'a', 'c', 'b'), ((10.4, 2.3), 'b', 'd', 'c'),
    ((6, 9.2), 'd', 'e', ''), ((6.2, -1), 'b', 'b', ''),
    ((6, 11), 'new_node_entry', 'new_node_entry', ''), ((6.0051, 2), 'a', 'c', '')
], ids=['on a lane', 'near a node', 'near a corner', 'beside a lane', 'off a node', 'off a lane',
        'at a node'])
def test_lanes_are_adapted_and_keep_their_direction_and_speed(add, point, sources, targets,
                                                              removed):
    site, _ = add(point)
    node, (nodes, arcs) = site.node_names[site.places['new'].node], Lanes.of(site)
    assert {arc for arc in arcs if node in arc} == {(sources, node), (node, targets)}
    assert LOOP['nodes'].keys() - nodes.keys() == set(removed) and set(arcs.values()) == {0.5}


def test_on_a_grid_a_place_gets_a_dead_end_and_traffic_goes_around(add):
    nodes = {f'n{x}_{y}': [2 * x, 2 * y] for x in range(6) for y in range(6)}
    site, _ = add((4.3, 4.9), nodes=nodes, places={}, edges=[
        [a, b] for a in nodes for b in nodes if a < b and dist(nodes[a], nodes[b]) == 2])
    assert site.places['new'].node in site.stubs


@pytest.mark.parametrize('point, heading', [((4, 2), ('Heading [deg]', 90)),
                                            ((6, 2), ('yaw_rad', 1.5708))])
def test_a_place_keeps_its_heading(add, point, heading):
    site, _ = add(point, heading)
    assert site.driving_of('r1').heading_at(site.places['new'].node).yaw_rad == pytest.approx(
        pi / 2)


def test_a_place_in_a_free_zone_needs_no_lane(add):
    zone = {'polygon': [[0, 9], [12, 9], [12, 18], [0, 18]], 'doors': ['d']}
    site, _ = add((6, 14), free_zones={'yard': zone}, places={'pad': ['storage', 'yard', 2, 14]})
    assert site.free_zone_at(site.places['new'].node).name == 'yard'


def test_a_site_in_another_folder_still_finds_its_building(add, tmp_path):
    site, output = add((6, 11), **BUILDING)
    assert site.building[None].map == tmp_path / 'map.yaml' and 'no `building`' not in output
    assert '../map.yaml' in (tmp_path / 'out/new.yaml').read_text()


@pytest.mark.parametrize('point, keys, words', [
    ((3, 8), {}, 'the place dock is 1.00 m away, and two robots need 1.70 m: move one'),
    ((30, 2), {}, 'no lane is within 5 m: correct the coordinates'),
    ((4, 2), {'areas': {'narrow': {'nodes': ['a', 'b'], 'robots_max': 1}}}, '`areas` names'),
    ((6, 5), {'racks': [[5, 4, 7, 6]]}, 'to a rack'),
    ((11.5, 5), BUILDING, 'm too close to the wall at'),
    ((14, 5), BUILDING, 'm too close to the wall at'),
    ((6, 5), BUILDING, 'enters the keep-out area'),
    ((6, -2), BUILDING, 'leaves the mapped floor')])
def test_a_place_that_does_not_fit_is_refused_with_the_reason(add, point, keys, words):
    site, output = add(point, **keys)
    assert site is None and 'error: row 2: new cannot be added' in output and words in output


def test_an_edited_roadmap_replaces_a_generated_warehouse_with_default_sizes(tmp_path):
    path = tmp_path / 'site.yaml'
    path.write_text(edited_text('name: hall\nwarehouse: {}\n', {'name': 'hall', **LOOP}))
    assert list(load_site(path).places) == ['dock']
