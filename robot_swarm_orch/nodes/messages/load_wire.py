# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts load and order query results between messages and values."""

from dataclasses import replace
from typing import Any, Callable, Iterable, Tuple

from robot_swarm_orch.domain.loads import LoadPlace, LoadSearch, LoadState
from robot_swarm_orch.domain.orders import (
    OrderFacts, OrderKind, OrderSearch, OrderState, OrderStatus)
from robot_swarm_orch.msg import (
    LoadPlace as PlaceMsg, OrderFacts as FactsMsg, OrderNews, TaskStatus)
from robot_swarm_orch.nodes.messages.wire_checks import (
    id_or_empty, member, refuse, robot_name, seconds_of, short_text, time_msg)
from robot_swarm_orch.srv import FindLoads, FindOrders
from std_msgs.msg import Header


class LoadWire:
    """The part of `wire.Wire` that reads and writes what is looked up."""

    hear: Callable[..., Any]
    write_status: Callable[[OrderStatus], TaskStatus]
    read_status: Callable[[TaskStatus], OrderStatus]

    # Orders

    @staticmethod
    def write_facts(value: OrderFacts) -> FactsMsg:
        """Return the message of an order's facts."""
        return FactsMsg(
            kind=int(value.kind), load_id=value.load_id, pick=value.pick, drop=value.drop,
            client=value.client, group=value.group, accepted=time_msg(value.accepted_s),
            ended=time_msg(value.ended_s))

    @staticmethod
    def read_facts(msg: FactsMsg) -> OrderFacts:
        """Return an order's facts."""
        return OrderFacts(
            member(msg, 'kind', OrderKind, msg.kind), short_text(msg, 'load_id', msg.load_id),
            short_text(msg, 'pick', msg.pick), short_text(msg, 'drop', msg.drop),
            short_text(msg, 'client', msg.client), short_text(msg, 'group', msg.group),
            seconds_of(msg.accepted), seconds_of(msg.ended))

    def write_news(self, statuses: Iterable[OrderStatus]) -> OrderNews:
        """Return the message of what has become of orders, whose statuses have facts."""
        told = []
        for one in statuses:
            if one.facts is not None:
                status = self.write_status(one)
                if one.facts.changed_s:  # here the stamp is the time of the event
                    status.header = Header(stamp=time_msg(one.facts.changed_s))
                told.append((status, self.write_facts(one.facts)))
        return OrderNews(orders=[status for status, _ in told], facts=[facts for _, facts in told])

    def read_told(self, statuses: Iterable[TaskStatus],
                  facts: Iterable[FactsMsg]) -> Tuple[OrderStatus, ...]:
        """Return statuses with their facts; what is malformed in itself is left out."""
        told = (self.hear(self._read_told, pair) for pair in zip(statuses, facts))
        return tuple(one for one in told if one is not None)

    def _read_told(self, pair: Tuple[TaskStatus, FactsMsg]) -> OrderStatus:
        status, facts = pair
        return replace(self.read_status(status), facts=replace(
            self.read_facts(facts), changed_s=seconds_of(status.header.stamp)))

    @staticmethod
    def write_order_search(value: OrderSearch) -> FindOrders.Request:
        """Return the request of a search for orders."""
        return FindOrders.Request(
            states=[int(state) for state in value.states], robot_id=value.robot,
            client=value.client, load_id=value.load_id, place=value.place, group=value.group,
            since=time_msg(value.since_s), until=time_msg(value.until_s),
            newest_first=value.newest_first, after=value.after, limit=value.limit)

    @staticmethod
    def read_order_search(msg: FindOrders.Request) -> OrderSearch:
        """Return a search for orders."""
        return OrderSearch(
            tuple(member(msg, 'states', OrderState, state) for state in msg.states),
            msg.robot_id, msg.client, msg.load_id, msg.place, msg.group, seconds_of(msg.since),
            seconds_of(msg.until), msg.newest_first, msg.after, msg.limit)

    # Loads

    @staticmethod
    def write_load(value: LoadPlace) -> PlaceMsg:
        """Return the message of where a load is."""
        return PlaceMsg(
            load_id=value.load_id, state=int(value.state), place=value.place,
            robot_id=value.robot, order_id=value.order_id, who=value.who,
            since=time_msg(value.since_s))

    @staticmethod
    def read_load(msg: PlaceMsg) -> LoadPlace:
        """Return where a load is."""
        return LoadPlace(
            short_text(msg, 'load_id', msg.load_id), member(msg, 'state', LoadState, msg.state),
            short_text(msg, 'place', msg.place), msg.robot_id and robot_name(msg, msg.robot_id),
            id_or_empty(msg, 'order_id', msg.order_id), short_text(msg, 'who', msg.who),
            seconds_of(msg.since))

    @staticmethod
    def write_load_search(value: LoadSearch) -> FindLoads.Request:
        """Return the request of a search for loads."""
        return FindLoads.Request(
            load_id=value.load_id, slots=value.slots, index=value.index,
            by_leader=value.by_leader, after=value.after, limit=value.limit)

    @staticmethod
    def read_load_search(msg: FindLoads.Request) -> LoadSearch:
        """Return a search for loads."""
        return LoadSearch(short_text(msg, 'load_id', msg.load_id), msg.slots, msg.index,
                          msg.by_leader, msg.after, msg.limit)

    @staticmethod
    def read_held(msg: FindLoads.Response) -> Tuple[Tuple[str, str], ...]:
        """Return (storage place, load there) of an answer."""
        if len(msg.places) != len(msg.held):
            refuse(msg, 'held', f'{len(msg.held)} loads at {len(msg.places)} places')
        return tuple(zip(msg.places, msg.held))
