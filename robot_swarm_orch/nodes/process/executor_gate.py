# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs a node's executor only when it has work.

One idle `spin_once` walks over every entity of the node in Python and costs about as much as a
Raft heartbeat. A node with a pulse needs its executor for little more than parameter and lifecycle
services and the health timer, and rcl can tell in microseconds whether any of those is ready.
"""

from typing import Any, List

from rclpy.executors import Executor
from rclpy.impl.implementation_singleton import rclpy_implementation as _rclpy
from rclpy.node import Node
from robot_swarm_orch.nodes.process.ends import POLLED

# Callbacks that are served in one call, so that a flood of them cannot hold up the pulse.
_CALLBACKS_MAX = 8


class ExecutorGate:
    """Serves the callbacks of a node whose main loop is a pulse."""

    def __init__(self, node: Node, executor: Executor):
        """Watch the entities of a node that `executor` serves."""
        self._node, self._executor = node, executor
        self._survey()

    def _survey(self) -> None:
        """Note the entities; any callback may have changed them."""
        node = self._node
        self._timers, self._services, self._subscriptions, self._clients = (
            _handles(entities) for entities in (
                node.timers, node.services, node.subscriptions, node.clients))
        self._has_waitables = any(one.callback_group is not POLLED for one in node.waitables
                                  if not hasattr(one, 'event_type'))
        self._wait_set = _rclpy.WaitSet(len(self._subscriptions), 0, len(self._timers),
                                        len(self._clients), len(self._services), 0,
                                        node.context.handle)

    def serve(self) -> None:
        """Run the callbacks that are ready."""
        # Without a timer nothing would make it look for new entities.
        is_due = self._has_waitables or not self._timers
        for _ in range(_CALLBACKS_MAX):
            if not (is_due or self._is_ready()):
                return
            is_due = False
            self._executor.spin_once(timeout_sec=0.0)
            self._survey()

    def _is_ready(self) -> bool:
        wait_set = self._wait_set
        wait_set.clear_entities()
        try:
            for add, handles in ((wait_set.add_timer, self._timers),
                                 (wait_set.add_service, self._services),
                                 (wait_set.add_subscription, self._subscriptions),
                                 (wait_set.add_client, self._clients)):
                for handle in handles:
                    add(handle)
        except (RuntimeError, _rclpy.InvalidHandle):  # one of them was destroyed since
            return True
        wait_set.wait(0)
        return any(map(wait_set.get_ready_entities,
                       ('timer', 'service', 'subscription', 'client')))


def _handles(entities: Any) -> List[Any]:
    return [entity.handle for entity in entities if entity.callback_group is not POLLED]
