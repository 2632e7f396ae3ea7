# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An edge node obeys and relays an emergency stop without waiting for its next tick."""

import time

import pytest

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
import stop_rig  # noqa: E402,F401
from fleet_rig import free_domain, PATIENCE_S  # noqa: E402,I100
from geometry_msgs.msg import Twist  # noqa: E402
from rclpy.executors import SingleThreadedExecutor  # noqa: E402
from rclpy.qos import qos_profile_sensor_data  # noqa: E402
from robot_swarm_orch.msg import EmergencyStop, StopState  # noqa: E402
from robot_swarm_orch.nodes.edge_node import EdgeNode  # noqa: E402

pytestmark = pytest.mark.dds


@pytest.fixture
def edge():
    """Return an active edge node that has ticked once, and never does again."""
    rclpy.init(args=['--ros-args', '-r', 'edge:__ns:=/r001', '-p', 'pose_source:=pose', '-p',
                     'cmd_vel_stamped:=false'], domain_id=free_domain())
    node = EdgeNode()
    node.trigger_configure()
    node.trigger_activate()
    node._timer.cancel()
    node._tick()
    yield node
    node.trigger_shutdown()
    node.destroy_node()
    rclpy.shutdown()


@pytest.mark.parametrize('is_fleet', [True, False])
def test_a_stop_reaches_the_base_and_other_robots_without_a_tick(edge, is_fleet):
    panel, speeds, states = rclpy.create_node('panel'), [], []
    executor = SingleThreadedExecutor()
    executor.add_node(edge)
    executor.add_node(panel)

    def spin_until(condition):
        end_s = time.monotonic() + PATIENCE_S
        while not condition():
            assert time.monotonic() < end_s
            executor.spin_once(timeout_sec=0.05)
    fleet = f'/fleet/{edge.site_id}'
    heard = [panel.create_subscription(Twist, '/r001/cmd_vel', speeds.append, 10),
             panel.create_subscription(StopState, f'{fleet}/robot_stops', states.append,
                                       qos_profile_sensor_data)]
    button = panel.create_publisher(
        EmergencyStop, f'{fleet if is_fleet else "/r001"}/emergency_stop', 10)
    spin_until(lambda: button.get_subscription_count()
               and all(one.get_publisher_count() for one in heard))
    button.publish(EmergencyStop(active=True, source='panel'))
    spin_until(lambda: speeds and states)
    assert speeds == [Twist()]
    assert list(states[0].holders) == ['r001']
    assert [stop.source for stop in states[0].stops] == ['panel']
    executor.shutdown()
    panel.destroy_node()
