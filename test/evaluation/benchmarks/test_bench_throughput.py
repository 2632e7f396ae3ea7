# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench throughput`: its runs, its limits, its plot, and what it rejects."""

import json
from math import pi
from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import ThroughputOptions
from robot_swarm_orch.evaluation.benchmarks.driving import throughput
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_run import (
    ACTIVITIES, GroupOrders, measure)
from robot_swarm_orch.evaluation.benchmarks.figures import quantile
from robot_swarm_orch.evaluation.benchmarks.other_python import in_checkout
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.ghost import drive_alone, Ghosts
from robot_swarm_orch.site import load_site
from test_bottleneck_bound import dead_end, floors, joined, ring
import yaml

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[3]
TUTORIAL = str(ROOT / 'examples' / 'tutorial_site.yaml')


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def saved(drawing):
    Path('site.yaml').write_text(yaml.safe_dump(drawing))
    return 'site.yaml'


def test_more_robots_and_this_version_are_judged_by_their_limits(monkeypatch, capsys):
    pytest.importorskip('matplotlib')
    rates = {'': {1: 100.0, 2: 150.0, 3: 135.0}, 'old': {1: 100.0, 2: 150.0, 3: 180.0}}

    def run(checkout, _, drawing, groups, seed, settle_s, duration_s):
        robots = len(groups[0]['starts'])
        return {'per_hour': rates[checkout][robots], 'shares': [0.4] + [0.1] * 6, 'waits_at': '',
                'longest_order_s': 50.0, 'last_done_s': 10.0 if robots == 2 else duration_s,
                'problems': ['a contact'] * (robots == 1)}
    monkeypatch.setattr(throughput, 'in_checkout', run)
    Path('old/robot_swarm_orch').mkdir(parents=True)
    assert main(['bench', 'throughput', TUTORIAL, '--against', 'old', '--json']) == 1
    printed = capsys.readouterr()
    assert json.loads(printed.out)['broken'] == [
        'tutorial_site, fleet of 1, seed 1: a contact',
        'tutorial_site, fleet of 2, seed 1: time without a completed order: 1790 s, limit 900 s',
        'tutorial_site: loss by more robots: 10 %, limit 5 %',
        'tutorial_site: loss against the baseline: 25 %, limit 5 %']
    assert '[6/6]' in printed.err and Path('throughput.png').read_bytes().startswith(b'\x89PNG')
    assert 'too few orders' not in printed.out
    assert '3 robots cannot saturate the bottleneck' in printed.out
    main(['bench', 'throughput', TUTORIAL, '--duration', '200', '--json'])
    assert 'too few orders to compare fleets: each of the 3 changes' in capsys.readouterr().out


@pytest.mark.parametrize('arguments, text', [
    (['none.yaml'], 'none.yaml'), (['site.yaml'], 'has no orders to measure'),
    ([TUTORIAL, '--robots', '14'], 'use fewer robots'), ([TUTORIAL] * 2, 'same file name'),
    (['--duration', '60'], '--settle 120 must be less'),
    ([TUTORIAL, '--against', '.'], 'not a checkout'),
    (['--plot', 'none/plot.png'], 'existing folder')])
def test_what_cannot_be_measured_is_rejected_before_any_run(arguments, text, capsys, monkeypatch):
    monkeypatch.setattr(throughput, 'in_checkout', lambda *job: pytest.fail('a run has started'))
    saved(ring('a', 0, ['parking']))
    assert main(['bench', 'throughput', *arguments]) == 2
    assert text in capsys.readouterr().err


def test_a_built_in_site_is_used_unless_a_file_has_its_name():
    Path(saved(dead_end())).rename('hall')
    huge, hall = throughput._subjects(ThroughputOptions(sites=['huge', 'hall']))
    assert (len(huge.site.stations), len(huge.site.parking)) == (90, 60)
    assert [len(group['starts']) for group in huge.groups(60, 1).values()] == [60]
    assert hall.site.hash == load_site(dead_end()).hash


