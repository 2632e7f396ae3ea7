# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Consumes orders from a message broker: submits each, reports rejections, then acknowledges.

What an order is, and what its id means, is as for `POST /orders`. A message is let go when the
fleet has decided. So an order may come twice, and is carried out once; that it was accepted, the
events tell.
"""

import asyncio
from hashlib import blake2b
import json
from typing import Callable, List

from pydantic import ValidationError
from robot_swarm_orch.gateway.order_submission import check_order, judge
from robot_swarm_orch.gateway.problems import COME_BACK, Problem
from robot_swarm_orch.gateway.schemas.order_requests import GivenOrder
from robot_swarm_orch.gateway.supervision import Trouble
from robot_swarm_orch.gateway.webhooks.event_messages import body_of, EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks import Message, Source, Untaken
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus

REFUSED = 'order.refused'
_BODY_MAX = 1 << 20
_AGAIN_S = 2.0


class Intake:
    """Takes the orders of one broker, one after the other, so that their order is kept."""

    def __init__(self, receiver: Receiver, broker: Source, port: FleetPort,
                 count: Callable[[str], None]):
        """Hand orders in by a port; the broker is told of refusals."""
        self._receiver, self._broker, self.name = receiver, broker, receiver.name
        self._port, self._count = port, count
        self._trouble = Trouble(f'webhook {self.name}, orders')
        self.is_subscribed = False

    @property
    def trouble(self) -> str:
        """Return why no orders are taken, '' while they are."""
        return self._trouble.text

    async def run(self) -> None:
        """Take orders until this is cancelled; the broker repeats those not acknowledged."""
        while True:
            try:
                await self._broker.subscribe()
                self.is_subscribed = True
                while True:
                    self._trouble.set('')
                    await self._take(await self._broker.next())
            except Untaken as error:
                self._failed(str(error))
            finally:
                self.is_subscribed = False
                self._broker.leave()
            await asyncio.sleep(_AGAIN_S)

    def _failed(self, why: str) -> None:
        self._trouble.set(why)
        self._count('gateway_broker_failures')

    async def _take(self, message: Message) -> None:
        """Submit what a message holds, as often as it takes, and acknowledge it."""
        refusals = None
        while refusals is None or refusals:
            try:
                if refusals is None:
                    refusals = await self._hand_in(message.body)
                else:
                    await self._broker.send(refusals[0])
                    del refusals[0]
            except NoConsensus as error:
                await asyncio.sleep(error.retry_s)
            except Untaken as error:  # nobody gets refusals: the order waits, as events do
                self._failed(str(error))
                await asyncio.sleep(_AGAIN_S)
        await message.let_go()
        self._count('gateway_broker_orders')

    async def _hand_in(self, body: bytes) -> List[EventMessage]:
        """Hand in what a message holds; return what is to be said of the orders refused."""
        try:
            if len(body) > _BODY_MAX:
                raise ValueError(f'{len(body)} bytes; the limit is {_BODY_MAX}')
            told = json.loads(body)
            many = told.get('orders', [told]) if isinstance(told, dict) else told
            if not isinstance(many, list):
                raise ValueError('neither an order nor a list of orders')
        except (ValueError, RecursionError) as error:
            return [self._refusal(body, '', f'invalid order: {error}')]
        return [refusal for one in many for refusal in await self._hand_in_one(one)]

    async def _hand_in_one(self, given: object) -> List[EventMessage]:
        name = str(given.get('order_id', '')) if isinstance(given, dict) else ''
        try:
            asked = GivenOrder.model_validate(given)
            if asked.order_id is None:
                raise Problem('no-idempotency-key', 'order_id is missing: without one, a '
                              'redelivery would create a second order')
            trace = blake2b(json.dumps(given, sort_keys=True).encode(), digest_size=16).hexdigest()
            order = asked.value(asked.order_id, trace, self._receiver.name)
            await check_order(self._port, order)
            judge(order, await self._port.submit(order))
        except ValidationError as error:
            first = error.errors()[0]
            return [self._refusal(b'', name, f'{".".join(map(str, first["loc"]))}: '
                                  f'{first["msg"]}')]
        except (ValueError, OverflowError, RecursionError) as error:  # it would block all others
            return [self._refusal(b'', name, f'invalid order: {error}')]
        except Problem as problem:
            if problem.status_code in COME_BACK:
                raise NoConsensus(problem.detail, {}, _AGAIN_S) from problem
            return [self._refusal(b'', name, problem.detail)]
        return []

    def _refusal(self, what: bytes, order_id: str, why: str) -> EventMessage:
        """Return the letter that says why an order was not taken."""
        body = body_of(REFUSED, self._port.time_s(),
                       {'order_id': order_id, 'state': 'refused', 'reason': why})
        return EventMessage(0, f'refused-{blake2b(what + body, digest_size=8).hexdigest()}', body,
                            REFUSED)
