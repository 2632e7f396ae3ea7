# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When a door opens for a robot, and when the robot is granted the way through it."""

from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run

HAIRPIN = [[2 * x, 0] for x in range(9)] + [[2 * x, 2] for x in reversed(range(9))]


def test_a_door_on_the_way_back_of_a_hairpin_stays_shut_on_the_way_out():
    run = Run(load_scenario({
        'site': {'nodes': {f'n{i}': point for i, point in enumerate(HAIRPIN)},
                 'edges': [[f'n{i}', f'n{i + 1}'] for i in range(17)],
                 'places': {'far': ['station', 'n17']}, 'devices': {'gate': {'nodes': ['n15']}}},
        'robots': {'r1': {'at': 'n0', 'horizon': 18}}, 'orders': [{'kind': 'go', 'drop': 'far'}]}))
    door, world, opened_at_y_m = run.fleet.doors.doors['gate'], run.fleet.world, []
    assert run.finish(until=lambda: door.opened and opened_at_y_m.append(world.y[0])).passed
    assert min(opened_at_y_m) > 1.5


def test_a_vehicle_that_restarts_far_before_a_doorway_is_granted_the_node_behind_it():
    """Its base then ends in the doorway, and a vehicle is never sent to stop there."""
    result = run_scenario(load_scenario({
        'duration_s': 50, 'step_s': 0.1, 'coordinators': 1,
        'site': {'nodes': {'a': [0, 0], 'door': [9, 0], 'b': [12, 0]},
                 'edges': [['a', 'door'], ['door', 'b']],
                 'places': {'dock': ['station', 'b']},
                 'devices': {'gate': {'nodes': ['door'], 'opens_s': 1}}},
        'robots': {'agv': {'at': 'a', 'vda5050': True}},
        'orders': [{'kind': 'go', 'drop': 'dock'}],
        'events': [{'at_s': 3.5, 'for_s': 15, 'kill': 'leader'},
                   {'at_s': 6.5, 'for_s': 3, 'kill': 'agv'}]}))
    assert result.passed, result.summary()
