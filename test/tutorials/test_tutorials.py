# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The commands in docs/tutorials work and print what the pages show.

In test/gateway/desk/, test_editor.py performs the browser steps of draw_a_site.md, and
test_editor_maps.py those of nav2_robot.md.
"""

from collections import Counter
import importlib.util
import json
import re
import shutil

from demo_failures import CPU_TIMES, failures_but
import pytest
from robot_swarm_orch.cli.sites.robot_files import robot_size
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.site.writing import site_text

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from tutorial_page import (  # noqa: E402
    KEEP_RUNNING, parse_steps, places_in, points_in, read_page, Step)
from tutorial_runner import ROOT, TutorialRunner  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]
needs_curl = pytest.mark.skipif(not shutil.which('curl'), reason='curl is not installed')
HAS_LAUNCH = all(importlib.util.find_spec(name) for name in ('ros2launch', 'launch_ros'))
MOCK_START = 17.5, 8.5
ROS2 = "python3 -c 'import sys; from ros2cli.cli import main; sys.exit(main())'"


def follow(name, folder):
    """Run all commands of a tutorial in `folder`."""
    with TutorialRunner(folder) as runner:
        runner.run(parse_steps(read_page(name)))


def read_report(folder):
    """Return the report of the demo that ran in `folder`, which must have passed."""
    report = json.loads((folder / 'swarm-report' / 'report.json').read_text())
    assert not failures_but(CPU_TIMES, report)
    return report


def test_first_fleet(tmp_path):
    follow('first_fleet', tmp_path)
    assert not (tmp_path / 'swarm-shards').exists()


@pytest.mark.tier('rotation')
@needs_curl
def test_failover(tmp_path):
    steps = parse_steps(read_page('failover'))
    index, = (index for index, step in enumerate(steps) if '"majority"' in step.command)
    # The reader waits a few seconds between the faults.
    steps[index:index] = [Step(f'./swarm sim {verb}') for verb in ('pause', 'step 3', 'resume')]
    with TutorialRunner(tmp_path) as runner:
        runner.run(steps)
    report = read_report(tmp_path)
    leader, majority = report['fault_figures']
    assert len(leader['victims']) == 1 and len(majority['victims']) == 2
    assert f'coordinator_{leader["next_leader"]}' not in leader['victims']
    assert report['failover_s'] > 0.0 and report['safe_stop_s_max'] is not None


@pytest.mark.tier('rotation')
def test_draw_a_site(tmp_path):
    """The demo warehouse stands in for the reader's drawing."""
    shutil.copy(ROOT / 'config' / 'site.yaml', tmp_path / 'my_site.yaml')
    follow('draw_a_site', tmp_path)
    assert read_report(tmp_path)['orders_accepted'] > 0


def save_the_clicked_site(folder, page, start):
    """Write the site that the reader's clicks give; the editor numbers the places of a kind."""
    counts, places = Counter(), []
    for kind, points in places_in(page):
        counts[kind] += 1
        places.append(PlacePose(f'{kind}_{counts[kind]:02}', kind, *points[0]))
    places[0] = PlacePose('parking_01', 'parking', *start)
    path = 'examples/workshop_map/map.yaml'
    site = {'name': 'workshop', 'building': {'map': path},
            **robot_size([str(folder / 'r101.yaml')])}
    roadmap = generate_roadmap(site, read_floor(ROOT / path), places, robots=3)
    assert roadmap.mapping['narrow']['lanes']
    (folder / 'workshop.yaml').write_text(site_text(roadmap.mapping, ()))


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('measures', [False, True])
def test_nav2_robot(tmp_path, measures):
    """Unless the mock measures itself, it gets the figures of a robot under the real AMCL."""
    page = read_page('nav2_robot')
    steps = parse_steps(page)
    check, edit = (next(index for index, step in enumerate(steps) if part in step.command)
                   for part in ('robot check', 'map edit'))
    if not measures:
        steps[check] = Step('sed /cmd_vel_stamped/d examples/nav2_amcl_robot.yaml > r101.yaml')
    if HAS_LAUNCH:
        nodes = [step for step in steps if 'robot_swarm_orch.nodes' in step.command]
        launches = re.findall(r'(?m)^ros2 (launch .*)$', page.replace('\\\n', ''))
        for step, launch in zip(nodes, launches, strict=True):
            step.command = f'{ROS2} {launch} {KEEP_RUNNING}'
    with TutorialRunner(tmp_path) as runner:
        runner.run(steps[:edit + 1])
        said = ''.join(log.read_text() for log in tmp_path.glob('terminal_*.log'))
        start = points_in(said.partition('now stands at')[2])[0] if measures else MOCK_START
        save_the_clicked_site(tmp_path, page, start)
        runner.run(steps[edit + 1:])
    assert not (tmp_path / 'swarm-data').exists()


@pytest.mark.tier('rotation')
@needs_curl
def test_http_orders(tmp_path):
    follow('http_orders', tmp_path)
    assert not (tmp_path / 'swarm-shards').exists()
