# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Our side of `swarm bench consensus`: three coordinator processes over DDS, and a client of theirs.

A write is an order: from handing it in on the order topic to the status that says ACCEPTED, which
leaves once the order is on disk on a majority. The client is told of the leader by its leases.
Both are heard the moment they come (`WaitSet`), with no executor between.
"""

from contextlib import ExitStack
import os
from pathlib import Path
import time
from typing import Iterable, Optional, Set

from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig
from robot_swarm_orch.evaluation.benchmarks.harness import wait_until
from robot_swarm_orch.evaluation.benchmarks.subjects import (
    BenchFailed, Failover, MEMBERS, PATIENCE_S, RETRY_S, Timers)
from robot_swarm_orch.evaluation.trials.demo_client import metrics_in
from robot_swarm_orch.network.client.current_leader import CurrentLeader
from robot_swarm_orch.network.client.retries import Unanswered
from robot_swarm_orch.network.security.key_files import KEYS
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderState

RESEND_S = 0.5     # as the command line's client
_IDS = tuple(f'c{number + 1}' for number in range(MEMBERS))


class SwarmGroup:
    """
    The group of three coordinators; see `subjects.Group`. `robots` run beside them.

    site_id, domain: as a shard of its own; else the demo's site on the domain of the environment.
    signed: all of them have keys, and sign what they say.
    """

    def __init__(self, folder: Path, timers: Timers, robots: int = 0, seed: int = 1,
                 site_id: str = '', domain: Optional[int] = None, signed: bool = False):
        """Start nothing yet."""
        self.name = 'signed' if signed else 'swarm'
        self._folder, self._signed = Path(folder), signed
        self.stays_open = robots > 0
        self._options = {'robots': robots, 'seed': seed, 'site_id': site_id, 'domain': domain,
                         'signed': signed, 'coordinator': {
                             'heartbeat_s': timers.heartbeat_s,
                             'election_min_s': timers.election_s,
                             'election_max_s': 2.0 * timers.election_s}}
        self._site = load_site(default_site_file(), site_id)
        self._stream = OrderStream(self._site, seed, robots)
        self._rig, self._open = None, ExitStack()
        self._killed = ''

    # -- processes ------------------------------------------------------------------------------

    def open(self) -> None:
        """Start a fresh group, and wait until one leads and all are in step."""
        if self._rig is not None:
            return
        self._rig = self._open.enter_context(Rig(self._folder, **self._options))
        self.plan = self._rig.plan
        self._client = self._open.enter_context(self.client())
        self._wait_in_step(0)
        self._await(lambda: self._client.robots >= len(self.plan.robots),
                    f'not all of {len(self.plan.robots)} robots were enrolled')

    def client(self) -> 'Client':
        """Return a new client of this group."""
        return Client(self.plan.site_id, self._site.node_count, self.plan.domain)

    def order(self):
        """Return the next order."""
        return self._stream.next()

    def close(self) -> None:
        """Stop the processes and leave ROS."""
        self._open.close()
        self._rig = None
        if self._signed:  # the next group's client has none
            os.environ.pop(KEYS, None)

    def restore(self) -> None:
        """Start the killed coordinator again, and wait until it has committed what others had."""
        client = self._client
        target = max(client.commits.get(self._pid(node), 0) for node in _IDS)
        self._rig.start(f'coordinator_{self._killed}')
        self._wait_in_step(target)

    def _pid(self, node_id) -> int:
        return self._rig.pid(f'coordinator_{node_id}')

    def _wait_in_step(self, index):
        """Wait until one leads and all processes say that they have committed entry `index`."""
        self._await(lambda: self._client.leader and all(
            self._client.commits.get(self._pid(node), -1) >= index for node in _IDS),
            'the coordinators were not in sync')

    def _await(self, holds, otherwise):
        """Hear the group until something holds; raises BenchFailed."""
        self._rig.until(holds, otherwise, step=lambda: self._client.hear(RETRY_S))

    # -- the client -----------------------------------------------------------------------------

    def write(self) -> None:
        """Hand one order in, and wait until it is accepted."""
        self.write_many(1, 1)

    def write_many(self, count: int, at_once: int) -> None:
        """Have `count` orders accepted, up to `at_once` of them under way."""
        self._client.commit((self.order() for _ in range(count)), PATIENCE_S, at_once)

    def fail_over(self) -> Failover:
        """Kill the leader, and hand one new order in again and again until it is accepted."""
        client, order = self._client, self.order()
        client.hear(0.0)
        self._killed, term = client.leader, client.term
        killed_s = self._rig.kill(f'coordinator_{self._killed}')
        write_s = lead_s = None
        words: Unanswered = Unanswered(RETRY_S)
        words.add(order.order_id, order)
        while write_s is None or lead_s is None:
            now_s = time.monotonic()
            if now_s - killed_s > PATIENCE_S:
                raise BenchFailed(f'no new leader accepted an order within {PATIENCE_S:g} s; the '
                                  f'logs are in {self._rig.run / "logs"}')
            for word in words.due(now_s):
                client.send(word)
            if order.order_id in client.accepted(RETRY_S):
                write_s = write_s or time.monotonic()
                words.answered(order.order_id)
            if client.term > term and lead_s is None:
                lead_s = time.monotonic()
        return Failover(write_s - killed_s, lead_s - killed_s)


class Client(Connection):
    """Hands orders in, and hears what becomes of them, who leads, and how the processes do."""

    def __init__(self, site_id: str, node_count: int, domain: Optional[int] = None):
        """Join ROS, on the domain of the environment if None; signals stay with the caller."""
        self.commits = {}  # process id -> the commit index that it told last
        super().__init__(Wire(site_id, node_count), 'swarm_bench', domain_id=domain,
                         make_clock=lambda *_: None)
        self._orders = self.endpoints.outlet(self.node, topics.ORDER)
        self._statuses, self._leases, self._views, self._health = (
            self.endpoints.inbox(self.node, topic) for topic in (
                topics.TASK_STATUS, topics.LEASE, topics.FLEET_STATUS, topics.DIAGNOSTICS))
        self._ears = WaitSet(self.node.context, (self._statuses, self._leases))
        self._reign = CurrentLeader()
        self._accepted: Set[str] = set()
        self._unanswered: Unanswered[Order] = Unanswered(RESEND_S)
        self._slow_due_s = 0.0

    @property
    def leader(self) -> str:
        """Return who leads, '' while nobody was heard."""
        return '' if self._reign.lease is None else self._reign.lease.leader_id

    @property
    def term(self) -> int:
        """Return the term of who leads."""
        return 0 if self._reign.lease is None else self._reign.lease.term

    @property
    def robots(self) -> int:
        """Return how many robots drive, as the leader tells."""
        view = self._reign.view
        return 0 if view is None else sum(mode.name == 'AUTOMATIC' for mode in view.modes)

    @property
    def unanswered(self) -> int:
        """Return how many orders that were handed in are not accepted yet."""
        return len(self._unanswered)

    def send(self, order) -> None:
        """Say an order once."""
        self._orders.send(self.wire.order_to_send(order))

    def hand_in(self, order) -> None:
        """Say an order now, and again until it is accepted."""
        self._unanswered.add(order.order_id, order)
        self._say_due()

    def commit(self, orders: Iterable[Order], patience_s: float, at_once: int = 1) -> float:
        """Submit orders, so many at a time; return how long until all were accepted [s]."""
        def wait(open_max: int) -> None:
            wait_until(lambda: self.unanswered <= open_max, patience_s,
                       'an order was not accepted (logs: below --out)',
                       lambda: self.accepted(0.05))
        began_s = time.monotonic()
        for order in orders:
            self.hand_in(order)
            wait(at_once - 1)
        wait(0)
        return time.monotonic() - began_s

    def _say_due(self) -> None:
        for order in self._unanswered.due(time.monotonic()):
            self.send(order)

    def accepted(self, for_s: float) -> set:
        """Return the ids of orders that were accepted, waiting for a word up to `for_s`."""
        self.hear(for_s)
        result, self._accepted = self._accepted, set()
        return result

    def hear(self, for_s: float) -> None:
        """Take in what has come, or comes first within a time."""
        self._ears.wait(for_s)
        for status in self.wire.hear_all(self.wire.read_status_bytes, self._statuses.all_raw()):
            if OrderState.ACCEPTED <= status.state <= OrderState.DONE:
                self._accepted.add(status.order_id)
                self._unanswered.answered(status.order_id)
        self._say_due()
        for lease in self.wire.hear_all(self.wire.read_lease, self._leases.all()):
            self._reign.hear_lease(lease)
        now_s = time.monotonic()
        if now_s >= self._slow_due_s:
            self._slow_due_s = now_s + 0.05
            self._hear_slow()

    def _hear_slow(self):
        """Take in what comes once a second, and is not timed."""
        for view in self.wire.hear_all(self.wire.read_view, self._views.all()):
            self._reign.hear_view(view)
        for _, values, metrics in metrics_in(*self._health.all()):
            if 'consensus_commit_index' in metrics.counters:
                self.commits[int(values['pid'])] = metrics.counters['consensus_commit_index']
