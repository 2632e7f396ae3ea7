# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --combinations`, and the example that combines the features."""

from dataclasses import replace
from itertools import combinations
from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.sim.checkers.workflow_checks import PlaceGroupChecker
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.checkers.feature_use import PAIRS
from robot_swarm_orch.sim.sites.combinations import (
    FEATURES, features_of, generate_combination, ROWS)
from robot_swarm_orch.sim.verification import combination_trial, generated_verify
from robot_swarm_orch.sim.verification.combination_trial import (
    coverage_table, refusal_of, run_combination)
from robot_swarm_orch.sim.verification.generated_trial import run_generated, SeedOutcome
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.types import OrderState, OrderStatus
import yaml

PLANT = Path(__file__).resolve().parents[2] / 'examples' / 'two_floor_plant'
RECORD = SeedRecord(1, 'tree', (), 3, 3, True, False, '', 1.0, None, False, 0.0, 1.0, 0.0, 0.0)


@pytest.mark.parametrize('array', range(3))
def test_seven_seeds_are_a_covering_array(array):
    rows = [features_of(array * ROWS + row + 1) for row in range(ROWS)]
    for one, other in combinations(set(FEATURES) - set(('relays', 'lidars')[array:]), 2):
        values = [(one in row, other in row) for row in rows]
        assert len(set(values)) == 4 and values.count((True, True)) >= 2


@pytest.mark.tier('commit')
@pytest.mark.tier('rotation', but='1')
@pytest.mark.parametrize('seed', range(1, ROWS))
def test_a_row_passes_under_faults_and_uses_its_features(seed):
    outcome = run_combination(seed)
    assert not outcome.record.failure, outcome.explanation
    assert {name for pair in outcome.record.covered for name in PAIRS[pair]} == set(
        features_of(seed))


@pytest.mark.tier('commit')
def test_a_feature_that_no_robot_uses_is_not_covered():
    row = generate_combination(1, ('polygon', 'door', 'docking', 'groups', 'confirmations',
                                   'alarm', 'area_alarm'))
    order = {'order_id': 'o', 'at_s': 5, 'kind': 'go', 'robot': 'small1', 'drop': 'charger_1'}
    alarms = [{'at_s': 2, 'for_s': 2, 'alarm': alarm}
              for alarm in ('drill', {'text': 'smoke', 'area': 'east'})]
    idle = replace(row, scenario={**row.scenario, 'orders': [order], 'events': alarms,
                                  'robots': {'small1': {'at': 'charger_1'}}, 'pallets': {}})
    record = run_generated(idle, checks='features').record
    assert (record.failure, record.covered) == ('', [])


@pytest.mark.tier('commit')
def test_the_table_counts_passed_seeds_and_gives_the_reason_of_a_refusal():
    used = replace(RECORD, features=('lift', 'door'), covered=['lift + door'])
    unused = replace(RECORD, features=('vda5050', 'free_zone', 'groups'), covered=[])
    lines = coverage_table([used, used, replace(used, failure='stall'), unused])
    assert [line.split() for line in lines[5:7]] == [
        ['4', 'door', '0', '0', '2'], ['5', 'free_zone', '0', 'R', '0', '0']]
    assert any(line.startswith('refused: vda5050 + free_zone: ') and 'free zone' in line
               for line in lines)
    assert 'drawn, but not covered: vda5050 + groups' in lines
    assert lines[-1] == '1 of 91 pairs covered, each in at least 2 seeds; 1 refused'


@pytest.mark.tier('commit')
def test_the_last_line_names_a_pair_that_was_drawn_and_did_not_meet(monkeypatch, capsys):
    record = replace(RECORD, features=('door', 'docking', 'groups'),
                     covered=['door + docking', 'docking + groups'])
    monkeypatch.setattr(generated_verify, 'shared_out', lambda *_: [SeedOutcome(record)])
    assert main(['verify', '--combinations', '--seeds', '1']) == 0
    assert capsys.readouterr().out.endswith(
        'all passed; INCOMPLETE: 1 drawn pair did not meet, so run more seeds: door + groups\n')


@pytest.mark.tier('rotation')
def test_the_product_refuses_only_vehicles_in_free_zones_or_with_lidars():
    assert [name for name, pair in PAIRS.items() if refusal_of(pair)] == [
        'vda5050 + free_zone', 'vda5050 + lidars']


def test_a_refused_row_fails_with_the_message_and_its_result_is_kept(
        monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(combination_trial, 'generate_combination', lambda seed, *_, **__: (
        generate_combination(seed, ('vda5050', 'free_zone'), keeps_out=False)))
    command = ['verify', '--combinations', '--seeds', '1', '--first-seed', str(ROWS),
               '--workers', '1', '--results', str(tmp_path / 'results.jsonl')]
    assert main(command) == 1 and 'free zone' in capsys.readouterr().out.split('REFUSED')[1]
    assert main(command) == 1 and '1 of 1 seeds are already' in capsys.readouterr().out


@pytest.mark.parametrize(('reason', 'findings'), [
    ('the order names this robot', 0), ('waits for confirmation 1 at x', 1)])
def test_a_place_is_free_once_it_is_given_up_but_not_during_a_wait(reason, findings):
    checker = PlaceGroupChecker()
    for seq, (name, state, text) in enumerate((
            ('a', OrderState.ASSIGNED, 'the order names this robot'),
            ('a', OrderState.CARRYING, 'drop at x'), ('a', OrderState.CARRYING, reason),
            ('b', OrderState.CARRYING, 'drop at x'))):
        checker.feed(OrderStatus(name, name, 1, seq, state, f'robot_{name}', text))
    assert len(checker.violations) == findings


def test_options_that_do_not_apply_are_rejected(capsys):
    assert main(['verify', '--combinations', '--sites', 'tree']) == 2
    assert 'remove the family' in capsys.readouterr().err


def test_the_plant_loads_for_a_whole_shift():
    scenario = load_scenario(PLANT / 'shift.yaml')
    assert scenario.duration_s == 8 * 3600 and scenario.script.orders[-1].at_s > 7.75 * 3600


@pytest.mark.tier('rotation')
def test_the_plant_works_through_a_site_change_an_alarm_and_a_dead_robot(monkeypatch):
    monkeypatch.chdir(PLANT)
    shift = yaml.safe_load(Path('shift.yaml').read_text())
    result = run_scenario(load_scenario({**shift, 'duration_s': 1300, 'events': [
        event for event in shift['events'] if event['at_s'] < 1300]}))
    assert result.passed and not result.events_skipped, result.summary()
    assert not any(event.rejection for event in result.events), result.summary()
    assert {order.robot for order in result.orders} == {robot.name for robot in result.robots}
