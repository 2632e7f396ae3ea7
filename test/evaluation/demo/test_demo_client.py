# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The demo's client does not mix the leaders from before and after a reset of the simulation."""

import time

from free_domains import free_domain
import pytest

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.evaluation.demo.observation import Observation  # noqa: E402
from robot_swarm_orch.evaluation.trials.demo_client import DemoClient  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.operations.bringup import default_site_file  # noqa: E402,I100
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import FleetView, Lease  # noqa: E402

pytestmark = pytest.mark.dds


@pytest.mark.parametrize('resets, leaders', [(0, {'c2', 'c3'}), (1, {'c3'})])
def test_a_leader_from_before_a_reset_is_no_second_leader_of_its_term(
        monkeypatch, resets, leaders):
    monkeypatch.setenv('ROS_DOMAIN_ID', str(free_domain()))
    site, before_ns = load_site(default_site_file()), time.time_ns()
    observation, wire = Observation(site, ('r001',)), Wire(site.name, site.node_count)
    client = DemoClient(site.name, site.node_count, observation, desk=None)
    client.clock.run = resets
    # On the client's own node, DDS delivers at once.
    endpoints = Endpoints(client._node, site.name, Traffic())
    try:
        views, leases = (endpoints.outlet(client._node, topic)
                         for topic in (topics.FLEET_STATUS, topics.LEASE))
        for leader in ('c2', 'c3') * 3:
            wire.set_time(before_ns if leader == 'c2' else time.time_ns())
            views.send(wire.write_view(
                FleetView(2, leader, 1, site.hash, ('c2', 'c3'), (), (), (), 0, 0, 0)))
            leases.send(wire.write_lease(Lease(2, leader, 1, 1.0, (('r001', 1),))))
            client.poll(0.1)
    finally:
        endpoints.close()
        client.close()
    assert observation.leaders.leaders == {2: leaders}
