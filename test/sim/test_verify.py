# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify`: schedules from seeds, exact replay, a few seeds of each kind, and its report."""

from dataclasses import replace
from importlib.util import find_spec
import io
import json
import os
from pathlib import Path
import subprocess
import sys

import pytest
from robot_swarm_orch.coordinator.order_group_commands import OF_GROUPS
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.actors.faulty_plugins import FaultyPlugins
from robot_swarm_orch.sim.actors.recovery_limits import Bounds
from robot_swarm_orch.sim.checkers.feature_counts import FEATURES
from robot_swarm_orch.sim.injection.console import COMMANDS, name_of
from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.sites.restores import RESTORE
from robot_swarm_orch.sim.verification.profiles import (
    ASKED_FOR, draw_schedule, FaultOptions, KINDS, PROFILES, Schedule)
from robot_swarm_orch.sim.verification.random_operator.setups import draw_setup
from robot_swarm_orch.sim.verification.random_operator.surroundings import with_surroundings
from robot_swarm_orch.sim.verification.trial import Outcome, run_trial, start_trial, Trial
from robot_swarm_orch.sim.verification.verify import (
    failure_text, read_faults, replay_command, run_verify, shared_out, summary_text, VerifyOptions)

QUICK = FaultOptions(start_s=3.0, phase_s=(12.0, 14.0))
# 10 and 13 pause a series, and the others have workers. The first few suffice, unless the timing
# of the fleet has changed.
ALL_COMMANDS_SEEDS = (134, 10, 114, 164, 13, 74, 374, 384, *range(4, 70, 10))
_REPLAY = """
import json, sys
from robot_swarm_orch.sim.verification.profiles import FaultOptions
from robot_swarm_orch.sim.verification.trial import run_trial, Trial
out = run_trial(Trial(int(sys.argv[1]), 4, FaultOptions(phase_s=(8.0, 9.0))))
print(json.dumps([out.digest, out.log, out.violations]))
"""


@pytest.mark.tier('rotation', but='mixed')
@pytest.mark.tier('commit')
@pytest.mark.parametrize(('seed', 'profile'), [
    (3, 'mixed'), (5, 'elections'), (7, 'late_words'), (11, 'disks')])
def test_a_seed_of_each_kind_passes(seed, profile):
    outcome = run_trial(Trial(seed, 6, replace(QUICK, profile=profile)))
    assert outcome.violations == [], failure_text(outcome, VerifyOptions(robots=6), 'test')
    assert outcome.faults >= 3 and outcome.orders_done + outcome.orders_cancelled >= 5


@pytest.mark.tier('commit')
@pytest.mark.parametrize('runs', [1, pytest.param(2, marks=pytest.mark.tier('rotation'))])
def test_a_seed_with_plugins_passes_and_replays_exactly(runs):
    first, *others = (run_trial(Trial(19, 4, QUICK)) for _ in range(runs))
    assert first.violations == [] and all(other.digest == first.digest for other in others)
    assert first.plugin_faults and first.features['plugin_starts']


def test_a_plugin_failure_that_is_not_reported_is_a_violation():
    plugins = FaultyPlugins(1)
    plugins.faults = 2
    assert not plugins.violations(2) and 'but 1 failures' in plugins.violations(1)[0]


@pytest.mark.tier('rotation')
def test_the_seeds_exercise_every_dispatch_feature():
    missing = set(FEATURES)
    for seed in (19, 44, 49, 4, 9, 14, 29):
        missing -= {name for name, count in run_trial(Trial(seed)).features.items() if count}
        if not missing:
            break
    assert not missing


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', range(1, 41))
def test_forty_seeds_pass_with_all_faults(seed):
    outcome = run_trial(Trial(seed))
    assert outcome.violations == [], failure_text(outcome, VerifyOptions(), 'test')


@pytest.mark.tier('commit')
def test_one_seed_replays_exactly_in_another_process():
    """Two interpreters with different hash seeds, so that no order of a set can matter."""
    def replay(hash_seed):
        return subprocess.Popen(
            [sys.executable, '-c', _REPLAY, '21'], stdout=subprocess.PIPE, text=True,
            env={**os.environ, 'PYTHONHASHSEED': hash_seed})
    runs = [replay('1'), replay('2')]
    digests = [json.loads(run.communicate(timeout=120)[0]) for run in runs]
    assert digests[0] == digests[1]
    assert digests[0][1]


def test_seeds_in_one_process_share_no_route_tables():
    """Otherwise a seed that fails after others might pass when it is replayed alone."""
    (first, _), (second, _) = start_trial(Trial(1, 2)), start_trial(Trial(1, 2))
    assert first.fleet.planner is not second.fleet.planner


def test_schedules_come_from_the_seed_alone():
    schedules = [draw_schedule(seed) for seed in range(1, 201)]
    assert schedules == [draw_schedule(seed) for seed in range(1, 201)]
    assert len({str(schedule) for schedule in schedules}) == 200
    assert {schedule.profile for schedule in schedules} == PROFILES.keys() - ASKED_FOR
    drawn = {fault.kind for schedule in schedules for fault in schedule.faults}
    of_the_operator = draw_setup(1, False, lambda setup: with_surroundings(
        setup, [RESTORE], Path()))['events']
    assert drawn | {event['inject'] for event in of_the_operator} == set(KINDS)


def test_faults_keep_to_their_options():
    options = FaultOptions(profile='late_words', frozen_s=(1.0, 2.0), keep_ratio=1.0)
    for seed in range(30):
        schedule = draw_schedule(seed, options)
        assert all(fault.at_s < schedule.heal_s <= options.start_s + options.phase_s[1]
                   for fault in schedule.faults)
        assert all(1.0 <= fault.lasts_s <= 2.0 for fault in schedule.faults
                   if fault.kind.startswith('freeze'))


