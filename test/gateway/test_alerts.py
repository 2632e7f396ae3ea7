# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Alerts over HTTP: raised, acknowledged, shared between gateways, and kept over a restart."""

import asyncio
from dataclasses import replace
import json
from pathlib import Path

from gateway_rig import GatewayRig
from insight_values import picture, report
import pytest
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.gateway.alerts.book import AlertBook, Condition, ENDED_KEPT
from robot_swarm_orch.gateway.alerts.conditions import condition_of, stored_reason_code
from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor
from robot_swarm_orch.gateway.alerts.store import read_alerts, write_alerts
from robot_swarm_orch.gateway.routes.alerts import tell_alerts
from robot_swarm_orch.gateway.routes.commands import notes_of
from robot_swarm_orch.network.client.port import GetLog, LogPage
from robot_swarm_orch.operations.attention.robot_rows import of_report
from robot_swarm_orch.operations.upkeep.finding import Finding
from robot_swarm_orch.types import LogLine, Reason
import virtual_fleet
from virtual_fleet import SITE

FLICKERS = Condition('fault', 'r1', 'warning', 'r1 has a fault', 'Check it.', delay_s=3.0)


@pytest.fixture
def rig(tmp_path):
    made = GatewayRig(tmp_path, data_dir=str(tmp_path / 'data'))
    yield made
    made.close()


def new_monitor(rig):
    gate = rig.gateway.gate
    return AlertMonitor(gate, notes_of(gate), lambda: True, print)


def alerts(rig, query=''):
    return rig.call('GET', f'/alerts{query}', 'viewer').json()['alerts']


@pytest.fixture
def logged_notes(rig, monkeypatch):
    """Give the virtual fleet, which has no event log, one with the notes that it is sent."""
    lines, read = [], virtual_fleet.read
    rig.overhear(lambda note: isinstance(note, AuditNote) and lines.append(LogLine(
        1, 0, 0.0, 1, 'Noted', '', who=note.operator_id,
        json=json.dumps({'what': note.what, 'result': note.result}))))
    monkeypatch.setattr(virtual_fleet, 'read', lambda replica, question: LogPage(
        tuple(lines), question.after) if isinstance(question, GetLog) else read(replica, question))


def test_a_short_fault_is_no_alert_and_a_flickering_one_is_one():
    book = AlertBook()
    for now_s, is_there in enumerate([1, 1, 0, 1, 1, 1, 1, 0, 1, 0, 0, 0], 100):
        book.update([FLICKERS] * is_there, {'fault'}, float(now_s))
    assert [(one.raised_s, one.ended_s) for one in book.alerts()] == [(103.0, 111.0)]


@pytest.mark.parametrize('is_there, raised, ended', [([1, 1, 1, 1], 1, 0), ([0, 0, 0, 0], 0, 1)])
def test_alerts_begin_and_end_after_the_clock_was_set_back(is_there, raised, ended):
    book = AlertBook()
    for now_s in range(4 if ended else 1):
        book.update([FLICKERS], {'fault'}, 1e9 + now_s)
    for now_s, count in enumerate(is_there, 100):
        book.update([FLICKERS] * count, {'fault'}, float(now_s))
    assert (len(book.active), len(book.ended)) == (raised, ended)


def test_an_alert_that_cannot_be_checked_stays_and_the_history_is_bounded():
    book = AlertBook()
    many = [Condition('fault', str(number), 'warning', '', '') for number in range(1010)]
    book.update(many, {'fault'}, 1.0)
    book.update([], set(), 2.0)
    assert len(book.active) == len(many)
    book.update([], {'fault'}, 3.0)
    assert (len(book.active), len(book.ended)) == (0, ENDED_KEPT)


def test_a_stop_gets_its_reason_afterwards_and_another_gateway_learns_it(rig, logged_notes):
    other = new_monitor(rig)
    for _ in range(2):
        rig.call('POST', '/emergency-stop', token=rig.token(subject='kim'))
    (alert,) = alerts(rig)
    assert (alert['kind'], alert['source'], alert['cause']) == ('stop', 'kim', '')
    other.check()
    rig.call('POST', f'/alerts/{alert["alert_id"]}/reason', json={'reason': 'oil: aisle 3'})
    for name in ('lee', 'max'):
        rig.call('POST', '/alerts/acknowledge', token=rig.token(subject=name),
                 json={'alerts': [alert['alert_id']]})
    assert [(one['reason'], one['acknowledged_by'], one['ended']) for one in alerts(rig)] == [
        ('oil: aisle 3', 'lee', None)]
    rig.run(other.read_notes())
    assert [(one.reason, one.acknowledged_by) for one in other.book.alerts()] == [
        ('oil: aisle 3', 'lee')]

    restarted = new_monitor(rig)
    restarted.check()
    assert restarted.book.alerts() == rig.gateway.alerts.book.alerts()
    rig.call('POST', '/emergency-stop/release', 'admin')
    assert alerts(rig) == [] and alerts(rig, '?ended=true')[0]['ended']


