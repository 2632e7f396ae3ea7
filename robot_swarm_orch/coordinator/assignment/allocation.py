# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The travel times of robots to waiting orders, and the allocation of one order to each robot.

What a pair costs is the robot's travel time to the order's first place, less the order's bonus
(`backlog.py`). Travel times come from the robot's own bid, if there is a fresh one, else from
route searches (`route_costs.py`). Who may do what, and has the battery for it, is
`Candidate.may`'s to say. How the least total is found is the business of the `strategies.py`.
"""

from collections import Counter
from itertools import groupby, islice
from math import hypot, nan
from typing import NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.market import IMPOSSIBLE, Market
from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.coordinator.assignment.strategies import (  # noqa: F401 - also here
    ALLOCATORS, warm_up)
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason

LANES_AT_ONCE = 1024
"""Lanes that one allocation looks at, those with the most urgent orders; bounds its time."""

_ARCS_AT_ONCE = 400
"""A decision makes one new distance table, or on a small site as many as have so many arcs."""

_TABLES_BYTES = 32 << 20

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
    stop_share: what a second of a stop costs it, as a share of a second of route cost.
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
    stop_share: float = 1.0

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
        tail_s -= lane.return_s * self.is_cut_off + lane.stops_s * (1.0 - self.stop_share)
        return not way_s + tail_s > self.range_s  # one that is not known (NaN) is


class TravelTimes:
    """
    Driving times (`routes`), and the planner's costs, with few new tables for each `admit`.

    On a large map, or without Numba, a planner's table takes tens of milliseconds, so a jam of
    robots on their way to new places must not make them all in one decision: consensus timers wait
    behind it.
    """

    def __init__(self, planner):
        """Use the tables of an edge.planning.Planner."""
        self._planner = planner
        self._x_m, self._y_m = planner.site.xy.T.tolist()
        self.routes = RouteCosts(planner.for_estimates(), memory_bytes=_TABLES_BYTES)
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

    def to_goals(self, robots, goals):
        """
        Return the driving times of Candidates to the nearest node of each goal [s].

        Idle robots, which come first, get most of the searches. What is not known yet is inf.
        """
        nodes, idle = [robot.node for robot in robots], sum(not one.free_in_s for one in robots)
        idle_s = self.routes.between(nodes[:idle], goals)
        for goal in goals if idle < len(nodes) else ():
            self.routes.within_budget(*goal)
        return np.vstack([idle_s, self.routes.by_goals(nodes[idle:], goals)])

    def penalties_s(self, goal, robot):
        """Return what the penalties that steer traffic add to a Candidate's bid for a goal [s]."""
        if not self._planner.has_whole(goal):
            return 0.0
        plain_s = self.routes.between([robot.node], [(goal,)]).item()
        extra_s = self._planner.table(goal).cost_s(robot.node, robot.yaw_rad) - plain_s
        return extra_s if _HEADING_S < extra_s < np.inf else 0.0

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
        self.times_s, self.able_s = pair_times(
            robots, self.lanes, queues.pick_nodes, travel, reach)
        self.free_in_s = np.array([robot.free_in_s for robot in robots])
        self.idle_count = int((self.free_in_s == 0.0).sum())

    def first_orders(self):
        """Return the id of the most urgent order of each lane."""
        return [self._queues.order_ids(lane, 1)[0] for lane in self._chosen.tolist()]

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


def pair_times(robots, lanes, pick_nodes, travel, reach=None):
    """
    Return the travel times of Candidates (rows) to lanes [s], and those of the pairs that can be.

    The second has inf for the others. See `allocate` for the arguments.
    """
    goals = [lane.goals(pick_nodes) for lane in lanes]
    costs_s = _driving_times(robots, goals, travel)
    open_s = costs_s if reach is None else reach.on_open_lanes(robots, goals, costs_s)
    is_apart = np.isinf(open_s)
    costs_s = np.where(is_apart, costs_s, open_s)
    times_s = _own_times(robots, goals, costs_s, travel)
    able_s = allowed(robots, lanes, times_s, costs_s=costs_s)
    able_s[is_apart] = np.inf
    return times_s, able_s


def travel_times(robots, lanes, travel):
    """Return the travel times of Candidates to the first places of lanes, (robots, lanes) [s]."""
    goals = [lane.goals(None) for lane in lanes]
    return _own_times(robots, goals, _driving_times(robots, goals, travel), travel)


def _driving_times(robots, goals, travel):
    """Return the times for robots as they are configured; 0 where a lane has no goal [s]."""
    distinct = [nodes for nodes in dict.fromkeys(goals) if nodes]
    times_s = np.zeros((len(robots), len(distinct) + 1))
    if distinct:
        times_s[:, :-1] = travel.to_goals(robots, distinct)
    column_of = {nodes: column for column, nodes in enumerate(distinct)}
    return times_s[:, [column_of.get(nodes, -1) for nodes in goals]]


def _own_times(robots, goals, costs_s, travel):
    """Return driving times (robots, lanes) at each robot's pace, or as it has bid [s]."""
    result = costs_s * np.array([robot.pace for robot in robots])[:, None]
    bidders = [(row, robot) for row, robot in enumerate(robots) if robot.bids_s]
    columns = {}
    for index, nodes in enumerate(goals) if bidders else ():
        columns.setdefault(nodes, []).append(index)
    if bidders:
        travel.admit([node for _, robot in bidders for node, _ in robot.bids_s])
    for row, robot in bidders:
        for node, offered_s in robot.bids_s:
            if (asked := columns.get((node,))) and costs_s[row, asked[0]] < np.inf:
                result[row, asked] = max(0.0, offered_s - travel.penalties_s(node, robot))
    return result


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
                goal=0, tail_s=0.0, step_s=0.0, dead_ends=(), pick=None, return_s=0.0,
                stops_s=0.0), []).append(index)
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
        ranges_s = ranges_s + np.outer([1.0 - robot.stop_share for robot in robots],
                                       [lane.stops_s for lane in lanes])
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
