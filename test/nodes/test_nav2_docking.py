# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The client of Nav2's docking server, against action servers made here, over real DDS."""

import sys
from time import monotonic

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from geometry_msgs.msg import Twist  # noqa: E402,I100
from rclpy.action import ActionServer, CancelResponse  # noqa: E402
from rclpy.context import Context  # noqa: E402
from rclpy.executors import SingleThreadedExecutor  # noqa: E402
from rclpy.node import Node  # noqa: E402
from robot_swarm_orch.edge.docking.maneuver import Maneuver  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes.robot.nav2_docking import Nav2Docking  # noqa: E402
from robot_swarm_orch.site.vehicles.dock import Dock  # noqa: E402
from robot_swarm_orch.types import LoadStatus, STANDSTILL  # noqa: E402

from free_domains import free_domain  # noqa: E402,I100


def test_without_nav2_msgs_the_error_says_what_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, 'nav2_msgs.action', None)
    with pytest.raises(ConfigError, match=r'apt install ros-\$ROS_DISTRO-nav2-msgs'):
        Nav2Docking('r1', None, False, 0.3)


class Rig:
    """A client, and servers whose goals run until the test ends them."""

    def __init__(self, actions):
        self.context = Context()
        self.context.init(domain_id=free_domain())
        self.executor = SingleThreadedExecutor(context=self.context)
        self.edge, self.nav2 = (Node(name, namespace='r1', context=self.context)
                                for name in ('edge', 'nav2'))
        self.executor.add_node(self.edge)
        self.executor.add_node(self.nav2)
        self.goals, self.count = [], 0
        self.servers = [
            ActionServer(self.nav2, action, name, lambda goal: None,
                         handle_accepted_callback=self.goals.append,
                         cancel_callback=lambda goal: CancelResponse.ACCEPT)
            for action, name in ((actions.DockRobot, 'dock_robot'),
                                 (actions.UndockRobot, 'undock_robot'))]
        self.client = Nav2Docking('r1', self.edge, False, 0.3)
        self.maneuver = None

    def until(self, condition):
        end_s = monotonic() + 20.0
        while not condition():
            assert monotonic() < end_s
            request = self.maneuver.request(monotonic())
            if request is not None:
                self.client.request(request)
            self.executor.spin_once(0.05)

    def start(self, docks):
        self.count += 1
        self.maneuver = Maneuver(Dock('shelf', 'bay', (0.0, 0.0)), f'docking:{self.count}', docks,
                                 monotonic())
        self.until(lambda: len(self.goals) == self.count)
        return self.goals[-1]

    def result(self):
        return self.maneuver.result(monotonic(), self.client.state().reading)

    def end(self, how=None, result=None):
        if how is not None:
            self.goals[-1].execute(lambda goal: getattr(goal, how)() or result)
        self.until(lambda: self.result() is not None)
        return self.result()


@pytest.mark.dds
@pytest.mark.real_time
def test_goals_velocities_results_and_cancellations_pass_over_dds():
    actions = pytest.importorskip('nav2_msgs.action',
                                  reason='nav2_msgs is not installed: it comes with Nav2')
    rig, result = Rig(actions), actions.DockRobot.Result
    try:
        goal = rig.start(True).request
        assert goal.use_dock_id and goal.dock_id == 'bay' and not goal.navigate_to_staging_pose
        velocity, twist = rig.nav2.create_publisher(Twist, 'cmd_vel_dock', 1), Twist()
        twist.linear.x = 0.1
        rig.until(lambda: velocity.publish(twist) or rig.client.state().motion.speed_mps == 0.1)
        rig.until(lambda: rig.client.state().motion == STANDSTILL)
        assert rig.end('succeed', result(success=True)) == LoadStatus.DONE

        assert isinstance(rig.start(False).request, actions.UndockRobot.Goal)
        assert rig.end('succeed', actions.UndockRobot.Result(success=True)) == LoadStatus.DONE

        rig.start(True)
        assert rig.end('abort', result(success=False, error_code=904)) == LoadStatus.FAILED
        assert rig.maneuver.failure == 'Nav2: the dock was not detected'

        handle = rig.start(True)
        rig.maneuver.cancel(monotonic())
        rig.until(lambda: handle.is_cancel_requested)
        assert rig.end('canceled', result(success=False)) == LoadStatus.CANCELLED

        rig.start(True)  # no result ever comes, as after a restart of the server
        rig.maneuver.cancel(monotonic())
        assert rig.end() == LoadStatus.IDLE
        assert len(rig.goals) == 5
    finally:
        rig.executor.shutdown()
        rig.context.shutdown()
