# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The real process of the event log and the stop record, and what is kept when it fails."""

from contextlib import closing
from dataclasses import replace
from functools import partial
import os
import time

import psutil
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from coordinator_rig import move, ring_site  # noqa: E402,I100
from read_group import FakeDesk, ReadGroup  # noqa: E402
from robot_swarm_orch.config import CoordinatorConfig  # noqa: E402
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle  # noqa: E402
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds  # noqa: E402
from robot_swarm_orch.coordinator.event_log.replay import state_at  # noqa: E402
from robot_swarm_orch.domain.standstills.records import StandstillQuery  # noqa: E402
from robot_swarm_orch.nodes.coordinator import record_process  # noqa: E402
from robot_swarm_orch.nodes.coordinator.record_process import (  # noqa: E402
    Hosted, RecordProcess, ROBOTS_MIN)
from robot_swarm_orch.nodes.coordinator.report_service import ReportService  # noqa: E402
from robot_swarm_orch.srv import (  # noqa: E402
    FindLoads, FindOrders, GetAudit, GetLog, GetOrder, GetReport, ListOrders)
from robot_swarm_orch.types import Mode  # noqa: E402
from stop_causes import CAUSES, ROBOT  # noqa: E402
from stop_record_rig import recorded_cluster  # noqa: E402

pytestmark = pytest.mark.tier('commit')

PATIENCE_S = 120.0


def until(holds):
    end_s = time.monotonic() + PATIENCE_S
    while not (found := holds()):
        assert time.monotonic() < end_s
        time.sleep(0.01)
    return found


class Records(RecordProcess):
    """On a clock that only the test advances, so that a slow machine kills no process."""

    def __init__(self):
        self.now_s, self.last_failure = 0.0, ''
        super().__init__(lambda: self.now_s)

    def __setattr__(self, name, value):
        super().__setattr__(name, value)
        if name == 'failure' and value:  # the next process takes it back
            self.last_failure = value

    def started(self, other_than=None):
        """Return the process once it is ready."""
        self.note_fleet(ROBOTS_MIN)
        return psutil.Process(until(lambda: (
            (worker := self.worker) and worker.process.pid != getattr(other_than, 'pid', 0)
            and worker.process.pid)))

    def is_called(self):
        return any(one.calling_since_s == self.now_s for one in self._hosted)


@pytest.fixture
def records():
    with closing(Records()) as made:
        yield made


def databases(process, folder):
    """Return the names of the databases below a folder that a process has open."""
    return {os.path.basename(one.path) for one in process.open_files()
            if one.path.startswith(str(folder.resolve())) and one.path.endswith('.sqlite3')}


def working_group(folder, records, **options):
    group = ReadGroup(folder, records=records, replicas=1, site=ring_site(kind='storage'),
                      **options)
    group.call = partial(group.call, patience_s=PATIENCE_S)
    group.run(until=lambda: all(one.book.mode == Mode.AUTOMATIC for one in group.robots.values()))
    return closing(group)


def all_answers(group):
    """Return the answer to a query of each kind."""
    scribe, reports, audit = group.scribes['c1'], FakeDesk(), FakeDesk()
    reports.calls = [(0, GetReport.Request(bounds=[0, 3600], by='robot'))]
    audit.calls = [(0, GetAudit.Request())]
    ReportService(scribe, reports, audit).serve(True)
    until(lambda: scribe.deliver() or reports.answers and audit.answers)
    order, listed, found, log, load, loads = (group.call(request)[1] for request in (
        GetOrder.Request(order_id='o1'), ListOrders.Request(),
        FindOrders.Request(load_id='pal 07', newest_first=True),
        GetLog.Request(robot_id='r0', limit=2), FindLoads.Request(load_id='PAL-7'),
        FindLoads.Request()))
    return ([(one.state, one.stamp) for one in order.history],
            [one.order_id for one in listed.orders], list(found.facts), list(log.lines),
            list(load.history), list(loads.loads), list(reports.answers[0][1].names),
            list(audit.answers[0][1].records))


