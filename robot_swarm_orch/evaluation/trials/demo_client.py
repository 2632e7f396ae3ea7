# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ROS side of `swarm demo`: hands orders in and hears what the fleet says.

It shares the cores with the fleet that it measures, so it costs little: everything is polled, no
executor runs, and reports are read by a glance at their bytes.
"""

from contextlib import suppress
from math import inf
import time
from typing import Any, Dict, Iterator, Sequence, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.trials.action_orders import ActionOrders
from robot_swarm_orch.evaluation.trials.late_words import LateWords
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.messages.packed.report_glance import glance
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.nodes.process.clock import FollowerClock, SteadyClock
from robot_swarm_orch.nodes.process.frames import Frames
from robot_swarm_orch.types import Order
from robot_swarm_orch.util.metrics import Metrics

LOOK_EVERY_S = 0.2  # leases, reports and statuses bear their own times
REPORTS_EVERY_S = 0.05  # their queue holds a fleet's reports of a longer time
SLACK_S = 0.2  # simulation time waits for the checkers when they lag by this much


def _is_for_action(order: Order) -> bool:
    """Return whether the storm submits an order as an action goal: a fifth of them."""
    return not order.terms and order.order_id.endswith(('3', '8'))


def metrics_in(*messages: Any) -> Iterator[Tuple[str, Dict[str, str], Metrics]]:
    """Yield name, values and metrics of each status in diagnostics that has valid metrics."""
    for status in (status for msg in messages for status in msg.status):
        values = {pair.key: pair.value for pair in status.values}
        if 'metrics' in values:
            with suppress(WireError):
                yield status.name.lstrip('/'), values, Metrics.from_json(values['metrics'])


class DemoClient:
    """A node that feeds an `Observation` and an `OrderDesk`, used from one thread."""

    def __init__(self, site_id: str, node_count: int, observation: Observation,
                 desk: OrderDesk, repeats: Sequence[str] = (), simulation_time: bool = False,
                 frame_groups: Sequence[str] = ()):
        """
        Join ROS; signals stay with the caller.

        `repeats`: the coordinators whose words may be said again, by `late_words`; () opens none.
        The other two are as the nodes' parameters.
        """
        self._observation, self._desk = observation, desk
        self._fleet = fleet = Connection(
            Wire(site_id, node_count), 'swarm_demo', make_clock=lambda *parts: (
                FollowerClock(*parts, '/swarm_demo') if simulation_time else SteadyClock()))
        self._wire, self._node, self._endpoints = fleet.wire, fleet.node, fleet.endpoints
        self.clock = fleet.clock
        is_storm = desk is not None and desk.workflows is not None
        # Action goals cannot be signed.
        self._goals = ActionOrders(self._node, site_id) if is_storm and not fleet.guard else None
        self._has_time = not simulation_time
        if frame_groups:
            self._endpoints.frames = Frames(self._endpoints, self._node, self._wire, frame_groups)
        self._orders = self._endpoints.outlet(self._node, topics.ORDER)
        self._batches = self._endpoints.outlet(self._node, topics.ORDERS)
        self._operate = is_storm and self._endpoints.caller(self._node, topics.OPERATE)
        (self._leases, self._views, self._statuses, self._diagnostics, self._reports,
         self._sites) = (self._endpoints.inbox(self._node, topic) for topic in (
             topics.LEASE, topics.FLEET_STATUS, topics.TASK_STATUS, topics.DIAGNOSTICS,
             topics.ROBOT_REPORT, topics.SITE))
        self._reports_due_s = 0.0
        self._joined_ns = None  # the fleet's time when this client first knew it
        self.late_words = LateWords(
            self._node, self._endpoints, observation.robots, repeats,
            self.clock.now_s) if repeats else None

    @property
    def has_time(self) -> bool:
        """Return whether `clock` tells the fleet's time yet."""
        self._has_time = self._has_time or self.clock.simulation is not None
        return self._has_time

    def poll(self, for_s: float) -> None:
        """Hear what comes within a time; no longer in real time either."""
        clock = self.clock
        until_s, real_until_s = clock.now_s() + for_s, time.monotonic() + for_s
        while True:
            due_s = min(until_s, clock.now_s() + LOOK_EVERY_S)
            if clock.simulation is not None:
                clock.acknowledge(due_s + SLACK_S, clock.run)
            clock.wait(due_s)
            self._look(clock.now_s())
            if clock.now_s() >= until_s or time.monotonic() >= real_until_s:
                return

    def send(self, orders: Sequence[Order]) -> None:
        """Hand orders in, and send the confirmations that are due."""
        self._wire.set_time(self.clock.ros_ns())
        if self._operate and self._desk.workflows:
            list(self._operate.answers())  # the statuses tell what came of them
            for act in self._desk.workflows.due(self.clock.now_s()):
                self._operate.call(self._wire.write_operation(act))
        if self._goals is not None:
            self._goals.send(filter(_is_for_action, orders))
            # An open goal is not sent again, so the topic carries retries and the final audit.
            orders = [order for order in orders if not _is_for_action(order)
                      or order.order_id in self._desk.accepted]
        tied = tuple(order for order in orders if order.terms)
        if tied:
            self._batches.send(self._wire.write_batch(tied))
        for order in orders:
            if not order.terms:
                self._orders.send(self._wire.write_order(order))

    def close(self) -> None:
        """Leave ROS."""
        self.clock.acknowledge(inf)
        if self._goals is not None:
            self._goals.close()
        self._fleet.close()

    def hear_sent(self, sent_s: float, status) -> None:
        """Take an order's state in with when the leader sent it; a subclass may want to."""

    def _look(self, now_s: float) -> None:
        """Take in all that has come."""
        if not self.has_time:
            return
        if self._joined_ns is None:
            self._joined_ns = self.clock.ros_ns()
        wire, observation = self._wire, self._observation
        for msg in wire.lease_messages(self._leases):
            lease = wire.hear(wire.read_lease, msg)
            if lease is not None and self._is_of_this_run(msg.header.stamp):
                observation.hear_lease(self._sent_s(seconds_of(msg.header.stamp), now_s), lease)
        if now_s < self._reports_due_s:
            return
        self._reports_due_s = now_s + 0.9 * REPORTS_EVERY_S
        if self._endpoints.frames is not None:
            self._endpoints.frames.receive()
        if self.late_words is not None:
            self.late_words.turn(now_s)
        for msg in self._views.all():
            view = wire.hear(wire.read_view, msg)
            if view is not None and self._is_of_this_run(msg.header.stamp):
                observation.hear_view(now_s, view)
        for msg in self._statuses.all():
            status = wire.hear(wire.read_status, msg)
            if status is not None:
                self._desk.hear(now_s, status)
                self.hear_sent(self._sent_s(seconds_of(msg.header.stamp), now_s), status)
        if self._goals is not None and self._desk.workflows is not None:
            for status in self._goals.take():
                self._desk.hear(now_s, status)
            self._desk.workflows.action_results = len(self._goals.results)
        for word in wire.hear_all(wire.read_site, self._sites.all()):
            observation.hear_site(word)
        for data in self._reports.all_raw():
            try:
                stamp_s, report = glance(data)
            except WireError:
                continue
            observation.hear_report(self._sent_s(stamp_s, now_s), stamp_s, report)
        for msg in self._diagnostics.all():
            self._read_diagnostics(now_s, msg)

    def _is_of_this_run(self, stamp) -> bool:
        """
        Return False for a message that may have been sent before a reset of the simulation.

        A reset makes a new client, and terms start again. The old leader's last status is latched,
        and would look like a second leader of its term.
        """
        return not self.clock.run or stamp.sec * 1_000_000_000 + stamp.nanosec > self._joined_ns

    def _sent_s(self, stamp_s: float, now_s: float) -> float:
        """Return when a message was sent [s, as `now_s`]; never later than it was heard."""
        age_s = 1e-9 * self.clock.ros_ns() - stamp_s
        return min(now_s, self.clock.now_s() - age_s)

    def _read_diagnostics(self, now_s: float, msg) -> None:
        for process, _, metrics in metrics_in(msg):
            self._observation.hear_metrics(now_s, process, metrics)
