# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot's stops over the real relay and link code, in virtual time."""

from functools import cache
from itertools import count
from types import SimpleNamespace

from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.domain.stops.stop_set import stop_id
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.stop_topics import received_stops
from robot_swarm_orch.nodes.robot.stop_link import StopLink
from robot_swarm_orch.nodes.virtual.dds import Domain, VirtualEndpoints
from robot_swarm_orch.nodes.virtual.hosts import Hosts
from robot_swarm_orch.sim.signed_network import Authentication
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop, Lease

ROBOT = 'r1'
SITE = load_site({'name': 'hall', 'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
                  'places': {'park': ['parking', 'a'], 'end': ['station', 'b']}})


@cache
def _rings():
    return Authentication((ROBOT, 'r2'), ('c1',)).rings


class RelayRig:
    """
    Relays, a robot, and a leader that grants leases whatever the stops.

    `cuts` has the (sender, receiver) that are cut; `wired` stands for the wired network.
    `delays(burst)` returns the delay of each copy of a datagram that arrives.
    """

    def __init__(self, has_keys=False, relays='ab', seed=1, site=SITE):
        """Start all processes."""
        self.cuts, self.delays, self.wire = set(), lambda burst: (0.0,), Wire('hall')
        self.domain = Domain(lambda *ends: self.cuts.isdisjoint((end, 'wired') for end in ends))
        self.hosts = Hosts(site, dict.fromkeys(relays, 'c1'), _rings() if has_keys else {},
                           self.domain, self._transmit, seed)
        self.checker, self.relays, self.held = self.hosts.checker, self.hosts.relays, set()
        self.leader, self.gateway = self.publisher('c1'), self.publisher('operator')
        self._air, self._journal, self._numbers = [], MemoryJournal(), count(1)
        self.boot()

    def publisher(self, member):
        """Return the endpoints of a new process."""
        return VirtualEndpoints(self.domain, member, self.hosts.guard(member, self.wire))

    def boot(self):
        """Start the robot on its journal."""
        self.robot = self.hosts.start_robot(ROBOT)
        self.latch = StopLatch(self._journal.load().latch)
        self._stop_link = StopLink(None, self.robot, self.robot.wire)
        self._own = self.robot.inbox(None, topics.ROBOT_STOP)

    @property
    def in_use(self):
        """Return the relay that the robot uses."""
        return self.robot.client.status(self.domain.now_s).relay

    @property
    def standby(self):
        """Return another relay."""
        return min(self.relays.keys() - {self.in_use})

    def stop(self, reason, is_fleet=False, seq=None):
        """Return a new stop, with a unique `seq` by default."""
        self.checker.stopped(reason, None if is_fleet else ROBOT)
        return EmergencyStop('panel', 2 ** 60 + next(self._numbers) if seq is None else seq, True,
                             reason, None, is_fleet, self.domain.unix_ns())

    def release(self, stop):
        """Return the release of a stop."""
        self.checker.released(stop.reason)
        return release_of(stop)

    def publish(self, act, by=None):
        """Publish and return an act. Only the `gateway` stays, and keeps what it has published."""
        (by or self.publisher('operator')).publish(
            topics.EMERGENCY_STOP if act.is_fleet else topics.ROBOT_STOP,
            self.wire.write_stop(act), [act.reason] * act.active, by is self.gateway,
            **{} if act.is_fleet else {'robot': ROBOT})
        self.domain.advance(self.domain.now_s + 1e-6)
        return act

    def _transmit(self, burst):
        if (burst.sender, burst.receiver) not in self.cuts:
            self._air += [(self.domain.now_s + delay_s, burst._replace(datagrams=[data]))
                          for data in burst.datagrams for delay_s in self.delays(burst)]

    def _deliver(self):
        air, now_s = self._air, self.domain.now_s
        self._air = [one for one in air if one[0] > now_s]
        for due_s, burst in air:
            if due_s <= now_s:
                self.hosts.deliver(burst)

    def step(self, step_s):
        """Let time pass, then give each process one turn."""
        now_s = self.domain.now_s + step_s
        self.domain.advance(now_s)
        if ROBOT in self.hosts.robots:
            self.robot.flush()
        self._deliver()
        self.leader.publish(topics.LEASE, self.wire.lease_to_send(
            Lease(1, 'c1', next(self._numbers), 1.0, ((ROBOT, 1),))))
        for relay in self.relays.values():
            relay.step()
        self._deliver()
        if ROBOT in self.hosts.robots:
            self._tick(now_s)

    def _tick(self, now_s):
        for act in self._stop_link.receive() + received_stops(self._own, self.robot.wire, False):
            self.latch.hear(act)
        self.latch.keep(self._journal, now_s)
        self._stop_link.publish(now_s, [SimpleNamespace(robot=ROBOT, agent=self)])
        self.held = {stop.reason for stop in self.latch.stops}
        self.checker.feed(now_s, ROBOT, self.held)

    def run(self, for_s, step_s=0.1):
        """Take steps for some time; return itself."""
        for _ in range(round(for_s / step_s)):
            self.step(step_s)
        return self


def release_of(stop):
    """Return a release that names a stop."""
    return EmergencyStop('desk', 2 ** 61, False, '', (stop_id(stop),), stop.is_fleet)
