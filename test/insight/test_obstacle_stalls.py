# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waiting for an obstacle calls for a person only if it lasts, and the call names the lane."""

from robot_swarm_orch.coordinator.stalls.monitor import FLOOR_S
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

ALERT_S = 70.0
NAMES = [f'n{index}' for index in range(7)]
SITE = {'name': 'corridor',
        'nodes': {**{name: [4 * index, 0] for index, name in enumerate(NAMES)},
                  'bay': [4, 3], 'side': [20, 3]},
        'edges': [*map(list, zip(NAMES, NAMES[1:])), ['n1', 'bay'], ['n5', 'side']],
        'places': {'P1': ['parking', 'n0'], 'P2': ['parking', 'bay'], 'A': ['parking', 'n6'],
                   'B': ['parking', 'side']}}


def fleet_before_an_obstacle(stays_s):
    scenario = load_scenario({
        'site': SITE, 'step_s': 0.1, 'lidar': True, 'coordinator': {'obstacle_alert_s': ALERT_S},
        'robots': {'r1': {'at': 'P1'}, 'r2': {'at': 'P2'}},
        'orders': [{'kind': 'go', 'drop': 'A', 'robot': 'r1'},
                   {'kind': 'go', 'drop': 'B', 'robot': 'r2'}]})
    fleet = Run(scenario).fleet
    fleet.world.obstacles = (Obstacle(14.0, 0.0, 0.6, 'box', 0.0, stays_s),)
    for item in scenario.script.orders:
        fleet.submit(item.order)
    return fleet


def first_stalls(fleet, until_s):
    while fleet.now_s < until_s and fleet.finished_orders < 2:
        fleet.serve_client()
        fleet.step()
        if fleet.leader() and (stalls := fleet.replicas[fleet.leader()].stalls()):
            return stalls
    return ()


def test_an_obstacle_that_goes_in_time_calls_nobody():
    fleet = fleet_before_an_obstacle(ALERT_S)
    assert not first_stalls(fleet, 150.0)
    assert fleet.finished_orders == 2


def test_an_obstacle_that_stays_is_reported_with_its_lane():
    fleet = fleet_before_an_obstacle(1e6)
    (stall,) = first_stalls(fleet, ALERT_S + FLOOR_S + 25.0)
    assert fleet.now_s > ALERT_S
    assert stall.cause == 'obstructed' and 'n3' in stall.culprit and 'n4' in stall.culprit
    assert stall.remedy == 'remove the obstacle'
