# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Everybody can use the page: who sees little or nothing, has no mouse, or has but a phone."""

from pathlib import Path

from live_fleet import ServedFleet
from looks import choose, find, open_desk
from playwright.sync_api import expect
import pytest
from virtual_fleet import SITE

pytestmark = pytest.mark.tier('commit')

AXE = (Path(__file__).resolve().parents[3] / '.swarm' / 'desk' / 'node_modules' / 'axe-core'
       / 'axe.min.js')
GRAVE = ('serious', 'critical')


@pytest.fixture(scope='module')
def served():
    """Return a fleet of three robots behind a gateway."""
    with ServedFleet(3) as made:
        yield made


def findings(page, state):
    """Return what axe-core finds grave in the page as it is now, in words."""
    told = page.evaluate("axe.run(document, {resultTypes: ['violations']})")
    return [f'{state}: {one["id"]} ({one["impact"]}): {one["nodes"][0]["html"]:.160}'
            for one in told['violations'] if one['impact'] in GRAVE]


def test_axe_finds_nothing_grave_in_any_state_of_the_page(page, served):
    if not AXE.is_file():
        pytest.skip('axe-core is not installed: run .ci/browser')
    page.add_init_script(path=AXE)
    open_desk(page, served)
    robot, place = served.fleet.cluster.world.robots[0], SITE.storage[0]
    found = []
    for scheme in ('light', 'dark'):
        page.emulate_media(color_scheme=scheme)
        expect(page.locator('html')).to_have_attribute('data-theme', scheme)
        for tab in ('now', 'robots', 'orders', 'places'):
            page.locator(f'#tab-{tab}').click()
            expect(page.locator('#list')).to_have_attribute('aria-labelledby', f'tab-{tab}')
            found += findings(page, f'{scheme}, {tab}')
        for name in (robot, place):
            choose(page, name)
            found += findings(page, f'{scheme}, card of {name}')
        page.set_viewport_size({'width': 390, 'height': 780})
        found += findings(page, f'{scheme}, phone with a card')
        page.keyboard.press('Escape')
        expect(page.locator('#card')).to_be_empty()
        found += findings(page, f'{scheme}, phone')
        page.set_viewport_size({'width': 1280, 'height': 800})
        page.locator('#nav-reports').click()
        expect(page.locator('#page-reports table')).to_be_visible()
        found += findings(page, f'{scheme}, report')
        page.locator('#nav-map').click()
    assert found == []


def test_axe_can_find_something(page, served):
    """A check that cannot fail is none."""
    if not AXE.is_file():
        pytest.skip('axe-core is not installed: run .ci/browser')
    page.add_init_script(path=AXE)
    open_desk(page, served)
    page.evaluate("document.querySelector('#sought').removeAttribute('title');"
                  "document.querySelector('#sought').removeAttribute('placeholder');"
                  "document.querySelector('label[for=sought]').remove()")
    assert 'label (critical)' in ''.join(findings(page, 'spoilt'))


def test_the_tab_key_comes_to_everything_that_can_be_pressed(page, served):
    open_desk(page, served)
    choose(page, served.fleet.cluster.world.robots[0])
    page.evaluate('document.activeElement.blur()')
    wanted = set(page.evaluate("""[...document.querySelectorAll(
        'button, input, select, summary, [tabindex="0"]')].filter((one) => one.checkVisibility()
        && !one.disabled && one.getAttribute('role') !== 'tab').map((one) => one.id
        || one.textContent || one.ariaLabel)"""))
    reached = set()
    for _ in range(3 * len(wanted)):
        page.keyboard.press('Tab')
        reached.add(page.evaluate('(document.activeElement.id || document.activeElement'
                                  '.textContent || document.activeElement.ariaLabel)'))
        if wanted <= reached:
            break
    assert wanted - reached == set()


def test_a_robot_is_sent_and_an_aisle_blocked_without_a_mouse(page, served):
    open_desk(page, served)
    robot, station = served.fleet.cluster.world.robots[1], SITE.stations[0]
    page.keyboard.press('/')
    page.keyboard.type(robot)
    page.keyboard.press('Enter')
    expect(page.locator('#card h2')).to_be_focused()
    page.keyboard.press('Tab')
    expect(page.get_by_role('button', name='Close')).to_be_focused()
    press(page, 'Send to …')
    expect(page.locator('#order-form input:focus')).to_have_count(1)
    page.keyboard.type(station)
    page.keyboard.press('Enter')
    served.until(lambda: [one.drop for one in served.orders()] == [station])

    first, last = SITE.storage[0], SITE.storage[1]
    press(page, 'Block')
    for name in (first, last):
        page.keyboard.type(name)
        page.keyboard.press('Enter')
    press(page, 'Block selected')
    expect(page.get_by_label('Reason')).to_be_focused()
    page.keyboard.press('Enter')
    served.until(lambda: {SITE.places[first].node, SITE.places[last].node}
                 <= served.state().keeper.shut_nodes)


def press(page, name):
    """Go on with the tab key to a button, and press it."""
    for _ in range(60):
        if page.evaluate('document.activeElement.textContent') == name:
            page.keyboard.press('Enter')
            return
        page.keyboard.press('Tab')
    raise AssertionError(f'the tab key does not come to {name!r}')


@pytest.mark.tier('rotation')
def test_a_press_means_what_was_read_though_the_list_changes(page, served):
    """Who stands on a robot in the list stands on the same robot when others come before it."""
    open_desk(page, served)
    page.locator('#tab-robots').click()
    last = served.fleet.cluster.world.robots[-1]
    page.locator('#list').get_by_role('button', name=last).focus()
    page.evaluate("desk.present.add('a000'); desk.refresh()")
    expect(page.locator('#list tbody tr')).to_have_count(4)
    assert page.evaluate('document.activeElement.textContent') == last
    find(page, last)
    expect(page.locator('#card h2')).to_contain_text(last)
