# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds motion without progress, from true positions and charges.

A check for standstill misses a fleet that keeps driving and gets nothing done.
"""

from collections import Counter
from typing import Dict, Iterable, Sequence, Set

from robot_swarm_orch.domain.stalls import LIVELOCK, Stall
from robot_swarm_orch.sim.checkers.checker import Checker

_VISITS_PER_TRIP = 2  # a robot that makes way passes a node on its way out, and back
_EXTRA_TRIPS = 4      # the order's robot to a charger and to its goal, and the same for this one
_USEFUL_CHARGE = 0.1
_KEPT_SHARE = 0.5


class MotionChecker(Checker):
    """
    Reports a robot that is sent back and forth, and a battery that falls although it can charge.

    Before some order advances, each robot may make one trip, and a few more lead to chargers and
    goals. A robot may have to make way for each of these. Feed it only while no fault lasts.
    """

    def __init__(self, robots: Sequence[str], low: float):
        """Take the state of charge below which a robot is due to charge."""
        self._robots, self._low = robots, low
        self._visits_max = _VISITS_PER_TRIP * (len(robots) + _EXTRA_TRIPS)
        self._visits: Dict[str, Counter[str]] = {name: Counter() for name in robots}
        self._charge_at_progress: Dict[str, float] = {}
        self._nodes: Dict[str, str] = {}
        self._charged_to: Dict[str, float] = {}  # of robots that were on a charger, and are low

    def feed(self, time_s: float, has_advanced: bool, nodes: Sequence[str],
             charges: Sequence[float], on_chargers: Sequence[bool]) -> None:
        """
        Take whether an order has just advanced, and the state of each robot.

        That is its nearest node, its charge, and whether it is on a charger that has power.
        """
        for robot, node, charge, on_charger in zip(self._robots, nodes, charges, on_chargers):
            self._check_visits(time_s, robot, has_advanced, node, charge)
            self._check_charge(time_s, robot, charge, on_charger)
            self._nodes[robot] = node

    def _check_visits(self, time_s: float, robot: str, has_advanced: bool, node: str,
                      charge: float) -> None:
        visits = self._visits[robot]
        lowest = min(charge, self._charge_at_progress.get(robot, charge))
        if has_advanced or charge - lowest >= _USEFUL_CHARGE:
            visits.clear()
            lowest = charge
        self._charge_at_progress[robot] = lowest
        if node == self._nodes.get(robot):
            return
        visits[node] += 1
        if visits[node] > self._visits_max:
            self.report(time_s, f'shuttling: {robot} has come to {node} {visits[node]} times, '
                        'while no order has advanced', once=('visits', robot))

    def _check_charge(self, time_s: float, robot: str, charge: float, on_charger: bool) -> None:
        if charge >= self._low:
            self._charged_to.pop(robot, None)
        elif on_charger:
            self._charged_to[robot] = max(charge, self._charged_to.get(robot, 0.0))
        elif charge < _KEPT_SHARE * self._charged_to.get(robot, 0.0):
            self.report(time_s, f'battery_falls: {robot} was on a working charger with '
                        f'{self._charged_to[robot]:.0%}, and has only {charge:.0%} left',
                        once=('charge', robot))


class LivelockAlertChecker(Checker):
    """Reports a livelock alert that is raised after the faults: it or the fleet is wrong."""

    def __init__(self, calm_s: float):
        """Begin a run; calm_s: when the last fault has ended."""
        self._calm_s = calm_s
        self._excused: Set[str] = set()  # named in an alert ever since the faults

    def feed(self, time_s: float, stalls: Iterable[Stall]) -> None:
        """Take all current stalls."""
        alerts = {stall.culprit: stall for stall in stalls if stall.cause == LIVELOCK}
        self._excused = {robot for robot in alerts
                         if time_s <= self._calm_s or robot in self._excused}
        for robot, stall in alerts.items():
            if robot not in self._excused:
                self.report(time_s, f'livelock_alert: {stall.text}', once=robot)
