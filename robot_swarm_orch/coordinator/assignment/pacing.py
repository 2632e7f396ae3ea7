# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Skips allocation rounds while nothing happens, since they would decide nothing.

What only time brings about, such as a low battery, is noticed by the next quiet round. In a large
fleet something always happens, and each round looks at every robot, so its rounds are further
apart. Its trips are longer too, so the wait for a round stays a small share of them.
"""

from math import inf

QUIET_PERIOD_S = 0.5
"""The longest time between two rounds [s]."""

_EAGER_S = 0.35
"""After a change every round is made, until robots have reported what became of it [s]."""

_ROBOTS_PER_S = 2000
"""Rounds look at no more robots than this in a second, up to the quiet period."""


def round_period_s(least_s: float, robots: int) -> float:
    """Return the shortest time between two rounds [s]; least_s: `allocation_period_s`."""
    return max(least_s, min(robots / _ROBOTS_PER_S, QUIET_PERIOD_S))


class Pacing:
    """Decides which rounds of one leadership are made."""

    def __init__(self) -> None:
        """Make the first round."""
        self._situation: object = None
        self._has_changed = True
        self._eager_until_s = self._due_s = -inf

    def wake(self) -> None:
        """Note a change that may give a robot something to do."""
        self._has_changed = True

    def is_due(self, now_s: float, situation: object) -> bool:
        """Return whether to make a round now; a `situation` other than the last is a change."""
        if self._has_changed or situation != self._situation:
            self._eager_until_s = now_s + _EAGER_S
        self._has_changed, self._situation = False, situation
        if self._eager_until_s < now_s < self._due_s:
            return False
        self._due_s = now_s + QUIET_PERIOD_S - 1e-3
        return True
