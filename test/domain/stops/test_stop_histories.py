# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generated histories of stops and releases, on a bad network, with crashes and partitions.

The robots here are only latches and relays, so a history takes milliseconds. `swarm verify` runs
the same operators and the same checker on whole fleets.
"""

from dataclasses import replace
import random

import pytest
from robot_swarm_orch.domain.stops import stop_set
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.sim.actors.stop_operators import StopOperators
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.stop_topics import KINDS, StopTopics

pytestmark = pytest.mark.tier('commit')

ROBOTS, COORDINATORS = ('r1', 'r2', 'r3'), ('c1', 'c2')
TICK_S, ACTS_S, LATE_S = 0.1, 5.0, 4.0


class History:
    """One seed."""

    def __init__(self, seed):
        self.rng, self.now_s = random.Random(seed), 0.0
        self.network = Network(seed, NetworkOptions(
            delay_s_mean=self.rng.choice((0.002, 0.2)), loss_ratio=self.rng.choice((0.0, 0.4)),
            duplicate_ratio=0.1, hold_ratio=self.rng.choice((0.0, 0.3)), hold_s_max=LATE_S))
        self.topics, self.judge = StopTopics(self.network, ROBOTS), StopChecker()
        self.journals = {name: MemoryJournal() for name in ROBOTS}
        self.latches = {name: StopLatch() for name in ROBOTS}
        for name in COORDINATORS:
            self.topics.start(name)
        self.operators = StopOperators(seed, self.topics, self.judge, ROBOTS, (0.0, ACTS_S), 0.3)

    def run(self, for_s, faults=False, operators=True):
        for _ in range(round(for_s / TICK_S)):
            self.now_s += TICK_S
            if faults and self.rng.random() < 0.1:
                self._fault()
            if operators:
                self.operators.step(self.now_s)
            self._tick()

    def heal(self):
        self.network.heal()
        self.network.options = NetworkOptions()
        for name in ROBOTS:
            self.latches.setdefault(name, StopLatch(self.journals[name].load().latch))
        for name in set(COORDINATORS) - self.topics.coordinators.keys():
            self.topics.start(name)

    def fleet_stops(self, robot):
        return {stop.reason for stop in self.latches[robot].stops
                if stop.is_fleet and not self.judge.is_released(stop.reason)}

    def _fault(self):
        name, other = self.rng.sample((*ROBOTS, *COORDINATORS, 'operator'), 2)
        if name == 'operator' or self.rng.random() < 0.3:
            self.network.cut(name, other)
        elif name in self.topics.coordinators:
            self.topics.kill(name)
        elif name in COORDINATORS:
            self.topics.start(name)
        elif self.latches.pop(name, None) is None:
            self.latches[name] = StopLatch(self.journals[name].load().latch)

    def _tick(self):
        now_s, arrived = self.now_s, {name: [] for name in ROBOTS}
        for to, (kind, item) in self.network.deliver(now_s):
            if kind in KINDS:
                self.topics.deliver(to, now_s, item)
            else:
                arrived[to].append(item)
        for name in sorted(self.topics.coordinators):
            self.topics.tick_coordinator(now_s, now_s, name)
        for name, latch in self.latches.items():
            for act in arrived[name]:
                latch.hear(act)
            self.judge.feed(now_s, name, self.journals[name], latch,
                            [act for act in arrived[name] if act.active],
                            [stop.reason for stop in latch.stops], not latch.by)
            self.topics.tick_robot(now_s, name, latch)
            latch.keep(self.journals[name], now_s)


def violations(seed):
    """Return what went wrong: a stop ended, did not spread, or could not be released."""
    history = History(seed)
    history.run(ACTS_S - TICK_S, faults=True)
    history.heal()
    before = set().union(*map(history.fleet_stops, ROBOTS))
    history.run(1.3, operators=False)
    found = [f'{name} lacks {before - history.fleet_stops(name)}' for name in ROBOTS
             if before - history.fleet_stops(name)]
    history.run(2.0 * LATE_S + 3.0)
    found += [f'{name} is still stopped by {latch.by}' for name, latch in history.latches.items()
              if latch.by]
    return history.judge.violations + found


@pytest.mark.parametrize('count', [200, pytest.param(10_000, marks=pytest.mark.tier('rotation'))])
def test_no_release_ends_a_stop_that_it_was_not_meant_for(count):
    assert {seed: found for seed in range(count) if (found := violations(seed))} == {}


def ignoring_scope(apply):
    def planted(stops, act):
        if not act.active and act.ends is None:
            apply(stops, replace(act, is_fleet=not act.is_fleet))
        return apply(stops, act)
    return planted


def ignoring(**fields):
    return lambda apply: lambda stops, act: apply(
        stops, act if act.active else replace(act, **fields))


def trusting_seq(apply):
    return lambda stops, act: apply(stops, replace(
        act, seq=0, sent_ns=1, is_replayed=True) if act.source.startswith('panel ') else act)


@pytest.mark.parametrize('bug', [
    ignoring_scope, ignoring(is_replayed=False), ignoring(sent_ns=0), ignoring(ends=None),
    trusting_seq], ids=['scope', 'history', 'time', 'names', 'restart'])
def test_the_checker_finds_a_release_that_ignores_a_rule(bug, monkeypatch):
    monkeypatch.setattr(stop_set.StopSet, 'apply', bug(stop_set.StopSet.apply))
    assert any('without a release' in text for seed in range(200) for text in violations(seed))
