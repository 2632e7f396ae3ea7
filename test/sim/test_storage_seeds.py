# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --storage`: its seeds really use racks and lanes, and find planted bugs."""

from lane_hall import FAST
import pytest
from ring_hall import hall, move
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.assignment.phases.match import Match
from robot_swarm_orch.edge.tick import publishing
from robot_swarm_orch.sim.verification.combination_trial import run_combination
from robot_swarm_orch.sim.verification.random_operator import trial
from robot_swarm_orch.sim.verification.seed_records import read_records
from robot_swarm_orch.site import Site

pytestmark = pytest.mark.tier('commit')

PLAIN_ROW = 7


def test_a_combination_moves_pallets_through_both_lanes_and_the_rack(tmp_path, capsys):
    command = ['verify', '--combinations', '--storage', '--seeds', '1', '--first-seed',
               str(PLAIN_ROW), '--workers', '1', '--results', str(tmp_path / 'results.jsonl'),
               '--failures', str(tmp_path)]
    assert main(command) == 0 and 'seeds with storage: 1' in capsys.readouterr().out
    counts = read_records(tmp_path / 'results.jsonl')[0].storage
    assert counts['lifo_pick'] + counts['fifo_pick'] == 3
    assert counts['lifo_drop'] + counts['fifo_drop'] == 2
    assert all(counts[key] for key in ('level', 'side', 'reach', 'by_load', 'loaded_speed'))
    assert main(command) == 0 and '1 of 1 seeds are already' in capsys.readouterr().out


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('owner, name, mutant, finding', [
    (publishing, 'with_position', lambda site, place, parameters: parameters, 'miss'),
    (Site, 'deep_lane_of', lambda *_: None, 'runs into')])
def test_a_combination_finds_a_fleet_that_ignores_heights_or_lanes(
        monkeypatch, owner, name, mutant, finding):
    monkeypatch.setattr(owner, name, mutant)
    assert finding in run_combination(PLAIN_ROW, storage=True).record.failure


def test_storage_is_rejected_in_other_modes(capsys):
    assert main(['verify', '--storage']) == 2 and '--operator' in capsys.readouterr().err


@pytest.mark.parametrize('is_broken', [False, True])
def test_the_random_operator_cleans_up_and_then_finds_a_stall(monkeypatch, is_broken):
    left = [{'at_s': 1, **event} for event in (
        {'pause': 'r1'}, {'stop': 'fleet'}, {'kill': 'r1'}, {'block': 'dock_1'},
        {'submit': move('possible', 'rack_a', 'dock_1')},
        {'submit': move('impossible', 'dock_1', 'dock_2', tools=['crane'])})]
    monkeypatch.setattr(trial, 'draw_setup', lambda *_: {
        'site': hall(), 'robots': {'r1': {'at': 'rack_a'}}, 'robot': FAST, 'step_s': 0.1,
        'duration_s': 3, 'check_log': True, 'events': left, 'world': {'charge_hours': 0.01},
        'expect': [{'battery_never_below': 0}]})
    monkeypatch.setattr(trial.RandomOperator, 'events', lambda _: [])
    if is_broken:
        monkeypatch.setattr(Match, 'propose', lambda *_: [])
    run = trial.record(1, checks_stalls=True)
    assert ('order DONE' in run.counts) != is_broken
    assert ['stall:' in one and ' possible (' in one and 'impossible' not in one
            for one in run.result.violations] == [True] * is_broken
