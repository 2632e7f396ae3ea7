# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Verifies by the battery's readings that a robot on a charger is charging.

A charger has failed when the reading falls, or does not rise for long. It is then avoided, and
after a growing delay it is tried again. Any robot that gains charge there clears the failure.
The fault may also be the robot's, so a robot without a working charger tries those at which only
others have failed.
"""

from dataclasses import dataclass, field
from math import isnan
from typing import Dict, Iterable, List, Sequence, Set

FULL = 0.97
"""A battery counts as full from this charge."""

_RISE = 0.015            # more than one step of a coarse reading: the battery is charging
_FALL = 0.029            # three such steps: it is not
_STEPS_DOWN = 3          # a fine reading that only falls is believed after so many steps
_HANDSHAKE_S = 45.0      # and after this time, which a charger may need to start
_FLAT_S = 1200.0         # even a charger that takes a day adds a percent about this often
_TOPPING_UP = 0.9        # above this, a working charger may pause and let the charge sink
_CHARGE_LIMIT = 0.75     # above this, a reading that stays flat is the battery's own limit
_RETRY_S, _RETRY_MAX_S = 120.0, 1800.0


@dataclass
class _Stay:
    """One robot's readings at one charger."""

    charger: str
    last: float
    low: float
    low_s: float
    peak: float
    peak_s: float
    rose_s: float
    steps_down: int = 0
    is_failing: bool = False
    is_at_limit: bool = False


@dataclass
class _Failure:
    """A charger that gave no current, to which robots, and when to try it again."""

    retry_s: float
    delay_s: float
    robots: Set[str] = field(default_factory=set)


class ChargerHealth:
    """Which chargers work; `rate` is the charge per second measured last, 0 if unknown."""

    def __init__(self, now_s: float, failed: Iterable[str] = ()):
        """Start with the chargers that an earlier leader found to have failed."""
        self.rate = 0.0
        self._stays: Dict[str, _Stay] = {}
        self._failures = {name: _Failure(now_s + _RETRY_S, _RETRY_S) for name in failed}

    def receive(self, now_s: float, robot: str, charger: str, battery: float) -> None:
        """Take in a robot's reading; charger: the one on which it stands, '' for none."""
        if not charger:
            self._stays.pop(robot, None)
        elif not isnan(battery):
            stay = self._stays.get(robot)
            if stay is None or stay.charger != charger:
                stay = self._stays[robot] = _Stay(charger, battery, battery, now_s, battery,
                                                  now_s, now_s)
            self._follow(now_s, stay, battery)
            self._judge(now_s, robot, stay, battery)

    @staticmethod
    def _follow(now_s: float, stay: _Stay, battery: float) -> None:
        if battery > stay.last:
            stay.rose_s, stay.steps_down = now_s, 0
        elif battery < stay.last:
            stay.steps_down += 1
        if battery > stay.peak:
            stay.peak, stay.peak_s = battery, now_s
        if battery < stay.low:
            stay.low, stay.low_s = battery, now_s
        stay.last = battery

    def _judge(self, now_s: float, robot: str, stay: _Stay, battery: float) -> None:
        is_flat = now_s - stay.peak_s >= _FLAT_S
        stay.is_at_limit = is_flat and battery >= _CHARGE_LIMIT
        if battery - stay.low >= _RISE:
            if now_s > stay.low_s and battery < _TOPPING_UP:
                self.rate = (battery - stay.low) / (now_s - stay.low_s)
            stay.low, stay.low_s, stay.is_failing = battery, now_s, False
            if battery < stay.peak and stay.charger in self._failures:
                stay.peak, stay.peak_s = battery, now_s
            self._failures.pop(stay.charger, None)
        elif not stay.is_failing and battery < _TOPPING_UP and (
                min(stay.peak, _TOPPING_UP) - battery >= _FALL
                or is_flat and not stay.is_at_limit
                or stay.steps_down >= _STEPS_DOWN and now_s - stay.rose_s >= _HANDSHAKE_S):
            self._fail(now_s, robot, stay)

    def note_docking_failure(self, now_s: float, robot: str) -> None:
        """Count the charger on which a robot stands as failed: the robot could not dock."""
        stay = self._stays.get(robot)
        if stay is not None and not stay.is_failing:
            self._fail(now_s, robot, stay)

    def _fail(self, now_s: float, robot: str, stay: _Stay) -> None:
        stay.is_failing = True
        failure = self._failures.setdefault(stay.charger, _Failure(now_s, 0.5 * _RETRY_S))
        failure.delay_s = min(2.0 * failure.delay_s, _RETRY_MAX_S)
        failure.retry_s = now_s + failure.delay_s
        failure.robots.add(robot)

    @property
    def failed(self) -> List[str]:
        """Return the chargers that gave no current when they were last used, sorted."""
        return sorted(self._failures)

    def is_failing(self, robot: str) -> bool:
        """Return whether a robot stands on a charger that gives it no current."""
        return robot in self._stays and self._stays[robot].is_failing

    def has_failed(self, charger: str, robot: str) -> bool:
        """Return whether a charger gave this robot no current, and has not worked since."""
        return charger in self._failures and robot in self._failures[charger].robots

    def is_full(self, robot: str, battery: float) -> bool:
        """Return whether a robot has all the charge that it can get."""
        return battery >= FULL or robot in self._stays and self._stays[robot].is_at_limit

    def is_due(self, now_s: float, charger: str) -> bool:
        """Return whether a failed charger is to be tried again."""
        return charger in self._failures and now_s >= self._failures[charger].retry_s

    def usable(self, chargers: Sequence[str], robot: str = '') -> Sequence[str]:
        """Return the chargers that work; without any, those that are the best hope for a robot."""
        failures = self._failures
        if not failures:
            return chargers
        return ([name for name in chargers if name not in failures]
                or [name for name in chargers if not self.has_failed(name, robot)] or chargers)

    def keep_only(self, chargers: Sequence[str]) -> None:
        """Forget the failures of chargers that the site no longer has."""
        self._failures = {name: one for name, one in self._failures.items() if name in chargers}
