# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which robot, idle or soon free (`look_ahead.py`), carries out which waiting order.

All those robots and all waiting orders are looked at together. What a pair costs is the robot's
travel time to the order's first place, less the order's bonus (`backlog.py`). Travel times come
from the robot's own bid, if there is a fresh one, else from one distance table per place
(`routing/planning.py`), looked up for all robots at once; of a place whose table nobody has
made yet they are as the crow flies. Who may do what, and has the battery for it, is
`Candidate.may`'s to say. How the least total is found is the business of the `strategies.py`.
"""

from collections import Counter
from functools import cache
from itertools import groupby, islice
from math import hypot, isnan, nan
from typing import NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.market import IMPOSSIBLE, Market
from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.coordinator.assignment.strategies import (  # noqa: F401 - also here
    ALLOCATORS, warm_up)
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason
from scipy.spatial.distance import cdist

LANES_AT_ONCE = 1024
"""Lanes that one allocation looks at, those with the most urgent orders; bounds its time."""

_ARCS_AT_ONCE = 400
"""A decision makes one new distance table, or on a small site as many as have so many arcs."""

_HEADING_S = 2.0
"""A route cost that is this close to the quickest route differs only by the first turn [s]."""


class Candidate(NamedTuple):
    """
    An idle robot, as far as an order is concerned.

    has_payload: whether there is a device that can take loads. payload_max_kg: what it can carry,
    0: anything. tools: what it has. range_s: how long it may drive until it must stand at a
    charger [s], NaN: unknown, so nothing is said against it. bids_s: travel times [s] that the
    robot itself offers, (node, seconds) each. kind: of robot, '' for none. pace: its travel
    time per second of route cost. is_full: it may begin an order that outlasts its battery.
    free_in_s: above 0 for a busy robot, which is described as it will be then.
    is_cut_off: it can reach no charger, so it keeps no charge for the way there.
    """

    name: str
    node: int
    yaw_rad: float
    has_payload: bool = True
    payload_max_kg: float = 0.0
    tools: Tuple[str, ...] = ()
    range_s: float = nan
    bids_s: Tuple[Tuple[int, float], ...] = ()
    kind: str = ''
    pace: float = 1.0
    is_full: bool = False
    free_in_s: float = 0.0
    is_cut_off: bool = False

    def may(self, lane) -> bool:
        """Return whether the robot may do a lane's orders, its battery aside."""
        return (not lane.robot or lane.robot == self.name) and self.why_not(lane) is None

    def why_not(self, lane):
        """Return what the robot lacks to do a lane's orders (Bar), None if nothing."""
        if lane.kinds is not None and self.kind not in lane.kinds:
            return Bar.NOT_ALLOWED
        if self.kind in lane.out_of_reach:
            return Bar.OUT_OF_REACH
        if self.name in lane.unable:
            return Bar.NO_ROUTE
        if self.payload_max_kg and lane.mass_kg > self.payload_max_kg:
            return Bar.TOO_HEAVY
        if not set(lane.tools).issubset(self.tools):
            return Bar.LACKS_TOOLS
        return None if self.has_payload or not lane.needs_payload else Bar.NO_DEVICE

    def lasts(self, way_s, lane) -> bool:
        """Return whether the battery is enough for a lane's orders, so far away [s]."""
        tail_s = min(lane.tail_s, lane.step_s) if self.is_full else lane.tail_s
        tail_s -= lane.return_s * self.is_cut_off
        return not way_s + tail_s > self.range_s  # one that is not known (NaN) is


