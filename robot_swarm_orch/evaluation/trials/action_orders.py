# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Submits orders as goals of the action `execute_order`, with rclpy's own ActionClient."""

from collections import deque
from functools import partial
from math import inf
import threading
import time
from typing import Any, Deque, Dict, Iterable, List, Set

from rclpy.action import ActionClient
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from robot_swarm_orch.action import ExecuteOrder
from robot_swarm_orch.domain.orders import Order, OrderState, OrderStatus
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.action.goal_wire import write_goal
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.qos import profile
from robot_swarm_orch.nodes.process.quiet_node import quiet_node

_PERIOD_S = 0.1
UNANSWERED_S = 3.0
"""A goal that no server has accepted is sent again after this long."""


class ActionOrders:
    """
    A client that resends a silent goal with the same order id, as it must if a server dies.

    `results` has the final status of each order whose goal has ended. `conflicts` names the orders
    whose goals ended differently, and must stay empty. ROS runs in a thread of its own.
    """

    def __init__(self, host: Node, site_id: str, silent_s: float = 60.0):
        """Join the context of `host`. silent_s: resend a goal without news for this long."""
        self._node = quiet_node(host, '_swarm_action_orders', '/')
        qos = profile(topics.EXECUTE_ORDER)
        self._client = ActionClient(
            self._node, ExecuteOrder, topics.EXECUTE_ORDER.name(site=site_id),
            goal_service_qos_profile=qos, result_service_qos_profile=qos,
            feedback_sub_qos_profile=qos)
        self._wire, self._silent_s = Wire(site_id), silent_s
        self._new: Deque[Order] = deque()
        self._news: Deque[OrderStatus] = deque()
        self._open: Dict[str, Order] = {}
        self._due_s: Dict[str, float] = {}
        self.results: Dict[str, OrderStatus] = {}
        self.conflicts: Set[str] = set()
        self._node.create_timer(_PERIOD_S, self._send_due)
        self._executor = SingleThreadedExecutor(context=host.context)
        self._executor.add_node(self._node)
        self._is_closing = False
        self._thread = threading.Thread(target=self._spin, name='action-orders', daemon=True)
        self._thread.start()

    def send(self, orders: Iterable[Order]) -> None:
        """Send a goal for each order that has no open one; an ended order reports again."""
        self._new.extend(orders)

    def take(self) -> List[OrderStatus]:
        """Return the feedback and results that have arrived since the last call."""
        return [self._news.popleft() for _ in range(len(self._news))]

    def close(self) -> None:
        """Stop following; the orders continue."""
        self._is_closing = True
        self._thread.join()
        self._executor.shutdown()
        self._client.destroy()
        self._node.destroy_node()

    def _spin(self) -> None:
        while not self._is_closing:
            self._executor.spin_once(timeout_sec=_PERIOD_S)

    def _send_due(self) -> None:
        while self._new:
            order = self._new.popleft()
            self._open.setdefault(order.order_id, order)
        now_s = time.monotonic()
        due = [order for name, order in self._open.items() if self._due_s.get(name, -inf) <= now_s]
        for order in due if due and self._client.server_is_ready() else ():
            self._due_s[order.order_id] = now_s + UNANSWERED_S
            self._client.send_goal_async(
                write_goal(self._wire, order), lambda msg: self._receive(msg.feedback.status)
            ).add_done_callback(partial(self._accepted, order.order_id))

    def _accepted(self, order_id: str, response: Any) -> None:
        if response.result().accepted:
            self._postpone(order_id)
            response.result().get_result_async().add_done_callback(self._ended)

    def _postpone(self, order_id: str) -> None:
        if order_id in self._open:
            self._due_s[order_id] = time.monotonic() + self._silent_s

    def _receive(self, msg: Any) -> None:
        self._postpone(msg.order_id)
        if msg.state != OrderState.UNKNOWN:
            self._news.append(self._wire.read_status(msg))

    def _ended(self, response: Any) -> None:
        msg = response.result().result.status
        if msg.state == OrderState.UNKNOWN:
            return  # a restarted server does not know the goal; it is sent again
        status = self._wire.read_status(msg)
        self._open.pop(status.order_id, None)
        self._due_s.pop(status.order_id, None)
        if self.results.setdefault(status.order_id, status).state != status.state:
            self.conflicts.add(status.order_id)
        self._news.append(status)
