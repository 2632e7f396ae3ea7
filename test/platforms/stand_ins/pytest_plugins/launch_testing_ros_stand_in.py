# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A stand-in for the pytest plugin of launch_testing_ros, whose name in pytest is `launch_ros`.

It implements a hook that launch_testing declares. So pytest rejects it as an unknown hook if only
that other plugin is disabled.
"""


def pytest_configure(config):
    config.addinivalue_line('markers', 'rostest: describes a launch test of ROS nodes')


def pytest_launch_collect_makemodule(path, parent, entrypoint):
    raise NotImplementedError(f'{path} is a launch test, which this stand-in cannot run')
