# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stand-in for `launch.substitutions`."""


class LaunchConfiguration:
    """The value of a launch argument."""

    def __init__(self, name):
        self._name = name

    def perform(self, context):
        return context.launch_configurations[self._name]
