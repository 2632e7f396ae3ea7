# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The radio of a client's desk: its words to the fleet, and the fleet's to it, over DDS.

In a gateway two threads meet here and share nothing but a queue each way. What the desk wants said
is queued, and a bell wakes the ROS thread; what the ROS thread hears is handed to the event loop
in which the desk lives. Stops and their confirmations go first: the ROS thread looks for them
between all other work, and leaves the serialization of large batches to a thread of its own.
"""

import asyncio
from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Callable, Optional

from rclpy.serialization import serialize_message
from robot_swarm_orch.client.desk import Desk
from robot_swarm_orch.client.port import (
    GetGroup, GetLog, GetOrder, GetReport, GroupPage, ListOrders, LoadsPage, LogPage, OrderPage,
    OrdersPage)
from robot_swarm_orch.client.simulation import is_paused
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.domain.orders import OrderSearch
from robot_swarm_orch.domain.report_fields import FIGURES, Report, Row
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import Lookout
from robot_swarm_orch.nodes.client.report_feed import ReportFeed
from robot_swarm_orch.nodes.client.stall_listener import StallListener
from robot_swarm_orch.nodes.client.wait_reasons import Explainer, StallExplainer
from robot_swarm_orch.nodes.messages.simulation_wire import write_control
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.stop_topics import StopStates
from robot_swarm_orch.nodes.process.wait_set import WaitSet, Wakeup
from robot_swarm_orch.simtime.state import Control
from robot_swarm_orch.util.precedence import PRECEDENCE

# Words that nobody could say are given up: what waits here is said again anyway.
QUEUE_MAX = 20_000
CALLS_KEPT = 10_000
# The ROS thread converts this many orders, legs and places, or news of this many orders, before it
# looks for stops again. Either takes a few milliseconds.
_PARTS_AT_ONCE, _NEWS_AT_ONCE = 100, 20


def read_report(response) -> Report:
    """Return the answer to a GetReport; sums that a leader of another release lacks are 0."""
    places, width = {name: at for at, name in enumerate(response.figures)}, len(response.figures)
    return Report(tuple(
        Row(span, name, [int(response.sums[number * width + places[figure]])
                         if figure in places else 0 for figure in FIGURES])
        for number, (span, name) in enumerate(zip(response.spans, response.names))),
        response.oldest, response.newest, response.reason)


class Radio:
    """A `desk.Radio` over DDS; what begins with `turn` belongs to the ROS thread."""

    def __init__(self, node, context, endpoints: Endpoints, wire: Wire,
                 now_ns: Callable[[], int], site=None, wants_news: bool = False,
                 clock: Optional[SteadyClock] = None, standby: bool = False):
        """
        Open topics and services on a node that no executor serves.

        site: names places. wants_news: what becomes of orders is told with what they ask for.
        clock: the fleet's, polled by the caller. standby: see `ReportFeed`.
        """
        self._clock = clock or SteadyClock(now_ns)
        self._node, self._endpoints, self._wire, self._now_ns = node, endpoints, wire, now_ns
        self._orders_out = endpoints.outlet(node, topics.ORDER)
        self._batches_out = endpoints.outlet(node, topics.ORDERS)
        self._stop_out = {'': endpoints.outlet(node, topics.EMERGENCY_STOP)}
        self._stop_states = StopStates(node, endpoints, wire)
        self._statuses_in = endpoints.inbox(node, topics.TASK_STATUS)
        self._news_in = endpoints.inbox(node, topics.ORDER_NEWS) if wants_news else None
        self._views_in = endpoints.inbox(node, topics.FLEET_STATUS)
        self._leases_in = endpoints.inbox(node, topics.LEASE)
        (self._operate, self._get_order, self._list_orders, self._get_log) = released = tuple(
            endpoints.caller(node, topic) for topic in (
                topics.OPERATE, topics.GET_ORDER, topics.LIST_ORDERS, topics.GET_LOG))
        self._get_group, self._get_report, self._find_orders, self._find_loads = added = tuple(
            endpoints.caller(node, topic) for topic in (
                topics.GET_GROUP, topics.GET_REPORT, topics.FIND_ORDERS, topics.FIND_LOADS))
        self._released = released  # which coordinators of whatever release serve
        callers = released + added
        self._readers = {self._operate: self._read_act, self._get_order: self._read_order,
                         self._list_orders: self._read_orders, self._get_log: self._read_log,
                         self._get_group: self._read_group, self._find_orders: self._read_found,
                         self._find_loads: self._read_loads,
                         self._get_report: read_report}
        self._calls = {caller: {} for caller in callers}  # rcl's number -> the desk's
        self._reports = ReportFeed(node, endpoints, wire, self._clock, standby)
        self._control_out = None
        self._lease_from = self._view_from = None  # (group, term, leader) of the newest of each
        self._stalls = StallExplainer(lambda: StallListener(node, wire.site_id))
        self._explainer = Explainer(
            lambda: Lookout(node, wire.site_id, site, guard=endpoints.guard, clock=self._clock))
        self._queue, self._bell, self._is_rung = deque(), Wakeup(context), False
        self._stops = deque(maxlen=QUEUE_MAX)
        self._serializer = ThreadPoolExecutor(1, 'batch-serializer', PRECEDENCE.mark_bulk_thread)
        self._desk: Optional[Desk] = None
        self._loop: Optional[asyncio.AbstractEventLoop] = None
        self.active = False
        self.ears = WaitSet(context, (
            self._statuses_in, self._views_in, *self._stop_states.inboxes,
            *(self._news_in,) * wants_news), callers=callers, bell=self._bell)

    # -- the desk's thread ----------------------------------------------------------------------

    def attach(self, desk: Desk, loop) -> None:
        """Hand what is heard to a desk in an event loop, from now on."""
        self._desk, self._loop = desk, loop

    def send_order(self, order) -> None:
        """Say an order once."""
        self._put(self._say_order, order)

    def send_orders(self, orders, all_or_none) -> None:
        """Say many orders once, in one message."""
        if sum(1 + len(order.legs) + len(order.places) for order in orders) <= _PARTS_AT_ONCE:
            self._put(self._say_orders, orders, all_or_none)
            return
        self._serializer.submit(
            lambda: serialize_message(self._wire.write_batch(orders, all_or_none))
        ).add_done_callback(lambda data: self._put(self._publish_batch, data))

    def call(self, number, question) -> None:
        """Call the leader."""
        self._put(self._say_call, number, question)

    def send_stop(self, act, robot) -> None:
        """Publish a stop or release once, ahead of all that is queued."""
        self._stops.append((act, robot))
        self._put(lambda: None)

    def send_control(self, control: Control) -> None:
        """Publish a command to the simulator once."""
        self._put(self._publish_control, control)

    def want_reports(self, wanted) -> None:
        """Begin or end to hear robots' reports."""
        self._reports.is_wanted = wanted
        self._put(lambda: None)

    def explain(self, number, robot, order_id) -> None:
        """Find out why something does not get on."""
        if robot or order_id:
            self._put(self._explainer.ask, number, robot, order_id, self._clock.timeout_s())
        else:
            self._put(self._stalls.ask, number, self._clock.timeout_s())

    def _put(self, say, *what):
        if len(self._queue) < QUEUE_MAX:
            self._queue.append((say, what))
        if not self._is_rung:
            self._is_rung = True
            self._bell.ring()

    # -- the ROS thread -------------------------------------------------------------------------

    def turn(self, now_s: float) -> None:
        """Say what is queued, and hear what has come."""
        self._is_rung = False
        self._wire.set_time(self._now_ns())
        for _ in range(len(self._queue)):
            say, what = self._queue.popleft()
            self._exchange_stops()
            if self.active:
                say(*what)
        hear = self._wire.hear
        self._exchange_stops()
        self._hand('hear_statuses', self._read_all(self._wire.read_status_bytes,
                                                   self._statuses_in.all_raw()))
        for news in self._news_in.all() if self._news_in else ():
            self._receive_news(news)
        self._receive_leader()
        for caller, read in self._readers.items():
            for number, response in caller.answers():
                asked = self._calls[caller].pop(number, None)
                answer = None if asked is None else hear(read, response)
                if answer is not None:
                    self._hand('hear_answer', asked, answer)

    def _receive_news(self, news) -> None:
        for first in range(0, len(news.orders), _NEWS_AT_ONCE):
            self._exchange_stops()
            some = slice(first, first + _NEWS_AT_ONCE)
            self._hand('hear_news', list(self._wire.read_told(news.orders[some],
                                                              news.facts[some])))

    def _receive_leader(self) -> None:
        """Pass views on, and decode leases only until one confirms the sender of the views."""
        views = self._read_all(self._wire.read_view, self._views_in.all())
        senders = [(view.group_id, view.term, view.leader_id) for view in views]
        self._view_from = senders[-1] if senders else self._view_from
        if self._lease_from and {self._view_from, *senders} == {self._lease_from}:
            self._leases_in.discard()
        else:
            for lease in self._read_all(self._wire.read_lease, self._leases_in.all()):
                self._lease_from = lease.group_id, lease.term, lease.leader_id
                self._hand('hear_lease', lease)
        for view in views:
            self._hand('hear_view', view)
        if self._lease_from is None and is_paused(self._clock.simulation):
            self._hand('hear_pause')

    def turn_reports(self, now_s: float) -> None:
        """Hear robots' reports while somebody wants them."""
        self._hand('hear_reports', self._reports.take(now_s))

    def turn_questions(self, now_s: float) -> None:
        """Find answers to questions why."""
        for number, answer in self._explainer.turn(now_s) + self._stalls.turn(now_s):
            self._hand('hear_answer', number, answer.to_plain())

    @property
    def is_idle(self) -> bool:
        """Return whether nobody waits for robot reports or for an explanation."""
        return not self._reports.is_wanted and self._explainer.is_idle and self._stalls.is_idle

    @property
    def is_met(self) -> bool:
        """Return whether a coordinator was found that answers calls, of whatever release."""
        return all(caller.is_met for caller in self._released)

    def listeners(self, robot: str) -> int:
        """Return how many hear an act on the emergency stop of a robot, or of all ('')."""
        outlet = self._stop_out.get(robot)
        return 0 if outlet is None else outlet.listeners

    def close(self) -> None:
        """Close what was opened for a while."""
        self._serializer.shutdown(cancel_futures=True)
        self._explainer.close()
        self._stalls.close()

    def _hand(self, name, *what):
        """Hand something to the desk, in its own thread; nobody is there to take it at the end."""
        if self._desk is None or what == ([],):
            return
        try:
            self._loop.call_soon_threadsafe(getattr(self._desk, name), *what)
        except RuntimeError:
            self._desk = None  # the loop is closed: the gateway is about to end

    def _say_order(self, order):
        if order.terms:
            self._say_orders((order,), False)
        else:
            self._orders_out.send(self._wire.order_to_send(order))

    def _say_orders(self, orders, all_or_none):
        self._batches_out.send(self._wire.write_batch(orders, all_or_none))

    def _publish_batch(self, data: 'Future[bytes]') -> None:
        self._batches_out.send(data.result())

    def _exchange_stops(self) -> None:
        """Publish the queued stops, and pass on the states that confirm them."""
        while self._stops:
            act, robot = self._stops.popleft()
            if self.active:
                self._say_stop(act, robot)
        self._hand('hear_stop_states', self._stop_states.receive())

    def _say_stop(self, act, robot):
        if robot not in self._stop_out:
            self._stop_out[robot] = self._endpoints.outlet(
                self._node, topics.ROBOT_STOP.of_a_robot, robot=robot)
        self._stop_out[robot].send(self._wire.write_stop(act))

    def _publish_control(self, control: Control) -> None:
        if self._control_out is None:
            self._control_out = self._endpoints.outlet(self._node, topics.SIMULATION_CONTROL)
        self._control_out.send(write_control(control))

    def _say_call(self, number, question):
        if isinstance(question, GetOrder):
            caller, request = self._get_order, topics.GET_ORDER.message.Request(
                order_id=question.order_id)
        elif isinstance(question, ListOrders):
            caller, request = self._list_orders, topics.LIST_ORDERS.message.Request(
                states=[int(state) for state in question.states], robot_id=question.robot,
                client=question.client, after=question.after, limit=question.limit)
        elif isinstance(question, GetGroup):
            caller, request = self._get_group, topics.GET_GROUP.message.Request(
                group=question.group, order_id=question.order_id, limit=1)
        elif isinstance(question, OrderSearch):
            caller, request = self._find_orders, self._wire.write_order_search(question)
        elif isinstance(question, LoadSearch):
            caller, request = self._find_loads, self._wire.write_load_search(question)
        elif isinstance(question, GetLog):
            caller, request = self._get_log, topics.GET_LOG.message.Request(
                after=question.after, limit=question.limit, order_id=question.order_id,
                robot_id=question.robot)
        elif isinstance(question, GetReport):
            caller, request = self._get_report, topics.GET_REPORT.message.Request(
                bounds=question.bounds, by=question.group)
        else:
            caller, request = self._operate, self._wire.write_operation(question)
        calls = self._calls[caller]
        if len(calls) >= CALLS_KEPT:
            calls.pop(next(iter(calls)))
        calls[caller.call(request)] = number

    # -- answers --------------------------------------------------------------------------------

    def _read_all(self, read, messages) -> list:
        """Return what messages say, without those that are refused."""
        said = (self._wire.hear(read, msg) for msg in messages)
        return [one for one in said if one is not None]

    @staticmethod
    def _read_act(response):
        return response.done, response.reason

    def _read_order(self, response):
        if not response.found:
            return OrderPage()
        try:
            order = self._wire.read_order(response.order)
        except WireError:
            order = None  # it ended long ago, and only its status is known
        return OrderPage(order, self._wire.read_status(response.status), tuple(
            self._wire.read_order_event(event) for event in response.history))

    def _read_orders(self, response):
        return OrdersPage(tuple(self._read_all(self._wire.read_status, response.orders)),
                          response.next, response.live)

    def _read_group(self, response):
        if not response.found:
            return GroupPage()
        terms = self._wire.read_terms(response.terms)
        return GroupPage(terms['group'], tuple(response.counts), terms)

    def _read_found(self, response):
        return OrdersPage(self._wire.read_told(response.orders, response.facts), response.next,
                          response.live)

    def _read_loads(self, response):
        loads, history = (tuple(self._read_all(self._wire.read_load, found))
                          for found in (response.loads, response.history))
        return LoadsPage(loads, response.next, history, tuple(response.near),
                         self._wire.read_held(response))

    def _read_log(self, response):
        return LogPage(tuple(self._read_all(self._wire.read_log_line, response.lines)),
                       response.next, response.oldest)
