# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The action server's connection to the fleet. It exists only while there are goals."""

import asyncio
from contextlib import contextmanager
from math import inf
from typing import Callable, Iterator, Optional, Tuple

from robot_swarm_orch.network.client.order_calls import OrderCalls
from robot_swarm_orch.network.client.transport import Transport

LINGER_S = 60.0


class FleetLink:
    """Connects on first use, so that an unused server receives none of the fleet's traffic."""

    def __init__(self, connect: Callable[[], Transport]):
        """Connect later, by calling `connect` in the event loop."""
        self._connect = connect
        self._open: Optional[Tuple[Transport, OrderCalls]] = None
        self._users = 0
        self._closer: Optional['asyncio.Task[None]'] = None

    @contextmanager
    def use(self) -> Iterator[OrderCalls]:
        """Give out the operations on orders. They retry for as long as there is no leader."""
        if self._closer is not None:
            self._closer.cancel()
        if self._open is None:
            transport = self._connect()
            self._open = transport, OrderCalls(transport, inf)
        self._users += 1
        try:
            yield self._open[1]
        finally:
            self._users -= 1
            if not self._users:
                self._closer = asyncio.create_task(self._close_later())

    async def close(self) -> None:
        """Disconnect."""
        opened, self._open = self._open, None
        if opened is not None:
            await opened[0].close()

    async def _close_later(self) -> None:
        await asyncio.sleep(LINGER_S)
        await self.close()
