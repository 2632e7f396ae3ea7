# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The audit trail over HTTP, from real coordinators' logs: who did what, when and why."""

import asyncio
import csv
from datetime import datetime
from io import BytesIO, StringIO

from gateway_rig import GatewayRig, problem_of
import pytest
from recorded_fleet import RecordedFleet
from robot_swarm_orch.domain.operator_commands import AuditNote, Drain, Together
from robot_swarm_orch.gateway.routes.acts import notes_of, WithReason
from robot_swarm_orch.site.named_areas import part_named, ways_in
from robot_swarm_orch.types import EmergencyStop
from virtual_fleet import SITE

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


def test_closures_carry_their_reason_and_commands_from_elsewhere_are_listed(rig):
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


def test_notes_of_other_routes_are_in_words_and_sign_ins_are_listed_on_request(rig):
    for what, result in (('sign in', 'as admin'), ('acknowledged: Fire', 'a1b2'),
                         ('PUT /order-templates/Milk run', 'template saved')):
        rig.run(rig.desk.operate(AuditNote(what, result, 'kim')))
    assert [text for _, text, _ in lines(rig) + lines(rig, 'category=logins')] == [
        'Saved the order template Milk run', 'Acknowledged: Fire', 'Signed in as admin']


def test_exports_have_real_dates_and_no_formulas(rig):
    openpyxl = pytest.importorskip('openpyxl')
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
