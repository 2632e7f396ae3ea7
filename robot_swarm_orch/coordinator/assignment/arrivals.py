# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Estimates when a robot gets to its next stops."""

from math import inf
from typing import List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.routing.planning import stop_cost_s
from robot_swarm_orch.routing.schedule.errands import Stop
from robot_swarm_orch.types import OrderKind


class Visit(NamedTuple):
    """When a robot reaches a node and leaves it [s from now]."""

    node: int
    arrive_s: float
    leave_s: float


def stops_of(view: Availability, order: OrderRecord) -> Tuple[Stop, ...]:
    """Return the stops that are left of an order's leg, with the expected time at each."""
    places, ahead = view.site.places, view.stays.ahead(order, view.now_ms)
    drop = ahead[-1][0] if ahead and order.leg_kind == OrderKind.MOVE else None
    return tuple(Stop(places[name].node, stay_s, name == drop)
                 for name, stay_s in ahead if name in places)


def _loaded_s(view: Availability, robot: str, cost_s: float) -> float:
    """Return the least time for a route at a robot's loaded limits; 0 if it has none [s]."""
    empty = view.parts.robot
    loaded = view.site.loaded_limits(robot).applied_to(empty)
    if loaded is empty or not cost_s:
        return 0.0
    return (cost_s - stop_cost_s(empty)) * empty.speed_mps / loaded.speed_mps + stop_cost_s(loaded)


def visits(view: Availability, robot: str, stops: Sequence[Stop]) -> Optional[List[Visit]]:
    """
    Return where a robot sets out, and then its visit to each stop, without traffic.

    The result is None if it has no route, or if the round has used up its route searches.
    """
    routes, pace = view.timed_routes(robot), view.consumption(robot).pace
    if view.node(robot) < 0:
        return None
    start_s = pace * view.to_node_s(robot)
    found = [Visit(view.node(robot), start_s, start_s)]
    for stop in stops:
        table, last = routes.within_budget(stop.node), found[-1]
        if table is None or table.item(last.node) == inf:
            return None
        cost_s = table.item(last.node)
        arrive_s = last.leave_s + max(
            pace * cost_s, _loaded_s(view, robot, cost_s) if stop.is_loaded else 0.0)
        found.append(Visit(stop.node, arrive_s, arrive_s + stop.stay_s))
    return found


def arrival_s(view: Availability, robot: str, node: int) -> float:
    """Return how long a robot takes to a node; inf if that is not known."""
    found = visits(view, robot, [Stop(node)])
    return found[-1].arrive_s if found else inf