def test_each_trip_has_its_turn_before_any_repeats():
    orders = GroupOrders({'starts': {'r': 'n'}, 'picks': 'abc', 'drops': 'abc', 'tools': []}, 1)
    first = orders.refill(4)
    assert len({(one.pick, one.drop) for one in first if one.pick != one.drop}) == len(first) == 6
    assert not orders.refill(10) and orders.refill(9)[0].order_id == 'o000006'


def test_the_congestion_free_bound_keeps_speed_limits():
    site = load_site({'nodes': {'a': [0, 0], 'b': [10, 0], 'c': [20, 0]},
                      'edges': [['a', 'b', 'both', 0.5], ['b', 'c', 'both', 1.0]]})
    time_s, _ = drive_alone(Planner(site, RobotConfig()), 0, 0.0, 2)
    assert 20 + 10 + 0.75 < time_s < 20 + 10 + 1.5


@pytest.mark.parametrize('start', range(3))
def test_the_congestion_free_bound_begins_with_the_nearest_order(start):
    site = load_site(ring('a', 0, ['storage'] * 3 + ['station']))
    orders = GroupOrders({'starts': 'r', 'picks': site.storage, 'drops': ['a_3'], 'tools': []}, 1)
    yaw_rad = start * pi / 2
    assert Ghosts(site, 1, 1, stream=orders, placement=[('r', start)]).cycles(1) == [
        pytest.approx(10 + drive_alone(Planner(site, RobotConfig()), start, yaw_rad, 3)[0])]


@pytest.mark.parametrize('home', ['benchmarks', 'evaluation/benchmarks'])
def test_a_checkout_runs_its_own_version_of_a_benchmark(tmp_path, home):
    package = tmp_path / 'robot_swarm_orch'
    (package / home).mkdir(parents=True)
    (package / '__init__.py').touch()
    with pytest.raises(ConfigError, match='release 0.3.0 or later'):
        in_checkout(str(tmp_path), quantile, [1], 0.5)
    (package / home / 'figures.py').write_text('def quantile(values, share): return len(values)')
    assert in_checkout(str(tmp_path), quantile, list(range(100_000)), 0.5) == 100_000


@pytest.mark.tier('rotation')
def test_one_robot_is_near_the_congestion_free_bound_and_its_time_is_told_apart(capsys):
    assert main(['bench', 'throughput', saved(floors()), '--robots', '1', '--duration', '280',
                 '--settle', '0', '--plot', '', '--json']) == 0
    report = json.loads(capsys.readouterr().out)
    row, percent = report['orders_per_hour']['site']['1'], report['percent_of_time']['site']['1']
    assert 0.7 <= row['share_of_bound'] <= 1.0 and row['congestion_free'] < row['bottleneck']
    assert sum(percent.values()) == pytest.approx(100, abs=0.5)
    assert min(percent[name] for name in ('loaded', 'empty', 'working', 'door_or_lift')) > 10
    assert percent['idle'] + percent['traffic'] + percent['making_way'] < 5


@pytest.mark.tier('rotation')
def test_each_type_does_its_own_orders_and_robots_in_each_others_way_are_seen():
    drawing = joined(dead_end(), {
        'nodes': {'p': [-3, 4]}, 'edges': [['a3', 'p']], 'places': {'park': ['parking', 'p']},
        'robots': {name: {'names': f'{name}*', 'footprint_radius_m': 0.5} for name in 'xy'}})
    subject, = throughput._subjects(ThroughputOptions(sites=[saved(drawing)]))
    groups = list(subject.groups(2, 1).values())
    assert [(*one['starts'], *one['tools']) for one in groups] == [
        ('x001', 'type0'), ('y001', 'type1')]
    run = measure(drawing, groups, 1, 0.0, 120.0)
    shares = dict(zip(ACTIVITIES, run['shares']))
    assert run['per_hour'] >= 60 and not run['problems'] and shares['door_or_lift'] == 0
    assert shares['traffic'] + shares['making_way'] + shares['idle'] > 0.05
