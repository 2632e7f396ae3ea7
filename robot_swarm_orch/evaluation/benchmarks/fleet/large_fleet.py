# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a large fleet costs its leader over DDS, and how soon a killed leader is replaced.

Three coordinators lead the robots of `light_fleet.py`, which always have orders. Each robot has
its own topics, as on a real site, but all share this process and its DDS participant.
"""

from contextlib import closing
import json
from math import sqrt
from pathlib import Path
import sys
import time
from typing import Any, Callable, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.evaluation.benchmarks.catalog import LeaderOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig
from robot_swarm_orch.evaluation.benchmarks.harness import (
    family_cpu_s, family_mib, quiet_collector, resident_mib, tell, timed)
from robot_swarm_orch.evaluation.benchmarks.services.light_fleet import LightFleet, STEP_S
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.coordinator.garbage_collector import GarbageCollector
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.ready_subscriptions import ReadySubscriptions
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import read_site, Site
from robot_swarm_orch.types import Command, Grant, Lease
from robot_swarm_orch.util.documents import Document

BACK_S, PATIENCE_S = 15.0, 45.0
_SAMPLES = 10  # of the leader's memory


def warehouse_for(robots: int, path: Path) -> str:
    """Write the file of a warehouse like the demo's that has room for so many."""
    drawing, larger = read_site(default_site_file()), sqrt(robots / 100.0)
    measures = drawing['warehouse']
    measures['columns'] = max(8, 2 * round(measures['columns'] * larger / 2))
    measures['blocks'] = max(1, round(measures['blocks'] * larger))
    path.write_text(json.dumps(drawing), encoding='utf-8')
    return str(path)


class FleetOnDds(Connection):
    """Connects a light fleet, and a client that keeps it supplied with orders."""

    def __init__(self, site: Site, robots: int):
        """Join ROS."""
        super().__init__(Wire(site.name, site.node_count), 'swarm_bench',
                         make_clock=lambda *_: None)
        self.robots, self.desk = LightFleet(site, robots), OrderDesk(OrderStream(site, 1, robots))
        self.lease = Lease(0, '', 0, 0.0, ())
        self.sends_orders = False
        self.reports = 0
        self.answered: Set[Tuple[str, type]] = set()  # the robots' inboxes that have had mail
        self.late_s = 0.0  # by how much this process has fallen behind, in total
        self.latest_s = 0.0  # and in one step
        node, endpoints = self.node, self.endpoints
        self._outlets = {topic: endpoints.outlet(node, topic) for topic in (
            topics.ROBOT_REPORT, topics.COMMAND_ACK, topics.BID, topics.ORDER)}
        self._inboxes = {topic: endpoints.inbox(node, topic) for topic in (
            topics.LEASE, topics.FLEET_STATUS, topics.CALL_FOR_BIDS, topics.TASK_STATUS)}
        self._own_inboxes = {name: (endpoints.inbox(node, topics.AUTHORITY, robot=name),
                                    endpoints.inbox(node, topics.COMMAND, robot=name))
                             for name in self.robots.world.robots}
        self._ready = ReadySubscriptions(
            node.context, (one for both in self._own_inboxes.values() for one in both))
        quiet_collector()
        self._garbage = GarbageCollector(sys.maxsize)  # a long pause would end all leases at once
        self._due_s = time.monotonic()

    def step(self) -> None:
        """Wait for the next step, and take it."""
        ahead_s = self._due_s - time.monotonic()
        time.sleep(max(0.0, ahead_s))
        lost_s = max(0.0, -ahead_s - STEP_S)
        self.late_s, self.latest_s = self.late_s + lost_s, max(self.latest_s, lost_s)
        self._due_s += STEP_S + lost_s
        self._garbage.step(time.monotonic())
        self._receive()
        now_s = time.monotonic()
        published = self.robots.step(now_s, self._mail)
        self.wire.set_time(time.time_ns())
        for outputs in published:
            self._publish(outputs)
        if self.sends_orders:
            self.desk.refill(now_s)
            for order in self.desk.due(now_s):
                self._outlets[topics.ORDER].send(self.wire.write_order(order))

    def _receive(self) -> None:
        wire, inboxes = self.wire, self._inboxes
        self._ready.look()
        lease: Optional[Lease] = wire.hear_newest(wire.read_lease, inboxes[topics.LEASE])
        if lease is not None and lease.term >= self.lease.term:
            self.lease = lease
        self.robots.hear(lease, wire.hear_newest(wire.read_view, inboxes[topics.FLEET_STATUS]),
                         wire.hear_newest(wire.read_call, inboxes[topics.CALL_FOR_BIDS]))
        for status in wire.hear_all(wire.read_status, inboxes[topics.TASK_STATUS].all()):
            self.desk.hear(time.monotonic(), status)

    def _mail(self, robot: str) -> Tuple[Tuple[Grant, ...], Tuple[Command, ...]]:
        wire, (grants, commands) = self.wire, self._own_inboxes[robot]
        mail = (wire.hear_all(wire.read_grant_bytes, grants.all_raw()),
                wire.hear_all(wire.read_command, commands.all()))
        self.answered.update((robot, type(messages[0])) for messages in mail if messages)
        return mail

    def _publish(self, outputs: Outputs) -> None:
        wire, outlets = self.wire, self._outlets
        if outputs.report is not None:
            outlets[topics.ROBOT_REPORT].send(wire.report_to_send(outputs.report))
            self.reports += 1
        if outputs.bid is not None:
            outlets[topics.BID].send(wire.write_bid(outputs.bid))
        for ack in outputs.acks:
            outlets[topics.COMMAND_ACK].send(wire.write_ack(ack))


