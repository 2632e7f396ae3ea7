# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The operator console as a shift leader uses it: emergencies, stock, closures, replay, layout."""

import re

from live_fleet import HALL, LiveFleet, ServedFleet
from looks import (
    assert_accessible, assert_nothing_clipped, assert_plain_words, assert_usable, choose, find,
    INTERNAL, open_desk)
from playwright.sync_api import expect
import pytest
from recorded_fleet import Recorded
from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.operations.insight.cause_table import (
    LinkFault, NoLeader, Part, VehicleTrouble, Why)
from robot_swarm_orch.types import Order, OrderKind

pytestmark = pytest.mark.tier('commit')

MARKUP = '<b id="injected">x</b>'
SIZES = (390, 780), (1366, 768), (1920, 1080)


class Fleet(Recorded, LiveFleet):
    """A live fleet with an audit trail."""


@pytest.fixture(scope='module')
def served():
    with ServedFleet(fleet=Fleet(2, 1.5)) as made:
        yield made


def checked_desk(page, served):
    open_desk(page, served)
    yield page
    assert page.locator('#injected').count() == 0
    assert page.complaints == []


@pytest.fixture
def desk(page, served):
    yield from checked_desk(page, served)


@pytest.fixture
def fresh_desk(page):
    """Return the page of a fleet without the alerts and audit records of other tests."""
    with ServedFleet(fleet=Fleet(2, 1.5)) as served:
        yield from checked_desk(page, served)


def post(page, path, body=None):
    return page.evaluate("([path, body]) => desk.link.call('POST', path, body)",
                         [path, body or {}])


def press(holder, name):
    holder.get_by_role('button', name=name).click()


def answer(page, label, text):
    page.get_by_role('dialog').get_by_label(label).fill(text)
    page.keyboard.press('Enter')


def map_shows(page, place, colour, dx_m=0.0):
    """Wait until the map is red or brown, or with 'grey' neither, beside a place."""
    page.wait_for_function("""([place, colour, dx]) => {
      const [x, y] = desk.floor.nodes[desk.floor.find(place)];
      const [r, g, b] = desk.painter.ground.pen.getImageData(
        ...desk.camera.toScreen(x + dx, y), 1, 1).data;
      return (r - b < 20 ? 'grey' : g - b < 20 ? 'red' : 'brown') === colour;
    }""", arg=[place, colour, dx_m])


def test_a_stop_is_a_banner_that_gets_its_reason_later_and_stop_never_becomes_release(fresh_desk):
    desk = fresh_desk
    press(desk, 'Stop all')
    banner = desk.locator('#banners [data-kind=stop]')
    expect(banner).to_contain_text('Stopped by local at')
    expect(banner).to_contain_text('Check on site')
    expect(banner).to_contain_text('2 of 2 robots confirmed')
    assert banner.bounding_box()['width'] == desk.viewport_size['width']
    expect(desk.locator('#leader')).to_have_attribute('data-state', 'bad')
    expect(desk.locator('#stop')).to_have_text('Stop all')
    press(banner, 'Add reason')
    answer(desk, 'Reason', MARKUP)
    expect(banner).to_contain_text(f'Reason: {MARKUP}')
    desk.locator('#nav-alerts').click()
    expect(desk.locator('#nav-alerts b')).to_have_text('1')
    row = desk.locator('#page-alerts tbody tr', has_text=MARKUP)
    press(row, 'Acknowledge')
    expect(banner).to_contain_text('Acknowledged by local')
    press(banner, 'Release the stop')
    expect(desk.get_by_role('dialog')).to_contain_text('Stops that stay activeNone')
    assert_usable(desk)
    press(desk.get_by_role('dialog'), 'Release the stop')
    expect(banner).to_have_count(0)
    expect(row).to_contain_text('Ended')
    records = desk.evaluate("desk.link.get('/audit/trail?category=stops')")['records']
    assert [one['reason'] for one in records if one['action'] == 'stop'] == [MARKUP]


def test_an_alarm_is_a_banner_and_needs_attention(desk):
    press(desk, 'Alarm …')
    answer(desk, 'Location or cause', MARKUP)
    banner = desk.locator('#banners [data-kind=alarm]')
    expect(banner).to_contain_text('Raised by local at')
    expect(banner).to_contain_text(MARKUP)
    expect(desk.locator('#list')).to_contain_text(MARKUP)
    press(banner, 'End the alarm')
    press(desk.get_by_role('dialog'), 'End the alarm')
    expect(banner).to_have_count(0)


def test_an_alarm_is_raised_and_ended_for_one_aisle(desk):
    press(desk, 'Alarm …')
    desk.get_by_label('Covers').select_option('aisle_02')
    answer(desk, 'Location or cause', 'smoke')
    banner = desk.locator('#banners [data-kind=alarm]')
    expect(banner).to_contain_text('Alarm in aisle_02')
    press(banner, 'End the alarm in aisle_02')
    press(desk.get_by_role('dialog'), 'End the alarm')
    expect(banner).to_have_count(0)


