# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which robots a more urgent order may take away from others before anything was touched.

Only robots on the way to a pick, to work or to a place, with an order of one leg or in its first
leg, and only for an order whose priority is higher by the configured gap. Since a priority must be
higher, no two orders take a robot from each other for ever. Its level must also be higher, so an
order that was promoted (`backlog.py`) keeps its robot. Age alone protects no order.

Orders are shared out by more than priority: age and deadlines count, and the way. So an idle robot
may fall to an order from which a more urgent one would take it at once. Who has just been given a
robot is therefore asked like those that have had one for long, before anybody is told: no robot
gets an order only to lose it.
"""

from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.saga import Event

_NOBODY = {}


def own_priority(order) -> int:
    """Return the priority of an order without what it has inherited."""
    return order.priority


def candidates(state, order, gap: int, given=_NOBODY) -> list:
    """
    Return (robot name, OrderRecord that it would lose) for a waiting order, by robot name.

    state: FleetState. gap: by how much the priority must be higher; 0: no robot is taken away.
    given: OrderRecord that each idle robot is about to get, by robot name.
    """
    if gap <= 0:
        return []
    most = order.priority - gap
    return _weaker(order, most, _losers(state, most, given))


def _losers(state, most, given, priority=own_priority) -> list:
    """Return (robot name, OrderRecord) of orders of `most` priority that may lose their robots."""
    # By robots, of which there are few: orders may wait by the ten thousand.
    found = ((name, record, given.get(name) or state.live.get(record.order_id))
             for name, record in state.robots.items())
    return sorted(
        (name, other) for name, record, other in found
        if other is not None and priority(other) <= most and not other.leg and not record.lost
        and (name in given or Event.PREEMPTED in saga.TRANSITIONS[other.state])
        and name not in state.pauses.drained)


def _weaker(order, most, losers, priority=own_priority) -> list:
    """Return those among the losers whose robots an order may have."""
    return [(name, other) for name, other in losers
            if priority(other) <= most and order.only_robot in ('', name)]


def takeovers(state, orders, gap: int, cost_s, given=_NOBODY, may_begin=lambda order: True,
              urgency_s=own_priority, priority=own_priority):
    """
    Return (robot name, order that it loses, order that it gets), each robot and order once.

    orders: waiting OrderRecords that no idle robot got. cost_s: function from a robot's name and
    an order to what the way costs it [s], None if it can't go now. given: see `candidates`.
    may_begin: asked of each order that could have a robot; who may not leaves it to others.
    urgency_s: see `Backlog.level_s`. priority: of an order, if it may have inherited one.
    """
    orders = sorted(orders, key=lambda order: (-priority(order), order.placed_ms, order.order_id))
    if gap <= 0 or not orders:
        return []
    losers, taken, result = _losers(state, priority(orders[0]) - gap, given, priority), set(), []
    for order in orders:
        weaker = _weaker(order, priority(order) - gap, losers, priority)
        costs = [(cost, name, other) for name, other in weaker
                 if name not in taken and urgency_s(other) < urgency_s(order)
                 and (cost := cost_s(name, order)) is not None]
        if costs and may_begin(order):
            _, name, other = min(costs, key=lambda found: found[:2])
            taken.add(name)
            result.append((name, other, order))
    return result
