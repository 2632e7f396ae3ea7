# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A browser for the tests of the page; without one they are skipped."""

import os
import shutil

import pytest
from suite_skips import GATEWAY_MODULES, skip_file_without

PATIENCE_MS = 120_000  # other tests may keep all cores busy
# The headless shell is the same engine without a window around each page: half the CPU time.
CHROMIUM = os.environ.get('CHROMIUM') or next(filter(None, map(
    shutil.which, ('chromium-headless-shell', 'chromium', 'google-chrome'))), None)
# Nothing here needs a network, and a closed one would delay the start.
_QUIET = ('--disable-background-networking', '--disable-component-update', '--disable-sync',
          '--no-first-run')
# Without a GPU, drawing 60 frames a second would take most of these tests' CPU time.
_FEW_FRAMES = """{
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (draw) => setTimeout(() => request(draw), 80);
}"""


@pytest.hookimpl(tryfirst=True)
def pytest_make_collect_report(collector):
    return skip_file_without(collector, *GATEWAY_MODULES, 'playwright')


@pytest.fixture(scope='session')
def chromium():
    """Return a function that starts a headless Chromium."""
    if not CHROMIUM:
        pytest.skip('no Chromium is installed: apt install chromium, or name one in CHROMIUM')
    from playwright.sync_api import expect
    expect.set_options(timeout=PATIENCE_MS)

    def launch(playwright, *options):
        started = playwright.chromium.launch(executable_path=CHROMIUM, args=_QUIET + options)
        new_context = started.new_context

        def with_few_frames(**options):
            context = new_context(**options)
            context.add_init_script(_FEW_FRAMES)
            return context
        started.new_context = with_few_frames
        return started
    return launch


@pytest.fixture(scope='module')  # its event loop would be in the way of other tests
def browser(chromium):
    """Return a headless Chromium."""
    from playwright.sync_api import sync_playwright
    with sync_playwright() as playwright:
        started = chromium(playwright)
        yield started
        started.close()


@pytest.fixture
def page(browser):
    """Return a page that may say nothing wrong on its console while the gateway is there."""
    context = browser.new_context(viewport={'width': 1280, 'height': 800}, reduced_motion='reduce')
    context.set_default_timeout(PATIENCE_MS)
    made = context.new_page()
    made.complaints = []
    # Playwright intercepts file dialogs only some time after the first listener was added.
    made.on('filechooser', lambda chooser: None)
    made.on('pageerror', lambda error: made.complaints.append(str(error)))
    made.on('console', lambda message: message.type == 'error'
            and made.complaints.append(message.text))
    yield made
    context.close()
