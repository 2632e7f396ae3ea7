# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
All judges of `swarm verify`, fed at every step, and a running hash of everything that happened.

Facts are taken where they cannot be made prettier: votes from the words that leave, commits from
the entries that are about to be applied, disks from the stores, motion from the simulated bases.
"""

from hashlib import blake2b
from itertools import filterfalse
from math import pi

from robot_swarm_orch.config import safe_stop_bound_s
from robot_swarm_orch.edge.program import SILENT_S
from robot_swarm_orch.raft import NORMAL, Role, Vote, VoteReply
from robot_swarm_orch.sim.checkers.checks import (
    AckJudge, CommandJudge, CommitJudge, HushJudge, LeaseJudge, LimiterJudge, LossJudge,
    MandateJudge, OwnerJudge, RestJudge, SentReports, SequenceChecker, VoteJudge)
from robot_swarm_orch.sim.checkers.digging_checks import DiggingChecker
from robot_swarm_orch.sim.checkers.feature_counts import FeatureCounts
from robot_swarm_orch.sim.checkers.fleet_stock import FleetStock
from robot_swarm_orch.sim.checkers.pallet_contact_checks import PalletContactChecker
from robot_swarm_orch.sim.checkers.panel import Judges
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.checkers.restriction_checks import RestrictionChecker
from robot_swarm_orch.sim.checkers.snapshot_checks import SnapshotChecker
from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.checkers.transport_checks import original_of, TransportChecker
from robot_swarm_orch.sim.pallet_work import PalletWork
from robot_swarm_orch.types import Mode, OrderState
from robot_swarm_orch.util.codec import unpack

_COMPARE_EVERY = 10  # steps between comparisons of owners; the hash goes on then too
_MOVING = 0.02       # slower is rest [m/s; rad/s]
_SLACK_S = 0.05      # what steps of 10 ms, and ticks that are late by one, add to leases [s]
_NOT_ACCEPTED = (OrderState.UNKNOWN, OrderState.REFUSED)


class StrictJudges(Judges):
    """Every judge there is."""

    def __init__(self, cluster):
        """Judge a cluster under faults."""
        super().__init__(cluster)
        robot, coordinator = cluster.options.robot, cluster.options.coordinator
        drift = cluster.options.drift_ratio
        self.vote, self.loss, self.commit = VoteJudge(), LossJudge(), CommitJudge()
        self.owner, self.ack, self.turn = OwnerJudge(), AckJudge(), SequenceChecker()
        self.reports = SentReports()
        self.lease = LeaseJudge(self.reports, drift)
        self.command = CommandJudge(self.reports, drift, robot.command_ttl_max_s)
        self.mandate = MandateJudge(coordinator.election_max_s, coordinator.lease_s, drift,
                                    _SLACK_S)
        self.rest = RestJudge(safe_stop_bound_s(robot, coordinator) * (1.0 + 2.0 * drift)
                              + _SLACK_S)
        self.hush = HushJudge(SILENT_S * (1.0 - drift) - _SLACK_S)
        self.limiter = LimiterJudge(robot.odometry_stale_s, robot.scan_stale_s,
                                    robot.scan_required)
        self.restriction = RestrictionChecker()
        self.reservation = ReservationChecker(cluster.world)
        self.transport = TransportChecker({})
        self.snapshots = self.overshoot = self.stock = self.pallet_contact = None
        if (pallets := cluster.world.pallets) is not None:
            self.stock = StockChecker(pallets, lambda: cluster.now_s)
            self.fleet_stock = FleetStock()
            self.digging = DiggingChecker(self._site_of_leader, lambda: cluster.now_s)
            self._pallet_work = PalletWork(cluster.world, pallets, self.stock,
                                           cluster.options.pallets.restocks)
            self.pallet_contact = PalletContactChecker(cluster.world, pallets, self._is_recorded,
                                                       self.owner.nodes_of)
        self.features = FeatureCounts()
        self.followers = []   # functions that get each committed entry once
        self.leaders = []     # (term, id) in the order in which they began to lead
        self._leading = {}    # coordinator -> (term, boot) that was judged
        self._commit = None   # (leader, term, commit index) that was judged last
        self._contact_s = {}  # coordinator -> when it could last exchange words with a majority
        self._links, self._in_contact = None, []  # who can now, and what that follows from
        self._program_s = {}  # robot -> when its program was last dead or frozen
        self._boots = {}      # robot -> (program, boot id)
        self._sites = {}      # robot -> the version of the site that it drove by last
        self._digest = blake2b(digest_size=16)

    def follow(self, orders) -> None:
        """Follow the loads of these orders, and check snapshots, from the first step on."""
        self.transport, self.snapshots = TransportChecker(orders), SnapshotChecker()
        self.turn = SequenceChecker(self.transport.is_delivered)

    @property
    def digest(self) -> str:
        """Return a hash of all that happened so far."""
        return self._digest.hexdigest()

    # Coordinators

    def committed(self, name, entry):
        """Look at an entry that a coordinator calls committed and is about to apply."""
        if not self.prefix.feed(name, entry.index, entry.term, entry.data):
            return
        self._digest.update(b'%d %d ' % (entry.index, entry.term) + entry.data)
        batch = unpack(entry.data) if entry.kind == NORMAL else None
        events = [(type(event).__name__, event) for event in batch.events] if batch else ()
        for kind, event in events:
            if kind == 'OrderPlaced':
                self.ack.place(event.order_id, entry.index, entry.term)
            elif kind == 'LoadStranded':
                self.ack.strand(entry.index, entry.term)
            self.transport.committed(kind, getattr(event, 'order_id', ''))
        if self.snapshots is not None:
            self.snapshots.feed(entry.index, batch)
        events = self._effective(events)
        for kind, event in events:
            if kind == 'DestinationChanged':
                self._redirected(event.order_id, event.drop)
        self.restriction.feed(entry.index, events, self.owner.names, self.owner.owner,
                              self.cluster.site, self.owner.awaited_by)
        self.owner.feed(entry.index, events)
        self.features.feed(events, self.cluster.site.chargers)
        if self.stock is not None and batch is not None:
            self._check_stock(entry.index, batch)
        for follower in self.followers:
            follower(entry)

    def _site_of_leader(self):
        leader = self.cluster.replicas.get(self.cluster.leader() or '')
        return self.cluster.world.site if leader is None else leader.site

    def _is_recorded(self, spot):
        records = self.stock.records
        return spot in records.loads or (spot in records.in_transfer
                                         and not self.stock.excuses.covers(records, spot))

    def _check_stock(self, index, batch):
        update = None
        for event in batch.events:
            self.digging.feed(event, self.fleet_stock.state.live)
        for update in self.fleet_stock.updates(index, batch):
            self._pallet_work.make_true(update)
            self._pallet_work.restock(update)
            self.stock.feed(update)
        if update is not None:
            self.stock.compare()

    def _redirected(self, order_id, drop):
        """Note the new destination of an order; only scenarios change one."""

    def _effective(self, events):
        """Return the events of an entry by which reservations and restrictions are judged."""
        return events

    def spoke(self, name, outputs):
        """Look at what leaves a coordinator."""
        now = self.cluster.now_s
        for message in outputs.messages:
            kind = type(message)
            if kind is Vote:
                self.vote.feed(name, message.term, name)
            elif kind is VoteReply and message.granted:
                self.vote.feed(name, message.term, message.to)
        if outputs.lease is not None:
            self.leader.feed(outputs.lease.term, outputs.lease.leader_id)
            self.mandate.feed(now, name, outputs.lease.duration_s,
                              self._contact_s.get(name, -1e9))
        for status in outputs.statuses:
            if status.state not in _NOT_ACCEPTED and status.order_id not in self.ack.acked:
                if original_of(status.order_id) != status.order_id:
                    self.ack.place_rescue(status.order_id, status.seq)
                self.ack.feed(now, name, status.order_id, self._disks_with, self._quorum())

    def wiped(self, name):
        """Note that a coordinator lost its disk: its earlier votes and terms are forgotten."""
        self._leading.pop(name, None)

    def _disks_with(self, index, term):
        """Return how many disks have an entry, or a snapshot that covers it."""
        count = 0
        for host in self.cluster.hosts.values():
            _, snapshot, entries = host.stored()
            if snapshot is not None and snapshot.index >= index:
                count += 1
            elif entries and entries[0].index <= index <= entries[-1].index:
                count += entries[index - entries[0].index].term == term
        return count

    def _voters(self):
        """Return who votes, after the newest configuration that any replica has committed."""
        newest = max(self.cluster.replicas.values(), key=lambda replica: replica.raft.last_applied,
                     default=None)
        return self.cluster.options.coordinator.voters if newest is None \
            else newest.raft.members.voters

    def _quorum(self):
        return len(self._voters()) // 2 + 1

    def _look_at_links(self):
        """Note who can exchange words with a majority now; return whether anybody can."""
        cluster, now = self.cluster, self.cluster.now_s
        # Of two groups, one in the log and one committed, either may be what counts.
        running = {name: replica.raft.members.voters for name, replica in cluster.replicas.items()
                   if now >= cluster.hosts[name].frozen_until_s}
        links = running, cluster.coordinator_network.cut_changes
        if links != self._links:
            is_open = cluster.coordinator_network.is_open
            self._links, self._in_contact = links, [
                name for name, voters in running.items() if len(voters) // 2 < sum(
                    other == name or other in running and is_open(name, other)
                    and is_open(other, name) for other in voters)]
        for name in self._in_contact:
            self._contact_s[name] = now
        return bool(self._in_contact)

    def _look_at_leader(self, name, replica):
        """Judge a replica that leads."""
        raft = replica.raft
        self.turn.latest_s = max(self.turn.latest_s,
                                 self.cluster.now_s + self.cluster.hosts[name].ros_offset_s)
        key = (raft.term, id(replica))
        if self._leading.get(name) != key:
            self._leading[name] = key
            self.leaders.append((raft.term, name))
            self.leader.feed(raft.term, name)
            self.loss.feed(name, raft.term, self.prefix.log, lambda index: (
                -1 if index < raft.log.base_index else raft.log.term_at(index)))
        commit = name, raft.term, raft.commit_index
        if commit != self._commit:
            self._commit = commit
            self.commit.feed(*commit, raft.log.term_at(raft.commit_index))

    # Robots

    def ticked(self, robot, inputs, outputs):
        """Look at a robot that has just ticked; `outputs` is None if its program died of it."""
        now, name, book = self.cluster.now_s, robot.name, robot.agent and robot.agent.book
        if book is not None:
            self.hush.feed(now, name, book.boot_id, inputs.grants, book.mode == Mode.JOINING,
                           robot.has_told)
        if self.cluster.seconds.get(name) is robot:
            return  # never let in, so it has nothing that the others judge
        if inputs.commands or robot.journal.accepted:
            accepted, robot.journal.accepted = robot.journal.accepted, []
            for record, _ in accepted if self.cluster.customers is not None else ():
                self.turn.begin(now, name, record.order_id, self.cluster.customers.orders)
            self.command.feed(now, name, inputs.commands, accepted,
                              None if outputs is None else outputs.acks, self.lease.term(name))
        if outputs is None:
            return
        boot = (robot.boots, book.boot_id)
        if self._boots.get(name) != boot:
            self._boots[name] = boot
            self.lease.booted(name)
        self._judge_motion(robot, inputs, outputs)
        self._check_stops(robot, inputs, outputs)
        if outputs.load_request is not None:
            self.transport.request(name, outputs.load_request)
        if self.pallet_contact is not None:
            self.pallet_contact.sent(name, robot.agent.runner.goal)
        if outputs.report is not None:
            report = outputs.report
            self.reports.sent(now, name, report.boot_id, report.seq)
            if report.seq >> 32:
                self.hold.feed(name, report.boot_id, report.seq, now, report.held)

    def _finishes_base(self, robot: str) -> bool:
        """Return whether a robot may drive on without a lease; only in mixed fleets."""
        return False

    def _judge_motion(self, robot, inputs, outputs):
        """Judge what a robot's base is told."""
        now, motion, asked = self.cluster.now_s, outputs.motion, robot.asked
        told = (motion.speed_mps, motion.yaw_rate_radps)
        if self._finishes_base(robot.name):
            self.lease.feed(now, robot.name, inputs.leases, False)
            return
        self.lease.feed(now, robot.name, inputs.leases, told != (0.0, 0.0))
        seen, scan = inputs.odometry, inputs.scan
        self.limiter.feed(
            now, robot.name,
            (0.0, 0.0) if asked is None else (asked.speed_mps, asked.yaw_rate_radps), told,
            None if seen is None else inputs.control_s - seen.taken_s,
            None if scan is None else inputs.control_s - scan.taken_s)

    def _look_at_beliefs(self, names):
        """Judge what robots hold, and whether their bodies are inside it."""
        cluster, now = self.cluster, self.cluster.now_s
        bodies = cluster.world.bodies
        for name in names:
            robot = cluster.robots[name]
            index = robot.index
            if robot.agent is not None and robot.agent.book.mode != Mode.JOINING:
                self._sites[name] = robot.agent.site
                held, heir_of = robot.agent.book.held, robot.agent.book.heir_of
                self.owner.expect(now, name, heir_of)
                self.owner.believe(now, name, held)
            else:
                self.owner.believe(now, name, ())
                held, heir_of = self.owner.nodes_of(name), self.owner.awaited_by(name)
            if held and self._is_driving(index):
                x, y, speed_mps = bodies.x.item(index), bodies.y.item(index), bodies.v.item(index)
                site, reserved = self._sites.get(name, cluster.site), frozenset((*held, *heir_of))
                self.inside.on(site).feed(now, name, x, y, reserved)
                if site.free_m:
                    self.reservation.feed(now, site, index, reserved)
                if self.overshoot is not None and abs(speed_mps) > _MOVING:
                    self.overshoot.feed(now, name, x, y,
                                        bodies.yaw.item(index) + pi * (speed_mps < 0.0),
                                        (*held, *heir_of))

    def _is_driving(self, index):
        """Return whether a robot truly moves, and not because a person drives it."""
        world = self.cluster.world
        return (abs(world.v.item(index)) > _MOVING or abs(world.w.item(index)) > _MOVING) and (
            world.robots[index] not in self.cluster.joysticks)

    # The whole

    def moved(self, happenings):
        """Look at the world, which has just moved."""
        super().moved(happenings and [self.transport.feed(happening) for happening in happenings])
        for happening in happenings:
            self.turn.feed(happening)
            self._digest.update(repr(happening).encode())
            if happening.kind == 'missed':
                self.stock.report(happening.time_s, f'the forks of {happening.robot} miss: '
                                  f'{happening.action}')
        if self.pallet_contact is not None:
            self.pallet_contact.feed(self.cluster.joysticks)

    def stepped(self):
        """Look at the whole, at the end of a step."""
        cluster, now = self.cluster, self.cluster.now_s
        world = cluster.world
        for name, replica in cluster.replicas.items():
            if replica.raft.role is Role.LEADER:
                self._look_at_leader(name, replica)
        possible = self._look_at_links()
        self._look_at_beliefs(cluster.due_robots())
        for robot in cluster.robots.values():
            if robot.agent is None or now < robot.frozen_until_s:
                self._program_s[robot.name] = now
        moving = [] if possible else [name for index, name in enumerate(world.robots)
                                      if self._is_driving(index)]
        late_s = 0.0
        if moving and any(now - self._program_s.get(name, -1e9) < 5.0 for name in moving):
            late_s = cluster.options.robot.react_s
        self.rest.feed(now, possible, moving and list(filterfalse(self._finishes_base, moving)),
                       late_s)
        if cluster.steps % _COMPARE_EVERY == 0:
            self._compare()

    def _compare(self):
        """Compare owners in all replicas that are as far as the judge, and go on with the hash."""
        cluster, update = self.cluster, self._digest.update
        for name, replica in cluster.replicas.items():
            if replica.state.index == self.owner.index:
                keeper = replica.state.keeper
                self.owner.compare(cluster.now_s, name, keeper.owner, keeper.blocked)
            if self.snapshots is not None:
                self.snapshots.compare(name, replica.state)
            raft = replica.raft
            update(f'{name} {raft.role} {raft.term} {raft.commit_index} {raft.last_index};'
                   .encode())
        update(cluster.world.x.tobytes() + cluster.world.y.tobytes()
               + b'%d %d' % (cluster.network.sent, cluster.coordinator_network.sent))
