# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An empty area, as from a shell variable that is not set, does not end all alarms."""

import pytest
from robot_swarm_orch.cli import main


def test_ending_the_alarm_of_an_empty_area_is_rejected(capsys):
    pytest.importorskip('rclpy', reason='ROS is not installed')
    assert main(['alarm', 'end', '--area', '']) == 2
    assert '--area is empty' in capsys.readouterr().err
