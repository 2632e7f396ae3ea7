# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lockstep is as quick as the fine step in virtual time, and the default of plain scenarios."""

from dataclasses import replace

import pytest
from robot_swarm_orch.sim.engine.checkers.statistics import RunDigest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run

SHUTTLE = {
    'site': {'nodes': {'a': [0, 0], 'b': [2, 0]}, 'edges': [['a', 'b']],
             'places': {'west': ['station', 'a'], 'east': ['station', 'b']}},
    'robots': {'r1': {'at': 'west'}}, 'world': {'pick_s': 0.5, 'drop_s': 0.5},
    'orders': [{'kind': 'move', 'pick': 'west', 'drop': 'east'}] * 3}


@pytest.mark.tier('commit')
def test_lockstep_adds_no_tick_to_a_round_trip():
    """These orders take over 20 round trips, so that would cost over 2 s."""
    fine, lockstep = (run_scenario(load_scenario({**SHUTTLE, 'step_s': step_s}))
                      for step_s in (0.01, 0.1))
    assert fine.passed and lockstep.passed
    assert lockstep.time_s < fine.time_s + 0.5


@pytest.mark.tier('commit')
def test_resting_robots_leave_out_ticks_but_no_report_and_delay_no_order(monkeypatch):
    scenario = load_scenario({**SHUTTLE, 'world': {'pick_s': 4.9, 'drop_s': 5.0}})
    sparing, full = Run(scenario), Run(scenario)
    time_s = sparing.finish().time_s
    monkeypatch.setattr(type(full.fleet), 'skips_ticks', False)
    assert time_s == pytest.approx(full.finish().time_s, abs=0.11)
    assert sparing.fleet.robots['r1'].reports >= full.fleet.robots['r1'].reports - 1
    assert sparing.fleet.agent_ticks < 0.8 * full.fleet.agent_ticks


@pytest.mark.tier('commit')
def test_longer_rests_delay_no_order_either():
    scenario = load_scenario({**SHUTTLE, 'world': {'pick_s': 4.9, 'drop_s': 5.0}})
    longer, usual = Run(scenario), Run(scenario)
    longer.fleet.options = replace(longer.fleet.options, rest_skips=4)
    result = longer.finish()
    assert result.passed and result.time_s == pytest.approx(usual.finish().time_s, abs=0.11)
    assert longer.fleet.agent_ticks < 0.9 * usual.fleet.agent_ticks


@pytest.mark.parametrize('keys, step_s', [
    ({}, 0.1), ({'events': [], 'coordinators': 1, 'lidar': True}, 0.1),
    ({'step_s': 0.01}, 0.01), ({'step_s': 0.05}, 0.05), ({'coordinators': 3}, 0.01),
    ({'events': [{'at_s': 1, 'kill': 'r1'}]}, 0.01), ({'network': {'loss_ratio': 0.1}}, 0.01),
    ({'people': [{'at': [1, 3]}]}, 0.01), ({'coordinator': {'traffic_period_s': 0.05}}, 0.01),
    ({'robot': {'actuation_delay_s': 0.02}}, 0.01), ({'robot': {'camera': True}}, 0.01),
    ({'expect': [{'state': 'done'}]}, 0.1), ({'expect': [{'state': 'done', 'by_s': 90}]}, 0.01),
    ({'robots': {'r1': {'at': 'west', 'vda5050': True}}}, 0.01)])
def test_the_default_step_is_fine_where_timing_matters(keys, step_s):
    assert load_scenario({**SHUTTLE, **keys}).script.options.step_s == step_s


@pytest.mark.tier('commit')
def test_robots_do_the_same_phase_by_phase_as_one_after_another():
    scenario = load_scenario({
        'site': {'warehouse': {'columns': 6, 'blocks': 1}}, 'robots': 3, 'duration_s': 15,
        'step_s': 0.1, 'network': {'loss_ratio': 0.2},
        'orders': [{'kind': 'go', 'drop': f'station_0{number}'} for number in (1, 2, 3)]})
    together, in_turn = Run(scenario), Run(scenario)
    for robot in in_turn.fleet.robots.values():
        robot.delays = lambda point: 0.0
    assert together.finish().driven_m == in_turn.finish().driven_m > 5.0
    assert together.fleet.judges[RunDigest].digest == in_turn.fleet.judges[RunDigest].digest
