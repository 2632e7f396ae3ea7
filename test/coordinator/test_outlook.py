# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader estimates when orders start and end, and says nothing where it cannot know."""

import pytest
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.operator_commands import Pause
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.operations.insight.estimates import with_outlook
from small_store import move, Store


def go(order_id, drop, **more):
    return {'order_id': order_id, 'kind': 'go', 'drop': drop, **more}


def estimates(store, *order_ids):
    leader = store.fleet.replicas[store.fleet.leader()]
    found = {one.order_id: one for one in leader.estimates(order_ids)}
    assert not store.fleet.judges.violations()
    return found


def three_orders(**keys):
    """Return a store whose robot has begun `o`, while `q` and then `g` wait."""
    store = Store(move('o', 'dock', 'A'), move('q', 'B', 'D', 'Q', at_s=2),
                  go('g', 'p1', at_s=2, priority=0), **keys)
    return store.reach(State.WAITING, order_id='g').wait(1.0)


def test_orders_of_a_plan_follow_each_other_and_end_about_when_expected():
    store = three_orders(world={'pick_s': 5, 'drop_s': 5})  # as a new leader assumes
    asked_s, found = store.fleet.now_s, estimates(store, 'o', 'q', 'g', 'unknown')
    assert [(one.robot, one.position, one.after, one.is_rough) for one in found.values()] == [
        ('r1', 0, '', False), ('r1', 1, 'o', False), ('r1', 2, 'q', False)]
    assert not found['o'].start_s
    assert found['o'].end_s <= found['q'].start_s < found['q'].end_s <= found['g'].start_s
    ended_s = store.reach(State.DONE, order_id='g').fleet.now_s
    assert found['g'].end_s - asked_s == pytest.approx(ended_s - asked_s, rel=0.3)
    assert not estimates(store, 'o', 'q', 'g')


def test_without_a_plan_the_rank_in_the_backlog_gives_a_rough_estimate():
    found = estimates(three_orders(coordinator={'allocator': 'hungarian'}), 'q', 'g')
    assert [(one.is_rough, one.position) for one in found.values()] == [(True, 0)] * 2
    assert 0.0 < found['q'].start_s < found['g'].start_s < found['g'].end_s


def test_an_order_that_is_not_due_starts_at_its_time_or_after_the_orders_before_it():
    store = Store(go('o', 'dock', not_before=5000), go('next', 'p1', after=['o']))
    found = estimates(store.reach(State.WAITING, order_id='next').wait(1.0), 'next', 'o')
    assert found['o'].start_s == pytest.approx(store.order().not_before_s)
    assert found['next'].start_s == pytest.approx(found['o'].end_s) and found['next'].is_rough


def test_a_wait_for_a_person_has_no_estimate_and_neither_has_what_comes_after_it():
    store = Store(go('o', 'B', confirm={'timeout_s': 60}), go('next', 'p1', after=['o']))
    assert estimates(store.reach(State.TO_WORK), 'o')['o'].is_rough
    assert not estimates(store.until(lambda: store.order().wait_ms), 'o', 'next')


def test_held_and_impossible_orders_have_no_estimate():
    store = Store(move('o', 'D', 'A'), go('tool', 'B', tools=['crane']))
    assert not estimates(store.until(lambda: store.order() and store.order().held_ms), 'o', 'tool')
    assert store.order('tool').state == State.WAITING


def test_orders_that_wait_for_a_low_robot_to_charge_have_no_estimate():
    store = three_orders()
    store.fleet.replicas[store.fleet.leader()]._leader.dispatch.fleet.charging.plan.first = 'r1'
    assert list(estimates(store, 'o', 'q', 'g')) == ['o']


def test_nothing_is_expected_of_a_paused_robot():
    store = three_orders()
    assert store.command(Pause('r1'))[0]
    assert not estimates(store.wait(1.0), 'o', 'q', 'g')


@pytest.mark.parametrize('estimate, words', [
    (OrderEstimate('o', 148.0, 400.0, False, 'r3', 2, 'p'),
     'number 2 in the plan of r3, and is expected to start in 48 s and to end in 5 min'),
    (OrderEstimate('o', 0.0, 99.0, False, 'r3'), 'expected to end in 0 s'),
    (OrderEstimate('o', 160.0, 9100.0, True),
     'expected to start in roughly 60 s and to end in roughly 2.5 h')])
def test_an_explanation_ends_with_the_place_in_the_plan_and_the_times(estimate, words):
    assert with_outlook('order o waits', estimate, 100.0) == f'order o waits. The order is {words}'
