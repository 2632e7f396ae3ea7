# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moves an order that has not reached its first place to a spare robot that gets there much sooner.

An assignment is the best one only at its time: the robot may be held up in traffic, and another
may become free next to the place. An order moves at most once in this way, so it cannot starve.
A rescue stays, or the robot that has just failed would take its load back once it is switched on.
"""

from math import inf
from typing import Collection, Iterator, List, Optional, Sequence, Set

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.drop_places import DropPlaces
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.reassignment import Move
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind

_SHARE, _GAIN_S = 0.5, 8.0
"""The spare robot needs less than this share of the time, and saves more than this time [s]."""

_WAIT_MAX_S = 4.0
"""A spare robot that would wait longer is in the same jam, where estimates are unreliable [s]."""

_PERIOD_S = 1.0
"""How often orders are checked while no further robot becomes spare [s]."""

_ORDERS_MAX, _PAIRS_MAX = 32, 256
"""With more orders under way none is checked; a decision compares about so many pairs at most."""


class NearerRobots:
    """Compares the robots of the orders under way with the spare ones, for one leadership."""

    def __init__(self, view: Availability, rules: Eligibility, places: DropPlaces):
        """Start without moved orders."""
        self._view, self._state, self._rules, self._places = view, view.state, rules, places
        self._moved: Set[str] = set()
        self._spare: Set[str] = set()
        self._unchecked: List[str] = []  # ids of the orders that this round has yet to compare
        self._due_s = -inf

    def decide(self, spare: Sequence[str], changing: Collection[str]) -> List[Move]:
        """Return the orders that move to spare robots; changing: ids of orders to leave alone."""
        view, known, self._spare = self._view, self._spare, set(spare)
        if not spare or not view.may_interrupt or len(self._state.engaged) > _ORDERS_MAX:
            return []
        if not self._unchecked and (view.now_s >= self._due_s or not known >= self._spare):
            self._due_s = view.now_s + _PERIOD_S
            self._moved.intersection_update(self._state.live)
            self._unchecked = sorted(self._state.engaged - self._moved)
        moves: List[Move] = []
        left = list(spare)
        for order in self._approaching(max(1, _PAIRS_MAX // len(spare)), changing):
            if move := self._move(order, left):
                moves.append(move)
                left.remove(move[2])
                self._moved.add(order.order_id)
        return moves

    def _approaching(self, most: int, changing: Collection[str]) -> Iterator[OrderRecord]:
        """Yield unchecked orders whose robots drive to a first place that is the same for all."""
        while self._unchecked and most:
            order = self._state.live.get(self._unchecked.pop(0))
            if (order is not None and order.order_id not in changing
                    and order.state in (State.TO_PICK, State.GOING)
                    and order.leg_kind in (OrderKind.MOVE, OrderKind.GO)
                    and not (order.leg or order.only_robot or order.appointment_s or order.held_ms
                             or order.place_groups or order.is_rescue)
                    and places_left(order) and self._view.gets_on(order.robot)):
                most -= 1
                yield order

    def _move(self, order: OrderRecord, spare: Sequence[str]) -> Optional[Move]:
        """Return the move of an order to the nearest spare robot, if that is worth it."""
        view, goal = self._view, self._view.site.places[places_left(order)[0]].node
        waits = view.waits if view.is_scheduled else None
        left_s = max(self._time_s(order.robot, goal),
                     waits.arrives_in_s(order.robot, goal) if waits else 0.0)
        limit_s = min(_SHARE * left_s, left_s - _GAIN_S)
        if not 0.0 < limit_s < inf:
            return None
        time_s, name = next((
            (time_s, name) for time_s, name in sorted(
                (self._time_s(name, goal), name) for name in spare)
            if time_s < limit_s and self._rules.way_s(name, order) is not None
            and not self._places.why_cut_off(order, name)), (inf, ''))
        wait_s = waits.delay_to(name, goal).wait_s if name and waits else 0.0
        if time_s + wait_s >= limit_s or wait_s > _WAIT_MAX_S:
            return None
        why = OrderReason.IDLE_IS_SOONER(robot=name, away_s=time_s + wait_s, other=order.robot,
                                         other_s=left_s)
        return events.OrderReleased(order.order_id, order.robot, why), order, name

    def _time_s(self, robot: str, goal: int) -> float:
        """Return a robot's travel time to a node without traffic; inf if it is not known."""
        view, node = self._view, self._view.node(robot)
        table = view.routes(robot).within_budget(goal)
        if table is None or node < 0:
            return inf
        return view.consumption(robot).pace * float(view.to_node_s(robot) + table.item(node))