def test_a_load_is_found_by_any_name_and_the_answer_follows_changes(desk):
    place, name = HALL.storage[20], f'A/B 12 {MARKUP}'
    desk.locator('#nav-stock').click()
    desk.get_by_label('Filter loads and places').fill(place)
    press(desk.locator('#page-stock'), 'Mark occupied')
    answer(desk, 'Name of the load', name)
    expect(desk.locator('#page-stock tbody')).to_contain_text(name)
    find(desk, 'A/B 1')
    expect(desk.locator('#card')).to_contain_text('No load, robot, place, order or group')
    press(desk.locator('#card'), name)
    expect(desk.locator('#card .why')).to_have_text(f'{name} is at {place}.')
    map_shows(desk, place, 'brown', 0.3)
    post(desk, f'/places/{place}/slot', {'is_occupied': False})
    expect(desk.locator('#card .why')).to_contain_text('no longer')
    map_shows(desk, place, 'grey', 0.3)
    desk.complaints.clear()  # the search that found nothing


def test_an_aisle_is_closed_with_a_reason_and_shown_on_the_map(desk):
    place = 'storage_03_1_02'
    expect(desk.locator('#legend')).to_contain_text('Closed')
    choose(desk, place)
    press(desk, 'Close aisle_03')
    answer(desk, 'Reason', MARKUP)
    expect(desk.locator('#list tr', has_text='Closed by local')).to_contain_text(MARKUP)
    map_shows(desk, place, 'red', 0.5)
    press(desk, 'Open aisle_03')
    map_shows(desk, place, 'grey', 0.5)


@pytest.mark.tier('rotation')
def test_the_block_tool_closes_an_aisle_and_blocked_lanes_show_their_reason(desk):
    desk.locator('[data-tool=block]').click()
    desk.locator('#hint input').fill('Aisle 4')
    desk.keyboard.press('Enter')
    expect(desk.get_by_role('dialog')).to_contain_text('Close aisle_04?')
    press(desk.get_by_role('dialog'), 'Back')
    desk.locator('#hint input').fill('storage_03_1_01')
    desk.keyboard.press('Enter')
    assert_usable(desk, '#hint')
    press(desk, 'Close aisle_03')
    expect(desk.get_by_role('dialog')).to_contain_text('Close aisle_03?')
    press(desk.get_by_role('dialog'), 'Back')
    desk.locator('#hint input').fill('storage_03_1_03')
    desk.locator('#hint input').press('Enter')
    press(desk, 'Block selected')
    answer(desk, 'Reason', 'oil spill')
    expect(desk.locator('#list tr', has_text='Blocked by local')).to_contain_text('oil spill')
    choose(desk, 'storage_03_1_02')
    expect(desk.locator('#card')).to_contain_text('oil spill')
    post(desk, '/ways/unblock', {'nodes': desk.evaluate('desk.view.blocked_nodes')})


def test_a_robot_out_of_service_shows_its_reason_and_is_counted_during_its_stop(desk):
    post(desk, '/robots/r002/drain', {'reason': 'wheel squeaks'})
    expect(desk.locator('#list tr', has_text='Out of service by local')).to_contain_text('squeaks')
    post(desk, '/emergency-stop', {'robot': 'r002'})
    desk.locator('#nav-robots').click()
    tiles = desk.locator('#page-robots .choices')
    expect(tiles).to_contain_text('1 Need attention')
    assert '1 Out of service' in tiles.text_content()
    post(desk, '/emergency-stop/release', {'robot': 'r002'})
    post(desk, '/robots/r002/undrain')


def test_a_page_opens_at_its_top_and_a_small_fleet_is_named_on_the_map(desk):
    desk.set_viewport_size({'width': 390, 'height': 500})
    assert desk.evaluate("""() => {
      const { painter, camera, fleet } = desk;
      camera.scale = 2;
      painter.draw(fleet, desk.scene());
      return [...painter.labels.layout].filter(([, { box }]) => box).map(([name]) => name).sort();
    }""") == ['r001', 'r002']
    for name in ('robots', 'stock'):
        desk.locator(f'#nav-{name}').click()
        expect(desk.locator(f'#page-{name} tbody tr').first).to_be_visible()
    desk.evaluate("document.getElementById('pages').scrollTop = 200")
    desk.locator('#nav-robots').click()
    expect(desk.locator('#page-robots')).to_be_visible()
    assert desk.evaluate("document.getElementById('pages').scrollTop") == 0


