# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The order form and the orders page, used as an operator would."""

from collections import defaultdict
from dataclasses import replace
from datetime import datetime, timezone
import re

from live_fleet import HALL, LiveFleet, ServedFleet
from looks import (
    assert_accessible, assert_nothing_clipped, assert_plain_words, assert_usable, click_place,
    open_desk)
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.operator_commands import Stranding
from robot_swarm_orch.domain.orders import OrderEvent, OrderKind
from robot_swarm_orch.network.client.order_builder import new_order
from robot_swarm_orch.network.client.port import GetOrder
from shared_fixtures import discard_after
from virtual_fleet import read

pytestmark = pytest.mark.tier('commit')

MARKUP = '<img src=x onerror=alert(1)>'


class RecordingFleet(LiveFleet):
    """Keeps the history of its orders, for which real coordinators have an event log."""

    site = replace(HALL, place_groups={'docks': ('station_01', 'station_02')})

    def __init__(self):
        """Start one robot."""
        self.history = defaultdict(dict)
        super().__init__(1, 1.0)

    def _hear(self, name, outputs):
        for one in outputs.statuses:
            self.history[one.order_id].setdefault(one.seq, OrderEvent(
                one.seq, self.epoch_s + self.clock(), one.state, one.robot, one.reason))
        super()._hear(name, outputs)

    def call(self, number, question):
        """Answer with the history, too."""
        if not isinstance(question, GetOrder):
            return super().call(number, question)
        page = read(self.cluster.replicas[self.cluster.leader()], question)
        return self.desk.hear_answer(number, replace(
            page, history=tuple(self.history[question.order_id].values())))


@pytest.fixture(scope='module')
def served():
    """Return a fleet on a site with a place group."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr('live_fleet.HALL', RecordingFleet.site)
        with ServedFleet(fleet=RecordingFleet()) as made:
            yield made


@pytest.fixture(scope='module')
def opened(browser, served):
    """Return one page for all tests, in a time zone that is not the gateway's."""
    context = browser.new_context(viewport={'width': 1366, 'height': 768}, locale='en-GB',
                                  timezone_id='Asia/Tokyo', reduced_motion='reduce')
    context.set_default_timeout(120_000)
    made = context.new_page()
    made.errors = []
    made.on('pageerror', lambda error: made.errors.append(str(error)))
    open_desk(made, served)
    yield made
    context.close()


@pytest.fixture
def page(opened):
    """Return the page at the list of orders; no script may fail, and no text become markup."""
    opened.locator('#nav-orders').click()
    yield opened
    assert not opened.errors and not opened.locator('img[src=x]').count()


def new_form(page, **fields):
    """Open the form, and fill it in."""
    page.get_by_role('button', name='New order').click()
    return fill(page.locator('#order-form'), **fields)


def field(form, label):
    """Return the shown input whose label begins with some words."""
    return form.get_by_label(re.compile(f'^{label}( \\(.*|,.*)?$')).locator('visible=true')


def fill(form, **fields):
    """Enter values by the labels of their fields, with _ for a space."""
    for label, value in fields.items():
        found = field(form, label.replace('_', ' '))
        if found.evaluate('(input) => input.tagName') == 'SELECT':
            found.select_option(label=value)
        else:
            found.fill(value)
    return form


def create(served, form, button='Create order'):
    """Submit the form; return the one order that results."""
    before = set(served.do(lambda: list(served.fleet.history)))
    form.get_by_role('button', name=button).click()
    expect(form).to_have_count(0)
    order, = (one for one in served.do(served.orders) if one.order_id not in before)
    return order


def place(served, order_id, **fields):
    """Submit an order as another client would."""
    served.do(lambda: served.fleet.send_order(new_order(
        order_id=order_id, trace_id=order_id, drop='station_01', **fields)))
    served.until(lambda: served.state().order(order_id) is not None)


def free_the_robot(page, served):
    """Cancel the orders of other tests, which the only robot would carry out first."""
    for one in served.do(served.orders):
        page.evaluate("(id) => desk.link.call('DELETE', `/orders/${id}`).catch(() => {})",
                      one.order_id)


