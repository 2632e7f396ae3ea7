# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reports over HTTP: which hours are asked for, and how they are told."""

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.client.port import GetReport
from robot_swarm_orch.domain.report_fields import Report, Row, SUMS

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
