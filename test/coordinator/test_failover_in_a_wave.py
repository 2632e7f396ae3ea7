# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Plans live in the leader's memory, so a new leader makes its own while the robots drive on."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Reason

SITE = {'name': 'hall', 'warehouse': {'columns': 4, 'blocks': 1}}


@pytest.mark.tier('commit')
@pytest.mark.tier('rotation', but='^20$')
@pytest.mark.parametrize('at_s', [20, 45, 70])
def test_a_failover_in_a_wave_loses_no_order_and_stops_no_robot(at_s):
    site = load_site(SITE)
    run = Run(load_scenario({
        'site': SITE, 'robots': 4, 'coordinators': 3, 'step_s': 0.01, 'seed': at_s,
        'duration_s': 600, 'events': [{'at_s': at_s, 'kill': 'leader'}], 'orders': [
            {'order_id': f'o{number}', 'kind': 'move', 'pick': pick,
             'drop': site.stations[number % len(site.stations)]}
            for number, pick in enumerate(site.storage[:10])]}))
    run.advance(at_s - 1.0)
    fleet, reasons = run.fleet, set()
    leader = fleet.leader()
    assert fleet.replicas[leader].state.waiting
    for _ in range(500):
        run.advance(0.01)
        reasons.update(robot.report.safety for robot in fleet.robots.values())
    assert fleet.leader() not in (leader, None) and Reason.LEASE not in reasons
    result = run.finish()
    assert result.passed, result.summary()
    assert [order.state for order in result.orders] == ['DONE'] * 10