def test_an_order_has_a_timeline(page, served):
    free_the_robot(page, served)
    place(served, 'traced', pick='storage_01_1_01', load_id=MARKUP)
    page.get_by_role('link', name='traced').click()
    expect(page.locator('.order-detail dl')).to_contain_text(MARKUP)
    expect(page.locator('.order-detail dl')).to_contain_text('Expected end')
    assert_plain_words(page)
    served.until(lambda: 'traced' in served.state().ended)
    expect(page.locator('.timeline b')).to_have_text(
        ['Submitted', 'On the way', 'Picking up', 'Carrying', 'Setting down', 'Done'])


def test_clicks_on_the_map_fill_the_form_and_submit_nothing(page, served):
    page.locator('#nav-map').click()
    form = new_form(page, Deadline='Within 30 min')
    expect(field(form, 'Priority')).to_have_value('100')
    before = served.do(served.orders)
    page.wait_for_function('() => desk.map.width === desk.map.clientWidth')
    click_place(page, 'storage_02_1_01')
    click_place(page, 'station_02')
    expect(field(form, 'To')).to_have_value('station_02')
    assert served.do(served.orders) == before
    order = create(served, form)
    assert re.fullmatch('move-[2-9B-Z]{6}', order.order_id)
    assert (order.pick, order.drop, order.priority) == ('storage_02_1_01', 'station_02', 100)
    assert order.deadline_s - datetime.now().timestamp() == pytest.approx(1800, abs=300)


def test_errors_are_next_to_their_fields_whoever_finds_them(page, served):
    form = new_form(page, To='charger_001', Start='Appointment: arrive at …',
                    Arrive_at='2020-01-01T10:00')
    form.get_by_role('button', name='Create order').click()
    for label, words in (('From', 'Enter a place'), ('To', 'not a storage place or station'),
                         ('Arrive at', 'has passed')):
        expect(field(form, label)).to_have_accessible_description(re.compile(words))
    form.get_by_text('More:').click()
    fill(form, From='Storage 3 1 1', To='docks', Arrive_at='2036-01-01T09:00',
         Wait_for_a_person_to_confirm='At the pickup', Message_to_the_person='Wrap it',
         Parameters_for_the_drop='lane=3; code="007"', Only_after_these_orders='nobody')
    form.get_by_role('button', name='Create order').click()
    expect(field(form, 'Only after these orders')).to_have_accessible_description(
        re.compile("'nobody', which is unknown"))
    assert_usable(page, '#order-form')
    assert_plain_words(page)
    order = create(served, fill(form, Only_after_these_orders=''))
    assert (order.pick, order.drop) == ('storage_03_1_01', 'docks')
    assert order.appointment_s == datetime(2036, 1, 1, tzinfo=timezone.utc).timestamp()
    assert order.work.confirm == Confirm('pick', prompt='Wrap it')
    assert dict(order.work.drop_parameters) == {'lane': 3, 'code': '007'}


def test_a_sequence_takes_steps_of_every_other_kind(page, served):
    form = new_form(page, Kind_of_order='Several steps')
    for number, (kind, fields) in enumerate({
            'Send a robot': {'To': 'station_03'}, 'Inspect': {'Places_to_inspect': 'station_04'},
            'Run an action': {'Place': 'station_05', 'Action': 'scan'}, 'Charge': {},
            'Park': {'Parking_place': 'parking_002'}}.items(), 1):
        if number > 1:
            form.get_by_role('button', name='Add a step').click()
        fill(form.get_by_role('group', name=f'Step {number}'), Kind_of_step=kind, **fields)
    assert [(leg.kind, leg.drop or leg.places) for leg in create(served, form).legs] == [
        (OrderKind.GO, 'station_03'), (OrderKind.INSPECT, ('station_04',)),
        (OrderKind.ACT, 'station_05'), (OrderKind.CHARGE, ()), (OrderKind.PARK, 'parking_002')]


def test_a_lost_answer_creates_one_order_and_a_taken_id_is_drawn_again(page, served):
    def lose_answer(route):
        route.fetch()
        route.abort()
    page.route('**/orders', lose_answer, times=1)
    create(served, new_form(page, Kind_of_order='Send a robot', To='station_06'))
    place(served, 'taken-other', not_before_s=2e9)
    assert page.evaluate("""async () => {
        const { Submission } = await import('./order_ids.js');
        const order = { kind: 'go', drop: 'station_07' };
        await new Submission(desk.link).send(order, () => 'taken-same');
        const ids = ['taken-other', 'taken-same', 'free'];
        return (await new Submission(desk.link).send(order, () => ids.shift())).order_id;
    }""") == 'free'


