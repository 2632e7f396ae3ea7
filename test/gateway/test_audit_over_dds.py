# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The audit trail of a running coordinator, with its own service and without."""

from dataclasses import replace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Fleet, PATIENCE_S, running, until  # noqa: E402,I100
from robot_swarm_orch.domain.audit import AuditPage, AuditQuery, END_OF_TIME_MS  # noqa: E402
from robot_swarm_orch.domain.operator_commands import Pause  # noqa: E402
from robot_swarm_orch.gateway.audit.trail import read_trail  # noqa: E402
from robot_swarm_orch.nodes.client.fleet_client import FleetClient  # noqa: E402
from robot_swarm_orch.nodes.client.queries import QUERIES  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
QUERY = AuditQuery(0, (END_OF_TIME_MS, 0, 0), who='ann')


def test_a_client_reads_the_same_trail_if_nobody_offers_the_service(tmp_path, monkeypatch):
    with running(Fleet(tmp_path, robots=())) as fleet:
        monkeypatch.setenv('ROS_DOMAIN_ID', str(fleet.domain))
        with FleetClient('ring', PATIENCE_S) as client:
            assert client.call(client.port.operate(Pause('', '', True, 'ann')))[0]

            def by_service():  # a slow answer may be overtaken by that to the fallback
                page = client.call(client.port.ask(QUERY))
                return isinstance(page, AuditPage) and page.records
            records = until(by_service, 'the service lists the pause', fleet)
        assert {(one.kind, one.who) for one in records} == {('PauseSet', 'ann')}

        query = QUERIES[AuditQuery]
        monkeypatch.setitem(QUERIES, AuditQuery, query._replace(
            topic=replace(query.topic, template=f'{query.topic.template}_not_offered')))
        with FleetClient('ring', PATIENCE_S) as client:
            client.view(PATIENCE_S)
            found = client.call(read_trail(client.port, QUERY, ()))
        assert found.records[-len(records):] == list(records) and not found.trouble
