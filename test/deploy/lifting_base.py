# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A mock base with a lift, which keeps the truth about itself in a file: `lifting_base.py FILE`.

The file is the physical world, so it outlives a power cut: the pose, whether a load is on board,
and every pick and drop that took place. The lift itself remembers no action across a restart. It
finishes no drop while a file with the suffix `.hold` lies beside that one.
"""

from dataclasses import astuple
import json
from pathlib import Path
import sys
import time

import rclpy
from rclpy.qos import DurabilityPolicy, QoSProfile
from robot_swarm_orch.msg import LoadCommand, LoadState

sys.path.append(str(Path(__file__).resolve().parents[2] / 'examples'))
from nav2_shaped_robot import Base, Nav2ShapedRobot, Place  # noqa: E402, I100

STEP_S, LIFT_S = 0.05, 1.0
HALT_S = 3.0  # a longer standstill is no part of driving or lifting
_ACTIONS = {LoadCommand.ACTION_PICK: 'pick', LoadCommand.ACTION_DROP: 'drop'}


class LiftingBase(Nav2ShapedRobot):
    """Steps on the steady clock, and stamps with the wall clock, as drivers do."""

    def __init__(self, path):
        super().__init__()
        self._path, self._truth = path, json.loads(path.read_text())
        self._base = Base(Place(*self._truth['pose']), 0.25)
        self._active_s = -HALT_S
        self._state, self._lifting, self._told_s = LoadState(), None, 0.0
        self._state_out = self.create_publisher(LoadState, 'load_state', QoSProfile(
            depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL))
        self.create_subscription(LoadCommand, 'load_command', self._begin, 4)

    def _now_s(self):
        return time.monotonic()

    def _begin(self, command):
        if command.action in _ACTIONS and command.action_id != self._state.action_id:
            self._state = LoadState(robot_id=command.robot_id, action_id=command.action_id,
                                    status=LoadState.STATUS_RUNNING)
            self._lifting, self._told_s = (command, self._now_s() + LIFT_S), 0.0

    def _lift(self, now_s):
        """End an action that is due, and report the state when it changes and once a second."""
        if self._lifting is not None and now_s >= self._lifting[1] and not (
                self._truth['carrying'] and self._path.with_suffix('.hold').exists()):
            action, truth = _ACTIONS[self._lifting[0].action], self._truth
            truth['lifts'].append([self._lifting[0].order_id, action, *truth['pose'][:2], now_s])
            truth['carrying'] = action == 'pick'
            self._save()
            self._state.status, self._lifting, self._told_s = LoadState.STATUS_DONE, None, 0.0
        if now_s - self._told_s >= 1.0:
            self._state.robot_id = self.get_namespace().strip('/')
            self._state.header.stamp = self.get_clock().now().to_msg()
            self._state.carrying, self._state.load_mass = self._truth['carrying'], float('nan')
            self._state_out.publish(self._state)
            self._told_s = now_s

    def _save(self):
        self._path.with_suffix('.new').write_text(json.dumps(self._truth))
        self._path.with_suffix('.new').replace(self._path)

    def _receive(self):
        """Take all messages without an executor, whose waits end by the wall clock."""
        for subscription in self.subscriptions:
            while taken := subscription.handle.take_message(subscription.msg_type, False):
                subscription.callback(taken[0])
        for service in self.services:
            request, header = service.handle.service_take_request(service.srv_type.Request)
            if request is not None:
                service.send_response(service.callback(request, service.srv_type.Response()),
                                      header)

    def run(self):
        """Step for ever."""
        while True:
            time.sleep(STEP_S)
            self._receive()
            now_s, stamp = self._now_s(), self.get_clock().now().to_msg()
            self._base.step(now_s, min(now_s - self._stepped_s, 0.25))
            self._stepped_s, self._steps = now_s, self._steps + 1
            if self._base.speed or self._base.rate or self._lifting:
                if now_s - self._active_s > HALT_S:
                    self._truth['starts_s'].append(now_s)
                self._active_s, self._truth['pose'] = now_s, astuple(self._base.true)
                self._save()
            self._lift(now_s)
            self._tell_odometry(stamp)
            if self._steps % 2 == 0:
                self._tell_scan(stamp)
                if estimate := self._localiser.estimate(self._base.true):
                    self._tell_pose(stamp, estimate)


if __name__ == '__main__':
    rclpy.init()
    LiftingBase(Path(sys.argv[1])).run()
