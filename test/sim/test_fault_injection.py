# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of faults, their events in scenario files, and failed seeds as scenario files."""

from dataclasses import replace
from pathlib import Path
import shlex

import pytest
from ring_hall import hall
from robot_swarm_orch.cli import main
from robot_swarm_orch.edge.modes import lane
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.injection import catalog
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.profiles import draw_schedule, FaultOptions, PROFILES
from robot_swarm_orch.sim.verification.shrinking import shrink_failure
from robot_swarm_orch.sim.verification.warehouse_scenarios import generate_warehouse

SMALL = {'site': hall(), 'robots': 2, 'duration_s': 4, 'step_s': 0.1}
CLIENTS = {'actors': {'clients': {}}, 'faults': {'end_s': 3}, 'pallets': {'restocks': True}}


def test_every_fault_is_described():
    kinds = [*catalog.DRAWN.values(), *catalog.TARGETED.values()]
    assert len(kinds) > 50 and all(kind.description.endswith('.') for kind in kinds)


def test_an_injected_fault_hits_ends_and_is_listed():
    event = {'at_s': 1, 'inject': 'crash_robot', 'for_s': 1}
    run = Run(load_scenario({**SMALL, 'events': [event]}))
    run.advance(1.5)
    dead, = (name for name, robot in run.fleet.robots.items() if robot.agent is None)
    result = run.finish()
    assert result.passed and run.fleet.robots[dead].boots == 2
    assert [event.text for event in result.events] == [f'crash_robot: {dead} for 1.00 s']


def test_the_supervisor_restarts_no_coordinator_that_the_scenario_has_killed():
    run = Run(load_scenario({**SMALL, 'faults': {'end_s': 2},
                             'events': [{'at_s': 1, 'kill': 'c1'}]}))
    run.finish()
    assert not run.fleet.replicas


def test_a_fault_that_hits_nothing_is_named():
    result = run_scenario(load_scenario({**SMALL, 'events': [{'at_s': 1, 'inject': 'full_disk'}]}))
    assert 'nothing to hit:\n  1.0 s: full_disk' in result.summary()


def test_injected_faults_end_without_ending_those_with_a_target():
    run = Run(load_scenario({**SMALL, 'faults': {'end_s': 3}, 'events': [
        {'at_s': 1, 'inject': 'storm', 'for_s': 1}, {'at_s': 1.5, 'message_loss': 0.3},
        {'at_s': 1, 'inject': 'split', 'for_s': 9}, {'at_s': 1, 'disconnect': 'r001'}]}))
    run.finish()
    network = run.fleet.network
    assert network.options.loss_ratio == 0.3 and network.is_open('c1', 'r002')
    assert not network.is_open('c1', 'r001')


@pytest.mark.tier('commit')
@pytest.mark.parametrize('draw', range(4))
def test_a_site_without_aisles_can_be_changed_at_random(draw):
    result = run_scenario(load_scenario({
        **SMALL, 'site': Path(__file__).parents[2] / 'examples/tutorial_site.yaml',
        'events': [{'at_s': 2, 'inject': 'change_site', 'draw': draw}]}))
    assert result.passed, result.summary()


def test_a_run_with_clients_does_not_pass_before_the_fleet_has_recovered():
    result = run_scenario(load_scenario({
        **SMALL, **CLIENTS, 'actors': {'clients': {'from_s': 1, 'until_s': 2}},
        'expect': [{'battery_above': 0.1}]}))
    assert result.time_s == 4.0 and 'before the fleet had recovered' in result.violations[0]
    assert '0 of 8 orders done' in result.summary()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('runs', [0, 3])
def test_a_failure_between_two_orders_is_still_one_after_shrinking(runs, tmp_path):
    go = {'kind': 'go', 'robot': 'r1', 'drop': 'dock_1'}
    result = run_scenario(load_scenario({
        **SMALL, 'duration_s': 60, 'robots': {'r1': {'at': 'dock_1', 'battery': 0.9}},
        'world': {'drive_hours': 0.02}, 'orders': [go, {**go, 'at_s': 50}],
        'expect': [{'battery_never_below': 0.85}]}))
    (tmp_path / 'small.yaml').write_text(shrink_failure(result, runs).yaml)
    assert not result.passed and not run_scenario(load_scenario(tmp_path / 'small.yaml')).passed


def test_a_new_kind_of_fault_needs_only_its_function(monkeypatch):
    @drawn()
    def empty_battery(injector, fault, rng):
        """Empty a battery."""
        robot = injector.any_robot(rng)
        injector.fleet.world.battery[robot.index] = 0.0
        return robot.name
    monkeypatch.setitem(catalog.DRAWN, empty_battery.name, empty_battery)
    result = run_scenario(load_scenario({**SMALL, 'events': [{'inject': 'empty_battery'}]}))
    assert 'is never empty, but it has 0.0 %' in result.summary()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('kind', [name for name, kind in catalog.DRAWN.items()
                                  if not kind.needs_clients])
