# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waiting orders in lanes: the same as sorting them anew each time."""

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, bonus_s, Lane
from robot_swarm_orch.coordinator.assignment.order_urgency import Urgency
from robot_swarm_orch.coordinator.state.records import OrderRecord

acts = st.lists(st.tuples(
    st.integers(0, 30), st.integers(0, 3), st.integers(0, 5), st.integers(0, 255),
    st.sampled_from((0.0, 500.0, 900.0))), max_size=120)


@pytest.mark.tier('commit')
@settings(max_examples=80, deadline=None)
@given(acts, st.integers(0, 1000))
def test_it_holds_what_was_put_and_not_dropped_with_the_most_urgent_first(steps, now_s):
    backlog, waiting = Backlog(lambda order: Lane(order.kind)), {}
    for number, act, goal, priority, deadline_s in steps:
        order_id = f'o{number}'
        if act:
            waiting[order_id] = OrderRecord(order_id, '', goal, '', 'd', '', priority, deadline_s,
                                            1000 * number)
            backlog.put(waiting[order_id])
        else:
            waiting.pop(order_id, None)
            backlog.drop(order_id)
    assert len(backlog) == len(waiting)
    queues = backlog.look(60_000, now_s)
    assert [lane.goal for lane in queues.lanes] and len(set(queues.lanes)) == len(queues.lanes) \
        or not waiting
    found = {lane.goal: queues.order_ids(index, queues.first[index + 1] - queues.first[index])
             for index, lane in enumerate(queues.lanes)}
    for goal in range(6):
        orders = [order for order in waiting.values() if order.kind == goal]
        orders.sort(key=lambda order: (-backlog.urgency_s(
            order.order_id, 60_000, now_s, order.placed_ms,
            Urgency(order.priority, order.deadline_s)), order.order_id))
        assert found.get(goal, []) == [order.order_id for order in orders]
        for some in range(1, len(orders)):
            index = [lane.goal for lane in queues.lanes].index(goal)
            assert queues.order_ids(index, some) == found[goal][:some]


def test_many_orders_find_room_and_the_rows_of_those_that_left_are_used_again():
    backlog = Backlog(lambda order: Lane(order.kind))
    for number in range(3000):
        backlog.put(OrderRecord(f'o{number}', '', number % 7, '', 'd', '', 100, 0.0, number))
        if number % 3 == 0:
            backlog.drop(f'o{number // 2}')
    queues = backlog.look(9000, 0.0)
    assert len(backlog) == len(queues.bonus_s) == queues.first[-1]
    assert sum(f'o{number}' in backlog for number in range(3000)) == len(backlog)


def test_orders_that_cannot_be_given_out_now_are_passed_over_and_stay():
    backlog = Backlog(lambda order: Lane(order.kind))
    for number in range(6):
        backlog.put(OrderRecord(f'o{number}', '', number % 2, '', 'd', '', 100, 0.0, number))
    queues = backlog.look(9000, 0.0, without={'o0', 'o1', 'o3', 'o5', 'gone'})
    assert [lane.goal for lane in queues.lanes] == [0]
    assert queues.order_ids(0, 2) == ['o2', 'o4']
    assert len(backlog) == 6


def test_a_changed_priority_counts_at_once():
    backlog = Backlog(lambda order: Lane(0))
    for order_id in ('a', 'b'):
        backlog.put(OrderRecord(order_id, '', 1, '', 'd', '', 100, 0.0, 0))
    assert backlog.look(0, 0.0).order_ids(0, 1) == ['a']
    backlog.put(OrderRecord('b', '', 1, '', 'd', '', 101, 0.0, 0))
    assert backlog.look(0, 0.0).order_ids(0, 1) == ['b']


def test_a_deadline_adds_the_more_the_nearer_it_is_and_little_once_it_is_missed():
    values = [float(bonus_s(0, now_s, 0, 0, 1000.0)) for now_s in (1.0, 399.0, 700.0, 1000.0, 5e3)]
    assert values == pytest.approx([0.0, 0.0, 150.0, 300.0, 60.0], abs=0.6)
    assert float(bonus_s(0, 0.0, 0, 0, 1000.0)) == 0.0


def test_an_order_that_must_begin_for_an_appointment_goes_before_one_that_has_waited_for_hours():
    backlog, hours_ms = Backlog(lambda order: Lane(0)), 20 * 3_600_000
    backlog.put(OrderRecord('old', '', 1, '', 'd', '', 255, 100.0, 0))
    backlog.put(OrderRecord('met', '', 1, '', 'd', '', 0, 0.0, hours_ms), must_begin_s=500.0)
    first = [backlog.look(hours_ms, now_s).order_ids(0, 1) for now_s in (0.0, 499.0, 500.0, 9e3)]
    assert first == [['old'], ['old'], ['met'], ['met']]
    backlog.put(OrderRecord('met', '', 1, '', 'd', '', 0, 0.0, 2 * hours_ms), must_begin_s=500.0)
    assert backlog.look(2 * hours_ms, 500.0).order_ids(0, 1) == ['met']
    backlog.promote('old')
    assert backlog.look(2 * hours_ms, 500.0).order_ids(0, 1) == ['old'], 'nobody waits for ever'


