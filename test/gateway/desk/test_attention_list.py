# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A new user finds and resolves what needs a person from the list alone, and hears of new rows."""

import httpx
from live_fleet import LiveFleet, ServedFleet
from looks import assert_accessible, assert_nothing_clipped, assert_plain_words, open_desk
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.coordinator.needs import blocked_orders
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.sim.hardware.payload import PayloadDevice
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

MARKUP = '<b id="injected">Take it</b>'
SCREENS = {'desktop': {'viewport': {'width': 1366, 'height': 900}},
           'phone': {'viewport': {'width': 390, 'height': 780}, 'has_touch': True,
                     'is_mobile': True}}
# A one-way loop with a spur to each place, and a deep lane. Node names match `looks.INTERNAL`.
_LOOP = [*((x, 0) for x in range(5)), *((x, 1) for x in reversed(range(5)))]
_SPURS = [('park_1', 'parking'), ('park_2', 'parking'), ('park_3', 'parking'),
          ('receiving', 'station'), ('shipping', 'station'), ('packing', 'station'),
          *((f'A{number}', 'storage') for number in range(1, 5))]
SITE = load_site({
    'name': 'store',
    'nodes': {**{f'n{at}_0': [3 * x, 4 * y] for at, (x, y) in enumerate(_LOOP)},
              **{f'n{at}_1': [3 * x, 10 * y - 3] for at, (x, y) in enumerate(_LOOP)},
              'n4_2': [15, 0], 'n4_3': [18, 0], 'n5_2': [15, 4], 'n0_2': [-3, 0], 'n9_2': [-3, 4]},
    'edges': [*([f'n{at}_0', f'n{(at + 1) % 10}_0', 'oneway'] for at in range(10)),
              *([f'n{at}_0', f'n{at}_1'] for at in range(10)), ['n4_2', 'n4_3'],
              *([f'n{at}_0', f'n{at}_2'] for at in (0, 4, 5, 9))],
    'places': {**{name: [kind, f'n{at}_1'] for at, (name, kind) in enumerate(_SPURS)},
               'L1': ['storage', 'n4_2'], 'L2': ['storage', 'n4_3'], 'B1': ['storage', 'n5_2'],
               'B2': ['storage', 'n9_2'], 'B3': ['storage', 'n0_2']},
    'deep_lanes': {'bulk': {'places': ['L1', 'L2'], 'access': 'lifo'}}})
# Counts the tones, and stands in for notifications, which a headless browser does not have.
_RECORD_SIGNALS = """
window.signals = [];
const { start } = OscillatorNode.prototype;
OscillatorNode.prototype.start = function (at) {
  if (this.frequency.value === 880) signals.push('tone');
  start.call(this, at);
};
window.Notification = class {
  static permission = 'granted';
  static requestPermission = async () => Notification.permission;
  constructor(title) { signals.push(title); }
};"""


class Store(LiveFleet):
    site = SITE


def post(served, path, **body):
    """Do what a host system or another person does."""
    answer = httpx.post(served.url.removesuffix('/desk/') + path, json=body, timeout=120.0,
                        trust_env=False)
    assert answer.is_success, answer.text


def state_of(served, order_id):
    status = served.fleet.cluster.statuses.get(order_id)
    return status and status.state.name.lower()


def awaits_confirmation(served, order_id):
    status = served.fleet.cluster.statuses.get(order_id)
    return status and wait_in(status.reason)


def stage_six_troubles(served, monkeypatch):
    """Return the faults of the load handling by place, for a technician to remove."""
    cluster, faults = served.fleet.cluster, {'A1': 'no_load', 'A2': 'the fork is jammed'}
    monkeypatch.setattr(blocked_orders, 'PATIENCE_MS', 1000)
    monkeypatch.setattr(PayloadDevice, '_obstacle', lambda _, asked: faults.get(asked.place, ''))

    def move(order_id, **parts):
        post(served, '/orders', order_id=order_id, kind='move', drop='shipping', **parts)

    def fail_when_loaded():
        if cluster.robots['r001'].report.carrying and cluster.robots['r001'].agent is not None:
            cluster.kill_robot('r001')
        return served.state().robots['r001'].lost

    served.until(lambda: served.desk.view() is not None)
    post(served, '/places/slots', slots=[
        {'place': place, 'is_occupied': True, 'load_id': load} for place, load in (
            ('L1', 'FRONT'), ('L2', 'BACK'), ('A1', 'PAL-1'), ('A2', 'PAL-2'), ('A3', 'PAL-3'))])
    post(served, '/ways/block', nodes=['packing'])
    post(served, '/orders', order_id='visit', kind='go', drop='packing')
    move('dig', load_id='BACK')
    move('lost', pick='B3', load_id='PAL-9', robot='r001')
    served.until(fail_when_loaded)
    move('missing', pick='A1', load_id='PAL-1')
    move('jammed', pick='A2', load_id='PAL-2')
    served.until(lambda: served.state().ledger.differences
                 and state_of(served, 'jammed') == 'failed')
    post(served, '/orders', order_id='show', kind='go', drop='receiving',
         confirm={'prompt': MARKUP, 'timeout_s': 3600})
    served.until(lambda: awaits_confirmation(served, 'show'))
    return faults


