# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The audit trail over HTTP, from real coordinators' logs: who did what, when and why."""

import asyncio
import csv
from datetime import datetime
from io import BytesIO, StringIO
import threading

from gateway_rig import GatewayRig, problem_of
import pytest
from recorded_fleet import RecordedFleet
from robot_swarm_orch.domain.operator_commands import AuditNote, Drain, Together
from robot_swarm_orch.gateway.audit.note_files import NoteFiles
from robot_swarm_orch.gateway.notes import KEPT_MAX
from robot_swarm_orch.gateway.routes.commands import notes_of, WithReason
from robot_swarm_orch.site.named_areas import part_named, ways_in
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.precedence import PRECEDENCE
from virtual_fleet import SITE

pytestmark = pytest.mark.tier('commit')

FORMULA = '=HYPERLINK("x") <b>oil</b>'


@pytest.fixture
def rig(tmp_path):
    made = GatewayRig(tmp_path, RecordedFleet())
    yield made
    made.close()


def post(rig, path, who='kim', role='operator', **body):
    return rig.call('POST', path, token=rig.token(role, who), json=body)


def trail(rig, query=''):
    told = rig.call('GET', f'/audit/trail?{query}', 'viewer')
    assert told.status_code == 200, told.text
    return told.json()


def lines(rig, query=''):
    return [(one['who'], one['text'], one['reason']) for one in trail(rig, query)['records']
            if one['action'] != 'add_robot']


def watch(rig, for_s):
    """Let time pass while the gateway looks for stops and writes its notes."""
    async def look():
        notes_of(rig.gateway.gate)._note_stops()
        await asyncio.sleep(0.001)
    for _ in range(int(for_s)):
        rig.run(look())
        rig.fleet.cluster.run(1.0)


def test_a_leader_without_the_audit_service_gives_the_same_trail(rig):
    post(rig, '/robots/r001/drain', reason='flat tyre')
    asked = []
    rig.overhear(lambda question: asked.append(type(question).__name__))
    with_service = trail(rig)
    assert asked == ['AuditQuery'] and with_service['records'][0]['reason'] == 'flat tyre'
    rig.fleet.has_audit_service = False
    assert trail(rig) == with_service and asked[1:] == ['AuditQuery', 'GetReport']


def test_closures_carry_their_reason_and_commands_from_elsewhere_are_listed(rig):
    rig.fleet.cluster.run(7.0 - rig.fleet.clock())  # later than `until` below
    lanes = [[SITE.node_names[node] for node in ends]
             for ends in ways_in(SITE, part_named('aisle_01', SITE).nodes)]
    post(rig, '/ways/block', streets=lanes, reason='spill')
    post(rig, '/ways/block', nodes=['storage_01_1_01'])
    post(rig, '/robots/r001/drain', reason='wheel')
    post(rig, '/robots/r002/drain')
    post(rig, '/fleet/pause', 'sam', reason='lunch')
    post(rig, '/robots/r001/clear')
    rig.run(rig.desk.operate(Drain('r001', False, 'root')))
    assert lines(rig) == [
        ('root', 'Returned r001 to service', ''),
        ('kim', 'Tried to remove r001 from the fleet, which was rejected: needs the role admin',
         ''),
        ('sam', 'Paused all robots', 'lunch'), ('kim', 'Took r002 out of service', ''),
        ('kim', 'Took r001 out of service', 'wheel'), ('kim', 'Closed storage_01_1_01', ''),
        ('kim', 'Closed aisle_01', 'spill')]
    for query, count in (('who=sam', 1), ('category=closures', 3), ('robot=r002', 1),
                         ('search=AISLE 01+spill', 1), ('until=1970-01-01T00:00:06Z', 0)):
        assert len(lines(rig, query)) == count, query
    paged, before = [], ''
    while before is not None:
        page = trail(rig, 'limit=2' + (before and f'&before={before}'))
        paged, before = paged + page['records'], page['next']
    assert paged == trail(rig)['records']


