# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The robot that is shown in detail."""

from math import isnan, nan, pi

import pytest
from robot_swarm_orch.operations.viz.focus import Detected, Focus
from robot_swarm_orch.perception.onboard.ground_projection import Mount, on_floor
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Pose, Report


@pytest.fixture(scope='module')
def site(tmp_path_factory):
    path = tmp_path_factory.mktemp('focus') / 'line.yaml'
    path.write_text('name: line\nnodes: {a: [0, 0], b: [0, 3], c: [0, 6], d: [3, 6]}\n'
                    'edges: [[a, b], [b, c], [c, d]]\n')
    return load_site(path)


def test_area_route_and_detections_lie_where_the_robot_reports_them(site):
    report = Report('r1', 1, 1, Mode.AUTOMATIC, site.hash, (1, 2), (), Pose(0.0, 1.0, 0.5 * pi),
                    goal=3, footprint_radius_m=0.5)
    shapes = {shape.name: shape for shape in Focus(site, lambda *_: (2, 3)).draw(report, [
        Detected('person', 0.9, 3.0, 1.0, 0.6, 1.7),
        Detected('blocked', 0.5, nan, 0.0, 0.5, 0.5)]).shapes}
    assert [(*shape.at[:2], *shape.size[:2]) for (space, _), shape in shapes.items()
            if space == 'reserved_area'] == [
        (0, 3, 1, 1), (0, 6, 1, 1), (0, 1, 1, 1), (0, 4.5, 3, 1), (0, 2, 2, 1)]
    assert [point[:2] for point in shapes['route', 1].points[1::2]] == [(0, 3), (0, 6), (3, 6)]
    assert shapes['detection', 0].at == pytest.approx((-1.0, 4.3, 0.85))
    assert ('detection', 1) not in shapes and shapes['detection_text', 1].text == 'blocked 50%'


def test_nodes_of_another_site_version_and_a_missing_robot_clear_the_drawing(site):
    report = Report('r1', 1, 1, Mode.AUTOMATIC, site.hash ^ 1, (900,), (), Pose(0.0, 0.0, 0.0))
    for drawing in map(Focus(site, None).draw, (report, None)):
        assert drawing.clear and not drawing.shapes


def test_a_detection_is_placed_where_the_robots_own_projection_has_it():
    messages = pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.nodes.viz_focus import locate
    ahead_m, left_m = on_floor(Mount(), 40.0, 50.0, 160, 120)
    seen = messages.Detection(x_min=30.0, x_max=50.0, y_max=50.0, distance=ahead_m)
    matrix = [103.92, 0.0, 80.0, 0.0, 103.92, 60.0, 0.0, 0.0, 1.0]
    assert locate(seen, matrix)[2:4] == pytest.approx((ahead_m, left_m), abs=0.01)
    for uncalibrated in ((), [0.0] * 9, [nan] * 9):
        assert locate(seen, uncalibrated).left_m == 0.0
    assert isnan(locate(messages.Detection(distance=float('inf')), matrix).ahead_m)
