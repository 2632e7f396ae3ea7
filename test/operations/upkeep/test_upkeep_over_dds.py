# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real nodes: a failed backup and an old certificate show alike in alerts, doctor and metrics."""

import json

from certificates import certificate
import httpx
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Fleet, PATIENT  # noqa: E402,I100
from robot_swarm_orch.util.backup_status import BackupStatus, write_status  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


def test_the_findings_of_other_nodes_are_shown_in_three_places(tmp_path):
    data = tmp_path / 'coordinator_c1'
    data.mkdir(0o755)
    write_status(data, BackupStatus(failure='the share is gone'))
    own, own_key, _ = certificate(tmp_path, 'gateway')  # it ends tomorrow
    with Fleet(tmp_path, 0, gateway=True, coordinator_parameters=PATIENT) as fleet:
        metrics_port = fleet.free_port()
        fleet.plan.gateway_parameters.update(tls_cert_file=own, tls_key_file=own_key,
                                             metrics_port=metrics_port)
        fleet.start('coordinator_c1', 'gateway')

        def text_at(url):
            try:
                return httpx.get(url, verify=False, trust_env=False, timeout=30.0).text
            except httpx.TransportError:
                return ''

        def doctor():
            checks = json.loads(fleet.cli('doctor', '--json', '--site', 'ring').stdout)['checks']
            return str([one['findings'] for one in checks if one['name'] == 'upkeep'])

        def has_both(text):
            return 'HTTPS certificate on' in text and 'run `sudo swarm backup`' in text
        fleet.until(lambda: has_both(text_at(f'{fleet.url.replace("http", "https")}/alerts')),
                    'the gateway has both alerts')
        fleet.until(lambda: has_both(text_at(f'http://127.0.0.1:{metrics_port}/metrics')),
                    'Prometheus gets both')
        fleet.until(lambda: has_both(doctor()), 'the doctor finds both')
    assert data.stat().st_mode & 0o007 == 0
