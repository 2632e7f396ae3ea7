# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An offline plan by PyVRP, which knows all orders in advance, but nothing of traffic.

It has the least empty travel among the plans in which the slowest order is about as quick as it
can be. For a wave, that order's time is the time of the whole wave. In a stream, it takes a robot
to be at a pick as the order arrives, although robots only set out then.
"""

from importlib.util import find_spec
from typing import Optional
from warnings import catch_warnings, simplefilter

import numpy as np
from robot_swarm_orch.evaluation.benchmarks.driving.plans.workload import Queues, Workload

_TICKS_PER_S = 10  # PyVRP takes whole numbers
_ITERATIONS, _HALVINGS = 2000, 6


def is_installed() -> bool:
    """Return whether PyVRP can be imported."""
    return find_spec('pyvrp') is not None


def offline(workload: Workload, known: Queues) -> Queues:
    """Return the plan; known: any plan, whose slowest order is the first bound."""
    best, too_short_s = known, max(map(workload.work_s, workload.orders))
    bound_s = enough_s = slowest_order_s(workload, known) + 1.0
    for _ in range(_HALVINGS + 1):
        plan = _within(workload, bound_s, best)
        if plan is None:
            too_short_s = bound_s
        else:
            best, enough_s = plan, bound_s
        bound_s = 0.5 * (too_short_s + enough_s)
    return best


def slowest_order_s(workload: Workload, plan: Queues) -> float:
    """Return the longest time from an order's arrival to its end, without traffic."""
    slowest_s = 0.0
    for node, queue in zip(workload.starts.values(), plan):
        time_s = 0.0
        for order in queue:
            time_s = (max(time_s, order.at_s) + workload.empty_s(node, order)
                      + workload.work_s(order))
            slowest_s, node = max(slowest_s, time_s - order.at_s), workload.node(order.drop)
    return slowest_s


def _within(workload: Workload, bound_s: float, start: Queues) -> Optional[Queues]:
    """Return a plan in which no order takes longer than a bound; None if none was found."""
    import pyvrp
    from pyvrp.stop import MaxIterations

    # The locations are the robots' starts, one end for all that costs nothing, and the orders.
    orders, robots = workload.orders, len(workload.starts)
    first = robots + 1
    ends = [*workload.starts.values(), 0, *(workload.node(order.drop) for order in orders)]
    empty = np.zeros((len(ends), len(ends)), dtype=np.int64)
    empty[:, first:] = [[_ticks(workload.empty_s(node, order)) for order in orders]
                        for node in ends]
    empty[robots] = 0
    np.fill_diagonal(empty, 0)
    clients = []
    for index, order in enumerate(orders):
        late = _ticks(order.at_s + bound_s - workload.work_s(order))
        clients.append(pyvrp.Client(first + index, service_duration=_ticks(workload.work_s(order)),
                                    tw_early=_ticks(order.at_s), tw_late=late))
    data = pyvrp.ProblemData(
        [pyvrp.Location(0, 0) for _ in ends], clients, [pyvrp.Depot(at) for at in range(first)],
        [pyvrp.VehicleType(start_depot=robot, end_depot=robots) for robot in range(robots)],
        [empty], [empty])
    number = {order: index for index, order in enumerate(orders)}
    routes = [pyvrp.Route(data, [number[order] for order in queue], robot)
              for robot, queue in enumerate(start) if queue]
    with catch_warnings():
        simplefilter('ignore')  # it warns of a bound that it cannot keep
        result = pyvrp.solve(data, MaxIterations(_ITERATIONS), seed=1, collect_stats=False,
                             initial_solution=pyvrp.Solution(data, routes))
    if not result.is_feasible():
        return None
    queues = {route.vehicle_type(): [orders[stop.idx] for stop in route if stop.is_client()]
              for route in result.best.routes()}
    return [queues.get(robot, []) for robot in range(robots)]


def _ticks(time_s: float) -> int:
    return int(_TICKS_PER_S * time_s)
