# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds routes for many robots at once, as when a schedule begins: prioritized planning.

Taken a few at a time, each would drive around all that have no route yet, as if those stayed.
"""

from collections import Counter
from typing import Mapping

import numpy as np
from robot_swarm_orch.routing.schedule.errands import MOVE, NO_STEPS, ROBOT, Steps, UNTIL
from robot_swarm_orch.routing.schedule.fleet import Fleet
from robot_swarm_orch.routing.schedule.reservations import rows_of, sorted_holds

_HEAD_START_S = 3.0
"""A robot that is planned later keeps its node this much longer, so that it can get away [s]."""


def with_first_routes(fleet: Fleet, steps: Steps, robots: Mapping[int, Steps],
                      states_max: int) -> Steps:
    """
    Plan some robots one after another; return the steps of all, which have to be retimed.

    robots: each with its quickest route. One whose last stop a later one needs rests beside these.
    """
    needed = Counter(stop.node for robot in robots for stop in fleet.errands[robot].stops)
    busy = fleet.moves.arrays.end[np.concatenate(list(robots.values()))[:, MOVE].astype(int)]
    is_kept = np.ones(len(fleet.errands), dtype=bool)
    is_kept[list(robots)] = False
    standing = np.concatenate(list(map(fleet.until_gone, robots)))
    standing[:, UNTIL] += _HEAD_START_S
    reserved = sorted_holds(fleet.moves, np.concatenate((
        rows_of(fleet.holds(steps), is_kept), rows_of(fleet.leaving, ~is_kept), standing)))
    routes, planned = [rows_of(steps, is_kept)], standing[:0]
    is_kept[:] = True
    for robot in robots:
        is_kept[robot] = False
        stops, may_rest = fleet.errands[robot].stops, fleet.may_rest(robot)
        needed.subtract(stop.node for stop in stops)
        if needed[stops[-1].node]:
            may_rest[busy] = False
        route = fleet.search(robot, reserved.traffic(fleet.moves, is_kept, planned), states_max,
                             may_rest).steps
        if route is None:
            route = NO_STEPS
        routes.append(route)
        planned = sorted_holds(fleet.moves, np.concatenate((
            planned, fleet.leaving[fleet.leaving[:, ROBOT] == robot],
            fleet.holds_of(robot, route)))).holds
    return np.concatenate(routes)
