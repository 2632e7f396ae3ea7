# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Searches open and ended orders by load, place, group or time.

The first are in the fleet state. The others are in the event log, in its table `named`, where each
stands under all that it names, and once under nothing.
"""

from dataclasses import replace
from heapq import nsmallest
from typing import Callable, Iterable, Iterator, List, Optional, Set, Tuple, Union

from robot_swarm_orch.coordinator.event_log.backfill import SHORT
from robot_swarm_orch.coordinator.event_log.chronicle_file import Database, told
from robot_swarm_orch.coordinator.event_log.log_clock import LogClock
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.loads import load_key
from robot_swarm_orch.domain.orders import OrderFacts, OrderKind, OrderSearch, OrderStatus
from robot_swarm_orch.util.codec import unpack


def facts_of(order: OrderRecord, clock: LogClock) -> OrderFacts:
    """Return what an order asks for, and when it was taken and done."""
    return facts_at(order, clock.ros_s(order.placed_ms) if order.trace_id else 0.0,
                    clock.ros_s(order.changed_ms))


def facts_at(order: OrderRecord, accepted_s: float, changed_s: float) -> OrderFacts:
    """Return an order's facts, given the ROS times of its acceptance and its last change [s]."""
    return OrderFacts(
        OrderKind(order.kind), order.load_of_leg, order.place('pick') or order.place_group('pick'),
        order.place('drop') or order.place_group('drop'),
        order.client, order.group, accepted_s, changed_s if order.state in saga.ENDED else 0.0,
        changed_s)


def with_facts(statuses: Iterable[OrderStatus], state: FleetState,
               clock: LogClock) -> List[OrderStatus]:
    """Return the statuses of orders that a FleetState knows whole, with their facts."""
    known = ((status, state.order(status.order_id)) for status in statuses)
    return [replace(status, facts=facts_of(order, clock)) for status, order in known
            if order is not None and order.trace_id]


def subjects_of(order: OrderRecord) -> Set[str]:
    """Return under what an order is found."""
    names = {''}
    for leg in legs_of(order):
        names.update(f'place {place}' for place in (leg.pick, leg.drop, *leg.alternates) if place)
        if leg.kind == OrderKind.MOVE:
            names.add(f'load {load_key(leg.load_id or order.order_id)}')
    names.update(f'place {place}' for place in (order.source, order.origin, order.target)
                 if place)
    if order.found_load:
        names.add(f'load {load_key(order.found_load)}')
    if order.group:
        names.add(f'group {order.group}')
    return names


def wanted_subjects(search: OrderSearch) -> List[str]:
    """Return under what an order must be found to be what is looked for."""
    return ([f'load {load_key(search.load_id)}'] * bool(search.load_id)
            + [f'group {search.group}'] * bool(search.group)
            + [f'place {search.place}'] * bool(search.place))


def filter_of(search: OrderSearch, clock: LogClock) -> Callable[[OrderRecord], bool]:
    """Return what says of an OrderRecord whether it is looked for."""
    subjects = wanted_subjects(search)

    def fits(order: OrderRecord) -> bool:
        return ((not search.states or saga.PUBLIC[saga.State(order.state)] in search.states)
                and search.robot in ('', order.robot) and search.client in ('', order.client)
                and not (search.until_s and clock.ros_s(order.placed_ms) > search.until_s)
                and not (search.since_s and order.state in saga.ENDED
                         and clock.ros_s(order.changed_ms) < search.since_s)
                and (not subjects or subjects_of(order).issuperset(subjects)))
    return fits


