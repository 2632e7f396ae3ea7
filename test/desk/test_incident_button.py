# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The button on the page of a robot exports an incident from a real fleet."""

import json

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from incident_fleet import assert_complete, stopped_fleet  # noqa: E402,I100
from planted_secrets import files_in  # noqa: E402

pytestmark = pytest.mark.dds


@pytest.mark.slow
def test_the_button_exports_robot_coordinator_and_gateway(new_fleet, page, tmp_path):
    fleet = stopped_fleet(new_fleet, tmp_path)
    page.goto(f'{fleet.url}/desk/#/robots/r001')
    page.get_by_role('button', name='Export incident …').click()
    with page.expect_download(timeout=120_000) as download:
        page.get_by_role('button', name='Export', exact=True).click()
    files = files_in(download.value.path().read_bytes())
    assert_complete(files, fleet)
    assert 'address' in json.loads(files['gateway/parameters.json'])
