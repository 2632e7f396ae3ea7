# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --sites --breakdowns`: what it draws, a sample of seeds, and its report."""

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.sites.breakdowns import generate_breakdowns
from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.sim.verification import breakdown_trial

# The checker knows nothing of pauses, so it sees a fleet that neglects a possible order.
NEGLECTED = {
    'site': {'nodes': {'a': [0, 0], 'b': [2, 0]}, 'edges': [['a', 'b']],
             'places': {'west': ['station', 'a'], 'east': ['station', 'b']}},
    'robots': {'r1': {'at': 'west'}}, 'robot': {'battery_drive_h': 0.05}, 'step_s': 0.1,
    'coordinator': {'drop_wait_s': 1.0}, 'events': [{'pause': 'r1'}],
    'orders': [{'order_id': 'o1', 'kind': 'go', 'drop': 'east', 'at_s': 2}]}


@pytest.mark.tier('commit')
def test_every_seed_has_a_mixed_fleet_of_which_a_part_dies_for_good():
    for seed in range(1, 17):
        scenario = load_scenario(generate_breakdowns(seed).scenario)
        site, script = scenario.site, scenario.script
        speeds = {robot.name: robot.config.speed_mps for robot in script.robots}
        assert len(set(speeds.values())) == len(set(map(site.footprint_of, speeds))) == 2
        assert site.place_groups and site.assigned
        deaths = [event for event in script.events if event.target in speeds]
        assert 0 < len(deaths) < len(speeds) and all(one.until_s is None for one in deaths)
    assert generate_breakdowns(1) == generate_breakdowns(1)


@pytest.mark.tier('commit')
@pytest.mark.tier('rotation', but='^(1|2|868242356)]')
@pytest.mark.parametrize('seed', [  # each family, the seeds that found faults, and further ones
    *range(1, 9), 120, 131, 186, 551, 608, 996, 22200013, 262399671, 868242356,
    *(pytest.param(seed, marks=pytest.mark.tier('rotation')) for seed in range(9, 25))])
def test_the_fleet_works_around_breakdowns(seed):
    outcome = breakdown_trial.run_breakdown_seed(seed)
    assert not outcome.record.failure, f'{outcome.record.failure}\n{outcome.explanation}'
    assert outcome.record.counts['deaths']


@pytest.mark.tier('commit')
def test_a_failed_seed_is_reported_saved_and_not_run_again(monkeypatch, tmp_path, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(breakdown_trial, 'generate_breakdowns',
                        lambda seed, family: Generated(seed, family, (), False, NEGLECTED))
    command = ['verify', '--sites', 'tree', '--breakdowns', '--seeds', '1', '--results', 'all']
    assert main(command) == 1
    out = capsys.readouterr().out
    assert 'order_stalled: o1' in out and 'lanes: west-east' in out
    assert 'pause r1' in (tmp_path / 'failed_seeds/breakdowns_tree_1.txt').read_text()
    saved = load_scenario(tmp_path / 'failed_seeds/breakdowns_tree_1.yaml')
    assert 'order_stalled: o1' in run_scenario(saved).violations[0]
    assert main(command) == 1
    out = capsys.readouterr().out
    assert 'already in all' in out and '1 orders not done, possible' in out


@pytest.mark.parametrize('arguments, advice', [
    ([], 'add --sites'), (['--sites', '--full-solo'], 'remove --full-solo')])
def test_options_that_do_not_fit_are_rejected(arguments, advice, capsys):
    assert main(['verify', '--breakdowns', *arguments]) != 0
    assert advice in capsys.readouterr().err
