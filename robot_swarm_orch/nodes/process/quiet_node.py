# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Minimal nodes that own polled endpoints, and their remapping rules."""

from itertools import pairwise
from typing import Iterable, List, Optional, Sequence

from rclpy.node import Node
from rclpy.parameter import Parameter


def quiet_node(host: Node, name: str, namespace: str,
               cli_args: Optional[Sequence[str]] = None) -> Node:
    """
    Return a plain node for polled endpoints: no services, no clock, no executor.

    Begin its name with an underscore: ROS's tools then pass it over, where they would wait 5 s for
    the parameter services that it has not.

    `cli_args` are ROS arguments meant for it (remappings); the process's own are for the host, or
    each `__node:=` would rename it.
    """
    return Node(
        name, namespace=namespace, context=host.context, cli_args=cli_args,
        use_global_arguments=False, enable_rosout=False, start_parameter_services=False,
        parameter_overrides=[Parameter('start_type_description_service', value=False),
                             Parameter('use_sim_time', value=False)])


def remappings(argv: Iterable[str]) -> List[str]:
    """
    Return the remapping rules among a process's arguments, but not those that rename nodes.

    They are what a quiet node of a single robot must obey: `-r odom:=odometry/filtered`.
    """
    rules: List[str] = []
    inside = False
    for word, rule in pairwise(argv):
        inside = word == '--ros-args' or inside and word != '--'
        if inside and word in ('-r', '--remap') and (
                rule.split(':=')[0].split(':')[-1] not in ('__node', '__ns', '__name')):
            rules += ['-r', rule]
    return ['--ros-args', *rules] if rules else []
