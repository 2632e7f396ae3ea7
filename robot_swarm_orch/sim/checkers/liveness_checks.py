# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that orders advance and end once faults are over, and that no battery runs empty.

It knows the roadmap, true positions and batteries, and order states: no planner or reservation.
"""

from dataclasses import dataclass
from math import ceil, dist
from typing import List, Mapping, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import OrderState
from scipy.sparse.csgraph import shortest_path

STALL = 'stall:'
"""Marks the findings that are a lack of progress."""

_NODE_S = 2.0  # to slow down, turn and speed up, on average
_TIMERS_S = 30.0  # for an election, a lost robot's return and retries
_MOVED_M = 0.05
_ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED, OrderState.REFUSED)


def longest_trip_s(site: Site, speeds_mps: Mapping[str, float]) -> float:
    """Return the longest time that one of some robots, alone, needs between two nodes."""
    return max(_diameter_s(site, speed_mps, sorted(set(site.points) - barred))
               for speed_mps, barred in {
                   (min(speed_mps, site.loaded_limits(name).speed_mps), site.barred_to(name))
                   for name, speed_mps in speeds_mps.items()})


def _diameter_s(site: Site, speed_mps: float, nodes: Sequence[int]) -> float:
    times_s = np.zeros((site.real_count, site.real_count))
    for a in nodes:
        for b in site.successors[a]:
            times_s[a, b] = lane_s(site, a, b, speed_mps)
    return float(shortest_path(times_s[nodes][:, nodes].copy()).max())


def lane_s(site: Site, a: int, b: int, speed_mps: float) -> float:
    """Return a generous time for one lane, with its turn, door or lift."""
    if (a, b) in site.rides:
        return site.rides[a, b] + site.guards[b].opens_s
    time_s = _NODE_S + site.edge_length_m(a, b) / min(speed_mps, site.speed_mps(a, b))
    device = site.guards.get(b)
    if device is None:
        return time_s
    # A door has to open; a lift may first have to come from the farthest level.
    return time_s + device.opens_s + device.rides_s * max(0, len(device.levels) - 1)


@dataclass(frozen=True)
class LivenessLimits:
    """
    Time limits while orders are open.

    standstill_s: without any motion. advance_s: without any order advancing. charging_s: the most
    by which charging extends these two. order_s: what each order adds to the limit for all.
    """

    standstill_s: float
    advance_s: float
    charging_s: float
    order_s: float

    def all_orders_s(self, orders: int) -> float:
        """Return the limit for all of some orders to end."""
        return self.advance_s + self.charging_s + orders * self.order_s


def liveness_limits(robots: int, chargers: int, trip_s: float, handling_s: float,
                    charge_s: float) -> LivenessLimits:
    """
    Return the limits that a fleet meets even if only one robot moves at a time.

    Before an order advances, every robot may make one trip to give way, and the order's robot one
    to a charger and one to its goal. trip_s: see `longest_trip_s`. handling_s: a pick and a drop.
    charge_s: a full charge.
    """
    return LivenessLimits(
        standstill_s=_TIMERS_S + handling_s + trip_s,
        advance_s=_TIMERS_S + handling_s + (robots + 2) * trip_s,
        charging_s=ceil(robots / chargers) * charge_s if chargers else 0.0,
        order_s=4.0 * trip_s + handling_s + charge_s)


class LivenessChecker(Checker):
    """
    Finds deadlock, livelock, starvation and empty batteries.

    An order advances when it reaches a state for the first time, so passing it from robot to robot
    is no progress. `longest_share` is the largest part of the limit for that used so far.
    `has_advanced` says whether an order did so since the previous call of `feed`.
    """

    def __init__(self, robots: Sequence[str], limits: LivenessLimits, calm_s: float):
        """Begin a run; calm_s: when the last fault has ended and the last order is submitted."""
        self._robots, self._limits, self._calm_s = robots, limits, calm_s
        self._seen: Set[Tuple[str, OrderState]] = set()
        self._positions: List[Tuple[float, float]] = []
        self._batteries: List[float] = []
        self._time_s = self._charged_s = 0.0
        self._advanced_s = self._moved_s = calm_s
        self._charged_at_move_s = 0.0
        self.longest_share = 0.0
        self.has_advanced = False

    def note_fault(self, end_s: float) -> None:
        """Count from the end of a fault whose time was not known at the start."""
        self._calm_s = max(self._calm_s, end_s)
        self._advanced_s = max(self._advanced_s, self._calm_s)
        self._moved_s = max(self._moved_s, self._calm_s)

    def feed(self, time_s: float, orders: Mapping[str, OrderState],
             positions: Sequence[Tuple[float, float]], batteries: Sequence[float]) -> None:
        """Check the states of all submitted orders, and true positions [m] and charges."""
        for robot, battery in zip(self._robots, batteries):
            if battery <= 0.0:
                self.report(time_s, f'the battery of {robot} is empty', once=robot)
        if time_s > self._calm_s and any(
                now > before for now, before in zip(batteries, self._batteries)):
            self._charged_s += time_s - self._time_s
        self._time_s, self._batteries = time_s, list(batteries)
        self.has_advanced = not self._seen.issuperset(orders.items())
        if self.has_advanced:
            self._seen.update(orders.items())
            self._advanced_s = self._moved_s = max(time_s, self._calm_s)
            self._charged_s = self._charged_at_move_s = 0.0
        if not self._positions or max(map(dist, positions, self._positions)) > _MOVED_M:
            self._positions, self._moved_s = list(positions), max(time_s, self._calm_s)
            self._charged_at_move_s = self._charged_s
        waiting = [name for name, state in orders.items() if state not in _ENDED]
        if waiting:
            self._check_limits(time_s, len(orders), ', '.join(waiting))

    def _check_limits(self, time_s: float, orders: int, waiting: str) -> None:
        limits = self._limits
        advance_s = limits.advance_s + min(self._charged_s, limits.charging_s)
        standstill_s = limits.standstill_s + min(self._charged_s - self._charged_at_move_s,
                                                 limits.charging_s)
        self.longest_share = max(self.longest_share, (time_s - self._advanced_s) / advance_s)
        for what, since_s, limit_s in (
                ('no robot has moved', self._moved_s, standstill_s),
                ('no order has advanced', self._advanced_s, advance_s),
                ('not all orders have ended', self._calm_s, limits.all_orders_s(orders))):
            if time_s - since_s > limit_s:
                self.report(time_s, f'{STALL} {what} since {since_s:.1f} s (limit {limit_s:.0f} '
                            f's); open orders: {waiting}', once=what)
