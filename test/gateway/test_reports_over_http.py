# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reports over HTTP: which hours are asked for, and how they are told."""

from datetime import datetime
from io import BytesIO

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.domain.report_fields import FIGURES, Report, Row, SUMS
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.network.client.port import GetReport

NOON_S = 1_777_896_000.0  # 2026-05-04T12:00:00Z, a Monday


@pytest.fixture
def rig(tmp_path):
    made = GatewayRig(tmp_path)
    made.desk.time_s = lambda: NOON_S + 1800.0
    made.asked = []
    made.overhear(lambda question: made.asked.append(question)
                  if isinstance(question, GetReport) else None)
    yield made
    made.close()


def test_without_a_word_it_is_since_midnight(rig):
    told = rig.call('GET', '/reports', 'viewer').json()
    assert (told['zone'], told['since']) == ('UTC', '2026-05-04T00:00:00+00:00')
    assert rig.asked == [GetReport((int(NOON_S) - 12 * 3600, int(NOON_S) + 3600))]
    assert told['rows'][0]['name'] is None


def test_days_are_those_of_the_zone_also_when_the_clock_is_changed(rig):
    told = rig.call('GET', '/reports?since=2026-03-28T00:00:00%2B01:00&by=day&by=station'
                    '&until=2026-03-31T00:00:00 02:00&zone=Europe/Berlin', 'viewer').json()
    question = rig.asked[0]
    assert question.group == 'station'
    assert [until - since for since, until in zip(question.bounds, question.bounds[1:])] == [
        24 * 3600, 23 * 3600, 24 * 3600]
    assert told['rows'][0]['name'] == 'station_01'
    assert told['until'] == '2026-03-31T00:00:00+02:00'


def test_figures_are_averages_and_shares(rig, monkeypatch):
    sums = {'done': 10, 'waiting_ms': 50_000, 'late': 2, 'late_ms': 60_000,
            'present_ms': 7_200_000, 'working_ms': 3_600_000, 'silent_ms': 720_000}
    begin = int(NOON_S)
    monkeypatch.setattr('virtual_fleet.read', lambda replica, question: Report(
        (Row(0, '', [sums.get(name, 0) for name in SUMS]),), begin, begin + 3600))
    figures = rig.call('GET', '/reports?since=2026-05-04T12:00:00Z', 'viewer').json()[
        'rows'][0]['figures']
    assert {name: figures[name] for name in (
        'done_per_hour', 'waiting_s', 'late_by_s', 'robots', 'working', 'lost')} == {
            'done_per_hour': 10.0, 'waiting_s': 5.0, 'late_by_s': 30.0, 'robots': 2.0,
            'working': 0.5, 'lost': 0.1}


@pytest.mark.parametrize('query, words', (
    ('by=station&by=robot', 'only one of'), ('by=tea', 'station'), ('zone=Mars/Base', 'Berlin'),
    ('since=yesterday', 'RFC 3339'), ('since=2030-01-01T00:00:00Z', 'in the past'),
    ('since=2000-01-01T00:00:00Z&by=hour', 'shorter range')))
def test_what_means_nothing_is_refused_with_what_would(rig, query, words):
    refused = rig.call('GET', f'/reports?{query}', 'viewer')
    assert refused.status_code == 422 and words in refused.json()['detail']
    assert not rig.asked


def test_shifts_follow_the_wall_clock_and_the_settings(tmp_path):
    rig = GatewayRig(tmp_path, shifts=('Night 22:30-06:00', 'Day 6:30-15:15'))
    rig.desk.time_s = lambda: 1_774_800_000.0  # the evening after the clocks were changed
    asked = []
    rig.overhear(asked.append)
    query = 'since=2026-03-28T20:00:00Z&until=2026-03-29T13:15:00Z&zone=Europe/Berlin'
    assert [(one['name'], one['since'], one['until']) for one in rig.call(
        'GET', f'/reports/shifts?{query}', 'viewer').json()['shifts']] == [
            ('Night', '2026-03-28T22:30:00+01:00', '2026-03-29T06:00:00+02:00'),
            ('Day', '2026-03-29T06:30:00+02:00', '2026-03-29T15:15:00+02:00')]
    assert rig.call('GET', f'/reports?{query}&by=shift').json()['rows'][0]['shift'] == 'Day'
    times = asked[0].bounds
    assert [(end - begin) / 3600 for begin, end in zip(times, times[1:])] == [1.5, 6.5, 0.5, 8.75]
    rig.close()


@pytest.mark.parametrize('shifts, words', (
    (('Early',), 'such as'), (('Early 06:10-14:00',), 'quarter hours'),
    (('A 06:00-15:00', 'B 14:00-22:00'), 'overlap'),
    (('A 22:00-07:00', 'B 6:00-9:00'), 'overlap')))
def test_shifts_that_make_no_sense_are_start_up_errors(shifts, words):
    with pytest.raises(ConfigError, match=words):
        GatewayConfig(shifts=shifts)


def test_local_hours_of_a_half_hour_zone_are_exact_while_quarters_are_kept(rig):
    for day in ('05-03', '01-03'):
        rig.call('GET', f'/reports?since=2026-{day}T06:00:00 05:30&until=2026-{day}T08:00:00 05:30'
                 '&by=hour&zone=Asia/Kolkata&exact=true')
    assert [[time_s % 3600 for time_s in one.bounds] for one in rig.asked] == [[1800] * 3, [0] * 4]


def test_an_export_has_numbers_dates_and_its_range_in_its_name(rig, monkeypatch):
    openpyxl = pytest.importorskip('openpyxl')
    sums = {'done': 10, 'late': 2, 'overdue': 7, 'waiting_ms': 460_000, 'present_ms': 100,
            'working_ms': 99}
    monkeypatch.setattr('virtual_fleet.read', lambda replica, question: Report(
        (Row(0, '=1+1' if question.group else '', [sums.get(name, 0) for name in FIGURES]),),
        1, int(NOON_S)))
    path = '/reports/export?since=2026-05-03T06:00:00Z&until=2026-05-03T14:00:00Z&by=robot'
    file = rig.call('GET', path + '&format=xlsx', 'viewer')
    assert file.headers['content-disposition'] == (
        'attachment; filename="report_2026-05-03_0600_to_1400_early_by-robot.xlsx"')
    titles, *rows = openpyxl.load_workbook(BytesIO(file.content)).active.values
    assert [[dict(zip(titles, row))[title] for title in (
        'From', 'Shift', 'Robot', 'Late', 'Mean wait [s]', 'Working [%]')] for row in rows] == [
            [datetime(2026, 5, 3, 6), 'Early', name, 9, 46, 99] for name in ('=1+1', 'Total')]
    assert "2026-05-03 06:00:00,2026-05-03 14:00:00,UTC,Early,'=1+1,10,9,2,7," in rig.call(
        'GET', path).text
