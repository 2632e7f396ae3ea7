# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order that waits for a person is listed on the page, and confirmed there."""

from live_fleet import ServedFleet
from looks import choose, open_desk
from playwright.sync_api import expect
import pytest

pytestmark = pytest.mark.tier('commit')


def test_a_wait_is_confirmed_from_the_list(page):
    with ServedFleet(2) as served:
        open_desk(page, served)
        order_id = page.evaluate("""async () => (await desk.acts.order({
            kind: 'go', drop: 'parking_001', confirm: { prompt: '<b>Take it</b>' } })).order_id""")
        expect(page.locator('#list')).to_contain_text('<b>Take it</b>', timeout=60_000)
        page.locator('#list').get_by_role('button', name='Confirm', exact=True).click()
        expect(page.locator('#list')).not_to_contain_text('Take it')
        choose(page, order_id)
        expect(page.locator('#card')).to_contain_text('Done: confirmed')
