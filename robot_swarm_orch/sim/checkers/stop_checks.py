# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The invariant checker for emergency stops: a stop ends only by a release that was meant for it.

It knows nothing of ids, numbers or relays. Each stop has a reason of its own, and operators tell
the checker what they issue and what they mean to release.
"""

from typing import Dict, Hashable, Iterable, List, Set, Tuple


class StopChecker:
    """Compares the stops that robots keep with what operators did."""

    def __init__(self) -> None:
        """Start before the first stop."""
        self.violations: List[str] = []
        self._scopes: Dict[str, str] = {}  # reason -> its robot, '' for the fleet
        self._released: Set[str] = set()
        # journal -> (program, the stops that it had time to write, those of its last tick)
        self._received: Dict[Hashable, Tuple[Hashable, Set[str], Set[str]]] = {}

    @property
    def has_stops(self) -> bool:
        """Return whether any stop was issued, so that there is something to check."""
        return bool(self._scopes)

    def stopped(self, reason: str, robot: str) -> None:
        """Note a stop of a robot, or of the fleet ('')."""
        self._scopes[reason] = robot

    def released(self, reasons: Iterable[str]) -> None:
        """Note a release that is meant for these stops."""
        self._released.update(reasons)

    def issued(self, robot: str) -> List[str]:
        """Return the stops of a scope that were issued so far."""
        return [reason for reason, scope in self._scopes.items() if scope == robot]

    def is_released(self, reason: str) -> bool:
        """Return whether some release was meant for a stop."""
        return reason in self._released

    def feed(self, now_s: float, robot: str, journal: Hashable, program: Hashable,
             received: Iterable[str], kept: Iterable[str], moves: bool) -> None:
        """
        Check one tick of a robot: the stops that it received, those it keeps, and its command.

        A program that died may have lost the stops of its last tick, and no others.
        """
        before, written, last = self._received.get(journal, (program, set(), set()))
        if before == program:
            written |= last
        last, held = set(received), set(kept)
        self._received[journal] = program, written, last
        due = (written | last) - self._released
        for reason in sorted(due - held):
            self._find(now_s, f'{robot} has ended the stop {reason!r} without a release for it')
        for reason in sorted(held):
            if self._scopes.get(reason, '') not in ('', robot):
                self._find(now_s, f'{robot} keeps the stop {reason!r}, which is for another robot')
        if moves and (due or held):
            self._find(now_s, f'{robot} moves during the stop {min(due | held)!r}')

    def _find(self, now_s: float, text: str) -> None:
        if len(self.violations) < 10:
            self.violations.append(f'{now_s:.2f} s: {text}')
