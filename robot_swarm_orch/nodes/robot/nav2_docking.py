# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Docks and undocks by Nav2's docking server (actions `dock_robot` and `undock_robot`).

The server's velocities come on `cmd_vel_dock`, and reach the base only through the edge node.
"""

from importlib import import_module
from math import inf
from time import monotonic
from typing import Optional, Protocol, Sequence, Union

from action_msgs.msg import GoalStatus
from action_msgs.srv import CancelGoal
from geometry_msgs.msg import Twist, TwistStamped
from rclpy.action import ActionClient
from rclpy.node import Node
from rclpy.task import Future
from robot_swarm_orch.edge.ports import DockingServerState
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.nodes.messages.robot_wire import read_motion
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus, STANDSTILL

_ERRORS = {901: 'the dock is not in its database',
           902: "the dock's type is unknown: check its dock_plugins, and set nav2_dock_types",
           903: 'staging failed', 904: 'the dock was not detected', 905: 'the approach failed',
           906: 'charging did not start'}
# A goal without a result this long after it was cancelled was lost in a restart of the server [s].
_LOST_S = 3.0
# Asked to undock a robot that is not docked, the server aborts within this time, without an error
# code. Later, such an abort means that it was deactivated or preempted [s].
_DECLINES_S = 1.0


class _Answer(Protocol):
    status: int
    result: object


class Nav2Docking:
    """Presents one robot's docking server like a payload device."""

    def __init__(self, robot: str, node: Node, stamped: bool, watchdog_s: float,
                 dock_types: Sequence[str] = ()):
        """Open its endpoints in the robot's namespace; raises ConfigError without nav2_msgs."""
        try:
            actions = import_module('nav2_msgs.action')
            self._dock, self._undock = actions.DockRobot, actions.UndockRobot
        except (ImportError, AttributeError) as error:
            raise ConfigError('docking nav2 needs nav2_msgs of ROS 2 Jazzy or later: apt install '
                              f'ros-$ROS_DISTRO-nav2-msgs ({error})') from error
        prefix = '' if node.get_namespace() == f'/{robot}' else f'/{robot}/'
        self._dock_client = ActionClient(node, self._dock, prefix + 'dock_robot')
        self._undock_client = ActionClient(node, self._undock, prefix + 'undock_robot')
        self._cancellers = [node.create_client(CancelGoal, f'{prefix}{name}/_action/cancel_goal')
                            for name in ('dock_robot', 'undock_robot')]
        node.create_subscription(TwistStamped if stamped else Twist, prefix + 'cmd_vel_dock',
                                 self._on_velocity, 1)
        self._reading = LoadReading('', LoadStatus.IDLE, False)
        self._motion, self._motion_s, self._watchdog_s = STANDSTILL, -inf, watchdog_s
        self._cancelled_s = inf
        self._types = dict(entry.rsplit(':', 1) for entry in dock_types)
        self._declines_until_s = -inf

    def state(self) -> DockingServerState:
        """Return the newest action's state, and the server's velocity while that is fresh."""
        is_fresh = monotonic() - self._motion_s <= self._watchdog_s
        return DockingServerState(self._reading, self._motion if is_fresh else STANDSTILL)

    def request(self, request: LoadRequest) -> None:
        """Send a goal once, or cancel all goals: also those from before a restart."""
        if request.action == LoadAction.CANCEL:
            ready = [client for client in self._cancellers if client.service_is_ready()]
            for canceller in ready:
                canceller.call_async(CancelGoal.Request())
            self._cancelled_s = min(self._cancelled_s, monotonic())
            if self._reading.status == LoadStatus.RUNNING and (
                    not ready or monotonic() - self._cancelled_s >= _LOST_S):
                self._reading = LoadReading('', LoadStatus.IDLE, False)
            return
        docks, action_id = request.action == LoadAction.DOCK, request.action_id
        client = self._dock_client if docks else self._undock_client
        if action_id == self._reading.action_id or not client.server_is_ready():
            return
        dock_id = str(dict(request.parameters)['dock_id'])
        goal = (self._dock.Goal(use_dock_id=True, dock_id=dock_id, navigate_to_staging_pose=False)
                if docks else self._undock.Goal(dock_type=self._types.get(dock_id, '')))
        self._reading = LoadReading(action_id, LoadStatus.RUNNING, False)
        self._cancelled_s = inf
        self._declines_until_s = -inf if docks else monotonic() + _DECLINES_S
        client.send_goal_async(goal).add_done_callback(
            lambda future: self._on_response(action_id, future))

    def _on_velocity(self, msg: Union[Twist, TwistStamped]) -> None:
        try:
            self._motion, self._motion_s = read_motion(msg), monotonic()
        except WireError:
            self._motion = STANDSTILL

    def _on_response(self, action_id: str, future: Future) -> None:
        handle = future.result()
        if handle is None or not handle.accepted:
            self._end(action_id, LoadStatus.FAILED, 'Nav2 rejected the goal')
        else:
            handle.get_result_async().add_done_callback(
                lambda done: self._on_result(action_id, done.result()))

    def _on_result(self, action_id: str, answer: Optional[_Answer]) -> None:
        status = GoalStatus.STATUS_UNKNOWN if answer is None else answer.status
        result = None if answer is None else answer.result
        code = getattr(result, 'error_code', 0)
        if status == GoalStatus.STATUS_SUCCEEDED and getattr(result, 'success', False) or (
                status == GoalStatus.STATUS_ABORTED and not code
                and monotonic() <= self._declines_until_s):
            self._end(action_id, LoadStatus.DONE)
        elif status == GoalStatus.STATUS_CANCELED:
            self._end(action_id, LoadStatus.CANCELLED, 'Nav2 cancelled the goal')
        else:
            self._end(action_id, LoadStatus.FAILED, f'Nav2: {_ERRORS.get(code, f"error {code}")}')

    def _end(self, action_id: str, status: LoadStatus, reason: str = '') -> None:
        if action_id == self._reading.action_id:
            self._reading = LoadReading(action_id, status, False, reason=reason)
