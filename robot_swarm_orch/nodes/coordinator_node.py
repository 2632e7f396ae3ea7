# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The coordinator node: one replica of the fleet's head, between its log on disk and the DDS topics.

Consensus comes first: Raft messages are taken as soon as they come, and a periodic step turns
steady time into the replica's ticks. Everything else is read in that step, and only while this
replica leads: reports and answers at the traffic period. Orders and calls wake a leader up, since
clients wait for the answer, unless it is behind: then they wait for that period, too. What a
follower does not need is thrown away unread. Deactivated, the replica is silent, so the others
elect a new leader.
"""

import inspect
import json
from math import inf
import random
import secrets
from threading import Lock
import time

from robot_swarm_orch.config import check_fleet, CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.back_pressure import ORDERS_AT_ONCE
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.outputs import NOTHING
from robot_swarm_orch.coordinator.replica import Lifeline, Replica
from robot_swarm_orch.coordinator.replication.group import why_foreign
from robot_swarm_orch.coordinator.replication.presence import marked_boot_id, Presence, RANDOM_BITS
from robot_swarm_orch.coordinator.standstills.writer import Retention
from robot_swarm_orch.coordinator.tally import initial_counts
from robot_swarm_orch.domain.needs import needs_to_json
from robot_swarm_orch.domain.simtime.state import run_folder
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import RaftMessage
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.coordinator.cadence import (  # noqa: F401 - released name
    Cadence, TICKS_AT_ONCE)
from robot_swarm_orch.nodes.coordinator.estimate_service import EstimateService
from robot_swarm_orch.nodes.coordinator.front_desk import FrontDesk
from robot_swarm_orch.nodes.coordinator.garbage_collector import GarbageCollector
from robot_swarm_orch.nodes.coordinator.heartbeat_thread import HeartbeatThread
from robot_swarm_orch.nodes.coordinator.internal_errors import InternalErrors
from robot_swarm_orch.nodes.coordinator.load_service import LoadService
from robot_swarm_orch.nodes.coordinator.obstacle_cache import ObstacleCache
from robot_swarm_orch.nodes.coordinator.obstacle_service import ObstacleService
from robot_swarm_orch.nodes.coordinator.order_topics import OrderTopics
from robot_swarm_orch.nodes.coordinator.planner_process import PlannerProcess
from robot_swarm_orch.nodes.coordinator.reading_desk import ReadingDesk
from robot_swarm_orch.nodes.coordinator.record_process import RecordProcess
from robot_swarm_orch.nodes.coordinator.report_service import ReportService
from robot_swarm_orch.nodes.coordinator.robot_topics import (  # noqa: F401 - released names
    READING_S, ROBOTS_MAX, RobotTopics, STRANGERS_MAX)
from robot_swarm_orch.nodes.coordinator.scribe import Scribe
from robot_swarm_orch.nodes.coordinator.settings import CoordinatorParams
from robot_swarm_orch.nodes.coordinator.standstill_service import StandstillService
from robot_swarm_orch.nodes.coordinator.stop_keeper import StopKeeper
from robot_swarm_orch.nodes.coordinator.stored_site import StoredSite
from robot_swarm_orch.nodes.messages.operation_wire import read_alarm
from robot_swarm_orch.nodes.messages.packed.raft_bytes import Envelopes
from robot_swarm_orch.nodes.params import check_ids, declare
from robot_swarm_orch.nodes.process import incident_files
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pacing import Pace
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.site_watch import workshop
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.nodes.robot.connection_checks import Line
from robot_swarm_orch.operations.bringup.plan import holds_log
from robot_swarm_orch.operations.insight.picture import waits_to_json
from robot_swarm_orch.operations.telemetry.event_log import WARNING
from robot_swarm_orch.operations.telemetry.health import judge_coordinator, worst
from robot_swarm_orch.operations.telemetry.trail import CoordinatorTrail
from robot_swarm_orch.plugins.host import PluginHost
from robot_swarm_orch.raft import FileStore, FOUNDED
from robot_swarm_orch.raft.core import HANDED_OVER
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site.versions import forget_drawings
from robot_swarm_orch.types import Mode

# A follower empties its unread queues this often, so that it starts to lead with fresh words [s].
DISCARD_PERIOD_S = 0.5
# Who belongs to no group says so after this long [s].
OUTSIDE_S = 3.0
# The diagnostic message names at most this many stalls.
_STALLS_LISTED = 5


class CoordinatorNode(Host):
    """The lifecycle host of one replica."""

    uses_frames = True

    def __init__(self):
        """Declare and check parameters; raises ConfigError."""
        super().__init__('coordinator')
        self._robot = declare(self, RobotConfig, 'robot.')
        self._config = declare(self, CoordinatorConfig)
        self._options = declare(self, CoordinatorParams)
        check_fleet(self._robot, self._config)
        check_ids(self.site_id, self._config.cluster_id, *self._config.voters)
        self._replica = self._store = self._scribe = self._node = self._stops = None
        self._desk = None
        self._trail = CoordinatorTrail(self.event_log)
        self._leads, self._led_s, self._sync_worst_s = False, self.clock.now_s(), 0.0
        self._disk_refusal, self._stalls = '', ()
        # The first log line of rclpy makes `inspect` index all modules. A leader that paused for
        # that at its first warning could lose the lead, so it is done now.
        inspect.getframeinfo(inspect.currentframe())

    # -- building -------------------------------------------------------------------------------

    def speaks_for(self) -> tuple:
        """Return whose key it needs."""
        return (self._config.node_id,)

    def rejoins(self) -> bool:
        """Return whether it starts on the log of an earlier process."""
        return holds_log(run_folder(self._options.data_dir, self.run))

    def has_contact(self) -> bool:
        """Return whether it follows a leader, so that a cluster restarts one member at a time."""
        return self.active and self._replica.raft.leader_id not in (None, self._config.node_id)

    def build(self) -> None:
        """Open the log, make the replica and the endpoints, and start to tick."""
        config, options, rejoins = self._config, self._options, self.rejoins()
        self._plugins = PluginHost(config, lambda text: self.event_log.event(
            'plugin_failed', WARNING, reason=text))
        self.resources.callback(self._plugins.close)
        self._plan_runner = PlannerProcess(lambda text: self.event_log.event(
            'planner_failed', WARNING, reason=text))
        self.resources.callback(self._plan_runner.close)
        folder = run_folder(options.data_dir, self.run)
        self._store = FileStore(folder, f'{self.site_id}/{config.cluster_id}/{config.node_id}')
        self.resources.callback(self._store.close)
        if self._store.repaired:
            self.event_log.event('log_repaired', WARNING, reason=self._store.repaired)
        self._records = RecordProcess()
        self._scribe = Scribe(folder, Bounds(options.chronicle_age_s, options.chronicle_mib << 20),
                              Places(frozenset(self.site.storage), frozenset(self.site.chargers)),
                              self._records)
        self.resources.callback(self._scribe.close)
        seed = secrets.randbits(63) if options.seed < 0 else options.seed
        rng = random.Random(f'{seed}/{config.node_id}')
        self._kept = StoredSite(folder)
        placement = self.site.place_robots(options.enrol_count) if options.enrol_count else ()

        def make(site):
            return Replica(
                config, site, self._robot, self._store, rng, Planner(site, self._robot),
                placement=placement, observe=self._observe, perf=time.perf_counter,
                count=self.metrics.count,
                ros_time=lambda: 1e-9 * self.clock.ros_ns(),
                send_early=self._send_raft, notes=self._scribe.notes, clock=time.perf_counter,
                group_id=FOUNDED | (2 + secrets.randbits(60)), workshop=workshop(),
                lifeline=Lifeline(self.clock.now_s, self._send_raft, self._listen),
                plugins=self._plugins, plan_runner=self._plan_runner)
        self._replica = self._kept.opened(self.site, make)
        self._errors = InternalErrors(self, config.node_id, self._replica.containment)
        self._contained = self._replica.containment.call
        for name in initial_counts():
            self.metrics.count(name, 0)
        self.metrics.histogram('failover_s')  # told from 0 as well, or the first one is no change
        self._node = self.open_io()
        self._standstills = StandstillService(
            self._node, self.endpoints, self.site_id, self._replica, config.node_id, folder,
            Retention(options.stop_record_days, options.stop_record_mib << 20),
            process=self._records)
        self.resources.callback(self._standstills.close)
        self.resources.callback(self._records.close)  # before its callers, who may wait for it
        self._open(placement)
        self._heartbeats = HeartbeatThread(config, self._replica.keep_alive, self._send_heartbeat,
                                           lambda: self.active)
        self.resources.callback(self._heartbeats.close)
        self._stops = StopKeeper(self._node, self.endpoints, self.wire, config.node_id, folder,
                                 lambda: self._replica.state.keeper.enrolled_names())
        self.resources.callback(self._stops.close)
        self.open_timer(incident_files.PERIOD_S, incident_files.IncidentFileServer(
            self, self._node, (config.node_id,),
            lambda *_: incident_files.process_file(self)).step)
        self.clock.poll()  # building took time
        self._leads, self._led_s = False, self.clock.now_s()
        self._presence = Presence(self.site_id, config.cluster_id, config.node_id,
                                  marked_boot_id(secrets.randbits(RANDOM_BITS)),
                                  self.clock.now_s())
        self._has_begun = False
        self._read_s = self._read_due_s = self._discard_due_s = 0.0
        self._cadence = Cadence(config)
        self._garbage = GarbageCollector()
        period_s = self._cadence.busy_period_s
        self._pace = Pace(period_s, self.metrics, 'consensus_', self.clock.now_s)
        # The first step replays the log; simulation time waits only for the steps after it.
        self.pulse = Pulse(period_s, self._tick, self._ears, self._hear, self.clock,
                           inf if rejoins else self._cadence.slack_s(period_s), on_grid=False)

    def _open(self, placement) -> None:
        """Open all endpoints; those of the enrolled robots too, before they are needed."""
        endpoints, node = self.endpoints, self._node
        own = self._config.node_id
        self._presence_out = endpoints.outlet(node, topics.PRESENCE)
        self._presence_in = endpoints.inbox(node, topics.PRESENCE)
        self._raft_in = endpoints.inbox(node, topics.RAFT, coordinator=own)
        self._raft_out, self._raft_lock = {}, Lock()
        self._envelopes = Envelopes(self.wire, self._config.cluster_id, own)
        for peer in {*self._config.voters, *self._replica.raft.members.all} - {own}:
            self._open_peer(peer)
        self._lease_out = endpoints.outlet(node, topics.LEASE)
        self._status_out = endpoints.outlet(node, topics.TASK_STATUS)
        self._news_out = endpoints.outlet(node, topics.ORDER_NEWS)
        self._view_out = endpoints.outlet(node, topics.FLEET_STATUS)
        self._site_out = endpoints.outlet(node, topics.SITE)
        self._call_out = endpoints.outlet(node, topics.CALL_FOR_BIDS)
        self._asking_out = endpoints.outlet(node, topics.DEVICE_REQUEST)
        self._floor = ObstacleCache(node, endpoints, self.wire, self._replica.floor)
        self._obstacles = ObstacleService(node, endpoints, self.wire, self._replica)
        self._alarms_in = endpoints.inbox(node, topics.ALARM)
        orders_in = endpoints.inbox(node, topics.ORDER)
        self._order_line = Line(node, topics.ORDER.name(site=self.site_id), orders_in,
                                topics.ORDER.message)
        desks = endpoints.desk(node, topics.SUBMIT_ORDER), endpoints.desk(node, topics.OPERATE)
        self._desk = FrontDesk(self._replica, self.wire, *desks)
        self._door = OrderTopics(self._replica, self.wire, self._desk, orders_in,
                                 endpoints.inbox(node, topics.ORDERS), self._status_out)
        readers = tuple(endpoints.desk(node, topic) for topic in (
            topics.GET_ORDER, topics.LIST_ORDERS, topics.GET_LOG, topics.GET_GROUP,
            topics.FIND_ORDERS, topics.PLAN_RECOVERY))
        self._reading_desk = ReadingDesk(self._replica, self._scribe, self.wire, *readers)
        reports = endpoints.desk(node, topics.GET_REPORT), endpoints.desk(node, topics.GET_AUDIT)
        self._report_desk = ReportService(self._scribe, *reports)
        self._load_desk = LoadService(self._replica, self._scribe, self.wire,
                                      endpoints.desk(node, topics.FIND_LOADS))
        self._estimates = EstimateService(self._replica, self.wire,
                                          endpoints.desk(node, topics.GET_ESTIMATES))
        self._ears_of_all = WaitSet(self.context, (self._raft_in,))
        self._ears_of_leader = WaitSet(self.context, (self._raft_in, *self._door.inboxes),
                                       (*desks, *readers, *reports, self._standstills.calls,
                                        self._estimates.calls))
        self._ears_when_behind = WaitSet(self.context, (self._raft_in,), desks[1:])
        self._talk = RobotTopics(
            node, endpoints, self.wire, self._replica, self._trail,
            {robot for robot, _ in placement} | set(self._replica.state.robots))

    def _open_peer(self, peer):
        """Return the publisher to another coordinator, opened before."""
        if peer not in self._raft_out:
            self._raft_out[peer] = self.endpoints.outlet(self._node, topics.RAFT,
                                                         coordinator=peer)
        return self._raft_out[peer]

    def dismantle(self) -> None:
        """Close the log and everything else."""
        super().dismantle()
        self._node = self._stops = self._scribe = self._store = self._replica = None
        self._desk = None

    def stop_safely(self) -> None:
        """Answer the calls that wait for a commit: an inactive replica will not see it."""
        if self._desk is not None:
            self._desk.abandon()

    # -- running --------------------------------------------------------------------------------

    def _ears(self) -> WaitSet:
        """Return what must be heard at once: a leader's clients wait for it, too."""
        if not (self.active and self._replica.leads):
            return self._ears_of_all
        return self._ears_when_behind if self._replica.is_behind else self._ears_of_leader

    def _hear(self) -> None:
        """Take in the Raft messages that have come, and what people handed to a leader."""
        now_s, replica, ears = self.clock.now_s(), self._replica, self._ears()
        if not self._takes_part(now_s):
            self._raft_in.discard()
            return
        follows = replica.hears_leader(now_s) and not self._is_elected
        if follows:
            replica.tick(now_s - self._cadence.busy_period_s)  # that time was before this message
        # Before the time that has passed counts: whoever was held up has not lost its leader.
        self._listen()
        replica.tick(now_s)
        self._watch_leader()
        if follows and (self._is_elected or self._cadence.steps_early(now_s)):
            self.pulse.hurry(0.0)
        if replica.leads:
            if ears.is_called or not ears.heard_only(self._raft_in):
                self._cadence.note_work(now_s)
                self.pulse.hurry(self._cadence.busy_period_s)
            if ears.is_called or self._door.is_reading:
                self._serve(now_s, 0 if replica.is_behind else ORDERS_AT_ONCE)
            elif not ears.heard_only(self._raft_in):
                self._contained('order intake', None, self._door.serve, now_s, ORDERS_AT_ONCE)
        self._send(replica.poll(self.clock.now_s(), hurries=True))

    @property
    def _is_elected(self) -> bool:
        return self._replica.raft.leader_id == self._config.node_id

    def _watch_leader(self) -> None:
        """Keep a leader's heartbeats going through long work; simulation time waits instead."""
        if self._is_elected and not self.shared.simulation_time:
            self._heartbeats.watch()

    def _listen(self) -> None:
        """Hand the Raft messages that have come to the replica."""
        for data in self._raft_in.all_raw():
            word = self.wire.hear(self._envelopes.read, data)
            if word is not None and word[0].to == self._config.node_id:
                self._replica.receive(self.clock.now_s(), word[0],
                                      0 if word[1] == RaftMessage.NO_GROUP else word[1])

    def _hear_presence(self, msg, now_s) -> None:
        """Take in that a coordinator is there; WireError when it is not one of this group."""
        try:
            self._presence.hear(now_s, msg.cluster_id, msg.sender, bytes(msg.payload),
                                msg.group_id)
        except WireError as error:
            raise WireError(f'RaftMessage.payload: from {msg.sender[:80]!r}: {error}') from error
        self.wire.check_envelope(msg, self._config.cluster_id)

    def _tell_presence(self, now_s) -> None:
        """Tell all coordinators of the site that this one is there, a few times a second."""
        self._presence.group_id = self._replica.raft.group_id or RaftMessage.NO_GROUP
        word = self._presence.word(now_s)
        if word is not None:
            self._presence_out.send(self.wire.envelope(
                word, self._config.cluster_id, self._config.node_id, self._presence.group_id))

    def _takes_part(self, now_s) -> bool:
        """
        Return whether this coordinator is active, and has listened before it spoke.

        It has worked once before it hears others: one that leads alone names its group then.
        """
        return self.active and self._has_begun and self._presence.may_speak(now_s)

    def _tick(self) -> None:
        """Run one period of the consensus clock; ConfigError when this one has to give way."""
        self._stops.step(self.clock.now_s(), self.clock.ros_ns)
        self.endpoints.answer_overdue()
        if not self.active:
            return
        self._pace.expect(self.pulse.due_s, self.pulse.period_s)
        with self._pace:
            now_s = self.clock.now_s()
            self._tell_presence(now_s)
            for msg in self._presence_in.all():
                self.wire.hear(self._hear_presence, msg, now_s)
            self._presence.check(now_s)
            if self._presence.may_speak(now_s):
                self._replica.found_or_join(self._presence.hears_group(now_s))
                self._replica.note_releases(self._presence.outdated, self._presence.earlier,
                                            self._presence.knows_ledger,
                                            self._presence.knows_codes,
                                            self._presence.knows_binding)
                if not self._replica.raft.group_id:
                    self._replica.speakers = self._presence.speakers(now_s)
                self._step(now_s)
                self._contained('the stop record', None, self._standstills.step, now_s,
                                self.clock.ros_ns() // 1_000_000)
                self._records.note_fleet(len(self._replica.state.robots))
                self._garbage.step(now_s)
                self._has_begun = True
                self.pulse.period_s = self._cadence.after_step(
                    now_s, self._is_elected, self._replica.hears_leader(now_s))
                self.pulse.slack_s = self._cadence.slack_s(self.pulse.period_s)

    def _step(self, now_s) -> None:
        """Let the replica work, and read what it wants to hear."""
        replica = self._replica
        for msg in self._alarms_in.all():
            replica.hear_alarm(read_alarm(msg))
        self._floor.hear(now_s, replica.leads)
        self._obstacles.serve(now_s)
        self._estimates.serve()
        if not self._is_elected:
            # A follower counts one heartbeat of time in one go, and it has listened for two.
            replica.tick(self.pulse.due_s - self._config.heartbeat_s)
        replica.tick(now_s)
        self._watch_leader()
        orders_at_once = 0 if replica.is_behind else ORDERS_AT_ONCE
        if now_s >= self._read_due_s:
            # Consensus does not wait for what robots say, however much that is.
            self._send(replica.poll(self.clock.now_s()))
            if not replica.leads:
                self._read_due_s = now_s + self._config.traffic_period_s
                if now_s >= self._discard_due_s:
                    self._discard_due_s = now_s + DISCARD_PERIOD_S
                    self._discard()
            else:
                orders_at_once = self._read(now_s, orders_at_once)
        self._serve(now_s, orders_at_once)
        self._send(replica.poll(self.clock.now_s()))

    def _read(self, now_s, orders_at_once) -> int:
        """Read what robots say; return how many orders to take in along with it."""
        period_s, replica = self._config.traffic_period_s, self._replica
        began_s = self.clock.now_s()
        extra_s = self._cadence.extra_reading_s(began_s - self._read_due_s, began_s - self._read_s,
                                                replica.leading_s())
        done = self._talk.hear(began_s, extra_s)
        self._read_s = self.clock.now_s()
        replica.note_reading(self._read_s)
        if extra_s:
            self._stops.step(self._read_s, self.clock.ros_ns)
        lag_s = self._read_s - self._read_due_s
        if not done or replica.is_behind:
            self._cadence.note_work(now_s)
        if not done and lag_s < period_s:
            return orders_at_once
        # A reading that is not done by when the next is due counts as well: it may never be.
        replica.note_lag(lag_s)
        self._read_due_s = now_s + period_s if done else self._read_due_s + period_s
        return replica.orders_at_once

    def _serve(self, now_s, orders_at_once) -> None:
        """Take in acts, and orders and questions if any are wanted; only a leader takes them."""
        if orders_at_once and self._replica.leads:
            self._contained('order intake', None, self._door.serve, now_s, orders_at_once)
        self._contained('a service call', None, self._desk.serve, now_s, orders_at_once)
        if orders_at_once:
            self._contained('a query', None, self._reading_desk.serve, now_s)
            self._contained('a query', None, self._report_desk.serve, self._replica.leads)
            self._contained('a query', None, self._load_desk.serve, now_s)
            self._contained('a query', None, self._standstills.serve)

    def _discard(self):
        """Empty the queues that only a leader reads."""
        self._talk.discard()
        self._door.discard()

    def _send(self, outputs) -> None:
        """Publish what the replica wants said; consensus first, then the lease."""
        wire = self.wire
        for message in outputs.messages:
            self._send_raft(message)
        refusal = self._replica.disk_refusal
        if refusal != self._disk_refusal:
            self._trail.disk(self._disk_refusal, refusal, self._store.repaired)
            self._disk_refusal = refusal
        leads = self._replica.leads
        if leads != self._leads:
            self._leads = leads
            self._read_due_s = self.clock.now_s()  # a lease renews only robots that were heard
            raft = self._replica.raft
            lost = '' if leads or raft.last_step_down == HANDED_OVER else raft.last_step_down
            self._trail.leads(self._replica.led_since, raft.term, lost)
            wire.grow(self._replica.state.keeper.node_count)
            if not leads:
                self._withdraw_view()
        if leads or self._replica.raft.leader_id not in (None, self._config.node_id):
            self._trail.applied(self._replica.state.index)
        if outputs is NOTHING or not leads and not outputs.answers:
            return
        wire.set_time(self.clock.ros_ns())
        wire.group_id = self._replica.raft.group_id
        if outputs.lease is not None:
            self._lease_out.send(wire.lease_to_send(
                self._stops.restrict(outputs.lease, self.clock.now_s())))
        self._talk.tell(outputs.grants, outputs.commands)
        for status in outputs.statuses:
            self._contained('an order status', None, self._send_status, status)
            self._replica.show_life()
        if outputs.statuses and self._news_out.listeners:
            self._contained('an order status', None, self._send_news, outputs.statuses)
        if outputs.call is not None:
            self._call_out.send(wire.write_call(outputs.call))
        for request in outputs.devices:
            self._asking_out.send(wire.write_device_request(request))
        self._floor.publish(outputs.news)
        if outputs.view is not None:
            self._view_out.send(wire.write_view(outputs.view))
        if outputs.site is not None:
            wire.grow(self._replica.state.keeper.node_count)
            if not outputs.site.is_changing:
                forget_drawings()
            self._site_out.send(wire.write_site(outputs.site, self._config.cluster_id,
                                                self._config.node_id))
        self._contained('a service call', None, self._desk.answer, outputs.statuses,
                        outputs.answers)
        self._reading_desk.answer(outputs.reads)

    def _send_status(self, status) -> None:
        self._status_out.send(self.wire.status_to_send(status))
        self._trail.status(status)

    def _send_news(self, statuses) -> None:
        self._news_out.send(self.wire.write_news(self._scribe.notes.details.news(
            statuses, self._replica.state)))

    def _withdraw_view(self) -> None:
        """Take back what is latched: whoever comes late is to hear the present leader alone."""
        self.endpoints.drop(self._view_out)
        self.endpoints.drop(self._site_out)
        self._view_out = self.endpoints.outlet(self._node, topics.FLEET_STATUS)
        self._site_out = self.endpoints.outlet(self._node, topics.SITE)

    def _send_raft(self, message) -> None:
        """Publish one message of consensus."""
        with self._raft_lock:  # a signed publisher numbers its messages
            self._open_peer(message.to).send(self._envelopes.write(
                message, self._replica.raft.members.group_id or RaftMessage.NO_GROUP))

    def _send_heartbeat(self, message) -> None:
        """Publish from the heartbeat thread, which must not open a publisher."""
        if message.to in self._raft_out:
            self._send_raft(message)

    # -- health ---------------------------------------------------------------------------------

    def _observe(self, name, value) -> None:
        """Take in a measurement of the replica."""
        self.metrics.observe(name, value)
        if name == 'sync_s' and value > self._sync_worst_s:
            self._sync_worst_s = value

    def _gather_lead(self) -> None:
        """Tell what only a leader knows, and let it go with the lead: others tell it now."""
        details, metrics = self.details, self.metrics
        metrics.set('consensus_is_leader', int(self._replica.leads))
        known, self._stalls = {}, self._replica.stalls()
        if self._replica.leads:
            known = {'queue_depth': details['orders_waiting'],
                     'queue_bound': self._config.queue_bound,
                     'stalled_robots': sum(len(stall.robots) for stall in self._stalls),
                     'schedule_in_force': int(self._replica.has_schedule()),
                     'orders_open': details['orders_live'] - details['orders_waiting'],
                     **{f'robot_modes.{mode.name.lower()}': details['modes'].count(mode)
                        for mode in Mode}}
        for name in [name for name in metrics.counters
                     if name.startswith(('queue_', 'orders_open', 'robot_modes.', 'stalled_',
                                         'schedule_'))
                     and name not in known]:
            del metrics.counters[name]
        for name, value in known.items():
            metrics.set(name, value)

    def gather(self) -> None:
        """Add what the replica says about itself."""
        super().gather()
        if self._replica is not None:
            self._kept.save()
            self.details = self._replica.status()
            for name in ('term', 'commit_index', 'elections'):
                self.metrics.set(f'consensus_{name}', self.details[name])
            self.metrics.set('report_period_asked_s', self._replica.report_period_s)
            self.metrics.set('log_refused', int(bool(self.details['disk_refusal'])))
            self._gather_lead()
            if self.details['leader'] is not None:
                self._led_s = self.clock.now_s()
            for reason, number in self.details['refused'].items():
                self.metrics.set(f'refused.{reason}', number)

    def samples(self):
        """Return a series for each stall, as of the last `gather`."""
        return [('stall_seconds', stall.labels, stall.for_s) for stall in self._stalls]

    def troubles(self) -> list:
        """Return doubles (of this coordinator, fleet or robots), and what else ails this one."""
        if self._replica is None:
            return []
        now_s = self.clock.now_s()
        found = self._presence.trouble(now_s) or why_foreign(self._replica.raft)
        warnings = (self._kept.trouble, self._scribe.trouble, self._scribe.sums_trouble,
                    self._waits_for_a_group(now_s), self._order_line.unheard(),
                    self._stops.trouble, *self._plugins.failures.values(),
                    *self._errors.texts().values(), self._standstills.trouble,
                    self._plan_runner.failure, self._records.failure)
        doors = [f'{trouble}; robots reroute or wait' for trouble in self._replica.doors()[1]]
        if self._replica.leads:
            doors += self._floor.troubles(now_s, self.site)
        doors += self._replica.panels()
        doors += [stall.text for stall in self._replica.stalls()[:_STALLS_LISTED]]
        alarm = self._replica.alarm()
        return [(2, word) for word in (found, alarm) if word] + [
            (1, word) for word in (*warnings, *doors) if word] + [
            (2, f'two processes report as robot {name!r}, and the newer one is rejected: rename '
             'or stop one of them') for name in self._replica.doubles(now_s)]

    def _waits_for_a_group(self, now_s) -> str:
        """Return what a coordinator waits for that belongs to no group, '' if it does."""
        own, cluster = self._config.node_id, self._config.cluster_id
        if self._replica.raft.members.voters or now_s - self._led_s < OUTSIDE_S:
            return ''
        return (f'{own} has an empty log and is waiting to be added to cluster {cluster!r}: '
                f'`swarm coordinators add {own}`')

    def lacks(self) -> str:
        """Return why this one does not count in its group, '' while it does."""
        if not self.active:
            return 'inactive'
        raft, own = self._replica.raft, self._config.node_id
        if self.details['disk_refusal']:
            return f'storage failed: {self.details["disk_refusal"]}'
        if why_foreign(raft):
            return 'its log belongs to another cluster'
        if own not in raft.members.voters:
            return f'{own} is not a voter'
        if self.details['leader'] is None:
            return 'no leader'
        return 'catching up: it started with an empty log' if raft.status().is_amnesic else ''

    def words(self) -> dict:
        """Return what it knows of the group, for `swarm coordinators`; a leader, of robots too."""
        if not self.active:
            return {}
        words = {'group': json.dumps(self._replica.group_word())}
        if self._replica.leads:
            waits, silent = self._replica.words()
            words.update(waits=waits_to_json(waits), silent=json.dumps(silent),
                         leading_s=f'{self._replica.leading_s():.1f}',
                         doors=json.dumps(self._replica.doors()[0]),
                         needs=needs_to_json(self._replica.needs()))
            if errors := self._errors.texts():
                words['internal_errors'] = json.dumps(errors)
        return words

    def digest(self) -> dict:
        """Return the newest digest of the fleet state, which all replicas note at that entry."""
        digests = {} if self._replica is None else self._replica.state.digests
        return {'fleet_state': {index: digests[index].hex() for index in [*digests][-1:]}}

    def part(self) -> bool:
        """Hand the lead over before the process ends, so that no election is needed."""
        return not self.active or self._replica is None or self._replica.hand_over()

    def active_health(self):
        """Return who leads; a warning while nobody does, an error while the disk refuses."""
        leader, sync_worst_s, self._sync_worst_s = self.details['leader'], self._sync_worst_s, 0.0
        refusal = self.details['disk_refusal']
        if refusal:
            return 2, f'{self.details["role"]}, storage failed: {refusal}'
        leaderless_s = self.clock.now_s() - self._led_s if leader is None else None
        return worst([
            (0, f"{self.details['role']}, term {self.details['term']}, leader {leader}"),
            *judge_coordinator(leaderless_s, sync_worst_s, self.limits)])


main = entry_point(CoordinatorNode)

if __name__ == '__main__':
    main()
