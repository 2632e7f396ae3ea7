# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rack levels and deep lanes in the site editor, on the stock page and on the map."""

from pathlib import Path

from drawing_hand import Hand
from live_fleet import LiveFleet, ServedFleet
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

EXAMPLE = Path(__file__).resolve().parents[3] / 'examples' / 'pallet_warehouse' / 'site.yaml'
LOOP = """\
name: loop
robots:
  truck: {names: '*', reach_m: 9}  # measured
nodes: {a: [0, 0], b: [4, 0], c: [6, 0], d: [30, 0], e: [30, 10], f: [0, 10], p: [0, -8]}
edges: [[a, b], [b, c], [c, d], [d, e], [e, f], [f, a], [a, p]]
places: {park: [parking, p]}
"""


class Warehouse(LiveFleet):
    site = load_site(EXAMPLE)


def enter(page, label, value):
    page.get_by_label(label, exact=True).fill(value)
    page.keyboard.press('Enter')


def test_the_editor_draws_racks_and_lanes_in_one_step_each_and_edits_them(page, tmp_path):
    path = tmp_path / 'loop.yaml'
    path.write_text(LOOP)
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        hand.draw('One rack', (12, 1.2), (18, 2.2),
                  'Draw the rack beside free nodes of a lane, one per bay')
        hand.draw('One rack', (3, 1.2), (7, 2.2), '6 storage places')
        hand.draw('One rack', (3, -1.2), (5, -2.2), '3 storage places')
        hand.draw('Deep lane', (10, 10), (10, -4),
                  'A deep lane cannot cross or follow another lane')
        hand.draw('Deep lane', (10, 0), (10, 10), 'lane_01: 4 places, first in, first out')
        hand.draw('Deep lane', (14, 0), (14, -6), 'lane_02: 3 places, last in, first out')
        hand.take('Racks')
        enter(page, 'Levels', '2')
        hand.pull((20, 0), (24, 10))
        expect(page.locator('#note')).to_have_text('16 storage places')
        assert page.evaluate('editor.drawing.done.length') == 5
        hand.saved()
        assert '# measured' in path.read_text()

        hand.take('Select')
        hand.click(14, -6)
        enter(page, 'Place name', 'back')
        enter(page, 'Deep lane', 'bulk')
        hand.click(4, 0)
        enter(page, 'Node name', 'bay')
        hand.press('Remove this level')
        page.get_by_label('5 places at this node').select_option('rack_02_01_R0')
        hand.press('Add a level')
        enter(page, 'Height [m]', '5')
        hand.press('Settings …')
        page.get_by_label('Dig out').check()
        page.get_by_text('Robot type truck').click()
        enter(page, 'Highest reach [m]', '6')
        page.evaluate("document.getElementById('note').textContent = ''")  # of the first save
        site = hand.saved()
    bay = site.places_at(site.node_names.index('bay'))
    assert {(place.side, place.height_m) for place in bay} == {
        ('left', 1.5), ('left', 3), ('right', 0), ('right', 1.5), ('right', 3), ('right', 5)}
    # Robots drive south in the first aisle and north in the second, with the rack between them.
    assert {site.places[name].side for name in site.storage if 'storage' in name} == {'left'}
    assert site.deep_lanes['bulk'].places == ('lane_02_01', 'lane_02_02', 'back')
    assert site.deep_lanes['lane_01'].is_fifo and not site.deep_lanes['bulk'].is_fifo
    assert site.robot_kinds[0].reach_m == (0, 6) and site.digging
    assert page.complaints == []


