# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench bridge`: events into a real broker while bridge, broker and leader are killed.

Three coordinators, a gateway at which clients order, and one that does nothing but carry events
to the broker. First commits are timed, with the broker frozen and not, in turns: a bridge whose
broker is frozen asks nothing of the fleet. Then orders come, and all sides are killed in turns.

Needs an environment that keeps DDS on this machine (`bringup.one_host_environment`).
"""

import asyncio
from contextlib import suppress
import json
import os
from pathlib import Path
import shutil
import signal
import sys
from threading import Thread
import time
from typing import Awaitable, Callable, Dict, Iterator, List
import uuid

from robot_swarm_orch.benchmarks.fleet.rig import ENOUGH, Rig, UNLIMITED
from robot_swarm_orch.benchmarks.fleet.swarm_group import Client
from robot_swarm_orch.benchmarks.services.bridge import (
    bridge_lines, bridge_report, BridgeOptions, Customers, judge, LIFE, once)
from robot_swarm_orch.benchmarks.services.brokers import Broker, BROKERS, LOST
from robot_swarm_orch.benchmarks.subjects import BenchFailed
from robot_swarm_orch.benchmarks.text import publish
from robot_swarm_orch.bringup import default_site_file, FleetPlan
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Order

_BRIDGE, _DOWN_S = 'gateway_2', 1.0
_START_S, _QUIET_S = 900.0, 180.0  # nothing is lost because a machine is busy
# How soon another one leads is measured elsewhere: here nobody but the killed ones gives up.
_PATIENT = {'heartbeat_s': 0.2, 'election_min_s': 4.0, 'election_max_s': 8.0, 'lease_s': 30.0,
            'robot_silent_s': 60.0}


def run_bench(options: BridgeOptions, out: str, as_json: bool = False) -> int:
    """Measure, write report.json into `out`, print it; 0 if the bounds held, else 1."""
    kind = BROKERS[options.broker]
    if not kind.program:
        raise BenchFailed(f'no {options.broker} server is installed: apt install nats-server '
                          'mosquitto rabbitmq-server')
    folder, site = Path(out).resolve(), load_site(default_site_file())
    shutil.rmtree(folder / 'broker', ignore_errors=True)
    shutil.rmtree(folder / 'places', ignore_errors=True)
    (folder / 'broker').mkdir(parents=True)
    broker = kind(folder / 'broker')
    receivers = folder / 'receivers.yaml'
    receivers.write_text(json.dumps({'bench': {'url': broker.address, 'timeout_s': 5.0}}),
                         encoding='utf-8')
    os.chmod(receivers, 0o600)
    plan = FleetPlan(
        site_file=default_site_file(), site_id=site.name, data_dir=str(folder / 'run' / 'data'),
        cluster_id='bench', coordinator_parameters={
            'queue_bound': ENOUGH, **_PATIENT})
    try:
        with Rig(plan, folder, [UNLIMITED, {
                **UNLIMITED, 'webhooks_file': str(receivers),
                'webhooks_dir': str(folder / 'places')}]) as rig:
            rig.wait_until_ready(_START_S)
            figures = _Trial(rig, broker, site, options, folder / 'places').figures()
    finally:
        broker.close()
    return publish(figures, bridge_lines(figures), folder, as_json)


class _Trial:
    """One run; its event loop, in a thread of its own, is that of customers and of the reader."""

    def __init__(self, rig: Rig, broker: Broker, site: Site, options: BridgeOptions,
                 places: Path):
        """Wait until the broker stores events, and the bridge has begun."""
        self._rig, self._broker, self._options = rig, broker, options
        self._stream, self._boot = OrderStream(site, 1, 0), uuid.uuid4().hex[:8]
        self._client = Client(site.name, site.node_count)
        self._loop = asyncio.new_event_loop()
        Thread(target=self._loop.run_forever, daemon=True).start()
        self._when_up(broker.prepare)
        self._until(lambda: (places / 'bench.json').exists(), 'the bridge did not start')

    def figures(self) -> Dict[str, object]:
        """Return what came of it."""
        options = self._options
        try:
            commits = self._commits()
            _tell('commit timing is done')
            customers = Customers(self._rig.ports[0], self._rig.token('bench'), self._orders())
            reader = asyncio.run_coroutine_threadsafe(self._read(), self._loop)
            handing_in = asyncio.run_coroutine_threadsafe(
                customers.run(options.orders), self._loop)
            kills = self._kill_in_turns(customers)
            handing_in.result(_START_S + options.orders)
            _tell('all orders submitted')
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

    def _orders(self) -> Iterator[Dict[str, str]]:
        """Yield orders with ids that no earlier run has used."""
        while True:
            order = self._stream.next()
            yield {'order_id': f'{self._boot}-{order.order_id}', 'kind': 'move',
                   'pick': order.pick, 'drop': order.drop}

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
        order = self._stream.next()
        name = f'{self._boot}-{order.order_id}'
        began_s = time.monotonic()
        self._client.hand_in(Order(name, name, order.kind, order.pick, order.drop))
        while self._client.unanswered:
            self._client.hear(0.5)
        took_s = time.monotonic() - began_s
        time.sleep(max(0.0, 1.0 / self._options.rate_per_s - took_s))
        return took_s

    # -- kills ----------------------------------------------------------------------------------

    def _kill_in_turns(self, customers: Customers) -> Dict[str, int]:
        """Kill bridge, broker and leader, evenly over all orders; return how often."""
        sides = {'bridge': self._kill_bridge, 'broker': self._kill_broker,
                 'leader': self._kill_leader}
        turns, kills = list(sides) * self._options.kills, dict.fromkeys(sides, 0)
        for number, side in enumerate(turns, 1):
            due = number * self._options.orders // (len(turns) + 1)
            self._until(lambda: len(customers.told) >= due, f'{due} orders were not answered')
            sides[side]()
            kills[side] += 1
            _tell(f'{due} orders, {len(self._broker.heard)} events received: killed the {side}')
        return kills

    def _kill_bridge(self) -> None:
        self._restart(_BRIDGE)

    def _kill_leader(self) -> None:
        self._until(lambda: self._client.leader, 'no leader')
        self._restart(f'coordinator_{self._client.leader}')

    def _restart(self, name: str) -> None:
        self._rig.supervisor.kill(name)
        time.sleep(_DOWN_S)
        self._rig.supervisor.start(name)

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
            self._rig.supervisor.check()

    def _when_up(self, step: Callable[[], Awaitable[None]]) -> None:
        """Carry out a step of the broker as soon as it is up."""
        end_s = time.monotonic() + _START_S
        while True:
            try:
                asyncio.run_coroutine_threadsafe(
                    asyncio.wait_for(step(), 10.0), self._loop).result()
                return
            except LOST as error:
                if time.monotonic() > end_s:
                    raise BenchFailed(f'the broker is not up: {error}') from error
                time.sleep(0.2)

    def _until(self, holds: Callable[[], object], otherwise: str) -> None:
        """Hear the fleet until something holds; raises BenchFailed."""
        end_s = time.monotonic() + _START_S
        while not holds():
            if time.monotonic() > end_s:
                raise BenchFailed(f'{otherwise} within {_START_S:g} s')
            self._client.hear(0.05)
            self._rig.supervisor.check()


def _tell(text: str) -> None:
    print(text, file=sys.stderr, flush=True)
