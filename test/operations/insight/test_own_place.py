# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Of the places that a rack has at one node, `swarm why` names the one that the order means."""

from robot_swarm_orch.operations.insight import top
from robot_swarm_orch.site import load_site
from staged_fleet import Staged

RACKS = load_site({
    'name': 'racks', 'nodes': {'home': [0, 0], 'mid': [2, 0], 'bay': [4, 0], 'out': [0, 2]},
    'edges': [['home', 'mid'], ['mid', 'bay'], ['home', 'out']],
    'places': {'park': ['parking', 'home'], 'dock': ['station', 'out'],
               'A-0': ['storage', 'bay', {'height_m': 0, 'side': 'left'}],
               'B-2': ['storage', 'bay', {'height_m': 3, 'side': 'right'}]}})


def test_a_robot_drives_to_and_stands_at_the_place_of_its_order():
    fleet = Staged(1, site=RACKS)
    (robot,) = fleet.robots
    fleet.until(fleet.leader)
    fleet.order('fetch', 'B-2', 'dock')
    fleet.until(lambda: 'is driving to' in fleet.why(robot))
    assert 'driving to B-2' in fleet.why(robot)
    fleet.until(lambda: 'picking' in fleet.why(robot))
    assert top.rows(fleet.picture())[0].place == 'B-2'