def test_a_template_becomes_a_schedule_which_is_edited_and_ended(page, served):
    page.get_by_role('link', name='Templates').click()
    page.get_by_role('button', name='New template').click()
    form = fill(page.locator('#order-form'), To='station_08', Deadline='Within 2 h')
    form.get_by_role('button', name='Save template').click()
    page.get_by_label('Name of the template').fill(MARKUP)
    page.keyboard.press('Enter')
    page.get_by_role('row').filter(has_text=MARKUP).get_by_role('button', name='Schedule').click()
    order = create(served, fill(form, From='storage_04_1_01', Schedule_name='Early run'),
                   'Create schedule')
    assert order.repeat == 'mon,tue,wed,thu,fri 06:00 Asia/Tokyo'
    assert re.fullmatch(r'Early-run-\w{6}\.\d{8}T2100', order.order_id)
    assert order.deadline_s - order.not_before_s == 7200
    page.get_by_role('link', name='Schedules').click()
    page.get_by_role('button', name='Edit').click()
    changed = create(served, fill(form, Times_of_day='7:30'), 'Save schedule')
    assert (changed.drop, changed.deadline_s - changed.not_before_s) == ('station_08', 7200)
    expect(page.locator('#page-orders td[data-title=Repeats]')).to_have_text(
        ['Mon–Fri at 07:30 (Asia/Tokyo)'])
    schedules = page.locator('#page-orders')
    schedules.get_by_role('button', name='Pause').click()
    expect(schedules.locator('td[data-title="Next order"]')).to_have_text(['Paused'])
    schedules.get_by_role('button', name='Edit').click()
    create(served, fill(form, Times_of_day='8:30'), 'Save schedule')
    expect(schedules.locator('td[data-title="Repeats"]')).to_contain_text(['8:30'])
    expect(schedules.locator('td[data-title="Next order"]')).to_have_text(['Paused'])
    schedules.get_by_role('button', name='Resume').click()
    expect(schedules.locator('td[data-title="Next order"]')).not_to_have_text(['Paused'])
    page.get_by_role('button', name='End …').click()
    page.get_by_role('button', name='End the schedule').click()
    expect(page.locator('#page-orders')).to_contain_text('No schedules')
    assert not [one for one in served.do(served.orders) if one.repeat]


def test_late_orders_are_one_click_away_and_can_be_exported_and_changed_together(page, served):
    now_s = datetime.now().timestamp()
    for name, late_s, load in (('late-a', 600, '=1+1'), ('late-b', 7200, MARKUP),
                               ('early', -7200, '')):
        place(served, name, pick='storage_05_1_01', load_id=load, deadline_s=now_s - late_s,
              not_before_s=1e9)
    page.get_by_role('link', name='Late 2').click()
    expect(page.locator('#page-orders td[data-title=Order]')).to_have_text(['late-b', 'late-a'])
    expect(page.locator('#page-orders td[data-title="Late by"]').first).to_have_text(
        re.compile(r'2(\.\d)? h'))
    assert_accessible(page)
    assert_nothing_clipped(page)
    with page.expect_download() as saved:
        page.get_by_role('button', name='Export CSV').click()
    lines = saved.value.path().read_text('utf-8-sig').splitlines()
    assert [line.split(',')[4] for line in lines] == ['load', MARKUP, "'=1+1"]
    page.get_by_label('Select late-a').check()
    page.get_by_role('button', name='Deadline …').click()
    assert_usable(page)
    page.get_by_role('button', name='Apply').click()
    expect(page.locator('#page-orders td[data-title=Order]')).to_have_text(['late-b'])
    page.get_by_role('link', name=re.compile('^Open')).click()
    page.get_by_label('Filter orders').fill('LATE-')
    page.get_by_label('Select all 2').check()
    page.get_by_role('button', name='Cancel …').click()
    assert_usable(page)
    page.get_by_role('button', name='Cancel 2 orders').click()
    page.get_by_role('link', name='Ended').click()
    expect(page.locator('#page-orders td[data-title=State]')).to_have_text(['Cancelled'] * 2)
    assert 'early' in served.state().live
    page.get_by_label('Filter orders').fill('')