class OrderFinder(Database):
    """The part of `chronicle.Chronicle` that finds orders that ended."""

    reach: Callable[[], Tuple[int, int]]
    index_at: Callable[[int], int]
    ended_order: Callable[[str], Optional[OrderRecord]]

    def find_orders(self, search: OrderSearch,
                    fits: Callable[[OrderRecord], bool]) -> Iterator[OrderRecord]:
        """Go through the orders that ended and are looked for, behind `search.after`."""
        subjects = wanted_subjects(search)
        query = ('FROM named JOIN ended ON ended.order_id = named.order_id WHERE subject = ?'
                 if subjects or search.newest_first else 'FROM ended WHERE 1')
        values: List[Union[str, int]] = [next(iter(subjects), '')] if 'named' in query else []
        for column, value in (('robot', search.robot), ('client', search.client)):
            if value:
                query += f' AND ended.{column} = ?'
                values.append(value)
        if search.states:
            states = [int(one) for one in saga.ENDED if saga.PUBLIC[one] in search.states]
            query += f' AND ended.state IN ({", ".join(map(str, sorted(states)))})'
        if search.since_s:
            # From the last entry that is kept: orders of a gap behind it may have ended later.
            query += ' AND ended.idx > (SELECT coalesce(max(idx), 0) FROM entry WHERE idx <= ?)'
            values.append(self.index_at(int(1000.0 * search.since_s)))
        if not search.newest_first:
            query += ' AND ended.order_id > ? ORDER BY ended.order_id'
            values.append(search.after)
        elif search.after:
            query += (' AND placed_ms <= ? AND (placed_ms < ? OR named.order_id > ?) '
                      'ORDER BY placed_ms DESC, named.order_id')
            placed_ms = self.placed_ms(search.after)
            values += [placed_ms, placed_ms, search.after]
        else:
            query += ' ORDER BY placed_ms DESC, named.order_id'
        with told(self.path):
            for record, in self._db.execute(f'SELECT ended.record {query}', values):
                order = unpack(record)
                if fits(order):
                    yield order

    def needs_state(self) -> bool:
        """Return whether ended orders are missing until a StateNote is written."""
        return bool(self._rows('SELECT 1 FROM unlisted LIMIT 1'))

    def why_incomplete(self, index: int, search: OrderSearch, clock: LogClock) -> str:
        """Return why a search may miss orders that ended up to a log index, '' if it cannot."""
        with told(self.path):
            if self.reach()[1] < index or self.needs_state():
                return "the leader's event log is not up to date yet"
            if not (search.client or search.until_s or wanted_subjects(search)):
                return ''
            fits = filter_of(
                OrderSearch(search.states, search.robot, since_s=search.since_s), clock)
            for record, in self._db.execute(
                    'SELECT record FROM named JOIN ended USING (order_id) WHERE subject = ? '
                    'ORDER BY placed_ms DESC', (SHORT,)):
                order = unpack(record)
                if fits(order):
                    return (f"the leader's event log has only the outcome of {order.order_id} "
                            'and other orders; filter by state, robot or since only, or give a '
                            'later since')
        return ''

    def placed_ms(self, order_id: str) -> int:
        """Return the log time at which an order was placed that ended, -1 if it is not kept."""
        order = self.ended_order(order_id)
        return -1 if order is None else order.placed_ms


def rows_of(orders: Iterable[Tuple[int, OrderRecord]]) -> Iterator[tuple]:
    """Go through the rows of `named` for orders that ended, each with its log index."""
    for index, order in orders:
        for subject in subjects_of(order):
            yield subject, order.placed_ms, order.order_id, index


def page_of(search: OrderSearch, live: Iterable[OrderRecord], ended: Iterable[OrderRecord],
            placed_ms: int) -> Tuple[List[OrderRecord], bool]:
    """
    Return one page of the orders that were found, and whether there are more.

    placed_ms: log time at which the order `search.after` was placed.
    """
    found = {order.order_id: order for order in (*ended, *live)}

    def place(order: OrderRecord) -> Tuple[int, str]:
        return -order.placed_ms if search.newest_first else 0, order.order_id
    behind = -placed_ms if search.newest_first else 0, search.after
    orders = nsmallest(search.limit + 1, (
        order for order in found.values() if not search.after or place(order) > behind), key=place)
    return orders[:search.limit], len(orders) > search.limit
