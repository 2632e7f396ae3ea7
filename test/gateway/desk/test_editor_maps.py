# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""From a Nav2 map to driving robots, in the stand-alone editor and in a gateway."""

from functools import partial

from drawing_hand import Hand
from live_fleet import ServedFleet
from map_tutorial import editor_on_map, generate, MAP, mark_places, PLACES
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.gateway import site_workers
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.site import load_site
from test_editor_surroundings import beneath, plan

pytestmark = pytest.mark.tier('commit')

FILES = [MAP, MAP.with_suffix('.png')]


@pytest.fixture(autouse=True)
def prompt_workers(monkeypatch):
    """At its usual niceness, a worker gets next to no time beside other tests."""
    monkeypatch.setattr(site_workers, 'command', partial(site_workers.command, niceness=0))


def draft(page):
    """Return the site as the editor has it."""
    return page.evaluate('JSON.parse(JSON.stringify(editor.drawing.site()))')


@pytest.mark.tier('rotation')
def test_the_tutorial_leads_from_a_map_to_driving_robots(page, tmp_path):
    with editor_on_map(page, tmp_path) as hand:
        mark_places(hand)
        clicked = draft(page)
        hand.click(10, 11.4)  # inside a rack
        generate(hand)
        findings = page.locator('#roadmap')
        expect(findings).to_contain_text('rack')
        expect(page.locator('#flaws')).to_contain_text('move it first')
        expect(page.locator('#steps [aria-current]')).to_have_text('Generate the lanes')
        findings.get_by_role('button', name='charger_02').click()
        hand.press('Delete')
        page.evaluate('editor.choose({ ...editor.choice, '
                      'streets: new Set([...editor.drawing.streets.keys()].slice(0, 1)) })')
        page.get_by_label('Speed limit').fill('0.45')
        page.get_by_label('Speed limit').press('Enter')
        generate(hand)
        assert sum(0.45 in edge for edge in draft(page)['edges']) == 1
        expect(page.locator('#flaws')).to_contain_text('The site is valid')
        expect(page.locator('#plan-check')).to_have_attribute('data-state', 'good')

        hand.press('Simulate …')
        hand.press('Start')
        start = page.wait_for_function('() => editor.playback.frames[0]?.[1]').json_value()
        assert len(start) == 3
        page.wait_for_function("""(start) => editor.playback.frames[0][1].some(
            ([x, y], robot) => Math.hypot(x - start[robot][0], y - start[robot][1]) > 2)""",
                               arg=start)
        expect(page.locator('#trial')).to_contain_text('Contacts with walls: 0')
        hand.press('Stop')

        site, saved = hand.saved(), draft(page)
        for (name, (_, node)), (_, points) in zip(clicked['places'].items(), PLACES, strict=True):
            assert list(site.xy[site.places[name].node]) == clicked['nodes'][node]
            assert clicked['nodes'][node] == pytest.approx(points[0], abs=0.05)
        assert {place: abs(entry['yaw_deg']) for entry in saved['headings']
                for place in entry['places']} == {'station_02': 0, 'charger_01': 180}
        assert (saved['name'], saved['footprint_radius_m'], saved['pose_error_m']) == (
            'workshop', 0.25, 0.4)
        assert saved['narrow']['lanes']
        assert site.free_m and read_building(site)[None].keep_out.any()
        hand.open()
        assert plan(page, 'scale') == [pytest.approx(0.05)] and draft(page) == saved
        assert page.complaints == []


def test_a_new_site_starts_from_uploaded_files_and_gets_a_mask(page, tmp_path):
    with Hand(page, tmp_path / 'site.yaml') as hand:
        with page.expect_file_chooser() as chooser:
            hand.press('Start from a Nav2 map …')
        chooser.value.set_files(FILES)
        hand.press('Create')
        hand.press('Floor plan …')
        with page.expect_file_chooser() as chooser:
            hand.press('Apply')
        chooser.value.set_files(FILES)
        page.wait_for_function('() => editor.drawing.site().building.keepout')
        plan(page)
        hand.draw('Keep-out', (2, 2), (4, 4))
        assert len(draft(page)['building']['keep_out_areas']) == 1
        hand.take('Select')
        hand.click(3, 3)
        hand.press('Delete')
        hand.draw('Loop', (10, 8), (17, 14))
        expect(page.locator('#plan-check')).to_have_attribute('data-state', 'warn')
        site = hand.saved()
        assert not site.building[None].keep_out_areas and read_building(site)[None].keep_out.any()
        assert page.complaints == []


@pytest.mark.tier('rotation')
def test_a_gateway_downloads_the_map_with_the_site_and_takes_a_pose_from_a_robot(page, tmp_path):
    with ServedFleet(1) as served:
        hand, downloads = Hand(page, tmp_path / 'site.yaml'), []
        page.on('download', lambda download: downloads.append(download))
        page.goto(f'{served.url}editor/')
        expect(page.locator('#flaws')).to_have_attribute('data-state', 'good')
        beneath(page, FILES)
        plan(page)
        with page.expect_download(lambda download: download.suggested_filename.endswith('.png')):
            hand.press('Save')
        for download in downloads:
            download.save_as(tmp_path / download.suggested_filename)
        assert read_building(load_site(hand.path))[None].free.any()
        hand.take('Place')
        hand.press("Take a robot's pose …")
        with page.expect_response('**/robots') as response:
            hand.press('Add the place')
        pose = response.value.json()['robots'][0]['pose']
        expect(page.locator('#card h2')).to_contain_text('storage_')
        for label, key in (('x [m]', 'x_m'), ('y [m]', 'y_m')):
            assert float(page.get_by_label(label).input_value()) == pytest.approx(
                pose[key], abs=0.01)
        expect(page.get_by_label('Heading')).not_to_have_value('')
        assert page.complaints == []