def test_a_reason_covers_all_robots_of_one_command_and_later_ones_are_added(rig):
    rig.run(WithReason(rig.gateway.gate, 'audit').operate(
        Together((Drain('r001', True, 'kim'), Drain('r002', True, 'kim')))))
    record = trail(rig)['records'][0]['record']
    assert post(rig, '/audit/reasons', 'sam', record=record, reason='and oil').status_code == 200
    assert [reason for _, _, reason in lines(rig)] == ['audit; and oil (added by sam)', 'audit']
    assert problem_of(post(rig, '/audit/reasons', reason='for nothing')) == 'invalid'


def test_a_stop_without_a_quorum_shows_at_once_and_is_filed_under_its_own_time(rig):
    rig.fleet.kill_all()
    rig.fleet.cluster.run(5.0)
    stop = post(rig, '/emergency-stop').json()['stops'][0]['id']
    assert post(rig, '/audit/reasons', stop=stop, reason='smoke').status_code == 200
    during = trail(rig)
    assert during['warning'] and [one['record'] for one in during['records']] == [None]
    assert lines(rig) == [('kim', 'Stopped all robots (emergency stop)', 'smoke')]
    assert rig.call('GET', '/audit/trail/export').status_code == 503
    for name in ('c1', 'c2', 'c3'):
        rig.fleet.cluster.start_replica(name)
    for _ in range(200):
        watch(rig, 1)
        if not notes_of(rig.gateway.gate).unwritten() and rig.desk.view():
            break
        rig.run(asyncio.sleep(0.1))
    [after] = trail(rig, 'category=stops')['records']
    assert after['record'] and {**after, 'record': None} == during['records'][0]


def test_a_stop_without_a_quorum_outlasts_a_restart_of_the_gateway(rig, tmp_path):
    async def start(made):
        notes_of(made.gateway.gate).start(str(tmp_path / 'data'))
    rig.run(start(rig))
    rig.fleet.kill_all()
    post(rig, '/emergency-stop', reason='oil')
    post(rig, '/emergency-stop/release', 'ada', 'admin')
    rig.run(rig.gateway.close())
    (tmp_path / 'data' / 'audit_notes' / 'damaged.json').write_text('[')
    again = GatewayRig(tmp_path / 'data', rig.fleet)
    again.run(start(again))
    assert lines(again) == [('ada', 'Released the emergency stop of all robots', ''),
                            ('kim', 'Stopped all robots (emergency stop)', 'oil')]
    again.close()


def test_a_stop_from_a_panel_is_listed_once_however_many_gateways_see_it(rig, tmp_path):
    stops, gate = rig.fleet.cluster.stops, rig.gateway.gate
    stops.publish(rig.fleet.clock(), EmergencyStop('panel', 1, True, 'gate 2'))
    watch(rig, 6)
    notes_of(gate)._stops.__init__()  # as another gateway, or this one after a restart
    watch(rig, 6)
    stops.publish(rig.fleet.clock(), EmergencyStop('panel', 2, False, ''))
    watch(rig, 12)
    assert lines(rig) == [('', 'Released the emergency stop of all robots', ''),
                          ('panel', 'Stopped all robots (emergency stop)', 'gate 2')]
    post(rig, '/emergency-stop', robot='r002')
    watch(rig, 5)
    post(rig, '/emergency-stop/release', 'ada', 'admin', robot='r002', reason='fixed')
    watch(rig, 12)
    assert lines(rig, 'robot=r002') == [('ada', 'Released the emergency stop of r002', 'fixed'),
                                        ('kim', 'Stopped r002 (emergency stop)', '')]


def test_a_second_stop_right_after_a_release_is_listed_too(rig):
    for sent_ns, is_active in enumerate((True, False, True), 1):
        rig.fleet.cluster.stops.publish(
            rig.fleet.clock(), EmergencyStop('panel', sent_ns, is_active, 'gate 2'))
        watch(rig, 2)
    watch(rig, 5)
    assert lines(rig).count(('panel', 'Stopped all robots (emergency stop)', 'gate 2')) == 2


