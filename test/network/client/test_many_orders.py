# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A client hands many orders in: in turn, some at a time, for as long as some are answered."""

import asyncio

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.network.client.desk import AT_ONCE, Desk, Patience
from robot_swarm_orch.network.client.order_sequences import in_turn
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.types import Order, OrderKind, OrderState, OrderStatus


def order(order_id, *after):
    """Return an order."""
    return Order(order_id, f't-{order_id}', OrderKind.GO, '', 'desk', after=after)


class Leader:
    """A radio to a leader that answers so many orders of each message."""

    def __init__(self, at_once):
        """Start with nothing said."""
        self.at_once, self.said, self.desk = at_once, [], None

    def send_orders(self, orders, all_or_none):
        """Answer some."""
        self.said.append([one.order_id for one in orders])
        self.desk.hear_statuses([OrderStatus(one.order_id, one.trace_id, 1, 1, OrderState.ACCEPTED)
                                 for one in orders[:self.at_once]])


def hand_in(leader, orders):
    """Return the statuses of many orders."""
    async def ask():
        clock = asyncio.get_running_loop().time
        leader.desk = Desk(leader, Patience(0.05, 0.02, 0.02), clock)
        return await leader.desk.submit_all(orders)
    return asyncio.run(ask())


def test_a_leader_that_takes_few_at_a_time_is_waited_for_and_asked_for_the_rest_alone():
    leader = Leader(4)
    said = hand_in(leader, [order(f'o{number}') for number in range(20)])
    assert [status.order_id for status in said] == [f'o{number}' for number in range(20)]
    assert [len(ids) for ids in leader.said] == [20, 16, 12, 8, 4]


def test_one_that_takes_none_is_not():
    with pytest.raises(NoConsensus):
        hand_in(Leader(0), [order('o')])


def test_orders_go_in_messages_that_a_leader_reads_in_one_go():
    leader = Leader(AT_ONCE)
    hand_in(leader, [order(f'o{number}') for number in range(2 * AT_ONCE + 1)])
    assert [len(ids) for ids in leader.said] == [AT_ONCE, AT_ONCE, 1]


rows = st.lists(st.tuples(st.integers(0, 8), st.lists(st.integers(0, 8), max_size=3)),
                unique_by=lambda row: row[0], max_size=9)


@given(rows)
def test_each_order_stands_behind_those_after_which_it_comes_but_for_circles(found):
    orders = [order(str(name), *map(str, after)) for name, after in found]
    turns, circles = in_turn(orders)
    assert {one.order_id for one in turns} | circles.keys() == {str(name) for name, _ in found}
    assert len(turns) + len(circles) == len(orders)
    places = {one.order_id: number for number, one in enumerate(turns)}
    for one in turns:
        assert all(places.get(other, -1) < places[one.order_id] for other in one.after)
    for name, words in circles.items():
        assert f'{name} comes after' in words
