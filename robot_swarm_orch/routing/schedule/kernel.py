# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The planner's loops over arrays, as machine code where Numba is installed.

Steps and holds are the tables of `errands.py`, with robots numbered from 0. Nothing is taken from
other files, since cached machine code is renewed only when this one changes.
"""

from heapq import heappop, heappush
from math import inf
from typing import NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.util.compiled import compiled

TOUCH_S = 1e-3
"""Reservations that overlap by less than this follow each other; the rest is rounding [s]."""

_ASIDE = 0.2
"""Time after the last stop counts this little, so that it seldom reopens the route before."""

_EXACT_STATES, _GREED = 1000, 0.3
"""After so many states a search settles for a slower route: each second nearer gains so much."""

_GAPS_MAX = 62
"""A search tells so many gaps between the reservations of a node apart, and the last one."""


class MoveArrays(NamedTuple):
    """
    The fields of all `TimedMove`s. Each `first_` array tells where the rows of others begin.

    The moves from a node are first_move[node]:first_move[node + 1]. The turns after a move lead
    into those from its end, without a stop (rolling_s) or with one (stopped_s). A turn, a
    wait for an obstacle, and a move that ends at a stop have `penalty_share` of their time as
    their penalty.
    """

    lead_s: np.ndarray
    start: np.ndarray
    end: np.ndarray
    drive_s: np.ndarray
    clear_s: np.ndarray
    penalty_s: np.ndarray
    first_move: np.ndarray
    first_turn: np.ndarray
    rolling_s: np.ndarray
    stopped_s: np.ndarray
    first_hold: np.ndarray
    resource: np.ndarray
    held_s: np.ndarray
    first_area: np.ndarray
    area: np.ndarray
    inside_s: np.ndarray
    robots_max: np.ndarray
    penalty_share: float


class RobotArrays(NamedTuple):
    """
    The fields of all `Errand`s, with a row for each robot. Rows of `stops` end with -1.

    turn_s: into each move from its node. access: its row of `waits_s`, which are before each move.
    """

    node: np.ndarray
    ready_s: np.ndarray
    pace: np.ndarray
    aside: np.ndarray
    turn_s: np.ndarray
    stops: np.ndarray
    stay_s: np.ndarray
    access: np.ndarray
    waits_s: np.ndarray
    penalties_s: np.ndarray


class Traffic(NamedTuple):
    """
    The holds that keep a robot out: those of a plan whose robot `is_kept`, and `more`.

    holds[first[one]:first[one + 1]] are those on one resource by time, and so for `more`. With two
    tables, that of the fleet is sorted only when the plan changes.
    """

    first: np.ndarray
    holds: np.ndarray
    is_kept: np.ndarray
    first_more: np.ndarray
    more: np.ndarray


@compiled
def retime(moves: MoveArrays, robots: RobotArrays, held: np.ndarray, left_s: np.ndarray,
           steps: np.ndarray) -> np.ndarray:
    """
    Make each step as early as their order allows; inf from a robot's first impossible one on.

    held: the holds of the robots' bases. left_s[area, robot]: when it will have left; is changed.
    Returns how long each step waits for other robots.
    """
    waited_s = np.zeros(len(steps))
    free_s, user = np.full(len(moves.first_move), -inf), np.full(len(moves.first_move), -1)
    for row in range(len(held)):
        resource = int(held[row, 1])
        if held[row, 3] > free_s[resource]:
            free_s[resource], user[resource] = held[row, 3], int(held[row, 0])
    ready_s, last = robots.ready_s.copy(), np.full(len(robots.node), -1)
    stage, has_stopped = np.full(len(last), 0), np.full(len(last), 0)
    for row in range(len(steps)):
        robot, move = int(steps[row, 0]), int(steps[row, 1])
        start, end, pace = moves.start[move], moves.end[move], robots.pace[robot]
        before, choice = last[robot], move - moves.first_move[start]
        if start != (robots.node[robot] if before < 0 else moves.end[before]):
            turn_s = inf
        elif before < 0:
            turn_s = robots.turn_s[robot, choice]
        elif has_stopped[robot]:
            turn_s = moves.stopped_s[moves.first_turn[before] + choice]
        else:
            turn_s = moves.rolling_s[moves.first_turn[before] + choice]
        grant_s = asked_s = ready_s[robot] - moves.lead_s[move] + pace * (
            turn_s + robots.waits_s[robots.access[robot], move])
        for hold in range(moves.first_hold[move], moves.first_hold[move + 1]):
            if user[moves.resource[hold]] != robot:
                grant_s = max(grant_s, free_s[moves.resource[hold]])
        for index in range(moves.first_area[move], moves.first_area[move + 1]):
            area = moves.area[index]
            if left_s[area, robot] < inf:
                grant_s = _has_room_s(left_s[area], robot, moves.robots_max[area], grant_s)
        depart_s = steps[row, 2] = grant_s + moves.lead_s[move]
        ready_s[robot] = depart_s + pace * moves.drive_s[move]
        if depart_s == inf:
            continue
        waited_s[row] = grant_s - asked_s
        last[robot], has_stopped[robot] = move, end == robots.stops[robot, stage[robot]]
        if has_stopped[robot]:
            ready_s[robot] += robots.stay_s[robot, stage[robot]]
            stage[robot] += 1
        for hold in range(moves.first_hold[move], moves.first_hold[move + 1]):
            resource = moves.resource[hold]
            free_s[resource], user[resource] = depart_s + pace * moves.held_s[hold], robot
        free_s[start], user[start] = depart_s + pace * moves.clear_s[move], robot
        free_s[end] = inf
        for index in range(moves.first_area[move], moves.first_area[move + 1]):
            left_s[moves.area[index], robot] = depart_s + pace * moves.inside_s[index]
    return waited_s


@compiled
def _has_room_s(left_s: np.ndarray, robot: int, robots_max: int, from_s: float) -> float:
    """Return when a robot may enter an area, given when those before it will have left."""
    while True:
        inside, first_s = 0, inf
        for other in range(len(left_s)):
            if other != robot and left_s[other] > from_s:
                inside, first_s = inside + 1, min(first_s, left_s[other])
        if inside < robots_max:
            return from_s
        from_s = first_s


@compiled
def _penalty_before_s(moves: MoveArrays, robots: RobotArrays, robot: int, before: int,
                      move: int) -> float:
    """Return the penalty of the turn into a move, and of its obstacles; before: a move, or -1."""
    choice = move - moves.first_move[moves.start[move]]
    turn_s = (robots.turn_s[robot, choice] if before < 0
              else moves.rolling_s[moves.first_turn[before] + choice])
    return float(moves.penalty_share * (turn_s + robots.waits_s[robots.access[robot], move]))


@compiled
def costs_s(moves: MoveArrays, robots: RobotArrays, steps: np.ndarray) -> np.ndarray:
    """Return when each robot reaches its last stop, plus penalties; inf if it misses a stop."""
    arrival_s, stage = robots.ready_s.copy(), np.full(len(robots.node), 0)
    total_s, last = np.full(len(stage), 0.0), np.full(len(stage), -1)
    for row in range(len(steps)):
        robot, move = int(steps[row, 0]), int(steps[row, 1])
        goal, end, pace = robots.stops[robot, stage[robot]], moves.end[move], robots.pace[robot]
        before, last[robot] = last[robot], move
        if goal >= 0:
            total_s[robot] += pace * _penalty_before_s(moves, robots, robot, before, move)
        if goal < 0:
            total_s[robot] += robots.aside[robot] * pace * moves.drive_s[move]
        elif end == goal:
            stage[robot] += 1
            arrival_s[robot] = steps[row, 2] + pace * moves.drive_s[move]
            total_s[robot] += robots.penalties_s[end] + (
                pace * moves.penalty_share * moves.drive_s[move])
        else:
            total_s[robot] += robots.penalties_s[end] + pace * moves.penalty_s[move]
    for robot in range(len(stage)):
        total_s[robot] += arrival_s[robot] if robots.stops[robot, stage[robot]] < 0 else inf
    return total_s


@compiled
def holds(moves: MoveArrays, robots: RobotArrays, steps: np.ndarray, first: int,
          count: int) -> np.ndarray:
    """Return what the steps of `count` robots reserve; each keeps its last node for ever."""
    size = count
    for row in range(len(steps)):
        size += moves.first_hold[int(steps[row, 1]) + 1] - moves.first_hold[int(steps[row, 1])]
    table, standing = np.empty((size, 4)), np.full(count, 0)
    for row in range(count):
        table[row, 0], table[row, 1] = first + row, robots.node[first + row]
        table[row, 2], table[row, 3], standing[row] = -inf, inf, row
    size = count
    for row in range(len(steps)):
        robot, move, depart_s = int(steps[row, 0]), int(steps[row, 1]), steps[row, 2]
        table[standing[robot - first], 3] = depart_s + robots.pace[robot] * moves.clear_s[move]
        for hold in range(moves.first_hold[move], moves.first_hold[move + 1]):
            table[size, 0], table[size, 1] = robot, moves.resource[hold]
            table[size, 2] = depart_s - moves.lead_s[move]
            table[size, 3] = depart_s + robots.pace[robot] * moves.held_s[hold]
            if moves.resource[hold] == moves.end[move]:
                table[size, 3], standing[robot - first] = inf, size
            size += 1
    return table


@compiled
def search(moves: MoveArrays, robots: RobotArrays, robot: int, start_s: float,
           tables: Tuple[np.ndarray, ...], beyond_s: np.ndarray, traffic: Traffic,
           may_stay: np.ndarray, cost_max_s: float,
           states_max: int) -> Tuple[bool, np.ndarray, float, int]:
    """
    Find one robot's quickest route along its stops, between the reservations of the others.

    This is safe interval path planning (M. Phillips and M. Likhachev, ICRA 2011): a state is a
    move and one gap between the reservations of its end, in which the robot may wait. The route
    ends where it `may_stay` and nobody comes later; at its last stop if `may_stay` is empty.

    tables, beyond_s: see `open_moves.Bounds`. Returns whether there is a route within the limits,
    its steps, a lower bound of its cost if the search was exact, and the number of its states.
    """
    pace, access = robots.pace[robot], robots.access[robot]
    gap, gone_s, _ = _gap_at(traffic, robots.node[robot], -inf)
    # Stops made, move, gap, end of the gap, departure, when it can drive on, penalties, parent.
    states = [(0, -1, gap, gone_s, -inf, start_s, 0.0, 0)]
    heap = [(start_s, 0)]  # of equal costs the newest comes first, which is the deepest
    done = np.zeros((len(beyond_s) + 1) * len(moves.end), np.int64)  # a bit for each gap
    cost_s, expanded, whole_s = start_s, 0, 0.0
    while len(heap) and expanded < states_max:
        cost_s, key = heappop(heap)
        stage, last, gap, gone_s, _, ready_s, penalty_s, parent = states[-key]
        if last >= 0:
            if done[stage * len(moves.end) + last] & gap:
                continue
            done[stage * len(moves.end) + last] |= gap
        expanded += 1
        node = robots.node[robot] if last < 0 else moves.end[last]
        goal, has_stopped = robots.stops[robot, stage], stage > states[parent][0]
        if goal < 0 and (not len(may_stay) or gone_s == inf and may_stay[node]):
            return True, _steps_to(states, -key, robot), cost_s, expanded
        for move in range(moves.first_move[node], moves.first_move[node + 1]):
            end, choice = moves.end[move], move - moves.first_move[node]
            if last < 0:
                turn_s = robots.turn_s[robot, choice]
            elif has_stopped:
                turn_s = moves.stopped_s[moves.first_turn[last] + choice]
            else:
                turn_s = moves.rolling_s[moves.first_turn[last] + choice]
            depart_s = ready_s + pace * (turn_s + robots.waits_s[access, move])
            lead_s, latest_s = moves.lead_s[move], gone_s - pace * moves.clear_s[move]
            spent_s, stops = penalty_s + robots.penalties_s[end], int(end == goal)
            spent_s += pace * _penalty_before_s(moves, robots, robot, last, move)
            move_penalty_s = (moves.penalty_share * moves.drive_s[move] if stops
                              else moves.penalty_s[move])
            while depart_s < latest_s:
                tried_s = depart_s
                for hold in range(moves.first_hold[move], moves.first_hold[move + 1]):
                    depart_s = _free_s(traffic, moves.resource[hold], depart_s, lead_s,
                                       pace * moves.held_s[hold])
                if depart_s != tried_s:
                    continue
                arrive_s = depart_s + pace * moves.drive_s[move]
                if goal < 0:
                    bound_s = cost_s + _ASIDE * (arrive_s - ready_s + moves.penalty_s[move])
                else:
                    left_s = pace * tables[stage][move] + beyond_s[stage]
                    bound_s = depart_s + spent_s + left_s
                    if bound_s >= cost_max_s:
                        break
                    if expanded > _EXACT_STATES:
                        bound_s -= _GREED * (whole_s - left_s)
                    elif last < 0:
                        whole_s = max(whole_s, left_s)
                gap, until_s, free_s = _gap_at(traffic, end, depart_s)
                if not done[(stage + stops) * len(moves.end) + move] & gap:
                    heappush(heap, (int(1e3 * bound_s + 0.5) * 1e-3, -len(states)))
                    states.append((stage + stops, move, gap, until_s, depart_s,
                                   arrive_s + stops * robots.stay_s[robot, stage],
                                   spent_s + pace * move_penalty_s, -key))
                depart_s = free_s + lead_s
    return False, np.empty((0, 3)), cost_s, expanded


@compiled
def _gap_at(traffic: Traffic, node: int, at_s: float) -> Tuple[int, float, float]:
    """Return the bit of a node's gap at a time, and when the next reservation begins and ends."""
    first, holds, is_kept, first_more, more = traffic
    before, since_s, until_s = 0, inf, inf
    for row in range(first[node], first[node + 1]):
        if is_kept[int(holds[row, 0])]:
            if holds[row, 2] + TOUCH_S > at_s:
                since_s, until_s = holds[row, 2], holds[row, 3]
                break
            before += 1
    for row in range(first_more[node], first_more[node + 1]):
        if more[row, 2] + TOUCH_S <= at_s:
            before += 1
        elif more[row, 2] < since_s:
            since_s, until_s = more[row, 2], more[row, 3]
    gap = _GAPS_MAX if since_s == inf else min(before, _GAPS_MAX - 1)
    return 1 << gap, since_s + TOUCH_S, until_s


