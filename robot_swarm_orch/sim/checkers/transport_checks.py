# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows each ordered load across the floor, through set-downs, people's hands and rescues."""

from dataclasses import dataclass, replace
from itertools import count, takewhile
import re
from typing import Callable, Collection, Dict, List, Mapping, Optional, Set, Tuple

from robot_swarm_orch.domain.action_parameters import Parameters
from robot_swarm_orch.domain.load_reports import EXPECTED_LOAD
from robot_swarm_orch.domain.orders import ADDED_FIELDS
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Leg, LoadRequest, Order, OrderKind, OrderState

_RESCUE, _REPETITION = re.compile(r'\.r\d+$'), re.compile(r'\.\d{8}T\d{4}$')
_ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED)


def original_of(order_id: str) -> str:
    """Return the order that a rescue continues; any other id is returned as it is."""
    return _RESCUE.sub('', order_id)


@dataclass
class _Transport:
    """An order and its rescues. The load of the present leg is on `robot`, else at `place`."""

    legs: Tuple[Leg, ...]
    done: int = 0
    robot: str = ''
    place: str = ''  # '': it has not been touched

    @property
    def leg(self) -> Leg:
        return self.legs[min(self.done, len(self.legs) - 1)]

    @property
    def is_delivered(self) -> bool:
        return self.done == len(self.legs)


