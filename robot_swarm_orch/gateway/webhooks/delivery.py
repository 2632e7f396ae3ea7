# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Delivers events with one task per receiver, so that no receiver delays another.

Nothing here holds anybody up: the log is read like any client does, and a receiver that is down or
slow leaves its letters in the log.
"""

import asyncio
from contextlib import suppress
from random import Random
from typing import Callable, Dict, List, NamedTuple, Tuple, Union

from robot_swarm_orch.gateway.supervision import finish_cleanups, LOG, Supervised, Trouble
from robot_swarm_orch.gateway.webhooks.attention import Notifier, RowSource
from robot_swarm_orch.gateway.webhooks.backlog import Backlog
from robot_swarm_orch.gateway.webhooks.event_messages import ENDS, EventMessage, GAP
from robot_swarm_orch.gateway.webhooks.intake import Intake
from robot_swarm_orch.gateway.webhooks.log_reader import LogReader
from robot_swarm_orch.gateway.webhooks.position_file import Position, PositionFile
from robot_swarm_orch.gateway.webhooks.receivers import (
    ATTENTION_EVENTS, COLLECTORS, load_receivers, Receiver)
from robot_swarm_orch.gateway.webhooks.sinks import sink_of, source_of, Undeliverable, Untaken
from robot_swarm_orch.gateway.webhooks.telemetry import Reporter
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus
from robot_swarm_orch.network.client.replica_reads import EventLogUnavailable

KEEP_EVERY_S = 1.0
"""So often the place of a receiver that takes letters is written down."""
FINISH_S = 1.0
"""How long a gateway that ends waits for the answer to a delivery under way [s]."""


class DeliveryStatus(NamedTuple):
    """How a receiver does: up to which log entry it has taken all, and what is in the way."""

    receiver: Receiver
    taken_upto: int
    trouble: str
    tries: int
    again_in_s: float


class Delivery:
    """Serves one receiver."""

    def __init__(self, receiver: Receiver, folder: str, log: LogReader, port: FleetPort,
                 wall_clock: Callable[[], float], count: Callable[[str], None]):
        """Go on where the receiver was; ConfigError if that cannot be read."""
        self._receiver, self._log, self.name = receiver, log, receiver.name
        self._count = count
        self._file, self._rng = PositionFile(folder, receiver.name), Random()
        self._kept = self._file.read()
        self._group = self._kept.group if self._kept else None  # None: it has no place yet
        kept = self._kept or Position(0, 0)
        self._backlog = Backlog(kept.after, self._rng, kept.last_id)
        self._sink, self._kept_s = sink_of(receiver, wall_clock, port, folder), 0.0
        self._writes, self._is_sending, self._is_ending = 0, False, False
        self._sending, self._reading, self._disk = (
            Trouble(f'webhook {self.name}{part}') for part in ('', ', log', ', position'))

    @property
    def trouble(self) -> str:
        """Return why the last try failed, '' if it did not."""
        return self._sending.text or self._reading.text or self._disk.text

    def standing(self, now_s: float) -> DeliveryStatus:
        """Return how the receiver does."""
        backlog = self._backlog
        return DeliveryStatus(self._receiver, backlog.taken_upto, self.trouble, backlog.tries,
                              max(0.0, backlog.due_s - now_s))

    def finish(self) -> bool:
        """Start no further delivery; return whether one is under way, after which `run` ends."""
        self._is_ending = True
        return self._is_sending

    async def run(self) -> None:
        """Serve it until `finish`, or until this is cancelled."""
        try:
            while not self._is_ending:
                try:
                    letter = self._backlog.next
                    await (self._send(letter) if letter else self._read_on())
                    self._reading.set('')
                except NoConsensus as error:
                    if isinstance(error, EventLogUnavailable):
                        self._reading.set(str(error))
                    await self._keep(True)
                    await asyncio.sleep(error.retry_s)
        finally:
            self._sink.close()
            if self._group is not None:
                with suppress(OSError):
                    self._file.write(*self._next_write())

    async def _read_on(self) -> None:
        """Fetch what is next in the log; wait if that is nothing."""
        view = await self._log.leader_view()
        if self._group is None:  # a new receiver is told what happens from now on
            self._backlog = Backlog(self._log.start_of(view), self._rng)
        elif self._group and view.group_id not in (0, self._group):  # another log
            self._backlog = Backlog(0, self._rng)
            self._log.forget()
        self._group = view.group_id or self._group or 0
        after = self._backlog.read_upto
        letters, upto, is_end = await self._log.read(after, self._receiver.events)
        self._reading.set('')
        self._backlog.add(letters, upto)
        await self._keep(is_end)
        if is_end and not letters:
            self._sink.close()
            await self._log.news_behind(upto)

    async def _send(self, letter: EventMessage) -> None:
        """Send the letter whose turn it is, when it is due."""
        backlog, loop = self._backlog, asyncio.get_running_loop()
        await asyncio.sleep(backlog.due_s - loop.time())
        self._is_sending = True
        try:
            await self._sink.send(letter)
        except Untaken as error:
            self._count('gateway_webhook_failures')
            backlog.failed(loop.time(), str(error), error.wait_s)
            self._sending.set(str(error))
        except Undeliverable as error:
            self._count('gateway_traces_dropped')
            backlog.taken()
            self._sending.set(f'a trace was dropped: {error}')
        else:
            self._count('gateway_webhook_letters')
            backlog.taken()
            if letter.kind == GAP:
                LOG.warning('webhook %s: events are lost: %s', self.name, letter.body.decode())
            if self._receiver.scheme not in COLLECTORS or letter.kind in ENDS:
                self._sending.set('')
        finally:
            self._is_sending = False
        await self._keep(bool(backlog.tries))

    def _place(self) -> Position:
        return Position(self._group or 0, self._backlog.taken_upto, self._backlog.last_id)

    def _next_write(self) -> Tuple[Position, int]:
        self._writes += 1
        return self._place(), self._writes

    async def _keep(self, before_a_wait: bool = False) -> None:
        """Store the place once in a while, and before a wait; a full disk delays no delivery."""
        now_s, place = asyncio.get_running_loop().time(), self._place()
        if self._group is None or place == self._kept or not (
                before_a_wait or now_s - self._kept_s >= KEEP_EVERY_S):
            return
        self._kept_s = now_s
        try:
            await asyncio.to_thread(self._file.write, *self._next_write())
        except OSError as error:
            self._count('gateway_webhook_write_failures')
            self._disk.set(f'cannot save the position in webhooks_dir: {error.strerror}. Events '
                           'are still sent; free some space before restarting the gateway')
        else:
            self._kept = place
            self._disk.set('')


_Worker = Union[Delivery, Intake, Reporter, Notifier]
_PARTS = {Delivery: 'events', Intake: 'orders', Reporter: 'telemetry', Notifier: 'attention'}


class Deliveries:
    """All receivers of a gateway, in its own event loop."""

    def __init__(self, port: FleetPort, webhooks_file: str, webhooks_dir: str,
                 wall_clock: Callable[[], float], count: Callable[[str], None],
                 rows: RowSource = lambda: None):
        """Read who they are, and how far each is; '': nobody. Raises ConfigError."""
        receivers = load_receivers(webhooks_file) if webhooks_file else ()
        log = LogReader(port) if receivers else None
        self._couriers = [Delivery(receiver, webhooks_dir, log, port, wall_clock, count)
                          for receiver in receivers if log is not None]
        self.intakes = [
            Intake(receiver, source_of(receiver, webhooks_dir), port, count)
            for receiver in receivers if receiver.orders]
        reporters = [
            Reporter(receiver, sink_of(receiver, wall_clock, port, webhooks_dir), port, count)
            for receiver in receivers if receiver.telemetry_s]
        notifiers = [
            Notifier(receiver, sink_of(receiver, wall_clock, port, webhooks_dir), webhooks_dir,
                     rows, wall_clock, count)
            for receiver in receivers if not receiver.events.isdisjoint(ATTENTION_EVENTS)]
        workers: List[_Worker] = [*self._couriers, *self.intakes, *reporters, *notifiers]
        self._tasks: Dict[_Worker, Supervised] = {
            one: Supervised(f'the task for {_PARTS[type(one)]} of {one.name}', one.run, count)
            for one in workers}

    def start(self) -> None:
        """Begin to serve them."""
        for task in self._tasks.values():
            task.start()

    async def close(self) -> None:
        """End, after the deliveries under way; each goes on where it was after a restart."""
        await asyncio.gather(*(
            task.stop(FINISH_S if isinstance(one, Delivery) and one.finish() else 0.0)
            for one, task in self._tasks.items()))
        await finish_cleanups()

    def standings(self) -> List[DeliveryStatus]:
        """Return how each receiver does, with the trouble of its orders and telemetry."""
        now_s = asyncio.get_running_loop().time()
        return [courier.standing(now_s)._replace(trouble=self._trouble_of(courier.name))
                for courier in self._couriers]

    def _trouble_of(self, name: str) -> str:
        found = []
        for one, task in self._tasks.items():
            if one.name == name:
                part = '' if isinstance(one, Delivery) else f'{_PARTS[type(one)]}: '
                found += [task.trouble, one.trouble and part + one.trouble]
        return '; '.join(filter(None, found))

    @property
    def trouble(self) -> str:
        """Return which receiver has trouble, and why; '' if none has. Any thread may ask."""
        troubles = ((one.name, self._trouble_of(one.name)) for one in self._couriers)
        return next((f'webhook {name}: {trouble}' for name, trouble in troubles if trouble), '')
