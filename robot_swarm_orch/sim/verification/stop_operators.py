# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Operators and panels that stop and release a simulated fleet at random, from several sources.

Their messages reach all receivers or a few, and come again later: published anew, or out of the
publisher's history. The network adds delay, loss, duplicates and reordering.
"""

from dataclasses import replace
from functools import partial
from heapq import heappop, heappush
from itertools import count
import random
from typing import Callable, List, Sequence, Tuple

from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.stop_topics import StopTopics, unix_ns
from robot_swarm_orch.stops.overview import naming, StopOverview
from robot_swarm_orch.types import EmergencyStop

_SOURCES = ('gateway', 'terminal', 'panel', '')
_OWN_ROBOTS = 3  # so few robots get stops of their own, so that those overlap
_CLEAR_EVERY_S = 0.5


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
        self._rng.choices((self._stop, self._release, self._release_unnamed, self._replay_release),
                          (5, 4, 1, 1))[0](robot)

    def _stop(self, robot: str) -> None:
        number = next(self._numbers)
        # Some have no number, and some come from a clock that was set back.
        seq = self._rng.choice((0, number, 1000 + number, 1000 + number))
        reason = f'stop {number} of {robot or "the fleet"}'
        self._judge.stopped(reason, robot)
        self._send(EmergencyStop(self._rng.choice(_SOURCES), seq, True, reason), robot)

    def _release(self, robot: str) -> None:
        """Read the stops, and release all or some of one scope after a while."""
        seen = [one for one in self._overview.held(self._now_s) if one.is_of(robot)]
        if self._rng.random() < 0.3:
            seen = [one for one in seen if self._rng.random() < 0.5]
        release = naming(self._new_release(), seen, robot)

        def confirm() -> None:
            self._judge.released(one.stop.reason for one in seen)
            self._send(release, robot)
        self._after(self._rng.uniform(0.0, 2.0), confirm)

    def _release_unnamed(self, robot: str) -> None:
        """Release as programs of earlier releases do: meant for all stops so far of one scope."""
        self._judge.released(self._judge.issued(robot))
        self._send(self._new_release(), robot)

    def _replay_release(self, robot: str) -> None:
        """Let a publisher appear whose history has a release that was meant for none of these."""
        self._topics.publish(self._now_s, replace(self._new_release(), is_replayed=True), robot)

    def _release_all(self) -> None:
        held = self._overview.held(self._now_s)
        self._judge.released(one.stop.reason for one in held)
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
        sent = replace(act, sent_ns=unix_ns(self._now_s))
        topics.publish(self._now_s, sent, robot, few)
        copies = [sent, replace(sent, is_replayed=True)]
        if act.active or act.ends is not None:  # an unnamed release means what precedes it
            copies.append(act)
        for _ in range(rng.randint(0, 3)):
            self._after(rng.choice((0.1, 1.0, 10.0)) * rng.random(),
                        partial(self._publish, rng.choice(copies), robot))

    def _publish(self, act: EmergencyStop, robot: str) -> None:
        self._topics.publish(self._now_s, act, robot)

    def _after(self, delay_s: float, action: Callable[[], None]) -> None:
        heappush(self._later, (self._now_s + delay_s, next(self._numbers), action))
