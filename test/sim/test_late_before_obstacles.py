# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that brakes for an obstacle does not reach it, however late its process runs."""

from math import inf

import pytest
from robot_swarm_orch.sim.process_delays import TickPoint
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site.vehicles.footprints import rectangle

SITE = {'name': 'aisle', 'nodes': {'a': [0, 0], 'b': [20, 0]}, 'edges': [['a', 'b']],
        'places': {'start': ['parking', 'a'], 'goal': ['station', 'b']}}
PERSON_M, PERSON_RADIUS_M = 6.0, 0.3
HANGS = [(TickPoint.READ, 5.0)]
PUBLISHES_LATE_AND_HANGS = [(TickPoint.DECIDED, 0.08), *HANGS]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('from_gap_m', [1.7, 1.3])
@pytest.mark.parametrize('delays', [HANGS, PUBLISHES_LATE_AND_HANGS], ids=['hangs', 'late'])
@pytest.mark.parametrize('is_polygon', [False, True])
def test_the_watchdog_stops_the_base_short_of_a_person(is_polygon, delays, from_gap_m):
    types = {'robots': {'cart': {'names': 'r*', 'footprint': rectangle(1.2, 0.8)}}}
    scenario = load_scenario({
        'site': {**SITE, **types} if is_polygon else SITE, 'lidar': True,
        'robots': {'r1': {'at': 'start'}}, 'orders': [{'kind': 'go', 'drop': 'goal'}],
        'people': [{'at': [PERSON_M, 0], 'radius_m': PERSON_RADIUS_M}]})
    fleet, pending, least_m = Run(scenario).fleet, list(delays), inf
    robot = fleet.robots['r1']

    def delay_s(point):
        is_due = pending and pending[0][0] == point and least_m < from_gap_m
        return pending.pop(0)[1] if is_due else 0.0
    robot.delays = delay_s
    fleet.submit(scenario.script.orders[0].order)
    while fleet.now_s < 20.0 and (pending or fleet.world.v[0] > 0.0):
        fleet.serve_client()
        fleet.step()
        least_m = PERSON_M - PERSON_RADIUS_M - fleet.world.x[0] - (0.6 if is_polygon else 0.75)
    assert not pending and 0.0 < least_m < 0.5
