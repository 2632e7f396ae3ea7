# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulation time on a made-up steady clock: it waits for laggards, and outlives its source."""

from itertools import cycle
from math import inf
from random import Random

import pytest
from robot_swarm_orch.domain.simtime import pacer as rules
from robot_swarm_orch.domain.simtime.follower import Follower, SILENCE_S
from robot_swarm_orch.domain.simtime.pacer import Pacer
from robot_swarm_orch.domain.simtime.state import (
    Command, Control, parse_speed, speed_text, TickAck)
from robot_swarm_orch.errors import ConfigError

PERIOD_S, SLACK_S, DT_S = 0.1, 0.08, 0.002


class Process:
    """Ticks every PERIOD_S of simulation time; each tick takes `cost()` seconds of real time."""

    def __init__(self, name, steady_s, cost):
        self.name, self.cost, self.clock = name, cost, Follower(steady_s)
        self.due_s, self.busy_until_s, self.late_s, self.now_s = None, 0.0, [], -inf

    def run(self, steady_s, state):
        """Return an acknowledgement, None while it computes."""
        if steady_s < self.busy_until_s:
            return None
        self.clock.update(steady_s, state)
        if self.clock.received is None:
            return None
        now_s = self.clock.now_s(steady_s)
        assert now_s >= self.now_s, 'time went back'
        self.now_s, self.due_s = now_s, self.due_s or now_s
        ack = TickAck(self.name, self.due_s + SLACK_S, now_s, 0, 7)
        if now_s >= self.due_s:
            self.late_s.append(now_s - self.due_s)
            self.due_s += PERIOD_S
            self.busy_until_s = steady_s + self.cost()
        return ack


class Fleet:
    """A simulator and some processes, over a network that loses a share of the messages."""

    def __init__(self, costs, speed=1.0, loss=0.0, seed=0):
        self.steady_s, self.loss, self.rng = 500.0, loss, Random(seed)
        self.pacer = Pacer(self.steady_s, 10 ** 18, speed)
        self.processes = [Process(f'p{number}', self.steady_s, cost)
                          for number, cost in enumerate(costs)]
        self.simulates = True

    def run(self, for_s):
        """Let real time pass; return the real-time factor."""
        pacer = self.pacer
        before_s = pacer.state.at(self.steady_s)
        for _ in range(round(for_s / DT_S)):
            self.steady_s += DT_S
            state = None
            if self.simulates:
                state = pacer.grant(self.steady_s, pacer.state.at(self.steady_s) + PERIOD_S)
            for process in self.processes:
                ack = process.run(self.steady_s, self.sent(state))
                if self.sent(ack) and self.simulates:
                    pacer.acknowledge(self.steady_s, ack)
        return (pacer.state.at(self.steady_s) - before_s) / for_s

    def sent(self, message):
        return None if self.rng.random() < self.loss else message


def taking(seconds):
    return lambda: seconds


@pytest.mark.tier('commit')
@pytest.mark.parametrize('speed, cost_s', [
    (1.0, 0.03), (0.5, 0.03), (2.0, 0.02), (1.0, 0.25), (1.0, 2.0), (inf, 0.04)])
def test_time_runs_as_fast_as_asked_and_as_the_slowest_process_allows(speed, cost_s):
    fleet = Fleet([taking(0.001), taking(cost_s)], speed)
    fleet.run(10.0)
    factor, capacity = fleet.run(20.0), PERIOD_S / cost_s
    # A tick must end within its slack, so the slowest process is busy for that share at best.
    assert min(0.99 * speed, 0.9 * SLACK_S / cost_s) <= factor <= min(1.01 * speed, capacity)
    assert fleet.pacer.state.real_time_factor == pytest.approx(factor, rel=0.15, abs=0.02)


@pytest.mark.parametrize('seed', range(10))
def test_no_tick_is_later_than_its_slack_whatever_it_costs(seed):
    rng = Random(seed)
    fleet = Fleet([taking(0.0)] * 3, rng.choice((0.5, 1.0, inf)), loss=0.2, seed=seed)
    fleet.run(0.1)
    for process in fleet.processes:
        process.cost = lambda: rng.expovariate(1.0 / 0.15)
    fleet.run(20.0)
    for process in fleet.processes:
        assert len(process.late_s) > 20 and max(process.late_s) <= SLACK_S + 1e-9


@pytest.mark.tier('commit')
def test_a_pause_stops_time_for_as_long_as_it_lasts_and_a_step_advances_it_exactly():
    fleet = Fleet([taking(0.01)])
    fleet.run(1.0)
    fleet.pacer.control(Control(Command.PAUSE))
    fleet.run(0.5)
    process, = fleet.processes
    paused_s, timeout_s = process.now_s, process.clock.timeout_s(fleet.steady_s)
    assert fleet.run(60.0) == 0.0 and process.now_s == paused_s
    assert process.clock.timeout_s(fleet.steady_s) - timeout_s == pytest.approx(60.0)
    for _ in range(2):
        fleet.pacer.control(Control(Command.STEP, 0.25, request_id=9))
    fleet.run(1.0)
    assert process.now_s == pytest.approx(paused_s + 0.25), 'a repeated request counts once'
    fleet.pacer.control(Control(Command.RESUME))
    assert fleet.run(1.0) == pytest.approx(1.0, abs=0.02), 'the pause has not lowered the rate'


