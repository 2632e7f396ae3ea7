# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that is stopped while it rounds a corner drives on afterwards."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

SITE = {'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [9, 0], 'e': [6, -3]},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['c', 'e']],
        'places': {'goal': ['station', 'e']}}


@pytest.mark.parametrize('fault, at_s', [('disconnect', 4.45), ('disconnect', 4.75),
                                         ('kill', 5.2), ('kill', 5.5)])
def test_it_is_still_inside_its_reserved_nodes(fault, at_s):
    result = run_scenario(load_scenario({
        'site': SITE, 'duration_s': 25, 'robots': {'r1': {'at': 'a'}},
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}],
        'events': [{'at_s': at_s, 'for_s': 4, fault: 'r1'}]}))
    assert result.passed, result.summary()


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
