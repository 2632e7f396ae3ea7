# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Over DDS, a clock in 1970 is told from simulated time without /clock, which stands still."""

from itertools import count

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from insight_values import machine  # noqa: E402,I100
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.client.lookout import Lookout  # noqa: E402
from robot_swarm_orch.operations.insight import doctor  # noqa: E402
from robot_swarm_orch.types import Lease  # noqa: E402

pytestmark = pytest.mark.dds


def test_the_doctor_names_the_clock_that_runs_in_1970(new_fleet):
    fleet = new_fleet(0)
    watcher, seconds = fleet.watcher, count(60)
    lookout = Lookout(watcher.node, 'ring')
    outlet = watcher.endpoints.outlet(watcher.node, topics.LEASE)

    def arrives(lease, stamp_s):
        msg = watcher.wire.write_lease(lease)
        msg.header.stamp.sec, msg.header.stamp.nanosec = stamp_s, 0
        outlet.send(msg)
        lookout.look()
        return lookout.picture().lease == lease

    def findings():
        return doctor.clocks(doctor.Facts(machine(), lookout.picture()))
    for seq in (1, 2):
        fleet.until(lambda: arrives(Lease(1, 'c1', seq, 1.0, ()), next(seconds)), 'c1 is heard')
    finding, = findings()
    assert 'the clock of c1' in finding.text and 'years behind' in finding.text
    for seq in (1, 2):
        fleet.until(lambda: arrives(Lease(2, 'c2', seq, 1.0, ()), 0), 'c2 is heard')
    finding, = findings()
    assert finding.text.startswith('c2 use simulated time')
    lookout.close()
