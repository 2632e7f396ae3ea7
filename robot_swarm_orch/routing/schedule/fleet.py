# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The robots of one snapshot as arrays, and the times, costs and reservations of their routes."""

from math import inf
from typing import Dict, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.schedule import kernel
from robot_swarm_orch.routing.schedule.errands import DEPART, Errand, Floor, Holds, NO_STEPS, Steps
from robot_swarm_orch.routing.schedule.open_moves import Access, OpenMoves
from robot_swarm_orch.routing.schedule.reservations import Reservations, sorted_holds
from robot_swarm_orch.types import Nodes

_AT_LAST_STOP = np.empty(0, dtype=bool)
_UNLIMITED = 1 << 62


class Found(NamedTuple):
    """The result of a search; no route costs less than `least_s`, and `expanded` is the work."""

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
        for errand in errands:
            self._add(errand)
        self._arrays = self.moves.arrays, self._robot_arrays()
        self._bounds: Dict[int, Tuple[np.ndarray, np.ndarray]] = {}
        self.leaving: Holds = np.array([
            (robot, node, -inf, left_s) for robot, errand in enumerate(errands)
            for node, left_s in errand.leaving.items()], dtype=float).reshape(-1, 4)
        self._held = self.holds(NO_STEPS)
        self._empty = sorted_holds(self.moves, self._held[:0])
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
        """Return a robot's hold on its node until it could have left, whichever way."""
        errand = self.errands[robot]
        turns = zip(self._arrays[1].turn_s[robot].tolist(), self.moves.out_of[errand.node])
        gone_s = max((turn_s + move.clear_s for turn_s, move in turns), default=inf)
        return np.array([[robot, errand.node, -inf, errand.ready_s + errand.pace * gone_s]])

    def alone(self, robot: int) -> Steps:
        """Return a robot's quickest route without traffic."""
        steps = self.search(robot, self._empty).steps if self.errands[robot].stops else None
        return NO_STEPS if steps is None else steps

    def search(self, robot: int, reserved: Reservations, states_max: int = _UNLIMITED,
               may_stay: np.ndarray = _AT_LAST_STOP, cost_max_s: float = inf,
               later_s: float = 0.0) -> Found:
        """Find a route for a robot that sets out `later_s` after it could; see `kernel.search`."""
        errand, access = self.errands[robot], self.access[robot]
        if robot not in self._bounds:
            tables = [self._open.costs_to(access, stop.node) for stop in errand.stops]
            self._bounds[robot] = (np.array(tables) if tables else np.empty((0, 0)),
                                   self._open.beyond_s(access, errand.stops, errand.pace))
        is_found, steps, least_s, expanded = kernel.search(
            *self._arrays, robot, errand.ready_s + later_s, *self._bounds[robot], *reserved,
            may_stay, cost_max_s, states_max)
        return Found(steps if is_found else None, least_s, expanded)


def _in_turn(steps: Steps) -> Steps:
    return steps.take(steps[:, DEPART].argsort(kind='stable'), axis=0)


def _padded(rows: Sequence[Sequence[float]], filler: float) -> np.ndarray:
    """Return rows of equal length, each of which ends with at least one filler."""
    width = 1 + max(map(len, rows))
    return np.array([[*row, *[filler] * (width - len(row))] for row in rows], dtype=type(filler))
