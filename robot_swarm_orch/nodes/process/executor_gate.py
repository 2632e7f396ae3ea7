# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs a node's executor only when it has work.

One idle `spin_once` walks over every entity of the node in Python and costs about as much as a
Raft heartbeat. A node with a pulse needs its executor for little more than parameter and lifecycle
services and the health timer, and rcl can tell in microseconds whether any of those is ready.
"""

from math import inf
import time
from typing import Any, List

from rclpy.executors import Executor
from rclpy.node import Node
from robot_swarm_orch.nodes.process.polled_endpoints import POLLED
from robot_swarm_orch.nodes.process.rclpy_internals import Handle, Poller

# Callbacks that are served in one call, so that a flood of them cannot hold up the pulse.
_CALLBACKS_MAX = 8
# Services are looked at this often, and with each call of `serve` for a while after a request [s].
_IDLE_PERIOD_S, _BUSY_S = 0.2, 2.0


class ExecutorGate:
    """Serves the callbacks of a node whose main loop is a pulse."""

    def __init__(self, node: Node, executor: Executor):
        """Watch the entities of a node that `executor` serves."""
        self._node, self._executor = node, executor
        self._looked_s = self._called_s = -inf
        self._survey()

    def _survey(self) -> None:
        """Note the entities; any callback may have changed them."""
        node = self._node
        self._services, self._subscriptions, self._clients = map(
            _handles, (node.services, node.subscriptions, node.clients))
        self._has_waitables = any(one.callback_group is not POLLED for one in node.waitables
                                  if not hasattr(one, 'event_type'))
        self._poller = Poller(node.context, self._subscriptions, self._services, self._clients)

    def serve(self) -> None:
        """Run the callbacks that are ready."""
        # Without a timer nothing would make it look for new entities.
        is_due = self._has_waitables or not any(self._node.timers)
        for _ in range(_CALLBACKS_MAX):
            if not (is_due or any(timer.is_ready() for timer in self._node.timers)
                    or self._has_messages()):
                return
            is_due = False
            self._executor.spin_once(timeout_sec=0.0)
            self._survey()

    def _has_messages(self) -> bool:
        now_s = time.monotonic()
        if not (self._subscriptions or self._clients or now_s - self._called_s < _BUSY_S
                or now_s - self._looked_s >= _IDLE_PERIOD_S):
            return False
        self._looked_s = now_s
        if not self._poller.has_work():
            return False
        self._called_s = now_s
        return True


def _handles(entities: Any) -> List[Handle]:
    return [Handle(entity) for entity in entities if entity.callback_group is not POLLED]
