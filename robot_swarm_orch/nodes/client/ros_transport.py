# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The Python client's transport over DDS: a connection that a thread of its own serves."""

import asyncio
import atexit
from contextlib import suppress
from dataclasses import replace
import threading
import time
from typing import Any, Callable, Coroutine, List, Optional
import uuid

from rclpy.context import Context
from rclpy.serialization import deserialize_message, serialize_message
from robot_swarm_orch.domain.error_codes import code_of, coded, Refusal, words_of
from robot_swarm_orch.domain.operator_commands import Cancellation, Confirmation
from robot_swarm_orch.domain.orders import content_digest, Order, OrderState, OrderStatus
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.network.client.desk import Patience
from robot_swarm_orch.network.client.errors import not_found, NotAuthorized, rejection
from robot_swarm_orch.network.client.estimates import with_estimates
from robot_swarm_orch.network.client.log_pages import missing_in
from robot_swarm_orch.network.client.port import GetLog, GetOrder, LogPage, NoConsensus
from robot_swarm_orch.network.client.replica_reads import from_any_replica
from robot_swarm_orch.network.client.transport import Subscriber, TryAgain
from robot_swarm_orch.network.security.key_files import KeyFiles, operator_name, user_name
from robot_swarm_orch.nodes.client.connection import Connection, where_else
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.nodes.process.signed_endpoints import Guard, guard_of_user, NO_KEYS
from robot_swarm_orch.types import FleetView, Report

_IDLE_S = 0.25  # requests and their answers wake the thread at once
_QUEUE_FULL_S = 2.0
_DISCOVERY_S, _POLL_S = 2.0, 0.02
_LOG_LINES = 200
_ADVICE = ('Check the fleet with `swarm doctor`. With message authentication, it ignores orders '
           'without a valid key')


