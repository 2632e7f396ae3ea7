# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of a simulated fleet pauses and resumes it, and shows no false alarms meanwhile."""

from math import inf

from fake_simulator import FakeSimulator
from live_fleet import LiveFleet, ServedFleet
from looks import expect_leader
from playwright.sync_api import expect
import pytest

pytestmark = pytest.mark.tier('commit')

FRAMES_IN_FOUR_SECONDS = 20  # longer than the time-outs of leader and robots


def simulated_fleet(**options):
    fleet = LiveFleet(3, 1.0)
    fleet.simulator = FakeSimulator()
    return ServedFleet(fleet=fleet, **options)


def test_the_pause_button_stops_time_and_nothing_times_out_meanwhile(page):
    with simulated_fleet() as served:
        page.goto(served.url)
        expect_leader(page)
        expect(page.locator('#simulation-factor')).to_have_text('1.0× real time')
        expect(page.locator('#needs')).to_have_text('Nothing needs attention.')
        page.get_by_role('button', name='Pause simulation').click()
        expect(page.get_by_text('Simulation paused')).to_be_visible()
        paused_s = served.do(served.fleet.clock)
        page.wait_for_function('last => desk.present.frame > last',
                               arg=page.evaluate('desk.present.frame') + FRAMES_IN_FOUR_SECONDS)
        assert served.do(served.fleet.clock) == paused_s
        assert page.locator('#leader').get_attribute('data-state') == 'good'
        assert page.locator('#banners').inner_text() == ''
        expect(page.locator('#needs')).to_have_text('Nothing needs attention.')

        page.reload()
        expect(page.get_by_text('Simulation paused')).to_be_visible()
        expect_leader(page)
        expect(page.locator('#counts')).to_contain_text('/ 3')
        page.get_by_role('button', name='Resume simulation').click()
        expect(page.get_by_text('Simulation paused')).to_be_hidden()
        page.get_by_label('Simulation speed').select_option('max')
        expect(page.locator('#simulation-factor')).to_have_text('8.0× real time')
        assert served.fleet.simulator.state.speed == inf
        assert page.complaints == []


def test_a_viewer_sees_the_controls_but_cannot_use_them(page):
    with simulated_fleet(local_role='viewer') as served:
        page.goto(served.url)
        expect(page.get_by_role('button', name='Pause simulation')).to_be_disabled()


@pytest.mark.tier('rotation')
def test_a_real_fleet_has_no_controls_and_reports_can_be_left_unread_without_viewers(page):
    with ServedFleet(3, record_always=False) as served:
        served.until(lambda: served.desk.view() is not None)
        assert not served.fleet.wants
        page.goto(served.url)
        expect(page.locator('#counts')).to_contain_text('/ 3')
        expect(page.locator('#simulation')).to_be_hidden()
        assert served.fleet.wants
        assert page.complaints == []
