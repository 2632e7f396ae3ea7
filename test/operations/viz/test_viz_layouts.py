# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The RViz configuration and the Foxglove layout show the topics that the viz node publishes."""

import json
from pathlib import Path
import re

import pytest
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.operations.bringup import default_site_file, rviz_config
from robot_swarm_orch.operations.viz.overview import VIEW_PX
from robot_swarm_orch.operations.viz.picture import MAP_ALPHA
from robot_swarm_orch.operations.viz.roadmap import roadmap
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode
import yaml

CONFIG = Path(__file__).resolve().parents[3] / 'config'
SHOWN = {'Map': topics.MAP, 'Roadmap': topics.ROADMAP, 'Fleet': topics.MARKERS,
         'Goal': topics.GOAL_MARKERS, 'Route, reserved area, detections': topics.ROBOT_MARKERS}
# Names that rviz_default_plugins/plugins_description.xml registers, by what they are used for.
DISPLAYS = {name: f'rviz_default_plugins/{kind}' for name, kind in {
    **dict.fromkeys(SHOWN, 'MarkerArray'), 'Map': 'Map', 'Model': 'RobotModel', 'TF': 'TF',
    'Scan': 'LaserScan'}.items()}
TOOLS = {'rviz_default_plugins/MoveCamera', 'rviz_default_plugins/Select',
         'rviz_default_plugins/FocusCamera', 'rviz_default_plugins/Measure',
         'rviz_default_plugins/SetGoal'}


@pytest.fixture(scope='module')
def rviz():
    """Return config/fleet.rviz."""
    return yaml.safe_load((CONFIG / 'fleet.rviz').read_text(encoding='utf-8'))


@pytest.fixture(scope='module')
def site():
    """Return the site that both files show."""
    return load_site(default_site_file())


def displays(rviz):
    """Return the displays by name, those in groups included."""
    return {display['Name']: display for group in rviz['Visualization Manager']['Displays']
            for display in group.get('Displays', [group])}


def test_rviz_has_a_display_of_the_right_class_for_each_topic(rviz):
    assert {name: display['Class'] for name, display in displays(rviz).items()} == DISPLAYS
    assert all(display['Enabled'] and display['Value'] for display in displays(rviz).values())
    manager = rviz['Visualization Manager']
    assert {tool['Class'] for tool in manager['Tools']} <= TOOLS
    assert [panel['Class'] for panel in rviz['Panels']] == ['rviz_common/Displays']


def test_a_camera_panel_is_added_on_request_for_the_chosen_robot(tmp_path):
    without, shown = (
        displays(yaml.safe_load(Path(rviz_config(
            'north', tmp_path, '', ('r001', 'r002'), 'r002', camera)).read_text()))
        for camera in (False, True))
    assert shown.keys() - without.keys() == {'Camera'}
    assert shown['Camera']['Topic']['Value'] == '/r002/camera/image_raw'


def test_a_small_site_shows_the_names_of_all_places(tmp_path):
    small, large = (
        displays(yaml.safe_load(Path(rviz_config('north', tmp_path, str(file))).read_text()))[
            'Roadmap']['Namespaces']
        for file in (CONFIG.parent / 'examples' / 'tutorial_site.yaml', default_site_file()))
    assert all(small.values()) and large['station_name'] and not large['storage_name']


@pytest.mark.parametrize('name', sorted(SHOWN))
def test_rviz_listens_to_the_topics_of_the_table_and_asks_for_what_they_offer(rviz, site, name):
    shown, topic = displays(rviz)[name]['Topic'], SHOWN[name]
    assert shown['Value'] == topic.name(site=site.name)
    assert shown['Durability Policy'] == ('Transient Local' if topic.qos.latched else 'Volatile')
    assert topic.qos.reliable and shown['Reliability Policy'] == 'Reliable'
    assert shown['History Policy'] == 'Keep Last'
    if topic in (topics.MARKERS, topics.ROBOT_MARKERS):
        assert shown['Depth'] == 1, 'queued markers lag behind the robot models'


def test_rviz_looks_down_on_the_whole_demo_warehouse(rviz, site):
    manager = rviz['Visualization Manager']
    assert manager['Global Options']['Fixed Frame'] == 'map'
    view = manager['Views']['Current']
    assert view['Class'] == 'rviz_default_plugins/TopDownOrtho' and view['Angle'] == 0
    x0, y0, x1, y1 = site.bounds
    half_x_m, half_y_m = (0.5 * pixels / view['Scale'] for pixels in VIEW_PX)
    assert view['X'] - half_x_m < x0 and x1 < view['X'] + half_x_m
    assert view['Y'] - half_y_m < y0 and y1 + 6.0 < view['Y'] + half_y_m, 'the banner is above'
    assert displays(rviz)['Map']['Alpha'] == MAP_ALPHA


