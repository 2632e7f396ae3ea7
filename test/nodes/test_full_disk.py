# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Each file that a node or command writes survives a really full disk, and recovers."""

from hashlib import sha256
import json
from pathlib import Path
from random import Random
import subprocess
import sys
import time
from types import SimpleNamespace

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.edge.journal import FileJournal
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.network.security.file_signatures import (
    keys_of, last_good, private_key, public_line, signature_of, verify)
from robot_swarm_orch.network.security.key_authority import found
from robot_swarm_orch.nodes.coordinator.stored_site import StoredSite
from robot_swarm_orch.nodes.process import crash_reports
from robot_swarm_orch.nodes.robot.model_store import fetch, NotThere
from robot_swarm_orch.nodes.simulation import truth_file
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.operations.telemetry import crashes
from robot_swarm_orch.operations.telemetry.black_box import left_behind
from robot_swarm_orch.raft import FileStore, HardState, MemoryStore
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Command, CommandKind, LoadReading, LoadStatus, Outcome
from small_disks import fill, free, SmallDisks

BOX_ON_A_FULL_DISK = """
import os, sys
from pathlib import Path
from robot_swarm_orch.operations.telemetry.black_box import BlackBox
box = BlackBox(Path(sys.argv[1]), {'node': 'c1'})
print(flush=True)
sys.stdin.read()
for number in range(10_000):
    box.note(f'line {number}')
box.tell({'health': 'x' * 20_000})
def deep_inside():
    os.abort()
deep_inside()
"""


@pytest.fixture
def disk(tmp_path):
    """Return a folder that is a file system of 2 MiB."""
    disks = SmallDisks([tmp_path / 'disk'], 2)
    yield disks.path(tmp_path / 'disk')
    disks.close()


@pytest.fixture(scope='module')
def site():
    return load_site(default_site_file())


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.name != 'filler'}


def host_on(folder):
    """Return as much of a node as its crash reporting uses."""
    return SimpleNamespace(shared=SimpleNamespace(crash_dsn='', crash_dir=str(folder)),
                           get_fully_qualified_name=lambda: '/c1', event_log=SimpleNamespace())


