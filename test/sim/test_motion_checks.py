# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checker for motion without progress, and the known failures that it finds."""

from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.sim.checkers.motion_checks import (
    known_failure_in, KNOWN_FAILURES, MotionChecker)
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.sim.verification import generated_trial

FOLDER = Path(__file__).with_name('known_failures')
LOW = 0.3


def findings(samples, has_known_causes=True):
    """Return what the checker says about one robot, given (has_advanced, node, charge)."""
    checker = MotionChecker(['r1'], LOW, has_known_causes)
    before = 0.0
    for time_s, (has_advanced, node, charge) in enumerate(samples):
        checker.feed(time_s, has_advanced, [node], [charge], [time_s and charge > before])
        before = charge
    return checker.violations


def test_a_robot_that_drives_back_and_forth_is_found():
    finding, = findings((False, node, 0.9) for node in 'ab' * 11)
    assert 'shuttling: r1 has come to a 11 times' in finding and not known_failure_in(finding)


@pytest.mark.parametrize('samples', [
    [(False, node, 0.9) for node in 'ab' * 10],
    [(False, 'a', 0.9)] * 100,
    [(step % 20 == 0, node, 0.9) for step, node in enumerate('ab' * 100)],
    [(False, node, 0.1 + 0.01 * step) for step, node in enumerate('ab' * 40)]],
    ids=['a few trips', 'standing', 'orders advance', 'it charges'])
def test_other_motion_is_no_finding(samples):
    assert not findings(samples)


@pytest.mark.parametrize('charges, is_found', [
    ((0.12, 0.121, 0.1, 0.06), True), ((0.12, 0.121, 0.07, 0.08), False),
    ((0.25, 0.2, 0.1, 0.05), False), ((0.2, 0.25, 0.6, 0.1), False)],
    ids=['drained', 'back in time', 'never on a charger', 'charged first'])
def test_a_battery_may_not_lose_half_of_what_it_had_on_a_charger(charges, is_found):
    found = findings((True, 'a', charge) for charge in charges)
    assert list(map(known_failure_in, found)) == ['drained_beside_charger'] * is_found


def test_on_a_site_without_their_causes_the_same_symptoms_are_new_failures():
    samples = [(False, node, charge) for node, charge in zip('ab' * 11, [0.1, 0.2] + [0.05] * 20)]
    assert sorted(map(known_failure_in, findings(samples))) == sorted(KNOWN_FAILURES)
    assert list(map(known_failure_in, findings(samples, has_known_causes=False))) == ['', '']


@pytest.mark.tier('commit')
@pytest.mark.parametrize('name', KNOWN_FAILURES)
def test_a_known_failure_is_found_in_its_scenario(name):
    """Once it is fixed, delete its name here, in the checker and in docs/limitations.md."""
    result = run_scenario(load_scenario(FOLDER / f'{name}.yaml'), full=True)
    assert name in map(known_failure_in, result.violations)
    assert f'`{name}`' in (FOLDER.parents[2] / 'docs/limitations.md').read_text('utf-8')


@pytest.mark.tier('commit')
def test_verify_names_a_known_failure_and_saves_it_but_does_not_fail(
        monkeypatch, tmp_path, capsys):
    scenario = load_scenario(FOLDER / 'low_robot_shuttles.yaml').to_dict()
    monkeypatch.setattr(generated_trial, 'generate',
                        lambda seed, family: Generated(seed, family, (), False, scenario))
    assert main(['verify', '--sites', 'tree', '--seeds', '1', '--failures', str(tmp_path)]) == 0
    output = capsys.readouterr().out
    assert 'known failure low_robot_shuttles in seeds [1]' in output and 'no new failure' in output
    assert (tmp_path / 'tree_1.yaml').exists()
