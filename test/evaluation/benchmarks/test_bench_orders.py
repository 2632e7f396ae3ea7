# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm bench orders --memory` and `--snapshots` say, on small sizes."""

import json

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.evaluation.benchmarks.services import report_storage, snapshot_pause


def test_memory_tells_what_finished_orders_cost(capsys):
    assert main(['bench', 'orders', '--memory', '50', '--json']) == 0
    report = json.loads(capsys.readouterr().out)
    row = report['rows'][-1]
    assert report['orders'] == row['remembered'] == 50 and 0.0 < row['pause_ms']


@pytest.mark.tier('commit')
def test_snapshots_tells_the_longest_pause_of_each_size(monkeypatch, tmp_path):
    monkeypatch.setattr(snapshot_pause, '_ENTRIES', 250)
    row, = snapshot_pause.measure_sizes(tmp_path, snapshot_pause.SnapshotBenchOptions((600,), 1))
    assert row['orders'] == 600 and row['polls'] > 4 and 0.0 < row['pause_ms']


def test_a_year_of_reports_tells_its_room_and_its_time(tmp_path):
    report = report_storage.measure(
        tmp_path, report_storage.YearBenchOptions(3, rate=20, robots=2, stations=2))
    assert report['orders'] == 3 * 24 * 20 and 0.0 < report['store_mib'] < 1.0
    assert len(report['report_s']) == 8


def test_the_reading_of_spreadsheets_is_timed(capsys):
    assert main(['bench', 'orders', '--spreadsheet', '5', '--runs', '2', '--json']) == 0
    assert json.loads(capsys.readouterr().out)['reading_s']['xlsx']['count'] == 2
