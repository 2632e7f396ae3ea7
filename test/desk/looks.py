# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a person does on the page again and again."""

from playwright.sync_api import expect
from virtual_fleet import SITE


def expect_leader(page):
    """Wait until the page shows that the fleet has a leader."""
    expect(page.locator('#leader')).to_have_attribute('data-state', 'good')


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
