# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How many robots a demo has follows from what one of them costs, and from the cores."""

from collections import namedtuple

import pytest
from robot_swarm_orch.evaluation.demo import capacity
from robot_swarm_orch.evaluation.demo.capacity import robot_cores, robots_in_time
from robot_swarm_orch.operations.bringup.supervisor import idle_cores


def test_more_cores_or_cheaper_robots_make_more_of_them():
    assert robots_in_time(0.01, 2.0) == 100
    assert robots_in_time(0.01, 4.0) == 200
    assert robots_in_time(0.02, 2.0) == 50
    assert robots_in_time(0.01, 2.0, beside=0.5) == 50
    assert robots_in_time(10.0, 0.1) == robots_in_time(0.01, 2.0, beside=3.0) == 1


def test_a_robot_that_ticks_more_often_costs_more():
    assert robot_cores(0.0002, 0.05) == pytest.approx(2 * robot_cores(0.0002, 0.1))


@pytest.mark.parametrize('tick_s, expected', [(1e-6, capacity.MOST), (1.0, capacity.LEAST)])
def test_a_demo_is_never_empty_and_never_crowded(monkeypatch, tick_s, expected):
    monkeypatch.setattr(capacity, 'measured_tick_s', lambda: tick_s)
    monkeypatch.setattr(capacity, 'idle_cores', lambda before, after: 64.0)
    assert capacity.robots_for_this_machine() == expected


@pytest.mark.tier('commit')
def test_a_tick_is_measured():
    assert 0.0 < capacity.measured_tick_s() < 1.0


def test_cores_that_had_nothing_to_do_are_idle(monkeypatch):
    Times = namedtuple('Times', 'user nice system idle iowait irq softirq steal')
    monkeypatch.setattr('psutil.cpu_count', lambda: 4)
    assert idle_cores(Times(*[0.0] * 8), Times(1.0, 0, 0, 3.0, 0, 0, 0, 0)) == 3.0
