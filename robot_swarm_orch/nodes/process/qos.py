# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The QoS profile of a topic: the default from the topic table, plus parameter overrides."""

from typing import Any

from rcl_interfaces.msg import ParameterDescriptor
from rclpy.exceptions import ParameterException
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, HistoryPolicy, QoSProfile, ReliabilityPolicy
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.process.rclpy_internals import parameter_overrides
from robot_swarm_orch.nodes.topics import Topic
from robot_swarm_orch.util.error_messages import explained

POLICIES = ('history', 'depth', 'reliability', 'durability')
_ENUMS: Any = {'history': HistoryPolicy, 'reliability': ReliabilityPolicy,
               'durability': DurabilityPolicy}


def profile(topic: Topic, direction: str = 'publisher') -> QoSProfile:
    """Return the QoS profile of a `publisher` or a `subscription` as the table has it."""
    qos = topic.heard if topic.heard and direction == 'subscription' else topic.qos
    return QoSProfile(
        history=HistoryPolicy.KEEP_LAST, depth=qos.depth,
        reliability=(ReliabilityPolicy.RELIABLE if qos.reliable
                     else ReliabilityPolicy.BEST_EFFORT),
        durability=(DurabilityPolicy.TRANSIENT_LOCAL if qos.latched
                    else DurabilityPolicy.VOLATILE))


def overridden_qos(host: Node, topic: Topic, direction: str, site: str,
                   full_name: str = '') -> QoSProfile:
    """
    Return a topic's profile with the parameters of the host node applied.

    `direction` is `publisher` or `subscription`. The parameters are called
    `qos_overrides.<topic>.<direction>.<policy>`, as elsewhere in ROS 2, and are declared on the
    host, read-only. A robot's topic goes by its relative name, and one of many zones or robots by
    the name without that part, so that one parameter holds for all. `full_name` is what ROS itself
    calls it: parameters by that name win, if there are any. Raises ConfigError.
    """
    result = profile(topic, direction)
    for policy in POLICIES:
        common, own = (f'qos_overrides.{name}.{direction}.{policy}'
                       for name in (topic.shown_name(site), full_name))
        _set_policy(host, result, policy, common)
        if own in parameter_overrides(host):
            _set_policy(host, result, policy, own)
    return result


def _set_policy(host: Node, result: QoSProfile, policy: str, parameter: str) -> None:
    """Set one policy of a profile to the value of its parameter."""
    if not host.has_parameter(parameter):
        default = getattr(result, policy)
        try:
            host.declare_parameter(
                parameter, default.name.lower() if policy in _ENUMS else default,
                ParameterDescriptor(read_only=True, description='QoS policy of this topic; see '
                                    'docs/reference/topics.md'))
        except ParameterException as error:
            raise ConfigError(str(error)) from error
    value = host.get_parameter(parameter).value
    with explained(f'parameter {parameter} is {value!r}', KeyError, ValueError):
        setattr(result, policy, _ENUMS[policy][value.upper()] if policy in _ENUMS else value)
