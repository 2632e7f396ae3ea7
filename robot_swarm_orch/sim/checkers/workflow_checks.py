# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks confirmations and place groups from what clients are told; it knows no saga."""

import re
from typing import Collection, Dict, Set, Tuple

from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.types import OrderKind, OrderState, OrderStatus

_CHOSEN = re.compile(r'(?:^|, )(pick|drop|visit) at ([^ ,]+)')
_USING = {OrderState.ASSIGNED: 'pick', OrderState.PICKING: 'pick', OrderState.WORKING: 'visit',
          OrderState.CARRYING: 'drop', OrderState.DROPPING: 'drop'}


class PlaceGroupChecker(Checker):
    """Finds a place of a group that two orders have at once. Names must have no spaces."""

    def __init__(self) -> None:
        """Know of no choice."""
        self.chosen: Dict[Tuple[str, str], str] = {}  # (order, step) -> the latest place
        self._held: Dict[str, Tuple[str, str]] = {}   # order -> (step, place)
        self._first: Dict[str, Dict[str, str]] = {}   # order -> robot -> reason at assignment
        self._newest = (0, 0)                         # term and log index

    def feed(self, status: OrderStatus, stations: Collection[str] = ()) -> None:
        """Take in a status, in the order in which a leader sent them. Stations have queues."""
        if status.term > self._newest[0]:  # the end of a term may be lost; all is told again
            self._held.clear()
        elif status.term < self._newest[0] or status.state in (OrderState.UNKNOWN,
                                                               OrderState.REFUSED):
            return
        self._newest = max(self._newest, (status.term, status.seq))
        name, step = status.order_id, _USING.get(status.state, '')
        told = dict(_CHOSEN.findall(status.reason))
        self.chosen.update(((name, one), place) for one, place in told.items())
        before = self._held.pop(name, ('', ''))
        if status.state == OrderState.ASSIGNED and (
                'visit' in told or not told and before[0] == 'visit'):  # a GO, PARK or ACT
            step = 'visit'
        if status.state == OrderState.ACCEPTED:  # the same robot may get it for another reason
            self._first.pop(name, None)
        first = self._first.setdefault(name, {})
        if status.state == OrderState.ASSIGNED:
            first.setdefault(status.robot, status.reason)
        # Trouble or a wait hides the place. The reason of the assignment shows only without one.
        is_hidden = not told and status.reason != first.get(status.robot)
        place = told.get(step, before[1] if before[0] == step and is_hidden else '')
        if place and place not in stations:
            self.violations += [f'{place} is given to {other} and {name} at once'
                                for other, (_, held) in self._held.items()
                                if held == place and before != (step, place)]
            self._held[name] = step, place


class ConfirmationChecker(Checker):
    """Finds a step that begins without its own confirmation or time-out; orders of one leg."""

    def __init__(self) -> None:
        """Know of no order."""
        self.steps: Dict[Tuple[str, int], str] = {}  # (order, wait) -> the step that it let begin
        self._orders: Dict[str, OrderSpec] = {}
        self._seqs: Dict[str, int] = {}
        self._waits: Dict[str, int] = {}  # order -> its latest wait
        self._ended: Set[Tuple[str, int]] = set()

    def expect(self, order: OrderSpec) -> None:
        """Note an order that is submitted."""
        self._orders[order.order_id] = order

    def release(self, order_id: str, wait: int) -> None:
        """Note that a wait was confirmed, or that its time is up."""
        self._ended.add((order_id, wait))

    def feed(self, status: OrderStatus) -> None:
        """Take in a status."""
        name = status.order_id
        order = self._orders.get(name)
        if order is None or order.work.confirm is None or status.seq <= self._seqs.get(name, 0):
            return
        self._seqs[name], wait = status.seq, wait_in(status.reason)
        if wait is not None:
            if (name, wait) in self.steps:
                self.violations.append(f'{name} is in wait {wait} again')
            self._waits[name] = wait
            return
        step = ({OrderState.DONE: 'drop'} if order.kind == OrderKind.GO else {
            OrderState.PICKING: 'pick', OrderState.DROPPING: 'drop'}).get(status.state)
        if step is None or not order.work.confirm.applies_to(step):
            return
        key = name, self._waits.get(name, 0)
        if key not in self._ended:
            self.violations.append(f'{name} went on at its {step} place without a confirmation')
        elif self.steps.setdefault(key, step) != step:
            self.violations.append(f'confirmation {key[1]} of {name} took effect twice')
