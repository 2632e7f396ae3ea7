# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How long robots stay at places, learnt from the picks and drops of one leadership."""

from typing import Dict, List, Tuple

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import CARRYING, SETTING_DOWN, State
from robot_swarm_orch.site import Site

HANDLING = frozenset((State.PICKING, State.DROPPING))
DRIVING = frozenset((State.TO_PICK, State.TO_DROP, State.GOING, State.TO_WORK, State.TO_SET_DOWN))

_FADING = 0.8  # weight of earlier stop times against a new one


def places_left(order: OrderRecord) -> List[str]:
    """Return the places that the current leg of an order still has to visit, in turn."""
    is_picked = order.state in CARRYING or order.state == State.DROPPING
    which = (('set_down',) if order.state in SETTING_DOWN else ('drop',) if is_picked
             else ('pick', 'drop'))
    return list(filter(None, map(order.place, which)))


class Stays:
    """`stop_s` is the usual time of a pick or drop."""

    def __init__(self, state: FleetState, site: Site):
        """Start from an assumption."""
        self.stop_s, self._state = 5.0, state
        self._ready_s = {handover.place: handover.opens_s for handover in site.handovers}
        self._handling_ms: Dict[str, int] = {}  # order id -> when its pick or drop began

    def applied(self, order_id: str) -> None:
        """Follow a change of an order."""
        order, now_ms = self._state.live.get(order_id), self._state.time_ms
        if order is not None and order.state in HANDLING:
            self._handling_ms.setdefault(order_id, now_ms)
        elif order_id in self._handling_ms:
            took_s = 1e-3 * (now_ms - self._handling_ms.pop(order_id))
            # One stop that hangs says little about the next.
            self.stop_s += (1.0 - _FADING) * min(took_s - self.stop_s, 2.0 * self.stop_s + 1.0)

    def ahead(self, order: OrderRecord, now_ms: int) -> List[Tuple[str, float]]:
        """Return each place that is left, and the time there [s]; an overdue stop will last."""
        stays = [(place, self.expected_s(order, place, order.changed_ms)
                  + self._ready_s.get(place, 0.0))
                 for place in places_left(order)]
        if stays and order.robot and order.state not in DRIVING:
            stays[0] = stays[0][0], abs(stays[0][1] - 1e-3 * (now_ms - order.changed_ms))
        return stays

    def expected_s(self, order: OrderRecord, place: str, now_ms: int) -> float:
        """Return how long an order will occupy a place; a long stop is expected to last."""
        if order.confirm and order.confirm.applies_to(
                'pick' if place == order.place('pick') else 'drop'):
            return self.stop_s + 0.5 * order.confirm.timeout_s
        is_there = order.state not in DRIVING and place == places_left(order)[0]
        return max(self.stop_s, 1e-3 * (now_ms - order.changed_ms) * is_there)