def _drive(rig: Rig, fleet: FleetOnDds, for_s: float) -> None:
    end_s = time.monotonic() + for_s
    while time.monotonic() < end_s:
        fleet.step()
    rig.check()


def leader_load(rig: Rig, fleet: FleetOnDds, duration_s: float) -> Document:
    """Return what a fleet that starts its work costs the leader."""
    term, pid = fleet.lease.term, rig.pid(f'coordinator_{fleet.lease.leader_id}')
    fleet.robots.lease_stops, fleet.reports, fleet.late_s, fleet.latest_s = 0, 0, 0.0, 0.0
    began_s, cpu_s, cores = time.monotonic(), family_cpu_s(pid), rig.meter()
    own_s = time.process_time()
    memory_mib: List[float] = []
    for sample in range(1, _SAMPLES + 1):
        _drive(rig, fleet, duration_s / _SAMPLES)
        memory_mib.append(family_mib(pid))
        tell(f'{sample * duration_s / _SAMPLES:.0f} of {duration_s:g} s: '
             f'{len(fleet.desk.done_s)} orders done, {fleet.robots.lease_stops} lease stops, '
             f'term {fleet.lease.term}, {memory_mib[-1]:.0f} MiB')
    took_s, elections = time.monotonic() - began_s, fleet.lease.term - term
    return {'messages_per_s': fleet.reports / took_s,
            'cores': (family_cpu_s(pid) - cpu_s) / took_s, 'cores_by_process': cores(),
            'robots_cores': (time.process_time() - own_s) / took_s,
            'memory_mib': memory_mib[-1], 'own_memory_mib': resident_mib(pid),
            'memory_samples_mib': memory_mib,
            'orders_per_hour': 3600.0 * len(fleet.desk.done_s) / took_s,
            'elections': elections, 'lease_stops': fleet.robots.lease_stops,
            'replay_late_s': fleet.late_s, 'subscribers': 2 * len(fleet.robots.agents),
            'answered': len(fleet.answered), 'robots_pause_max_s': fleet.latest_s,
            'broken': [*above('elections', elections),
                       *above('lease stops', fleet.robots.lease_stops)]}


def fail_over(rig: Rig, fleet: FleetOnDds, kills: int) -> Document:
    """Return how long after each kill a first lease came, and one for all robots."""
    def serves_all() -> bool:
        return len(fleet.lease.heard) == len(fleet.robots.agents)

    def wait_for(holds: Callable[[], bool]) -> float:
        rig.until(holds, 'no leader served all robots', PATIENCE_S, fleet.step)
        return time.monotonic()
    first_s, all_s, stops = [], [], []
    for _ in range(kills):
        _drive(rig, fleet, BACK_S)
        wait_for(serves_all)
        name, term = f'coordinator_{fleet.lease.leader_id}', fleet.lease.term
        fleet.robots.lease_stops, killed_s = 0, rig.kill(name)
        first_s.append(wait_for(lambda: fleet.lease.term > term) - killed_s)
        all_s.append(wait_for(serves_all) - killed_s)
        _drive(rig, fleet, fleet.lease.duration_s)
        stops.append(fleet.robots.lease_stops)
        rig.start(name)
    return {'first_lease_s': first_s, 'all_leases_s': all_s, 'lease_stops': stops}


def snapshot_pause_s(data_dir: Path) -> float:
    """Return the CPU time of the longest slice in taking a coordinator's newest snapshot again."""
    with closing(FileStore(data_dir)) as store:
        snapshot: Any = store.load()[1]
    longest_s, frozen = timed(FleetState.restore(snapshot.data).freeze)
    while frozen.data is None:
        longest_s = max(longest_s, timed(frozen.step)[0])
    return longest_s


def build_report(options: LeaderOptions, folder: Path) -> Document:
    """Let the fleet join and work."""
    robots, site_file = options.robots, warehouse_for(options.robots, folder / 'site.yaml')
    settings = {'enrol_count': robots, **({'snapshot_entries': 50} if options.kills else {})}
    with Rig(folder, coordinator=settings, site_file=site_file) as rig, \
            FleetOnDds(rig.site, robots) as fleet:
        rig.until(lambda: fleet.robots.have_leases(time.monotonic()), 'not all robots joined',
                  step=fleet.step)
        tell('all robots have joined')
        fleet.sends_orders = True
        if not options.kills:
            return leader_load(rig, fleet, options.duration_s or 40.0)
        _drive(rig, fleet, options.duration_s or 10.0)
        report = fail_over(rig, fleet, options.kills)
    return {**report, 'snapshot_pause_s': snapshot_pause_s(rig.run / 'data' / 'coordinator_c1')}
