# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The invariant checkers of the link between robots and relays.

They know nothing of ids, sessions or channels. Stops are told apart by their reasons, and a relay
knows of a stop once a message of it has waited in one of its subscriptions at the start of a step.
"""

from collections import Counter, defaultdict
from math import inf
from typing import Collection, Dict, Iterable, Optional, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker

CONTACTS_MAX = 5
"""A robot that has heard a relay this often must have the stops that this relay knows of."""

MISSED_MAX = 10
"""A robot must not get this many leases in a row without a state that it needs."""

_RECENT_S = 0.3


class LinkStopChecker(Checker):
    """Finds stops that a relay keeps from a robot, that end by themselves, or that return."""

    def __init__(self) -> None:
        """Start before the first stop."""
        self.leases_checked = 0  # those from a relay that knew of a stop
        self._in_force: Dict[str, Optional[str]] = {}  # reason -> its robot; None: the fleet
        self._contacts: Dict[str, Counter[Tuple[str, str]]] = defaultdict(Counter)
        self._due: Dict[str, Dict[str, str]] = defaultdict(dict)  # robot -> reason -> why
        self._held: Dict[str, Set[str]] = defaultdict(set)
        self.ended: Dict[str, Set[str]] = defaultdict(set)

    def stopped(self, reason: str, robot: Optional[str]) -> None:
        """Note a stop of a robot, or of the fleet."""
        self._in_force[reason] = robot

    def released(self, reason: str) -> None:
        """Note a release that is meant for a stop."""
        self._in_force.pop(reason, None)

    def restarted(self, robot: str) -> None:
        """Note that a robot has lost what arrived after its last tick."""
        self._due.pop(robot, None)
        self._contacts.pop(robot, None)

    def received(self, robot: str, relay: str, known: Iterable[str], has_lease: bool) -> None:
        """Note that a robot has heard a relay, which knew of some stops when it sent."""
        reasons = [one for one in known
                   if one in self._in_force and self._in_force[one] in (None, robot)]
        self.leases_checked += has_lease and bool(reasons)
        for reason in reasons:
            self._contacts[robot][relay, reason] += 1
            if has_lease:
                self._due[robot][reason] = f'got a lease through {relay}'
            elif self._contacts[robot][relay, reason] >= CONTACTS_MAX:
                self._due[robot].setdefault(reason, f'is connected to {relay}')

    def feed(self, now_s: float, robot: str, held: Set[str]) -> None:
        """Check the stops that a robot keeps after a tick."""
        gone, self._held[robot] = self._held[robot] - held, held
        due = {**dict.fromkeys(gone, 'had it before'), **self._due.pop(robot, {})}
        for reason in sorted(self._in_force.keys() & due.keys() - held):
            self.report(now_s, f'{robot} lacks the stop {reason!r}, although it {due[reason]}',
                        (robot, reason))
        for reason in sorted(self.ended[robot] & held):
            self.report(now_s, f'the released stop {reason!r} has returned to {robot}',
                        (robot, reason))
        self.ended[robot] |= gone


class ZoneStateChecker(Checker):
    """Finds a robot with a working link that does not get the states of one in its free zone."""

    def __init__(self) -> None:
        """Start before the first state."""
        self._published_s: Dict[str, float] = {}
        self._missed: Dict[str, Dict[str, int]] = defaultdict(dict)

    def published(self, now_s: float, robot: str) -> None:
        """Note that a robot's state has reached the wired network."""
        self._published_s[robot] = now_s

    def feed(self, now_s: float, robot: str, unheard: Collection[str], has_lease: bool) -> None:
        """Check a tick; `unheard` are the others with a spot in its zone, but no new state."""
        missed = self._missed[robot] = {
            other: self._missed[robot].get(other, 0) + (
                has_lease and now_s - self._published_s.get(other, -inf) <= _RECENT_S)
            for other in unheard}
        for other in unheard:
            if missed[other] >= MISSED_MAX:
                self.report(now_s, f'{robot} gets no states of {other}, which has a spot in its '
                            'free zone', (robot, other))
