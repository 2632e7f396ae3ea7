# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds one robot's quickest route between the reservations of the others.

This is safe interval path planning (M. Phillips and M. Likhachev, ICRA 2011): a state is a move
and one gap between the reservations of its end, and the robot may wait anywhere within that gap.
The route visits the robot's stops in turn, and ends where no other robot comes later.
"""

from heapq import heappop, heappush
from math import inf
from typing import Any, Container, Dict, Iterable, List, Optional, Sequence, Set, Tuple

from robot_swarm_orch.routing.schedule.area_limits import Hold
from robot_swarm_orch.routing.schedule.errands import Errand, Step
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove

_TOUCH_S = 1e-3
"""Reservations that overlap by less than this follow each other; the rest is rounding [s]."""

_ASIDE = 0.2
"""Time after the last stop counts this little, so that it seldom reopens the route before."""

_NEVER = (inf, inf)


class Reservations:
    """When each resource is reserved."""

    def __init__(self, holds: Iterable[Hold]):
        """Sort the holds of some robots by resource and time."""
        self._at: Dict[int, List[Tuple[float, float]]] = {}
        for resource, since_s, until_s in sorted(holds):
            self._at.setdefault(resource, []).append((since_s + _TOUCH_S, until_s - _TOUCH_S))

    def meets(self, hold: Hold) -> bool:
        """Return whether a hold overlaps a reservation."""
        resource, since_s, until_s = hold
        return resource in self._at and any(
            since_s < to_s and from_s < until_s for from_s, to_s in self._at[resource])

    def next_after(self, resource: int, at_s: float) -> Tuple[float, float]:
        """Return the first reservation that begins after a time; (inf, inf) if there is none."""
        for span in self._at.get(resource, ()):
            if span[0] > at_s:
                return span
        return _NEVER

    def earliest_s(self, move: TimedMove, depart_s: float, lead_s: float, pace: float) -> float:
        """Return the first departure from a time on at which all that a move needs is free."""
        while True:
            tried_s = depart_s
            for resource, held_s in move.holds:
                for since_s, until_s in self._at.get(resource, ()):
                    if since_s >= depart_s + pace * held_s:
                        break
                    if until_s > depart_s - lead_s:
                        depart_s = until_s + lead_s + _TOUCH_S
            if depart_s == tried_s or len(move.holds) == 1:
                return depart_s


_State = Tuple[float, int, int, int, float, float, float, float, bool, Any]
"""
A robot at the end of a move, in a plain tuple because searches make many.

That is: a lower bound of the route's cost, a tie-breaker, the number of stops made, the move's
number (-1 for none), by when the robot must be gone, its departure, when it can drive on, its
penalties so far, whether it has stopped here, and the state before.
"""


class Search:
    """One search; `expanded` counts its work, and no route costs less than `least_s`."""

    def __init__(self, errand: Errand, reserved: Reservations,
                 keep_clear: Optional[Container[int]]):
        """Prepare a route that ends on no node of `keep_clear`; if None, at the last stop."""
        self._errand, self._reserved, self._keep_clear = errand, reserved, keep_clear
        self._tables = [errand.open_moves.costs_to(stop.node) for stop in errand.stops]
        self._beyond_s = _beyond_s(errand, self._tables)
        self._heap: List[_State] = []
        self._done: Set[Tuple[int, int, float]] = set()
        self._pushed = self.expanded = 0
        self.least_s = -inf

    def run(self, cost_max_s: float, states_max: int) -> Optional[List[Step]]:
        """Return the route; None if there is none within the cost and the number of states."""
        errand, heap, done = self._errand, self._heap, self._done
        until_s = self._reserved.next_after(errand.node, -inf)[0]
        heap.append((errand.ready_s, 0, 0, -1, until_s, -inf, errand.ready_s, 0.0, False, None))
        while heap and self.expanded < states_max:
            state = heappop(heap)
            key = stage, number, until_s = state[2:5]
            if key not in done:
                done.add(key)
                self.expanded, self.least_s = self.expanded + 1, state[0]
                if stage == len(errand.stops) and self._may_stay(number, until_s):
                    return self._steps_to(state)
                self._expand(state, cost_max_s)
        return None

    def _may_stay(self, number: int, until_s: float) -> bool:
        node = self._errand.node if number < 0 else self._errand.moves.all[number].end
        return self._keep_clear is None or until_s == inf and node not in self._keep_clear

    def _expand(self, state: _State, cost_max_s: float) -> None:
        """Queue the states one move later: for each move, one for each gap at its end."""
        cost_s, _, stage, last, gone_s, _, ready_s, penalty_s, has_stopped, _ = state
        errand, reserved = self._errand, self._reserved
        moves, pace, lead_s = errand.moves, errand.pace, errand.moves.lead_s
        goal, stay_s = errand.stops[stage][:2] if stage < len(errand.stops) else (-1, 0.0)
        turns = errand.turns if last < 0 else (
            moves.after_stop if has_stopped else moves.rolling)[last]
        is_open, waits_s = errand.open_moves.is_open, errand.open_moves.waits_s
        for number, turn_s in turns.items():
            if not is_open[number]:
                continue
            move, depart_s = moves.all[number], ready_s + pace * (turn_s + waits_s[number])
            stops, latest_s = move.end == goal, gone_s - pace * move.clear_s
            spent_s = penalty_s + errand.penalties_s.get(move.end, 0.0)
            while (depart_s := reserved.earliest_s(move, depart_s, lead_s, pace)) < latest_s:
                arrive_s = depart_s + pace * move.drive_s
                if goal < 0:
                    bound_s = cost_s + _ASIDE * (arrive_s - ready_s)
                elif (bound_s := depart_s + spent_s + pace * self._tables[stage][number]
                      + self._beyond_s[stage]) >= cost_max_s:
                    break
                until_s, free_s = reserved.next_after(move.end, depart_s)
                if (stage + stops, number, until_s) not in self._done:
                    self._pushed += 1  # of equal costs, the newest is the deepest
                    heappush(self._heap, (
                        round(bound_s, 3), -self._pushed, stage + stops, number, until_s, depart_s,
                        arrive_s + stops * stay_s,
                        spent_s if stops else spent_s + pace * move.penalty_s, stops, state))
                depart_s = free_s + lead_s + _TOUCH_S

    def _steps_to(self, state: _State) -> List[Step]:
        steps = []
        while state[-1] is not None:
            steps.append(Step(self._errand.moves.all[state[3]], state[5]))
            state = state[-1]
        return steps[::-1]


def _beyond_s(errand: Errand, tables: Sequence[Sequence[float]]) -> List[float]:
    """Return the least cost from the arrival at each stop to that at the last one [s]."""
    moves, costs_s = errand.moves, [0.0]
    for stop, table in zip(errand.stops[-2::-1], tables[:0:-1]):
        costs_s.append(costs_s[-1] + stop.stay_s + errand.pace * min(
            (turn_s + errand.open_moves.waits_s[number] + table[number]
             for move in moves.into.get(stop.node, ())
             for number, turn_s in moves.after_stop[move.number].items()), default=inf))
    return costs_s[::-1]
