# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A base that obeys late finds the door of a free zone without swinging about."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario


@pytest.mark.tier('commit')
def test_a_harsh_base_enters_and_leaves_a_free_zone():
    result = run_scenario(load_scenario({
        'site': {'pose_error_m': 0.4, 'nodes': {'p': [3, 0], 'b': [6, 0]}, 'edges': [['p', 'b']],
                 'free_zones': {'floor': {'polygon': [[8, -4], [16, -4], [16, 4], [8, 4]],
                                          'doors': ['b']}},
                 'places': {'home': ['parking', 'p'], 'pad': ['station', 'floor', 11, -2]}},
        'robots': {'r001': {'at': 'home'}}, 'world': {'base': 'harsh'}, 'step_s': 0.1,
        'duration_s': 90,
        'orders': [{'kind': 'go', 'drop': 'pad'}, {'kind': 'go', 'drop': 'home', 'at_s': 5}]}))
    assert result.passed, result.summary()
