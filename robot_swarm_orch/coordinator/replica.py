# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One coordinator: inputs -> Raft -> apply -> decide -> outputs.

A Replica has no thread, clock, socket or log file of its own (the store it is given does the disk
work). The shell hands in what it hears, calls `tick` every `tick_s`, and after each of these
`poll`, whose Outputs it sends. Times are seconds of the shell's steady clock.

The flow of `poll`, top to bottom: persist what Raft wants kept, apply what is committed, let the
leader decide on it and propose, until nothing is left to do; then gather what is to be said. So
grants, commands and statuses leave only after the entry behind them is committed.

A replica that was away for longer than the longest election timeout (frozen, swapped out) steps
down before it does anything else, as one does that has lost its quorum for so long. After a
shorter stall a leader goes on, until it hears of another: its followers may have stalled too, on a
disk or host that they share. One whose disk refuses falls silent until the disk takes its log
again (`replication/disk_watch.py`). One that only works slowly is not away: it sends heartbeats
between pieces of work (`show_life`), and a thread of the shell does within one (`keep_alive`).
"""

from dataclasses import replace
from functools import partial
from math import inf
from typing import Callable, NamedTuple, Optional

from robot_swarm_orch.coordinator.back_pressure import ORDERS_AT_ONCE
from robot_swarm_orch.coordinator.containment import Kernel, WorkingOn
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.coordinator.obstacle_list import list_obstacles
from robot_swarm_orch.coordinator.outputs import (  # noqa: F401 - released as names of this module
    gathered, NOTHING, Outputs, STATUSES_AT_ONCE)
from robot_swarm_orch.coordinator.overview import alarm_in_words, status_of, why_few_refuges
from robot_swarm_orch.coordinator.replication.disk_watch import DiskWatch
from robot_swarm_orch.coordinator.replication.group import (
    check_voters, group_word, GroupActs, name_if_due, raft_config, reachable)
from robot_swarm_orch.coordinator.replication.keep_alive import KeepAlive
from robot_swarm_orch.coordinator.replication.snapshots import Snapshots
from robot_swarm_orch.coordinator.state.events import Batch
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.renaming import renaming
from robot_swarm_orch.coordinator.state.stored_reasons import for_earlier_releases
from robot_swarm_orch.coordinator.words import silent, waits
from robot_swarm_orch.domain.recovery import RecoveryPlan
from robot_swarm_orch.errors import NotLeader
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.raft import (
    DiskRefused, may_precede_save, NORMAL, Raft, RaftLog, Role)
from robot_swarm_orch.raft.interfaces import LogStore
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import GroupAct
from robot_swarm_orch.util.background_jobs import BackgroundJobs
from robot_swarm_orch.util.codec import pack, unpack


# An alarm that was heard is proposed again after this long [s].
_ALARM_AGAIN_S = 0.5


class Lifeline(NamedTuple):
    """What a leader needs of its shell to stay in touch with its followers while it works."""

    now: Callable[[], float]  # the clock of `now_s`
    send: Callable[[object], None]  # a Raft message
    listen: Callable[[], None]  # hands those that have come to `Replica.receive`


class Replica:
    """
    One coordinator of a group.

    config: CoordinatorConfig. site: Site. robot: RobotConfig that every robot of the fleet keeps.
    store: what the log is kept in (raft.MemoryStore or FileStore); load() is called here. rng:
    random.Random. planner: edge.planning.Planner for travel times, made if None. placement:
    ((robot, node), ...) that the first leader of an empty log enrols. observe(name, value [s]):
    takes measurements. perf: clock for measurements only [s]. count(name): takes counts.
    ros_time: for deadlines only [s]; 0: unknown. witness(entry): is shown each committed Raft
    entry before it is applied, for judges and audit. send_early(message): takes Raft messages that
    may leave while the disk works (raft.may_precede_save), so that the disks of leader and
    followers work at the same time; without it they wait for the next Outputs. leader: what makes
    the leader, with the arguments of Leader. notes: notes.Notebook that gets what is applied.
    clock: bounds how long an allocation is improved [s]; without one it takes the time that it
    needs, as in virtual time. group_id: random number, the id of a group that this one founds or
    names (raft/members.py); 0: it gives none. workshop: where sites are worked out; None: at once,
    which holds consensus up. lifeline: for `show_life`; None where work takes no time. plugins:
    PluginHost for those that `config` names. plan_runner: runs the traffic planner; None: inline.

    `speakers` is set by the shell while the group has no id: the other coordinators whose release
    knows of ids. Exceptions of policy code are contained once it sets `containment.on_failure`.

    Where the site was changed while the fleet drove, the log's version counts, not `site`. Raises
    ConfigError when the log was laid for another roadmap and does not hold it, or `voters` would
    found a second group beside the log's.
    """

    def __init__(self, config, site, robot, store: LogStore, rng, planner=None, placement=(),
                 observe: Optional[Callable[[str, float], None]] = None,
                 perf: Optional[Callable[[], float]] = None,
                 witness: Optional[Callable[[object], None]] = None,
                 count: Optional[Callable[[str], None]] = None,
                 ros_time: Optional[Callable[[], float]] = None,
                 send_early: Optional[Callable[[object], None]] = None, leader=Leader,
                 notes=None, clock: Optional[Callable[[], float]] = None, group_id: int = 0,
                 workshop: Optional[BackgroundJobs] = None, lifeline: Optional[Lifeline] = None,
                 plugins=None, plan_runner=None):
        """Load what the store holds; nothing is sent before the first poll."""
        self.config = config
        self.store = store
        self._parts = Context(config, site, robot, rng, planner, placement, observe, perf, count,
                              ros_time, clock, workshop, self.show_life, plugins, plan_runner)
        self.containment = self._parts.containment
        self._disk = DiskWatch()
        self._answers = []
        self._witness = witness
        self._send_early = send_early
        self._lifeline = lifeline
        self.keep_alive = KeepAlive(config)
        self._covered, self._has_unread_answers = None, False
        self._new_leader = leader
        self._notes = notes
        self._group = GroupActs()
        self._group_id = group_id
        self._joins = config.join
        self.speakers = frozenset()
        self.outdated = self.earlier = frozenset()  # see `note_releases`
        self._knows_ledger = self._knows_codes = self._knows_binding = None
        self._begin()
        self._alarm, self._alarm_s = None, -inf
        self._tick_at_s = None
        self._awake_s = None
        self._saving_s = 0.0  # spent on the disk since `_awake_s`
        self._led_s = None  # when somebody was last known to lead, for measuring failover

    def _begin(self):
        """Take up what the store holds; nothing else is known."""
        hard_state, snapshot, entries = self.store.load()
        self.state = FleetState.restore(snapshot.data) if snapshot else FleetState()
        if snapshot:
            self._note_snapshot(snapshot)
        config = replace(self.config, join=self._joins)
        self.raft = Raft(raft_config(config, self._group_id), hard_state,
                         RaftLog(snapshot, entries), self._parts.rng)
        check_voters(config, self.raft.members)
        self._leader = None
        self._parts.follow(self.state)
        self._messages = []
        self._proposed = {}
        self._snapshots = Snapshots(self.config.snapshot_entries, self.raft, self.store,
                                    self.state)
        self._sliced_at_tick = 0

    def _note_snapshot(self, snapshot):
        """Note, for the event log, the snapshot that the state was just restored from."""
        if self._notes is not None:
            self._notes.snapshot(replace(snapshot, data=self.state.brief()), self.state.time_ms)

    def found_or_join(self, is_there):
        """
        While the disk is empty, wait to be added to a group of this name if one is there.

        To be called before each `poll` by a shell that hears of other groups.
        """
        joins = self.config.join or is_there
        if joins != self._joins and not self._disk.refusal:  # a failed store cannot be read
            self._joins = joins
            hard_state, snapshot, entries = self.store.load()
            if not (hard_state.term or snapshot or entries):
                self._begin()

    # Inputs

    def receive(self, now_s, message, group_id=None):
        """Take in a Raft message from another coordinator; group_id: see `Raft.step`."""
        self._wake(now_s)
        if self._disk.refusal:
            return
        self.raft.step(message, group_id)
        if message.sender == self.raft.leader_id:
            self._led_s = now_s

    def hear_report(self, now_s, report):
        """Take in a robot's report; followers need not be given any (see `leads`)."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.receive_report(now_s, report)

    def hear_ack(self, now_s, ack):
        """Take in a robot's answer to a command; the robot repeats it if nobody leads now."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.receive_ack(now_s, ack)

    def hear_device(self, now_s, state):
        """Take in what a door or conveyor says of itself (types.DeviceState)."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.devices.hear(now_s, state)
            self._leader.handovers.hear(now_s, state)
            self._leader.panels.hear(state)
            self._leader.buttons.receive(now_s, state)

    @property
    def floor(self):
        """Return what robots have seen lie in the way (floor_news.Board), for who hears it."""
        return self._parts.floor

    def hear_alarm(self, act):
        """
        Take in an alarm that a program has raised (types.Alarm).

        It is kept until an alarm for the whole site is in the log, also while nobody leads.
        """
        self._alarm = act

    def _raise_alarm(self, now_s):
        """Let the leader take an alarm that was heard; all forget it once there is one."""
        if self.state.alarms.is_site_wide:
            self._alarm = None
        elif self._leader is not None and now_s >= self._alarm_s:
            self._alarm_s = now_s + _ALARM_AGAIN_S
            self._leader.operate(now_s, self._alarm, None)

    def note_lag(self, lag_s):
        """Take in how much later than it was due the shell has read what robots say [s]."""
        if self._leader is not None:
            self._leader.back_pressure.note(lag_s)

    def note_reading(self, now_s):
        """Take in that the shell has read what robots say, or as much as there was time for."""
        if self._leader is not None:
            self._leader.traffic_tick.note_reading(now_s)

    def hear_bid(self, now_s, bid):
        """Take in a robot's bid; nobody waits for one."""
        self._wake(now_s)
        if self._leader is not None:
            self.containment.call('a bid', None, self._leader.dispatch.fleet.bids.hear, now_s, bid)

    def submit(self, now_s, order):
        """Take in an order. Only the leader answers, with a status; clients repeat."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.submit(now_s, order)

    def submit_each(self, now_s, orders):
        """Take in orders, each for itself."""
        for order in orders:
            self.submit(now_s, order)

    def submit_together(self, now_s, orders):
        """Take in orders of which either all are accepted or none; answered as `submit` does."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.submit_together(now_s, orders)

    def read(self, now_s, request_id):
        """Ask when `state` is as new as now; only a leader answers, in `reads`."""
        self._wake(now_s)
        if self._leader is not None:
            self._leader.questions.read(request_id)

    def operate(self, now_s, act, request_id):
        """Take in an operator's act (see `types`); answered in `answers`, once it is decided."""
        self._wake(now_s)
        if isinstance(act, GroupAct):
            with WorkingOn(Kernel.RAFT):
                self._answers += self._group.begin(self.raft, act, request_id)
        elif self._leader is not None:
            self._leader.operate(now_s, act, request_id)
        else:
            self._answers.append((request_id, False, str(NotLeader(self.raft.leader_id))))

    def tick(self, now_s):
        """
        Turn the time since the last call into Raft ticks.

        A follower that was held up counts one heartbeat of that at most: it did not listen.
        """
        self._wake(now_s)
        if self._has_unread_answers:  # or the quorum would seem lost
            self._has_unread_answers = False
            self._lifeline.listen()
        count = int((now_s - self._tick_at_s) / self.config.tick_s + 1e-6)
        if count <= 0:
            return
        self._tick_at_s += count * self.config.tick_s
        if self.raft.role is Role.FOLLOWER:
            count = min(count, self.raft.config.heartbeat_ticks)
            self._follow_site()
        if not self._disk.refusal:
            for _ in range(count):
                self.raft.tick()

    def show_life(self) -> None:
        """
        Send a leader's heartbeats if they are due; to be called between pieces of long work.

        Who calls this is not away, and its followers know it, however slowly the work goes. Their
        answers are left for the shell to wake up by, unless the lead would be lost without them.
        """
        line = self._lifeline
        if line is None or self._tick_at_s is None or self.raft.role is not Role.LEADER:
            return
        now_s = line.now()
        if now_s - self._tick_at_s < self.config.tick_s:
            return
        with WorkingOn(Kernel.RAFT):
            age_s = self._contact_age_s(now_s)
            if age_s is None or age_s > self.config.election_min_s:
                line.listen()
            self.tick(now_s)
            self._follow_role(now_s)
            for message in self.raft.early_messages():
                line.send(message)

    def _wake(self, now_s):
        """Step down first if this replica was away for too long."""
        if self.keep_alive.covered is not self._covered:
            self._catch_up()
        if self._awake_s is None:
            self._tick_at_s = now_s
        elif now_s <= self._awake_s:
            return
        elif now_s - self._awake_s > self.config.election_max_s:
            with WorkingOn(Kernel.RAFT):
                self.raft.step_down(f'stalled for {now_s - self._awake_s:.3f} s, and waited '
                                    f'{self._saving_s:.3f} s of that for the disk')
                self._tick_at_s = now_s
                self._follow_role(now_s)
        self._awake_s, self._saving_s, self.containment.now_s = now_s, 0.0, now_s

    def _catch_up(self):
        """Count the time in which another thread has sent the heartbeats as spent awake."""
        self._covered = term, tick, at_s = self.keep_alive.covered
        if self.raft.role is Role.LEADER and term == self.raft.term and (
                tick > self.raft.tick_count):
            self.raft.skip_to(tick)
            self._tick_at_s, self._has_unread_answers = at_s, True
            self._awake_s = self.containment.now_s = max(self._awake_s, at_s)

    # The flow

    def poll(self, now_s, hurries=False):
        """
        Do all that is to do now and return the Outputs to send.

        hurries: a follower only stores and answers, which its leader waits for; it applies later.
        """
        self._wake(now_s)
        try:
            if not self._disk.refusal or self._disk.is_due(now_s) and self._come_back(now_s):
                if hurries and self.raft.role is Role.FOLLOWER:
                    self._follow_role(now_s)
                    self._run_raft(now_s, applies=False)
                else:
                    self._work(now_s)
        except DiskRefused as error:
            self._fall_silent(now_s, error)
        return self._gather(self._awake_s)

    def _work(self, now_s):
        """Let Raft and the leader work until there is nothing left to do."""
        self._follow_role(now_s)
        if self._alarm is not None:
            self._raise_alarm(now_s)
        while self._run_raft(now_s) or self._decide(now_s):
            self.show_life()
            now_s = self._awake_s
            self._follow_role(now_s)
        self._take_snapshot()

    def _fall_silent(self, now_s, error):
        """Follow nobody and say nothing: what this replica promised now, it would forget."""
        self._disk.refused(now_s, error)
        self.raft.step_down('disk write failed')
        self._follow_role(now_s)
        self._messages = []

    def _come_back(self, now_s):
        """Start anew from what the disk holds, as a new process would."""
        self.store.reopen()
        self._begin()
        self._disk.mended(now_s)
        return True

    def _run_raft(self, now_s, applies=True):
        """Persist, send, apply, advance (the duties of raft/__init__.py); False if idle."""
        ready = self.raft.ready(applies)
        if ready is None:
            return False
        messages = ready.messages
        if self._send_early is not None:
            messages = []
            for message in ready.messages:
                if may_precede_save(message):
                    self._send_early(message)
                else:
                    messages.append(message)
        if ready.hard_state or ready.entries or ready.snapshot:
            started = self._parts.perf()
            self.store.save(ready.hard_state, ready.entries, ready.snapshot)
            took_s = self._parts.perf() - started
            self._saving_s += took_s
            self._parts.observe('sync_s', took_s)
        if ready.snapshot is not None:
            self.state = FleetState.restore(ready.snapshot.data)
            self._snapshots.restart(self.state)
            self._note_snapshot(ready.snapshot)
            self._follow_site()
        self._messages += messages
        for entry in ready.committed:
            self._apply(now_s, entry)
        self.raft.advance()
        if ready.reads and self._leader is not None:
            self._leader.questions.confirm(ready.reads)
        return True

    def _apply(self, now_s, entry):
        """Fold one committed entry; the entry that opens an own term begins the leadership."""
        if self._witness is not None:
            self._witness(entry)
        self._snapshots.note_entry(len(entry.data))
        if entry.kind == NORMAL:
            batch = unpack(entry.data)
            effects = self.state.apply(entry.index, batch)
            if self._notes is not None:
                self.containment.call('the event log', None, self._notes.batch, entry, batch,
                                      effects, self.state)
            self._follow_site()
            if self._leader is not None:
                self._observe_commit(entry.index)
                self._leader.applied(now_s, effects)
            else:
                self._begin_to_lead(now_s, entry)
            return
        self.state.skip(entry.index)
        if self._notes is not None:
            self._notes.other(entry, self.state)
        self._answers += self._group.committed(entry)
        if self._leader is not None:
            self._tell_members()
        else:
            self._begin_to_lead(now_s, entry)

    def _begin_to_lead(self, now_s, entry):
        """Lead, if an entry of an own term was applied and places are called as on the site."""
        if self.raft.role is not Role.LEADER or entry.term != self.raft.term:
            return
        self._parts.follow(self.state)
        names = renaming(self._parts.site, self.state)
        if names is not None:
            self.raft.propose(pack(Batch(self.state.time_ms, (names,))))
            return
        if self._led_s is not None:
            self._parts.observe('failover_s', now_s - self._led_s)
        self._leader = self._new_leader(self._parts, self.state, entry.term, now_s)
        self._tell_members()

    def _tell_members(self):
        members = self.raft.members
        self._leader.voters, self._leader.has_group_id = members.voters, bool(members.group_id)
        self._leader.is_upgraded = self.outdated.isdisjoint(members.all)
        self._leader.requests.earlier_members = tuple(
            sorted(self.earlier.intersection(members.all)))
        self._leader.requests.may_open_ledger = may_open_ledger = (
            self._leader.is_upgraded and self.earlier.isdisjoint(members.all)
            and self._all_members(self._knows_ledger))
        self._leader.may_store_codes = may_open_ledger and self._all_members(self._knows_codes)
        self._leader.may_bind_sequences = (
            self._leader.may_store_codes and self._all_members(self._knows_binding))

    def _all_members(self, known) -> bool:
        """Return whether all members know a feature; known: by member, None if all do."""
        # A member that was not heard may run an earlier release, unless the fleet is new.
        is_new = not self.state.keeper.site_hash
        return known is None or all(known.get(member, is_new) for member in self.raft.members.all)

    def note_releases(self, outdated: frozenset, earlier: frozenset, knows_ledger=None,
                      knows_codes=None, knows_binding=None) -> None:
        """Take in which coordinators run earlier releases; see `Presence`."""
        if knows_codes is None and knows_ledger is not None:  # in doubt, they lack the later mark
            knows_codes = dict.fromkeys(knows_ledger, False)
        if knows_binding is None and knows_codes is not None:
            knows_binding = dict.fromkeys(knows_codes, False)
        releases = outdated, earlier, knows_ledger, knows_codes, knows_binding
        if releases != (self.outdated, self.earlier, self._knows_ledger, self._knows_codes,
                        self._knows_binding):
            (self.outdated, self.earlier, self._knows_ledger, self._knows_codes,
             self._knows_binding) = releases
            if self._leader is not None:
                self._tell_members()

    def _decide(self, now_s):
        """Let the leader propose; False if it has nothing to, or hands over."""
        leader = self._leader
        if leader is None or self.raft.is_handing_over:
            return False
        learner = self.raft.caught_up_learner()
        if learner is not None:
            self.raft.change_members('promote', learner)
        named = name_if_due(self.raft, self.speakers)
        asked = leader.questions.begin(self.raft) or named
        try:
            return leader.decide(now_s, partial(self._propose, leader, now_s)) or asked
        except NotLeader:  # found out by `show_life`; the decision is dropped with its Leader
            if self.raft.role is Role.LEADER:
                self.raft.step_down('began to hand over while deciding')
            return True

    def _propose(self, leader, now_s, events):
        if not self.state.has_reason_codes:
            events = tuple(map(for_earlier_releases, events))
        index = self.raft.propose(pack(Batch(leader.log_time_ms(now_s), events,
                                             int(1000.0 * self._parts.ros_time()))))
        self._proposed[index] = self._parts.perf()
        return index

    def _follow_role(self, now_s):
        """Drop the leadership when Raft says that it is over."""
        if self._lifeline is not None:
            self.keep_alive.follow(self.raft, self._tick_at_s)
        leader = self._leader
        if leader is not None and not (
                self.raft.role is Role.LEADER and self.raft.term == leader.term):
            self._answers += leader.abandoned()
            self._leader = None
            self._led_s = now_s
            self._proposed.clear()

    def _observe_commit(self, index):
        started = self._proposed.pop(index, None)
        if started is not None:
            self._parts.observe('commit_s', self._parts.perf() - started)

    def _follow_site(self):
        """
        Go by the log's version of the site; refuse to work on another one.

        Only a leader needs it at once. A follower that waited for it would miss heartbeats.
        """
        if self._parts.follow(self.state, self._leader is not None) and self._leader is not None:
            self._leader.change_site()

    def _take_snapshot(self):
        """Do a slice of what is to do for one, once a tick at most."""
        if self.raft.tick_count != self._sliced_at_tick:
            self._sliced_at_tick = self.raft.tick_count
            finished = self._snapshots.step()
            if finished is not None and self._notes is not None:
                self._notes.snapshot(*finished)

    # Outputs

    def _gather(self, now_s):
        """Return what has come together, and forget it."""
        leader = self._leader
        if self._group:
            self._answers += self._group.settle(self.raft)
        lease = None
        if leader is not None:
            leader.publish(now_s)
            if leader.leases.is_due(now_s):
                lease = leader.leases.renew(now_s, self._contact_age_s(now_s))
        outputs = gathered(self._messages, self._answers, leader, lease)
        self._messages = []
        self._answers = []
        return outputs

    def _contact_age_s(self, now_s):
        """Return how long ago the newest word was sent that a majority answered, None if none."""
        tick = self.raft.quorum_contact_tick()
        if tick is None:
            return None
        return (self.raft.tick_count - tick) * self.config.tick_s + (now_s - self._tick_at_s)

    @property
    def site(self) -> Site:
        """Return the site that the fleet has, as far as this replica knows."""
        return self._parts.site

    @property
    def led_since(self):
        """Index of the log entry with which this replica began to lead, None if it does not."""
        return None if self._leader is None else self._leader.since_index

    @property
    def term(self):
        """Term in which this replica leads, 0 if it does not."""
        return 0 if self._leader is None else self._leader.term

    @property
    def leads(self):
        """Whether this replica leads; reports and acks are of use to no other."""
        return self._leader is not None

    @property
    def report_period_s(self):
        """Return how seldom robots are asked to report [s]; 0 where they keep their own period."""
        return 0.0 if self._leader is None else self._leader.back_pressure.report_period_s

    @property
    def orders_at_once(self):
        """Return how many orders to read in one go; less than ORDERS_AT_ONCE while behind."""
        return ORDERS_AT_ONCE if self._leader is None else (
            self._leader.back_pressure.orders_at_once)

    @property
    def is_behind(self):
        """Whether this one leads and takes in fewer orders than come, since it is late."""
        return self.orders_at_once < ORDERS_AT_ONCE

    @property
    def disk_refusal(self):
        """Why the log's disk refuses and what happens next, for people; '' while it does not."""
        return self._disk.refusal

    def hears_leader(self, now_s):
        """Return whether this replica leads, or has heard the leader within two heartbeats."""
        return self.raft.role is Role.LEADER or (
            self._led_s is not None and now_s - self._led_s <= 2.0 * self.config.heartbeat_s)

    def group_word(self):
        """Return what this replica knows of the group of coordinators, as JSON can carry it."""
        return group_word(self.raft, self.state.index, self.config.tick_s, self._disk.refusal)

    def hand_over(self):
        """
        Begin to hand the lead over to whoever can take it, for a process that is about to end.

        Returns False while that is under way, True when there is nothing to wait for any more.
        """
        if self.raft.role is not Role.LEADER:
            return True
        if not self.raft.is_handing_over:
            if not reachable(self.raft):
                return True
            self.raft.transfer_leadership()
        return False

    def words(self):
        """Return what the leader can tell people about robots that stand: (waits, silent)."""
        if self._leader is None:
            return [], {}
        return (self.containment.call('an explanation', [], waits, self._leader, self._awake_s),
                silent(self._leader, self._awake_s))

    def needs(self):
        """Return what needs a person (`domain.needs.Needs`); None unless it leads and knows."""
        return self._leader and self.containment.call(
            'an explanation', None, lambda: self._leader.survey.needs(
                self._leader.log_time_ms(self._awake_s), self.doors()[0]))

    def last_report(self, robot: str):
        """Return the last report that this leader has accepted from an enrolled robot, if any."""
        return self._leader and self._leader.reports.report_of(self.state.keeper.numbers[robot])

    def waiting_reason(self, order_id: str):
        """Return why an order waits, as `swarm why` tells it; None if this one cannot say."""
        order = self.state.live.get(order_id)
        return self._leader and order and self._leader.dispatch.status_of(order, True).reason

    def estimates(self, order_ids):
        """Return the answer to a `domain.order_estimates.GetEstimates`; () unless it leads."""
        return () if self._leader is None else self.containment.call(
            'a query', (), self._leader.dispatch.estimates, order_ids)

    def leading_s(self):
        """Return for how long this one has led [s], which bounds the times in `words`."""
        return 0.0 if self._leader is None else self._awake_s - self._leader.reports.since_s

    def plan_recovery(self, asked):
        """Return the answer to a `domain.recovery.PlanRecovery`; None unless this one leads."""
        try:
            return self._leader and self._leader.requests.plan(self._awake_s, asked)[0]
        except Exception as error:
            return RecoveryPlan(problem=self.containment.contain('a query', error).rejection)

    def track_vehicles(self, now_s, positions):
        """Take in positions of manual vehicles; return why one is rejected, or None."""
        return self._parts.vehicles.receive(now_s, positions, self.site)

    def obstacles(self):
        """Return the answer to a `domain.obstacle_list.GetObstacles`."""
        return list_obstacles(self._awake_s, self._parts)

    def doors(self):
        """Return ({device: what it says}, troubles with devices), as far as this one leads."""
        if self._leader is None:
            return {}, []
        now_s, devices, handovers = self._awake_s, self._leader.devices, self._leader.handovers
        chargers = self._leader.batteries.failures()
        return ({**chargers, **devices.says(now_s), **handovers.says(now_s)},
                devices.troubles(now_s) + [*handovers.out_of_order(now_s).values()]
                + [f'charger {name} {state}' for name, state in chargers.items()]
                + self._leader.buttons.troubles(now_s))

    def stalls(self):
        """Return where robots make no progress (domain.stalls.Stall), as far as this one leads."""
        return () if self._leader is None else self._leader.stall_monitor.stalls

    def has_schedule(self) -> bool:
        """Return whether this one leads, and its traffic schedule is in force."""
        return self._leader is not None and self._leader.traffic.scheduling.is_in_force

    def panels(self):
        """Return troubles with fire panels and refuges, in words, as far as this one leads."""
        if self._leader is None:
            return []
        return (self._leader.panels.troubles(self._awake_s, self.site.panels)
                + why_few_refuges(self.state, self.site))

    def alarm(self):
        """Return the alarm that stands and who is in its way, in words; '': none, or no leader."""
        return '' if self._leader is None else alarm_in_words(
            self.state, self.site, self._leader.ros_time())

    def doubles(self, now_s):
        """Return the robots under whose name two boots speak, as far as this replica leads."""
        return [] if self._leader is None else self._leader.reports.doubles(now_s)

    def status(self):
        """Return a dict about this replica for people and metrics."""
        return status_of(self.raft.status(), self.state, self._leader, self._disk)


__getattr__ = old_names(__name__)
