# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The button on the page of a robot exports an incident."""

import json

from live_fleet import ServedFleet
from planted_secrets import files_in
from playwright.sync_api import expect
import pytest

pytestmark = pytest.mark.tier('commit')


def test_the_button_downloads_an_export_and_says_that_parts_are_missing(page):
    with ServedFleet(1) as served:
        page.goto(f'{served.url}#/robots/r001')
        page.get_by_role('button', name='Export incident …').click()
        with page.expect_download() as download:
            page.get_by_role('button', name='Export', exact=True).click()
        expect(page.get_by_text('Some parts are missing')).to_be_visible()
    assert download.value.suggested_filename.startswith('incident-')
    assert json.loads(files_in(download.value.path().read_bytes())['manifest.json'])['missing']