def test_each_fault_can_be_injected_into_any_scenario(kind):
    result = run_scenario(load_scenario({
        **SMALL, 'robots': {'r1': {}, 'r2': {'vda5050': True}}, 'lidar': True, 'disks': True,
        'events': [{'at_s': 1, 'inject': kind, 'for_s': 1}]}))
    assert result.passed, result.summary()


def test_observers_look_after_each_step_and_can_end_a_run():
    class AtTwoSeconds(Observer):
        awaits = 'two seconds had passed'

        def observe(self):
            self.is_over = run.fleet.now_s >= 2.0

        def findings(self):
            return ['too early']
    run, times_s = Run(load_scenario(SMALL)), []
    run.observers.append(AtTwoSeconds())
    run.every(0.5, lambda: times_s.append(run.fleet.now_s))
    result = run.finish()
    assert times_s == [0.5, 1.0, 1.5, 2.0] and result.violations == ('too early',)


@pytest.mark.parametrize('keys, advice', [
    ({'events': [{'inject': 'crash_leeder'}]}, "did you mean 'crash_leader'"),
    ({'events': [{'inject': 'crash_leader', 'size': 2}]}, 'has no size'),
    ({'events': [{'inject': 'hold_words', 'size': 2}]}, 'from 0 to 1'),
    ({'events': [{'inject': 'storm', 'draw': []}]}, 'a number or a text'),
    ({'events': [{'kill': 'r001', 'draw': 1}]}, 'are for `inject`'),
    ({'events': [{'inject': 'strand'}]}, 'needs random clients'),
    ({'actors': {'clients': {}}}, 'add `faults: {end_s: 30}`'),
    ({**CLIENTS, 'pallets': {}}, 'restocks: true'),
    ({**CLIENTS, 'orders': [{'kind': 'go', 'drop': 'dock_1'}]}, 'remove `orders`'),
    ({**CLIENTS, 'actors': {'clients': {}, 'workers': True}}, 'add this to the site'),
    ({'actors': {'clean_up_from_s': 1}}, 'check_log: true'),
    ({'events': [{'inject': 'kill'}]}, 'write `kill: TARGET`'),
    ({'events': [{'crash_leader': True}]}, 'write `inject: crash_leader`'),
    ({'events': [{'at_s': 3, 'inject': 'storm'}], 'faults': {'end_s': 2}}, 'raise end_s'),
    ({**CLIENTS, 'actors': {'clients': {'from_s': 5, 'until_s': 1}}}, 'is after until_s'),
    ({'faults': {'delay_s': [500, 900]}}, 'must not exceed 60'),
    ({'faults': {'loss_ratio': 0.5}}, 'must be [least, most]'),
    ({'faults': {'loss_ratio': [0.5, 0.1]}}, 'minimum and maximum'),
    ({'checks': 'livenes'}, "did you mean 'liveness'")])
def test_a_mistake_is_explained(keys, advice):
    with pytest.raises(ConfigError) as caught:
        load_scenario({**SMALL, **keys})
    assert advice in str(caught.value)


@pytest.mark.parametrize('profile', ['', *PROFILES])
def test_the_file_of_a_seed_holds_its_whole_scenario(profile, tmp_path):
    options = FaultOptions(profile=profile, loss_ratio=(0.1, 0.2))
    scenario = load_scenario(generate_warehouse(9, 4, draw_schedule(9, options), options))
    (tmp_path / 'seed.yaml').write_text(scenario.to_yaml())
    saved = load_scenario(tmp_path / 'seed.yaml')
    assert saved.script == scenario.script and saved.site.hash == scenario.site.hash
    assert saved.script.fault_ranges.loss_ratio == (0.1, 0.2)


@pytest.mark.tier('commit')
def test_a_failed_seed_of_plain_verify_shrinks_to_a_file_that_replays_it(
        monkeypatch, tmp_path, capsys):
    clamp = lane.clamp
    monkeypatch.setattr(lane, 'clamp', lambda wanted, safety: replace(
        motion := clamp(wanted, safety), speed_mps=1.05 * motion.speed_mps))
    assert main(['verify', '--seeds', '1', '--robots', '2', '--profile', 'partitions',
                 '--failures', str(tmp_path / 'my seeds')]) == 1
    output = capsys.readouterr().out
    assert '0 of ' in output and 'seeds with: ' in output and 'not exercised' in output
    assert main(shlex.split(output.split('replay: swarm ')[1].splitlines()[0])) == 1
    assert 'was requested' in capsys.readouterr().out
