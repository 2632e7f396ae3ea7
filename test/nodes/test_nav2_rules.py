# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the edge node sends to Nav2, as far as that needs no `nav2_msgs`."""

from pathlib import Path
import re

import pytest
from robot_swarm_orch.edge.plugins import TURNING_MPS
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.robot.nav2_rules import (
    abort_message, goal_ids, PLUGIN_IDS, published_limit_mps)
from robot_swarm_orch.nodes.robot.settings import EdgeParams

HUMBLE = ('path', 'controller_id', 'goal_checker_id')


def test_each_plugin_id_has_a_parameter_and_only_those_that_are_set_are_sent():
    params = EdgeParams(nav2_controller_id='Mppi', nav2_goal_checker_id='precise')
    assert goal_ids({name: getattr(params, f'nav2_{name}') for name in PLUGIN_IDS}, HUMBLE) == {
        'controller_id': 'Mppi', 'goal_checker_id': 'precise'}


def test_an_id_that_this_release_of_nav2_lacks_is_rejected_by_name():
    with pytest.raises(ConfigError, match='nav2_progress_checker_id'):
        goal_ids({'progress_checker_id': 'slow'}, HUMBLE)


@pytest.mark.parametrize('code, is_named', [(0, True), (100, True), (101, True), (105, False)])
def test_an_abort_that_an_empty_id_may_have_caused_names_the_parameters(code, is_named):
    assert ('nav2_goal_checker_id' in abort_message(code)) == is_named


def test_the_published_speed_limit_leaves_mppi_a_yaw_rate_to_turn_with():
    assert published_limit_mps(TURNING_MPS, 1.0) == 0.3 and published_limit_mps(0.8, 1.0) == 0.8


def test_no_example_connects_the_edge_node_to_the_input_of_the_velocity_smoother():
    docs = Path(__file__).parents[2] / 'docs'
    page = ''.join((docs / name).read_text('utf-8')
                   for name in ('reference/robot_requirements.md', 'tutorials/nav2_robot.md'))
    commands = re.findall(r'ros2 \w+ robot_swarm_orch .*', page.replace('\\\n', ''))
    assert commands and not [command for command in commands if ':=cmd_vel_nav' in command]
