# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Who can get where while ways are closed, and that nobody is sent to stand before a barrier."""

from functools import lru_cache

from coordinator_rig import Group, move, ring_site
from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.routing.reachability import Reachability
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Blockage, Mode, Order, OrderKind, OrderState
from test_order_acts import ask, is_in, until

SITE = load_site({'warehouse': {'columns': 4, 'blocks': 1, 'block_cells': 3}})
nodes = st.integers(0, SITE.real_count - 1)


def walk(start, closed, ways):
    """Return all nodes that a robot comes to from one, step by step."""
    return _walk(start, closed, frozenset(ways))


@lru_cache(maxsize=SITE.real_count)
def _walk(start, closed, ways):
    reached, front = {start}, [start]
    while front:
        a = front.pop()
        for b in SITE.successors[a]:
            if (b not in reached and (a, b) not in ways
                    and closed.isdisjoint(set(SITE.lock_set(a, b)) - {a})):
                reached.add(b)
                front.append(b)
    return reached


def is_trap(node, closed, ways):
    """Return whether one gets from a node to no part of the site in which one could go about."""
    reached = {one: walk(one, closed, ways) for one in walk(node, closed, ways)}
    return not any(sum(one in reached[two] for two in reached[one]) > 0.05 * SITE.real_count
                   for one in reached)


@pytest.mark.tier('commit')
@given(st.frozensets(nodes, max_size=4), st.frozensets(nodes, max_size=3),
       st.lists(nodes, min_size=1, max_size=5))
def test_an_open_way_leads_where_a_walk_does(closed, starts, robots_at):
    ways = {(a, SITE.successors[a][0]) for a in starts}
    reach = Reachability(SITE).without(closed, ways)
    leads_on = reach.leads_on(int(0.05 * SITE.real_count) + 1)
    walks = [walk(start, closed, ways) for start in robots_at]
    for goal in range(0, SITE.real_count, 7):
        assert [reach.leads(start, goal) for start in robots_at] == [
            goal in reached for reached in walks]
        assert leads_on[goal] != is_trap(goal, closed, ways)
        assert reach.sources([goal])[robots_at].tolist() == [goal in reached for reached in walks]
    assert Reachability(SITE).without((), ()).targets(0)[:SITE.real_count].all()


@pytest.fixture
def aisle():
    """
    Return a group on a square of two-way streets with a one-way aisle across.

    From its west to its east: enter, shelf, middle, desk, leave; robots park beside the square.
    """
    names = {'nw': [0, 4], 'ne': [8, 4], 'sw': [0, 0], 'se': [8, 0], 'west': [0, 2],
             'east': [8, 2], 'a': [2, 2], 'b': [4, 2], 'c': [6, 2], 'p0': [-2, 0], 'p1': [-2, 4]}
    site = load_site({
        'name': 'square', 'nodes': names, 'edges': [
            ['nw', 'ne'], ['ne', 'east'], ['east', 'se'], ['se', 'sw'], ['sw', 'west'],
            ['west', 'nw'], ['west', 'a', 'oneway'], ['a', 'b', 'oneway'], ['b', 'c', 'oneway'],
            ['c', 'east', 'oneway'], ['sw', 'p0'], ['nw', 'p1']],
        'places': {'shelf': ['station', 'a'], 'desk': ['station', 'c'], 'gate': ['station', 'se'],
                   'park_0': ['parking', 'p0'], 'park_1': ['parking', 'p1']}})
    group = Group(site=site, drop_wait_s=5.0)
    group.run(until=lambda: all(robot.book.mode == Mode.AUTOMATIC
                                for robot in group.robots.values()))
    ask(group, Blockage((site.node_names.index('b'),), (), True))
    return group


@pytest.mark.parametrize('order, place', (
    (Order('o', 't', OrderKind.GO, '', 'desk', priority=200), 'desk'),
    (move('o', 'shelf', 'gate', priority=200), 'gate'),
    (move('o', 'gate', 'desk', priority=200), 'desk')))
def test_no_robot_sets_out_for_what_lies_behind_a_barrier(aisle, order, place):
    """Not with the load either: it could fetch it from the shelf, and then not leave the aisle."""
    group, before = aisle, [robot.node for robot in aisle.robots.values()]
    group.submit(order)
    group.run(seconds=2.0)
    assert group.status('o').reason == OrderReason.NO_PLACE(
        why=OrderReason.PLACE_CUT_OFF(place=place))
    assert [robot.node for robot in group.robots.values()] == before
    until(group, 'o', OrderState.FAILED)


def test_what_can_be_reached_goes_on_and_the_rest_once_it_is_open(aisle):
    group = aisle
    group.submit(Order('o', 't', OrderKind.GO, '', 'desk'))
    group.submit(move('other', 'gate', 'shelf'))
    until(group, 'other', OrderState.DONE)
    assert is_in(group, 'o', OrderState.ACCEPTED)
    ask(group, Blockage((group.site.node_names.index('b'),), (), False))
    until(group, 'o', OrderState.DONE)


def test_of_two_halls_parted_by_a_barrier_each_robot_serves_its_own():
    site = ring_site()
    group = Group(site=site)
    group.run(until=lambda: all(robot.book.mode == Mode.AUTOMATIC
                                for robot in group.robots.values()))
    # r0 parks at n0, r1 at n1: with the way between them closed, r0 comes no further.
    ask(group, Blockage((), ((site.node_names.index('n0'), site.node_names.index('n1')),), True))
    group.submit(Order('o', 't', OrderKind.GO, '', 'shelf_1'))
    until(group, 'o', OrderState.DONE)
    assert group.status('o').robot == 'r1'
