# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A wave on the page: found by its name, followed, and cancelled as one."""

from live_fleet import ServedFleet
from looks import choose, open_desk
from playwright.sync_api import expect
import pytest

pytestmark = pytest.mark.tier('commit')


def test_a_wave_is_found_by_its_name_and_cancelled_as_one(page):
    with ServedFleet(2) as served:
        open_desk(page, served)
        for _ in range(2):
            page.evaluate("""() => desk.acts.order({
                kind: 'go', drop: 'station_01', group: 'W1', not_before: '2036-01-31T18:00:00Z' })
            """)
        choose(page, 'W1')
        expect(page.locator('#card')).to_contain_text('Open orders: 2')
        page.get_by_role('button', name='Cancel all').click()
        page.get_by_role('button', name='Cancel all orders').click()
        expect(page.locator('#card')).to_contain_text('All orders have ended')
        expect(page.locator('#card dd')).to_have_text('2')
