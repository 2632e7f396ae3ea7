# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The browser steps of docs/tutorials/nav2_robot.md. As a program, it takes that page's pictures.

    PYTHONPATH=test/tutorials:$PYTHONPATH python3 test/gateway/desk/map_tutorial.py docs/images
"""

from pathlib import Path
import re
import sys
import tempfile

from drawing_hand import Hand
from playwright.sync_api import expect
from robot_swarm_orch.cli.sites.robot_files import robot_size
from robot_swarm_orch.evaluation.benchmarks.services.web_ui import Browser
from robot_swarm_orch.gateway.routes.site_editor import SizingCompute
from tutorial_page import places_in, points_in, read_page

ROOT = Path(__file__).resolve().parents[3]
MAP = ROOT / 'examples' / 'workshop_map' / 'map.yaml'
ROBOT = ROOT / 'examples' / 'nav2_amcl_robot.yaml'
_TEXT = read_page('nav2_robot')
KEEP_OUT = points_in(_TEXT.partition('*Keep-out*')[2])[:2]
PLACES = places_in(_TEXT)


def editor_on_map(page, folder):
    """Return the editor as `swarm map edit map.yaml --robot-file r101.yaml` serves it."""
    return Hand(page, folder / 'workshop.yaml', SizingCompute(0), {'map': str(MAP)},
                robot_size([str(ROBOT)]))


def mark_places(hand):
    """Name the site, paint the keep-out area and add the places."""
    page = hand.page
    name, robots = re.search(r'the name `(\w+)` and\s(\d+) robots', _TEXT).groups()
    page.get_by_role('dialog').get_by_label('Name', exact=True).fill(name)
    page.get_by_label('Number of robots').fill(robots)
    hand.press('Create')
    expect(page.locator('#plan')).to_have_attribute('aria-pressed', 'true')
    hand.draw('Keep-out', *KEEP_OUT)
    hand.take('Place')
    for kind, points in PLACES:
        page.get_by_label('Place kind').select_option(kind)
        hand.pull(points[0], points[-1])


def generate(hand):
    """Generate the lanes, and wait for the result."""
    hand.press('Generate lanes …')
    with hand.page.expect_request('**/drafts/generate'):
        hand.press('Generate')
    expect(hand.page.locator('#roadmap')).to_contain_text('Dismiss')
    hand.page.wait_for_function('() => checker.isSound !== null')


def take_pictures(folder):
    """Follow the tutorial, and take a picture after each step."""
    expect.set_options(timeout=600_000)
    with Browser() as browser, tempfile.TemporaryDirectory() as scratch:
        page = browser.new_page(viewport={'width': 1280, 'height': 800}, reduced_motion='reduce')
        with editor_on_map(page, Path(scratch)) as hand:
            mark_places(hand)
            page.mouse.move(*hand.spot(10, 8))
            page.screenshot(path=folder / 'editor_map_places.png')
            generate(hand)
            expect(page.locator('#note')).to_be_hidden()
            page.screenshot(path=folder / 'editor_map_lanes.png')
            hand.press('Dismiss')
            hand.press('Simulate …')
            hand.press('Start')
            expect(page.locator('#trial')).to_contain_text('without congestion')
            page.screenshot(path=folder / 'editor_map_trial.png')


if __name__ == '__main__':
    take_pictures(Path(sys.argv[1]))
