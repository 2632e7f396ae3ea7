# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a large fleet costs its leader over DDS, and how soon a killed leader is replaced.

A fleet runs in virtual time first. Its robots' messages are then replayed at their own pace. For
the CPU time they go to one coordinator, whose answers have a subscriber for each robot. For
failovers they go to three; then all robots repeat their last reports while leaders are killed.
"""

from contextlib import closing
from dataclasses import replace
from functools import partial
from itertools import count
import json
from math import sqrt
from pathlib import Path
import time
from typing import Any, Callable, Iterable, Iterator, List, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.evaluation.benchmarks.catalog import LeaderOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig, START_S
from robot_swarm_orch.evaluation.benchmarks.harness import family_mib, tell, timed, wait_until
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, read_site, Site
from robot_swarm_orch.types import Lease
from robot_swarm_orch.util.documents import Document

REPORT_S, BACK_S, PATIENCE_S = 0.2, 15.0, 45.0
_DISCOVERY_S = 0.03  # for each robot's subscribers
# The leader's method -> the topic, and the method of `Wire` that writes to it.
_INPUTS = {'hear_report': (topics.ROBOT_REPORT, 'write_report'),
           'hear_ack': (topics.COMMAND_ACK, 'write_ack'), 'submit': (topics.ORDER, 'write_order')}
_Message = Tuple[float, str, Any]  # the pause before it [s], the leader's method, its argument


def warehouse_for(robots: int, path: Path) -> str:
    """Write the file of a warehouse like the demo's that has room for so many."""
    drawing, larger = read_site(default_site_file()), sqrt(robots / 100.0)
    measures = drawing['warehouse']
    measures['columns'] = max(8, 2 * round(measures['columns'] * larger / 2))
    measures['blocks'] = max(1, round(measures['blocks'] * larger))
    path.write_text(json.dumps(drawing), encoding='utf-8')
    return str(path)


def record(site_file: str, robots: int, span_s: float) -> List[_Message]:
    """Return all that a coordinator receives from a working fleet."""
    run = measured_run(load_site(site_file), robots, 1, FleetOptions(
        coordinator=CoordinatorConfig(voters=('c1',))))
    cluster = run.fleet
    leader, messages = cluster.replicas['c1'], []

    def note(kind: str, receive: Callable[..., None], _: float, value: object) -> None:
        messages.append((cluster.now_s, kind, value))
        receive(cluster.now_s, value)
    for kind in _INPUTS:
        setattr(leader, kind, partial(note, kind, getattr(leader, kind)))
    run.every(5.0, lambda: tell(f'{cluster.now_s:.0f} of {span_s:.0f} s in virtual time'))
    run.advance(span_s)
    return [(one[0] - before[0], *one[1:])
            for before, one in zip(messages[:1] + messages, messages)]


class Replay(Connection):
    """Sends a fleet's messages, and receives leases."""

    def __init__(self, site: Site):
        """Join ROS, and wait for a leader."""
        super().__init__(Wire(site.name), 'swarm_bench', make_clock=lambda *_: None)
        self._outlets = {kind: (self.endpoints.outlet(self.node, topic), getattr(self.wire, write))
                         for kind, (topic, write) in _INPUTS.items()}
        self._leases = self.endpoints.inbox(self.node, topics.LEASE)
        wait_until(self._receive, START_S, 'there was no leader')

    def _receive(self) -> bool:
        if (msg := self._leases.newest()) is not None:
            self.lease: Lease = self.wire.read_lease(msg)
        return msg is not None

    def send(self, messages: Iterable[_Message], until: Optional[Callable[[], bool]] = None
             ) -> float:
        """Send messages, each after its pause, or until something holds; return the time then."""
        due_s = began_s = time.monotonic()
        for pause_s, kind, value in messages:
            due_s += pause_s
            if due_s > time.monotonic():
                time.sleep(max(0.002, pause_s))
            self.wire.set_time(time.time_ns())
            outlet, write = self._outlets[kind]
            outlet.send(write(value))
            self._receive()
            if until and until():
                break
            if until and time.monotonic() > began_s + PATIENCE_S:
                raise BenchFailed(f'no leader served all robots within {PATIENCE_S:g} s')
        return time.monotonic()


