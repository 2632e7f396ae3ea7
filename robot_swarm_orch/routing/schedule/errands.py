# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the schedule knows of one robot, and the times and costs of its routes."""

from math import inf
from typing import Iterator, List, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.routing.schedule.area_limits import Hold
from robot_swarm_orch.routing.schedule.timed_moves import OpenMoves, TimedMove, TimedMoves, Turns


class Stop(NamedTuple):
    """A node that a robot has to visit, and how long it is expected to stay [s]."""

    node: int
    stay_s: float = 0.0
    is_loaded: bool = False  # on the way there


class Step(NamedTuple):
    """One move of a robot's route, and when it is expected to begin [s]."""

    move: TimedMove
    depart_s: float


class Errand(NamedTuple):
    """
    A robot from the end of its base on.

    node: that end. ready_s: when it can drive on from there, by one of `turns`. leaving: its other
    reserved nodes, and when it will have released each. pace: its time per second of a move.
    weight: of its delay against that of other robots. penalties_s: costs of entering nodes.
    aside: what each second costs in which it makes way after its last stop.
    """

    moves: TimedMoves
    open_moves: OpenMoves
    node: int
    ready_s: float
    turns: Turns
    stops: Tuple[Stop, ...] = ()
    leaving: Mapping[int, float] = {}
    pace: float = 1.0
    weight: float = 1.0
    penalties_s: Mapping[int, float] = {}
    aside: float = 1.0

    def with_stops(self, stops: Tuple[Stop, ...]) -> 'Errand':
        """Return the errand with other stops; those at its own node only delay it."""
        ready_s = self.ready_s
        while stops and stops[0].node == self.node:
            ready_s, stops = ready_s + stops[0].stay_s, stops[1:]
        return self._replace(ready_s=ready_s, stops=stops)

    def gone_s(self) -> float:
        """Return by when the robot could have left its node, whichever way."""
        return self.ready_s + self.pace * max(
            (turn_s + self.moves.all[number].clear_s for number, turn_s in self.turns.items()),
            default=inf)

    def holds(self, steps: Sequence[Step], until_s: float = inf) -> Iterator[Hold]:
        """Yield what a route reserves; it keeps its last node until `until_s`."""
        for node, left_s in self.leaving.items():
            yield node, -inf, left_s
        node, since_s = self.node, -inf
        for move, depart_s in steps:
            yield node, since_s, depart_s + self.pace * move.clear_s
            node, since_s = move.end, depart_s - self.moves.lead_s
            for other, held_s in move.holds:
                if other != node:
                    yield other, since_s, depart_s + self.pace * held_s
        yield node, since_s, until_s

    def cost_s(self, steps: Sequence[Step]) -> float:
        """Return when a route reaches the last stop, plus penalties; inf if it misses a stop."""
        cost_s, left = self.ready_s, [stop.node for stop in reversed(self.stops)]
        penalties_s = 0.0
        for move, depart_s in steps:
            if not left:
                penalties_s += self.aside * self.pace * move.drive_s
                continue
            penalties_s += self.penalties_s.get(move.end, 0.0)
            if move.end == left[-1]:
                left.pop()
                cost_s = depart_s + self.pace * move.drive_s
            else:
                penalties_s += self.pace * move.penalty_s
        return inf if left else cost_s + penalties_s

    def alone(self) -> Optional[List[Step]]:
        """Return the quickest route along the stops without traffic; None if there is none."""
        steps: List[Step] = []
        walk, waits_s = Walk(self), self.open_moves.waits_s
        while walk.stops:
            costs_s, turns = self.open_moves.costs_to(walk.stops[0].node), walk.turns
            cost_s, number = min(((turn_s + waits_s[number] + costs_s[number], number)
                                  for number, turn_s in turns.items()), default=(inf, -1))
            if cost_s == inf:
                return None
            steps.append(walk.take(self.moves.all[number]))
        return steps


class Walk:
    """Follows a robot along a route, move by move."""

    def __init__(self, errand: Errand):
        """Begin at the end of the robot's base."""
        self._errand = errand
        self.ready_s, self.turns, self.stops = errand.ready_s, errand.turns, errand.stops

    def take(self, move: TimedMove, not_before_s: float = -inf) -> Step:
        """Return the next step, as early as possible."""
        moves, pace = self._errand.moves, self._errand.pace
        lost_s = self.turns[move.number] + self._errand.open_moves.waits_s[move.number]
        depart_s = max(not_before_s, self.ready_s + pace * lost_s)
        self.ready_s, self.turns = depart_s + pace * move.drive_s, moves.rolling[move.number]
        if self.stops and move.end == self.stops[0].node:
            self.ready_s += self.stops[0].stay_s
            self.turns, self.stops = moves.after_stop[move.number], self.stops[1:]
        return Step(move, depart_s)
