# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Plans the next seconds of a route around predicted traffic, and the rest by a cost table.

A table knows what streets cost on average. For some seconds ahead a robot knows more: the ways of
the others (`forecast.py`). So it searches forwards in space and time, up to the end of that window
or its goal, and takes the table's word for what is left. In the window a street against its
direction costs nothing, and a meeting what it will cost. This is the windowed search of D. Silver,
"Cooperative pathfinding", AIIDE 2005, with costs in the place of reservations: nobody has to keep
to a forecast, and nodes are given by the keeper alone.
"""

from collections import deque
from heapq import heappop, heappush
from math import cos, hypot, inf, sin
from typing import Callable, Deque, Dict, List, NamedTuple, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.routing.forecast import Forecast
from robot_swarm_orch.routing.route_search import ArcGraph
from robot_swarm_orch.types import Nodes, Ways

WINDOW_S = 16.0

_HEAD_ON_S, _HEAD_ON_WITHIN_S = 6.0, 7.0
"""What a node costs that another robot passes the other way at the same time; and how long before
or after that it costs nothing any more [s]."""

_HEAD_ON_LANES = 4.0
"""Both are at least this many times the lane's time, and the time through its whole aisle."""

_NODE_MAX_S = 28.0
"""What others make one node cost at most: no crowd is worse than a way that is blocked [s]."""

_OPPOSITE = -0.9
"""Directions whose cosine is below this are opposite."""

_CROSSING_SHARE = 0.55
"""Of a wait at a crossing this share counts: the forecast may be wrong."""

_CHANGE_S = 0.3
"""A robot keeps to its way unless another one is better by so much [s]."""

_HEARD_S = 0.2
"""How long a robot takes to hear that the one ahead has gone on [s]."""

_ARCS_MAX = 300
"""From so many arcs a search goes on; then its window ends where it is. Bounds the time."""

_FORECASTS = 4
"""Robots of one process may have missed the last words of the leader."""


class Outlook(NamedTuple):
    """What a robot knows of the others: `ways`, told `age_s` ago; its own is number `own`."""

    ways: Ways
    own: int
    age_s: float


class Table(NamedTuple):
    """
    What ways to a goal cost a robot that looks ahead [s].

    cost_s: each arc; against_s of that is for its direction. to_go_s: from its end on.
    """

    goal: int
    cost_s: np.ndarray
    to_go_s: np.ndarray
    against_s: np.ndarray


class _Arc(NamedTuple):
    """
    An arc, with what a search needs of it.

    backing_s: how long it takes to make way there. onward: (arc, what the turn into it costs [s]).
    """

    start: int
    end: int
    drive_s: float
    ux: float
    uy: float
    x_m: float
    y_m: float
    backing_s: float
    onward: Tuple[Tuple[int, float], ...]


class _Arcs(Dict[int, _Arc]):
    """The arcs of a graph in plain numbers, each made when it is first asked for."""

    def __init__(self, graph: ArcGraph):
        self._graph = graph

    def __missing__(self, arc: int) -> _Arc:
        graph = self._graph
        heading = graph.heading.item(arc)
        found = self[arc] = _Arc(
            graph.start.item(arc), graph.end.item(arc), graph.plain_s.item(arc), cos(heading),
            sin(heading), graph.x_m.item(arc), graph.y_m.item(arc),
            max(_HEAD_ON_LANES * graph.plain_s.item(arc), graph.meetings.aisle_s.item(arc)),
            graph.steps_from(arc))
        return found