def repeated(messages: Iterable[_Message]) -> Iterator[_Message]:
    """Return the last report of each robot, again and again."""
    reports = {one.robot: one for _, kind, one in messages if kind == 'hear_report'}
    return ((REPORT_S / len(reports), 'hear_report', replace(report, seq=report.seq + more))
            for more in count(1) for report in reports.values())


def leader_load(rig: Rig, fleet: Replay, messages: List[_Message], robots: int) -> Document:
    """Return what the second half of the messages costs the leader."""
    inboxes = [fleet.endpoints.inbox(fleet.node, topic, robot=robot)
               for robot, _ in rig.site.place_robots(robots)
               for topic in (topics.AUTHORITY, topics.COMMAND)]
    time.sleep(_DISCOVERY_S * robots)
    # A robot whose few joining reports the leader missed would stay fenced, and cost little.
    fleet.send(repeated(reversed(messages)), lambda: len(fleet.lease.heard) == robots)
    began_s, cores = fleet.send(messages[:len(messages) // 2]), rig.meter()
    counted = messages[len(messages) // 2:]
    took_s = fleet.send(counted) - began_s
    return {'messages_per_s': len(counted) / took_s, 'cores': cores()['coordinator_c1'],
            'memory_mib': family_mib(rig.pid('coordinator_c1')),
            'replay_late_s': max(0.0, took_s - sum(one[0] for one in counted)),
            'subscribers': len(inboxes),
            'answered': sum(inbox.newest() is not None for inbox in inboxes)}


def fail_over(rig: Rig, fleet: Replay, messages: List[_Message], options: LeaderOptions
              ) -> Document:
    """Return how long after each kill a first lease came, and one for all robots."""
    def serves_all() -> bool:
        return len(fleet.lease.heard) == options.robots
    fleet.send(repeated(reversed(messages)), serves_all)
    fleet.send(messages)
    again, first_s, all_s = repeated(messages), [], []
    for _ in range(options.kills):
        back_s = time.monotonic() + BACK_S
        fleet.send(again, lambda: time.monotonic() > back_s and serves_all())
        name, term = f'coordinator_{fleet.lease.leader_id}', fleet.lease.term
        killed_s = rig.kill(name)
        first_s.append(fleet.send(again, lambda: fleet.lease.term > term) - killed_s)
        all_s.append(fleet.send(again, serves_all) - killed_s)
        rig.start(name)
    return {'first_lease_s': first_s, 'all_leases_s': all_s}


def snapshot_pause_s(data_dir: Path) -> float:
    """Return the CPU time of the longest slice in taking a coordinator's newest snapshot again."""
    with closing(FileStore(data_dir)) as store:
        snapshot: Any = store.load()[1]
    longest_s, frozen = timed(FleetState.restore(snapshot.data).freeze)
    while frozen.data is None:
        longest_s = max(longest_s, timed(frozen.step)[0])
    return longest_s


def build_report(options: LeaderOptions, folder: Path) -> Document:
    """Record a fleet, and replay it."""
    robots, site_file = options.robots, warehouse_for(options.robots, folder / 'site.yaml')
    messages = record(site_file, robots, options.duration_s or (9.9 if options.kills else 40.0))
    settings = {'enrol_count': robots, **({'snapshot_entries': 50} if options.kills else {})}
    with Rig(folder, coordinator=settings, site_file=site_file,
             coordinators=('c1', 'c2', 'c3') if options.kills else ('c1',)) as rig, \
            Replay(rig.site) as fleet:
        if not options.kills:
            return leader_load(rig, fleet, messages, robots)
        report = fail_over(rig, fleet, messages, options)
    return {**report, 'snapshot_pause_s': snapshot_pause_s(rig.run / 'data' / 'coordinator_c1')}