def test_copies_keep_their_levels_and_lanes_and_a_lane_goes_with_its_places(page, tmp_path):
    path = tmp_path / 'site.yaml'
    path.write_text(EXAMPLE.read_text())
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        hand.saved()
        assert path.read_text() == EXAMPLE.read_text()
        site = page.evaluate("""async () => {
          const [{ copied, paste }, { only }, { remove }] = await Promise.all(
            ['copies', 'choosing', 'changes'].map((name) => import(`./${name}.js`)));
          const { drawing } = editor;
          drawing.putEntry('place_groups', 'bulk', ['bulk_c', 'bulk_d']);
          paste(drawing, copied(drawing, only('nodes', ['c1', 'c2', 'c3', 'bay4'])), 0, 20);
          remove(drawing, only('nodes', ['d1', 'd2', 'd3', 'c3']));
          return drawing.site();
        }""")
    assert {name: lane['places'] for name, lane in site['deep_lanes'].items()} == {
        'bulk_c': ['C1', 'C2'], 'bulk_c_2': ['C4', 'C5', 'C6'],
        'staging': ['F1', 'F2', 'F3', 'F4']}
    assert site['place_groups']['bulk'] == ['bulk_c']
    assert site['places']['B7-1'][2] == {'height_m': 1.5, 'side': 'right'}


def test_a_load_is_shown_at_its_level_and_each_level_can_be_picked_on_the_map(page):
    with ServedFleet(fleet=Warehouse(1, 1.0)) as served:
        page.goto(f'{served.url}#/stock')
        page.get_by_role('button', name='B2-0 empty').click()
        page.locator('#card').get_by_role('button', name='B2-2').click()
        expect(page.locator('#card')).to_contain_text('3 m, right')
        page.get_by_role('button', name='Mark occupied').click()
        page.get_by_label('Name of the load').fill('PAL-7')
        page.keyboard.press('Enter')
        expect(page.locator('#card')).to_contain_text('PAL-7')
        page.get_by_role('button', name='Move load to').click()
        expect(page.get_by_label('To', exact=True)).to_be_focused()
        page.evaluate("desk.pick({ at: desk.floor.nodes[desk.floor.find('bay4')] })")
        page.get_by_label('Level and side').select_option(label='A4-1 (1.5 m, left)')
        page.get_by_role('button', name='Select', exact=True).click()
        page.wait_for_function("() => [...document.querySelectorAll('#side input')]"
                               ".some(({ value }) => value === 'A4-1')")

        page.get_by_role('link', name='Stock').click()
        expect(page.get_by_role('table', name='staging').get_by_role('button')).to_have_text(
            [f'F{depth} empty' for depth in (1, 2, 3, 4)])
        page.get_by_label('Filter racks and lanes').fill('pal-7')
        rows = page.locator('#page-stock tr')
        expect(rows.locator('th')).to_have_text(['3 m', '1.5 m', '0 m'])
        expect(rows.first.locator('b')).to_have_text(['empty', 'PAL-7', 'empty', 'empty'])
        page.get_by_role('button', name='List').click()
        expect(rows.filter(has_text='C3')).to_contain_text('bulk_c, depth 3 of 3')

        # Marking a buried load's place empty is no remedy: robots would drive into the load.
        page.evaluate("""async () => {
          for (const place of ['D3', 'D2']) await desk.acts.slot(place, true, `at_${place}`);
          await desk.acts.act('', '/orders', {
            order_id: 'buried', kind: 'move', load_id: 'at_D3', drop: 'shipping' });
          location.hash = '#/orders/buried';
        }""")
        page.get_by_role('button', name='Show the lane').click()
        expect(page.locator('#card')).to_contain_text('at_D2')
        assert page.complaints == []


def test_places_keep_their_rack_when_the_direction_of_their_aisle_changes(page, tmp_path):
    path = tmp_path / 'loop.yaml'
    path.write_text(LOOP.replace('[a, b], [b, c]', '[a, b, oneway], [b, c, oneway]').replace(
        'places: {', 'places: {shelf: [storage, b, {height_m: 1, side: left}], '))
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        hand.take('Select')
        hand.pull((-1, 2), (7, -2))
        hand.press('Reverse')
        hand.saved()
        assert load_site(path).places['shelf'].side == 'right'
        hand.press('Two-way')
        hand.saved()
        assert 'side: right' in path.read_text() and 'yaw_deg: 180' in path.read_text()
