# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that is stopped while it rounds a corner drives on afterwards."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Reason

SITE = {'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [9, 0], 'e': [6, -3]},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['c', 'e']],
        'places': {'goal': ['station', 'e']}}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('fault, at_s', [('disconnect', 4.45), ('disconnect', 4.75),
                                         ('kill', 5.2), ('kill', 5.5)])
def test_it_is_still_inside_its_reserved_nodes(fault, at_s):
    result = run_scenario(load_scenario({
        'site': SITE, 'duration_s': 25, 'robots': {'r1': {'at': 'a'}},
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}],
        'events': [{'at_s': at_s, 'for_s': 4, fault: 'r1'}]}))
    assert result.passed, result.summary()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('at_s', [2.2, 2.4])
def test_a_lane_for_smaller_robots_needs_only_their_clearance(at_s):
    site = {'footprint_radius_m': 0.6, 'pose_error_m': 0.1,
            'nodes': {'a': [3, 1.5], 'b': [1.5, 1.5], 'c': [1.5, 3], 'bay': [1.5, 0]},
            'edges': [['a', 'b'], ['b', 'c'], ['b', 'bay']], 'places': {'goal': ['station', 'c']},
            'areas': {'narrow': {'nodes': ['bay'], 'only': 'small'}},
            'robots': {'small': {'names': 'small*', 'footprint_radius_m': 0.25}}}
    result = run_scenario(load_scenario({
        'site': site, 'duration_s': 25, 'robots': {'r1': {'at': 'a'}}, 'robot': {'speed_mps': 1.0},
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}], 'step_s': 0.05,
        'events': [{'at_s': at_s, 'for_s': 2, 'kill': 'r1'}]}))
    assert result.passed, result.summary()


@pytest.mark.parametrize('start_m', [4.14, 4.16])
def test_pose_noise_does_not_strand_a_robot_that_lost_its_lease_in_a_junction(start_m):
    # It stops just where one lucky pose lets it release the node by which it came.
    site = load_site({
        'nodes': {'a': [0, -start_m], 'b': [0, -2], 'x': [0, 0], 'e': [2, 0], 'f': [4, 0],
                  'g': [6, 0], 'w': [-2, 0], 'n': [0, 2]},
        'edges': [list(ends) for ends in ('ab', 'bx', 'xe', 'ef', 'fg', 'wx', 'xn')]})
    node = site.node_names.index
    fleet = SimFleet(site, 1, 1, FleetOptions(
        robot=RobotConfig(scan_required=False), orders=False, scans=False, step_s=0.05,
        coordinator=CoordinatorConfig(voters=('c1',), schedule_robots_max=0)),
        leader=Errands({'r0': iter([node('g')])}).lead, placement=[('r0', node('a'))])
    world, agent = fleet.world, fleet.robots['r0'].agent
    fleet.run(20.0, lambda: world.y[0] > -1.45)
    fleet.run(0.7)
    fleet.kill_replica('c1')
    fleet.run(8.0, lambda: agent.safety.reason == Reason.POSE)
    assert agent.safety.reason == Reason.LEASE
    assert 0.25 < world.x[0] < 0.35 and world.y[0] < -0.1
    fleet.start_replica('c1')
    fleet.run(5.0, lambda: world.x[0] > 1.5)
    assert world.x[0] > 1.5 and not fleet.judges.violations()