class TransportChecker(Checker):
    """
    Finds loads that are moved twice, fetched where they are not, or never delivered.

    It knows what clients ordered and what happened on the floor, and of rescues only their ids.
    Orders with place groups are not followed.
    """

    def __init__(self, orders: Mapping[str, Order], excused: Collection[str] = ()):
        """
        Follow the transports in `orders`, a mapping that grows as clients submit them.

        excused: the orders that people have interfered with, which the stock checker follows.
        """
        self._excused = excused
        self.stranded: Set[str] = set()  # orders whose load a person took off the robot
        self.rescued: Set[str] = set()   # original orders for which a rescue has picked
        self._orders = orders
        self._transports: Dict[str, _Transport] = {}
        self._by_hand: Dict[str, List[_Transport]] = {}  # the loads that people put on each robot
        self._aborted: Set[str] = set()     # cancelled or given up, so they need no rescue
        self._unassigned: Set[str] = set()  # accepted, and never given to a robot
        self._dependents: Set[str] = set()  # were waiting for an order when it was stranded
        self._parameters: Dict[str, Parameters] = {}  # of each robot's latest action

    def follow(self, orders: Mapping[str, Order]) -> None:
        """Follow these orders instead, from before the first one is submitted."""
        self._orders = orders

    def _transport(self, order_id: str) -> Optional[_Transport]:
        name = original_of(order_id)
        if name not in self._transports:
            order = self._orders.get(_REPETITION.sub('', name))
            if order is None or order.kind not in (OrderKind.MOVE, OrderKind.SEQUENCE):
                return None
            self._transports[name] = _Transport(order.legs or (
                Leg(order.kind, order.pick, order.drop, order.alternates, load_id=order.load_id,
                    work=order.work),))
        return self._transports[name]

    def leg_of(self, order_id: str) -> Optional[Leg]:
        """Return an order's first undelivered leg, else its last one; None if not followed."""
        transport = self._transport(order_id)
        return None if transport is None else transport.leg

    def load_of(self, order_id: str) -> str:
        """Return a name for the load of that leg, for checkers that know one load per order."""
        transport = self._transport(order_id)
        number = 0 if transport is None else min(transport.done, len(transport.legs) - 1)
        return f'{order_id} (leg {number + 1})' if number else order_id

    def is_delivered(self, order_id: str) -> bool:
        """Return whether every load of an order has reached its destination."""
        transport = self._transport(order_id)
        return transport is not None and transport.is_delivered

    def request(self, robot: str, request: LoadRequest) -> None:
        """Note what a robot asks of its payload device; a reminder names no place."""
        if request.place:
            self._parameters[robot] = request.parameters

    def committed(self, kind: str, order_id: str) -> None:
        """Note an event of the log that names an order, by the name of its class."""
        if kind == 'OrderPlaced':
            self._unassigned.add(order_id)
        elif kind == 'TaskAssigned':
            self._unassigned.discard(order_id)
        elif kind in ('OrderCancelled', 'OrderGivenUp'):
            self._aborted.add(order_id)

    def feed(self, happening: Happening) -> Happening:
        """Check one `Happening`; return it with the name of its load in place of the order."""
        if happening.kind == 'loaded':  # it has no destination until an operator names one
            self._by_hand.setdefault(happening.order, []).append(_Transport(
                (Leg(OrderKind.MOVE),), robot=happening.robot))
        self._choose_load(happening)
        transport = self._transport(happening.order)
        if transport is None:
            return happening
        named = replace(happening, order=self.load_of(happening.order))
        if happening.kind == 'pick':
            self._pick(transport, happening)
        elif happening.kind in ('drop', 'unloaded'):
            self._set_down(transport, happening)
        return named

    def send_to(self, robot: str, place: str) -> None:
        """Note the destination that an operator names for a load put on `robot` by hand."""
        self._by_hand[robot][-1].legs = (Leg(OrderKind.MOVE, drop=place),)

    def _choose_load(self, happening: Happening) -> None:
        """Find which of the loads put on one robot is meant: their orders all bear its name."""
        name = original_of(happening.order)
        for load in self._by_hand.get(name, ()):
            is_picked = happening.kind == 'pick' and load.place == happening.place
            if load.robot == happening.robot or is_picked:
                self._transports[name] = load

    def _pick(self, transport: _Transport, happening: Happening) -> None:
        leg, where = transport.leg, transport.robot or transport.place or transport.leg.pick
        if transport.is_delivered:
            self._report(happening, 'but all its loads have been delivered')
        elif where != happening.place:
            self._report(happening, f'but its load is at {where}')
        elif not transport.place:
            self._compare(happening, leg.work.pick_parameters, leg.load_id or None)
        transport.robot = happening.robot
        if original_of(happening.order) != happening.order:
            self.rescued.add(original_of(happening.order))

    def _set_down(self, transport: _Transport, happening: Happening) -> None:
        leg, by_hand = transport.leg, happening.kind == 'unloaded'
        if transport.robot != happening.robot:
            self._report(happening, 'but it does not carry that load')
            return
        transport.robot, transport.place = '', happening.place
        if by_hand:
            self.stranded.add(happening.order)
            self._dependents.update(name for name in self._unassigned & self._orders.keys()
                                    if original_of(happening.order) in self._orders[name].after)
        if transport.is_delivered or happening.place not in (leg.drop, *leg.alternates):
            return
        if not by_hand and happening.order not in self._aborted:
            self._compare(happening, leg.work.drop_parameters)
        transport.done, transport.place = transport.done + 1, ''

    def _compare(self, happening: Happening, ordered: Parameters,
                 load_id: Optional[str] = None) -> None:
        given = tuple(pair for pair in self._parameters.get(happening.robot, ())
                      if pair in ordered or pair[0] not in ADDED_FIELDS
                      and pair != (EXPECTED_LOAD, load_id))
        if given != ordered:
            self._report(happening, f'with the parameters {dict(given)}, not {dict(ordered)}')

    def _report(self, happening: Happening, text: str) -> None:
        if original_of(happening.order) in map(original_of, self._excused):
            return
        verb = 'picks' if happening.kind == 'pick' else 'drops'
        self.report(happening.time_s, f'{happening.robot} {verb} for {happening.order} at '
                    f'{happening.place}, {text}')

    def close(self, state_of: Callable[[str], Optional[OrderState]]) -> None:
        """Compare the floor with the reported states; `state_of` is None for an unknown id."""
        aborted = set(map(original_of, self._aborted))
        for name in sorted(self._dependents & self._unassigned - aborted):
            after = self._orders[name].after
            if (state_of(name) == OrderState.FAILED and aborted.isdisjoint(after)
                    and all(map(self.is_delivered, after))):
                self.violations.append(f'{name} has failed with {", ".join(after)}, whose loads '
                                       'were rescued')
        for order_id in self._orders:
            self._transport(order_id)
        for name, transport in sorted(self._transports.items()):
            last = [name, *takewhile(lambda one: state_of(one) is not None,
                                     (f'{name}.r{number}' for number in count(1)))][-1]
            state, leg = state_of(last), transport.leg
            missing = f'the load for {leg.drop} is at {transport.place or leg.pick}'
            if state not in _ENDED or transport.is_delivered:
                continue
            if transport.robot:
                self.violations.append(f'{last} has ended, but {transport.robot} carries its load')
            elif state == OrderState.DONE:
                self.violations.append(f'{last} is reported as done, but {missing}')
            elif last in self.stranded and last not in self._aborted:
                self.violations.append(f'{last} was stranded and has no rescue, but {missing}')
