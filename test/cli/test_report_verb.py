# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm report` on a data_dir, without ROS."""

import csv
from io import StringIO
import json
import time

from chronicle_rig import Fold
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.event_log import report_store
from robot_swarm_orch.coordinator.event_log.report_store import ReportWriter
from robot_swarm_orch.coordinator.state import events as ev

pytestmark = pytest.mark.tier('commit')

NOW_S = 1_780_000_000.0 // 86_400 * 86_400 + 10.5 * 3600  # half past ten


@pytest.fixture
def data(tmp_path, monkeypatch):
    """Return a data_dir with two days: an order each half an hour, the last one minutes ago."""
    monkeypatch.setenv('TZ', 'Europe/Berlin')
    time.tzset()
    monkeypatch.setattr('chronicle_rig.START_MS', int(1000 * (NOW_S - 48 * 3600)))
    monkeypatch.setattr('robot_swarm_orch.cli.monitor.report.time.time', lambda: NOW_S)
    fold = Fold(tmp_path / 'c1').begin()
    for number in range(96):
        fold.go(f'o{number}', f'r{number % 2}').apply(step_ms=1_799_600)
    fold.apply(ev.OrderPlaced('last', 't', 2, '', '=d', '', 100, 0.0), step_ms=1)
    fold.write()
    sums = ReportWriter(fold.folder / report_store.NAME)
    while sums.follow(fold.chronicle):
        pass
    sums.close()
    fold.chronicle.close()
    yield str(fold.folder)
    monkeypatch.undo()
    time.tzset()


def said(capsys, data, *arguments):
    assert main(['report', '--data', data, *arguments]) == 0
    return capsys.readouterr().out.splitlines()


def test_a_report_says_its_time_and_zone_and_what_each_figure_means(data, capsys):
    lines = said(capsys, data, '--since', '2d')
    assert lines[0].endswith(' 12:30+02:00')
    assert '        97  orders submitted and accepted' in lines
    assert '        96  orders completed' in lines


def test_days_begin_at_midnight_of_this_machine_and_a_date_means_to_its_end(data, capsys):
    found = json.loads('\n'.join(said(capsys, data, '--since', '3d', '--by', 'day', '--json')))
    assert [row['done'] for row in found['rows']] == [23, 48, 25]
    assert all(row['since'].endswith(' 00:00+02:00') for row in found['rows'][1:])
    yesterday = said(capsys, data, '--since', 'yesterday', '--until', 'yesterday', '--csv')
    assert list(csv.DictReader(StringIO('\n'.join(yesterday))))[0]['done'] == '48'


def test_names_stay_text_in_a_spreadsheet(data, capsys):
    lines = said(capsys, data, '--since', 'all', '--by', 'stations', '--csv')
    assert [row['station'] for row in csv.DictReader(StringIO('\n'.join(lines)))] == ["'=d", 'd']


def test_a_file_has_times_numbers_and_names_as_what_they_are(data, capsys, tmp_path):
    openpyxl = pytest.importorskip('openpyxl', reason='openpyxl is not installed')
    path = tmp_path / 'may.xlsx'
    said(capsys, data, '--since', '3d', '--by', 'day,station', '--out', str(path))
    names, *rows = openpyxl.load_workbook(path).active.iter_rows(values_only=True)
    days = [dict(zip(names, row)) for row in rows if row[names.index('station')] == 'd']
    assert [(day['since'].hour, day['zone'], day['done']) for day in days] == [
        (0, '+02:00', 23), (0, '+02:00', 48), (0, '+02:00', 25)]
    assert '=d' in [row[names.index('station')] for row in rows]
    assert days[0]['done_per_hour'] == 2
    assert main(['report', '--data', data, '--out', str(path)]) == 2, 'nothing is written over'
    table = tmp_path / 'may.csv'
    assert said(capsys, data, '--since', '3d', '--by', 'day', '--out', str(table)) == [
        f'{table}: 3 rows']
    assert [row['done'] for row in csv.DictReader(table.open(encoding='utf-8-sig'))] == [
        '23', '48', '25']


def test_rows_may_be_for_a_time_and_for_a_robot_at_once(data, capsys):
    lines = said(capsys, data, '--since', '2h', '--by', 'robot,hour')
    assert lines[1].split()[:3] == ['since', 'robot', 'done']
    assert [line.split()[2] for line in lines[2:]] == ['r0', 'r1'] * 3


@pytest.mark.parametrize('arguments, words', (
    (('--since', 'tea time'), "--since 'tea time' is not a time"),
    (('--since', '1h', '--until', '2h'), 'is not before --until')))
def test_what_means_nothing_is_refused_with_what_would(data, capsys, arguments, words):
    assert main(['report', '--data', data, *arguments]) == 2
    assert words in capsys.readouterr().err