def test_every_kind_of_fault_is_in_a_profile():
    assert {*sum(PROFILES.values(), ()), 'vehicle_quirks'} == set(KINDS)


@pytest.mark.tier('commit')
def test_every_operator_command_is_exercised(monkeypatch):
    """A new command fails here until a routine of `simulated_operator.py` sends it."""
    kinds = ('change_site', 'replace', 'alarm', 'load_by_hand', 'manual', 'block', 'occupy',
             'pause', 'drain', 'drain', 'wrong_clocks', 'delay_coordinator', 'delay_robots',
             'jump_coordinator_time', 'restart_from_snapshot', 'strand', 'clear', 'clear')
    faults = tuple(Fault(2.0 + number, kind, 1.0, 0.1 * number, 0.3)
                   for number, kind in enumerate(kinds))
    monkeypatch.setattr('robot_swarm_orch.sim.verification.trial.draw_schedule',
                        lambda seed, options: Schedule('recovery', faults, 25.0))
    missing, hit = set(COMMANDS), set()
    for seed in ALL_COMMANDS_SEEDS:
        run, _ = start_trial(Trial(seed, 5))
        operator = run.cast.operator
        run.advance(120.0, until=lambda: run.injector.healed and not operator.unfinished)
        assert not run.fleet.judges.violations() and not operator.unfinished, seed
        missing -= {*run.injector.console.accepted, *(
            name_of(act) for act, _, answer in run.cast.clients.acts if answer and answer[0])}
        hit |= run.injector.counts.keys()
        if not missing and hit == set(kinds):
            break
    assert not missing and hit == set(kinds)


def test_the_commands_are_those_that_a_coordinator_takes():
    assert {'Clearance', 'Enrolment', 'Settlement', 'Stranding', 'Takeover', 'GroupAct.ADD',
            'Together', *(command.__name__ for command in OF_GROUPS)} <= set(COMMANDS)


def test_the_summary_counts_each_fault_and_command():
    outcome = Outcome(1, 'recovery', bounds=Bounds(1.0, 1.0, 1.0), fault_counts={'strand': 2},
                      accepted={'Clearance': 1}, rejected={'Clearance': 3})
    text = summary_text([outcome, outcome], VerifyOptions(), 1.0)
    assert all(part in text for part in ('strand 4', 'alarm 0', 'Clearance 2/6', 'Pause 0/0'))


@pytest.fixture(scope='module')
def faultless():
    return run_trial(Trial(1, 4, FaultOptions(profile='none', phase_s=(8.0, 9.0))))


@pytest.mark.tier('commit')
def test_without_faults_nothing_is_hit_and_everything_ends(faultless):
    assert faultless.violations == [] and faultless.faults == 0 and faultless.leader_changes == 0


def test_a_failure_says_how_to_replay_it():
    outcome = Outcome(17, 'mixed', violations=['1.00 s: two of a thing'], log=['0.5 s  boom'])
    text = failure_text(outcome, VerifyOptions(robots=7, profile='mixed'), 'v1.2')
    for part in ('seed 17 FAILED', 'v1.2', 'two of a thing', 'boom',
                 'swarm verify --seeds 1 --first-seed 17 --robots 7 --profile mixed'):
        assert part in text
    assert '--faults my.yaml' in replay_command(1, VerifyOptions(faults_file='my.yaml'))


@pytest.mark.tier('commit')
def test_a_failing_seed_makes_the_exit_status_1(monkeypatch, faultless, tmp_path):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr('robot_swarm_orch.sim.verification.verify.run_trial',
                        lambda trial: replace(faultless, violations=['a thing']))
    out = io.StringIO()
    assert run_verify(VerifyOptions(1, profile='none', workers=1), out) == 1
    assert 'FAILED' in out.getvalue() and 'median' in out.getvalue()


def test_options_of_faults_come_from_a_file(tmp_path):
    path = tmp_path / 'faults.yaml'
    path.write_text('phase_s: [5.0, 6.0]\ndrift_ratio: 0.01\n')
    faults = read_faults(str(path), 'robots')
    assert (faults.phase_s, faults.drift_ratio, faults.profile) == ((5.0, 6.0), 0.01, 'robots')
    path.write_text('phase: 3\n')
    with pytest.raises(ConfigError, match="'phase'.*valid options: .*phase_s"):
        read_faults(str(path), '')
    path.write_text('phase_s: 3\n')
    with pytest.raises(ConfigError, match='two numbers'):
        read_faults(str(path), '')


@pytest.mark.parametrize('wrong', [
    {'gap_s': (3.0, 1.0)}, {'loss_ratio': (0.0, 1.0)}, {'profile': 'chaos'},
    {'drift_ratio': 0.5}, {'gap_s': (0.0, 1.0)}])
def test_impossible_faults_are_refused(wrong):
    with pytest.raises(ConfigError):
        FaultOptions(**wrong)


@pytest.mark.tier('commit')
@pytest.mark.skipif(not find_spec('ray'), reason='Ray is not installed: ./swarm setup ray')
def test_workers_for_whom_a_ray_cluster_has_no_core_keep_nobody_waiting():
    workers = 2 * os.cpu_count()
    jobs = range(-workers - 2, 0)
    assert list(shared_out(abs, jobs, workers, 'local')) == [-job for job in jobs]


@pytest.mark.tier('commit')
def test_the_checkers_read_a_disk_that_is_full():
    outcome = run_trial(Trial(73, 10))
    assert 'full_disk' in outcome.schedule and not outcome.violations