@compiled
def _free_s(traffic: Traffic, resource: int, depart_s: float, lead_s: float,
            held_s: float) -> float:
    """Return the same departure if a resource is free around it, else the next one to try."""
    first, holds, is_kept, first_more, more = traffic
    for row in range(first[resource], first[resource + 1]):
        if holds[row, 2] + TOUCH_S >= depart_s + held_s:
            break
        if holds[row, 3] - TOUCH_S > depart_s - lead_s and is_kept[int(holds[row, 0])]:
            depart_s = holds[row, 3] + lead_s
    for row in range(first_more[resource], first_more[resource + 1]):
        if more[row, 2] + TOUCH_S >= depart_s + held_s:
            break
        if more[row, 3] - TOUCH_S > depart_s - lead_s:
            depart_s = more[row, 3] + lead_s
    return depart_s


@compiled
def first_wait(moves: MoveArrays, table: np.ndarray, waits_s: np.ndarray, wait_s: float,
               start: int, goal: int) -> int:
    """Return the first move of a table's quickest route that waits at least so long, or -1."""
    last = -1
    while start != goal:
        best, best_s = -1, inf
        for move in range(moves.first_move[start], moves.first_move[start + 1]):
            cost_s = table[move]
            if last >= 0:
                cost_s += (1.0 + moves.penalty_share) * moves.rolling_s[
                    moves.first_turn[last] + move - moves.first_move[start]]
            if cost_s < best_s:
                best, best_s = move, cost_s
        if best < 0 or waits_s[best] >= wait_s:
            return best
        last, start = best, moves.end[best]
    return -1


@compiled
def _steps_to(states: list, index: int, robot: int) -> np.ndarray:
    count, at = 0, index
    while at:
        count, at = count + 1, states[at][7]
    steps = np.empty((count, 3))
    for row in range(count - 1, -1, -1):
        steps[row, 0], steps[row, 1], steps[row, 2] = robot, states[index][1], states[index][4]
        index = states[index][7]
    return steps
