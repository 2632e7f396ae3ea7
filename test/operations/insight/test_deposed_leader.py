# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leases of two leaders overlap in an election, and also when two fleets share a site id."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from insight_values import machine  # noqa: E402,I100
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.client.lookout import Lookout  # noqa: E402
from robot_swarm_orch.operations.insight import doctor  # noqa: E402
from robot_swarm_orch.types import Lease  # noqa: E402

pytestmark = pytest.mark.dds


@pytest.mark.parametrize('group_id, findings', [(7, 0), (8, 1)])
def test_only_leaders_of_different_groups_are_two_fleets(new_fleet, group_id, findings):
    fleet = new_fleet(0)
    watcher = fleet.watcher
    lookout = Lookout(watcher.node, 'ring')
    outlet = watcher.endpoints.outlet(watcher.node, topics.LEASE)
    old, new = Lease(4, 'c1', 1, 1.0, (), group_id=7), Lease(5, 'c2', 1, 1.0, (), 0.0, group_id)

    def arrives(lease):
        watcher.wire.group_id = lease.group_id
        outlet.send(watcher.wire.write_lease(lease))
        lookout.look()
        return lookout.picture().lease == lease
    for lease in (old, new, old, new):
        fleet.until(lambda: arrives(lease), 'the lease arrives')
    assert len(doctor.one_fleet(doctor.Facts(machine(), lookout.picture()))) == findings
    lookout.close()
