# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of faults, their events in scenario files, and failed seeds as scenario files."""

from dataclasses import replace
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
