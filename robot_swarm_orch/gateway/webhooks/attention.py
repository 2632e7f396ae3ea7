# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells a receiver when a row enters or leaves the list of what needs a person.

The list is not in the log, so a receiver is brought up to date with it: one that was away misses
the rows that came and went meanwhile. What it has been told is kept in `webhooks_dir`.
"""

import asyncio
from contextlib import suppress
import json
from pathlib import Path
from random import Random
from typing import Callable, Dict, Optional

from robot_swarm_orch.gateway.supervision import Trouble
from robot_swarm_orch.gateway.webhooks.backlog import AGAIN_MAX_S, AGAIN_S
from robot_swarm_orch.gateway.webhooks.event_messages import body_of, EventMessage
from robot_swarm_orch.gateway.webhooks.receivers import CLEARED, RAISED, Receiver
from robot_swarm_orch.gateway.webhooks.sinks import Sink, Untaken
from robot_swarm_orch.network.client.retries import pause_s
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Document

RowSource = Callable[[], Optional[Dict[str, Document]]]
"""Returns the rows by an id of their occurrence; None while the gateway has not looked yet."""

_LOOK_S = 0.5


class Notifier:
    """Serves one receiver, on a connection of its own, so that no order event waits behind it."""

    def __init__(self, receiver: Receiver, sink: Sink, folder: str, rows: RowSource,
                 clock: Callable[[], float], count: Callable[[str], None]):
        """Go on with what the receiver was told. If that is unreadable, it is told all again."""
        self._events, self._sink, self.name = receiver.events, sink, receiver.name
        self._rows, self._clock, self._count = rows, clock, count
        self._path, self._rng = Path(folder) / f'{self.name}.attention.json', Random()
        self._sending, self._disk = (
            Trouble(f'webhook {self.name}, attention{part}') for part in ('', ' file'))
        self._told: Dict[str, Document] = {}
        with suppress(OSError, KeyError, TypeError, ValueError):
            stored = dict(json.loads(self._path.read_bytes())['told'])
            self._told = {key: dict(row) for key, row in stored.items()}

    @property
    def trouble(self) -> str:
        """Return why the last try failed, '' if it did not."""
        return self._sending.text or self._disk.text

    async def run(self) -> None:
        """Tell until this is cancelled."""
        tries = 0
        try:
            while True:
                try:
                    await self.tell()
                    tries, wait_s = 0, _LOOK_S
                    self._sending.set('')
                except Untaken as error:
                    self._sending.set(str(error))
                    self._count('gateway_webhook_failures')
                    wait_s = max(pause_s(tries, AGAIN_S, AGAIN_MAX_S, self._rng),
                                 min(error.wait_s, AGAIN_MAX_S))
                    tries += 1
                await asyncio.sleep(wait_s)
        finally:
            self._sink.close()

    async def tell(self) -> None:
        """Send how the list differs from what the receiver knows; raises Untaken."""
        rows, told = self._rows(), self._told
        if rows is None or rows.keys() == told.keys():
            return
        try:
            for key in [key for key in told if key not in rows]:
                await self._send(CLEARED, key, told[key])
                del told[key]
            for key in [key for key in rows if key not in told]:
                await self._send(RAISED, key, rows[key])
                told[key] = rows[key]
        finally:
            self._sink.close()
            await self._save()

    async def _send(self, kind: str, key: str, row: Document) -> None:
        if kind in self._events:
            await self._sink.send(EventMessage(0, f'{kind}-{key}'.replace('.', '-'),
                                               body_of(kind, self._clock(), row), kind))
            self._count('gateway_webhook_letters')

    async def _save(self) -> None:
        content = json.dumps({'version': 1, 'told': self._told}).encode()
        try:
            await asyncio.to_thread(write_whole, self._path, content)
            self._disk.set('')
        except OSError as error:
            self._count('gateway_webhook_write_failures')
            self._disk.set(f'cannot write {self._path}: {error.strerror}. Events are still sent; '
                           'a restart repeats some')
