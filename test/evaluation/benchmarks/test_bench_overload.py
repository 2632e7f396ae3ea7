# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The judge of overload finds what was given up that should not be; processes are slowed."""

from dataclasses import replace
import os
import signal
import subprocess
import sys
import time
from types import SimpleNamespace

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import OverloadOptions
from robot_swarm_orch.evaluation.benchmarks.services.overload import overload_report, Span
from robot_swarm_orch.evaluation.benchmarks.slowed import Slowed
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.benchmarks.text import report_lines
from robot_swarm_orch.util.metrics import Metrics

pytestmark = pytest.mark.tier('commit')

OPTIONS = OverloadOptions(robots=10, rounds=3)


def robots_metrics(ticks=3000, late=3):
    """Return what robots' processes count in a span."""
    metrics = Metrics()
    metrics.count('ticks', ticks)
    metrics.count('tick_overruns', late)
    metrics.count('messages_received', 900)
    metrics.observe('decision_s', 0.001)
    return metrics


CALM = Span(seconds=30.0, reports=1800, driven_m=240.0, leader_cores=0.1,
            metrics=robots_metrics(), stop_s=(0.05, 0.09))
SLOWED = replace(CALM, reports=900, asked_s=0.5, refused=900, stop_s=(0.06, 0.1))


def report(*slowed, calm=CALM):
    """Return the report of some slowed spans beside as many calm ones."""
    return overload_report({'calm': [calm] * len(slowed), 'slowed': list(slowed)}, OPTIONS)


def test_telemetry_that_gets_rarer_while_all_else_stays_is_what_should_be():
    figures = report(SLOWED, SLOWED, SLOWED)
    assert figures['broken'] == []
    assert figures['slowed_over_calm'] == {'reports_per_robot_s': 0.5, 'driven_mps': 1.0}
    assert figures['spans']['calm']['reports_per_robot_s'] == 6.0
    assert figures['spans']['slowed']['orders_refused_per_s'] == 30.0


@pytest.mark.parametrize('change, words', [
    ({'reports': 1790}, 'telemetry under overload'),
    ({'driven_m': 200.0}, 'calm rounds: 0.833'),
    ({'stop_s': (0.06, 0.4)}, 'emergency stop: 0.31 s'),
    ({'lease_stops': 3}, 'expired lease (0 in calm rounds): 9,'),
])
def test_what_is_given_up_but_should_not_be_is_named(change, words):
    bad = replace(SLOWED, **change)
    broken = report(bad, bad, bad)['broken']
    assert len(broken) == 1 and words in broken[0]
    assert any(line.startswith('BROKEN: ') for line in report_lines(report(bad, bad, bad)))


def test_one_odd_round_of_three_does_not_decide_but_all_leases_that_ran_out_count():
    assert report(SLOWED, SLOWED, replace(SLOWED, driven_m=0.0))['broken'] == []
    assert report(SLOWED, SLOWED, replace(SLOWED, lease_stops=6))['broken'] == []
    assert report(SLOWED, SLOWED, replace(SLOWED, lease_stops=7))['broken']


def test_a_fleet_that_stood_in_the_calm_spans_is_no_measure():
    with pytest.raises(BenchFailed, match='no baseline'):
        report(SLOWED, calm=replace(CALM, driven_m=0.0))


def test_a_slowed_process_gets_its_part_of_a_core(monkeypatch):
    busy = SimpleNamespace(now_s=0.0, used_s=0.0, signals=[signal.SIGCONT])
    limiter = sys.modules[Slowed.__module__]
    monkeypatch.setattr(limiter, 'time', SimpleNamespace(
        monotonic=lambda: busy.now_s, clock_gettime=lambda _: busy.used_s))
    monkeypatch.setattr(limiter, 'os', SimpleNamespace(
        killpg=lambda _, number: busy.signals.append(number)))
    bucket = limiter._Bucket(os.getpid(), 0.05)
    for _ in range(10_000):
        busy.now_s += 0.001
        busy.used_s += 0.001 * (busy.signals[-1] == signal.SIGCONT)
        bucket.look()
    assert busy.used_s / busy.now_s == pytest.approx(0.05, rel=0.02)


def test_a_slowed_process_is_stopped_and_continued_in_turn_and_runs_freely_afterwards():
    with subprocess.Popen([sys.executable, '-c', 'while True: pass'],
                          start_new_session=True) as busy:
        try:
            with Slowed([busy.pid], 0.05):
                until_s = time.monotonic() + 120.0
                for _ in range(3):  # each stop is reported once
                    while not os.waitid(os.P_PID, busy.pid, os.WSTOPPED | os.WNOHANG):
                        assert time.monotonic() < until_s, 'it was not stopped'
                        time.sleep(0.001)
            with open(f'/proc/{busy.pid}/stat', encoding='ascii') as stat:
                assert stat.read().split()[2] != 'T'
        finally:
            os.killpg(busy.pid, 9)


def test_no_time_at_all_is_refused():
    with pytest.raises(ConfigError, match='above 0'):
        Slowed([1], 0.0)
