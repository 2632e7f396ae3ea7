# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm bench orders --allocation` says, on small sizes."""

import json

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.evaluation.benchmarks.driving import allocation, lane_fill, rack_allocation
from robot_swarm_orch.evaluation.benchmarks.driving.allocation import AllocationBenchOptions

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def small(monkeypatch):
    """Make the bench small and its bounds wide."""
    monkeypatch.setattr(allocation, 'SIZES', ((10, 60, 60.0, 'hungarian'),))
    monkeypatch.setattr(allocation, 'BURST', 40)


def test_it_reports_times_gaps_and_the_burst_and_all_bounds_hold(small):
    report = allocation.build_report(AllocationBenchOptions(runs=3, burst_robots=5, burst_s=20.0))
    assert json.loads(json.dumps(report))['broken'] == []
    size, = report['sizes']
    of = size['strategies']
    assert of['hungarian']['gap_s'] == pytest.approx(0.0, abs=1e-6)
    assert 0.0 <= of['auction']['gap_s'] <= 0.011
    assert of['greedy']['gap_s'] > 0.0
    assert size['peers']['SciPy, whole matrix']['gap_s'] == pytest.approx(0.0, abs=1e-6)
    burst = report['burst']
    assert (burst['accepted'], burst['refused']) == (40, 0)
    assert burst['assigned'] == 5
    assert burst['per_robot'] == {'min': 1, 'median': 1, 'max': 1}
    assert burst['each_robot_busy_s'] < 5.0


def test_the_rack_case_times_a_fleet_that_works(monkeypatch):
    for name, value in (('BURST', 40), ('RUNS', 3), ('quiet_collector', lambda: None)):
        monkeypatch.setattr(rack_allocation, name, value)
    report = rack_allocation.measure(600, 3, 2.0, 1)
    assert report['places'] >= 600 and report['allocation_s']['count'] == 3
    assert report['orders']['accepted'] == 40 and sum(report['orders'].values()) >= 43


@pytest.mark.tier('rotation')
def test_a_small_block_of_lanes_is_filled_until_it_refuses_a_drop():
    report = lane_fill.measure(2, 1)
    assert report['lifo']['fill'] == 1.0
    assert 'no place of block is free' in report['lifo']['reason']
    assert report['fifo']['fill'] >= 0.6 and report['fifo']['orders_done'] > 0


def test_people_read_a_table_and_a_bound_that_breaks_ends_with_an_exit_status(
        small, monkeypatch, capsys):
    monkeypatch.setattr(allocation, 'SIZES', ((10, 60, 0.0, 'hungarian'),))
    monkeypatch.setattr(allocation, 'measure_burst', lambda options: None)
    assert main(['bench', 'orders', '--allocation', '--runs', '1', '--burst-robots', '2']) == 1
    text = capsys.readouterr().out
    assert 'hungarian' in text
    assert 'BROKEN: p99 of 10 robots and 60 orders: ' in text
