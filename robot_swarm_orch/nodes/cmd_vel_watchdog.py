# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stops a base that has no timeout of its own when `cmd_vel` falls silent.

It sits beside the topic, not between the edge node and the base: were it in between, its own death
would leave the base driving. It repeats its stop a few times and then falls silent, so that it
does not block the other inputs of a multiplexer.
"""

from contextlib import closing
from math import inf
import signal
import sys
import time
from typing import Any, List, Optional, Union

from geometry_msgs.msg import Twist, TwistStamped
from rcl_interfaces.msg import ParameterDescriptor
import rclpy
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from rclpy.qos import QoSProfile, ReliabilityPolicy
from rclpy.signals import SignalHandlerOptions
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.domain.node_kinds import WATCHDOG
from robot_swarm_orch.domain.watchdog_timing import check_timeout, default_timeout_s
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.process.running import EXIT_CONFIG
from robot_swarm_orch.util.clock_steps import StepBackWatch

_TIMEOUTS_S = (0.01, 2.0)
_STOPS = 10
_DELIVERY_S = 0.1  # for the last stop, before the process ends


class Watchdog:
    """Publishes a stop whenever no velocity has come for a while, by the steady clock."""

    def __init__(self, node: Node, timeout_s: float, is_stamped: bool):
        """Listen to `cmd_vel`; the silence counts from now."""
        self._node, self._timeout_s, self._is_stamped = node, timeout_s, is_stamped
        message = TwistStamped if is_stamped else Twist
        self._publisher = node.create_publisher(message, 'cmd_vel', 1)
        node.create_subscription(
            message, 'cmd_vel', self._hear,
            QoSProfile(depth=1, reliability=ReliabilityPolicy.BEST_EFFORT))
        self._due_s = time.monotonic() + timeout_s
        self._stops_left = _STOPS  # the base may have been driving before this process began

    def _hear(self, msg: Union[Twist, TwistStamped]) -> None:
        self._postpone()
        if (msg.twist if isinstance(msg, TwistStamped) else msg) != Twist():
            self._stops_left = _STOPS

    def _postpone(self) -> None:
        self._due_s = time.monotonic() + self._timeout_s

    def stop_base(self) -> None:
        """Publish a velocity of zero."""
        stop = TwistStamped()
        stop.header.stamp = self._node.get_clock().now().to_msg()
        self._publisher.publish(stop if self._is_stamped else stop.twist)

    def step(self, executor: SingleThreadedExecutor) -> None:
        """Wait for a velocity, and stop the base if none comes in time."""
        executor.spin_once(max(0.0, self._due_s - time.monotonic()))
        if time.monotonic() < self._due_s:
            return
        self._postpone()
        if self._stops_left:
            self.stop_base()
            if self._publisher.get_subscription_count() > 1:  # else only this node has heard it
                self._stops_left -= 1


def _parameter(node: Node, name: str, default: Any) -> Any:
    """Return a parameter; raises ConfigError unless it is a number or a flag, as its default."""
    any_type = ParameterDescriptor(dynamic_typing=True, read_only=True)
    value, is_flag = node.declare_parameter(name, default, any_type).value, type(default) is bool
    check(type(value) in ((bool,) if is_flag else (int, float)),
          f'{name} must be {"true or false" if is_flag else "a number"}, but is {value!r}')
    return value


def _watchdog_of(node: Node) -> Optional[Watchdog]:
    """Return the watchdog of its parameters, or an edge node's; None if those turn it off."""
    if not _parameter(node, WATCHDOG, True):
        node.get_logger().info(f'not needed, since {WATCHDOG} is false')
        return None
    tick_s = _parameter(node, 'tick_s', RobotConfig.tick_s)
    timeout_s = _parameter(node, 'timeout_s', default_timeout_s(tick_s))
    is_stamped = _parameter(node, 'cmd_vel_stamped', True)
    low_s, high_s = _TIMEOUTS_S
    check(low_s <= timeout_s <= high_s,
          f'timeout_s must be {low_s:g} to {high_s:g} s, but is {timeout_s:g}')
    is_for_edge_node = timeout_s == default_timeout_s(tick_s)  # which then assumes its default
    check_timeout(timeout_s, _parameter(node, 'watchdog_s',
                                        RobotConfig.watchdog_s if is_for_edge_node else inf))
    node.get_logger().info(f'stopping the base when {node.resolve_topic_name("cmd_vel")} is '
                           f'silent for {timeout_s:g} s')
    return Watchdog(node, timeout_s, is_stamped)


def main(args: Optional[List[str]] = None) -> None:
    """Run until SIGINT or SIGTERM, and stop the base once more then."""
    signals: List[int] = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, frame: signals.append(number))
    rclpy.init(args=args, signal_handler_options=SignalHandlerOptions.NO)
    node = Node(WATCHDOG, start_parameter_services=False)
    executor = SingleThreadedExecutor()
    executor.add_node(node)
    try:
        watchdog = _watchdog_of(node)
    except ConfigError as error:
        node.get_logger().fatal(str(error))
        sys.exit(EXIT_CONFIG)
    if watchdog is None:
        return
    try:
        with closing(StepBackWatch(executor.wake)):
            while not signals:
                watchdog.step(executor)
    finally:
        watchdog.stop_base()
        time.sleep(_DELIVERY_S)
        rclpy.shutdown()


if __name__ == '__main__':
    main()
