# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The editor in a tight building: narrow lanes, the robot at the pointer, and moved places."""

from drawing_hand import Hand
from map_tutorial import generate
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.site.editing import drawing_in
from test_editor_maps import draft, prompt_workers  # noqa: F401
from test_editor_vehicles import enter
from test_roadmap_generator import hall, saved

pytestmark = pytest.mark.tier('commit')

ROBOT = 'name: shop\nfootprint_radius_m: 0.25\npose_error_m: 0.4\n'
SHOP = ROBOT + """\
nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [12, 0], e: [12, 4]}
edges: [[a, b], [b, c], [c, d], [d, e]]
places: {dock: [station, a], shelf: [storage, d]}
narrow:
  lanes:
    - [c, b, 0.9]  # the door
    - [c, d, 1.0]
  places:
    shelf: {gap_m: 0.1, toward_deg: 0}
"""
WIDTH = 'Narrow: width between walls [m], 0: not narrow'
_COLOR = """async ([x, y]) => {
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  return [...editor.view.pen.getImageData(...editor.hand.toScreen(x, y), 1, 1).data];
}"""


def narrow(page):
    found = draft(page).get('narrow', {})
    widths_m = {'-'.join(sorted(row[:2])): row[2] for row in found.get('lanes', ())}
    return widths_m, found.get('places', {})


def test_narrow_lanes_and_places_follow_every_edit(page, tmp_path):
    path = tmp_path / 'shop.yaml'
    path.write_text(SHOP)
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        assert page.evaluate(_COLOR, [6, 0.08]) != page.evaluate(_COLOR, [2, 0.08])
        hand.click(2, 0)
        enter(page, WIDTH, '1.2')
        page.get_by_label('Shape').select_option('left')
        expect(page.locator('#note')).to_contain_text('A narrow lane must be straight')
        hand.click(8, 0)
        enter(page, 'Node name', 'door')
        hand.click(12, 0)
        enter(page, 'Place name', 'books')
        enter(page, 'Wall gap [m]', '0.2')
        hand.draw('Lane', (6, 0), (6, 2))
        lanes = {'a-b': 1.2, 'b-n1': 0.9, 'door-n1': 0.9, 'd-door': 1.0}
        gaps = {'books': {'gap_m': 0.2, 'toward_deg': 0}}
        assert narrow(page) == (lanes, gaps)
        hand.take('Select')
        hand.click(6, 2)
        hand.press('Delete')
        assert len(hand.saved().narrow) == 8

        page.evaluate('() => { editor.all(); editor.copy(); editor.repeat(0, 10); }')
        copied, places = narrow(page)
        assert sorted(copied.values()) == sorted(2 * [*lanes.values()]) and len(places) == 2
        page.evaluate('editor.step("undo")')
        hand.click(10, 0)
        enter(page, WIDTH, '0')
        del lanes['d-door']
        assert narrow(page) == (lanes, {})  # the place is on no narrow lane any more
        hand.pull((6, 0), (4, 0))  # merges two nodes
        assert narrow(page) == ({'a-b': 1.2, 'b-door': 0.9}, {})
        hand.click(0, 0)
        hand.press('Delete')
        assert len(hand.saved().narrow) == 2
        hand.click(4, 0)
        hand.press('Delete')
        hand.saved()
        assert 'narrow' not in drawing_in(path.read_text())
    assert page.complaints == []


def test_the_pointer_shows_the_robot_and_a_button_moves_a_refused_place(page, tmp_path):
    saved(hall((5, 0, 5.1, 1.55), (5, 2.45, 5.1, 4), size=(9, 4)), tmp_path / 'map.yaml')
    path = tmp_path / 'shop.yaml'
    path.write_text(ROBOT + 'building: {map: map.yaml}\n'
                    'nodes: {a: [1, 1], b: [8, 3.9], c: [1, 3]}\n'
                    'places: {dock: [station, a], shelf: [storage, b], park: [parking, c]}\n')
    with Hand(page, path) as hand:
        expect(page.locator('#plan')).to_have_attribute('aria-pressed', 'true')
        hand.take('Place')
        inside, outside = [3, 1.8], [3, 1.6]
        before = [page.evaluate(_COLOR, at) for at in (inside, outside)]
        page.mouse.move(*hand.spot(3, 2))
        assert page.evaluate(_COLOR, inside) != before[0]
        assert page.evaluate(_COLOR, outside) == before[1]
        generate(hand)
        hand.press('Move it to (8.00, 3.60)')
        assert draft(page)['nodes']['b'] == [8.0, 3.6]
        generate(hand)
        expect(page.locator('#roadmap')).to_contain_text('0 findings')
        expect(page.locator('#plan-check')).to_have_attribute('data-state', 'good')
        assert hand.saved().narrow
    assert page.complaints == []