class User:
    """Uses only the list and what it opens: by touch on a phone, else by keyboard."""

    def __init__(self, page, is_phone):
        """Sit down at a page."""
        self.page, self._is_phone = page, is_phone

    def press(self, holder, name):
        button = holder.get_by_role('button', name=name)
        expect(button).to_be_enabled()
        if self._is_phone:
            button.tap()
        else:
            button.press('Enter')

    def look(self, _at):
        assert_nothing_clipped(self.page)
        assert_plain_words(self.page)

    def row(self, title):
        return self.page.locator('#needs li', has=self.page.get_by_text(title, exact=True))

    def remedy(self, title, name):
        self.press(self.page, 'a person')
        expect(self.page.locator('#list')).to_be_focused()
        self.press(self.row(title).locator('.acts'), name)

    def agree(self, name, **answers):
        dialog = self.page.get_by_role('dialog')
        for label, text in answers.items():
            dialog.get_by_label(label).fill(text)
        self.look(name)
        self.press(dialog, name)

    def recover(self, *answers):
        # By clicks: the form ignores the second of two quick taps on one spot.
        form = self.page.locator('#recovery')
        for label, place in answers:
            form.get_by_label(label).check()
            if place:
                form.get_by_label('or type its name').fill(place)
            form.get_by_role('button', name='Next').click()
        expect(form).to_contain_text('What will follow')
        self.look('recovery')
        for name in ('Confirm recovery', 'Done'):
            form.get_by_role('button', name=name).click()


@pytest.mark.tier('rotation', but='phone')
@pytest.mark.parametrize('screen', SCREENS)
def test_six_troubles_are_found_and_resolved_from_the_list_alone(browser, screen, monkeypatch):
    with ServedFleet(fleet=Store(3, 1.0, top_up_below=0.0, drop_wait_s=3600.0)) as served, \
            browser.new_context(reduced_motion='reduce', **SCREENS[screen]) as context:
        faults = stage_six_troubles(served, monkeypatch)
        context.set_default_timeout(120_000)
        page, errors = context.new_page(), []
        page.on('pageerror', lambda error: errors.append(error))
        user = User(page, screen == 'phone')
        page.goto(f'{served.url}#/stock')
        user.press(page, '6 need a person')
        expect(page.locator('#needs li')).to_have_count(6)
        user.look('list')
        assert_accessible(page, '#panel')

        expect(user.row('Order show waits for confirmation')).to_contain_text(MARKUP)
        user.remedy('Order show waits for confirmation', 'Confirm')

        user.remedy('Order visit is blocked', 'Reopen packing')
        user.agree('Reopen packing')

        user.remedy('Order dig is blocked', 'Move the load away from L1')
        user.agree('Move the load', Destination='nowhere')
        expect(page.get_by_role('dialog').get_by_role('alert')).to_contain_text('nowhere')
        user.agree('Move the load', Destination='b1')

        user.remedy('The stock differs at A1', 'Correct the stock')
        user.recover(('At another place', 'A4'))

        expect(user.row('Order jammed has failed')).to_contain_text('the fork is jammed')
        del faults['A2']
        user.remedy('Order jammed has failed', 'Try order jammed again')

        user.remedy('r001 is offline', 'Recover r001')
        user.recover(('Off the lanes', ''), ('Taken off', 'B2'))

        served.until(lambda: not served.state().live, 600.0)
        assert {state_of(served, order_id) for order_id in (
            'show', 'visit', 'dig', 'missing', 'jammed-again', 'lost.r1')} == {'done'}
        page.locator('#card').get_by_role('button', name='Close').click()
        expect(page.locator('#needs')).to_have_text('Nothing needs attention.')
        expect(page.locator('#attention')).to_be_hidden()
        user.look('end')
        assert errors == []


def test_an_operator_may_not_release_a_stop_and_a_lost_connection_is_no_all_clear(page):
    with ServedFleet(fleet=Store(1, 1.0), local_role='operator') as served:
        open_desk(page, served)
        expect(page.locator('#needs')).to_have_text('Nothing needs attention.')
        post(served, '/emergency-stop', reason=MARKUP)
        row = page.locator('#needs li')
        expect(row).to_contain_text(MARKUP)
        expect(row.get_by_role('button', name='Release the stop')).to_be_disabled()
        expect(row).to_contain_text('Ask an administrator')
    expect(page.locator('#needs')).to_contain_text('this list may be out of date')


def test_only_a_new_row_is_announced_and_only_if_the_user_wants_that(page):
    def wait_for_confirmation(order_id, place, count):
        post(served, '/orders', order_id=order_id, kind='go', drop=place, confirm={})
        served.until(lambda: awaits_confirmation(served, order_id))
        expect(page.locator('#needs li')).to_have_count(count)

    page.add_init_script(_RECORD_SIGNALS)
    with ServedFleet(fleet=Store(2, 1.0)) as served:
        open_desk(page, served)
        expect(page.locator('#needs')).to_have_text('Nothing needs attention.')
        wait_for_confirmation('first', 'receiving', 1)
        assert page.evaluate('signals') == []
        page.get_by_label('Tone').check()
        page.get_by_label('Notification').check()
        page.wait_for_function('() => signals.length === 2')  # the samples

        page.reload()
        expect(page.get_by_label('Tone')).to_be_checked()
        page.locator('#tab-now').click()
        page.wait_for_function("() => desk.signals.audio.state === 'running'")
        expect(page.locator('#needs li')).to_have_count(1)
        changes = page.evaluate('desk.link.open(), desk.attention.changes')
        page.wait_for_function('before => desk.attention.changes > before', arg=changes)
        assert page.evaluate('signals') == []
        wait_for_confirmation('second', 'shipping', 2)
        assert page.evaluate('signals') == ['tone', 'store: Order second waits for confirmation']
        assert page.complaints == []
