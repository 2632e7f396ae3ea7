# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every scenario in examples/scenarios passes; most of them once stalled or drained a robot."""

from pathlib import Path

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

EXAMPLES = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios'
# Variants of cases that always run, and those that simulate many minutes.
SLOW = {'head_on_long_lanes', 'lift_opposite_ways_in_area', 'long_patrol', 'short_lanes',
        'stuck_dispenser'}


@pytest.mark.parametrize('path', [
    pytest.param(path, id=path.stem, marks=[pytest.mark.slow] * (path.stem in SLOW))
    for path in sorted(EXAMPLES.glob('*.yaml'))])
def test_the_example_passes(path):
    result = run_scenario(load_scenario(path))
    assert result.passed, result.summary()
    assert result.driven_m > 0.0 and not result.events_skipped
