# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Three coordinators with the same bugs keep their leader, and the operator learns of them."""

from pathlib import Path
import re

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('fastapi', reason='the gateway is not installed')
from fleet_rig import LANE, VOTERS  # noqa: E402,I100
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, OrderState, Reason  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

FAULTY_COORDINATOR = """
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.nodes.coordinator.reading_desk import ReadingDesk
from robot_swarm_orch.nodes.coordinator_node import main
options = OrderPlaces.options
OrderPlaces.options = lambda self, order: (
    {}['planted'] if order.order_id == 'bad' else options(self, order))
ReadingDesk._look_recovery = lambda *_: 1 / 0
main()
"""


def test_a_bug_in_dispatch_or_in_a_query_costs_no_election_no_lease_and_no_other_order(new_fleet):
    fleet = new_fleet(1, LANE, coordinators=VOTERS, gateway=True,
                      gateway_parameters={'record_always': True})
    for spec in bringup.processes(fleet.plan):
        fleet.run_spec(spec, FAULTY_COORDINATOR if spec.kind == 'coordinator' else None)
    watcher, limits = fleet.watcher, set()
    watcher.carry_out(Order('first', '', OrderKind.GO, '', 'shelf'))

    class Recorded(dict):

        def __setitem__(self, robot, report):
            limits.add(report.safety)
    watcher.reports = Recorded()
    watcher.submit(Order('bad', '', OrderKind.GO, '', 'park', priority=200))
    watcher.until(lambda: 'set aside' in watcher.statuses['bad'][-1].reason, 'it is set aside')
    watcher.carry_out(Order('good', '', OrderKind.MOVE, 'shelf', 'desk'))
    assert 'is set aside after an internal error' in fleet.swarm('why', 'bad')[1]

    def causes(body):
        return [one['cause'] for one in body['alerts']
                if one['kind'] == 'internal_error' and 'order bad' in one['cause']]
    report = re.search(r'see (\S+) on c', causes(fleet.until_served('/alerts', causes))[0])[1]
    assert "KeyError: 'planted'" in Path(report).read_text()
    fleet.start_cli('query', 'recover', '--site', 'lane', '--timeout', '60')
    watcher.until(lambda: any('internal error in a query' in one.message
                              for one in watcher.health.values()), 'the query has failed')
    fleet.processes.pop('query').kill()
    assert fleet.swarm('cancel', 'bad')[0] == 0
    watcher.until(lambda: watcher.state('bad') == OrderState.CANCELLED, 'it is cancelled')
    assert watcher.statuses['bad'][-1].term == watcher.statuses['first'][-1].term
    assert limits and Reason.LEASE not in limits and not fleet.exits()
