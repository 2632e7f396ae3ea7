# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench bridge`: events into a real broker while bridge, broker and leader are killed.

Three coordinators, a gateway at which clients order, and one that does nothing but carry events
to the broker. First commits are timed, with the broker frozen and not, in turns: a bridge whose
broker is frozen asks nothing of the fleet. Then orders come, and all sides are killed in turns.
"""

import asyncio
from contextlib import closing, suppress
from pathlib import Path
import shutil
import signal
from threading import Thread
import time
from typing import Awaitable, Callable, Dict, List

from robot_swarm_orch.benchmarks.catalog import BridgeOptions
from robot_swarm_orch.benchmarks.fleet.rig import Rig, UNLIMITED
from robot_swarm_orch.benchmarks.fleet.swarm_group import Client
from robot_swarm_orch.benchmarks.harness import tell
from robot_swarm_orch.benchmarks.services.bridge import bridge_report, Customers, judge, LIFE, once
from robot_swarm_orch.benchmarks.services.brokers import Broker, BROKERS, LOST
from robot_swarm_orch.benchmarks.services.webhook_receivers import receiver_parameters
from robot_swarm_orch.benchmarks.subjects import BenchFailed
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.util.documents import Document

_BRIDGE, _DOWN_S = 'gateway_2', 1.0
_START_S, _QUIET_S = 900.0, 180.0  # nothing is lost because a machine is busy
# How soon another one leads is measured elsewhere: here nobody but the killed ones gives up.
_PATIENT = {'heartbeat_s': 0.2, 'election_min_s': 4.0, 'election_max_s': 8.0, 'lease_s': 30.0,
            'robot_silent_s': 60.0}


def build_report(options: BridgeOptions, folder: Path) -> Document:
    """Start the broker and the fleet, and run the trial."""
    kind = BROKERS[options.broker]
    if not kind.program:
        raise BenchFailed(f'no {options.broker} server is installed: apt install nats-server '
                          'mosquitto rabbitmq-server')
    shutil.rmtree(folder / 'broker', ignore_errors=True)
    (folder / 'broker').mkdir()
    with closing(kind(folder / 'broker')) as broker:
        bridge = receiver_parameters(folder, {'bench': {'url': broker.address, 'timeout_s': 5.0}})
        with Rig(folder, 0, [UNLIMITED, {**UNLIMITED, **bridge}], _PATIENT) as rig:
            return _Trial(rig, broker, options, folder / 'places').figures()


class _Trial:
    """One run; its event loop, in a thread of its own, is that of customers and of the reader."""

    def __init__(self, rig: Rig, broker: Broker, options: BridgeOptions, places: Path):
        """Wait until the broker stores events, and the bridge has begun."""
        self._rig, self._broker, self._options = rig, broker, options
        self._stream = OrderStream(rig.site, 1, 0)
        self._client = Client(rig.site.name, rig.site.node_count)
        self._loop = asyncio.new_event_loop()
        Thread(target=self._loop.run_forever, daemon=True).start()
        self._when_up(broker.prepare)
        self._until(lambda: (places / 'bench.json').exists(), 'the bridge did not start')

    def figures(self) -> Dict[str, object]:
        """Return what came of it."""
        options = self._options
        try:
            commits = self._commits()
            tell('commit timing is done')
            customers = Customers(self._rig.ports[0], self._rig.token(), (
                {'order_id': one.order_id, 'kind': 'move', 'pick': one.pick, 'drop': one.drop}
                for one in iter(self._stream.next, None)))
            reader = asyncio.run_coroutine_threadsafe(self._read(), self._loop)
            handing_in = asyncio.run_coroutine_threadsafe(
                customers.run(options.orders), self._loop)
            kills = self._kill_in_turns(customers)
            handing_in.result(_START_S + options.orders)
            tell('all orders submitted')
            self._hear_out(customers)
            reader.cancel()
            return bridge_report(judge(customers.told, self._broker.heard), kills,
                                 customers.repeated, commits)
        finally:
            self._client.close()
            asyncio.run_coroutine_threadsafe(self._end(), self._loop).result()
            self._loop.call_soon_threadsafe(self._loop.stop)

    @staticmethod
    async def _end() -> None:
        """End what still runs, if the trial has failed."""
        tasks = asyncio.all_tasks() - {asyncio.current_task()}
        for task in tasks:
            task.cancel()
        if tasks:
            await asyncio.wait(tasks, timeout=5.0)

    # -- what the bridge takes from consensus ---------------------------------------------------

    def _commits(self) -> Dict[str, List[float]]:
        """Return the times of commits with the broker frozen, and at work."""
        found: Dict[str, List[float]] = {'at_rest': [], 'at_work': []}
        for _ in range(self._options.rounds):
            for name, number in (('at_rest', signal.SIGSTOP), ('at_work', signal.SIGCONT)):
                self._broker.signal(number)
                end_s = time.monotonic() + self._options.round_s
                while time.monotonic() < end_s:
                    found[name].append(self._commit())
        return found

    def _commit(self) -> float:
        """Return how long an order took until it was accepted [s], at the rate that is asked."""
        order, began_s = self._stream.next(), time.monotonic()
        self._client.hand_in(order)
        while self._client.unanswered:
            self._client.hear(0.5)
        took_s = time.monotonic() - began_s
        time.sleep(max(0.0, 1.0 / self._options.rate_per_s - took_s))
        return took_s

    # -- kills ----------------------------------------------------------------------------------

    def _kill_in_turns(self, customers: Customers) -> Dict[str, int]:
        """Kill bridge, broker and leader, evenly over all orders; return how often."""
        sides = {'bridge': lambda: self._restart(_BRIDGE), 'broker': self._kill_broker,
                 'leader': self._kill_leader}
        turns, kills = list(sides) * self._options.kills, dict.fromkeys(sides, 0)
        for number, side in enumerate(turns, 1):
            due = number * self._options.orders // (len(turns) + 1)
            self._until(lambda: len(customers.told) >= due, f'{due} orders were not answered')
            sides[side]()
            kills[side] += 1
            tell(f'{due} orders, {len(self._broker.heard)} events received: killed the {side}')
        return kills

    def _kill_leader(self) -> None:
        self._until(lambda: self._client.leader, 'no leader')
        self._restart(f'coordinator_{self._client.leader}')

    def _restart(self, name: str) -> None:
        self._rig.kill(name)
        time.sleep(_DOWN_S)
        self._rig.start(name)

    def _kill_broker(self) -> None:
        self._broker.kill()
        time.sleep(_DOWN_S)
        self._broker.start()

    # -- what is heard --------------------------------------------------------------------------

    async def _read(self) -> None:
        """Take in what the broker stores, while it is up."""
        while True:
            with suppress(*LOST):
                await self._broker.take()
            await asyncio.sleep(0.2)

    def _hear_out(self, customers: Customers) -> None:
        """Wait until all is heard, or nothing has come for a while."""
        wanted, heard, since_s = len(LIFE) * len(customers.told), -1, time.monotonic()
        names = set(customers.told)
        while time.monotonic() - since_s < _QUIET_S:
            if len(self._broker.heard) != heard:
                heard, since_s = len(self._broker.heard), time.monotonic()
                if sum(one.order_id in names for one in once(self._broker.heard)) >= wanted:
                    return
            time.sleep(0.5)
            self._rig.check()

    def _when_up(self, step: Callable[[], Awaitable[None]]) -> None:
        """Carry out a step of the broker as soon as it is up."""
        def is_done() -> bool:
            with suppress(*LOST):
                asyncio.run_coroutine_threadsafe(
                    asyncio.wait_for(step(), 10.0), self._loop).result()
                return True
            return False
        self._until(is_done, 'the broker was not up')

    def _until(self, holds: Callable[[], object], otherwise: str) -> None:
        """Hear the fleet until something holds; raises BenchFailed."""
        self._rig.until(holds, otherwise, _START_S, lambda: self._client.hear(0.05))
