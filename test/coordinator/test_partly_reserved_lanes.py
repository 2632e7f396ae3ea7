# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Allocation for a robot whose reservation ends with a conflict node, where nobody stands."""

from dataclasses import replace

from robot_swarm_orch.coordinator.assignment.parking import aside
from robot_swarm_orch.coordinator.words import waits
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


def test_a_robot_that_holds_a_crossing_is_still_at_its_node(monkeypatch):
    run = Run(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [6, 6], 'c': [0, 6], 'd': [6, 0]},
                 'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']]},
        'robots': {'r1': {'at': 'a'}}, 'duration_s': 3}))
    run.finish(full=True)
    site, leader = run.fleet.site, run.fleet.replicas['c1']._leader
    view, start = leader.availability, site.node_named('a')
    crossing, = range(site.real_count, site.node_count)
    refuge = aside(view, 'r1')
    report = replace(view.report('r1'), held=(start, crossing), carrying=True)
    monkeypatch.setattr(leader.reports, 'report_of', lambda number: report)
    assert waits(leader, view.now_s) == [('r1', start, 'load', '', 0.0)]
    assert aside(view, 'r1') == refuge
    assert view.node('r1') == leader.dispatch.fleet.rules.candidate('r1').node == start
    assert view.to_node_s('r1') < 0.1
