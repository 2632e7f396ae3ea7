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
import time
from typing import Callable, Dict, List

from robot_swarm_orch.evaluation.benchmarks.catalog import BridgeOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig, UNLIMITED
from robot_swarm_orch.evaluation.benchmarks.fleet.swarm_group import Client
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.services.bridge import (
    bridge_report, Customers, judge, LIFE, once)
from robot_swarm_orch.evaluation.benchmarks.services.brokers import Broker, BROKERS, LOST
from robot_swarm_orch.evaluation.benchmarks.services.webhook_receivers import receiver_parameters
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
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
        with Rig(folder, 0, [UNLIMITED, {**UNLIMITED, **bridge}], _PATIENT) as rig, \
                Client(rig.site.name, rig.site.node_count) as client:
            rig.until(lambda: _prepare(broker), 'the broker was not up', _START_S)
            rig.until((folder / 'places' / 'bench.json').exists, 'the bridge did not start',
                      _START_S)
            trial = _Trial(rig, broker, client, options)
            return asyncio.run(trial.run(trial.time_commits()))


def _prepare(broker: Broker) -> bool:
    """Let a broker store events; return False if it is not up yet."""
    with suppress(*LOST):
        asyncio.run(asyncio.wait_for(broker.prepare(), 10.0))
        return True
    return False


class _Trial:
    """One run; the customers, the broker's reader and the kills share an event loop."""

    def __init__(self, rig: Rig, broker: Broker, client: Client, options: BridgeOptions):
        self._rig, self._broker, self._client, self._options = rig, broker, client, options
        self._stream = OrderStream(rig.site, 1, 0)

    async def run(self, commits: Dict[str, List[float]]) -> Document:
        """Submit the orders while processes are killed; return the report."""
        customers = Customers(self._rig.ports[0], self._rig.token(), (
            {'order_id': one.order_id, 'kind': 'move', 'pick': one.pick, 'drop': one.drop}
            for one in iter(self._stream.next, None)))
        reader = asyncio.create_task(self._read())
        submitting = asyncio.create_task(customers.run(self._options.orders))
        kills = await self._kill_in_turns(customers)
        await asyncio.wait_for(submitting, _START_S + self._options.orders)
        tell('all orders submitted')
        await self._hear_out(customers)
        reader.cancel()
        return bridge_report(judge(customers.told, self._broker.heard), kills, customers.repeated,
                             commits)

    # -- what the bridge takes from consensus ---------------------------------------------------

    def time_commits(self) -> Dict[str, List[float]]:
        """Return the times of commits with the broker frozen, and at work."""
        found: Dict[str, List[float]] = {'at_rest': [], 'at_work': []}
        for _ in range(self._options.rounds):
            for name, number in (('at_rest', signal.SIGSTOP), ('at_work', signal.SIGCONT)):
                self._broker.signal(number)
                end_s = time.monotonic() + self._options.round_s
                while time.monotonic() < end_s:
                    found[name].append(self._client.commit([self._stream.next()], _START_S))
                    time.sleep(max(0.0, 1.0 / self._options.rate_per_s - found[name][-1]))
        tell('commit timing is done')
        return found

    # -- kills ----------------------------------------------------------------------------------

    async def _kill_in_turns(self, customers: Customers) -> Dict[str, int]:
        """Kill bridge, broker and leader, evenly over all orders; return how often."""
        kills = {'bridge': 0, 'broker': 0, 'leader': 0}
        turns = list(kills) * self._options.kills
        for number, side in enumerate(turns, 1):
            due = number * self._options.orders // (len(turns) + 1)
            await self._until(lambda: len(customers.told) >= due and self._client.leader,
                              f'no leader answered {due} orders')
            await self._restart(side)
            kills[side] += 1
            tell(f'{due} orders, {len(self._broker.heard)} events received: killed the {side}')
        return kills

    async def _restart(self, side: str) -> None:
        if side == 'broker':
            self._broker.kill()
            await asyncio.sleep(_DOWN_S)
            self._broker.start()
        else:
            name = _BRIDGE if side == 'bridge' else f'coordinator_{self._client.leader}'
            self._rig.kill(name)
            await asyncio.sleep(_DOWN_S)
            self._rig.start(name)

    # -- what is heard --------------------------------------------------------------------------

    async def _read(self) -> None:
        """Take in what the broker stores, while it is up."""
        while True:
            with suppress(*LOST):
                await self._broker.take()
            await asyncio.sleep(0.2)

    async def _hear_out(self, customers: Customers) -> None:
        """Wait until all is heard, or nothing has come for a while."""
        wanted, heard, since_s = len(LIFE) * len(customers.told), -1, time.monotonic()
        names = set(customers.told)
        while time.monotonic() - since_s < _QUIET_S:
            if len(self._broker.heard) != heard:
                heard, since_s = len(self._broker.heard), time.monotonic()
                if sum(one.order_id in names for one in once(self._broker.heard)) >= wanted:
                    return
            await asyncio.sleep(0.5)
            self._rig.check()

    async def _until(self, holds: Callable[[], object], failure: str) -> None:
        """Follow the leader until something holds; raises BenchFailed, or ProcessDied."""
        end_s = time.monotonic() + _START_S
        while not holds():
            if time.monotonic() > end_s:
                raise BenchFailed(f'{failure} within {_START_S:g} s, see {self._rig.run / "logs"}')
            await asyncio.sleep(0.05)
            self._client.hear(0.0)
            self._rig.check()
