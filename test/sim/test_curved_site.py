# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet in virtual time on a ring of curves, with a winding street across."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.site.loading import site_in
from test_site_changes import judged, propose, versions

pytestmark = pytest.mark.tier('commit')

TEXT = """\
nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [12, 0], e: [12, 12], f: [8, 12], g: [4, 12],
        h: [0, 12], pb: [4, -2], pc: [8, -2], pf: [8, 14], pg: [4, 14]}
edges: [[a, b, oneway], [b, c, oneway], [c, d, oneway], [e, f, oneway], [f, g, oneway],
        [g, h, oneway], [b, pb], [c, pc], [f, pf], [g, pg],
        [d, e, oneway, {radius_m: 6, turn: left}], [h, a, oneway, {radius_m: 6, turn: left}],
        [b, f, {via: [[4, 3], [5, 5], [7, 7], [8, 9]]}]]
places: {shelf_1: [storage, a], shelf_2: [storage, d], dock_1: [station, e],
         dock_2: [station, h], park_1: [parking, pb], park_2: [parking, pc],
         park_3: [parking, pf], park_4: [parking, pg]}
racks: [[13, 4, 15, 8], [-4.3, 4, -1, 8]]
"""


def test_a_fleet_works_on_curves_and_goes_on_while_one_of_them_is_drawn_anew():
    cluster = SimFleet(site_in(TEXT), 4, 1, FleetOptions(
        coordinator=CoordinatorConfig(voters=('c1',)), step_s=COARSE_STEP_S))
    cluster.run(100.0)
    flatter = TEXT.replace('radius_m: 6', 'radius_m: 6.2', 1)
    assert propose(cluster, flatter) == (True, '')
    cluster.run(200.0, until=lambda: versions(cluster) == {1})
    done = len(cluster.client.done_s)
    cluster.run(100.0)
    assert versions(cluster) == {1} and len(cluster.client.done_s) > done > 0
    assert judged(cluster) == [] and not cluster.stuck(60.0)
    assert all(robot.agent.site.curves == site_in(flatter).curves
               for robot in cluster.robots.values())
