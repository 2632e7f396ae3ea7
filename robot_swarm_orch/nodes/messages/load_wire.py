# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts load and order query results between messages and values."""

from dataclasses import replace
from typing import Any, Callable, Iterable, Tuple

from robot_swarm_orch.domain.loads import LoadPlace, LoadSearch
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderFacts, OrderSearch, OrderState, OrderStatus
from robot_swarm_orch.msg import (
    LoadPlace as PlaceMsg, OrderFacts as FactsMsg, OrderNews, TaskStatus)
from robot_swarm_orch.nodes.messages.layout import (
    AS_IS, each, layout, one_of, ROBOT_OR_NONE, Spread)
from robot_swarm_orch.nodes.messages.wire_checks import refuse, seconds_of, time_msg
from robot_swarm_orch.srv import FindLoads, FindOrders
from std_msgs.msg import Header


class LoadWire:
    """The part of `wire.Wire` that reads and writes what is looked up."""

    hear_all: Callable[..., Tuple[Any, ...]]
    write_status: Callable[[OrderStatus], TaskStatus]
    read_status: Callable[[TaskStatus], OrderStatus]

    # Orders

    write_facts, read_facts = layout(OrderFacts, FactsMsg, changed_s=Spread(lambda *_: 0.0))
    write_order_search, read_order_search = layout(
        OrderSearch, FindOrders.Request, states=each(one_of(OrderState)), robot=AS_IS,
        client=AS_IS, load_id=AS_IS, place=AS_IS, group=AS_IS, after=AS_IS)

    def write_news(self, statuses: Iterable[OrderStatus]) -> OrderNews:
        """Return the message of what has become of orders, whose statuses have facts."""
        told = []
        for one in statuses:
            if one.facts is not None:
                status = self.write_status(one)
                if one.facts.changed_s:  # here the stamp is the time of the event
                    status.header = Header(stamp=time_msg(one.facts.changed_s))
                told.append((status, self.write_facts(one.facts)))
        return OrderNews(orders=[status for status, _ in told], facts=[facts for _, facts in told],
                         reason_codes=[OrderReason.read(status.reason).code.name
                                       for status, _ in told])

    def read_told(self, statuses: Iterable[TaskStatus],
                  facts: Iterable[FactsMsg]) -> Tuple[OrderStatus, ...]:
        """Return statuses with their facts; what is malformed in itself is left out."""
        return self.hear_all(self._read_told, zip(statuses, facts))

    def _read_told(self, pair: Tuple[TaskStatus, FactsMsg]) -> OrderStatus:
        status, facts = pair
        return replace(self.read_status(status), facts=replace(
            self.read_facts(facts), changed_s=seconds_of(status.header.stamp)))

    # Loads

    write_load, read_load = layout(LoadPlace, PlaceMsg, robot=ROBOT_OR_NONE)
    write_load_search, read_load_search = layout(LoadSearch, FindLoads.Request, index=AS_IS,
                                                 after=AS_IS)

    @staticmethod
    def read_held(msg: FindLoads.Response) -> Tuple[Tuple[str, str], ...]:
        """Return (storage place, load there) of an answer."""
        if len(msg.places) != len(msg.held):
            refuse(msg, 'held', f'{len(msg.held)} loads at {len(msg.places)} places')
        return tuple(zip(msg.places, msg.held))
