# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm robots` prints for a robot that the leader does not list."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli.verbs.fleet_verbs import _robot_line  # noqa: E402


@pytest.mark.parametrize('mode, end', [
    ('JOINING', 'not enrolled: run `swarm enrol r001`'),
    ('AUTOMATIC', 'not listed by the leader yet')])
def test_enrolling_is_not_advised_for_a_robot_that_has_joined(mode, end):
    row = {'robot': 'r001', 'mode': mode, 'enrolled': False, 'x_m': 0, 'y_m': 0, 'battery': None}
    assert _robot_line(row).endswith(end)
