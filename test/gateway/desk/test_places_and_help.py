# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The console names places and never nodes, its map agrees with its legend, and it has help."""

from live_fleet import LiveFleet, ServedFleet
from looks import assert_accessible, assert_plain_words, choose, open_desk
from playwright.sync_api import expect
import pytest
from recorded_fleet import Recorded
from robot_swarm_orch.domain.robot_states import STATES
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

# The node names match `looks.INTERNAL`.
SITE = load_site({
    'nodes': {'n0_0': [0, 0], 'n1_0': [6, 0], 'n2_0': [12, 0], 'n2_1': [12, 4], 'n2_2': [12, 8],
              'n0_2': [0, 8], 'n3_0': [-3, 0], 'n3_2': [-3, 8]},
    'edges': [['n0_0', 'n1_0'], ['n1_0', 'n2_0'], ['n2_0', 'n2_1', 'oneway'],
              ['n2_1', 'n2_2', 'oneway'], ['n2_2', 'n0_2'], ['n0_2', 'n0_0'],
              ['n3_0', 'n0_0'], ['n3_2', 'n0_2']],
    'places': {'park_1': ['parking', 'n3_0'], 'park_2': ['parking', 'n3_2'],
               'dock': ['station', 'n0_2'], 'C-0': ['storage', 'n1_0'],
               'A-0': ['storage', 'n2_1', {'height_m': 0, 'side': 'left'}],
               'B-2': ['storage', 'n2_1', {'height_m': 3, 'side': 'right'}]}})
_LABELS_ON_LANES = """() => [...desk.painter.ground.names].filter(([, { box }]) => box).map(
  ([name, { box }]) => [name, desk.floor.plan.streets.some(([a, b]) => {
    const [[ax, ay], [bx, by]] = [a, b].map((at) => desk.camera.toScreen(...desk.floor.nodes[at]));
    return box[0] < Math.max(ax, bx) && Math.min(ax, bx) < box[2]
      && box[1] < Math.max(ay, by) && Math.min(ay, by) < box[3];
  })])"""
# The most opaque pixel of the reserved routes, and the legend's color for them.
_ROUTE_COLORS = """() => {
  const { canvas, pen } = desk.painter.holds;
  const { data } = pen.getImageData(0, 0, canvas.width, canvas.height);
  let best = 0;
  for (let at = 0; at < data.length; at += 4) if (data[at + 3] > data[best + 3]) best = at;
  const entry = [...document.querySelectorAll('#legend li')].find(
    (one) => one.textContent === 'Reserved route');
  return data[best + 3] > 100 && [[...data.slice(best, best + 3)],
    getComputedStyle(entry.firstChild).color.match(/\\d+/g).map(Number)];
}"""


class Fleet(Recorded, LiveFleet):
    site = SITE


@pytest.fixture(scope='module')
def served():
    with ServedFleet(fleet=Fleet(2, 1.0)) as made:
        yield made


def post(page, path, body=None):
    return page.evaluate("([path, body]) => desk.link.call('POST', path, body)",
                         [path, body or {}])


def test_every_color_of_a_robot_is_in_the_legend_and_no_obstacle_is_green():
    assert {one.color for one in STATES if one.color} == {
        one.color for one in STATES if one.legend}
    assert {one.tone for one in STATES if one.label == 'Obstacle ahead'} == {'warn'}


def test_labels_lie_beside_lanes_and_a_robot_heads_for_the_place_of_its_order(page, served):
    open_desk(page, served)
    page.wait_for_function('() => desk.painter.ground.names.size')
    assert dict(page.evaluate(_LABELS_ON_LANES)).items() >= {'A-0': False, 'C-0': False}.items()
    choose(page, 'r002')
    page.evaluate("""desk.acts.order(
      {kind: 'move', pick: 'B-2', drop: 'dock', load_id: 'PAL-1', robot: 'r002'})""")
    drawn, in_legend = page.wait_for_function(_ROUTE_COLORS).json_value()
    assert drawn == pytest.approx(in_legend, abs=3)
    expect(page.locator('#card dl')).to_contain_text('DestinationB-2')
    post(page, '/robots/r002/pause')
    page.keyboard.press('Escape')
    page.locator('#tab-orders').click()
    expect(page.locator('#list')).to_contain_text('PAL-1')
    page.locator('#nav-orders').click()
    for width in (390, 800, 1280):
        page.set_viewport_size({'width': width, 'height': 800})
        expect(page.locator('#page-orders td', has_text='PAL-1')).to_be_visible()


def test_a_blocked_point_is_named_after_the_nearest_place(page, served):
    open_desk(page, served)
    post(page, '/ways/block', {'nodes': ['n2_2']})
    expect(page.locator('#list')).to_contain_text('Lane near A-0')
    assert_plain_words(page)
    page.locator('#nav-audit').click()
    expect(page.locator('#page-audit')).to_contain_text('Closed the lane near A-0')
    assert_plain_words(page)
    post(page, '/ways/unblock', {'nodes': ['n2_2']})


def test_every_page_links_to_a_section_of_the_manual(page, served):
    open_desk(page, served)
    addresses = []
    for link in page.locator('#nav a[href^="#"]').all():
        link.click()
        expect(link).to_have_attribute('aria-current', 'page')
        addresses.append(page.get_by_role('link', name='Help').evaluate('(one) => one.href'))
    page.goto(f'{served.url}editor/')
    with page.expect_popup() as opened:
        page.get_by_role('link', name='Help').click()
    manual = opened.value
    manual.wait_for_load_state()
    addresses.append(manual.url)
    assert len(set(addresses)) == len(addresses) > 9
    for address in addresses:
        assert address.startswith(served.url)
        manual.goto(address)
        expect(manual.locator(':target')).to_be_in_viewport()
    manual.goto(addresses[0])
    assert manual.evaluate('[...document.images].every((one) => one.naturalWidth > 0)')
    assert_accessible(manual)


def test_the_stop_banner_names_the_robots_that_have_not_confirmed(page):
    with ServedFleet(2) as served:
        open_desk(page, served)
        served.do(lambda: served.fleet.cluster.kill_robot('r002'))
        page.get_by_role('button', name='Stop all').click()
        expect(page.locator('#banners')).to_contain_text(
            '1 of 2 robots confirmed. Not confirmed, and may be moving: r002.')
