# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Operators and panels that stop and release a simulated fleet at random, from several sources.

Their messages reach all receivers or a few, and come again later: published anew, or out of the
publisher's history. The network adds delay, loss, duplicates and reordering.

In most runs each source's clock is wrong by up to a day, and steps. Panels restart and press again
with the same `seq`. Releases that name no stops rely on correct clocks to spare a later stop,
so they are published in the other runs.
"""

from dataclasses import replace
from functools import partial
from heapq import heappop, heappush
from itertools import count
import random
from typing import Callable, Dict, List, Sequence, Tuple

from robot_swarm_orch.domain.stops.overview import naming, StopOverview
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.stop_topics import StopTopics, unix_ns
from robot_swarm_orch.types import EmergencyStop

_SOURCES = ('gateway', 'terminal', 'panel', '')
_OWN_ROBOTS = 3  # so few robots get stops of their own, so that those overlap
_CLEAR_EVERY_S = 0.5
_DAY_NS = 86_400 * 10 ** 9


class StopOperators:
    """Acts at random between two times [s]; after that, releases every stop that it sees."""

    def __init__(self, seed: int, topics: StopTopics, judge: StopChecker, robots: Sequence[str],
                 span_s: Tuple[float, float], gap_s: float = 1.5):
        """Act about once in `gap_s`; `count` says how often that has happened."""
        self.count = 0
        self._rng = random.Random(f'stops {seed}')
        self._topics, self._judge, self._robots = topics, judge, list(robots)
        self._due_s, self._end_s = span_s
        self._gap_s, self._now_s = gap_s, 0.0
        self._numbers = count(1)
        self._has_wrong_clocks = self._rng.random() < 0.7
        self._offsets_ns: Dict[str, int] = {}
        self._pressed: List[Tuple[EmergencyStop, str]] = []  # by panels that have not restarted
        self._later: List[Tuple[float, int, Callable[[], None]]] = []
        self._overview = StopOverview()
        topics.subscribe(lambda state: self._overview.receive(state, self._now_s))

    def step(self, now_s: float) -> None:
        """Do what is due."""
        self._now_s = now_s
        while self._later and self._later[0][0] <= now_s:
            heappop(self._later)[2]()
        if now_s < self._due_s:
            return
        if now_s >= self._end_s:
            self._due_s, self._later = now_s + _CLEAR_EVERY_S, []
            self._release_all()
            return
        self._due_s = now_s + self._rng.expovariate(1.0 / self._gap_s)
        self.count += 1
        robot = self._rng.choice(('', self._rng.choice(self._robots[:_OWN_ROBOTS])))
        self._rng.choices((self._stop, self._press, self._restart_panel, self._release,
                           self._release_unnamed, self._replay_release),
                          (3, 2, 2, 5, 0 if self._has_wrong_clocks else 1, 1))[0](robot)

    def _clock_ns(self, source: str) -> int:
        """Read the clock of a source, which may step first."""
        if self._has_wrong_clocks and (source not in self._offsets_ns or self._rng.random() < 0.3):
            self._offsets_ns[source] = self._rng.randint(-_DAY_NS, _DAY_NS)
        return unix_ns(self._now_s) + (
            2 * _DAY_NS + self._offsets_ns[source] if self._has_wrong_clocks else 0)

    def _stop(self, robot: str) -> None:
        number = next(self._numbers)
        # Some have no number, and some a lower one than their source had before.
        seq = self._rng.choice((0, number, 1000 + number, 1000 + number))
        reason = f'stop {number} of {robot or "the fleet"}'
        self._judge.stopped(reason, robot)
        self._send(EmergencyStop(self._rng.choice(_SOURCES), seq, True, reason), robot)

    def _press(self, robot: str) -> None:
        """Let a new panel publish one message, to all receivers."""
        source = f'panel {next(self._numbers)}'
        act = EmergencyStop(source, self._rng.choice((0, 1)), True,
                            f'{source} of {robot or "the fleet"}', sent_ns=self._clock_ns(source))
        self._judge.stopped(act.reason, robot)
        self._pressed.append((act, robot))
        self._topics.publish(self._now_s, act, robot)

    def _restart_panel(self, robot: str) -> None:
        """Let a panel restart and press again; without a real-time clock, its time starts anew."""
        if not self._pressed:
            self._press(robot)
            return
        act, robot = self._pressed[0]
        if not self._judge.is_released(act.reason) and self._rng.random() < 0.8:
            self._release(robot)  # most faults show only after the first press was released
            self._after(self._rng.uniform(2.0, 4.0), partial(self._restart_panel, robot))
            return
        del self._pressed[0]
        self._offsets_ns.pop(act.source, None)
        again = replace(act, sent_ns=self._clock_ns(act.source))
        if self._has_wrong_clocks and self._rng.random() < 0.3:
            again = replace(act, sent_ns=act.sent_ns + self._rng.randint(-10 ** 9, 10 ** 9))
        self._judge.stopped_again(self._topics.publish(self._now_s, again, robot))

    def _release(self, robot: str) -> None:
        """Read the stops, and release all or some of one scope after a while."""
        seen = [one for one in self._overview.held(self._now_s) if one.is_of(robot)]
        if self._rng.random() < 0.3:
            seen = [one for one in seen if self._rng.random() < 0.5]
        release = naming(self._new_release(), seen, robot)
        meant = self._judge.presses(one.stop.reason for one in seen)

        def confirm() -> None:
            self._judge.released(meant)
            self._send(release, robot)
        self._after(self._rng.uniform(0.0, 2.0), confirm)

    def _release_unnamed(self, robot: str) -> None:
        """Release as programs of earlier releases do: meant for all stops so far of one scope."""
        self._judge.released(self._judge.presses(self._judge.issued(robot)))
        self._send(self._new_release(), robot)

    def _replay_release(self, robot: str) -> None:
        """Let a publisher appear whose history has a release that was meant for none of these."""
        self._topics.publish(self._now_s, replace(self._new_release(), is_replayed=True), robot)

    def _release_all(self) -> None:
        held = self._overview.held(self._now_s)
        self._judge.released(self._judge.presses(one.stop.reason for one in held))
        for robot in ('', *self._robots):
            release = naming(self._new_release(), held, robot)
            if release.ends:
                self._topics.publish(self._now_s, release, robot)

    def _new_release(self) -> EmergencyStop:
        return EmergencyStop(self._rng.choice(_SOURCES), 1000 + next(self._numbers), False)

    def _send(self, act: EmergencyStop, robot: str) -> None:
        """Publish to all receivers or a few, and let copies follow."""
        rng, topics = self._rng, self._topics
        everybody = [*self._robots, *topics.coordinators]
        few = rng.sample(everybody, rng.randint(1, 2)) if rng.random() < 0.4 else None
        sent = replace(act, sent_ns=self._clock_ns(act.source))
        topics.publish(self._now_s, sent, robot, few)
        copies = [sent, replace(sent, is_replayed=True)]
        if act.active or act.ends is not None:  # an unnamed release means what precedes it
            copies.append(act)
        for _ in range(rng.randint(0, 3)):
            self._after(rng.choice((0.1, 1.0, 10.0)) * rng.random(),
                        partial(self._publish, rng.choice(copies), robot))

    def _publish(self, act: EmergencyStop, robot: str) -> None:
        self._topics.publish(
            self._now_s, replace(act, sent_ns=act.sent_ns or self._clock_ns(act.source)), robot)

    def _after(self, delay_s: float, action: Callable[[], None]) -> None:
        heappush(self._later, (self._now_s + delay_s, next(self._numbers), action))