def test_an_alarm_is_one_alert_however_long_it_lasts_and_takes_no_reason(rig):
    rig.call('POST', '/alarm', json={'text': 'hall B', 'why': 'smoke'})
    rig.fleet.cluster.run(1.5)
    (alert,) = alerts(rig)
    assert (alert['cause'], alert['source']) == ('hall B (smoke)', 'wms')
    path = f'/alerts/{alert["alert_id"]}/reason'
    assert rig.call('POST', path, json={'reason': 'x'}).status_code == 409
    assert rig.call('POST', '/alerts/acknowledge', json={
        'alerts': [alert['alert_id'], 'a' * 12 + '-1']}).status_code == 404
    assert alerts(rig) == [alert]


def test_a_dead_coordinator_and_then_the_lost_quorum_are_alerts(rig):
    cluster = rig.fleet.cluster
    for name, title in zip([name for name in cluster.replicas if name != cluster.leader()],
                           ('Coordinator {} does not respond', 'Fleet control is down')):
        cluster.kill_replica(name)
        cluster.run(5.0)
        rig.run(rig.gateway.alerts.ask())
        alerts(rig)
        rig.now_s += 4.0
        assert alerts(rig)[0]['title'] == title.format(name)


def test_a_robot_that_reports_but_gets_no_lease_is_an_alert_unless_nobody_gets_one():
    deaf, view = report('r1', Reason.LEASE), picture().view
    found = condition_of(of_report(deaf, view))
    assert found.title == 'r1 gets no answers from fleet control'
    assert found.reason_code == stored_reason_code(found) == 'lease'
    assert not of_report(deaf, None) and not of_report(deaf, replace(view, emergency_stop=True))


def test_a_failed_disk_is_shown_and_loses_no_acknowledgement_meanwhile(rig, tmp_path):
    (tmp_path / 'data').write_text('not a folder')
    rig.call('POST', '/emergency-stop')
    told = rig.call('POST', '/alerts/acknowledge',
                    json={'alerts': [alerts(rig)[0]['alert_id']]}).json()
    assert told['alerts'][0]['acknowledged'] and not told['is_stored']


@pytest.mark.parametrize('content', ['{"vers', '[]', json.dumps({'version': 2, 'alerts': []})])
def test_a_history_that_cannot_be_read_is_kept_aside(tmp_path, content):
    (tmp_path / 'alerts.json').write_text(content)
    assert read_alerts(tmp_path / 'alerts.json') == []
    assert (tmp_path / 'alerts.json.unreadable').read_text() == content


def test_the_history_of_an_earlier_release_gets_codes_and_keeps_its_bytes_and_texts(rig, tmp_path):
    path = tmp_path / 'alerts.json'
    stored = Path(__file__).with_name('alerts_version_1.json').read_bytes()
    path.write_bytes(stored)
    history = read_alerts(path)
    write_alerts(path, history)
    assert path.read_bytes() == stored
    stall, fault = tell_alerts(rig.gateway.alerts, history).alerts
    assert (stall.reason_code, fault.reason_code) == ('no_room', 'stale_scan')
    assert '`swarm map check' in stall.action and fault.operator_action == fault.action
    assert stall.operator_action == 'if it lasts, drive one robot aside manually'


def test_a_load_is_found_by_any_name(rig):
    place = SITE.storage[0]
    rig.call('POST', f'/places/{place}/slot', json={'is_occupied': True, 'load_id': 'A/B 12%'})
    assert rig.call('GET', '/stock').json() == {'occupied': {place: 'A/B 12%'}}
    found, missed = (rig.call('GET', '/stock/search', params={'load_id': name}).json()
                     for name in ('a/b 12%', 'A/V 12%'))
    assert found['load']['place'] == place
    assert missed == {'load': None, 'similar': ['A/B 12%']}


def test_alerts_are_raised_while_the_disk_hangs(rig, monkeypatch):
    monitor = rig.gateway.alerts
    for name in ('_CHECK_S', '_SAVE_S'):
        monkeypatch.setattr(f'robot_swarm_orch.gateway.alerts.monitor.{name}', 0.01)

    async def until(count):
        monitor.start()
        while len(monitor.book.active) < count:
            await asyncio.sleep(0.01)
    rig.run(monitor._saving.acquire())  # as a write that does not return
    try:
        for count, robot in enumerate(rig.robots[:2], 1):
            rig.call('POST', '/emergency-stop', json={'robot': robot})
            rig.run(until(count))
    finally:
        monitor._saving.release()
    assert {one.condition.robot for one in monitor.book.alerts()} == set(rig.robots[:2])


def test_an_upkeep_alert_is_raised_anew_when_critical_and_outlasts_a_restart(rig, monkeypatch):
    gate, now_s = rig.gateway.gate, 1000.0
    monkeypatch.setattr(gate, 'wall_clock', lambda: now_s)
    findings = [Finding('disk', 'c1', 'The disk is full', 'it has 1 GiB left', 'free it')]
    monitor = AlertMonitor(gate, notes_of(gate), lambda: True, print, lambda: findings)

    def shown():
        monitor.check()
        return sorted((one.severity, one.cause, one.action) for one in tell_alerts(
            monitor, monitor.book.active.values()).alerts if one.kind == 'disk')
    warning = 'warning', 'It has 1 GiB left', 'Call IT to free it.'
    assert shown() == [warning]
    findings, now_s = [replace(findings[0], is_critical=True)], 1030.0
    assert warning in shown(), 'a gateway that has just started may not have sampled c1 yet'
    now_s = 1200.0
    assert shown() == [('critical', *warning[1:])]
    findings = []
    assert shown() == []
