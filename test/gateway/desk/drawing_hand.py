# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The editor served to a browser, and a hand that draws in it as people do."""

from pathlib import Path
import re

from playwright.sync_api import expect
from robot_swarm_orch.gateway.editor_server import EditorServer
from robot_swarm_orch.gateway.server import WebServer
from robot_swarm_orch.site import load_site

PAGE = Path(__file__).resolve().parents[3] / 'docs' / 'tutorials' / 'draw_a_site.md'
_PULL = re.compile(r'\*(\w+)\*: drag from \((\d+), (\d+)\)[^*]*? to \((\d+), (\d+)\)')


def tutorial():
    """Return the pulls of the tutorial as its page has them: (tool, from, to)."""
    return [(tool, (int(x0), int(y0)), (int(x1), int(y1)))
            for tool, x0, y0, x1, y1 in _PULL.findall(PAGE.read_text('utf-8'))]


class Hand:
    """Draws into a site file with mouse and keyboard; a context manager."""

    def __init__(self, page, path: Path, *options):
        """Edit a file; options: further arguments of `EditorServer`."""
        self.page, self.path, self._options = page, path, options

    def __enter__(self):
        """Serve the editor and open it."""
        board = EditorServer(self.path, 0, *self._options)
        self._server = WebServer(lambda loop: board, board.config)
        self._server.start()
        if self.page is not None:
            self.open()
        return self

    def open(self):
        """Load the editor anew."""
        self.page.goto(f'{self._server.url}/desk/editor/')

    def __exit__(self, *_):
        """End it."""
        self._server.stop()

    def press(self, name):
        """Press a button of the page."""
        self.page.get_by_role('button', name=name, exact=True).click()

    def spot(self, x_m, y_m):
        """Return where a point of the hall is on the screen."""
        box = self.page.locator('#map').bounding_box()
        x, y = self.page.evaluate('([x, y]) => editor.hand.toScreen(x, y)', [x_m, y_m])
        return box['x'] + x, box['y'] + y

    def click(self, x_m, y_m, **how):
        """Click a point of the hall."""
        self.page.mouse.click(*self.spot(x_m, y_m), **how)

    def pull(self, start, end):
        """Pull from one point of the hall to another."""
        mouse = self.page.mouse
        mouse.move(*self.spot(*start))
        mouse.down()
        mouse.move(*self.spot(*end), steps=3)
        mouse.up()

    def take(self, tool):
        """Take a tool."""
        self.page.get_by_role('toolbar').get_by_role('button', name=tool, exact=True).click()

    def draw(self, tool, start, end, told=''):
        """Take a tool, pull it, and read what came of it."""
        self.take(tool)
        self.pull(start, end)
        if told:
            expect(self.page.locator('#note')).to_have_text(told)

    def saved(self):
        """Save, and return the site."""
        self.page.locator('#note').evaluate('(note) => note.replaceChildren()')  # of the last save
        self.press('Save')
        expect(self.page.locator('#note')).to_contain_text('Saved')
        return load_site(self.path)
