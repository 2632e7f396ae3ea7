# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Planning in the editor: sizing, kept results, floor plans, escape routes and references."""

from functools import partial
import re

import cv2
from drawing_hand import Hand
from looks import assert_accessible, assert_nothing_clipped, assert_usable
import numpy as np
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.gateway import site_workers
from robot_swarm_orch.gateway.routes.site_editor import SizingCompute
from robot_swarm_orch.util.editor_files import EditorFiles
from test_editor_surroundings import beneath, DXF, plan
import yaml

pytestmark = pytest.mark.tier('commit')

LOOP = """\
name: loop
nodes: {a: [0, 0], b: [2, 0], c: [2, 2], d: [0, 2], p: [-2, 0], q: [4, 2]}
edges: [[a, b, oneway], [b, c, oneway], [c, d, oneway], [d, a, oneway], [a, p], [c, q]]
places: {rack_1: [storage, b], dock_1: [station, d], park_1: [parking, p], park_2: [parking, q]}
place_groups: {racks: 'rack_*', all: [rack_1, dock_1]}  # for the ERP
assigned: {park_1: r001, 'park_*': r002}
buttons:
  done: {confirms: dock_1}
  more: {order: {kind: move, pick: racks, drop: dock_1}}
  round: {order: {kind: sequence, legs: [{kind: inspect, places: [rack_1, dock_1]}]}}
"""
MARKUP = '<img src=x onerror=alert(1)>'


@pytest.fixture(scope='module')
def served(tmp_path_factory):
    """Return one editor for all tests; each opens it anew."""
    path = tmp_path_factory.mktemp('site') / 'loop.yaml'
    with pytest.MonkeyPatch.context() as patch, Hand(None, path, SizingCompute(0)) as made:
        # At its usual niceness, a worker gets next to no time beside other tests.
        patch.setattr(site_workers, 'command', partial(site_workers.command, niceness=0))
        yield made


@pytest.fixture
def hand(page, served):
    """Return a hand on the loop, without a floor plan and without results."""
    served.page = page
    served.path.write_text(LOOP)
    files = EditorFiles.beside(served.path)
    files.set_plan('loop', b'')
    for result in files.results():
        files.delete_result(result['id'])
    served.open()
    expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
    yield served
    assert page.complaints == []


def fill(page, **values):
    """Fill fields of the dialog by their names."""
    for name, value in values.items():
        page.locator(f'#dialog [name={name}]').fill(str(value))


@pytest.mark.tier('rotation')
def test_a_fleet_is_sized_for_a_file_and_the_result_is_kept(page, hand, tmp_path):
    orders = tmp_path / 'orders.csv'
    orders.write_text('From,To,Not before\nrack_1,nowhere,2026-03-02 06:00\n')
    hand.press('Size the fleet …')
    page.get_by_label('Real orders').set_input_files(orders)
    fill(page, pick_s=0, drop_s=4, robots_max=2)
    page.get_by_label('Quick estimate').check()
    hand.press('Start')
    panel = page.locator('#sizing')
    expect(panel.get_by_role('alert')).to_contain_text('orders.csv: row 2: the site has no place')
    orders.write_text('From,To,Not before\nrack_1,dock_1,2026-03-02 06:00\n'
                      'racks,dock_1,2026-03-02 06:20\n')
    hand.press('Size the fleet …')
    page.get_by_label('Real orders').set_input_files(orders)
    fill(page, label=MARKUP)
    hand.press('Start')
    expect(panel.get_by_role('progressbar')).to_be_visible()
    # The sizing runs at a lower priority than the other tests.
    expect(page.locator('#recommended')).to_have_text('1 robot, 1 charger', timeout=400_000)
    expect(panel).to_contain_text('The site has 0 chargers: add 1.')
    hand.open()
    hand.press('Results …')
    results = page.locator('#results')
    expect(results.get_by_role('rowheader').first).to_contain_text(MARKUP)
    expect(results.get_by_role('img')).to_have_count(2)
    page.set_viewport_size({'width': 390, 'height': 780})
    assert_nothing_clipped(page)
    assert_accessible(page)
    hand.press(f'Show {MARKUP}')
    expect(panel.get_by_role('img').first).to_have_accessible_name(
        re.compile(r'Orders per hour.*2 robots: \d{3}'))
    assert page.evaluate('editor.bottleneck.node') in 'abcd'
    expect(panel).not_to_contain_text('different layout')
    page.evaluate("editor.change((paper) => paper.put('nodes', 'q', { x: 5, y: 2 }))")
    expect(panel).to_contain_text('different layout')
    hand.press('Results …')
    hand.press(f'Delete {MARKUP}')
    expect(results).not_to_contain_text(MARKUP)


def test_the_editor_and_its_dialogs_fit_and_are_accessible(page, hand):
    assert_usable(page, 'body')
    for name in ('New', 'Settings', 'Simulate', 'Size the fleet'):
        hand.press(f'{name} …')
        assert_usable(page)
        hand.press('Back')


