# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""No launch argument is silently ignored. These tests need no `launch`."""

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
    ('sped_mps', 'if you mean the node parameter speed_mps'),
    ('use_composition', '--show-args')])
def test_an_undeclared_argument_is_rejected_with_advice(name, advice):
    with pytest.raises(ConfigError, match=advice):
        OF_A_ROBOT.reject(['site', name])


def test_arguments_of_launch_itself_pass_and_those_of_an_including_file_at_most_warn():
    OF_A_ROBOT.reject(['robot_id', 'launch-prefix', 'sigterm_timeout'])
    warning, = OF_A_ROBOT.warnings(['use_composition', 'ros_namespace', 'site', 'speed_mps'])
    assert 'speed_mps is a node parameter' in warning
