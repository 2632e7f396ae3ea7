# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Templates, schedules, commands for several orders, and spreadsheets, over HTTP."""

from datetime import datetime, timezone
from io import BytesIO
from pathlib import Path

from gateway_rig import GatewayRig, problem_of
from openpyxl import load_workbook
import pytest
from robot_swarm_orch.gateway.order_tools.lookup import find_orders
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.sheet_worker import SheetWorker
from virtual_fleet import VirtualFleet

pytestmark = pytest.mark.tier('commit')

LATER = '2036-01-31T18:00:00Z'


def gateway(folder, fleet):
    """Return a gateway without keys that stores its data in a folder."""
    return GatewayRig(folder, fleet, keys=(), data_dir=str(folder / 'data'))


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a fleet of one robot."""
    made = gateway(tmp_path_factory.mktemp('order_tools'), VirtualFleet(1))
    yield made
    made.close()


def preview(rig, text, **query):
    """Return the answer to an uploaded file."""
    return rig.call('POST', '/order-sheets/preview', content=text,
                    params={'name': 'monday.csv', **query})


def test_templates_are_shared_by_gateways_and_a_newer_file_is_never_replaced(rig):
    template = {'order': {'kind': 'move', 'drop': 'station_01', 'confirm': {'at': 'pick'}},
                'due_in_s': 900}
    folder = Path(rig.config.data_dir)
    first, second = rig, gateway(folder.parent, rig.fleet)
    rig.fleet.attach(rig.desk)
    try:
        assert first.call('PUT', '/order-templates/To dock', json=template).status_code == 200
        assert second.call('GET', '/order-templates').json()['templates'] == [
            {'name': 'To dock', 'saved_by': 'local', **template}]
        dated = second.call('PUT', '/order-templates/x', json={
            'order': {'kind': 'go', 'deadline': LATER}})
        assert dated.json()['errors'][0]['where'] == 'body/order/deadline'
        assert second.call('DELETE', '/order-templates/To dock').status_code == 200
        assert problem_of(first.call('DELETE', '/order-templates/To dock')) == 'not-found'
        file = folder / 'order_templates.json'
        file.write_text('{"version": 2}')
        assert 'version 1, not 2' in first.call('PUT', '/order-templates/x', json=template).text
        assert file.read_text() == '{"version": 2}'
    finally:
        second.close()


def test_a_schedule_places_its_order_once_whichever_gateways_run(tmp_path):
    fleet = VirtualFleet(1)
    fleet.cluster.run(35.0)
    body = {'repeat': 'daily 00:01 UTC', 'not_before': '1970-01-01T00:01:00Z'}
    rig = gateway(tmp_path, fleet)
    assert rig.order('patrol.19700101T0001', **body).status_code == 201
    rig.close()
    fleet.desk = None
    fleet.cluster.run(62.0 - fleet.clock())  # it falls due while no gateway runs
    rig = gateway(tmp_path, fleet)
    try:
        assert rig.order('patrol.19700101T0001', **body).status_code == 200, 'a late retry'
        rig.order('patrol2', repeat='mon 06:00 Europe/Berlin')
        assert [one['order_id'] for one in rig.call('GET', '/orders').json()['orders']] == [
            'patrol.19700101T0001', 'patrol.19700102T0001', 'patrol2']
        told = rig.call('GET', '/schedules').json()
        assert [(one['schedule'], one['order']['not_before']) for one in told['schedules']] == [
            ('patrol', '1970-01-02T00:01:00.000Z'), ('patrol2', '1970-01-05T05:00:00.000Z')]
        assert rig.call('DELETE', '/schedules/patrol').status_code == 200
        assert rig.call('GET', '/orders/patrol.19700101T0001').json()['status'][
            'state'] != 'cancelled'
        assert [one['schedule'] for one in rig.call('GET', '/schedules').json()['schedules']] == [
            'patrol2']
        assert problem_of(rig.call('DELETE', '/schedules/patrol')) == 'not-found'
    finally:
        rig.close()


@pytest.mark.parametrize('day, times', [
    ((3, 27), ['03-27T01:30', '03-28T01:30', '03-29T00:30']),  # 02:30 is skipped on the 28th
    ((10, 30), ['10-30T00:30', '10-31T00:30', '11-01T01:30'])])  # and shown twice on the 31st
def test_a_schedule_falls_due_once_a_day_when_the_clocks_change(rig, monkeypatch, day, times):
    monkeypatch.setattr(rig.desk, 'time_s', datetime(2027, *day, tzinfo=timezone.utc).timestamp)
    told = rig.call('GET', '/schedule-times', params={'repeat': 'daily 02:30 Europe/Berlin'})
    assert [one[5:16] for one in told.json()['times']] == times


def test_a_schedule_is_paused_and_resumed_by_its_name(rig):
    def is_paused():
        return {one['schedule']: one['is_paused']
                for one in rig.call('GET', '/schedules').json()['schedules']}['round']
    rig.order('round.19700105T0600', repeat='mon 06:00 UTC')
    assert rig.call('POST', '/orders/round/pause_schedule').json()['done'] and is_paused()
    assert rig.call('POST', '/orders/round/resume_schedule').json()['done'] and not is_paused()
    assert rig.call('POST', '/orders/square/pause_schedule').status_code == 409
    rig.call('DELETE', '/schedules/round')


def test_a_command_for_several_orders_has_a_result_for_each(rig):
    for name in ('bulk-1', 'bulk-2'):
        rig.order(name, not_before=LATER)

    def command(**body):
        return rig.call('POST', '/order-commands', json={
            'order_ids': ['bulk-1', 'nobody', 'bulk-2'], **body})
    told = command(change={'priority': 7}).json()
    assert (told['done'], list(told['refused'])) == (['bulk-1', 'bulk-2'], ['nobody'])
    assert rig.call('GET', '/orders/bulk-2').json()['status']['priority'] == 7
    assert problem_of(command()) == problem_of(command(cancel=True, change={})) == 'invalid'
    assert command(cancel=True).json()['done'] == command(cancel=True).json()['done'] == [
        'bulk-1', 'bulk-2']


def test_any_orders_are_found_among_many(rig):
    ids = [f'many-{number}' for number in range(30)]
    rig.call('POST', '/orders', json={'orders': [
        {'order_id': one, 'kind': 'go', 'drop': 'station_01', 'not_before': LATER}
        for one in ids]})
    for wanted in (ids, ids[::11], ids[-1:]):
        assert set(rig.run(find_orders(rig.desk, ['0', 'many-', *wanted, 'z']))) == set(wanted)


def test_a_preview_has_the_errors_of_each_row_and_submits_nothing(rig):
    before = len(rig.fleet.sent)
    rows = preview(rig, 'Von;Nach;Termin;Gewicht;Robot\n'
                   'storage_01_1_01;station_01;31.07.2036 14:00;12,3;\n'
                   'storage_01_1_01;staton_01;;;\n'
                   'storage_01_1_01;station_01;03/04/2036;;\n'
                   'storage_01_1_01;station_01;;;r999\n', time_zone='Europe/Berlin').json()['rows']
    assert len(rig.fleet.sent) == before
    assert [(row['row'], [one['column'] for one in row['errors']]) for row in rows] == [
        (2, []), (3, ['to']), (4, ['Termin']), (5, ['robot'])]
    assert "did you mean 'station_01'" in rows[1]['errors'][0]['detail']
    assert '--dates' not in rows[2]['errors'][0]['detail']
    assert rows[0]['order']['deadline'] == '2036-07-31T12:00:00+00:00'
    assert rig.call('POST', '/orders', json=rows[0]['order']).status_code == 201
    known = rig.call('POST', '/order-sheets/known', json={'order_ids': ['monday-2', 'monday-3']})
    assert [(one['order_id'], one['content']) for one in known.json()['orders']] == [
        ('monday-2', rows[0]['content'])]


def test_a_preview_reads_places_times_and_priorities_as_people_write_them(rig):
    first, second, third = preview(rig, 'From;To;Due by;Prio\n'
                                   'STORAGE 1 1 1;Station 1;2036-07-31 3pm;urgent\n'
                                   'storage_01_1_01;1;;\n'
                                   'storage_01_1_01;station_01;;asap\n').json()['rows']
    assert [first['order'][name] for name in ('pick', 'drop', 'deadline', 'priority')] == [
        'storage_01_1_01', 'station_01', '2036-07-31T15:00:00+00:00', 200]
    assert not first['errors'] and 'unknown place' in second['errors'][0]['detail']
    assert 'low, normal or high' in third['errors'][0]['detail']


def test_what_is_no_table_of_orders_is_rejected_with_the_reason(rig):
    assert 'monday.csv: no header row' in preview(rig, 'a,b\n1,2\n').json()['detail']
    assert 'time zone' in preview(rig, 'from,to\n', time_zone='Europe/Nowhere').json()['detail']


def test_a_worker_that_exceeds_its_cpu_time_is_ended(rig, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.gateway.sheet_worker._SLOWDOWN_MAX', 1e5)
    with pytest.raises(Problem, match='use fewer rows'):
        rig.run(SheetWorker(185, 0.001).run('example', 'UTC', file_type='xlsx', places=[]))


def test_an_export_has_real_dates_and_numbers_and_text_stays_text(rig):
    rig.order('out-1', kind='move', pick='storage_02_1_01', load_id='=1+1', group='007',
              deadline=LATER, not_before='2036-01-31T17:00:00Z')
    book = load_workbook(BytesIO(rig.call('POST', '/order-sheets/export', json={
        'order_ids': ['out-1', 'gone'], 'file_type': 'xlsx', 'time_zone': 'Asia/Tokyo'}).content))
    head, row, gone = book.active.rows
    cells = {name.value: (cell.value, cell.data_type) for name, cell in zip(head, row)}
    assert (cells['load'], cells['group'], cells['priority'], cells['deadline']) == (
        ('=1+1', 's'), ('007', 's'), (100, 'n'), (datetime(2036, 2, 1, 3), 'd'))
    assert [cell.value for cell in gone if cell.value] == ['gone', 'unknown']
