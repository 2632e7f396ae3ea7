# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generated histories in which every clock is wrong by up to a day, and senders restart.

The oracle knows only true time: who published when, what reached whom, and when an operator read
the list of stops. It uses no id, `seq` or timestamp, and nothing of the simulator.
"""

from dataclasses import replace
from heapq import heappop, heappush
from itertools import count
import random

import pytest
from robot_swarm_orch.coordinator.fleet_stops import FleetStops
from robot_swarm_orch.domain.stops import stop_set
from robot_swarm_orch.domain.stops.overview import naming, StopOverview
from robot_swarm_orch.domain.stops.relay import relayed, StopAnnouncer
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.types import EmergencyStop

pytestmark = pytest.mark.tier('commit')

ROBOTS, COORDINATORS = ('r1', 'r2'), ('c1', 'c2')
EPOCH_NS, DAY_NS = 1_800_000_000 * 10 ** 9, 86_400 * 10 ** 9
TICK_S, ACTIVE_TICKS, DELAY_MAX_S, HISTORY = 0.1, 60, 2.0, 16
RUNNING_CLOCKS, STANDING_CLOCKS = ('offset', 'stepping', 'from boot'), ('constant', 'zero')


class Clock:
    """A wall clock; one without a battery shows the same time after each boot."""

    def __init__(self, rng, kind):
        self.rng, self.kind, self.booted_s = rng, kind, 0.0
        self.offset_ns = rng.randint(-DAY_NS, DAY_NS)

    def boot(self, now_s):
        if self.kind == 'from boot':
            self.booted_s = now_s + 1e-3 * self.rng.random()
        elif self.kind in RUNNING_CLOCKS:
            self.offset_ns = self.rng.randint(-DAY_NS, DAY_NS)

    def read_ns(self, now_s):
        if self.kind == 'stepping' and self.rng.random() < 0.2:
            self.boot(now_s)
        run_ns = round(1e9 * (now_s - self.booted_s)) if self.kind in RUNNING_CLOCKS else 0
        return 0 if self.kind == 'zero' else EPOCH_NS + self.offset_ns + run_ns


class Sender:
    """A panel, or a client that gives each stop a unique `seq`, for one robot or the fleet."""

    def __init__(self, rng, name, clocks):
        self.name, self.robot = name, rng.choice(('', '', 'r1'))
        self.clock = Clock(rng, rng.choice(clocks))
        self.numbering = rng.choice(('none', 'one', 'presses', 'messages', 'unique'))
        self.is_latched = rng.random() < 0.5
        self.seq = self.messages_left = 0
        self.history, self.pressed_s = [], 0.0

    def press(self, rng, now_s):
        self.messages_left, self.pressed_s = rng.choice((1, 1, 3, 12)), now_s
        self.seq = (stop_set.unique_seq(self.clock.read_ns(now_s), rng)
                    if self.numbering == 'unique'
                    else {'none': 0, 'one': 1}.get(self.numbering, self.seq + 1))

    def message(self, now_s):
        """Return a stop, and when in true time it was issued."""
        self.messages_left -= 1
        self.seq += self.numbering == 'messages'
        return EmergencyStop(self.name, self.seq, True, 'button', None, not self.robot,
                             self.clock.read_ns(now_s)), (
            self.pressed_s if self.numbering == 'unique' else now_s)

    def restart(self, now_s):
        self.seq, self.messages_left, self.history = 0, 0, []
        self.clock.boot(now_s)


class Oracle:
    """A robot keeps a stop of each sender whose newest message no release was meant for."""

    def __init__(self):
        self.violations, self.checked = [], 0
        self.received_s, self.released_s = {}, {}

    def receive(self, robot, sender, issued_s):
        self.received_s[robot, sender] = max(issued_s, self.received_s.get((robot, sender), 0.0))

    def release(self, sender, until_s):
        self.released_s[sender] = max(until_s, self.released_s.get(sender, 0.0))

    def due(self):
        return [key for key, issued_s in self.received_s.items()
                if issued_s > self.released_s.get(key[1], 0.0)]

    def check(self, now_s, robot, sender, latch):
        self.checked += 1
        if all(stop.source != sender for stop in latch.stops):
            self.violations.append(f'{now_s:.1f} s: {robot} ignores the stop of {sender}')


class History:
    """One seed. Clocks that stand come with a network on which every stop reaches everybody."""

    def __init__(self, seed):
        rng = self.rng = random.Random(seed)
        self.now_s, self.is_lossy = 0.0, rng.random() < 0.7
        clocks = RUNNING_CLOCKS + (() if self.is_lossy else 2 * STANDING_CLOCKS)
        self.senders = [Sender(rng, f'sender {number}', clocks) for number in range(3)]
        self.clocks = {name: Clock(rng, rng.choice(('offset', 'stepping')))
                       for name in (*ROBOTS, *COORDINATORS, 'operator')}
        self.journals = {name: MemoryJournal() for name in ROBOTS + COORDINATORS}
        self.oracle, self.overview = Oracle(), StopOverview()
        self.latches, self.roles, self.releases = {}, {}, []
        self.queue, self.order, self.last_due_s = [], count(), {}
        for name in self.journals:
            self.start(name)

    def after(self, delay_s, action, *arguments):
        heappush(self.queue, (self.now_s + delay_s, next(self.order), action, arguments))

    def delay_s(self):
        return self.rng.choice((0.0, 0.0, 0.1, 1.0)) * DELAY_MAX_S * self.rng.random()

    def start(self, name):
        kept = self.journals[name].load().latch
        self.roles[name] = StopAnnouncer() if name in ROBOTS else FleetStops(name, kept, tuple)
        self.latches[name] = StopLatch(kept) if name in ROBOTS else self.roles[name].latch
        history = [item for one in self.senders if one.robot in ('', name) for item in one.history]
        history += [(act, None) for act, robot in self.releases[-HISTORY:] if robot in ('', name)]
        for act, issued_s in history:
            self.after(self.delay_s(), self.receive, name, replace(act, is_replayed=True),
                       issued_s)

    def receivers(self, robot, may_miss):
        names = [robot] if robot else list(self.journals)
        is_partial = may_miss and self.rng.random() < 0.4
        return self.rng.sample(names, self.rng.randint(1, len(names))) if is_partial else names

    def publish(self, sender, act, issued_s):
        """Send a message; those of one sender keep their order, as on DDS."""
        for name in self.receivers(sender.robot, self.is_lossy):
            due_s = max(self.now_s + self.is_lossy * self.delay_s(),
                        self.last_due_s.get((sender, name), 0.0) + 1e-6)
            self.last_due_s[sender, name] = due_s
            self.after(due_s - self.now_s, self.receive, name, act, issued_s)
        if sender.is_latched:
            sender.history = [*sender.history[1 - HISTORY:], (act, issued_s)]

    def receive(self, name, act, issued_s=None):
        if name in self.latches:
            self.latches[name].hear(
                replace(act, received_ns=self.clocks[name].read_ns(self.now_s)))
            if act.active and name in ROBOTS:
                self.oracle.receive(name, act.source, issued_s)

    def receive_state(self, name, state):
        if name == 'operator':
            self.overview.receive(state, self.now_s)
        elif name in self.latches and name in COORDINATORS:
            self.roles[name].receive_state(state, self.now_s)
        elif name in self.latches:
            for act in relayed(state):
                self.latches[name].hear(act)

    def read_list(self, robot, delay_s):
        """Prepare a release of what is listed now."""
        seen = [one for one in self.overview.held(self.now_s) if one.is_of(robot)]
        release = naming(EmergencyStop('operator', 1, False, is_fleet=not robot), seen, robot)
        self.after(delay_s, self.release, release, robot, [one.stop.source for one in seen],
                   self.now_s)

    def release(self, act, robot, sources=(), read_s=0.0):
        for source in sources:
            self.oracle.release(source, read_s)
        act = replace(act, sent_ns=self.clocks['operator'].read_ns(self.now_s))
        self.releases.append((act, robot))
        for name in self.receivers(robot, self.is_lossy):
            self.after(self.is_lossy * self.delay_s(), self.receive, name, act)

    def act(self):
        rng, sender = self.rng, self.rng.choice(self.senders)
        what = rng.choices(('press', 'reboot', 'list', 'replay', 'own release', 'crash'),
                           (2, 3, 4, 1, 1, 2))[0]
        if what == 'reboot':
            sender.restart(self.now_s)
        if what in ('press', 'reboot'):
            sender.press(rng, self.now_s)
        elif what == 'list':
            self.read_list(sender.robot, self.delay_s())
        elif what == 'replay' and self.releases:
            self.release(*rng.choice(self.releases))
        elif what == 'own release' and not sender.messages_left:
            sender.seq += 1
            self.oracle.release(sender.name, self.now_s)
            self.publish(sender, EmergencyStop(sender.name, sender.seq, False, '', None,
                                               not sender.robot, sender.clock.read_ns(self.now_s)),
                         None)
        elif what == 'crash':
            name = rng.choice(list(self.journals))
            if self.latches.pop(name, None) is None or not self.is_lossy:
                self.start(name)

    def tick(self, is_active=False):
        self.now_s += TICK_S
        if is_active and self.rng.random() < 0.4:
            self.act()
        for sender in self.senders:
            if sender.messages_left:
                self.publish(sender, *sender.message(self.now_s))
        while self.queue and self.queue[0][0] <= self.now_s + 1e-3:
            _, _, action, arguments = heappop(self.queue)
            action(*arguments)
        for name, latch in self.latches.items():
            latch.keep(self.journals[name], self.now_s)
            self.relay(name, latch)
        for robot, sender in self.oracle.due():
            if robot in self.latches:
                self.oracle.check(self.now_s, robot, sender, self.latches[robot])

    def relay(self, name, latch):
        role = self.roles[name]
        states = (role.due(self.now_s, {name: latch.stops} if latch.stops else {})
                  if name in ROBOTS else filter(None, [role.due(self.now_s)]))
        for state in states:
            state = replace(state, sent_ns=self.clocks[name].read_ns(self.now_s))
            for other in self.clocks:
                if other != name and not (self.is_lossy and self.rng.random() < 0.2):
                    self.after(self.is_lossy * self.delay_s(), self.receive_state, other, state)

    def run(self):
        """Return what went wrong: a stop was ignored, did not spread, or cannot be released."""
        for _ in range(ACTIVE_TICKS):
            self.tick(True)
        self.is_lossy = False
        for name in self.journals:
            if name not in self.latches:
                self.start(name)
        for _ in range(round((2.0 * DELAY_MAX_S + 1.5) / TICK_S)):
            self.tick()
        of_fleet = [one.name for one in self.senders if not one.robot]
        for _, sender in self.oracle.due():
            for robot in ROBOTS if sender in of_fleet else ():
                self.oracle.check(self.now_s, robot, sender, self.latches[robot])
        for robot in ('', *ROBOTS):
            self.read_list(robot, 0.0)
        self.tick()
        return self.oracle.violations[:1] + [
            f'{name} cannot be released' for name, latch in self.latches.items() if latch.stops]


@pytest.mark.parametrize('seeds', [100, pytest.param(10_000, marks=pytest.mark.tier('rotation'))])
def test_no_stop_is_ignored_whatever_the_clocks_show(seeds):
    assert {seed: found for seed in range(seeds) if (found := History(seed).run())} == {}


@pytest.mark.parametrize('owner, name, bug', [
    (stop_set, '_numbered', lambda stop: stop),
    (stop_set.StopSet, '_renumbered', lambda stops, stop: stop),
    (stop_set, 'is_prompt', lambda act: True)], ids=['seq', 'same message', 'late release'])
def test_the_oracle_finds_a_missing_rule(owner, name, bug, monkeypatch):
    monkeypatch.setattr(owner, name, bug)
    assert any('ignores' in text for seed in range(200) for text in History(seed).run())
