# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The example with racks and deep lanes."""

from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
import yaml

pytestmark = pytest.mark.tier('commit')

EXAMPLE = Path(__file__).resolve().parents[2] / 'examples' / 'pallet_warehouse'
SHIFT = {**yaml.safe_load((EXAMPLE / 'shift.yaml').read_text()),
         'site': str(EXAMPLE / 'site.yaml')}
OPENING = {'orders': [order for order in SHIFT['orders'] if 'every_s' not in order]}


def test_replicated_coordinators_take_a_coarse_step_only_with_slow_raft_timers():
    assert load_scenario(EXAMPLE / 'shift.yaml').duration_s == 8 * 3600
    with pytest.raises(ConfigError, match='too coarse for Raft.*tick_s of 0.1'):
        load_scenario({**SHIFT, 'coordinator': {}})


@pytest.mark.parametrize('part', [
    pytest.param({**OPENING, 'duration_s': 400}, id='opening'),
    pytest.param({'duration_s': 1000}, id='flows', marks=pytest.mark.tier('rotation'))])
def test_the_warehouse_works_through_an_amendment_a_failover_and_a_recovery(part):
    result = run_scenario(load_scenario({**SHIFT, **part}))
    assert result.passed and not result.events_skipped, result.summary()
    assert not any(event.rejection for event in result.events), result.summary()
    assert {order.robot for order in result.orders} == {robot.name for robot in result.robots}
