# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The pages of robots, audit trail and reports, used as a shift leader would."""

import csv
from datetime import datetime
import os
import re

from live_fleet import LiveFleet, ServedFleet
from looks import assert_accessible, assert_nothing_clipped, assert_plain_words, open_desk
from playwright.sync_api import expect
import pytest
from recorded_fleet import Recorded
from robot_swarm_orch.types import Order, OrderKind
from shared_fixtures import discard_after

pytestmark = pytest.mark.tier('commit')

MARKUP = '=1+1 <img src=x onerror=alert(1)>'


class Fleet(Recorded, LiveFleet):
    """A live fleet with records."""


@pytest.fixture(scope='module')
def served():
    """Return a fleet that has carried out an order."""
    with ServedFleet(fleet=Fleet(2, 1.0)) as made:
        made.do(lambda: made.fleet.cluster.order(
            'pallet', pick='storage_01_1_01', drop='station_01'))
        made.until(lambda: made.state().done == 1)
        yield made


def visit(page, served, title):
    # The fleet was hurried, so its clock is ahead.
    page.clock.set_system_time(served.fleet.epoch_s + served.fleet.clock())
    open_desk(page, served)
    page.locator('#nav').get_by_role('link', name=title).click()


def press(page, name):
    page.get_by_role('button', name=name).locator('visible=true').first.click()


def exported(page, tmp_path, name):
    with page.expect_download() as saved:
        press(page, name)
    path = tmp_path / saved.value.suggested_filename
    saved.value.save_as(path)
    return path


def check_looks(page, name):
    """Check the page on a phone, then on a laptop; SCREENSHOTS names a folder for pictures."""
    for width, height, theme in (*[(1920, 1080, 'dark')] * ('SCREENSHOTS' in os.environ),
                                 (390, 844, 'dark'), (1366, 768, 'light')):
        page.set_viewport_size({'width': width, 'height': height})
        assert_nothing_clipped(page)
        if os.environ.get('SCREENSHOTS'):
            page.emulate_media(color_scheme=theme)
            page.screenshot(path=f'{os.environ["SCREENSHOTS"]}/{name}_{width}.png')
    assert_accessible(page)
    assert_plain_words(page)
    assert page.locator('#pages img').count() == 0 and page.complaints == []


def test_a_robot_is_taken_out_of_service_for_a_reason_and_returned(page, served):
    visit(page, served, 'Robots')
    press(page, 'Take out of service r002')
    page.get_by_label('Reason').fill(MARKUP)
    page.get_by_label('When', exact=False).locator('visible=true').select_option('now')
    page.keyboard.press('Enter')
    row = page.locator('.robots tbody tr').nth(1)
    expect(row).to_contain_text(f'Out of service {MARKUP}')
    check_looks(page, 'robots')
    row.get_by_role('link', name='r002').click()
    expect(page.locator('.robot dl')).to_contain_text(f'{MARKUP} (local')
    expect(page.locator('.robot .history')).to_contain_text('Took r002 out of service')
    press(page, 'Charge')
    expect(page.locator('.robot .pending li')).to_have_text([re.compile('Charge.*Waiting')])
    check_looks(page, 'robot')
    press(page, 'Cancel …')
    press(page, 'Cancel the order')
    press(page, 'Return to service')
    page.keyboard.press('Enter')
    pauses = served.state().pauses
    served.until(lambda: not pauses.drained and not pauses.robots)
    expect(page.locator('.robot .history')).to_contain_text('Returned r002 to service')


