# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Each benchmark that no other test runs gives a report, at the smallest size that it has."""

from importlib import import_module
import json
from pathlib import Path
import subprocess
import sys

from free_domains import free_domain
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.assignment import parking
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.driving import dispatch
from robot_swarm_orch.evaluation.benchmarks.figures import quantile
from robot_swarm_orch.evaluation.benchmarks.other_python import in_checkout

ROOT = Path(__file__).resolve().parents[3]
pytestmark = pytest.mark.tier('commit')


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('command, module, smaller, key', [
    ('parking', 'parking', {'ROBOTS': (10,), 'QUARTER_S': 15.0, '_SETTLE_S': -1.0},
     'seed 1, 10 robots'),
    ('sizes', 'robot_sizes', {'SMALL': 4, 'LARGE': 1, 'SETTLE_S': 0.0, 'COUNT_S': 150.0},
     'seed 1'),
    ('obstacle', 'blocked_aisle', {'ROBOTS': 2, 'SETTLE_S': 5.0, 'COUNT_S': 10.0}, 'seed 1'),
    ('charging --compression 40', 'charging_day', {'PEAKS_H': ((0, 2),)}, 'more_orders'),
    ('physics --robots 2 --physics kinematic', 'physics', {}, '2 robots')])
def test_in_virtual_time(command, module, smaller, key, monkeypatch, capsys):
    module = import_module(f'robot_swarm_orch.evaluation.benchmarks.driving.{module}')
    for name, value in smaller.items():
        monkeypatch.setattr(module, name, value)
    monkeypatch.setattr(module, 'side_by_side', lambda run, jobs: [run(*job) for job in jobs],
                        raising=False)
    monkeypatch.setattr(parking, 'places_to_park', parking.places_to_park)  # `parking` replaces it
    assert main(['bench', *command.split(), '--json']) == 0
    assert key in json.loads(capsys.readouterr().out)


@pytest.mark.tier('rotation')
def test_dispatch_compares_each_load_with_the_baseline(monkeypatch, capsys):
    monkeypatch.setattr(dispatch, 'SETTLE_S', 0)
    monkeypatch.setitem(dispatch.SITES, 'small', (*dispatch.SITES['small'][:2], 200))
    monkeypatch.setattr(dispatch, 'in_checkout', lambda _, run, *job: run(*job))
    assert main('bench dispatch --sites small --seeds 1 --loads 0.9 --json'.split()) == 0
    loads = json.loads(capsys.readouterr().out)['small']
    assert list(loads) == ['saturated', '90 %'] and loads['90 %']['change']['order'] > -1.0


def test_a_function_runs_on_the_code_of_a_checkout(tmp_path):
    assert in_checkout(str(ROOT), quantile, [1, 2, 3], 0.5) == 2
    with pytest.raises(ConfigError, match='not a checkout'):
        in_checkout(str(tmp_path), quantile, [1], 0.5)


@pytest.mark.tier('rotation')
@pytest.mark.dds
@pytest.mark.real_time
@pytest.mark.parametrize('command, key', [
    ('stop --robots 2 --trials 1 --busy 0', 'without'),
    ('gateway --duration 1 --rate 20 --webhooks 1', 'letters'),
    ('gateway-stop --phases idle --flood 1', 'worst_s'),
    ('gateway-site --changes 1', 'unanswered'),
    ('start --runs 1', 'ros2 run')])
def test_with_processes(command, key, tmp_path):
    """Limits are judged, but not by this test."""
    assert key in report_of(command, tmp_path)


@pytest.mark.tier('rotation')
@pytest.mark.dds
@pytest.mark.real_time
def test_the_robots_of_the_leader_benchmark_get_grants_and_commands(tmp_path):
    report = report_of('leader --robots 5 --duration 10', tmp_path)
    assert report['answered'] == report['subscribers'] == 10 and report['cores'] > 0.0


def report_of(command, tmp_path):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    done = subprocess.run(
        [sys.executable, '-m', 'robot_swarm_orch.cli', 'bench', *command.split(), '--json',
         '--out', str(tmp_path), '--domain', str(free_domain())],
        capture_output=True, text=True, timeout=600)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


# Its new publishers use the topic of a subscriber that stops nothing, such as a recorder.
_LOSING_STOPS = """
import sys
from robot_swarm_orch.evaluation.benchmarks.fleet import emergency_stop as bench
from robot_swarm_orch.cli import main

class Panel(bench.StopPanel):
    def __init__(self, rig):
        super().__init__(rig)
        self._topic = '/recorder'
        self._node.create_subscription(bench.EmergencyStop, self._topic, id, 10)

bench.StopPanel, bench._LOST_S = Panel, 0.2
sys.exit(main(sys.argv[1:]))
"""


@pytest.mark.tier('rotation')
@pytest.mark.dds
@pytest.mark.real_time
def test_a_lost_stop_misses_the_limit(tmp_path):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    done = subprocess.run(
        [sys.executable, '-c', _LOSING_STOPS, *'bench stop --robots 2 --trials 1 --busy 0'.split(),
         '--json', '--out', str(tmp_path), '--domain', str(free_domain())],
        capture_output=True, text=True, timeout=600)
    assert done.returncode == 1 and done.stdout, done.stderr
    assert json.loads(done.stdout)['broken'] == [
        'lost stops, with coordinators: 1, limit 0', 'lost stops, without: 1, limit 0']
