# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes the pictures of docs/tutorials/draw_a_site.md by following its steps.

    python3 test/gateway/desk/editor_pictures.py docs/images
"""

from pathlib import Path
import sys
import tempfile

from drawing_hand import Hand, tutorial
from playwright.sync_api import expect
from robot_swarm_orch.evaluation.benchmarks.services.web_ui import Browser

_SIZE = {'width': 1280, 'height': 800}


def take(folder: Path) -> None:
    """Draw the hall of the tutorial, and take pictures on the way."""
    expect.set_options(timeout=600_000)
    with Browser() as browser, tempfile.TemporaryDirectory() as place:
        page = browser.new_page(viewport=_SIZE, reduced_motion='reduce')
        with Hand(page, Path(place) / 'my_hall.yaml') as hand:
            hand.press('Create')
            for tool, start, end in tutorial():
                if tool == 'Racks':
                    hand.take(tool)
                    page.mouse.move(*hand.spot(*start))
                    page.mouse.down()
                    page.mouse.move(*hand.spot(28, 36), steps=5)
                    page.screenshot(path=folder / 'editor_racks.png')
                    page.mouse.move(*hand.spot(*end), steps=5)
                    page.mouse.up()
                else:
                    hand.draw(tool, start, end)
            page.keyboard.press('Escape')
            hand.press('Size the fleet …')
            page.get_by_label('Orders per hour').fill('220')
            hand.press('Start')
            expect(page.locator('#recommended')).to_be_visible()
            page.screenshot(path=folder / 'editor.png')


if __name__ == '__main__':
    take(Path(sys.argv[1]))
