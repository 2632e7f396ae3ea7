# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The invariant checker for emergency stops: a stop ends only by a release that was meant for it.

It knows nothing of ids, relays or clocks. Operators tell it what they issue and what they mean to
release. It tells stops apart by their reasons. A panel that restarts uses its reason again, and
the message of that second press is recognized as an object, whatever its fields are.
"""

from typing import Dict, Hashable, Iterable, List, Set, Tuple, Union

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.types import EmergencyStop

Press = Tuple[str, int]  # reason, and how often it was issued before


class StopChecker(Checker):
    """Compares the stops that robots keep with what operators did."""

    def __init__(self) -> None:
        """Start before the first stop."""
        self._scopes: Dict[str, str] = {}  # reason -> its robot, '' for the fleet
        self._latest: Dict[str, int] = {}  # reason -> its newest press
        self._repeats: Dict[int, Tuple[EmergencyStop, Press]] = {}  # by `id` of the message
        self._released: Set[Press] = set()
        # journal -> (program, the stops that it had time to write, those of its last tick)
        self._received: Dict[Hashable, Tuple[Hashable, Set[Press], Set[Press]]] = {}

    @property
    def has_stops(self) -> bool:
        """Return whether any stop was issued, so that there is something to check."""
        return bool(self._scopes)

    def stopped(self, reason: str, robot: str) -> None:
        """Note a stop of a robot, or of the fleet ('')."""
        self._scopes[reason], self._latest[reason] = robot, 0

    def stopped_again(self, message: EmergencyStop) -> None:
        """Note a new stop with the reason of an earlier one."""
        self._latest[message.reason] += 1
        self._repeats[id(message)] = message, (message.reason, self._latest[message.reason])

    def presses(self, reasons: Iterable[str]) -> List[Press]:
        """Return the stops with some reasons that were issued so far."""
        return [(reason, number) for reason in reasons
                for number in range(self._latest.get(reason, -1) + 1)]

    def released(self, presses: Iterable[Press]) -> None:
        """Note a release that is meant for these stops."""
        self._released.update(presses)

    def issued(self, robot: str) -> List[str]:
        """Return the stops of a scope that were issued so far."""
        return [reason for reason, scope in self._scopes.items() if scope == robot]

    def is_released(self, reason: str) -> bool:
        """Return whether some release was meant for a stop."""
        return (reason, 0) in self._released

    def feed(self, now_s: float, robot: str, journal: Hashable, program: Hashable,
             received: Iterable[Union[str, EmergencyStop]], kept: Iterable[str],
             moves: bool) -> None:
        """
        Check one tick of a robot: the stops that it received, those it keeps, and its command.

        received: messages, or only their reasons. A program that died may have lost the stops of
        its last tick, and no others.
        """
        before, written, last = self._received.get(journal, (program, set(), set()))
        if before == program:
            written |= last
        last, held = set(map(self._press, received)), set(kept)
        self._received[journal] = program, written, last
        due = {reason for reason, _ in (written | last) - self._released}
        for reason in sorted(due - held):
            self._find(now_s, f'{robot} has ended the stop {reason!r} without a release for it')
        for reason in sorted(held):
            if self._scopes.get(reason, '') not in ('', robot):
                self._find(now_s, f'{robot} keeps the stop {reason!r}, which is for another robot')
        if moves and (due or held):
            self._find(now_s, f'{robot} moves during the stop {min(due | held)!r}')

    def _press(self, stop: Union[str, EmergencyStop]) -> Press:
        if id(stop) in self._repeats:
            return self._repeats[id(stop)][1]
        return stop if isinstance(stop, str) else stop.reason, 0

    def _find(self, now_s: float, text: str) -> None:
        if len(self.violations) < 10:
            self.report(now_s, text)
