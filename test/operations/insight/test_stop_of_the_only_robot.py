# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""With one robot, its own stop also stops all robots, but the fleet's release does not end it."""

import pytest
from robot_swarm_orch.operations.insight.why import explain_fleet
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


@pytest.mark.parametrize('stopped, command', [('r1', '`swarm estop --release --robot r1 --site'),
                                              ('fleet', '`swarm estop --release --site')])
def test_each_answer_names_the_release_that_ends_the_stop(stopped, command):
    run = Run(load_scenario({
        'site': {'name': 'row', 'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
                 'places': {'park': ['parking', 'a'], 'dock': ['station', 'b']}},
        'step_s': 0.1, 'coordinators': 1, 'robots': {'r1': {'at': 'a'}},
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'dock', 'at_s': 4}],
        'events': [{'at_s': 2, 'stop': stopped}]}))
    run.advance(8)
    fleet = run.fleet
    for answer in fleet.why('r1'), fleet.why('o'), explain_fleet(fleet.picture()).text:
        assert command in answer