def test_rviz_names_the_namespaces_that_are_drawn(rviz, site):
    """One that is misspelt here would never be switched off."""
    drawn = {shape.namespace for shape in roadmap(site).shapes}
    assert set(displays(rviz)['Roadmap']['Namespaces']) == drawn
    sources = ''.join((CONFIG.parent / f'robot_swarm_orch/operations/viz/{name}.py').read_text()
                      for name in ('robot_shapes', 'fleet_shapes'))
    for namespace in displays(rviz)['Fleet']['Namespaces']:
        assert re.search(rf"'{namespace}'", sources), namespace


def test_a_configuration_for_another_site_has_its_topics(tmp_path):
    path = rviz_config('north', tmp_path / 'rviz')
    text = Path(path).read_text(encoding='utf-8')
    assert 'warehouse/' not in text and text.count('Value: /fleet/north/') == 6
    yaml.safe_load(text)


def test_a_large_fleet_has_models_of_twenty_robots_with_the_chosen_one_among_them(tmp_path):
    robots = tuple(f'r{number:03d}' for number in range(1, 101))
    text = Path(rviz_config('r001_site', tmp_path, '', robots, 'r057')).read_text()
    shown = displays(yaml.safe_load(text))
    models = {one['TF Prefix']: one['Description Topic']['Value'] for one in shown.values()
              if 'TF Prefix' in one}
    assert models == {robot: f'/{robot}/robot_description' for robot in ('r057', *robots[:19])}
    assert shown['Scan']['Topic']['Value'] == '/r057/scan' and 'Follow r057' in text
    assert text.count('/fleet/r001_site/') == 6
    assert shown['Fleet']['Namespaces']['robot'], 'the others are discs'


def test_a_configuration_for_another_site_looks_down_on_all_of_it(tmp_path, rviz, site):
    path = tmp_path / 'long.yaml'
    path.write_text('name: long\nnodes: {a: [-300, 10], b: [500, 10]}\nedges: [[a, b]]\n')
    view, same = (
        yaml.safe_load(Path(rviz_config('north', tmp_path, str(file))).read_text())[
            'Visualization Manager']['Views']['Current'] for file in (path, default_site_file()))
    assert view['X'] == 100.0 and 10.0 < view['Y'] < 40.0
    assert 800.0 < VIEW_PX[0] / view['Scale'] < 830.0
    usual = rviz['Visualization Manager']['Views']['Current']
    for name in ('X', 'Y', 'Scale'):
        assert same[name] == pytest.approx(usual[name], rel=0.05), 'as the file itself has it'


def test_foxglove_shows_the_same_topics_from_above(site, rviz):
    layout = json.loads((CONFIG / 'fleet_foxglove.json').read_text(encoding='utf-8'))
    panel = layout['configById']['3D!fleet']
    assert set(panel['topics']) == {topic.name(site=site.name) for topic in SHOWN.values()}
    assert all(shown['visible'] for shown in panel['topics'].values())
    camera, view = panel['cameraState'], rviz['Visualization Manager']['Views']['Current']
    assert panel['followTf'] == 'map' and camera['phi'] == 0 and not camera['perspective']
    assert camera['targetOffset'] == [view['X'], view['Y'], 0]
    off = {name for name, on in displays(rviz)['Roadmap']['Namespaces'].items() if not on}
    assert set(panel['topics'][topics.ROADMAP.name(site=site.name)]['namespaces']) == off
    status = layout['configById']['RawMessages!status']['topicPath']
    assert status == topics.FLEET_STATUS.name(site=site.name)
    assert layout['configById']['DiagnosticSummary!health']['topicToRender'] == \
        topics.DIAGNOSTICS.template
    assert _panels(layout['layout']) == set(layout['configById'])


def _panels(part) -> set:
    """Return the panels that a layout places."""
    return {part} if isinstance(part, str) else _panels(part['first']) | _panels(part['second'])


def test_every_mode_has_a_colour():
    from robot_swarm_orch.operations.viz.shapes import MODES
    assert set(MODES) == set(Mode)