DAY_S = 86_400


def waiting(order_id, placed_s, priority=100, deadline_s=0.0):
    return OrderRecord(order_id, '', 1, '', 'd', '', priority, deadline_s, 1000 * placed_s)


def served(backlog, now_s, count, stuck=('stuck',)):
    """Return the ids of the orders that one robot starts in turn."""
    order_ids = []
    for _ in range(count):
        order_ids += backlog.look(1000 * now_s, now_s, without=stuck).order_ids(0, 1)
        backlog.note_starts(order_ids[-1:], 1000 * now_s, now_s)
        backlog.drop(order_ids[-1])
    return order_ids


@pytest.mark.parametrize('now_s', [480, 30 * DAY_S])
@pytest.mark.parametrize('deadline_s', [0.0, 60.0], ids=['routine', 'overdue'])
def test_priorities_and_deadlines_go_ahead_of_a_wave_of_any_age(now_s, deadline_s):
    backlog = Backlog(lambda order: Lane(0), [
        waiting('low', 0, 0), *(waiting(f'wave{n}', n, 100, deadline_s) for n in range(30)),
        waiting('high', now_s - 400, 200), waiting('another high', now_s - 10, 200),
        waiting('rush', now_s, 255), waiting('due', now_s, 100, now_s + 400.0),
        waiting('not due', now_s, 100, now_s + DAY_S)])
    assert served(backlog, now_s, 6) == ['rush', 'high', 'another high', 'due', 'wave0', 'wave1']


def test_every_eleventh_start_goes_to_the_oldest_order_even_if_one_can_never_start():
    backlog = Backlog(lambda order: Lane(0), [
        waiting('stuck', 0), *(waiting(f'wave{n}', 1 + n) for n in range(5)),
        *(waiting(f'rush{n}', DAY_S, 255) for n in range(40))])
    order_ids = served(backlog, DAY_S, 35)
    assert {at: one for at, one in enumerate(order_ids) if 'wave' in one} == {
        20: 'wave0', 31: 'wave1'}


def test_old_orders_for_an_absent_robot_do_not_use_up_the_promotions():
    pinned = [waiting(f'pinned{n}', n) for n in range(50)]
    backlog = Backlog(lambda order: Lane(int('pinned' in order.order_id)), [
        *pinned, waiting('routine', 60), *(waiting(f'rush{n}', DAY_S, 255) for n in range(40))])
    order_ids = served(backlog, DAY_S, 35, {order.order_id for order in pinned})
    assert order_ids.index('routine') == 20


def test_promotions_that_pile_up_behind_a_closure_do_not_bury_a_rush_order():
    blocked = [waiting(f'blocked{n}', n) for n in range(20)]
    backlog = Backlog(lambda order: Lane(0), [
        *blocked, *(waiting(f'rush{n}', DAY_S, 255) for n in range(250))])
    served(backlog, DAY_S, 200, {order.order_id for order in blocked})
    order_ids = served(backlog, DAY_S, 33)
    assert [n for n, order_id in enumerate(order_ids) if 'blocked' in order_id] == [0, 11, 22]


def test_the_oldest_order_keeps_its_promotion_until_its_robot_is_free():
    backlog = Backlog(lambda order: Lane(0), [
        waiting('stuck', 0), *(waiting(f'wave{n}', 1 + n) for n in range(5)),
        *(waiting(f'rush{n}', DAY_S, 255) for n in range(40))])
    assert 'wave0' in served(backlog, DAY_S, 25)
    assert served(backlog, DAY_S, 1, stuck=()) == ['stuck']


def test_it_tells_how_many_orders_go_before_one_and_how_many_only_since_they_are_due():
    backlog = Backlog(lambda order: Lane(0))
    for order_id, placed_ms, deadline_s in (
            ('old', 0, 0.0), ('mine', 1000, 0.0), ('due', 2000, 50.0), ('late', 3000, 9e3)):
        backlog.put(OrderRecord(order_id, '', 1, '', 'd', '', 100, deadline_s, placed_ms))
    backlog.put(OrderRecord('met', '', 1, '', 'd', '', 100, 0.0, 4000), must_begin_s=1.0)
    assert backlog.ahead_of('mine', 5000, 10.0) == (3, 2)
    assert backlog.ahead_of('met', 5000, 10.0) == (0, 0)
