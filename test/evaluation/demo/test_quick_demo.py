# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The options, the narration and the summary of `swarm demo --quick`."""

from types import SimpleNamespace

from bootstrap.packages import DEMO, needed_set
import demo_evidence as made
import pytest
from robot_swarm_orch.cli import parser
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.narration import narration
from robot_swarm_orch.evaluation.demo.options import DemoOptions, QUICK_DURATION_S, QUICK_FAULTS
from robot_swarm_orch.evaluation.demo.report import build_report
from robot_swarm_orch.evaluation.demo.run import Demo, StartFailed
from robot_swarm_orch.evaluation.demo.text import summary_text
from robot_swarm_orch.types import Lease


@pytest.mark.parametrize('flags, duration_s, faults', [
    ([], 90.0, QUICK_FAULTS), (['--duration', '600'], 600.0, 'default'),
    (['--faults', 'none'], 90.0, 'none'), (['--duration', '90'], 90.0, QUICK_FAULTS)])
def test_other_flags_override_the_quick_schedule(flags, duration_s, faults, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.cli.simulate.demo._run', lambda chosen: chosen)
    arguments = ['demo', '--no-gateway', *flags, '--quick']
    options = parser('demo').parse_args(arguments)
    chosen = options.verb(options)
    assert (chosen.robots, chosen.duration_s, chosen.faults) == (100, duration_s, faults)
    assert chosen.quick and needed_set(arguments) == DEMO


@pytest.mark.tier('commit')
def test_a_mistyped_fault_leaves_the_last_report(tmp_path):
    Demo(DemoOptions(robots=2, out=str(tmp_path)), None)
    (tmp_path / 'report.txt').write_text('PASSED')
    with pytest.raises(ConfigError, match='leeder'):
        Demo(DemoOptions(robots=2, out=str(tmp_path), faults='leeder@10'), None)
    assert (tmp_path / 'report.txt').read_text() == 'PASSED'


@pytest.mark.tier('commit')
@pytest.mark.parametrize('used, idle, waits_s', [
    (0.1, 1.5, 90.0), (0.25, 0.25, 180.0), (0.0, 0.0, 900.0)])
def test_the_start_gets_more_time_on_a_busy_machine(tmp_path, monkeypatch, used, idle, waits_s):
    demo, clock = Demo(DemoOptions(robots=2, out=str(tmp_path)), None), SimpleNamespace(now_s=0.0)
    demo._turn = lambda: setattr(clock, 'now_s', clock.now_s + 1.0)
    demo._unpaused_s, demo._cpu_s = lambda: clock.now_s, lambda: used * clock.now_s
    monkeypatch.setattr('robot_swarm_orch.evaluation.demo.run.idle_cores', lambda *_: idle)
    with pytest.raises(StartFailed, match='no leader'):
        demo._wait_until_ready()
    assert clock.now_s == waits_s + 1.0


def test_the_narration_announces_nothing_before_it_was_observed():
    evidence = made.evidence(QUICK_FAULTS, QUICK_DURATION_S)
    evidence.start_s = evidence.end_s = 0.0
    assert 'Starting 2 robots and 3 coordinators' in narration(evidence)
    evidence.start_s = made.START_S
    assert 'assigning orders' in narration(evidence)
    made.done(evidence, made.handed_in(evidence)[0], made.START_S + 25.0)
    assert 'first loads are delivered' in narration(evidence)

    killed_s = made.killed(evidence, 0)
    assert 'election' in narration(evidence)
    evidence.observation.hear_lease(killed_s + 0.3, Lease(2, 'c3', 1, 1.0, ()))
    assert 'c3 has taken over' in narration(evidence)

    killed_s = made.killed(evidence, 1)
    evidence.faults[-1].ended_s = None
    assert 'stop by itself within 3.0 s' in narration(evidence)
    evidence.faults[-1].ended_s = killed_s + 8.0
    assert 'restarting' in narration(evidence)
    evidence.observation.hear_lease(killed_s + 10.0, Lease(3, 'c2', 1, 1.0, ()))
    assert 'Quorum is back and c2 leads' in narration(evidence)


def test_any_other_fault_is_narrated_by_its_kind_and_victims():
    evidence = made.evidence('freeze:c1@10')
    evidence.end_s = 0.0
    made.killed(evidence)
    assert '"freeze" on coordinator_c1 is over' in narration(evidence)


def test_the_summary_gives_only_measured_figures_and_hides_no_failure():
    evidence = made.evidence('leader@10')
    killed_s = made.killed(evidence)
    text = summary_text(build_report(evidence, made.truth(), None, made.SITE))
    assert 'FAILED:\n  no leader after leader@10' in text and 'Failover' not in text
    evidence.observation.hear_lease(killed_s + 0.25, Lease(2, 'c2', 1, 1.0, ()))
    truth = made.truth((89.0, 'drop', {'order': 'foreign'}))
    text = summary_text(build_report(evidence, truth, None, made.SITE))
    assert 'a new leader after 0.25 s' in text and 'PASSED' in text and 'Quorum' not in text
