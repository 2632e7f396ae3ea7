# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a person does on the page again and again."""

from pathlib import Path
import re

from playwright.sync_api import expect
import pytest
from virtual_fleet import SITE

AXE = (Path(__file__).resolve().parents[3] / '.swarm' / 'desk' / 'node_modules' / 'axe-core'
       / 'axe.min.js')
INTERNAL = re.compile(
    r'`|\b(leases?|term \d|nodes?|n\d+_\d+|topics?|leader|(un)?drain(ed)?|(un)?enroll?(ed)?|raft'
    r'|quorum|odom\w*|cmd_vel|ros2?|swarm \w+|docs/\w+|undefined|null|NaN)\b', re.IGNORECASE)
# Text and controls that stick out of the window sideways, or out of a box that does not scroll.
_CLIPPED = """() => [...document.querySelectorAll('body *')].filter((one) => {
  const hasText = [...one.childNodes].some((node) => node.nodeType === 3 && node.data.trim());
  if (!(hasText || one.matches('button, input, select')) || !one.checkVisibility()
      || one.closest('.unseen, option, svg')) return false;
  const box = one.getBoundingClientRect();
  if (box.width && (box.left < -1 || box.right > innerWidth + 1)) return true;
  if (one.matches('button') && one.scrollWidth > one.clientWidth + 1) return true;
  const { font, paddingLeft, paddingRight, textOverflow } = getComputedStyle(one);
  if (one.matches('input:placeholder-shown') && textOverflow !== 'ellipsis') {
    const pen = Object.assign(new OffscreenCanvas(1, 1).getContext('2d'), { font });
    const arrow = one.list ? 16 : 0;
    if (pen.measureText(one.placeholder).width + parseFloat(paddingLeft) + parseFloat(paddingRight)
        + arrow > one.clientWidth + 1) return true;
  }
  for (let outer = one.parentElement; outer; outer = outer.parentElement) {
    const { overflowY, position } = getComputedStyle(outer);
    const edge = outer.getBoundingClientRect();
    if (overflowY !== 'visible' && box.right > edge.right + 1) return true;
    if (['auto', 'scroll'].includes(overflowY) || position === 'fixed') return false;
    if (overflowY !== 'visible' && box.bottom > edge.bottom + 1) return true;
  }
  return false;
}).map((one) => one.outerHTML.slice(0, 120))"""


def accessibility_findings(page, part='html'):
    """Return the serious and critical findings of axe-core in the page as it is now."""
    if not AXE.is_file():
        pytest.skip('axe-core is not installed: run .ci/browser')
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE.read_text() + ';0')
    told = page.evaluate("part => axe.run(part, {resultTypes: ['violations']})", part)
    return [f'{one["id"]} ({one["impact"]}): {one["nodes"][0]["html"]:.160}'
            for one in told['violations'] if one['impact'] in ('serious', 'critical')]


def assert_accessible(page, part='html'):
    """Fail if axe-core has a serious finding."""
    found = accessibility_findings(page, part)
    assert not found, f'{page.url} at {page.viewport_size}: {found}'


def assert_nothing_clipped(page):
    """Fail if a text or control is cut off, or needs scrolling sideways."""
    found = page.evaluate(_CLIPPED)
    assert not found, f'{page.url} at {page.viewport_size}: {found[:5]}'


def assert_usable(page, part='dialog[open]'):
    """Check clipping and accessibility of a part, on a phone in dark and a laptop in light."""
    expect(page.locator(part)).to_be_visible()
    for width, scheme in ((390, 'dark'), (1366, 'light')):
        page.set_viewport_size({'width': width, 'height': 768})
        page.emulate_media(color_scheme=scheme)
        expect(page.locator('html')).to_have_attribute('data-theme', scheme)
        assert_nothing_clipped(page)
        assert_accessible(page, part)


def assert_plain_words(page):
    """Fail if the page shows an internal term or a shell command."""
    found = INTERNAL.search(page.locator('body').inner_text())
    assert not found, f'{page.url}: {found.string[max(0, found.start() - 60):found.end() + 60]!r}'


def expect_leader(page):
    """Wait until the page shows that the fleet has a leader."""
    expect(page.locator('#leader')).to_have_attribute('data-control', 'true')


def open_desk(page, served):
    """Open the page and wait until it shows the robots."""
    page.goto(served.url)
    expect_leader(page)
    expect(page.locator('#counts')).to_contain_text(f'/ {len(served.fleet.cluster.robots)} moving')


def spot(page, x_m, y_m):
    """Return where a point of the floor is on the screen."""
    box = page.locator('#map').bounding_box()
    x, y = page.evaluate('([x, y]) => desk.camera.toScreen(x, y)', [x_m, y_m])
    return box['x'] + x, box['y'] + y


def click_place(page, name):
    """Click a place on the map."""
    page.mouse.click(*spot(page, *SITE.xy[SITE.places[name].node].tolist()))


def find(page, name):
    """Search for something."""
    page.locator('#sought').fill(name)
    page.locator('#sought').press('Enter')


def choose(page, name):
    """Search for something, and wait for its card."""
    find(page, name)
    expect(page.locator('#card h2')).to_contain_text(name)
