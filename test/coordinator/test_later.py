# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders whose time has not come: when they begin, what is said of them, how urgent they are."""

from math import inf

from coordinator_rig import ring_site
from order_rig import Floor
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.coordinator.assignment.order_urgency import Urgencies
from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.coordinator.assignment.scheduled_orders import ScheduledOrders
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.derived_orders import first_of
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.routing.planning import Planner

SITE = ring_site()
ROUTES = RouteCosts(Planner(SITE, RobotConfig()))


@pytest.fixture
def clock():
    """Return the ROS time [s] in a list, to be set."""
    return [1000.0]


def later(floor, clock, nodes=()):
    """Return what looks after the orders of a floor, all of which lead along some nodes."""
    return ScheduledOrders(floor.state, ROUTES, lambda: 1.0, lambda: clock[0], lambda order: nodes)


def repeat(floor, orders):
    """Do what a leader does with repeated orders whose moment has come."""
    for order, following in orders.next_ones():
        floor.apply(following, ev.OrderRepeated(order.order_id))


def test_an_order_is_held_until_its_moment_and_then_named_once(clock):
    floor = Floor()
    floor.place('o', not_before_s=1060.0)
    orders, order = later(floor, clock), floor.order()
    assert orders.holds(order) and orders.due() == []
    assert orders.why_not(order) == OrderReason.NOT_YET(time='1970-01-01 00:17:40 UTC')
    clock[0] = 1060.0
    assert (orders.due(), orders.due()) == (['o'], [])
    assert not orders.holds(order) and orders.why_not(order) == ''


def test_what_it_waited_for_its_moment_does_not_make_an_order_more_urgent(clock):
    floor = Floor()
    floor.place('o', not_before_s=1060.0)
    floor.state.time_ms += 100_000
    clock[0] = 1070.0
    assert later(floor, clock).since_ms(floor.order()) == floor.state.time_ms - 10_000


def test_an_order_that_comes_after_another_one_says_what_that_does_and_waits_from_its_end(clock):
    floor = Floor()
    floor.place('a')
    floor.place('b', 's1', after=('a',))
    orders = later(floor, clock)
    assert orders.holds(floor.order('b'))
    assert orders.why_not(floor.order('b')) == OrderReason.AFTER_WAITING(order='a')
    floor.assign('a')
    assert orders.why_not(floor.order('b')) == OrderReason.AFTER_RUNNING(order='a', robot='r0')
    floor.until(State.DONE, 'a')
    assert not orders.holds(floor.order('b'))
    assert orders.since_ms(floor.order('b')) == floor.order('a').changed_ms


def test_an_appointment_is_begun_as_late_as_is_safe(clock):
    floor = Floor()
    floor.place('o', appointment_s=2000.0)
    first, last = (SITE.places[name].node for name in ('shelf_0', 'shelf_1'))
    far, near = later(floor, clock, (first, last)), later(floor, clock, (first,))
    begins = []
    for orders in (far, near):
        assert orders.holds(floor.order())
        clock[0] = 1000.0
        while not orders.due():
            clock[0] += 1.0
        begins.append(clock[0])
    way_s = max(ROUTES.to(first)[list(SITE.points)])
    assert 2000.0 - 1.5 * (4.0 * way_s + 60.0) <= begins[0] < begins[1] <= 2000.0 - way_s


def test_what_an_appointment_comes_after_must_begin_so_much_earlier(clock):
    floor = Floor()
    for order_id, after in (('a', ()), ('b', ('a',)), ('c', ('b',)), ('x', ())):
        floor.place(order_id, after=after, appointment_s=2000.0 * (order_id == 'c'))
    orders = later(floor, clock, (SITE.places['shelf_0'].node,))
    urgencies = Urgencies(floor.state, OrderGraph(floor.state, SITE), orders)

    def must_begin_s(*changed):
        for order_id in changed:
            urgencies.note(order_id)
        while urgencies.has_unchecked:
            urgencies.check(*urgencies.take_unchecked(1))
        return [urgencies.of(floor.order(name)).must_begin_s for name in 'cbax']
    c_s, b_s, a_s, x_s = must_begin_s(*'abcx')
    assert 2000.0 - c_s == pytest.approx(c_s - b_s) == pytest.approx(b_s - a_s) and x_s == inf
    floor.apply(ev.OrderCancelled('c'))
    assert must_begin_s('c')[1:] == [inf] * 3


def test_a_repeated_order_begins_once_its_next_one_waits_with_the_same_terms_but_later(clock):
    floor, day_s = Floor(), 86_400.0
    floor.apply(ev.OrderPlaced('o', 't', 1, 's0', 'd0', '', 7, 2000.0, not_before_s=1060.0,
                               repeat='daily 00:17 UTC'))
    orders = later(floor, clock)
    assert orders.holds(floor.order()) and orders.next_ones() == []
    clock[0] = 1060.0
    assert orders.due() == ['o'] and orders.holds(floor.order())
    repeat(floor, orders)
    assert not orders.holds(floor.order()) and orders.next_ones() == []
    following = floor.order('o.19700102T0017')
    assert (following.priority, following.repeat) == (7, 'daily 00:17 UTC')
    assert following.not_before_s == 1020.0 + day_s
    assert following.deadline_s - following.not_before_s == 2000.0 - 1060.0
    assert orders.holds(following)


def test_a_new_leader_goes_on_with_a_series_and_leaves_out_what_was_missed(clock):
    """As after a night without coordinators: what was due is done once."""
    floor = Floor()
    floor.place('o', not_before_s=1020.0, repeat='daily 00:17 UTC')
    clock[0] = 3.5 * 86_400.0
    orders = later(floor, clock)
    assert orders.holds(floor.order())
    repeat(floor, orders)
    assert sorted(floor.state.live) == ['o', 'o.19700105T0017']
    assert not orders.holds(floor.order())


def test_a_series_ends_with_the_order_that_waits(clock):
    floor = Floor()
    floor.place('o', not_before_s=1020.0, repeat='daily 00:17 UTC')
    orders = later(floor, clock)
    clock[0] = 1060.0
    assert orders.holds(floor.order())
    floor.apply(ev.OrderCancelled('o'))
    assert orders.next_ones() == [] and not floor.state.live


@pytest.mark.parametrize('deadline_s, becomes_s', [(0.0, 0.0), (220.0, 1140.0), (5000.0, 5000.0)])
def test_a_repeated_order_waits_for_its_first_moment_and_its_deadline_with_it(
        deadline_s, becomes_s):
    asked = ev.OrderPlaced('o', 't', 1, 's0', 'd0', '', 100, deadline_s, repeat='daily 00:17 UTC')
    placed = first_of(asked, 100.0)
    assert (placed.not_before_s, placed.deadline_s) == (1020.0, becomes_s)
    assert first_of(placed, 200.0) == placed


def test_ended_and_amended_orders_do_not_pile_up_until_their_moment(clock):
    floor = Floor()
    floor.place('o', not_before_s=1060.0)
    orders = later(floor, clock)
    for order_id in map(str, range(50)):
        floor.place(order_id, not_before_s=1060.0)
        assert orders.holds(floor.order(order_id)) and orders.holds(floor.order())
        orders.forget(order_id)
    clock[0] = 1060.0
    due = orders.due()
    assert 'o' in due and len(due) <= 2
