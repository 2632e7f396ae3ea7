# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sort orders by their dependencies for submission, and detect dependency cycles."""

from graphlib import TopologicalSorter
from typing import Dict, List, Sequence, Set, Tuple

from robot_swarm_orch.domain.orders import Order

_NAMED_MAX = 8  # orders of a circle in its description


def in_turn(orders: Sequence[Order]) -> Tuple[List[Order], Dict[str, str]]:
    """
    Return orders so that each stands behind those after which it comes, and why some can't.

    The latter are left out: order id -> the circle that they are in, in words.
    """
    if _is_in_turn(orders):
        return list(orders), {}
    circles = _circles({order.order_id: order.after for order in orders})
    left = [order for order in orders if order.order_id not in circles]
    if _is_in_turn(left):
        return left, circles
    ids = {order.order_id for order in left}
    sorter = TopologicalSorter({order.order_id: [one for one in order.after if one in ids]
                                for order in left})
    turns = {order_id: number for number, order_id in enumerate(sorter.static_order())}
    return sorted(left, key=lambda order: turns[order.order_id]), circles


def _circles(after: Dict[str, Sequence[str]]) -> Dict[str, str]:
    """Return orders without which no circle is left, each with its circle; one search in depth."""
    circles: Dict[str, str] = {}
    unseen = {order_id: iter(others) for order_id, others in after.items()}
    for first in after:
        path = {first: unseen.pop(first)} if first in unseen else {}
        while path:
            other = next(path[next(reversed(path))], None)
            if other is None:
                path.popitem()
            elif other in unseen:
                path[other] = unseen.pop(other)
            elif other in path:
                ring: List[str] = []
                while other in path:
                    ring.append(path.popitem()[0])
                circles.update(_described(ring[::-1]))
    return circles


def _described(ring: List[str]) -> Dict[str, str]:
    """Return the description of a circle for each of its orders; a long one is abridged."""
    if len(ring) <= _NAMED_MAX:
        return dict.fromkeys(ring, 'a dependency cycle: ' + ' comes after '.join([*ring, ring[0]]))
    return {one: f'a dependency cycle: {one} comes after {other}, and so on through {len(ring)} '
            'orders'
            for one, other in zip(ring, [*ring[1:], ring[0]])}


def _is_in_turn(orders: Sequence[Order]) -> bool:
    """Return whether no order comes after one that stands behind it."""
    behind: Set[str] = set()
    for order in reversed(orders):
        if not behind.isdisjoint(order.after) or order.order_id in order.after:
            return False
        behind.add(order.order_id)
    return True
