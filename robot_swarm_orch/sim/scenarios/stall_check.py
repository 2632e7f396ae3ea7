# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that the fleet finishes what it can of the random operator's orders.

Many of these orders are impossible, so one may stay open if the leader says that it needs a person
or a later time. One that waits for another order is as good as that order, unless they wait for
each other. Every other order is *due*, and while there is one, some order must advance.
"""

from typing import Callable, Dict, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import Bar, BY_ALARM, NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.domain.reasons import INFO
from robot_swarm_orch.sim.checkers.liveness_checks import STALL
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.scenarios.checkers.progress import limits_of
from robot_swarm_orch.sim.scenarios.clean_up import CleanUp
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.util.documents import Document

ENDING_MAX_S = 1200
_FIRST_S = 0.1  # after the operator's last events
_ROUND_S = 1.0
_QUIET_ROUNDS = 3
_LASTING_BARS = (Bar.NO_ROBOTS, Bar.NOT_ENROLLED, Bar.APPOINTMENT, Bar.LOW_BATTERY,
                 Bar.NOT_ALLOWED, Bar.OUT_OF_REACH, Bar.TOO_HEAVY, Bar.LACKS_TOOLS,
                 Bar.BEYOND_RANGE)
# These only frame a cause, or name one that the clean-up removes.
_NO_EXCUSES = (OrderReason.NO_PLACE, OrderReason.GROUP_UNUSABLE, OrderReason.BESIDES,
               OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF, OrderReason.ROBOT_CUT_OFF,
               OrderReason.IN_ALARM, *BY_ALARM, *NEEDS_RECOVERY)


class Ending(Observer):
    """Cleans up after the operator, until no order is due or the fleet has stalled."""

    name = 'stalls'
    awaits = 'the orders that are due had ended'

    def __init__(self, fleet: ScenarioFleet, start_s: float, add: Callable[[Document], None]):
        """Take the limit of the liveness checker, from `start_s` on; add: queues an event."""
        limits, self._add = limits_of(fleet, len(fleet.site.chargers)), add
        self._limit_s, self._advanced_s = limits.advance_s + limits.charging_s, start_s
        self._seen: Set[Tuple[str, int, int]] = set()
        self._fleet, self._clean_up, self._round_s = fleet, CleanUp(fleet), start_s + _FIRST_S
        self._due: Dict[str, str] = {}  # order -> its reason or state
        self._quiet_rounds = 0

    def observe(self) -> None:
        """Look at the orders and clean up, once a round."""
        now_s, leader = round(self._fleet.now_s, 2), self._fleet.leading_replica()
        if now_s >= round(self._round_s, 2) and leader is not None:
            self._round_s = now_s + _ROUND_S
            self._work(now_s, leader)
        self.is_over = (self._quiet_rounds >= _QUIET_ROUNDS
                        or now_s - self._advanced_s > self._limit_s)

    def _work(self, now_s: float, leader: Replica) -> None:
        live = leader.state.live
        states = {(name, order.leg, order.state) for name, order in live.items()}
        if not states <= self._seen:
            self._seen |= states
            self._advanced_s = now_s
        self._due = {name: _reason(order, leader) or State(order.state).name
                     for name, order in live.items() if not _may_wait([name], now_s, leader)}
        events = [{'at_s': now_s, **event} for event in self._clean_up.events(leader)]
        self._quiet_rounds = 0 if events or self._due else self._quiet_rounds + 1
        for event in events:
            self._add(event)

    def findings(self) -> Tuple[str, ...]:
        """Return the stall, if the time limit has passed with orders that are due."""
        orders = ', '.join(f'{name} ({why})' for name, why in self._due.items())
        return (f'{self._fleet.now_s:.2f} s: {STALL} no order has advanced since '
                f'{self._advanced_s:.1f} s: {orders}',) if orders and self.is_over else ()


def _reason(order: OrderRecord, leader: Replica) -> Optional[str]:
    """Return why an order waits; None while a robot works on it."""
    if order.state == State.WAITING:
        return leader.waiting_reason(order.order_id) or order.reason
    if order.refuge or order.left_places and not order.held_ms:  # its drops may keep failing
        told = OrderReason.read(leader.waiting_reason(order.order_id) or '')
        return told.part(OrderReason.DROP_FAILED, OrderReason.DROP_FAILED_FOR)
    if order.state == State.TO_SET_DOWN:  # it has no place to put its load back, or none works
        return OrderReason.read(leader.waiting_reason(order.order_id) or order.reason).part(
            OrderReason.STORAGE_FULL, OrderReason.DROP_FAILED, OrderReason.DROP_FAILED_FOR)
    return order.reason if order.held_ms else None


def _may_wait(chain: List[str], now_s: float, leader: Replica) -> bool:
    """Return whether the last of some orders, which each wait for the next, may stay open."""
    live = leader.state.live
    order = live[chain[-1]]
    if order.state == State.SPLIT or max(order.not_before_s, order.appointment_s) > now_s:
        return True
    text = _reason(order, leader)
    if not text:
        return False
    reason = OrderReason.read(text)
    if reason.code is OrderReason.CAN_TAKE:
        return False
    if reason.code is OrderReason.NO_ROBOT:
        bars = {bar.code for bar in reason.args['bars']}.difference(_LASTING_BARS)
        if bars != {Bar.BUSY}:
            return not bars
        others = list(leader.state.busy())
    elif reason.part(OrderReason.PLACE_NAMED) or any(  # these fail after `drop_wait_s`
            part.code.severity is not INFO and part.code not in _NO_EXCUSES
            for part in reason.parts()):
        return True
    elif reason.part(OrderReason.GROUP_RESERVED):
        others = list(leader.state.busy())
    else:
        others = [part.args['order'] for part in reason.parts() if part.args.get('order') in live]
    return any(one not in chain and _may_wait([*chain, one], now_s, leader) for one in others)
