# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The editor, used as docs/tutorials/draw_a_site.md says."""

from drawing_hand import Hand, tutorial
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.site import load_site, PlaceKind
from test_for_everybody import AXE, findings

pytestmark = pytest.mark.tier('commit')

SMALL = """\
name: small
nodes:
  a: [0, 0]   # the gate
  b: [4, 0]
  c: [4, 4]
  d: [0, 4]
edges:
  - [a, b]
  - [b, c]
  - [c, d]
  - [d, a]
"""


@pytest.fixture
def small(page, tmp_path):
    """Return a hand in a hall of four points."""
    path = tmp_path / 'small.yaml'
    path.write_text(SMALL)
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        yield hand


def test_the_tutorial_leads_from_an_empty_page_to_a_hall_with_twelve_stations(page, tmp_path):
    with Hand(page, tmp_path / 'my_hall.yaml') as hand:
        hand.press('Create')
        assert [tool for tool, *_ in tutorial()] == ['Loop', 'Stations', 'Racks', 'Parking']
        for (tool, start, end), told in zip(tutorial(), (
                '52 × 32 m', '12 stations', '120 storage places', '13 places')):
            hand.draw(tool, start, end, told)
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        hand.press('Simulate …')
        page.get_by_role('spinbutton', name='Robots', exact=True).fill('5')
        hand.press('Start')
        expect(page.locator('#trial')).to_contain_text('of 10 min, simulated')
        hand.press('Stop')
        site = hand.saved()
    assert [len(site.names_of(kind)) for kind in PlaceKind] == [120, 12, 3, 10]
    x0, y0, x1, y1 = site.bounds
    assert 50.0 < x1 - x0 <= 60.0 and 30.0 < y1 - y0 <= 40.0
    assert page.complaints == []


@pytest.mark.tier('rotation')
def test_a_new_hall_takes_the_place_of_the_old_one_only_when_it_is_begun(page, small):
    small.draw('Lane', (4, 4), (4, 8))
    small.press('New …')
    expect(page.locator('#dialog')).to_contain_text('will be lost')
    small.press('Back')
    assert page.evaluate('editor.drawing.nodes.size') == 6
    small.press('New …')
    page.keyboard.type('next')  # the name in the field is chosen: typing replaces it
    small.press('Create')
    expect(page.locator('#flaws')).to_have_text('Nothing is drawn yet')
    assert page.evaluate('editor.drawing.parts.facts.get("name")') == 'next'


@pytest.mark.tier('rotation')
def test_lanes_run_from_street_to_street_and_leave_these_as_they_are(page, tmp_path):
    with Hand(page, tmp_path / 'hall.yaml') as hand:
        hand.press('Create')
        hand.take('Loop')
        page.get_by_label('Clockwise').check()
        hand.draw('Loop', (4, 4), (56, 36))
        hand.draw('Stations', (4, 6), (16, 34), '8 stations')
        # Neither the street of the stations nor the ring becomes an aisle.
        hand.draw('Racks', (16, 4), (56, 36), '135 storage places')
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        site = hand.saved()
    at = {tuple(point): node for node, point in enumerate(site.xy.tolist())}
    assert at[56, 18] in site.successors[at[56, 20]]
    aisles = {site.xy[site.places[name].node][0] for name in site.names_of(PlaceKind.STORAGE)}
    assert aisles == set(range(20, 56, 4))


def test_a_node_is_moved_and_the_file_keeps_its_comment(page, small):
    small.pull((0, 0), (-2, 0))
    small.saved()
    assert small.path.read_text() == SMALL.replace('a: [0, 0] ', 'a: [-2, 0] ')


def test_the_progress_guarantee_follows_the_fleet_size(page, small):
    progress = page.locator('#progress')
    expect(progress).to_contain_text('Progress guarantee: holds for 2 robots')
    page.get_by_label('Robots in the fleet').fill('4')
    expect(progress).to_have_attribute('data-state', 'bad')
    expect(progress).to_contain_text('or use at most 3 robots')


def test_the_best_new_parking_place_is_named_and_shown(page, tmp_path):
    path = tmp_path / 'small.yaml'
    path.write_text(SMALL + 'places: {one: [station, a], two: [station, c], p: [parking, d]}\n')
    with Hand(page, path):
        expect(page.locator('#progress')).to_contain_text('Fleet size: the site carries about')
        page.get_by_role('button', name='Show the parking place').click()
        expect(page.locator('#card')).to_contain_text('Node b')


