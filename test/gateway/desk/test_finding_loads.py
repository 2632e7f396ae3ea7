# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The search of the page finds a load where it stands."""

from live_fleet import ServedFleet
from looks import find, open_desk
from playwright.sync_api import expect
import pytest
from virtual_fleet import SITE

pytestmark = pytest.mark.tier('commit')


def test_a_pallet_is_shown_where_it_stands_however_its_name_is_typed(page):
    place = SITE.storage[0]
    with ServedFleet() as served:
        open_desk(page, served)
        page.evaluate("(place) => desk.acts.act('', `/places/${place}/slot`, "
                      "{ is_occupied: true, load_id: 'PAL-7777' })", place)
        find(page, 'pal 7777')
        expect(page.locator('#card dl')).to_contain_text(place)
        expect(page.locator('body')).to_contain_text(f'PAL-7777 is at {place}')