class LookAhead:
    """Searches on one graph, for robots that are alike."""

    def __init__(self, graph: ArcGraph, robot: RobotConfig, clearance_m: float, corner_s: float):
        """clearance_m: how near two centres may come. corner_s: what a corner costs [s]."""
        self._graph, self._speed_mps, self._corner_s = graph, robot.speed_mps, corner_s
        self._arcs = _Arcs(graph)
        self._forecasts: Deque[Tuple[Ways, Forecast]] = deque(maxlen=_FORECASTS)
        # How long after another robot one passes a node at full speed: behind it, or across.
        self._behind_s = _HEARD_S + (clearance_m + stop_distance_m(
            robot.speed_mps, robot.react_s, robot.brake_mps2)) / robot.speed_mps
        self._across_s = self._behind_s + clearance_m / robot.speed_mps

    def way(self, table: Table, outlook: Outlook, first: Sequence[Tuple[int, float]],
            after_s: float, known: Nodes = ()) -> Nodes:
        """
        Return the nodes from the start of the first arcs to the goal; () if no way leads there.

        first: the arcs by which the way may begin, each with what the turn into it costs [s].
        after_s: when the robot gets there [s from now]. known: the way that it has from there.
        """
        goal, cost_s, to_go_s, against_s = table
        forecast, arcs = self._forecast(outlook.ways), self._arcs
        left_s, kept = self._bound(goal), dict(zip(known, known[1:]))
        followers = forecast.followers(outlook.own)
        # arc -> (cost so far, when its end is reached, the arc before)
        reached = {-1: (0.0, outlook.age_s + after_s, -1)}
        heap, done, best = [(0.0, -1)], set(), (inf, -1)
        while heap and heap[0][0] < best[0]:
            arc = heappop(heap)[1]
            if arc in done:
                continue
            done.add(arc)
            so_far_s, at_s, _ = reached[arc]
            if arc >= 0 and (arcs[arc].end == goal or at_s - outlook.age_s >= WINDOW_S
                             or len(done) > _ARCS_MAX):
                best = min(best, (so_far_s + to_go_s.item(arc), arc))
                continue
            is_kept = arc < 0 or kept.get(arcs[arc].start) == arcs[arc].end
            for number, turn_s in first if arc < 0 else arcs[arc].onward:
                step = arcs[number]
                then_s, total_s = at_s + turn_s + step.drive_s, (
                    so_far_s + turn_s + cost_s.item(number) - against_s.item(number)
                    + _CHANGE_S * (is_kept and kept.get(step.start) != step.end))
                visits = forecast.visits(step.end)
                if visits:
                    meeting_s, wait_s = self._meet(visits, outlook.own, followers, step, then_s)
                    then_s, total_s = then_s + wait_s, total_s + wait_s + meeting_s
                if number not in done and total_s < reached.get(number, (inf,))[0]:
                    reached[number] = (total_s, then_s, arc)
                    heappush(heap, (total_s + left_s(step), number))
        return self._nodes(table, reached, best[1]) if best[0] < inf else ()

    def _forecast(self, ways: Ways) -> Forecast:
        """Return the forecast of some ways; robots of one process share it."""
        for known, forecast in self._forecasts:
            if known is ways:
                return forecast
        forecast = Forecast(ways, self._graph.xy, self._speed_mps, self._corner_s)
        self._forecasts.append((ways, forecast))
        return forecast

    def _bound(self, goal: int) -> Callable[[_Arc], float]:
        """Return what tells a lower bound of the cost from an arc's end to a goal [s]."""
        (x_m, y_m), slowness = self._graph.xy[goal].tolist(), self._graph.slowness
        if self._graph.is_square:
            return lambda arc: slowness * (abs(arc.x_m - x_m) + abs(arc.y_m - y_m))
        return lambda arc: slowness * hypot(arc.x_m - x_m, arc.y_m - y_m)

    def _meet(self, visits: List[List[float]], own: int, followers: Set[float], step: _Arc,
              at_s: float) -> Tuple[float, float]:
        """Return what others cost who visit an arc's end, and how long to wait behind one [s]."""
        cost_s = wait_s = 0.0
        for robot, comes_s, leaves_s, before, ux, uy in visits:
            if robot == own:
                continue
            apart_s = at_s - leaves_s if at_s > leaves_s else max(0.0, comes_s - at_s)
            if ux * step.ux + uy * step.uy < _OPPOSITE:
                cost_s += max(_HEAD_ON_S, step.backing_s) * max(
                    0.0, 1.0 - apart_s / max(_HEAD_ON_WITHIN_S, step.backing_s))
            elif before != step.start:
                cost_s += _CROSSING_SHARE * max(0.0, self._across_s - apart_s)
            elif at_s > comes_s and robot not in followers:  # they cannot overtake
                wait_s = max(wait_s, self._behind_s - apart_s)
        return min(cost_s, _NODE_MAX_S), wait_s

    def _nodes(self, table: Table, reached: Dict[int, Tuple[float, float, int]],
               last: int) -> Nodes:
        """Return the way that was found up to an arc, and that of the table from there."""
        starts, arc = [], last
        while arc >= 0:
            starts.append(self._arcs[arc].start)
            arc = reached[arc][2]
        return (*reversed(starts), *self._graph.way_from(last, table.to_go_s, table.cost_s))