def test_what_is_wrong_is_said_and_shown_and_undone(page, small):
    small.draw('Lane', (4, 4), (4, 6))
    page.keyboard.press('Escape')
    small.click(4, 6)
    expect(page.locator('#card')).to_contain_text('Node n')
    page.get_by_label('y [m]').fill('5')
    page.get_by_label('y [m]').press('Enter')
    flaw = page.locator('#flaws .flaw').first
    expect(flaw).to_contain_text('nodes closer than 1.700 m')
    assert page.evaluate('[...editor.wrong].length') >= 2
    small.press('Undo')
    expect(flaw).to_contain_text('reach and leave the nodes n')
    small.press('Undo')
    expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
    assert small.saved().real_count == 4 and small.path.read_text() == SMALL


@pytest.mark.tier('rotation')
def test_a_street_is_turned_and_a_point_becomes_a_station_with_a_name(page, small):
    small.click(2, 0)
    small.press('One-way')
    small.press('Reverse')
    page.get_by_label('Speed limit [m/s], 0: none').fill('0.4')
    page.get_by_label('Speed limit [m/s], 0: none').press('Enter')
    small.click(0, 4)
    page.get_by_label('Place kind').select_option('station')
    page.get_by_label('Place name').fill('Dock 7')
    page.get_by_label('Place name').press('Enter')
    expect(page.locator('#card h2')).to_have_text('Dock 7')
    site = small.saved()
    assert site.node_names[site.places['Dock 7'].node] == 'd'
    assert '  - [b, a, oneway, 0.4]\n' in small.path.read_text()


@pytest.mark.tier('rotation')
def test_a_double_click_chooses_a_street_from_end_to_end(page, small):
    small.draw('Lane', (4, 0), (8, 0))
    small.take('Select')
    small.click(2, 0, click_count=2)
    page.get_by_label('Speed limit [m/s], 0: none').fill('0.4')
    page.get_by_label('Speed limit [m/s], 0: none').press('Enter')
    limits = page.evaluate('[...editor.drawing.streets.values()].map((street) => street.speed)')
    assert [limit for limit in limits if limit] == [0.4, 0.4, 0.4]


def test_what_is_chosen_is_repeated_in_a_row(page, small):
    page.keyboard.press('Control+a')
    small.press('Repeat …')
    page.get_by_label('Offset x [m]').fill('4')
    page.get_by_label('Copies').fill('3')
    small.press('Repeat')
    expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
    assert small.saved().real_count == 10


def test_a_hall_is_drawn_without_a_pointer(page, tmp_path):
    with Hand(page, tmp_path / 'hall.yaml') as hand:
        expect(page.get_by_role('textbox', name='Name')).to_be_focused()
        page.keyboard.press('Enter')
        expect(page.locator('#dialog')).to_be_hidden()
        page.keyboard.press('o')
        page.get_by_text('Enter coordinates').press('Enter')
        for name, value in (('from x', 2), ('from y', 2), ('to x', 22), ('to y', 12)):
            page.get_by_label(f'{name} [m]').fill(str(value))
        page.keyboard.press('Enter')
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        page.keyboard.press('Control+s')
        expect(page.locator('#note')).to_contain_text('Saved')
        assert load_site(hand.path).real_count == 30


def test_a_key_right_after_a_dialog_is_not_lost(page, tmp_path):
    with Hand(page, tmp_path / 'hall.yaml'):
        expect(page.get_by_role('textbox', name='Name')).to_be_focused()
        assert page.evaluate("""() => {
          document.querySelector('#dialog').close('');
          document.activeElement.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'o', bubbles: true }));
          return editor.tool;
        }""") == 'loop'


def test_everybody_can_use_the_editor(page, small):
    """As test_for_everybody.py has it for the desk."""
    if not AXE.is_file():
        pytest.skip('axe-core is not installed: run .ci/browser')
    page.add_init_script(path=AXE)
    page.reload()
    expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
    found = []
    for scheme in ('light', 'dark'):
        page.emulate_media(color_scheme=scheme)
        expect(page.locator('html')).to_have_attribute('data-theme', scheme)
        for tool in ('Select', 'Racks', 'Parking'):
            small.take(tool)
            found += findings(page, f'{scheme}, {tool}')
    small.take('Select')
    small.click(0, 0)
    found += findings(page, 'card of a point')
    page.set_viewport_size({'width': 390, 'height': 780})
    found += findings(page, 'phone')
    assert found == []