class RosTransport:
    """A `client.transport.Transport` with a ROS node of its own. Create it in its event loop."""

    is_pushing = True

    def __init__(self, site_id: str, who: str = '', keys: str = '',
                 domain_id: Optional[int] = None, context: Optional[Context] = None,
                 guard: Optional[Guard] = None):
        """
        Join ROS; raise ConfigError for a bad site id or key.

        who: the name under which commands are logged; the key's owner by default. context, guard:
        of a node that hosts it, instead of `domain_id` and `keys`.
        """
        if not is_robot_id(site_id):
            raise ConfigError(f'{site_id!r} is not a valid site id: use letters, digits and '
                              'underscores, as in ros://warehouse')
        self._who = who or operator_name(keys)
        self._checker = Wire(site_id)  # the other thread has its own

        def make_guard(wire: Wire) -> Optional[Guard]:
            if context is not None:
                return guard
            return (Guard(KeyFiles(keys, site_id, usual=who or user_name()), wire) if keys
                    else guard_of_user(wire))
        self._subscribers: List[Subscriber] = []
        self._leader: Optional[tuple] = None
        self._is_closing = False
        self._fleet = Connection(Wire(site_id), f'_swarm_client_{uuid.uuid4().hex[:8]}',
                                 make_guard, domain_id=domain_id, context=context,
                                 use_ros_args=False)
        try:
            self._desk = self._fleet.open_port(asyncio.get_running_loop(), Patience(),
                                               timeout_clock=time.monotonic)
        except BaseException:
            self._fleet.close()
            raise
        self._desk.listen(self)
        self._thread = threading.Thread(target=self._exchange, name='swarm-ros', daemon=True)
        self._thread.start()
        atexit.register(self._release)  # a thread that waits in rcl would crash the exit

    async def submit(self, order: Order) -> OrderStatus:
        """Return the status of an order once it is committed, now or earlier."""
        # The trace id tells a rejection of this submission from that of another client's.
        order = replace(order, trace_id=order.trace_id or uuid.uuid4().hex)
        content = self._content_of(order)
        status = await self._request(self._desk.submit, order)
        if status.state == OrderState.REFUSED:
            if code_of(status.reason) in (Refusal.QUEUE_FULL, Refusal.UNDECIDED):
                raise TryAgain(words_of(status.reason), _QUEUE_FULL_S,
                               code_of(status.reason) is Refusal.QUEUE_FULL)
            raise rejection(status.reason)
        if status.content and status.content != content:
            raise rejection(coded(Refusal.ID_REUSED, (
                f'order {order.order_id} was accepted with other content, and is unchanged; give '
                'a new order a new id')))
        return status

    async def status(self, order_id: str) -> OrderStatus:
        """Return the current status of an order."""
        page = await self._request(self._desk.ask, GetOrder(order_id))
        if page.status is None:
            raise not_found(order_id)
        return (await with_estimates(self._desk, [page.status]))[0]

    async def cancel(self, order_id: str) -> None:
        """Return once the cancellation of an order is committed."""
        await self._operate(Cancellation(order_id, self._who), order_id)

    async def confirm(self, order_id: str, wait: int) -> None:
        """Return once the end of an order's wait for a person is committed."""
        await self._operate(Confirmation(order_id, wait, self._who), order_id)

    async def log_page(self, after: int) -> LogPage:
        """Return the next page of the event log, from a follower if the leader lacks it."""
        question = GetLog(after, _LOG_LINES)
        page: LogPage = await self._request(self._desk.ask, question)
        if after and any(first == after + 1 for first, _ in missing_in(page, after)):
            page = await self._request(self._desk.ask, from_any_replica(question))
        return page

    async def commit_index(self) -> int:
        """Return the log index that the leader published last."""
        until_s = time.monotonic() + _DISCOVERY_S
        while (view := self._desk.view()) is None:
            if time.monotonic() > until_s:
                raise TryAgain(f'there is no leader. {_ADVICE}')
            await asyncio.sleep(_POLL_S)
        return view.commit_index

    def subscribe(self, subscriber: Subscriber) -> None:
        """Push updates to a subscriber."""
        self._subscribers.append(subscriber)

    async def close(self) -> None:
        """Leave ROS."""
        self._release()

    def hear_status(self, status: OrderStatus) -> None:
        """Pass a status on."""
        for subscriber in self._subscribers:
            subscriber.receive(status)

    def hear_view(self, view: FleetView) -> None:
        """Resynchronize after an election: the old leader may not have sent its last updates."""
        if self._leader != (view.group_id, view.term):
            self._leader = view.group_id, view.term
            for subscriber in self._subscribers:
                subscriber.resync()

    def hear_report(self, report: Report) -> None:
        """Ignore a robot's report."""

    async def _operate(self, command: object, order_id: str) -> None:
        """Carry out an idempotent command on an order."""
        done, reason = await self._request(self._desk.operate, command)
        if reason == NO_KEYS:
            raise NotAuthorized('this fleet accepts commands only with a key of the role '
                                'operator: pass `keys` or set SWARM_KEYS')
        if not done:
            await self.status(order_id)  # raises OrderNotFound
            raise rejection(reason)

    def _content_of(self, order: Order) -> int:
        """Return the digest of an order as the leader reads it; raise Rejected if it cannot."""
        try:
            batch = self._checker.write_batch((order,))
            sent = deserialize_message(serialize_message(batch), type(batch))
            if sent.orders[0].priority != order.priority:
                raise WireError(f'priority {order.priority} must be between 0 and 255')
            return content_digest(self._checker.read_batched(sent, 0))
        except (WireError, AssertionError, AttributeError, OverflowError, TypeError,
                ValueError) as error:
            raise rejection(coded(Refusal.MALFORMED, f'malformed order: {error}')) from error

    async def _request(self, send: Callable[[Any], Coroutine[Any, Any, Any]], what: Any) -> Any:
        """Return the answer to a request, or raise TryAgain. One sent before discovery is lost."""
        fleet, until_s = self._fleet, time.monotonic() + _DISCOVERY_S
        while not fleet.radio.is_met:
            if time.monotonic() > until_s:
                raise TryAgain(f'no coordinator of site {fleet.site_id} was found. '
                               + where_else(fleet.node, fleet.site_id, 'ros://'))
            await asyncio.sleep(_POLL_S)
        try:
            return await send(what)
        except NoConsensus as error:
            raise TryAgain(f'{error}. {_ADVICE}') from error

    def _exchange(self) -> None:
        """Carry messages between the desk and DDS, until closed."""
        while not self._is_closing:
            self._fleet.poll(_IDLE_S)

    def _release(self) -> None:
        atexit.unregister(self._release)
        self._is_closing = True
        with suppress(RuntimeError):
            self._fleet.radio.want_reports(False)  # wakes the thread
        self._thread.join()
        self._fleet.close()
