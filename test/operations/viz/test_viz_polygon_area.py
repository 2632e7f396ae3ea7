# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The reserved area of a polygon robot has its outline, not its radius."""

from robot_swarm_orch.operations.viz.focus import Focus
from robot_swarm_orch.operations.viz.shapes import Kind
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import Mode, Pose, Report


def test_the_area_in_an_aisle_is_as_narrow_as_the_robot_and_begins_where_it_is():
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [8, 0], 'c': [16, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'no_turn': [{'nodes': ['b', 'c']}],
        'robots': {'forklift': {'names': 'FL*', 'footprint': rectangle(3.0, 0.8)}}})
    report = Report('FL1', 1, 1, Mode.AUTOMATIC, site.hash, (1, 2), (), Pose(5.0, 0.0, 0.0))
    area, = Focus(site, None).draw(report).shapes
    xs, ys, _ = zip(*area.points)
    assert area.kind == Kind.TRIANGLES and len(xs) % 3 == 0
    assert 0.4 < max(ys) < 0.6 * site.footprint_of('FL1') and 3.0 < min(xs) < 3.5 < 17.5 < max(xs)