def test_the_black_box_records_lines_state_and_a_fatal_signal(disk):
    path = disk / 'c1.running'
    with subprocess.Popen([sys.executable, '-c', BOX_ON_A_FULL_DISK, str(path)],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        fill(disk)
    left = left_behind(path)
    assert left.lines[-1:] == ['line 9999'] and len(left.state['health']) == 20_000
    assert 'Aborted' in left.faults and 'deep_inside' in left.faults


def test_a_node_that_starts_on_a_full_disk_gets_its_black_box_later(disk, monkeypatch):
    monkeypatch.setattr(crash_reports, 'RETRY_S', 0.0)
    fill(disk)
    node = crash_reports.CrashReports(host_on(disk))
    assert 'No space left' in node.trouble and not contents(disk)
    free(disk)
    node.retry()
    assert not node.trouble and list(contents(disk)) == ['c1.running']
    node.close()


def test_a_crash_on_a_full_disk_is_reported_at_the_next_start(disk):
    node = crash_reports.CrashReports(host_on(disk))
    fill(disk)
    assert node.crashed(ValueError('password=hunter2 is wrong')) == ''
    node.close()
    assert b'hunter2' not in contents(disk)['c1.running']
    free(disk)
    crash_reports.CrashReports(host_on(disk)).close()
    crash, = crashes.found_in(disk)
    assert crash.what.startswith('ValueError') and list(contents(disk)) == [Path(crash.path).name]


def test_marking_a_crash_report_as_sent_does_not_destroy_it(disk):
    report = {'time': '2026-01-01', 'node': 'c1', 'what': ''}
    report['what'] = 'x' * (4095 - len(json.dumps(report, indent=2)))  # exactly one block
    path = crashes.write(disk, report)
    fill(disk)
    with pytest.raises(OSError):
        crashes.note_sent(path, report)
    assert [json.loads(data) for data in contents(disk).values()] == [report]


def test_the_copy_of_the_site_file_is_written_when_there_is_room(disk, site):
    fill(disk)
    kept = StoredSite(disk)
    kept.opened(site, lambda given: Replica(
        CoordinatorConfig(), given, RobotConfig(), MemoryStore(), Random(1)))
    assert 'No space left' in kept.trouble and not contents(disk)
    free(disk)
    kept.save()
    assert not kept.trouble and load_site(disk / 'site.yaml', 'site').hash == site.hash


def test_a_raft_log_opens_on_a_full_disk(disk):
    store = FileStore(disk)
    store.save(HardState(3, 'c2'), (), None)
    store.close()
    (disk / 'lock').unlink()
    fill(disk)
    store = FileStore(disk)
    assert store.load()[0].vote == 'c2'
    store.close()


def test_a_robot_does_nothing_that_it_cannot_record_and_continues_later(disk):
    clock = LeaseClock('r', 1)
    clock.sent(1, 0.0)
    journal = FileJournal(disk / 'r.journal')
    runner = TaskRunner('r', RobotConfig(), journal, clock, 5)
    long = 'x' * 5000  # so that each record needs a new block
    pick = Command('r', 5, long, 't', 1, 1, 1, 5.0, CommandKind.PICK, 4, order_id='o', step=1)
    done = LoadReading(long, LoadStatus.DONE, True, 1.0, reason=long)
    fill(disk)
    assert runner.hear(pick, 1.0, 4, True).outcome == Outcome.RETRY
    assert runner.load_request(1.0) is None and 'No space left' in runner.trouble
    free(disk)
    assert runner.hear(pick, 1.1, 4, True).outcome == Outcome.ACCEPTED
    assert runner.load_request(1.1).action_id == long and not runner.trouble
    fill(disk)
    assert runner.step(1.2, 4, done) is None and runner.trouble
    free(disk)
    assert runner.step(1.3, 4, done).outcome == Outcome.DONE and not runner.trouble
    journal.close()
    journal = FileJournal(disk / 'r.journal')
    assert journal.load().finished.outcome == Outcome.DONE
    journal.close()


@pytest.mark.parametrize('buffer_bytes', [1 << 20, 1000])
def test_the_truth_file_has_every_line_or_counts_the_dropped_ones(disk, site, monkeypatch,
                                                                  buffer_bytes):
    monkeypatch.setattr(truth_file, 'PENDING_BYTES_MAX', buffer_bytes)
    truth = truth_file.TruthFile(str(disk / 'truth'),
                                 World(site, site.place_robots(2), RobotConfig()), time.monotonic)
    fill(disk)
    for second in range(1, 301):
        truth.step(float(second))
    assert 'No space left' in truth.trouble
    free(disk)
    truth.close()
    lines = [json.loads(line) for line in (disk / 'truth').read_text().splitlines()]
    dropped = sum(line['lines'] for line in lines if line['event'] == 'gap')
    assert sum(line['event'] == 'positions' for line in lines) + dropped == 300
    assert bool(dropped) == (buffer_bytes == 1000) and lines[-1]['event'] == 'end'


def test_a_model_that_does_not_fit_leaves_the_space_to_others(disk, tmp_path):
    data = bytes(500_000)
    (tmp_path / 'model').write_bytes(data)
    model = SimpleNamespace(place=str(tmp_path / 'model'), size=len(data),
                            digest=sha256(data).hexdigest())
    fill(disk, leave_bytes=100_000)
    with pytest.raises(NotThere, match='is full'):
        fetch(model, disk)
    assert not contents(disk)
    free(disk)
    assert fetch(model, disk).read_bytes() == data


def test_a_signed_model_is_used_although_its_fallback_copy_does_not_fit(disk, tmp_path):
    key = private_key(found(tmp_path / 'keys', 'hall').folder / 'authority.key')
    keys, model = keys_of([public_line(key)], 'keys'), tmp_path / 'model.onnx'
    for version in (b'old', b'new'):
        model.write_bytes(version)
        Path(f'{model}.sig').write_text(signature_of(version, key))
        used, trouble = last_good(model, keys, disk / 'kept.onnx')
        assert used == model and ('No space left' in trouble) == (version == b'new')
        fill(disk, leave_bytes=4096)  # for the model, but not for its signature
    verify(disk / 'kept.onnx', keys)


@pytest.mark.parametrize('act', [['issue', 'robot', 'r2', 'r3'], ['rotate', 'r1']])
@pytest.mark.parametrize('leave_bytes', [0, 4096])
def test_a_key_command_changes_all_files_or_none(disk, capsys, act, leave_bytes):
    found(disk, 'hall').issue('robot', ['r1'])
    before = contents(disk)
    fill(disk, leave_bytes)
    assert main(['keys', *act, '--keys', str(disk)]) == 2
    assert 'No space left' in capsys.readouterr().err and contents(disk) == before
    free(disk)
    assert main(['keys', *act, '--keys', str(disk)]) == 0
