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
from robot_swarm_orch.coordinator.assignment.scheduled_orders import CONFIRM_S, ScheduledOrders
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.derived_orders import first_of
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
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
    for order, following in orders.next_ones(0.0) or orders.next_ones(CONFIRM_S):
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
    assert orders.holds(floor.order()) and orders.next_ones(0.0) == []
    clock[0] = 1060.0
    assert orders.due() == ['o'] and orders.holds(floor.order())
    repeat(floor, orders)
    assert not orders.holds(floor.order()) and orders.next_ones(0.0) == []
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


DAY_S = 86_400.0
START_S = 1000 * DAY_S  # 1972-09-27


def waiting_after(floor, clock, *days):
    """Let a new leader run on each of some days; return the ids that carry the series on."""
    for day in days:
        clock[0] = START_S + day * DAY_S
        floor.state = FleetState.restore(floor.state.snapshot())
        orders = later(floor, clock)
        for order_id in floor.state.waiting:
            orders.holds(floor.order(order_id))
        repeat(floor, orders)
        floor.apply(*orders.corrections())
    return [one for one in floor.state.waiting if floor.order(one).repeat]


def daily(*enabled):
    floor = Floor()
    floor.apply(ev.LedgerOpened(), ev.ReasonCodesEnabled(), *enabled)
    floor.place('o', not_before_s=START_S + 0.5 * DAY_S, repeat='daily 12:00 UTC')
    return floor


@pytest.mark.parametrize('days, waiting', [
    ((500, 0), 'o.19720928T1200'),
    ((500, 900, 0), 'o.19720928T1200'),
    ((500, 501, 502, 2), 'o.19720929T1200'),
    ((-500, 0), 'o'),
    ((3, -500, 3), 'o.19720930T1200'),
    ((3, 0, 1.6, 2.6), 'o.19720930T1201')],
    ids=['ahead', 'twice', 'for_days', 'behind', 'behind_after_outage', 'withdrawn_day_comes'])
def test_a_series_goes_on_once_a_wrong_clock_is_corrected(clock, days, waiting):
    assert waiting_after(daily(ev.SequenceBindingEnabled()), clock, *days) == [waiting]


def test_a_date_that_is_wrong_for_some_seconds_changes_nothing(clock):
    floor, clock[0] = daily(), START_S + 500 * DAY_S
    orders = later(floor, clock)
    assert orders.holds(floor.order()) and not any(map(orders.next_ones, (0.0, 50.0)))
    clock[0] = START_S
    assert orders.next_ones(0.0) == [] and orders.due() == []
    clock[0] = START_S + 0.5 * DAY_S
    assert orders.due() == ['o'] and orders.holds(floor.order()) and orders.next_ones(0.0)


def test_a_paused_series_stays_paused_when_the_clock_is_corrected(clock):
    floor = daily(ev.SequenceBindingEnabled())
    floor.apply(ev.SchedulePaused('o'))
    assert waiting_after(floor, clock, 500, 0) == ['o.19720928T1200']
    assert floor.order('o.19720928T1200').is_paused


def test_no_gap_is_logged_while_a_coordinator_could_not_read_it(clock):
    floor = daily()
    assert not floor.order(*waiting_after(floor, clock, 500)).gap_s


def test_a_series_ends_with_the_order_that_waits(clock):
    floor = Floor()
    floor.place('o', not_before_s=1020.0, repeat='daily 00:17 UTC')
    orders = later(floor, clock)
    clock[0] = 1060.0
    assert orders.holds(floor.order())
    floor.apply(ev.OrderCancelled('o'))
    assert orders.next_ones(0.0) == [] and not floor.state.live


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