def test_the_event_log_moves_out_gives_the_same_answers_and_survives_the_process(
        tmp_path, records):
    with working_group(tmp_path, records) as group:
        group.submit(replace(move('o1'), load_id='PAL 07'))
        group.done('o1')
        records.note_fleet(ROBOTS_MIN - 1)
        here = all_answers(group)
        assert all(here), here
        assert any(line.text.endswith(' at park_0') for line in here[3])
        assert records._thread is None and databases(psutil.Process(), tmp_path)

        first = records.started()
        assert all_answers(group) == here and not records.failure
        assert databases(first, tmp_path) == {'chronicle.sqlite3', 'hours.sqlite3'}
        assert not databases(psutil.Process(), tmp_path)
        assert not any('llvmlite' in one.path for one in first.memory_maps())  # 80 MiB

        first.suspend()  # with notes on their way to it
        group.submit(move('o2', 'shelf_1', 'shelf_2'))
        group.done('o2')
        until(records.is_called)
        records.now_s += record_process._CALL_S + 1.0
        assert 'does not answer' in until(lambda: records.last_failure)
        assert group.call(GetOrder.Request(order_id='o2'))[1].history

        second = records.started(first)
        assert not records.failure and group.call(GetOrder.Request(order_id='o2'))[1].history
        second.suspend()  # at the end of the coordinator
        group.submit(move('o3', 'shelf_2', 'shelf_0'))
        group.done('o3')
        records.close()
        until(lambda: not second.is_running())
        assert group.call(GetOrder.Request(order_id='o3'))[1].history
        state = group.replicas['c1'].state
    with Chronicle.of(tmp_path / 'c1') as kept:
        assert kept.reach() == (1, state.index) and not kept.gaps()
        assert state_at(kept, state.index).snapshot() == state.snapshot()


def test_a_full_disk_is_reported_and_stops_neither_orders_nor_the_process(tmp_path, records):
    with working_group(tmp_path, records, bounds=Bounds(reserve_bytes=1 << 62)) as group:
        worker, scribe = records.started(), group.scribes['c1']
        group.submit(move('o1'))
        group.done('o1')
        until(lambda: scribe.trouble)
        scribe.trouble = ''  # so it tries again at once
        assert 'the Raft log needs' in until(lambda: scribe.trouble)
        assert scribe._files._made_in.process.pid == worker.pid
        assert group.call(GetOrder.Request(order_id='o1'))[1].found
        assert records.worker.process.pid == worker.pid and not records.failure
    assert scribe.notes.take()[0].index == 1  # they wait for the disk


def test_stops_keep_their_explanation_when_the_process_is_killed(tmp_path, records):
    with recorded_cluster(tmp_path, coordinator=CoordinatorConfig(voters=('c1',)), step_s=0.05,
                          records=records) as cluster:
        CAUSES['door'](cluster, True)
        first = records.started()
        cluster.until(lambda: cluster.world.v[0] > 0.8)
        cluster.until(lambda: abs(cluster.world.v[0]) < 0.005)
        cluster.run(10.0)
        assert databases(first, tmp_path) == {'standstills.sqlite3'}
        assert not databases(psutil.Process(), tmp_path)
        first.kill()
        assert 'killed by signal 9' in until(lambda: records.last_failure)
        second = records.started(first)
        CAUSES['door'](cluster, False)
        cluster.until(lambda: cluster.world.x[0] > 8.0)
        cluster.kill_robot(ROBOT)
        cluster.run(8.0)
        stops = cluster.ask(StandstillQuery(lost_only=True)).stops
        door, offline = (stop for stop in stops if stop.best_cause in ('door', 'offline'))
        assert door.ended and door.fleet_detail == 'gate_3' and door.explained_ms > 10_000
        assert offline.cause == 'offline' and offline.place
        assert databases(second, tmp_path) and not cluster.services['c1'].trouble
        records.close()
        until(lambda: not second.is_running())


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('name, value, why', [
    ('_MODULE', 'no_such_module', 'exit status 1'), ('_VERSION', '0.0.1', 'after an upgrade')])
def test_without_a_usable_process_the_work_is_done_here(records, monkeypatch, name, value, why):
    monkeypatch.setattr(record_process, name, value)
    monkeypatch.setattr(record_process, '_RETRY_S', 1e6)
    hosted = Hosted(records, list)
    records.note_fleet(ROBOTS_MIN)
    assert why in until(lambda: records.failure)
    assert hosted.call(lambda _: os.getpid()) == os.getpid()
