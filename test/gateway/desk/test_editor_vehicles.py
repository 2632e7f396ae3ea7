# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Headings, lane orientations, no-turn nodes and docks in the site editor."""

from math import degrees, pi

from drawing_hand import Hand
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.site.editing import drawing_in, edited_text
from test_for_everybody import AXE, findings

pytestmark = pytest.mark.tier('commit')

PLANT = """\
name: plant
footprint_radius_m: 0.35
robots:
  forklift: {names: 'FL*', footprint: [[0.8, 0.4], [-0.8, 0.4], [-0.8, -0.4], [0.8, -0.4]]}
  omni: {names: 'O*', sideways_mps: 0.5}
nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [16, 0], r: [4, 8], s: [8, -4], ch: [20, 0]}
edges: [[a, b], [b, c], [c, d], [b, r], [c, s], [d, ch]]
places: {RACK: [storage, r], IN: [station, s], CH: [charger, ch], P: [parking, a]}
areas:
  aisle: {polygon: [[3, 6], [5, 6], [5, 9], [3, 9]]}
headings:
  - {places: [RACK], yaw_deg: 90, tolerance_deg: 3}  # faces the shelf
  - {places: [IN], yaw_deg: 90, only: [forklift]}    # forks first
orientations:
  - {along: [c, s], drive: backwards, back: forwards, only: [forklift]}
  - {along: [c, d], drive: left, only: [omni]}
no_turn:
  - {nodes: [s], only: [forklift]}
  - {areas: [aisle]}
docking:
  CH: {name: plug_1, distance_m: 0.5}  # measured
  RACK:
loads:
  pallet: {names: 'PAL-*', mass_kg: 800}
"""
# The number of pixels of a color within 30 pixels of a point of the site.
_PIXELS = """([x, y, name]) => {
  const [px, py] = editor.hand.toScreen(x, y);
  const { data } = editor.view.pen.getImageData(px - 30, py - 30, 60, 60);
  const color = editor.view.colors[name].match(/\\w\\w/g).map((hex) => parseInt(hex, 16));
  return data.filter((_, at) => at % 4 === 0
    && color.every((value, band) => Math.abs(data[at + band] - value) < 25)).length;
}"""


@pytest.fixture
def plant(page, tmp_path):
    path = tmp_path / 'plant.yaml'
    path.write_text(PLANT)
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        yield hand
    assert page.complaints == []


def marks(page):
    page.evaluate('() => new Promise((done) => requestAnimationFrame(done))')
    return {(mark['kind'], *(round(value, 2) for value in mark['at']), round(degrees(mark['yaw'])),
             *mark['only']) for mark in page.evaluate('editor.view.marks')}


def enter(page, label, text):
    page.get_by_label(label, exact=True).fill(text)
    page.get_by_label(label, exact=True).press('Enter')


def test_rules_are_drawn_and_survive_an_unrelated_edit(page, plant):
    assert marks(page) == {
        ('heading', 4, 8, 90), ('heading', 8, -4, 90, 'forklift'), ('left', 12, 0, 0, 'omni'),
        ('backwards', 8, -2, -90, 'forklift'), ('forwards', 8, -2, 90, 'forklift'),
        ('no_turn', 8, -4, 0, 'forklift'), ('no_turn', 4, 8, 0),
        ('dock', 20.5, 0, 0), ('dock', 4, 8, 90)}
    for spot in ((4, 8, 'ink'), (20.5, 0, 'ink'), (12, 0, 'manual'), (8, -4, 'manual')):
        assert page.evaluate(_PIXELS, spot) > 10, spot
    assert page.evaluate(_PIXELS, (6, 0, 'manual')) == page.evaluate(_PIXELS, (6, 0, 'ink')) == 0
    plant.click(0, 0)
    enter(page, 'x [m]', '-1')
    plant.saved()
    assert plant.path.read_text() == PLANT.replace('a: [0, 0]', 'a: [-1, 0]')

    # A key of a later release, and malformed rules, are kept as well.
    odd = {**drawing_in(PLANT), 'future': {'group': ['IN']}, 'no_turn': 7, 'docking': {'IN': 3},
           'headings': [None, {'places': 'IN'}, {'places': 'nowhere', 'yaw_deg': 0}],
           'orientations': [{'along': ['a', 'd'], 'drive': 'backwards'}, 'text']}
    back = page.evaluate('(site) => { editor.drawing.open(site); '
                         'return JSON.parse(JSON.stringify(editor.drawing.site())); }', odd)
    assert marks(page) == {('dock', 8, -4, 0)}
    assert drawing_in(edited_text(PLANT, back)) == odd


