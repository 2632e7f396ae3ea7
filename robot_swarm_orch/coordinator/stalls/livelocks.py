# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that are sent back and forth between changing goals, so that each trip looks healthy.

A robot *achieves* something when an order or a leg of it ends, it picks or drops a load, it gains
charge, or it rests. It makes *progress* when it reaches a node for the first time with its present
order, since it last achieved something. A livelock repeats itself, so that ends.

Making way is useful if another robot makes progress. So each robot leaves the time of the latest
progress that it knows on its nodes, and takes over a later time from them. That time spreads along
any chain of robots that make way for each other, at a constant cost for each node.

A robot is in a livelock when it has entered one node `RETURNS` times since that progress, which is
at least `LIVELOCK_S` old. If it holds up a robot that does not advance, twice as many entries are
a livelock even while others pass.
"""

from collections import deque
from copy import copy
from math import inf
from typing import Deque, Dict, Iterable, Mapping, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.coordinator.stalls.blockers import Fleet
from robot_swarm_orch.coordinator.stalls.trips import Trip
from robot_swarm_orch.domain.stalls import LIVELOCK
from robot_swarm_orch.types import Report

RETURNS = 8
LIVELOCK_S = 60.0

REST_S = 60.0
"""A robot that has been stopped for so long is not being sent back and forth [s]."""

_USEFUL_CHARGE = 0.05
_MOVING_MPS = 0.05


class _Work(NamedTuple):
    order_id: str = ''
    leg: int = 0
    is_carrying: bool = False


class _History:
    """Where one robot has been since it last achieved something."""

    def __init__(self, now_s: float, node: int, work: _Work):
        self.node, self.work = node, work
        self.progress_s = self.moved_s = now_s
        self.lowest_charge = inf
        self.goal, self.goal_since_s = -1, now_s
        self.seen: Set[Tuple[str, int]] = set()  # order and node
        self.entries_s: Dict[int, Deque[float]] = {}  # the latest ones, of nodes entered again
        # The latest time since which it has entered one node `RETURNS` times, and twice as often.
        self.circles_since_s = self.circles_long_since_s = -inf
        self.reported_at = -1

    def enter(self, now_s: float, node: int) -> None:
        self.node = node
        if (key := (self.work.order_id, node)) not in self.seen:
            self.seen.add(key)
            self.progress_s = now_s
            return
        entries_s = self.entries_s.setdefault(node, deque(maxlen=2 * RETURNS))
        entries_s.append(now_s)
        if len(entries_s) >= RETURNS:
            self.circles_since_s = max(self.circles_since_s, entries_s[-RETURNS])
        if len(entries_s) == 2 * RETURNS:
            self.circles_long_since_s = max(self.circles_long_since_s, entries_s[0])


class Livelocks:
    """The histories of all robots, by number."""

    def __init__(self, fleet: Fleet):
        """Start without any history."""
        self._fleet = fleet
        self._histories: Dict[int, _History] = {}
        self._progress_s: Dict[int, float] = {}  # by node

    def forget(self, number: int) -> None:
        """Drop the history of a robot that is out of service."""
        self._histories.pop(number, None)

    def sample(self, now_s: float, number: int, report: Report, trip: Trip) -> None:
        """Record a report that `trip` has already seen."""
        order = self._fleet.state.live.get(self._fleet.state.robots[report.robot].order_id)
        work = (_Work(is_carrying=report.carrying) if order is None
                else _Work(order.order_id, order.leg, report.carrying))
        history = self._histories.get(number)
        if history is None or now_s - history.moved_s >= REST_S or self._has_achieved(
                history, work, report.battery):
            history = self._histories[number] = _History(now_s, trip.node, work)
        history.work = work
        if trip.goal < 0 or trip.goal != history.goal:
            history.goal, history.goal_since_s = trip.goal, now_s
        if abs(report.speed_mps) >= _MOVING_MPS:
            history.moved_s = now_s
        if report.battery < history.lowest_charge:  # never if it is unknown
            history.lowest_charge = report.battery
        if trip.node != history.node:
            history.enter(now_s, trip.node)
            # An obstacle makes robots back out and try again; `obstacles.py` times that.
            history.progress_s = max(history.progress_s, trip.disturbed_s)
            self._take_progress(history, report.held)
            self._progress_s.update(dict.fromkeys(report.held, history.progress_s))

    def _take_progress(self, history: _History, nodes: Iterable[int]) -> None:
        for node in nodes:
            history.progress_s = max(history.progress_s, self._progress_s.get(node, -inf))

    def _has_achieved(self, history: _History, work: _Work, charge: float) -> bool:
        before = history.work
        if charge - history.lowest_charge >= _USEFUL_CHARGE or (
                work.is_carrying != before.is_carrying):
            return True
        if work == before or not before.order_id:
            return False
        order = self._fleet.state.live.get(before.order_id)
        return order is None or order.leg != before.leg  # not if it went to another robot

    def since_s(self, now_s: float, trips: Mapping[int, Trip]) -> Dict[int, float]:
        """Return the robots that are in a livelock, and when each began."""
        waited_for_s: Dict[int, float] = {}
        for trip in trips.values():
            if trip.blockers and trip.goal >= 0 and now_s - trip.advanced_s >= LIVELOCK_S:
                for other in trip.blockers:
                    waited_for_s[other] = min(trip.advanced_s, waited_for_s.get(other, inf))
        found = {}
        for number, history in self._histories.items():
            if history.circles_since_s > history.progress_s:  # it may have stopped meanwhile
                self._take_progress(history, history.entries_s)
            since_s = _livelock_since_s(now_s, history, waited_for_s.get(number, inf))
            if since_s is None or history.goal_since_s <= since_s:  # one goal: `monitor.py`
                history.reported_at = -1
            else:
                found[number] = since_s
        return found

    def as_reported(self, number: int, trip: Trip) -> Trip:
        """Return the trip of a robot in a livelock, with one cause and place for all its goals."""
        history, reported = self._histories[number], copy(trip)
        if history.reported_at < 0:
            history.reported_at = trip.node
        reported.stalled_at, reported.recent = history.reported_at, set(history.entries_s)
        reported.cause = LIVELOCK, self._fleet.keeper.names[number]
        return reported


def _livelock_since_s(now_s: float, history: _History, waited_for_s: float) -> Optional[float]:
    if history.circles_long_since_s > waited_for_s:
        return waited_for_s
    if history.circles_since_s > history.progress_s and now_s - history.progress_s >= LIVELOCK_S:
        return history.progress_s
    return None
