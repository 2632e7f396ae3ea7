# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The parameter `driver` of an edge node: ours by its name, a builder's by where it lies."""

import pytest

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.robot.plugin_loader import make_driver

CONFIG = RobotConfig()


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """Return a folder with a package of somebody's."""
    (tmp_path / 'somebodys.py').write_text(
        'class Wheels:\n'
        '    def __init__(self, robot, config, node):\n'
        '        self.made_with = robot, config, node\n'
        '    def drive(self, body, base, speed_limit_mps):\n'
        '        pass\n'
        'class Lamp:\n'
        '    def __init__(self, *made_with):\n'
        '        pass\n')
    monkeypatch.syspath_prepend(tmp_path)


def test_a_driver_of_ones_own_is_found_where_its_name_says(folder):
    made = make_driver('somebodys:Wheels', 'r001', CONFIG, 'node')
    assert made.made_with == ('r001', CONFIG, 'node')


def test_cmd_vel_is_the_agents_own_business():
    assert make_driver('cmd_vel', 'r001', CONFIG, None) is None


@pytest.mark.parametrize('name, words', [
    ('rmf', 'neither cmd_vel nor nav2, nor of the form package.module:Class'),
    ('somebodys', 'package.module:Class'), (':Wheels', 'package.module:Class'),
    ('nobodys:Wheels', "No module named 'nobodys'.*must be installed"),
    ('somebodys:Legs', "no attribute 'Legs'"),
    ('somebodys:Lamp', 'no method drive')])
def test_a_name_that_leads_nowhere_is_refused_with_what_to_do(folder, name, words):
    with pytest.raises(ConfigError, match=words):
        make_driver(name, 'r001', CONFIG, None)
