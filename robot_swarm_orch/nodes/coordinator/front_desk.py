# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The two services of a coordinator: hand an order in, and an operator's act.

Every coordinator has them, and a call reaches all; only the leader answers, once the order or the
act is committed. So a call waits in a table here. When leadership is lost, or nothing was
committed in time, the answer says so: a client calls again with the same order_id, which does no
harm.
"""

from contextlib import suppress

from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.operator_commands import SiteChange
from robot_swarm_orch.msg import TaskOrder, TaskStatus
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import told
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import Operate, SubmitOrder
from robot_swarm_orch.types import OrderState

PATIENCE_S = 5.0
# Checking a site file can take long, so the client's own time-out should be the one that counts.
ACT_PATIENCE_S = 600.0
WAITING_MAX = 10_000
# Gateways of release 0.1 recognize this reason by its prefix, `not decided here`.
AGAIN = coded(Refusal.UNDECIDED, 'not decided here: a leader election is in progress; retry')
SLOW = coded(Refusal.UNDECIDED, 'not decided here: the leader is still working on it, so it may '
             'yet take effect')


class FrontDesk:
    """Takes calls in, hands them to the replica, and answers them after commit."""

    def __init__(self, replica, wire: Wire, orders: CallInbox, acts: CallInbox):
        """Serve the two services for a replica."""
        self._replica = replica
        self._wire = wire
        self._orders, self._acts = orders, acts
        self._waiting_orders = {}  # order id -> [(ticket, until_s)]
        self._waiting_acts = {}    # request number -> (act, tickets, since_s)
        self._number = 0

    def serve(self, now_s: float, orders_at_once: int) -> None:
        """Take new calls in, so many orders at most; followers leave them be."""
        orders, acts = self._orders.requests(orders_at_once), self._acts.requests()
        if self._replica.leads:
            contained = self._replica.containment.call
            for ticket, request in orders:
                contained('order intake', None, self._submit, now_s, ticket, request)
            for ticket, request in acts:
                contained('an operator command', None, self._operate, now_s, ticket, request)
        if self._waiting_orders or self._waiting_acts:
            self._give_up(now_s)

    def _submit(self, now_s, ticket, request):
        order = self._wire.hear(self._wire.read_order, request.order)
        if order is None:
            self._refuse(ticket, self.why_malformed(request.order))
        elif len(self._waiting_orders) >= WAITING_MAX:
            self._refuse(ticket, self._refusal(request.order, coded(
                Refusal.QUEUE_FULL, 'too many calls are pending; retry later')))
        else:
            self._waiting_orders.setdefault(order.order_id, []).append(
                (ticket, now_s + PATIENCE_S))
            self._replica.submit(now_s, order)

    def _refuse(self, ticket, status):
        """Answer that an order was not accepted."""
        self._orders.answer(ticket, SubmitOrder.Response(accepted=False, status=status))

    def why_malformed(self, order: TaskOrder) -> TaskStatus:
        """Return the status of an order that the wire has just refused, with its reason."""
        return self._refusal(order, self._malformed())

    def _malformed(self):
        return coded(Refusal.MALFORMED, f'malformed: {self._wire.refused}')

    def _refusal(self, order, reason):
        return TaskStatus(
            site_id=self._wire.site_id, order_id=order.order_id, trace_id=order.trace_id,
            state=TaskStatus.STATE_REFUSED, reason=told(reason))

    def _operate(self, now_s, ticket, request):
        act = self._wire.hear(self._wire.read_operation, request)
        if act is None:
            self._acts.answer(ticket, Operate.Response(
                done=False, reason=self._malformed()))
            return
        for other, tickets, _ in self._waiting_acts.values() if type(act) is SiteChange else ():
            if other == act:  # a client repeats its call while the file is being checked
                tickets.append(ticket)
                return
        self._number += 1
        self._waiting_acts[self._number] = (act, [ticket], now_s)
        self._replica.operate(now_s, act, self._number)

    def answer(self, statuses, answers) -> None:
        """Answer the calls that are decided by these order statuses and answers to acts."""
        for status in statuses:
            for ticket, _ in self._waiting_orders.pop(status.order_id, ()):
                self._orders.answer(ticket, SubmitOrder.Response(
                    accepted=status.state not in (OrderState.REFUSED, OrderState.UNKNOWN),
                    status=self._wire.write_status(status)))
        for number, done, reason in answers:
            self._answer_act(number, done, reason)

    def _answer_act(self, number, done, reason):
        for ticket in self._waiting_acts.pop(number, (None, (), 0.0))[1]:
            self._acts.answer(ticket, Operate.Response(done=done, reason=reason))

    def _answer_undecided(self, order_id: str, reason: str) -> None:
        for ticket, _ in self._waiting_orders.pop(order_id):
            self._orders.answer(ticket, SubmitOrder.Response(accepted=False, status=TaskStatus(
                site_id=self._wire.site_id, order_id=order_id, state=TaskStatus.STATE_UNKNOWN,
                reason=reason)))

    def abandon(self) -> None:
        """Answer all waiting calls as undecided, because this coordinator stops."""
        with suppress(RuntimeError):  # ROS may be shut down already
            for order_id in list(self._waiting_orders):
                self._answer_undecided(order_id, AGAIN)
            for number in list(self._waiting_acts):
                self._answer_act(number, False, AGAIN)

    def _give_up(self, now_s):
        """Answer the calls that waited too long, or all when leadership was lost."""
        lost = not self._replica.leads
        for order_id, calls in list(self._waiting_orders.items()):
            if lost or calls[0][1] < now_s:
                self._answer_undecided(order_id, AGAIN if lost else SLOW)
        for number, (_, _, since_s) in list(self._waiting_acts.items()):
            # The replica itself answers the acts of a lead that it lost.
            if now_s - since_s > (PATIENCE_S if lost else ACT_PATIENCE_S):
                self._answer_act(number, False, AGAIN if lost else SLOW)
