# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated VDA 5050 vehicle docks, undocks and stops a maneuver as a native robot does."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import EmergencyStop

SCENARIO = {
    'site': {'nodes': {'s': [0, 0], 'd': [3, 0]}, 'edges': [['s', 'd']],
             'places': {'shelf': ['storage', 's'], 'desk': ['station', 'd']},
             'docking': {'shelf': {'name': 'bay', 'distance_m': 0.5},
                         'desk': {'name': 'bay', 'distance_m': 0.5}}},
    'robots': {'v': {'at': 'shelf', 'vda5050': True}}, 'duration_s': 60, 'step_s': 0.05,
    'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}]}


def test_a_vehicle_works_at_two_docks_of_one_name_and_an_emergency_stop_halts_its_docking():
    run = Run(load_scenario(SCENARIO))
    fleet, world = run.fleet, run.fleet.world
    while world.x[0] > -0.1 and fleet.now_s < 10.0:
        run._advance(1)
    fleet.stops.publish(fleet.now_s, EmergencyStop('ann', 1, True))
    run._advance(80)
    assert -0.25 < world.x[0] <= -0.1
    fleet.stops.publish(fleet.now_s, EmergencyStop('ann', 2, False))
    result = run.finish()
    assert result.passed, result.summary()
    assert world.x[0] == pytest.approx(3.5, abs=0.01)
