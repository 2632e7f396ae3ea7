# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A door opens for a robot that is near along its route, not for one that only passes near it."""

from robot_swarm_orch.sim.scenarios import load_scenario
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
