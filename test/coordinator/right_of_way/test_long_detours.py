# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A slow robot drives around a blocked node, however long that takes."""

from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

SITE = {'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'up': [0, 2], 'far_a': [0, 150],
                  'far_c': [4, 150]},
        'edges': [['a', 'b'], ['b', 'c'], ['a', 'up'], ['up', 'far_a'], ['far_a', 'far_c'],
                  ['far_c', 'c']],
        'places': {'goal': ['station', 'c'], 'detour': ['station', 'up']}}


def test_it_sets_out_at_once_on_a_detour_of_a_quarter_of_an_hour():
    result = run_scenario(load_scenario({
        'site': SITE, 'duration_s': 6, 'step_s': 0.05, 'robot': {'speed_mps': 0.3},
        'robots': {'r1': {'at': 'a'}}, 'events': [{'at_s': 0, 'block': 'b'}],
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal', 'at_s': 2}]}))
    assert result.driven_m > 0.3 and not result.violations
