# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Exports traces to an OpenTelemetry collector, by OTLP over HTTP with JSON."""

from dataclasses import replace
import json
from urllib.parse import urlsplit

from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.gateway.webhooks.event_messages import ENDS, EventMessage
from robot_swarm_orch.gateway.webhooks.http_client import HttpClient
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks.http_sink import post
from robot_swarm_orch.gateway.webhooks.sinks.interface import Undeliverable
from robot_swarm_orch.gateway.webhooks.traces import is_sampled, trace_of
from robot_swarm_orch.network.client.port import FleetPort, GetOrder, OrderPage
from robot_swarm_orch.network.client.replica_reads import history_from_any_replica

_RETRYABLE = frozenset((429, 502, 503, 504))  # OTLP forbids a retry after any other status


class OtlpSink:
    """Sends the trace of each order that has ended to `otlp://host:4318`."""

    def __init__(self, receiver: Receiver, port: FleetPort):
        """Ask the fleet for what happened by its port."""
        parts = urlsplit(receiver.url)
        self._receiver, self._port = receiver, port
        self._sender = HttpClient(parts._replace(
            scheme='https' if parts.scheme == 'otlps' else 'http',
            netloc=parts.netloc if parts.port else f'{parts.netloc}:4318',
            path=parts.path if parts.path.strip('/') else '/v1/traces').geturl())

    async def send(self, letter: EventMessage) -> None:
        """Send the trace of the order whose end an event reports."""
        if letter.kind not in ENDS:
            return
        data = json.loads(letter.body)['data']
        page = await self._order(data['order_id'], letter.entry)
        if page.order is None or not page.history:
            raise Undeliverable(f'no event log has the history of order {data["order_id"]}')
        order = replace(page.order, group=data['group'] or '')
        if is_sampled(order, page.history, self._receiver.sample):
            told = json.dumps(trace_of(order, page.history), separators=(',', ':'))
            await post(self._sender, {}, told.encode(), self._receiver.timeout_s, _RETRYABLE)

    async def _order(self, order_id: str, end: int) -> OrderPage:
        """Return an order with its history up to its last entry, from a follower if needed."""
        page = await self._port.ask(GetOrder(order_id))
        history = page.history
        if page.order and history and (
                history[0].state == OrderState.ACCEPTED and history[-1].index >= end):
            return page
        other: OrderPage = await self._port.ask(history_from_any_replica(order_id, end))
        return other if other.history else page

    def close(self) -> None:
        """Close the connection."""
        self._sender.close()
