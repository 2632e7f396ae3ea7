# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every scenario in examples/scenarios passes; most of them once stalled or drained a robot."""

from pathlib import Path

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

EXAMPLES = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios'
# Variants of cases that always run, and those that simulate many minutes.
SLOW = {'head_on_long_lanes', 'lift_opposite_ways_in_area', 'long_patrol', 'short_lanes',
        'narrow_aisles', 'stuck_dispenser', 'person_in_aisle'}


@pytest.mark.tier('commit')
@pytest.mark.tier('rotation', but='dead_robot|forklift')
@pytest.mark.parametrize('path', [
    pytest.param(path, id=path.stem, marks=[pytest.mark.tier('rotation')] * (path.stem in SLOW))
    for path in sorted(EXAMPLES.glob('*.yaml'))])
def test_the_example_passes(path):
    result = run_scenario(load_scenario(path))
    assert result.passed, result.summary()
    assert result.driven_m > 0.0 and not result.events_skipped


def test_a_vehicle_whose_factsheet_rounds_its_size_up_still_drives():
    result = run_scenario(load_scenario({
        'site': {'footprint_radius_m': 0.35, 'nodes': {'a': [0, 0], 'b': [3, 0]},
                 'edges': [['a', 'b']], 'places': {'goal': ['station', 'b']}},
        'robots': {'r1': {'at': 'a', 'vda5050': True}}, 'duration_s': 20,
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}]}))
    assert result.passed, result.summary()
