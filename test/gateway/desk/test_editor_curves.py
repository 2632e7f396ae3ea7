# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site editor draws arcs."""

from drawing_hand import Hand
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.site.editing import drawing_in
from test_editor_vehicles import enter

pytestmark = pytest.mark.tier('commit')

SITE = """\
nodes: {a: [0, 0], b: [8, 0], c: [8, 8]}
edges: [[a, b], [b, c]]
places: {P: [parking, a]}
"""


def test_a_lane_becomes_an_arc_and_straight_again(page, tmp_path):
    path = tmp_path / 'site.yaml'
    path.write_text(SITE)
    with Hand(page, path) as hand:
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        hand.click(4, 0)
        page.get_by_label('Shape').select_option('left')
        enter(page, 'Radius [m]', '3')
        expect(page.locator('#note')).to_have_text('The radius must be at least 4 m')
        enter(page, 'Radius [m]', '6')
        enter(page, 'Deviation [m]', '0.5')
        site = hand.saved()
        assert ['a', 'b', {'radius_m': 6, 'turn': 'left', 'within_m': 0.5}] in drawing_in(
            path.read_text())['edges']
        assert site.xy[site.node_named('a_b.1')][1] < 0.0
        page.get_by_label('Shape').select_option('')
        page.wait_for_function('editor.drawing.streets.values().every((one) => !one.curve)')
    assert page.complaints == []
