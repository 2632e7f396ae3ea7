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
