# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An export gets the recording of a real edge node through a relay."""

from io import BytesIO

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from incident_fleet import assert_complete, stopped_fleet  # noqa: E402,I100
from planted_secrets import files_in  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


def test_the_command_exports_a_recording_that_replays_exactly(new_fleet, tmp_path):
    reader = pytest.importorskip('mcap.reader', reason='mcap is not installed')
    fleet = stopped_fleet(new_fleet, tmp_path)
    code, output = fleet.swarm('incident', 'export', '--out', tmp_path / 'out.zip')
    assert code == 0 and 'Missing: gateway' in output, output
    fleet.until(lambda: 'Exported the incident at' in fleet.http.get('/audit/trail').text,
                'the export is in the audit trail')
    files = files_in((tmp_path / 'out.zip').read_bytes())
    assert_complete(files, fleet)
    recording = next(data for name, data in files.items() if name.endswith('.mcap'))
    assert {channel.topic for _, channel, _ in reader.make_reader(
        BytesIO(recording)).iter_messages()} == {'/decision', '/scan'}


@pytest.mark.tier('rotation')
def test_a_gateway_exports_the_same_and_its_own_files(new_fleet, tmp_path):
    fleet = stopped_fleet(new_fleet, tmp_path)
    files = files_in(fleet.http.get('/admin/incident').content)
    assert_complete(files, fleet)
    assert b'keys_file' in files['gateway/parameters.json']
