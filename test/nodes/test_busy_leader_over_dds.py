# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real leader keeps its term through a step that computes, and loses it in one that waits."""

import signal

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import VOTERS  # noqa: E402,I100
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]

# So long that a busy machine causes no election.
TIMING = {'heartbeat_s': 0.2, 'election_min_s': 2.0, 'election_max_s': 3.0, 'lease_s': 8.0,
          'robot_silent_s': 60.0}

# Two orders take longer than any election timeout to check.
SLOW_COORDINATOR = """
import time
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.nodes.coordinator_node import main
seen = set()
def submit(self, now_s, order, submit=Leader.submit):
    if order.order_id in ('computes', 'waits') and order.order_id not in seen:
        seen.add(order.order_id)
        print('slow step', order.order_id, flush=True)
        end_s = time.monotonic() + 5.0
        while time.monotonic() < end_s:
            if order.order_id == 'waits':
                time.sleep(600.0)
    return submit(self, now_s, order)
Leader.submit = submit
main()
"""


def test_only_a_leader_that_computes_outlasts_the_election_timeout(new_fleet):
    fleet = new_fleet(0, coordinators=VOTERS, coordinator_parameters=TIMING)
    for spec in bringup.processes(fleet.plan):
        fleet.run_spec(spec, SLOW_COORDINATOR)
    watcher = fleet.watcher

    def term_of(order_id):
        watcher.submit(Order(order_id, '', OrderKind.GO, '', next(iter(fleet.site.places))))
        return watcher.statuses[order_id][-1].term

    first = term_of('before')
    assert term_of('computes') == term_of('after') == first
    leader, = (name for name in fleet.processes if 'slow step computes' in fleet.said(name))
    watcher._send([Order('waits', '', OrderKind.GO, '', next(iter(fleet.site.places)))])
    fleet.until_said(leader, 'slow step waits')
    assert term_of('later') > first
    fleet.end(leader, signal.SIGKILL)
    assert not fleet.exits()
