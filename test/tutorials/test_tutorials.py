# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The commands in docs/tutorials work and print what the pages show.

test/nodes/test_nav2_shaped_robot.py runs the Nav2 tutorial. In test/gateway/desk/, test_editor.py
performs the browser steps of draw_a_site.md, and test_editor_maps.py those of from_a_map.md.
"""

import json
import shutil

from demo_failures import CPU_TIMES, failures_but
import pytest
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.site.writing import site_text

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from tutorial_page import parse_steps, read_page, Step  # noqa: E402
from tutorial_runner import ROOT, TutorialRunner  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]
needs_curl = pytest.mark.skipif(not shutil.which('curl'), reason='curl is not installed')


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


def test_from_a_map(tmp_path):
    """A generated site stands in for the reader's clicks."""
    path = 'examples/workshop_map/map.yaml'
    roadmap = generate_roadmap(
        {'footprint_radius_m': 0.35, 'building': {'map': path}}, read_floor(ROOT / path),
        [PlacePose('shelf', 'storage', 7.0, 12.9), PlacePose('bench', 'station', 21.8, 6.0, 0.0)],
        robots=3)
    (tmp_path / 'workshop.yaml').write_text(site_text(roadmap.mapping, ()))
    follow('from_a_map', tmp_path)
    assert read_report(tmp_path)['orders_accepted'] > 0


@pytest.mark.tier('rotation')
@needs_curl
def test_http_orders(tmp_path):
    follow('http_orders', tmp_path)
    assert not (tmp_path / 'swarm-shards').exists()
