# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A loaded robot dies in an aisle of a fleet of real processes, and an operator recovers it."""

import json

from failing_floor import DEAD, DROP, FailingFloor, LOAD, ORDER, PASSWORD, USER
from looks import assert_accessible, assert_nothing_clipped, assert_plain_words, choose, spot
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.types import Order, OrderKind, OrderState

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]
LOAD_AT, ROBOT_AT = 'storage_02_1_02', 'storage_03_1_03'
LAPTOP, PHONE = ({'width': width, 'height': 768} for width in (1366, 390))
_TAP_WHEN_THE_PLAN_APPEARS = """(form) => new MutationObserver((_, observer) => {
  if (!form.textContent.includes('What will follow')) return;
  observer.disconnect();
  form.querySelector('.main').click();
}).observe(form, { childList: true, characterData: true, subtree: true })"""


def check(page):
    assert_nothing_clipped(page)
    assert_plain_words(page)


def look_at_the_failure(page):
    """No page shows the order, the load or the robot as healthy, and each leads to a recovery."""
    recover = page.get_by_role('button', name=f'Recover {DEAD}')
    expect(page.get_by_role('link', name='Needs a person 1')).to_be_visible()
    expect(page.locator('tr', has_text=ORDER)).to_contain_text('Robot offline')
    check(page)
    page.get_by_role('link', name=ORDER).click()
    expect(page.locator('.order-detail')).to_contain_text(f'It has the load {LOAD}')
    expect(recover).to_be_enabled()
    page.get_by_role('link', name=DEAD, exact=True).click()
    expect(page.locator('.robot')).to_contain_text('% (last known)')
    expect(recover).to_be_enabled()
    check(page)
    for name, old in ((LOAD, 'on its way'), (DEAD, 'm/s')):
        choose(page, name)
        expect(page.locator('#card')).to_contain_text(f'{DEAD} is offline')
        expect(page.locator('#card')).not_to_contain_text(old, use_inner_text=True)


def plan_the_recovery(page, floor):
    def answer(label, place):
        form.get_by_label(label).check()
        page.wait_for_function('() => desk.camera.height === desk.map.clientHeight')
        page.mouse.click(*spot(page, *floor.xy(place)))
        expect(form.get_by_label('or type its name')).to_have_value(place)

    form = page.locator('#recovery')
    page.get_by_role('button', name='1 needs a person').click()
    expect(page.locator('#card')).to_be_empty()
    check(page)
    page.get_by_role('button', name=f'Recover {DEAD}').click()
    check(page)
    answer('At a point on the map', ROBOT_AT)
    check(page)
    assert_accessible(page, '#recovery')
    form.get_by_role('button', name='Next').click()
    answer('Taken off', LOAD_AT)
    check(page)
    form.evaluate(_TAP_WHEN_THE_PLAN_APPEARS)  # a repeated tap on Next must not confirm
    form.get_by_role('button', name='Next').click()
    expect(form).to_contain_text(f'takes it to {DROP}, as order {ORDER}.r1')
    check(page)


def test_an_operator_recovers_robot_and_load_in_the_browser(page, new_fleet):
    """Every step up to the confirmation is done on a laptop, and again on a phone."""
    floor = FailingFloor(new_fleet)
    fleet, watcher, form = floor.fleet, floor.fleet.watcher, page.locator('#recovery')
    page.set_viewport_size(PHONE)
    page.goto(f'{fleet.url}/desk/#/orders')
    page.get_by_label('User name').fill(USER)
    page.get_by_label('Password').fill(PASSWORD)
    page.get_by_role('button', name='Sign in', exact=True).click()
    expect(page.locator('#leader')).to_have_text('Running')
    floor.fail_loaded_robot()
    expect(page.get_by_role('link', name='Needs a person 1')).to_be_visible()
    floor.by_hand(load_to=LOAD_AT, xy=floor.xy(ROBOT_AT))
    for screen in (LAPTOP, PHONE):
        page.goto('about:blank')
        page.set_viewport_size(screen)
        page.goto(f'{fleet.url}/desk/#/orders')
        look_at_the_failure(page)
        plan_the_recovery(page, floor)
    form.get_by_role('button', name='Confirm recovery').dblclick()
    expect(form).to_contain_text('Recovery recorded')
    form.get_by_role('button', name='Done').click()
    expect(page.locator('#card')).to_contain_text('switch it on')
    for screen in (PHONE, LAPTOP):
        page.set_viewport_size(screen)
        check(page)

    watcher.until(lambda: watcher.reports['r002'].order_id == f'{ORDER}.r1', 'r002 sets out')
    floor.switch_on()
    expect(page.locator('#attention')).to_be_hidden()
    with fleet.fast_forward():
        watcher.until(lambda: watcher.state(f'{ORDER}.r1') == OrderState.DONE, 'it is delivered')
    watcher.carry_out(Order('next', 'trace', OrderKind.GO, '', ROBOT_AT, robot=DEAD))
    assert [(one['robot'], one['place']) for one in fleet.events()
            if one.get('event') == 'drop'] == [('r002', DROP)]
    assert not [one for one in page.complaints if 'Failed to load resource' not in one]


def test_the_command_line_does_the_same(new_fleet):
    floor = FailingFloor(new_fleet, robots=1)
    fleet = floor.fleet
    floor.fail_loaded_robot()
    fleet.until(lambda: f'has the load {LOAD}' in fleet.swarm('recover')[1], 'it is listed')
    assert 'the robot is offline' in fleet.swarm('where', LOAD)[1]
    assert '--robot-is removed' in fleet.swarm('recover', DEAD)[1]
    floor.by_hand(xy=floor.xy(ROBOT_AT))
    words = 'recover', DEAD, '--robot-at', ROBOT_AT, '--load-is', 'on_robot'
    assert json.loads(fleet.swarm(*words, '--dry-run', '--json')[1])['steps'] == [
        'clear', 'settle', 'enrol', 'resume']
    assert 'pass --yes' in fleet.swarm(*words)[1]
    for _ in range(2):
        code, output = fleet.swarm(*words, '--yes')
        assert code == 0 and f'continues order {ORDER}' in output, output
    floor.switch_on()
    with fleet.fast_forward():
        fleet.watcher.until(lambda: fleet.watcher.state(ORDER) == OrderState.DONE, 'it is done')
    assert fleet.swarm('recover') == (0, 'no robot needs recovery\n')