@pytest.mark.tier('rotation')
def test_a_paused_robot_and_one_that_waits_for_a_person_say_so(page, served):
    visit(page, served, 'Robots')
    page.get_by_role('link', name='r001').click()
    page.evaluate("""() => desk.acts.order(
        { kind: 'go', robot: 'r001', drop: 'station_02', confirm: { prompt: 'Take it' } })""")
    state = page.locator('.robot h2 .pill')
    press(page, 'Pause')
    expect(state).to_have_text('Paused')
    expect(page.locator('.robot .pending')).to_contain_text('station_02')
    press(page, 'Resume')
    served.until(lambda: not served.state().pauses.robots)
    served.until(lambda: any(one.wait_ms for one in served.state().live.values()))
    expect(state).to_have_text('Waiting for confirmation')
    page.locator('.robot .pending').get_by_role('button', name='Confirm').click()
    expect(page.locator('.robot .history')).to_contain_text('Done: Send a robot: station_02')


def test_the_audit_trail_says_who_stopped_the_fleet_and_why(page, served, tmp_path, request):
    served.do(lambda: served.fleet.cluster.stop_all(1, True))  # as from ROS, by kim
    visit(page, served, 'Audit')
    request.addfinalizer(lambda: page.evaluate("""async () => {
        await desk.link.call('POST', '/emergency-stop/release', {});
        await desk.link.call('POST', '/acts', { verb: 'open', area: 'aisle_01' });
    }"""))
    rows = page.locator('.audit tbody tr')
    expect(rows.first.locator('td')).to_contain_text(['kim', 'Stopped all robots', 'fire drill'])
    page.evaluate("() => desk.link.call('POST', '/acts', { verb: 'close', area: 'aisle_01' })")
    rows.filter(has_text='Closed aisle_01').get_by_role('button', name='Add reason').click()
    page.get_by_role('dialog').get_by_label('Reason').fill(MARKUP)
    page.keyboard.press('Enter')
    expect(rows.filter(has_text='Closed aisle_01')).to_contain_text(MARKUP)
    check_looks(page, 'audit')
    page.locator('.audit').get_by_label('Search').fill('aisle')
    expect(rows).to_have_count(1)
    with open(exported(page, tmp_path, 'Export CSV'), encoding='utf-8-sig', newline='') as file:
        assert [(row['Who'], row['Reason']) for row in csv.DictReader(file)] == [
            ('local', "'" + MARKUP)]


@pytest.mark.tier('rotation')
def test_a_report_counts_overdue_orders_and_exports_numbers_and_dates(
        page, served, tmp_path, request):
    discard_after(request, 'served')
    openpyxl = pytest.importorskip('openpyxl')
    cluster = served.fleet.cluster
    served.do(lambda: cluster.stop_all(2, True))
    served.do(lambda: cluster.replicas[cluster.leader()].submit(cluster.now_s, Order(
        'overdue', 'trace', OrderKind.GO, '', 'station_01', deadline_s=cluster.now_s + 0.5)))
    served.until(lambda: any(one.is_late for one in served.state().live.values()))
    visit(page, served, 'Reports')
    press(page, '7 days')
    expect(page.locator('.plot .bars').first.locator('> span')).to_have_count(7)
    expect(page.locator('.figures .tiles')).to_contain_text('1 late, 1 still open')
    page.get_by_label('Rows by').select_option('station')
    expect(page.locator('#page-reports tbody')).to_contain_text('station_01')
    path = exported(page, tmp_path, 'Export Excel')
    titles, *rows = openpyxl.load_workbook(path).active.values
    total = dict(zip(titles, rows[-1]))
    assert (total['Station'], total['Late']) == ('Total', 1) and total['Completed'] >= 1
    assert isinstance(total['From'], datetime) and total['Mean driving [s]'] > 0.0
    assert path.name.startswith(f'report_{total["From"]:%Y-%m-%d}')
    press(page, 'Today')
    expect(page.locator('.plot figcaption').first).to_contain_text('per hour')
    check_looks(page, 'reports')

    press(page, 'Yesterday')
    press(page, 'Late 14:00–22:00')
    assert re.fullmatch(r'report_\d{4}-\d\d-\d\d_1400_to_2200_late_by-station\.csv',
                        exported(page, tmp_path, 'Export CSV').name)
