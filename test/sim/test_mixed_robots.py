# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots of two sizes in one hall, in virtual time: forklifts in its aisles, totes beside them."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.sim.shelves import with_shelves
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')


@pytest.mark.tier('rotation')
def test_small_robots_alone_work_where_streets_lie_close_and_none_touch():
    site = load_site(with_shelves(
        {'name': 'hall', 'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}}, 'r00[1-5]'))
    fleet = SimFleet(site, 10, 1, FleetOptions(
        coordinator=CoordinatorConfig(voters=('c1',)), step_s=COARSE_STEP_S))
    assert fleet.world.radii_m.tolist() == [0.3] * 5 + [0.75] * 5
    shelves = {name for name, place in site.places.items() if place.node in site.only}
    robots = {False: set(), True: set()}  # by whether they did an order among the shelves
    for _ in range(30):
        fleet.run(10.0)
        for name in fleet.client.done_s:
            order = fleet.client.orders[name]
            robots[not shelves.isdisjoint((order.pick, order.drop))].add(
                fleet.client.status[name].robot)
    totes = {f'r00{number}' for number in range(1, 6)}
    assert robots[True] and robots[True] <= totes and robots[False] - totes
    fleet.judges[OrderJudge].close(
        {name: fleet.client.orders[name].drop for name in fleet.client.done_s})
    assert fleet.judges.violations() == [] and not fleet.stuck(60.0)