class TravelTimes:
    """
    Travel times to places, with few new distance tables for each call of `admit`.

    On a large map, or without Numba, a table takes tens of milliseconds, so a burst of orders to
    new places, or a jam of robots on their way to them, must not make them all in one decision:
    consensus timers wait behind it.
    """

    def __init__(self, planner):
        """Use the tables of an edge.planning.Planner."""
        self._planner = planner
        self._x_m, self._y_m = planner.site.xy.T.tolist()
        self.routes = RouteCosts(planner.for_estimates())
        self._at_once = max(1, _ARCS_AT_ONCE // max(1, planner.graph.count))

    def admit(self, goals):
        """Return the distinct goals whose tables are known, and learn some more."""
        has_whole = self._planner.has_whole
        for fresh in islice((goal for goal in goals if not has_whole(goal)), self._at_once):
            self._planner.table(fresh).finish()
        return {goal for goal in goals if has_whole(goal)}

    def to(self, goal, nodes, yaws_rad):
        """Return the travel times [s] of robots at `nodes` with headings `yaws_rad`, (n,)."""
        return self._planner.table(goal).costs_s(nodes, yaws_rad)

    def to_each(self, goals, nodes, yaws_rad):
        """Return the travel times (goals, n) [s]: by the tables that are known, else as flown."""
        planner, xy = self._planner, self._planner.site.xy
        known = np.array([planner.has_whole(goal) for goal in goals])
        if known.all():
            return planner.costs_s(goals, nodes, yaws_rad)
        result, goals = np.empty((len(goals), len(nodes))), np.array(goals)
        result[known] = planner.costs_s(goals[known].tolist(), nodes, yaws_rad)
        way = xy[goals[~known]][:, None] - xy[nodes]
        result[~known] = np.hypot(way[..., 0], way[..., 1]) / planner.robot.speed_mps
        for row in np.flatnonzero(~known) if planner.site.rides else ():
            table = self.routes.within_budget(int(goals[row]))  # floors lie anywhere in the plane
            if table is not None:
                result[row] = table[nodes]
        return result

    def to_nearest(self, goals, nodes):
        """Return the travel times [s] to the nearest goal; as flown, if the budget is used up."""
        table, xy = self.routes.within_budget(*goals), self._planner.site.xy
        return table[nodes] if table is not None else cdist(
            xy[nodes], xy[list(goals)]).min(axis=1) / self._planner.robot.speed_mps

    def for_battery(self, costs_s):
        """Return route costs [s] cut to the longest drive: their penalties use no charge."""
        return np.minimum(costs_s, self.routes.longest_s)

    def least_s(self, goal, node):
        """
        Return the travel time from a node with the best heading there [s].

        As long as no call of `admit` has learnt the goal, that is as the crow flies.
        """
        if self._planner.has_whole(goal):
            return self._planner.table(goal).least_s(node)
        return (hypot(self._x_m[goal] - self._x_m[node], self._y_m[goal] - self._y_m[node])
                / self._planner.robot.speed_mps)


def allocate(strategy, robots, queues, travel, has_time=None, reach=None):
    """
    Return (robot name, order id, why that robot, for people) of each order given.

    strategy: one of ALLOCATORS. robots: idle Candidates. queues: the waiting orders
    (`Backlog.look`). travel: TravelTimes. has_time: see `strategies.py`. reach: Availability,
    where lanes may be closed.
    """
    if not robots or not queues.lanes:
        return []
    problem = Problem(robots, queues, travel, reach)
    given = problem.solve(strategy, problem.able_s, has_time)
    whys = problem.reasons(given)
    return [(robots[row].name, order_id, whys.of(row)) for row, _, order_id in given]


class Problem:
    """
    One allocation problem: robots are its rows, the idle ones first, and lanes its columns.

    times_s: travel times. able_s: the same, with inf where a robot cannot do a lane's orders.
    """

    def __init__(self, robots, queues, travel, reach=None):
        """Look up the travel times of some Candidates to some waiting orders; see `allocate`."""
        chosen = np.argsort(-queues.heads_s(), kind='stable')
        self.robots, self._queues = robots, queues
        self._chosen = _some(chosen, np.diff(queues.first), len(robots))
        self.lanes = [queues.lanes[lane] for lane in self._chosen.tolist()]
        goals = [lane.goals(queues.pick_nodes) for lane in self.lanes]
        lanes = [lane._replace(goal=nodes[0]) if lane.pick and len(nodes) == 1 else lane
                 for lane, nodes in zip(self.lanes, goals)]
        travel.admit([lane.goal for lane in lanes if lane.goal >= 0])
        costs_s, starts = _route_costs(robots, lanes, travel), [robot.node for robot in robots]
        to_nearest = cache(lambda nodes: travel.to_nearest(nodes, starts))
        for column, nodes in enumerate(goals):
            if len(nodes) > 1:
                costs_s[:, column] = to_nearest(nodes)
        open_s = costs_s if reach is None else reach.on_open_lanes(robots, goals, costs_s)
        is_apart = np.isinf(open_s)
        costs_s = np.where(is_apart, costs_s, open_s)
        self.times_s = _own_times(robots, lanes, costs_s)
        if reach is not None and reach.is_scheduled:
            self._without_penalties(goals, costs_s, reach)
        if not all(isnan(robot.range_s) for robot in robots):
            costs_s = travel.for_battery(costs_s)
            if reach is not None:
                self._use_direct_routes(goals, costs_s, reach)
        self.able_s = allowed(robots, lanes, self.times_s, costs_s=costs_s)
        self.able_s[is_apart] = np.inf
        self.free_in_s = np.array([robot.free_in_s for robot in robots])
        self.idle_count = int((self.free_in_s == 0.0).sum())

    def _use_direct_routes(self, goals, costs_s, reach):
        """Leave out the penalties for which a full battery would never last for an order."""
        tails_s = np.array([min(lane.tail_s, lane.step_s) for lane in self.lanes])
        for row, robot in enumerate(self.robots):
            for column in np.flatnonzero((tails_s < robot.range_s) & (
                    costs_s[row] + tails_s > robot.range_s)).tolist() if robot.is_full else ():
                costs_s[row, column] = min(costs_s[row, column],
                                           reach.way_s(robot.name, robot.node, *goals[column]))

    def _without_penalties(self, goals, costs_s, reach):
        """Scale travel times and bids to the quickest routes, which a schedule takes."""
        to_node_s = np.array([reach.routes(robot.name).from_node(robot.node)
                              for robot in self.robots])
        to_nearest = cache(lambda nodes: to_node_s[:, list(nodes)].min(axis=1, initial=np.inf))
        direct_s = np.column_stack([to_nearest(nodes) for nodes in goals])
        differs = np.isfinite(costs_s + direct_s) & (costs_s > 0.0)
        differs[differs] = abs(costs_s[differs] - direct_s[differs]) > _HEADING_S
        self.times_s[differs] *= direct_s[differs] / costs_s[differs]

    def solve(self, strategy, costs_s, has_time=None):
        """Return (row, column, order id) of each pair that a strategy finds for these costs."""
        lane_of = strategy(Market(costs_s, *self._queues.of_lanes(self._chosen)), has_time)
        given = _pairs(lane_of, self._order_ids, self.times_s + self.free_in_s[:, None])
        return [(row, int(lane_of[row]), order_id) for row, order_id in given]

    def most_urgent(self, count):
        """Return (order id, column, bonus [s]) of the most urgent orders that a robot can do."""
        bonus_s, first = self._queues.of_lanes(self._chosen)
        columns = np.repeat(np.arange(len(self.lanes)), np.diff(first))
        able = np.flatnonzero(np.isfinite(self.able_s).any(axis=0)[columns])
        best = able[np.argsort(-bonus_s[able], kind='stable')[:count]]
        ids = {column: iter(self._order_ids(column, wanted))
               for column, wanted in Counter(columns[best].tolist()).items()}
        return [(next(ids[column]), column, one_s)
                for column, one_s in zip(columns[best].tolist(), bonus_s[best].tolist())]

    def reasons(self, given):
        """Return the Reasons of the idle robots among the pairs of `solve`."""
        lane_of, goes = np.full(self.idle_count, -1), {}
        for row, column, order_id in given:
            if row < self.idle_count:
                lane_of[row], goes[row] = column, order_id
        return Reasons([robot.name for robot in self.robots[:self.idle_count]],
                       self.times_s[:self.idle_count], lane_of, goes)

    def _order_ids(self, column, count):
        return self._queues.order_ids(self._chosen[column], count)


def _some(lanes, lengths, robots):
    """Return the first lanes: at least LANES_AT_ONCE, and such that robots have a choice."""
    enough = int(np.searchsorted(np.cumsum(lengths[lanes]), 2 * robots)) + 1
    return lanes[:max(LANES_AT_ONCE, enough)]


def travel_times(robots, lanes, travel):
    """Return the travel times of Candidates to the first places of lanes, (robots, lanes) [s]."""
    return _own_times(robots, lanes, _route_costs(robots, lanes, travel))


def _own_times(robots, lanes, costs_s):
    """Return route costs (robots, lanes) at each robot's pace, or as it has bid [s]."""
    result = (costs_s.T * np.array([robot.pace for robot in robots])).T
    bidders = [(row, robot.bids_s) for row, robot in enumerate(robots) if robot.bids_s]
    columns = {}
    for index, lane in enumerate(lanes) if bidders else ():
        columns.setdefault(lane.goal, []).append(index)
    for row, bids_s in bidders:
        for node, offered_s in bids_s:
            for index in columns.get(node, ()):
                result[row, index] = offered_s
    return result


def _route_costs(robots, lanes, travel):
    """Return the same for robots as the coordinator has them configured."""
    goals = sorted({lane.goal for lane in lanes} - {-1})
    result = np.zeros((len(lanes), len(robots)))  # so that a lane's times lie side by side
    if goals:
        nodes = np.array([robot.node for robot in robots])
        yaws_rad = np.array([robot.yaw_rad for robot in robots])
        by_goal = travel.to_each(goals, nodes, yaws_rad)
        column = {goal: index for index, goal in enumerate(goals)}
        at_goal = [index for index, lane in enumerate(lanes) if lane.goal >= 0]
        result[at_goal] = by_goal[[column[lanes[index].goal] for index in at_goal]]
    return result.T


def allowed(robots, lanes, times_s, *, costs_s=None):
    """
    Return travel times (robots, lanes) with inf where a robot may not or can't do the work.

    costs_s: the route costs that batteries must last for, if they differ from the times.
    """
    costs_s = times_s if costs_s is None else costs_s
    result = np.array(times_s)
    asks = [index for index, lane in enumerate(lanes)
            if lane.needs_payload or lane.is_selective or lane.unable]
    if asks:
        limits = {}  # lanes that differ by place only ask the same
        for index in asks:
            limits.setdefault(lanes[index]._replace(
                goal=0, tail_s=0.0, step_s=0.0, dead_ends=(), pick=None, return_s=0.0),
                []).append(index)
        for lane, columns in limits.items():
            may_not = [row for row, robot in enumerate(robots) if not robot.may(lane)]
            if may_not:
                result[np.ix_(may_not, columns)] = np.inf
    tails_s = np.array([lane.tail_s for lane in lanes])
    steps_s = np.minimum(tails_s, [lane.step_s for lane in lanes])
    ranges_s = np.array([robot.range_s for robot in robots])[:, None]
    if not np.isnan(ranges_s).all():
        is_full = np.array([robot.is_full for robot in robots])[:, None]
        if any(is_cut_off := [robot.is_cut_off for robot in robots]):
            ranges_s = ranges_s + np.outer(is_cut_off, [lane.return_s for lane in lanes])
        result[costs_s + np.where(is_full, steps_s, tails_s) > ranges_s] = np.inf
    return result


def _pairs(lane_of, order_ids, times_s):
    """Return (row, order id): in each lane the nearest robot gets the most urgent order."""
    at_work = np.flatnonzero(lane_of >= 0)
    by_lane = at_work[np.lexsort((times_s[at_work, lane_of[at_work]], lane_of[at_work]))]
    result = []
    for lane, (*rows,) in groupby(by_lane.tolist(), lane_of.item):
        result += zip(rows, order_ids(lane, len(rows)))
    return sorted(result)


class Reasons:
    """Why each robot got its order, in words."""

    def __init__(self, names, times_s, lane_of, goes):
        """
        Rank the robots.

        names: of the robots. times_s: (robots, lanes). lane_of: lane by robot, -1: none. goes:
        row to order id of all that got one.
        """
        self._names, self._goes = names, goes
        rows = np.array(sorted(goes), dtype=int)
        columns, each = times_s[:, lane_of[rows]], np.arange(len(rows))
        own_s = columns[rows, each]
        others_s = np.minimum(columns, IMPOSSIBLE)
        others_s[rows, each] = np.inf
        other = others_s.argmin(axis=0) if len(rows) else each
        self._facts = dict(zip(rows.tolist(), zip(*(values.tolist() for values in (
            own_s, (columns < own_s).sum(axis=0) + 1, other, columns[other, each])))))

    def of(self, row) -> str:
        """Return in words why a robot got its order."""
        count, (own_s, rank, other, other_s) = len(self._names), self._facts[row]
        if count == 1:
            return OrderReason.ONLY_IDLE(away_s=own_s)
        if rank == 1:
            return OrderReason.NEAREST(idle=count, away_s=own_s, other=self._names[other],
                                       other_s=other_s)
        ranked = OrderReason.RANKED(rank=rank, idle=count, away_s=own_s)
        return ranked if other not in self._goes else OrderReason.NEAREST_TAKEN(
            why=ranked, other=self._names[other], other_s=other_s, order=self._goes[other])
