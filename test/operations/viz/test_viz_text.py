# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""In the view with which RViz opens, text is readable, inside the window, and covers no other."""

from itertools import combinations, pairwise
from pathlib import Path

import pytest
from robot_swarm_orch.operations.bringup import rviz_config
from robot_swarm_orch.operations.viz.focus import Detected, Focus
from robot_swarm_orch.operations.viz.labels import box_of
from robot_swarm_orch.operations.viz.overview import Overview, VIEW_PX
from robot_swarm_orch.operations.viz.picture import extent
from robot_swarm_orch.operations.viz.roadmap import place_names, roadmap
from robot_swarm_orch.operations.viz.scene import Scene
from robot_swarm_orch.operations.viz.shapes import Kind
from robot_swarm_orch.site import load_site, PlaceKind
from robot_swarm_orch.types import Mode, Pose
from viz_values import report, SITE, view
import yaml

ROOT = Path(__file__).resolve().parents[3]
FILES = ('examples/tutorial_site.yaml', 'config/site.yaml', 'config/two_floors_site.yaml',
         'config/camera_site.yaml', 'examples/scenarios/forklift_warehouse.yaml')


def overlapping(texts):
    """Return the pairs of texts that cover each other."""
    boxes = [(shape.text, box_of(shape)) for shape in texts]
    return [(one, other) for (one, a), (other, b) in combinations(boxes, 2)
            if a[0] < b[2] and b[0] < a[2] and a[1] < b[3] and b[1] < a[3]]


@pytest.fixture(scope='module', params=FILES)
def window(request, tmp_path_factory):
    """Return RViz's view of a site and its texts, with a lost robot in every zone."""
    path, folder = ROOT / request.param, tmp_path_factory.mktemp('rviz')
    if 'scenarios' in path.parts:
        content, path = yaml.safe_load(path.read_text())['site'], folder / 'site.yaml'
        path.write_text(yaml.safe_dump(content))
    site = load_site(path)
    manager = yaml.safe_load(Path(rviz_config(site.name, folder, str(path))).read_text())[
        'Visualization Manager']
    shown, = (one['Namespaces'] for one in manager['Displays'] if one['Name'] == 'Roadmap')
    scene = Scene(site)
    for x, y in site.xy[:site.real_count].tolist():
        robot = f'r{site.zone_of(x, y):03d}'
        scene.hear(0.0, report(robot, held='', site_hash=site.hash, pose=Pose(x, y, 0.0),
                               mode=Mode.LOST))
    scene.hear_view(view(*(f'missing_{number}' for number in range(9)), orders_done=100_000))
    scene.draw(0.0)
    middle = Pose(*site.xy[:site.real_count].mean(axis=0).tolist(), 0.0)
    shapes = [*scene.draw(3.0).shapes,
              *(shape for shape in roadmap(site).shapes if shown[shape.namespace]),
              *Focus(site, None).draw(report(pose=middle), [
                  Detected('person', 0.9, 1.0, 0.0, 0.5, 1.7)]).shapes]
    return manager['Views']['Current'], [shape for shape in shapes if shape.kind == Kind.TEXT]


def test_all_text_is_readable_and_none_is_huge(window):
    camera, texts = window
    assert {'fleet', 'label', 'alarm_text', 'station_name', 'detection_text'} <= {
        shape.namespace for shape in texts}
    for shape in texts:
        assert 13.9 < shape.size[2] * camera['Scale'] < 28.0, shape.text


def test_all_text_is_inside_the_view(window):
    camera, texts = window
    half_x_m, half_y_m = (0.5 * pixels / camera['Scale'] for pixels in VIEW_PX)
    for shape in texts:
        x0, y0, x1, y1 = box_of(shape)
        assert camera['X'] - half_x_m < x0 and x1 < camera['X'] + half_x_m, shape.text
        assert camera['Y'] - half_y_m < y0 and y1 < camera['Y'] + half_y_m, shape.text


def test_text_that_does_not_move_covers_no_other(window):
    fixed = [shape for shape in window[1]
             if shape.namespace in ('fleet', 'zone_text') or shape.namespace.endswith('_name')]
    assert overlapping(fixed[:1] * 2) and not overlapping(fixed)


def test_a_picture_has_room_for_a_banner_that_is_wider_than_the_site(window):
    x0, _, x1, _ = extent(window[1], None)
    assert all(x0 < box_of(shape)[0] and box_of(shape)[2] < x1 for shape in window[1])


@pytest.mark.parametrize('length, is_room', ((20, True), (60, False)))
def test_crowded_station_names_shrink_but_all_stay(length, is_room):
    nodes = {f'n{number}': [2 * number, 0] for number in range(50)}
    site = load_site({'name': 'row', 'nodes': nodes, 'edges': list(map(list, pairwise(nodes))),
                      'places': {node.ljust(length, 'x'): ['station', node] for node in nodes}})
    names = place_names(site, PlaceKind.STATION)
    assert len(names) == 50 and names[0].size[2] < Overview(site.bounds).name_m
    assert bool(overlapping(names)) != is_room


def test_on_a_very_large_site_only_the_banner_keeps_its_size_on_the_screen():
    overview = Overview((0.0, 0.0, 800.0, 500.0))
    assert overview.banner_m / overview.pixel_m == pytest.approx(22.0)
    assert overview.name_m <= overview.notice_m <= 2.5


def test_a_stop_of_the_fleet_is_written_once_and_that_of_a_robot_above_it():
    scene = Scene(SITE)
    scene.hear(0.0, report(emergency_stop=True))
    for is_fleet, namespace in ((False, 'alarm_text'), (True, 'fleet')):
        scene.hear_view(view('r001', emergency_stop=is_fleet))
        shapes = scene.draw(0.0).shapes
        assert [shape.namespace for shape in shapes if 'EMERGENCY' in shape.text] == [namespace]
        assert ('alarm', 0) in [shape.name for shape in shapes]
