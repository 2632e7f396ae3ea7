# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot before a door or conveyor: `swarm why` names it, and what it says of itself."""

import pytest
from robot_swarm_orch.site import load_site

from staged_fleet import Staged

pytestmark = pytest.mark.tier('commit')

HALL = load_site({
    'name': 'hall', 'nodes': {'p': [-3, 0], 'a': [0, 0], 'd1': [4, 0], 'b': [8, 0], 's': [11, 0]},
    'edges': [['p', 'a'], ['a', 'd1'], ['d1', 'b'], ['b', 's']],
    'places': {'park': ['parking', 'p'], 'desk': ['station', 's']},
    'devices': {'gate_3': {'nodes': 'd1', 'opens_s': 2.0}}})


def test_who_stands_before_a_door_hears_which_and_how_it_is():
    fleet = Staged(1, 1, HALL)
    door = fleet.doors.doors['gate_3']
    door.faults.sticks_until_s = 1e9
    fleet.until(fleet.leader)
    fleet.run(1.0)
    fleet.order('o1', '', 'desk')
    fleet.until(lambda: 'is waiting for the door gate_3 (moving, requested to open for'
                in fleet.why('r001'))
    door.faults.silent_until_s = 1e9
    fleet.until(lambda: 'the door gate_3 (offline for' in fleet.why('r001'))
    fleet.until(lambda: fleet.replicas[fleet.leader()].doors()[1])
    door.faults.sticks_until_s = door.faults.silent_until_s = 0.0
    fleet.until(lambda: fleet.world.x[0] > 10.0)
    assert fleet.judges.violations() == []


def test_who_stands_before_a_conveyor_hears_that_it_is_not_ready():
    fleet = Staged(1, 1, load_site({
        'name': 'hall', 'nodes': {'p': [-3, 0], 'a': [0, 0], 'b': [4, 0]},
        'edges': [['p', 'a'], ['a', 'b']],
        'places': {'park': ['parking', 'p'], 'shelf': ['storage', 'a'], 'pack': ['station', 'b']},
        'devices': {'belt_1': {'kind': 'conveyor', 'place': 'pack', 'opens_s': 1.0}}}))
    belt = fleet.doors.doors['belt_1']
    belt.faults.sticks_until_s = 1e9
    fleet.until(fleet.leader)
    fleet.run(1.0)
    fleet.order('o1', 'shelf', 'pack')
    fleet.until(lambda: 'is waiting until belt_1 is ready (not ready, requested for'
                in fleet.why('r001'))
    belt.faults.silent_until_s = 1e9
    fleet.until(lambda: 'until belt_1 is ready (offline for' in fleet.why('r001'))
    fleet.until(lambda: 'conveyor belt_1' in str(fleet.replicas[fleet.leader()].doors()[1]))
    belt.faults.sticks_until_s = belt.faults.silent_until_s = 0.0
    fleet.until(lambda: fleet.replicas[fleet.leader()].state.done == 1)


def test_who_waits_for_a_lift_or_rides_in_it_hears_which():
    fleet = Staged(1, 1, load_site({
        'name': 'house', 'nodes': {'p': [-3, 0], 'a': [0, 0], 'l0': [4, 0], 'l1': [4, 20],
                                   'b': [0, 20], 's': [-3, 20]},
        'edges': [['p', 'a'], ['a', 'l0'], ['l1', 'b'], ['b', 's']],
        'places': {'park': ['parking', 'p'], 'desk': ['station', 's']},
        'devices': {'lift_1': {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'}}}}))
    fleet.until(fleet.leader)
    fleet.run(1.0)
    lift = fleet.doors.lifts['lift_1']
    lift.faults.sticks_until_s = 1e9
    fleet.order('o1', '', 'desk')
    fleet.until(lambda: 'waiting for the lift lift_1 (moving, requested to open at ground for'
                in fleet.why('r001'))
    fleet.until(lambda: any('lift lift_1: moving' in trouble
                            for trouble in fleet.replicas[fleet.leader()].doors()[1]), 65.0)
    lift.faults.sticks_until_s = 0.0
    fleet.until(lambda: 'is in the lift lift_1 (moving, requested to open at upper for'
                in fleet.why('r001'))
    fleet.until(lambda: fleet.world.y[0] > 19.0 and fleet.world.x[0] < 0.0)
    assert fleet.judges.violations() == []
