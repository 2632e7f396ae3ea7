# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An edge node obeys and relays an emergency stop without waiting for its next tick."""

from contextlib import contextmanager
import time

import pytest

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENCE_S  # noqa: E402,I100
from geometry_msgs.msg import Twist  # noqa: E402
from rclpy.executors import SingleThreadedExecutor  # noqa: E402
from rclpy.qos import qos_profile_sensor_data  # noqa: E402
from robot_swarm_orch.msg import EmergencyStop, StopState  # noqa: E402
from robot_swarm_orch.nodes.edge_node import EdgeNode  # noqa: E402
from robot_swarm_orch.nodes.robot.stop_link import DIRECT_WAKEUPS_MAX  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

ON_A_ROBOT = ['-r', 'edge:__ns:=/r001']
SIMULATED = ['-p', 'robots:=[r001]', '-p', 'frame_groups:=[r001]']


@pytest.fixture(params=[ON_A_ROBOT, SIMULATED], ids=['timer', 'pulse'])
def edge(request):
    """Return an active edge node that has ticked once, and never does again."""
    rclpy.init(args=['--ros-args', *request.param, '-p', 'pose_source:=pose', '-p',
                     'cmd_vel_stamped:=false'])
    node = EdgeNode()
    node.trigger_configure()
    node.trigger_activate()
    assert (node.pulse is None) == (request.param is ON_A_ROBOT)
    if node.pulse is None:
        node._timer.cancel()
    else:
        node.pulse._step = lambda: None
    node._tick()
    yield node
    node.trigger_shutdown()
    node.destroy_node()
    rclpy.shutdown()


class Panel:
    """A stop button, and what the edge node publishes."""

    def __init__(self, edge, is_fleet):
        """Connect to the edge node."""
        self.node, self.speeds, self.states = rclpy.create_node('panel'), [], []
        self._edge, self.executor = edge, SingleThreadedExecutor()
        self.executor.add_node(edge)
        self.executor.add_node(self.node)
        fleet = f'/fleet/{edge.site_id}'
        received = [
            self.node.create_subscription(Twist, '/r001/cmd_vel', self.speeds.append, 10),
            self.node.create_subscription(StopState, f'{fleet}/robot_stops', self.states.append,
                                          qos_profile_sensor_data)]
        self.button = self.node.create_publisher(
            EmergencyStop, f'{fleet if is_fleet else "/r001"}/emergency_stop', 10)
        self.spin_until(lambda: self.button.get_subscription_count()
                        and all(one.get_publisher_count() for one in received))

    def spin_until(self, condition):
        """Run both nodes until something holds."""
        end_s = time.monotonic() + PATIENCE_S
        while not condition():
            assert time.monotonic() < end_s
            if self._edge.pulse is not None:
                self._edge.pulse.beat()
            self.executor.spin_once(timeout_sec=0.05)

    def press(self, source):
        """Publish a stop, and wait for the state that confirms it."""
        self.button.publish(EmergencyStop(active=True, source=source))
        self.spin_until(lambda: any(stop.source == source for state in self.states
                                    for stop in state.stops))


@contextmanager
def panel_of(edge, is_fleet):
    """Yield a connected Panel."""
    panel = Panel(edge, is_fleet)
    yield panel
    panel.executor.shutdown()
    panel.node.destroy_node()


@pytest.mark.parametrize('is_fleet', [True, False])
def test_stops_reach_the_base_and_are_confirmed_without_a_tick(edge, is_fleet):
    with panel_of(edge, is_fleet) as panel:
        panel.press('panel')
        panel.spin_until(lambda: panel.speeds)
        assert list(panel.states[0].holders) == ['r001']
        assert [stop.source for stop in panel.states[0].stops] == ['panel']
        panel.press('another')  # although the robot is stopped already
        assert panel.speeds == [Twist()]


def test_a_flood_wakes_the_node_only_a_few_times_between_two_ticks(edge):
    for _ in range(DIRECT_WAKEUPS_MAX):
        assert edge._may_wake()[0]
        edge._stop_between_ticks()
    assert not any(edge._may_wake())
    assert not any(trigger.is_armed for trigger in edge._stop_triggers)
    edge._tick()
    assert all(edge._may_wake())
