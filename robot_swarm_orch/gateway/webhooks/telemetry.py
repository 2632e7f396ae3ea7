# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends periodic robot telemetry to a receiver, separately from the events.

Only the newest counts: while a receiver is slow or away nothing is kept for it, and it misses what
was meanwhile. Robots report anyhow, so nobody else in the fleet does anything for this.
"""

import asyncio
from hashlib import blake2b
from typing import Callable

from robot_swarm_orch.gateway.schemas.told import tell_robot
from robot_swarm_orch.gateway.supervision import Trouble
from robot_swarm_orch.gateway.webhooks.event_messages import body_of, EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import Receiver
from robot_swarm_orch.gateway.webhooks.sinks import Sink, Untaken
from robot_swarm_orch.network.client.port import FleetPort

ROBOTS = 'robots'


class Reporter:
    """Tells one receiver, on a connection of its own, so that no event waits behind it."""

    def __init__(self, receiver: Receiver, sink: Sink, port: FleetPort,
                 count: Callable[[str], None]):
        """Tell by a sink what a port hears."""
        self._period_s, self._sink, self.name = receiver.telemetry_s, sink, receiver.name
        self._port, self._count = port, count
        self._trouble = Trouble(f'webhook {self.name}, telemetry')

    @property
    def trouble(self) -> str:
        """Return why the last try failed, '' if it did not."""
        return self._trouble.text

    async def run(self) -> None:
        """Tell until this is cancelled."""
        loop = asyncio.get_running_loop()
        self._port.want_reports(True)
        due_s = loop.time()
        try:
            while True:
                await asyncio.sleep(due_s - loop.time())
                await self._tell()
                due_s += self._period_s
                while due_s < loop.time():  # it took too long: what was due meanwhile is left out
                    due_s += self._period_s
                    self._count('gateway_telemetry_dropped')
        finally:
            self._port.want_reports(False)
            self._sink.close()

    async def _tell(self) -> None:
        reports, view = await self._port.reports(), self._port.last_view()
        if view is None:
            return
        time_s = self._port.time_s()
        told = [tell_robot(name, view, *reports.get(name, (None, 0.0))).model_dump()
                for name in view.robots]
        body = body_of(ROBOTS, time_s, {'robots': told})
        # The time alone is no id: gateways share it, and it stands still in a paused simulation.
        name = f'{ROBOTS}-{round(1e3 * time_s)}-{blake2b(body, digest_size=4).hexdigest()}'
        try:
            await self._sink.send(EventMessage(0, name, body, ROBOTS))
            self._trouble.set('')
            self._count('gateway_telemetry_letters')
        except Untaken as error:
            self._trouble.set(str(error))
            self._count('gateway_telemetry_dropped')
