# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""ROS reads the file of `swarm robot check` as it was meant."""

from free_domains import free_domain
import pytest
from robot_swarm_orch.operations.commissioning.report import read_parameters, Report

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')


@pytest.mark.dds
def test_the_names_of_special_ranges_stay_names(tmp_path):
    report, path = Report(), tmp_path / 'r1.yaml'
    report.ok('scan', 'fine', laser_no_echo=['inf'], laser_invalid=['zero', 'nan'])
    path.write_text(report.parameter_file({}, ()))
    context = rclpy.Context()
    context.init(['--ros-args', '--params-file', str(path)], domain_id=free_domain())
    node = rclpy.create_node('edge', context=context,
                             automatically_declare_parameters_from_overrides=True)
    try:
        read = {name: node.get_parameter(name).value for name in report.parameters}
    finally:
        node.destroy_node()
        context.shutdown()
    assert read == report.parameters == read_parameters(path)
