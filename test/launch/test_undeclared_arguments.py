# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Arguments that a launch file does not declare. These tests need no `launch`."""

import re

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.launch_arguments import UndeclaredArguments

OF_A_ROBOT = UndeclaredArguments(('site', 'params_file', 'fleet_keys', 'robot_id'),
                                 {'site_file': 'site', 'port': 'gateway_port'})


@pytest.mark.parametrize('name, advice', [
    ('speed_mps', 'node parameter, not a launch argument: .* params_file:='),
    ('gateway.port', 'node parameter, not a launch argument'),
    ('site_file', 'set it with site:='),
    ('fleet_key', "did you mean 'fleet_keys'"),
    ('sped_mps', 'if you mean the node parameter speed_mps')])
def test_an_ignored_argument_causes_a_warning_with_advice(name, advice):
    warning, = OF_A_ROBOT.warnings({'site': 'a.yaml', 'fleet_keys': 'keys', name: '1'})
    assert re.search(advice, warning)


@pytest.mark.parametrize('name', ['fleet_key', 'fleet-keys', 'FLEET_KEYS', 'fleet_kyes'])
def test_a_misspelled_argument_for_keys_starts_nothing(name):
    with pytest.raises(ConfigError, match="did you mean 'fleet_keys'"):
        OF_A_ROBOT.warnings({'fleet_keys': '', name: 'keys'})


def test_arguments_of_launch_itself_and_of_an_including_file_pass():
    assert not OF_A_ROBOT.warnings(dict.fromkeys(
        ('robot_id', 'launch-prefix', 'sigterm_timeout', 'use_composition', 'ros_namespace'), '1'))


@pytest.mark.parametrize('name', ['teleop_keys', 'use_keys', 'license_key', 'fleet_name'])
def test_other_keys_of_an_including_file_stop_nothing(name):
    assert len(OF_A_ROBOT.warnings({'fleet_keys': '', name: '1'})) <= 1
