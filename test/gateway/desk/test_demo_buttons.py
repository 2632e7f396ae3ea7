# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of a demo has a button for each way to harm its fleet; no other page has one."""

from live_fleet import ServedFleet
from looks import expect_leader
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.domain.fault_requests import FaultRequests

pytestmark = pytest.mark.tier('commit')


def test_a_button_harms_the_fleet_of_a_demo_for_as_long_as_the_demo_offers_it(page, tmp_path):
    wishes = FaultRequests(tmp_path)
    with ServedFleet(demo_dir=str(tmp_path)) as served:
        page.goto(served.url)
        expect_leader(page)
        expect(page.locator('#faults')).to_be_hidden()
        wishes.offer({'leader': 'Kill the leader'})
        page.get_by_role('button', name='Kill the leader').click()
        expect(page.locator('#note')).to_contain_text('Kill the leader')
        assert wishes.take() == ['leader']
        expect(page.locator('#narration')).to_be_hidden()
        wishes.narrate('The leader was killed.')
        expect(page.get_by_text('The leader was killed.')).to_be_visible()
        wishes.offer({})
        expect(page.locator('#faults')).to_be_hidden()
        assert page.complaints == []


@pytest.mark.tier('rotation')
def test_the_page_of_another_fleet_has_no_such_buttons(page):
    with ServedFleet() as served:
        page.goto(served.url)
        expect_leader(page)
        expect(page.locator('#faults')).to_have_count(0)
        assert page.complaints == []