def test_an_upload_shows_the_errors_of_each_row_and_never_creates_an_order_twice(page, served):
    def upload(data, name='monday.csv'):
        page.locator('#page-orders input[type=file]').set_input_files(
            {'name': name, 'mimeType': 'text/csv', 'buffer': data})
    page.get_by_role('link', name='Upload spreadsheet').click()
    with page.expect_download() as saved:
        page.get_by_role('button', name='Download an Excel template').click()
    upload(saved.value.path().read_bytes(), saved.value.suggested_filename)
    expect(page.locator('.upload-result h3')).to_have_text('orders.xlsx: 1 order ready')
    upload(f'From;To;Load\nstorage_06_1_01;{"no such place " * 4};50014711\n'.encode())
    load = page.locator('#page-orders td[data-title=Load]', has_text='50014711')
    assert load.evaluate("""(cell) => {
      const text = new Range();
      text.selectNodeContents(cell);
      return text.getClientRects().length;
    }""") == 1, 'the name of a load is broken over lines'
    text = (f'From;To;Load;Deadline\nstorage_06_1_01;station_01;{MARKUP};2036-01-01 09:00\n'
            'storage_06_1_02;staton_01;;\nstorage_06_1_03;station_01;;2020-01-01\n')
    upload(text.encode())
    checks = page.locator('#page-orders td[data-title=Check]')
    expect(checks).to_have_text([re.compile("To: unknown place 'staton_01'"),
                                 'Deadline: is in the past', 'Ready'])
    assert 'monday-2' not in served.state().live
    page.get_by_role('button', name='Submit only the 1 valid order').click()
    expect(checks.last).to_have_text('Submitted')
    upload(text.replace('staton', 'station').replace('2020', '2036').encode())
    expect(checks).to_have_text(['Already submitted', 'Ready', 'Ready'])
    page.get_by_role('button', name='Submit 2 orders').click()
    expect(checks).to_have_text(['Already submitted', 'Submitted', 'Submitted'])
    assert [one.deadline_s for one in served.do(served.orders) if one.order_id == 'monday-2'] == [
        datetime(2036, 1, 1, tzinfo=timezone.utc).timestamp()]


@pytest.mark.tier('rotation')
def test_a_load_is_ordered_without_its_place_and_gets_another_destination(page, served):
    form = new_form(page, To='station_03', Load='P-9', Start='Appointment: arrive at …',
                    Arrive_at='2036-01-01T09:00')
    form.get_by_role('button', name='Create order').click()
    expect(field(form, 'Load')).to_have_accessible_description(re.compile('is unknown'))
    place(served, 'brings', pick='storage_02_1_03', load_id='P-9', not_before_s=1e9)
    order_id = create(served, form).order_id
    page.evaluate('(id) => { location.hash = `#/orders/${id}`; }', order_id)
    page.get_by_role('button', name='Destination …').click()
    page.get_by_label('New destination').fill('docks')
    assert_usable(page)
    page.get_by_role('button', name='Apply').click()
    expect(page.locator('.order-detail dl')).to_contain_text('P-9 → docks')


@pytest.mark.tier('rotation')
def test_a_stranded_order_leads_to_its_rescue_and_offers_no_copy(page, served, request):
    discard_after(request, 'served')
    free_the_robot(page, served)
    place(served, 'lifted', pick='storage_01_1_02')
    served.until(lambda: served.state().order('lifted').state == State.TO_DROP)
    served.do(lambda: served.fleet.cluster.act(1, Stranding(
        served.state().order('lifted').robot, 'storage_01_1_03', 'anna')))
    served.until(lambda: 'lifted' in served.state().ended)
    page.evaluate("location.hash = '#/orders/lifted'")
    detail = page.locator('.order-detail')
    expect(detail.get_by_role('link', name='lifted.r1')).to_be_visible()
    expect(detail.get_by_role('button', name='Copy')).to_have_count(0)