def test_time_waits_for_a_slow_process_but_not_for_a_dead_one():
    fleet = Fleet([taking(0.01), taking(0.01)])
    fleet.run(1.0)
    fleet.processes.pop()
    fleet.run(0.3)
    assert fleet.run(1.0) == 0.0
    due_s = fleet.pacer.state.limit_s + 0.001
    assert fleet.pacer.drop_dead(fleet.steady_s, due_s, lambda pid: True) == []
    assert 'p1' in fleet.pacer.drop_dead(fleet.steady_s, due_s, lambda pid: False)
    fleet.run(3.0)
    assert fleet.run(1.0) == pytest.approx(1.0, abs=0.02)


def test_time_runs_on_at_once_after_a_long_wait_for_one_process():
    costs_s = [8.0]
    fleet = Fleet([taking(0.01), lambda: costs_s.pop() if costs_s else 0.01])
    assert fleet.run(8.0) < 0.05
    fleet.run(2.0)
    assert fleet.run(1.0) == pytest.approx(1.0, abs=0.02)


def test_short_waits_are_made_up_for_and_time_never_gets_ahead():
    costs_s = [0.01] * 180 + ([0.25] + [0.01] * 29) * 5 + [0.01] * 30
    fleet = Fleet([costs_s.pop])
    fleet.run(2.0)
    factors = [fleet.run(1.0) for _ in range(22)]
    assert min(factors) < 0.95 and max(factors) <= 1.0 + rules.CATCH_UP + 1e-6
    assert sum(factors) == pytest.approx(22.0, abs=0.01)


@pytest.mark.parametrize('control', [None, Control(Command.SPEED, 1.0)])
def test_little_of_a_long_slow_stretch_is_made_up_for_and_none_after_a_command(control):
    costs_s = cycle([0.13, 0.01, 0.01])
    fleet = Fleet([lambda: next(costs_s)])
    assert 0.8 < fleet.run(25.0) < 0.9
    fleet.processes[0].cost = taking(0.01)
    fleet.run(1.0)
    if control:
        fleet.pacer.control(control)
    gained_s = 22.0 * (fleet.run(22.0) - 1.0)
    assert gained_s == pytest.approx(0.0 if control else rules.BEHIND_MAX_S, abs=0.3)


def test_a_process_on_another_machine_is_given_up_after_a_timeout():
    pacer = Pacer(0.0, 0)
    pacer.acknowledge(0.0, TickAck('far', 0.1))
    assert pacer.drop_dead(rules.REMOTE_TIMEOUT_S - 0.1, 1.0, lambda pid: False) == []
    assert pacer.drop_dead(rules.REMOTE_TIMEOUT_S + 0.1, 1.0, lambda pid: False) == ['far']


@pytest.mark.tier('commit')
def test_time_is_no_faster_than_real_time_while_a_process_restarts():
    fleet = Fleet([taking(0.001), taking(0.001)], 4.0)
    fleet.run(8.0)
    fleet.pacer.acknowledge(fleet.steady_s, TickAck(fleet.processes.pop().name, inf))
    assert fleet.run(rules.RETURN_S) == pytest.approx(1.0, abs=0.02)
    assert fleet.run(5.0) > 3.0


@pytest.mark.parametrize('is_paused', [False, True])
def test_without_the_simulator_time_runs_on_so_that_leases_expire(is_paused):
    fleet = Fleet([taking(0.01)], 0.1)
    fleet.run(3.0)
    if is_paused:
        fleet.pacer.control(Control(Command.PAUSE))
        fleet.run(3.0)
    process, = fleet.processes
    fleet.simulates, died_s = False, process.now_s
    fleet.run(SILENCE_S + 5.0)
    assert process.clock.is_silent and process.now_s - died_s == pytest.approx(5.0, abs=0.15)
    fleet.simulates = True
    fleet.run(0.1)
    assert not process.clock.is_silent
    assert fleet.pacer.state.at(fleet.steady_s) == pytest.approx(process.now_s, abs=0.01)


def test_a_process_that_was_frozen_does_not_take_the_simulator_for_dead():
    follower = Follower(0.0)
    follower.update(0.0, Pacer(0.0, 0).grant(0.0, 0.1))
    follower.update(30.0, None)
    assert not follower.is_silent and follower.now_s(30.0) == 0.1


def test_the_time_of_a_client_does_not_jump_when_it_finds_a_simulator():
    follower = Follower(900.0, continuous=True)
    follower.update(900.0, Pacer(5.0, 10 ** 9).state._replace(steady_s=900.0, limit_s=6.0))
    assert follower.now_s(900.5) == 900.5 and follower.ros_ns(900.5) == 1_500_000_000


def test_after_a_reset_time_waits_until_each_process_has_restarted():
    pacer = Pacer(0.0, 0)
    pacer.acknowledge(0.0, TickAck('edge', 0.2))
    pacer.control(Control(Command.RESET))
    pacer.acknowledge(0.1, TickAck('edge', 0.3))
    assert pacer.grant(0.1, 9.0)[3:6:2] == (0.2, 1)
    pacer.acknowledge(0.2, TickAck('edge', 0.4, run=1))
    assert pacer.grant(0.2, 9.0).limit_s == 0.4


@pytest.mark.parametrize('text, speed', [('2', 2.0), ('0.5x', 0.5), (' MAX', inf)])
def test_speeds_are_read_as_people_write_them(text, speed):
    assert parse_speed(text) == speed == parse_speed(speed_text(speed))


@pytest.mark.parametrize('text', ['', '0', '-1', 'nan', 'fast', '0,5', '1e9'])
def test_what_is_no_speed_is_rejected_with_an_example(text):
    with pytest.raises(ConfigError, match='such as 0.5 or 2, or max'):
        parse_speed(text)
