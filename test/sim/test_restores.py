# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify` restores older backups, and finds an order that takes effect twice."""

import pytest
from robot_swarm_orch.coordinator.state.id_retention import IdRetention
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.sim.verification.profiles import FaultOptions
from robot_swarm_orch.sim.verification.trial import run_trial, Trial

pytestmark = pytest.mark.tier('commit')

WITH_JOURNALS, WITHOUT_JOURNALS = 7012, 7002  # seeds


def outcome_of(seed):
    return run_trial(Trial(seed, 4, faults=FaultOptions(profile='restores'), shrink_runs=0))


@pytest.mark.parametrize('seed', [WITH_JOURNALS, WITHOUT_JOURNALS])
def test_no_resent_order_takes_effect_twice(seed):
    outcome = outcome_of(seed)
    assert outcome.resent_executed and not outcome.violations


@pytest.mark.parametrize('seed, owner, function, result', [
    (WITH_JOURNALS, TaskRunner, 'history_page', None),
    (WITHOUT_JOURNALS, IdRetention, '_why_lost', '')], ids=['journals', 'dates'])
def test_without_either_defense_the_checker_finds_one_that_does(
        seed, owner, function, result, monkeypatch):
    monkeypatch.setattr(owner, function, lambda *_: result)
    assert any('takes effect twice' in text for text in outcome_of(seed).violations)