def test_the_dialogs_fit_and_are_accessible(desk):
    for call in ('alarm()', "close('aisle_03', 'aisle_03')", "enrol('r009')",
                 "occupy('storage_03_1_01')"):
        desk.evaluate(f'void desk.acts.{call}')
        assert_usable(desk)
        press(desk.get_by_role('dialog'), 'Back')
    desk.locator('#nav-robots').click()
    press(desk.locator('#page-robots tr', has_text='r001'), 'Take out of service')
    assert_usable(desk)
    desk.get_by_label('Reason').evaluate("input => { input.placeholder = 'long '.repeat(20); }")
    with pytest.raises(AssertionError):
        assert_nothing_clipped(desk)


def test_replay_shows_the_counts_closures_and_orders_of_its_moment(desk, served):
    served.until(lambda: served.fleet.clock() > 12.0)
    desk.wait_for_function("""() => (desk.closures.blocks.length ? (window.calm = null)
      : desk.present.time - (window.calm ??= desk.present.time) > 2)""")
    then_s = desk.evaluate('desk.present.time - 0.5')
    post(desk, '/fleet/pause')
    order_id, fleet = 'overdue', served.fleet  # not through the gateway, whose clock is another
    served.do(lambda: fleet.send_order(Order(
        order_id, 'trace', OrderKind.GO, '', HALL.stations[0], deadline_s=fleet.clock() + 2.0)))
    served.until(lambda: served.desk.time_s() > then_s + 15.0)
    expect(desk.locator('#list tr', has_text=order_id)).to_contain_text('late')
    expect(desk.locator('#counts')).to_contain_text('1 waiting')
    # The replay is held at its first moment, or it would soon reach the order.
    desk.evaluate("""time => {
      desk.past.enter(time);
      Object.defineProperty(desk.past, 'time', { get: () => time, set() {} });
    }""", then_s)
    expect(desk.locator('#counts')).to_contain_text('0 waiting')
    expect(desk.locator('#list')).to_have_text('No robot fault is recorded for this time.')
    expect(desk.locator('#replay')).to_be_visible()
    press(desk, 'Live')
    expect(desk.locator('#list')).to_contain_text('Paused')
    desk.evaluate("id => desk.link.call('DELETE', `/orders/${id}`)", order_id)
    post(desk, '/fleet/resume')


def test_charge_makes_an_order_that_names_charging_and_the_robot(desk, served):
    choose(desk, 'r002')
    press(desk, 'Charge')
    expect(desk.locator('#note')).to_contain_text('r002 will charge')
    desk.locator('#tab-orders').click()
    press(desk.locator('#list'), 'charge-r002-')
    expect(desk.locator('#card dl')).to_contain_text('TaskCharge')
    expect(desk.locator('#card dl')).to_contain_text('Robotr002')


def test_every_page_fits_is_accessible_and_speaks_plainly_during_a_stop(desk):
    post(desk, '/emergency-stop', {'reason': 'a person in aisle 3'})
    choose(desk, 'r001')
    expect(desk.locator('#card .why')).to_contain_text('emergency stop')
    for size in SIZES:
        desk.set_viewport_size(dict(zip(('width', 'height'), size)))
        expect(desk.get_by_role('button', name='Stop robot')).to_be_in_viewport(ratio=0.99)
        for button in desk.locator('#card button').all() if size[0] > 390 else ():
            expect(button).to_be_in_viewport(ratio=0.99)
    for link in desk.locator('#nav a[href^="#"]').all():
        link.click()
        desk.wait_for_function('() => !desk.router.name || desk.router.page')
        for size, scheme in zip(SIZES, ('dark', 'light', '')):
            desk.set_viewport_size(dict(zip(('width', 'height'), size)))
            assert_nothing_clipped(desk)
            if scheme:
                desk.emulate_media(color_scheme=scheme)
                expect(desk.locator('html')).to_have_attribute('data-theme', scheme)
                assert_accessible(desk)
        assert_plain_words(desk)
    post(desk, '/emergency-stop/release')
    desk.evaluate("document.querySelector('header').style.cssText = 'flex-wrap: nowrap; "
                  "width: 120vw'")
    with pytest.raises(AssertionError):
        assert_nothing_clipped(desk)


def test_no_cause_that_the_fleet_can_give_shows_an_internal_term():
    def is_internal(*templates):
        return bool(INTERNAL.search(re.sub(r'\{\w+(:[.\w]+)?\}', 'X', ' '.join(templates))))
    rows = [row for table in (Why, Part, NoLeader, LinkFault, VehicleTrouble, StallCause)
            for row in table.codes()]
    assert sum(is_internal(row.text, row.remedy) for row in rows) > 30
    assert [row for row in rows if is_internal(row.operator, row.operator_remedy)
            or '{swarm:' in row.operator_remedy or '{command}' in row.operator_remedy] == []
