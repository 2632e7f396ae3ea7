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
from functools import partial
from typing import Callable, Optional

from rclpy.serialization import serialize_message
from robot_swarm_orch.domain.simtime.state import Control
from robot_swarm_orch.domain.stops.sent_stops import SentStops
from robot_swarm_orch.network.client.desk import Desk
from robot_swarm_orch.network.client.simulation import is_paused
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import Lookout
from robot_swarm_orch.nodes.client.queries import COMMAND, QUERIES, read_report  # noqa: F401
from robot_swarm_orch.nodes.client.report_feed import ReportFeed
from robot_swarm_orch.nodes.client.stall_listener import StallListener
from robot_swarm_orch.nodes.client.wait_reasons import Explainer, StallExplainer
from robot_swarm_orch.nodes.messages.simulation_wire import write_control
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.rclpy_internals import Wakeup
from robot_swarm_orch.nodes.process.stop_topics import StopStates
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.util.bounded_dict import BoundedDict
from robot_swarm_orch.util.precedence import PRECEDENCE

# Words that nobody could say are given up: what waits here is said again anyway.
QUEUE_MAX = 20_000
CALLS_KEPT = 10_000
# The ROS thread converts this many orders, legs and places, or news of this many orders, before it
# looks for stops again. Either takes a few milliseconds.
_PARTS_AT_ONCE, _NEWS_AT_ONCE = 100, 20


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
        self.sent_stops = SentStops()
        self._stop_states = StopStates(node, endpoints, wire)
        self._statuses_in = endpoints.inbox(node, topics.TASK_STATUS)
        self._news_in = endpoints.inbox(node, topics.ORDER_NEWS) if wants_news else None
        self._views_in = endpoints.inbox(node, topics.FLEET_STATUS)
        self._leases_in = endpoints.inbox(node, topics.LEASE)
        # For each service its client, and the desk's number of each call by rcl's.
        self._services = {query: (endpoints.caller(node, query.topic), BoundedDict(CALLS_KEPT))
                          for query in (COMMAND, *QUERIES.values())}
        callers = [caller for caller, _ in self._services.values()]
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

    def open_port(self, loop, config, **options) -> Desk:
        """Return the desk in `loop` that gets what is received; `options` are a desk's."""
        clock = self._clock
        desk = Desk(self, config, clock.now_s, **{
            'fleet_clock': lambda: 1e-9 * clock.ros_ns(), 'timeout_clock': clock.timeout_s,
            'simulation': lambda: clock.simulation, **options})
        self._desk, self._loop = desk, loop
        return desk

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
        self._reports.want(wanted)
        self._put(lambda: None)

    def explain(self, number, robot, order_id) -> None:
        """Find out why something does not get on."""
        explainer = self._explainer if robot or order_id else self._stalls
        self._put(explainer.ask, number, robot, order_id, self._clock.timeout_s())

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
        wire = self._wire
        self._exchange_stops()
        self._hand('hear_statuses',
                   wire.hear_all(wire.read_status_bytes, self._statuses_in.all_raw()))
        for news in self._news_in.all() if self._news_in else ():
            self._receive_news(news)
        self._receive_leader()
        for query, (caller, calls) in self._services.items():
            # A second answer to a call must be taken too, or it ends every wait.
            for number, response in caller.answers() if calls or self.ears.is_answered else ():
                asked = calls.pop(number, None)
                answer = None if asked is None else wire.hear(partial(query.read, wire), response)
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
        views = self._wire.hear_all(self._wire.read_view, self._views_in.all())
        senders = [(view.group_id, view.term, view.leader_id) for view in views]
        self._view_from = senders[-1] if senders else self._view_from
        if self._lease_from and {self._view_from, *senders} == {self._lease_from}:
            self._leases_in.discard()
        else:
            for lease in self._wire.hear_all(self._wire.read_lease, self._leases_in.all()):
                self._lease_from = lease.group_id, lease.term, lease.leader_id
                self._hand('hear_lease', lease)
        for view in views:
            self._hand('hear_view', view)
        if self._lease_from is None and is_paused(self._clock.simulation):
            self._hand('hear_pause')

    def turn_on_demand(self, now_s: float) -> None:
        """Hear robots' reports, and find answers to questions why, while somebody wants them."""
        self._hand('hear_reports', self._reports.take(now_s))
        for number, answer in self._explainer.turn(now_s) + self._stalls.turn(now_s):
            self._hand('hear_answer', number, answer.to_plain())

    @property
    def is_idle(self) -> bool:
        """Return whether nobody waits for robot reports or for an explanation."""
        return not self._reports.is_wanted and self._explainer.is_idle and self._stalls.is_idle

    @property
    def is_met(self) -> bool:
        """Return whether a coordinator was found that answers calls, of whatever release."""
        return all(caller.is_met for query, (caller, _) in self._services.items()
                   if query.is_released)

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
        if self._desk is None or what in (([],), ((),)):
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
        states = self._stop_states.receive()
        for state in states:
            self.sent_stops.receive(state)
        self._hand('hear_stop_states', states)

    def _say_stop(self, act, robot):
        if robot not in self._stop_out:
            self._stop_out[robot] = self._endpoints.outlet(
                self._node, topics.ROBOT_STOP.of_a_robot, robot=robot)
        self._stop_out[robot].send(self._wire.write_stop(act))
        self.sent_stops.note_sent(act, robot)

    def _publish_control(self, control: Control) -> None:
        if self._control_out is None:
            self._control_out = self._endpoints.outlet(self._node, topics.SIMULATION_CONTROL)
        self._control_out.send(write_control(control))

    def _say_call(self, number, question):
        query = QUERIES.get(type(question), COMMAND)
        caller, calls = self._services[query]
        calls[caller.call(query.write(self._wire, question))] = number