def test_a_dock_is_added_changed_and_removed(page, plant):
    plant.click(8, -4)
    page.get_by_label('Robots dock here').check()
    # Neither leaving a field nor a validation result may take the focus or the typed text.
    page.get_by_label('Distance [m]').fill('-0.6')
    page.keyboard.press('Tab')
    expect(page.get_by_label('Direction [°]')).to_be_focused()
    assert ('dock', 8, -4.6, 90) in marks(page)
    page.get_by_label('Attempts').fill('5')
    page.evaluate("editor.dispatchEvent(new Event('judged'))")
    page.keyboard.press('Enter')
    enter(page, 'Dock ID', '007')
    page.get_by_label('Only for forklift').check()
    if AXE.is_file():
        page.evaluate(AXE.read_text())
        assert findings(page, 'dock') == []
    dock = plant.saved().docks['IN']
    assert (dock.name, dock.way_m, dock.attempts, dock.only) == (
        '007', (0.0, -0.6), 5, ('forklift',))

    enter(page, 'Distance [m]', '3')
    expect(page.locator('#flaws')).to_contain_text('docks at IN could touch one at node c')
    page.get_by_label('Robots dock here').uncheck()
    expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
    plant.click(20, 0)
    expect(page.get_by_label('Dock ID')).to_have_value('plug_1')
    enter(page, 'Distance [m]', '')
    plant.press('Save')
    page.wait_for_function('() => editor.drawing.isSaved')
    assert plant.path.read_text() == PLANT.replace('plug_1, distance_m: 0.5', 'plug_1')


@pytest.mark.tier('rotation')
def test_rules_follow_lanes_that_are_split_redirected_or_copied(page, plant):
    plant.click(12, 0)
    plant.press('One-way')
    plant.press('Reverse')
    assert ('left', 12, 0, 180, 'omni') in marks(page)
    plant.press('Reverse')
    plant.press('Two-way')
    plant.click(8, -2)
    plant.press('One-way')
    assert not page.evaluate('editor.drawing.site().orientations.some((one) => one.back)')
    plant.press('Undo')

    plant.click(8, -4)
    page.get_by_label('Robots dock here').check()
    enter(page, 'Dock ID', 'bay')
    enter(page, 'Heading [°]', '90')
    page.keyboard.down('Shift')
    plant.click(8, -2)
    page.keyboard.up('Shift')
    page.evaluate('() => { editor.copy(); editor.repeat(8, 0); }')
    page.evaluate("() => { editor.how.both = true; editor.how.spacing = 4; editor.take('street'); "
                  'editor.lay([12, 0], [12, 4]); }')
    site = plant.saved()
    forklift, omni = site.driving_of('FL1'), site.driving_of('O1')
    c, d, middle, copy = (site.node_near(*at) for at in ((8, 0), (16, 0), (12, 0), (16, -4)))
    assert omni.offset_rad(c, middle) == omni.offset_rad(middle, d) == -0.5 * pi
    assert forklift.offset_rad(d, copy) == pi and not forklift.may_turn(copy)
    assert omni.may_turn(copy) and omni.heading_at(copy).yaw_rad == pytest.approx(0.5 * pi)
    assert (site.docks['IN'].name, site.docks['IN_2'].name) == ('bay', 'IN_2')
    assert all(line in plant.path.read_text() for line in PLANT.splitlines() if '#' in line)
