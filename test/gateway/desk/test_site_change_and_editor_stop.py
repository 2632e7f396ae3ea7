# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stop all in the site editor, and the console during a live site change."""

from drawing_hand import Hand
from live_fleet import HALL, ServedFleet
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.gateway.served_site import ServedSite
from robot_swarm_orch.site.loading import drawing_in, load_site, unpacked, written_out

pytestmark = pytest.mark.tier('commit')


def test_the_editor_stops_all_robots_even_before_it_has_read_the_site(page):
    with ServedFleet(2, speed=1.0) as served:
        page.route('**/drafts/read', lambda route: None)  # never answered
        page.goto(f'{served.url}editor/')
        page.get_by_role('button', name='Stop all').click()
        expect(page.locator('#note')).to_contain_text('emergency stop of all robots')
        served.until(lambda: all(robot.report.emergency_stop
                                 for robot in served.fleet.cluster.robots.values()))


def test_a_viewer_cannot_stop_and_an_editor_without_a_fleet_has_no_button(page, tmp_path):
    with ServedFleet(2, local_role='viewer') as served:
        page.goto(f'{served.url}editor/')
        expect(page.get_by_role('button', name='Stop all')).to_be_disabled()
    with Hand(page, tmp_path / 'hall.yaml') as hand:
        hand.press('Create')
        expect(page.locator('#stop')).to_be_hidden()


def test_the_console_follows_a_site_change_without_a_reload(page):
    drawing = written_out(drawing_in(unpacked(HALL.source)))
    old = HALL.storage[0]
    drawing['places']['renamed'] = drawing['places'].pop(old)
    with ServedFleet(2) as served:
        page.goto(served.url)
        expect(page.locator('#leader')).to_have_text('Running')
        page.evaluate('(place) => { desk.choose({ place }); desk.toggleHeat(); }', old)
        page.get_by_role('link', name='Stock').click()
        expect(page.locator('#page-stock')).to_contain_text(old)
        page.locator('#sought').fill('half typed')
        served.do(lambda: served.gateway.change_site(ServedSite(load_site(drawing))))
        expect(page.locator('#page-stock')).to_contain_text('renamed')
        expect(page.locator('#known option[value=renamed]')).to_be_attached()
        expect(page.locator('#sought')).to_have_value('half typed')
        assert page.evaluate('[desk.choice, desk.lostAt]') == [None, 0]
        page.get_by_role('link', name='Map').click()
        frames = page.evaluate('desk.frames')
        page.wait_for_function('(frames) => desk.frames > frames + 2', arg=frames)
        assert page.complaints == []
