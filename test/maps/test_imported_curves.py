# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Trajectories of LIF and line strings of GeoJSON become curved streets."""

from map_files import graph, lif, line, point, square
import numpy as np
import pytest
from robot_swarm_orch.maps import report
from robot_swarm_orch.maps.drawing import Transform
from robot_swarm_orch.maps.importer import ImportOptions, read_any, written
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import site_in

QUARTER = {'degree': 2, 'knotVector': [0, 0, 0, 1, 1, 1], 'controlPoints': [
    {'x': 0, 'y': 0}, {'x': 2.5, 'y': -2.5, 'weight': 0.5 ** 0.5}, {'x': 5, 'y': 0}]}


def bulging(tmp_path, trajectory, **options):
    """Return what is read of a square whose side a - b has a trajectory."""
    layout = square()
    for edge in layout['edges'][:2]:
        edge['vehicleTypeEdgeProperties'][0]['trajectory'] = trajectory
    return read_any(lif(tmp_path, layout), ImportOptions(**options))


def along(tmp_path, points, *more):
    """Return what is read of a graph with one line, both ways."""
    shape = {'geometry': {'type': 'LineString', 'coordinates': points}}
    return read_any(graph(tmp_path, [
        point(0, *points[0]), point(1, *points[-1]), {**line(10, 0, 1), **shape},
        {**line(11, 1, 0), **shape}, *more]), ImportOptions())


def test_a_trajectory_with_weights_is_the_circle_that_it_means_in_the_map_frame(tmp_path):
    found = bulging(tmp_path, QUARTER, transform=Transform(10.0, 0.0, 0.0, 2.0))
    site = site_in(written(found.mapping, 'layout.lif', found.remarks))
    assert np.hypot(*(site.xy[:site.real_count] - (15, 5)).T) == pytest.approx(50 ** 0.5, abs=0.01)
    assert report.facts(site)[-1].startswith('1 curves with 5 generated') and not found.remarks


@pytest.mark.parametrize('wrong, words', [
    ({'knotVector': [0, 1]}, 'inconsistent'), ({'knotVector': [1, 1, 1, 0, 0, 0]}, 'ascending'),
    ({'controlPoints': [1, 2, 3]}, 'with x and y'),
    ({'controlPoints': [{'x': 9, 'y': y} for y in range(3)]}, 'does not connect')])
def test_a_malformed_trajectory_is_named_as_driven_straight(tmp_path, wrong, words):
    remark, = bulging(tmp_path, {**QUARTER, **wrong}).remarks
    assert 'driven straight' in remark and 'a - b' in remark and words in remark


def test_curves_are_left_out_for_who_asks(tmp_path):
    found = bulging(tmp_path, QUARTER, straight=True)
    assert not load_site(found.mapping).curves and 'driven straight' in found.remarks[0]


@pytest.mark.parametrize('unit', [1.0, 1.0 / 111319.49])
def test_a_line_string_keeps_the_points_that_make_its_shape_in_metres(tmp_path, unit):
    found = along(tmp_path, (unit * np.asarray([[0, 0], [2, 0], [4, 0], [4, 4]])).tolist())
    assert found.mapping['edges'] == [['0', '1', {'via': [[4, 0]]}]]


def test_a_curve_is_cut_at_a_node_on_it_and_not_at_one_between_its_ends(tmp_path):
    found = along(tmp_path, [[0, 0], [4, 0], [4, 4]], point(2, 2, 0), point(3, 3, 2))
    assert found.mapping['edges'] == [['0', '2'], ['1', '2', {'via': [[4, 0]]}]]


def test_a_curve_without_room_for_nodes_says_how_far_robots_leave_it(tmp_path):
    found = along(tmp_path, [[0, 0], [1, 0.5], [2, 0]])
    assert load_site(found.mapping).curves[0].within_m == 0.5
    assert '0 - 1 by 0.50 m' in found.remarks[0]