def test_notes_of_other_routes_are_in_words_and_sign_ins_are_listed_on_request(rig):
    for what, result in (('sign in', 'as admin'), ('acknowledged: Fire', 'a1b2')):
        rig.run(rig.desk.operate(AuditNote(what, result, 'kim')))
    rig.call('PUT', '/order-templates/refused goods',
             json={'order': {'kind': 'move', 'drop': 'station_01'}})
    watch(rig, 2)
    assert trail(rig)['records'][0]['action'] == 'save_template'
    assert [text for _, text, _ in lines(rig) + lines(rig, 'category=logins')] == [
        'Saved the order template refused goods', 'Acknowledged: Fire', 'Signed in as admin']


def test_exports_have_real_dates_and_no_formulas(rig, monkeypatch):
    openpyxl = pytest.importorskip('openpyxl')
    monkeypatch.setattr(openpyxl, 'Workbook', None)  # too slow for the process that serves stops
    post(rig, '/robots/r001/pause', reason=FORMULA)
    path = ('/audit/trail/export?who=kim&zone=Europe/Berlin&since=1970-01-01T00:00:00Z'
            '&until=1970-01-01T08:00:00Z')
    text = rig.call('GET', path, 'viewer')
    [row] = csv.DictReader(StringIO(text.content.decode('utf-8-sig')))
    assert (row['What'], row['Reason']) == ('Paused r001', "'" + FORMULA)
    book = rig.call('GET', path + '&format=xlsx', 'viewer')
    assert book.headers['content-disposition'].endswith('_to_0900.xlsx"')
    cells = openpyxl.load_workbook(BytesIO(book.content)).active[2]
    assert datetime(1970, 1, 1, 1) < cells[0].value < datetime(1970, 1, 1, 1, 1)
    assert (cells[4].value, cells[4].data_type) == (FORMULA, 's')


def test_what_means_nothing_is_rejected(rig):
    for query in ('category=tea', 'before=x', 'limit=0',
                  'since=2030-01-01T00:00:00Z&until=2029-01-01T00:00:00Z'):
        assert problem_of(rig.call('GET', f'/audit/trail?{query}')) == 'invalid', query
    assert problem_of(post(rig, '/fleet/pause', reason='x' * 129)) == 'invalid'


def test_an_export_gives_way_to_a_stop_after_each_row(rig, monkeypatch):
    threads = []
    monkeypatch.setattr(PRECEDENCE, 'must_wait',
                        lambda: threads.append(threading.current_thread().name))
    rows = len(rig.call('GET', '/audit/trail/export', 'viewer').text.splitlines()) - 1
    assert sum(name.startswith('gateway-sheets') for name in threads) == rows > 0


def test_other_notes_leave_room_for_stops(rig):
    notes = notes_of(rig.gateway.gate)

    async def flood():
        for _ in range(KEPT_MAX):
            notes.keep('kim', 'acknowledged: Alarm', 'a1b2')
        notes.keep('kim', 'emergency stop of all robots', 'done')
        return notes.unwritten()[-1].what
    rig.fleet.kill_all()
    assert rig.run(flood()) == 'emergency stop of all robots'


def test_a_disk_that_hangs_neither_hides_a_stop_nor_blocks_the_shutdown(rig, tmp_path,
                                                                        monkeypatch):
    notes, hangs, recovered = notes_of(rig.gateway.gate), threading.Event(), threading.Event()
    monkeypatch.setattr(NoteFiles, 'save', lambda *_: hangs.set() or recovered.wait(60.0))
    for name in ('notes._WATCH_PERIOD_S', 'notes._LAST_SAVE_S', 'audit.stop_watch.WAIT_S'):
        monkeypatch.setattr(f'robot_swarm_orch.gateway.{name}', 0.0)
    asked = []
    rig.overhear(asked.append)

    async def stop_while_it_hangs():
        notes.start(str(tmp_path))
        while not hangs.is_set():
            await asyncio.sleep(0.01)
        await asyncio.sleep(0.01)
        rig.fleet.cluster.stops.publish(rig.fleet.clock(), EmergencyStop('panel', 1, True, ''))
        rig.fleet.cluster.run(1.0)
        while not asked:
            await asyncio.sleep(0.01)
        await notes.close()
    try:
        rig.run(stop_while_it_hangs())
    finally:
        recovered.set()
    assert asked[0].what == 'emergency stop of all robots'
