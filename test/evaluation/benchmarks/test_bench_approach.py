# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A short run of `swarm bench approach`: full-size color and depth images over real DDS."""

import json
import subprocess
import sys

from free_domains import free_domain
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

pytestmark = [pytest.mark.dds, pytest.mark.real_time, pytest.mark.tier('commit')]


@pytest.mark.tier('rotation')
def test_a_robot_stops_before_forks_that_only_its_depth_camera_sees(tmp_path):
    done = subprocess.run(
        [sys.executable, '-m', 'robot_swarm_orch.cli', 'bench', 'approach', '--robots', '1',
         '--approaches', '2', '--free', '1', '--out', str(tmp_path / 'out'), '--domain',
         str(free_domain()), '--json'], capture_output=True, text=True, timeout=400, check=False)
    assert done.returncode in (0, 1), done.stderr
    report = json.loads(done.stdout)
    assert (report['approaches'], report['contacts']) == (2, 0)
