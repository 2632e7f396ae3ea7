# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What lies around a drawing: the plan beneath it, and the fleet that shall drive on it."""

import cv2
from drawing_hand import Hand
from live_fleet import ServedFleet
import numpy as np
from playwright.sync_api import expect
import pytest

pytestmark = pytest.mark.tier('commit')

DXF = '\n'.join(map(str, (
    0, 'SECTION', 2, 'HEADER', 9, '$INSUNITS', 70, 4, 0, 'ENDSEC',
    0, 'SECTION', 2, 'BLOCKS', 0, 'BLOCK', 2, 'door', 10, 0, 20, 0, 0, 'LINE', 10, 0, 20, 0,
    11, 1000, 21, 0, 0, 'ENDBLK', 0, 'ENDSEC',
    0, 'SECTION', 2, 'ENTITIES', 0, 'LWPOLYLINE', 90, 4, 70, 1, 10, 5000, 20, 0, 10, 35000, 20, 0,
    10, 35000, 20, 20000, 10, 5000, 20, 20000, 0, 'INSERT', 2, 'door', 10, 9000, 20, 0,
    0, 'TEXT', 1, 'Hall 3', 0, 'ENDSEC', 0, 'EOF', '')))


@pytest.fixture
def hand(page, tmp_path):
    """Return a hand over an empty page of 60 by 40 m."""
    with Hand(page, tmp_path / 'hall.yaml') as made:
        made.press('Create')
        yield made


def beneath(page, files):
    """Lay files beneath the drawing."""
    with page.expect_file_chooser() as chooser:
        page.get_by_role('button', name='Floor plan …').click()
    chooser.value.set_files(files)


def plan(page, *names):
    """Return facts of the plan that lies beneath."""
    page.wait_for_function('() => backdrop.plan !== null')
    return [page.evaluate('(name) => backdrop.plan[name]', name) for name in names]


def test_a_picture_gets_its_scale_by_two_points_whose_distance_is_known(page, hand, tmp_path):
    picture = tmp_path / 'plan.png'
    cv2.imwrite(str(picture), np.full((200, 300, 3), 120, np.uint8))
    beneath(page, picture)
    expect(page.locator('#card h2')).to_contain_text('Floor plan scale')
    hand.pull((10, 10), (30, 10))
    page.get_by_label('Distance between the two points').fill('10')
    hand.press('Set the scale')
    page.wait_for_function('() => backdrop.plan.scale < 0.11')
    assert plan(page, 'scale', 'x')[0] == pytest.approx(0.1, rel=0.02)


def test_a_map_of_nav2_lies_where_robots_have_it(page, hand, tmp_path):
    cv2.imwrite(str(tmp_path / 'map.pgm'), np.full((400, 600), 254, np.uint8))
    (tmp_path / 'map.yaml').write_text(
        'image: map.pgm\nresolution: 0.05\norigin: [-3.0, -2.5, 0.0]\nnegate: 0\n')
    beneath(page, [tmp_path / 'map.yaml', tmp_path / 'map.pgm'])
    assert plan(page, 'x', 'y', 'scale', 'width') == [-3, -2.5, 0.05, 600]


def test_a_dxf_is_drawn_and_what_is_left_out_is_said(page, hand, tmp_path):
    (tmp_path / 'hall.dxf').write_text(DXF)
    beneath(page, tmp_path / 'hall.dxf')
    expect(page.locator('#note')).to_have_text('30 × 20 m; not drawn: 1 TEXT')
    (tmp_path / 'hall.dxf').write_text('no such thing\nat all\n')
    hand.press('Floor plan …')
    page.get_by_label('Action').select_option('other')
    with page.expect_file_chooser() as chooser:
        hand.press('Apply')
    chooser.value.set_files(tmp_path / 'hall.dxf')
    expect(page.locator('#note')).to_contain_text('Not a DXF file: line 1 is no such thing')


def test_the_site_of_a_fleet_is_drawn_on_and_handed_over(page):
    with ServedFleet(2) as served:
        page.goto(served.url)
        page.get_by_role('link', name='Edit').click()
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        page.get_by_role('button', name='Apply to fleet …').click()
        expect(page.locator('#note')).to_contain_text('Nothing to apply')
        page.evaluate("editor.choose({ nodes: new Set([editor.drawing.places.get('parking_001')"
                      '.node]), streets: new Set(), racks: new Set(), areas: new Set() })')
        page.get_by_role('button', name='Delete').click()
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        page.get_by_role('button', name='Apply to fleet …').click()
        expect(page.locator('#dialog li')).to_contain_text(['removed nodes'])
        page.get_by_label('Note for the history').fill('a wall')
        with page.expect_response('**/site/versions') as asked:
            page.get_by_role('button', name='Apply', exact=True).click()
        # This gateway gets no news of the site, like one that has not heard of the change yet.
        old = asked.value.json()
        assert (old['version'], old['is_changing']) == (0, False)
        expect(page.locator('#handover')).to_have_text('Applying the new version …')
        page.route('**/site/versions', lambda route: route.fulfill(json={**old, 'version': 1}))
        expect(page.locator('#handover')).to_have_text('Version 1 is active')
    assert page.complaints == []
