# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How `swarm orders` reads its options, and what its table says."""

from types import SimpleNamespace

import pytest
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import Order, OrderState, OrderStatus

pytest.importorskip('rclpy', reason='rclpy is not installed')
from robot_swarm_orch.cli.verbs.order_verbs import (  # noqa: E402,I100
    _Follower, OPEN, sentence, states_of, table)
from robot_swarm_orch.nodes.client.fleet_client import where_else  # noqa: E402,I100


def test_without_options_open_orders_are_shown_in_doubt_among_them():
    states = states_of([], False)
    assert states == OPEN and OrderState.IN_DOUBT in states
    assert not {OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED} & set(states)
    assert states_of([], True) == ()


def test_states_are_named_in_any_case_and_a_misspelt_one_is_refused_with_the_right_one():
    assert states_of(['done', 'IN_DOUBT'], False) == (OrderState.DONE, OrderState.IN_DOUBT)
    with pytest.raises(ConfigError, match="did you mean 'carrying'"):
        states_of(['carying'], False)
    with pytest.raises(ConfigError, match='not both'):
        states_of(['done'], True)


def test_a_line_says_who_is_where_and_what_is_late():
    header, plain, tour, late = table([
        OrderStatus('o1', '', 1, 7, OrderState.ACCEPTED, reason='waits for shelf_3'),
        OrderStatus('tour_1', '', 1, 9, OrderState.WORKING, 'r2', leg=1, legs=5, deadline_s=160.0),
        OrderStatus('o3', '', 1, 9, OrderState.CARRYING, 'r3', deadline_s=90.0,
                    missed_deadline=True)], 100.0)
    assert header.split() == ['order', 'state', 'robot', 'leg', 'prio', 'due', 'in', 'why']
    assert plain.split() == ['o1', 'accepted', '-', '100', 'waits', 'for', 'shelf_3']
    assert tour.split() == ['tour_1', 'working', 'r2', '2/5', '100', '60', 's']
    assert late.split()[-3:] == ['late', '10', 's']
    assert table([], 0.0) == []


def test_estimates_get_two_columns_and_a_rough_one_is_marked():
    lines = table([OrderStatus('o', '', 1, 7, OrderState.ACCEPTED, estimate=estimate, reason='x')
                   for estimate in (OrderEstimate('o', 130.0, 190.0, True),
                                    OrderEstimate('o', 0.0, 112.0), None)], 100.0)
    assert [line[-25:] for line in (lines[0][:-2], *lines[1:])] == [
        '  starts in    ends in  w',
        '      ~30 s      ~90 s  x',
        '                  12 s  x',
        '                        x']


def test_what_becomes_of_an_order_is_told_as_a_sentence():
    """An order is assigned to a robot, and all else is done by it."""
    def told(state, robot='r003', reason=''):
        return sentence(OrderStatus('cli-1', '', 1, 7, state, robot, reason))
    assert told(OrderState.ASSIGNED, reason='the only idle robot') == (
        'cli-1 assigned to r003 (the only idle robot)')
    assert told(OrderState.DONE) == 'cli-1 done by r003'
    assert told(OrderState.ACCEPTED, '') == 'cli-1 accepted'


def test_who_follows_an_order_reads_no_line_twice(capsys):
    """A robot that arrives at the pick is a new state of the saga, and no news for people."""
    follower = _Follower(Order('o1', '', OrderKind.MOVE, 'shelf_1', 'desk_1'))
    for seq, state in enumerate((OrderState.ASSIGNED, OrderState.ASSIGNED, OrderState.PICKING)):
        follower.hear_status(OrderStatus('o1', '', 1, seq, state, 'r1'))
    assert capsys.readouterr().out.splitlines() == ['o1 assigned to r1', 'o1 picking by r1']


@pytest.mark.parametrize('sites, advice', [
    (['hall'], 'Found site hall instead: select it with --site hall'),
    ([], 'Is the fleet running with this site id, on ROS domain 7'),
    (['warehouse'], 'Is the fleet running with this site id, on ROS domain 7')])
def test_who_asks_for_a_site_that_is_not_heard_is_told_of_another_one(sites, advice):
    node = SimpleNamespace(
        get_topic_names_and_types=lambda: [(f'/fleet/{site}/lease', []) for site in sites],
        get_publishers_info_by_topic=lambda name: [],
        count_publishers=lambda name: 1, context=SimpleNamespace(get_domain_id=lambda: 7))
    assert where_else(node, 'warehouse').startswith(advice)


def test_a_fleet_on_another_middleware_is_not_blamed_on_the_site_id():
    cyclone = SimpleNamespace(endpoint_gid=[0x01, 0x10, *range(14)])
    node = SimpleNamespace(get_publishers_info_by_topic=lambda name: [cyclone])
    assert where_else(node, 'warehouse').endswith('RMW_IMPLEMENTATION=rmw_cyclonedds_cpp')
