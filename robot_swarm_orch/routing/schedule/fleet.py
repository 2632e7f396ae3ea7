# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The robots of one snapshot as arrays, and the times, costs and reservations of their routes."""

from math import inf
from typing import Dict, List, NamedTuple, Optional, Sequence

import numpy as np
from robot_swarm_orch.routing.schedule import kernel
from robot_swarm_orch.routing.schedule.errands import (
    DEPART, Errand, Floor, Holds, NO_STEPS, ROBOT, Steps, UNTIL)
from robot_swarm_orch.routing.schedule.open_moves import Access, Bounds, OpenMoves
from robot_swarm_orch.routing.schedule.reservations import keeping_out
from robot_swarm_orch.types import Nodes

_AT_LAST_STOP = np.empty(0, dtype=bool)
_UNLIMITED = 1 << 62
_LATE_S = 1000.0  # a trial delay, longer than any robot can put off its steps


class Found(NamedTuple):
    """The result of a search; see `kernel.search`."""

    steps: Optional[Steps]
    least_s: float
    expanded: int


class Fleet:
    """
    Robots are numbered by their position in `errands`.

    These have only the stops that can be reached; `cut_off` has the robots that are left none.
    """

    def __init__(self, open_moves: OpenMoves, errands: Sequence[Errand], floor: Floor):
        """Find where each robot may drive."""
        self._open, self.moves, self._floor = open_moves, open_moves.moves, floor
        self.errands: List[Errand] = []
        self.access: List[Access] = []
        self.cut_off: Dict[int, Nodes] = {}
        open_moves.keep_tables_for(len(errands))
        for errand in errands:
            self._add(errand)
        self._arrays = self.moves.arrays, self._robot_arrays()
        self._bounds: Dict[int, Bounds] = {}
        self.leaving: Holds = np.array([
            (robot, node, -inf, left_s) for robot, errand in enumerate(errands)
            for node, left_s in errand.leaving.items()], dtype=float).reshape(-1, 4)
        self._held = self.holds(NO_STEPS)
        self._committed: Dict[int, Steps] = {}
        self._empty = keeping_out(self.moves, self._held[:0])
        self._left_s = np.full((len(self.moves.areas), len(errands)), -inf)
        for index, area in enumerate(self.moves.areas):
            for robot, spans in area.stays(self._held).items():
                self._left_s[index, robot] = spans[-1][1]

    def _add(self, errand: Errand) -> None:
        floor, lanes, reachable = self._floor, errand.closed_lanes, self._open.reachable
        access = Access(errand.barred, floor.closed_nodes, lanes, floor.delays)
        stops = reachable(access, errand.node, errand.stops)
        if errand.stops and not stops:
            self.cut_off[len(self.errands)] = self._open.first_closed(
                access, errand.node, errand.stops[0].node)
        # As in `edge/routes/detours.py`: without a free route, a robot waits out of the way.
        if floor.lasting and not (stops and stops == reachable(access._replace(
                closed_lanes=lanes | floor.reported, delays=frozenset()), errand.node, stops)):
            access = access._replace(closed_lanes=lanes | floor.lasting)
            stops = reachable(access, errand.node, stops)
        self.access.append(access)
        self.errands.append(errand if stops == errand.stops else errand._replace(stops=stops))

    def _robot_arrays(self) -> kernel.RobotArrays:
        moves, errands = self.moves, self.errands
        views = {access: index for index, access in enumerate(dict.fromkeys(self.access))}
        penalties_s = np.zeros(moves.resource_count)
        for node, penalty_s in self._floor.penalties_s.items():
            penalties_s[node] = penalty_s
        return kernel.RobotArrays(
            np.array([one.node for one in errands], dtype=int),
            np.array([one.ready_s for one in errands], dtype=float),
            np.array([one.pace for one in errands], dtype=float),
            np.array([one.aside for one in errands], dtype=float),
            _padded([[moves.turn_s(one.yaw_rad, move, one.is_rolling)
                      for move in moves.out_of[one.node]] for one in errands], inf),
            _padded([[stop.node for stop in one.stops] for one in errands], -1),
            _padded([[stop.stay_s for stop in one.stops] for one in errands], 0.0),
            np.array([views[access] for access in self.access]),
            np.array([self._open.waits_s(access) for access in views]), penalties_s)

    def retimed(self, steps: Steps) -> Steps:
        """Return steps in their order, each as early as it can be, up to impossible ones."""
        steps = _in_turn(steps)
        kernel.retime(*self._arrays, self._held, self._left_s.copy(), steps)
        steps = _in_turn(steps)
        return steps[:steps[:, DEPART].searchsorted(inf)]

    def waits_s(self, steps: Steps) -> np.ndarray:
        """Return how long each of some retimed steps waits for other robots."""
        waits_s: np.ndarray = kernel.retime(*self._arrays, self._held, self._left_s.copy(),
                                            steps.copy())
        return waits_s

    def latest_start_s(self, steps: Steps, robot: int) -> float:
        """Return how late a robot can begin its steps, and delay no robot that has a stop."""
        moves, robots = self._arrays
        ready_s, early, late = robots.ready_s.copy(), steps.copy(), steps.copy()
        ready_s[robot] += _LATE_S
        kernel.retime(moves, robots, self._held, self._left_s.copy(), early)
        kernel.retime(moves, robots._replace(ready_s=ready_s), self._held, self._left_s.copy(),
                      late)
        counts = (robots.stops[steps[:, ROBOT].astype(int), 0] >= 0) & (early[:, DEPART] < inf)
        delays_s = late[counts, DEPART] - early[counts, DEPART]
        return float(ready_s[robot] - delays_s.max(initial=0.0))

    def commit(self, steps: Steps) -> None:
        """Let the robots of some first steps begin with no other move."""
        turn_s = self._arrays[1].turn_s
        for row, (robot, number) in enumerate(steps[:, :DEPART].astype(int).tolist()):
            choice = number - self.moves.out_of[self.errands[robot].node][0].number
            turn_s[robot, :choice] = turn_s[robot, choice + 1:] = inf
            self._committed[robot] = steps[row:row + 1]

    def costs_s(self, steps: Steps) -> np.ndarray:
        """Return when each robot reaches its last stop, plus penalties; inf if it misses one."""
        costs_s: np.ndarray = kernel.costs_s(*self._arrays, steps)
        return costs_s

    def holds(self, steps: Steps) -> Holds:
        """Return what all robots reserve."""
        return np.concatenate((self.leaving,
                               kernel.holds(*self._arrays, steps, 0, len(self.errands))))

    def holds_of(self, robot: int, steps: Steps) -> Holds:
        """Return what one robot reserves from the end of its base on."""
        holds: Holds = kernel.holds(*self._arrays, steps, robot, 1)
        return holds

    def until_gone(self, robot: int) -> Holds:
        """Return what a robot holds until it could have left its node, whichever way it may."""
        errand = self.errands[robot]
        if robot in self._committed:
            holds = self.holds_of(robot, self._committed[robot])
            holds[:, UNTIL] = holds[0, UNTIL]
            return holds
        turns = zip(self._arrays[1].turn_s[robot].tolist(), self.moves.out_of[errand.node])
        gone_s = max((turn_s + move.clear_s for turn_s, move in turns), default=inf)
        return np.array([[robot, errand.node, -inf, errand.ready_s + errand.pace * gone_s]])

    def may_rest(self, robot: int) -> np.ndarray:
        """Return for each node whether a robot's route may end there."""
        errand, may_rest = self.errands[robot], self.moves.may_rest.copy()
        may_rest[errand.stops[-1].node if errand.stops else errand.node] = True
        return may_rest

    def alone(self, robot: int) -> Steps:
        """Return a robot's quickest route without traffic."""
        steps = self.search(robot, self._empty).steps if self.errands[robot].stops else None
        return NO_STEPS if steps is None else steps

    def search(self, robot: int, traffic: kernel.Traffic, states_max: int = _UNLIMITED,
               may_stay: np.ndarray = _AT_LAST_STOP, cost_max_s: float = inf,
               later_s: float = 0.0) -> Found:
        """Find a route for a robot that sets out `later_s` after it could; see `kernel.search`."""
        errand = self.errands[robot]
        if robot not in self._bounds:
            self._bounds[robot] = self._open.bounds(self.access[robot], errand)
        is_found, steps, least_s, expanded = kernel.search(
            *self._arrays, robot, errand.ready_s + later_s, *self._bounds[robot], traffic,
            may_stay, cost_max_s, states_max)
        return Found(steps if is_found else None, least_s, expanded)


def _in_turn(steps: Steps) -> Steps:
    return steps.take(steps[:, DEPART].argsort(kind='stable'), axis=0)


def _padded(rows: Sequence[Sequence[float]], filler: float) -> np.ndarray:
    """Return rows of equal length, each of which ends with at least one filler."""
    width = 1 + max(map(len, rows))
    return np.array([[*row, *[filler] * (width - len(row))] for row in rows], dtype=type(filler))