@pytest.mark.tier('rotation')
def test_a_second_trial_leaves_the_first_running_and_its_result_is_kept(page, hand):
    hand.press('Simulate …')
    fill(page, robots=1, minutes=3, label='first try')
    page.evaluate("""() => new MutationObserver((_, observer) => {
      observer.disconnect();
      document.getElementById('try').click();
    }).observe(document.getElementById('trial'), { childList: true })""")
    hand.press('Start')
    expect(page.locator('#note')).to_contain_text('A simulation is still running')
    expect(page.locator('#trial')).to_contain_text('orders per hour without congestion')
    hand.open()
    hand.press('Results …')
    hand.press('Show first try')
    expect(page.locator('#trial')).to_contain_text('orders per hour without congestion')


def test_lanes_are_checked_against_a_floor_plan_that_is_there_again(page, hand, tmp_path):
    picture = np.full((200, 200), 254, np.uint8)
    picture[:30] = 205  # unknown
    picture[55:65, 160] = 0  # a thin wall across the lane to q, at x = 3
    cv2.imwrite(str(tmp_path / 'map.pgm'), picture)
    (tmp_path / 'map.yaml').write_text('resolution: 0.05\norigin: [-5.0, -5.0, 0.0]\n')
    beneath(page, [tmp_path / 'map.yaml', tmp_path / 'map.pgm'])
    check = page.locator('#plan-check')
    expect(check).to_contain_text('1 lane is too close')
    hand.saved()
    hand.open()
    assert plan(page, 'x', 'scale', 'width') == [-5, 0.05, 200]
    hand.press('Select these lanes')
    expect(page.locator('#card')).to_contain_text('c ↔ q')
    hand.press('Delete')
    expect(check).to_have_text('All lanes clear the floor plan')


def test_a_dxf_is_kept_where_it_was_moved_until_it_is_removed(page, hand, tmp_path):
    (tmp_path / 'hall.dxf').write_text(DXF)
    beneath(page, tmp_path / 'hall.dxf')
    expect(page.locator('#plan-check')).to_have_attribute('data-state', 'good')
    hand.press('Floor plan …')
    fill(page, x=3, y=-10, turn=0)
    hand.press('Apply')
    expect(page.locator('#plan-check')).to_contain_text('1 lane is too close')
    page.evaluate('planStore.pending')
    hand.open()
    expect(page.locator('#plan-check')).to_contain_text('1 lane is too close')
    hand.press('Floor plan …')
    page.get_by_label('Action').select_option('away')
    hand.press('Apply')
    expect(page.locator('#plan-check')).to_be_hidden()
    page.evaluate('planStore.pending')
    assert EditorFiles.beside(hand.path).plan('loop') == b''


def rename(hand, label, name):
    """Rename what is selected."""
    hand.page.get_by_label(label).fill(name)
    hand.page.get_by_label(label).press('Enter')


def test_an_escape_route_and_a_refuge_are_drawn_renamed_and_deleted(page, hand):
    hand.take('Escape route')
    page.evaluate('editor.lay([1, -1], [3, 3])')
    rename(hand, 'Area name', 'east')
    expect(page.get_by_role('checkbox', name='Escape route')).to_be_checked()
    hand.click(-2, 0)
    page.get_by_label('Refuge in a fire alarm').check()
    rename(hand, 'Place name', 'shelter')
    site = hand.saved()
    assert {site.node_names[node] for node in site.escape} == {'b', 'c'}
    assert site.named_refuges == {site.places['shelter'].node}
    hand.press('Delete')
    assert page.evaluate('editor.drawing.site().escape') == {'keep_clear': ['east']}


def test_groups_assignments_and_buttons_follow_a_renamed_or_deleted_place(page, hand):
    for spot, name in (((2, 0), 'shelf'), ((0, 2), 'bench'), ((-2, 0), 'home')):
        hand.click(*spot)
        rename(hand, 'Place name', name)
    site = hand.saved()
    assert site.place_groups == {'racks': ('shelf',), 'all': ('shelf', 'bench')}
    assert site.assigned == {'home': ('r001', 'r002'), 'park_2': ('r002',)}
    assert site.buttons['more'].order.drop == 'bench' and '# for the ERP' in hand.path.read_text()
    hand.press('Delete')
    hand.click(2, 0)
    page.get_by_label('Place kind').select_option('')
    expect(page.locator('#note')).to_have_text('Also removed: place group racks, button more')
    hand.saved()
    file = yaml.safe_load(hand.path.read_text())
    assert file['place_groups'] == {'all': ['bench']} and file['assigned'] == {'park_*': 'r002'}
    assert file['buttons'] == {'done': {'confirms': 'bench'}, 'round': {'order': {
        'kind': 'sequence', 'legs': [{'kind': 'inspect', 'places': ['bench']}]}}}
    hand.press('Undo')
    assert 'more' in page.evaluate('editor.drawing.site().buttons')
