# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots and conveyors: a load changes hands only while both are ready."""

from dataclasses import replace

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.verification.warehouse_scenarios import ROBOT, WAREHOUSE
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, OrderState

pytestmark = pytest.mark.tier('commit')

PLAIN = load_site({'warehouse': WAREHOUSE})
SHELF, (DESK, OTHER) = PLAIN.storage[0], PLAIN.stations[:2]
SITE = load_site({'warehouse': WAREHOUSE, 'devices': {
    'belt_1': {'kind': 'conveyor', 'place': DESK, 'opens_s': 3.0}}})


class Floor:
    """One robot, a conveyor, and what was seen of both."""

    def __init__(self):
        self.cluster = SimFleet(SITE, 1, 1, FleetOptions(
            robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
            coordinator=CoordinatorConfig(voters=('c1',), drop_wait_s=20.0)))
        self.belt, self.happened = self.cluster.doors.doors['belt_1'], []
        moved = self.cluster.judges.moved

        def watch(happenings):
            self.happened += [(one.kind, one.place, self.belt.is_open) for one in happenings
                              if one.kind in ('pick_started', 'drop_started', 'drop')]
            moved(happenings)
        self.cluster.judges.moved = watch
        self.cluster.run(3.0)
        self.replica = self.cluster.replicas['c1']

    def bring(self, **fields):
        """Order a load to the conveyor, and let time pass until that has ended."""
        self.replica.submit(self.cluster.hosts['c1'].clock.at(self.cluster.now_s),
                            Order('o', 't', OrderKind.MOVE, SHELF, DESK, **fields))
        self.cluster.run(300.0, until=lambda: 'o' in self.replica.state.ended)
        return self.replica.state.status_of(self.replica.state.order('o'), 1)


def test_a_load_is_handed_over_only_while_the_conveyor_is_ready():
    floor = Floor()
    assert floor.bring().state == OrderState.DONE
    assert floor.happened == [('pick_started', SHELF, False), ('drop_started', DESK, True),
                              ('drop', DESK, True)]
    floor.cluster.run(6.0)
    assert not floor.belt.is_open, 'it was released'


def test_a_load_for_a_conveyor_that_does_not_get_ready_goes_to_the_alternate():
    floor = Floor()
    floor.belt.faults.sticks_until_s = 1e9
    assert floor.bring(alternates=(OTHER,)).state == OrderState.DONE
    assert [place for _, place, _ in floor.happened] == [SHELF, OTHER, OTHER]


@pytest.mark.tier('rotation')
def test_without_an_alternate_it_is_put_back_and_the_conveyor_named():
    floor = Floor()
    floor.belt.faults.sticks_until_s = 1e9
    status = floor.bring()
    assert status.state == OrderState.FAILED and 'conveyor belt_1' in status.reason
    assert [place for _, place, _ in floor.happened] == [SHELF, SHELF, SHELF]
