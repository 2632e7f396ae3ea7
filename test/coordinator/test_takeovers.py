# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot is taken from an order only for one that can begin, and no order gets one to lose it."""

from coordinator_rig import move
from hypothesis import given, settings, strategies as st
import pytest
from reason_checks import has_reason
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Blockage, CommandKind, Order, OrderKind, OrderState, SlotWord
from test_order_acts import ask, is_in, ready, until
from test_tally import MeasuredGroup, NOON_S


def watch(group):
    """Return the list of all events that the leader applies from now on, with their log times."""
    applied, state = [], group.replicas[group.leader].state
    apply = state.apply

    def note(index, batch):
        effects = apply(index, batch)
        applied.extend((batch.time_ms, event) for position, event in enumerate(batch.events)
                       if position not in effects.refused)
        return effects
    state.apply = note
    return applied


def go(order_id, drop, priority=100, **fields):
    return Order(order_id, f'trace-{order_id}', OrderKind.GO, '', drop, priority=priority,
                 **fields)


def test_an_urgent_order_to_an_occupied_place_takes_no_robot_says_why_and_ends():
    """The only robot comes by being taken away, so the order never gets an idle one."""
    group = ready(robots=1, drop_wait_s=3.0)
    ask(group, SlotWord('shelf_2', True, 'old'))
    group.submit(move('usual', 'shelf_3', 'shelf_1'))
    until(group, 'usual', OrderState.ASSIGNED)
    group.submit(move('urgent', 'shelf_0', 'shelf_2', priority=200))
    group.run(seconds=1.0)
    assert is_in(group, 'urgent', OrderState.ACCEPTED) and is_in(
        group, 'usual', OrderState.ASSIGNED)
    assert group.status('urgent').reason == OrderReason.NO_PLACE(
        why=OrderReason.PLACE_HOLDS_LOAD(place='shelf_2', load='old'))
    group.run(seconds=3.0)
    assert is_in(group, 'urgent', OrderState.FAILED)


def test_an_urgent_order_whose_place_is_free_again_takes_a_robot():
    group = ready(robots=1, drop_wait_s=600.0)
    ask(group, SlotWord('shelf_2', True, 'old'))
    group.submit(move('usual', 'shelf_3', 'shelf_1'))
    until(group, 'usual', OrderState.ASSIGNED)
    group.submit(move('urgent', 'shelf_0', 'shelf_2', priority=200))
    group.run(seconds=0.5)
    ask(group, SlotWord('shelf_2', False))
    group.run(seconds=0.5)
    assert is_in(group, 'urgent', OrderState.ASSIGNED) and is_in(
        group, 'usual', OrderState.ACCEPTED)


@pytest.mark.tier('commit')
def test_the_time_that_a_place_was_free_does_not_count_against_an_order():
    group = ready(robots=1, drop_wait_s=4.0)
    robot = group.robots['r0']
    ask(group, SlotWord('shelf_2', True))
    group.submit(move('o', 'shelf_0', 'shelf_2'))
    group.run(seconds=1.0)
    assert has_reason(group.status('o').reason, OrderReason.NO_PLACE)
    robot.busy.add(CommandKind.GO)
    group.submit(go('long', 'shelf_1'))
    until(group, 'long', OrderState.ASSIGNED)
    ask(group, SlotWord('shelf_2', False))
    group.run(seconds=6.0)
    ask(group, SlotWord('shelf_2', True))
    robot.busy.clear()
    until(group, 'long', OrderState.DONE)
    group.run(seconds=3.0)
    assert is_in(group, 'o', OrderState.ACCEPTED)
    until(group, 'o', OrderState.FAILED)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('order', (
    go('urgent', 'shelf_2', 200), move('urgent', 'shelf_2', 'shelf_1', 200),
    move('urgent', 'shelf_0', 'shelf_2', 200),
    Order('urgent', 't', OrderKind.INSPECT, '', '', priority=200, places=('shelf_2',)),
    Order('urgent', 't', OrderKind.PARK, '', 'park_4', priority=200)))
def test_no_order_to_a_blocked_place_gets_a_robot_by_whatever_way(order):
    group = ready(robots=2)
    places = [group.site.places[name].node for name in ('shelf_2', 'park_4')]
    ask(group, Blockage(tuple(places), (), True))
    for robot in group.robots.values():
        robot.busy.add(CommandKind.GO)  # so that it could be taken away all the time
    group.submit(move('usual', 'shelf_0', 'shelf_1'))
    until(group, 'usual', OrderState.ASSIGNED)
    applied = watch(group)
    group.submit(order)  # there is an idle robot, too
    group.run(seconds=1.0)
    group.submit(go('other', 'shelf_1'))
    group.run(seconds=1.0)
    assert has_reason(group.status('urgent').reason, OrderReason.PLACE_BLOCKED)
    assert not any(isinstance(event, ev.TaskPreempted) for _, event in applied)
    ask(group, Blockage(tuple(places), (), False))
    for robot in group.robots.values():
        robot.busy.clear()
    until(group, 'urgent', OrderState.DONE)


def lost_at_once(applied):
    """
    Return the orders that got a robot and lost it to one that had waited for long then.

    applied: (log time [ms], event) of all that took effect.
    """
    placed_ms, given_ms, found = {}, {}, []
    for time_ms, event in applied:
        if isinstance(event, ev.OrderPlaced):
            placed_ms[event.order_id] = time_ms
        elif isinstance(event, ev.TaskAssigned):
            given_ms[event.order_id] = time_ms
        elif (isinstance(event, ev.TaskPreempted)
              and placed_ms[event.by] + 200 < given_ms[event.order_id]):
            found.append(event)
    return found


def test_that_judge_finds_an_order_that_got_a_robot_only_to_lose_it():
    placed = [(0, ev.OrderPlaced(name, 't', 2, '', 'd', '', 100, 0.0)) for name in 'ab']
    assigned, taken = ev.TaskAssigned('a', 'r0'), ev.TaskPreempted('a', 'r0', 'b')
    assert lost_at_once([*placed, (1000, assigned), (1100, taken)]) == [taken]
    assert not lost_at_once([*placed, (100, assigned), (1100, taken)])


@pytest.mark.tier('rotation')
@settings(max_examples=15)
@given(st.lists(st.tuples(st.floats(0.0, 3.0), st.integers(0, 3), st.sampled_from((0, 100, 200)),
                          st.sampled_from((0.0, -500.0, 50.0))), min_size=8, max_size=16))
def test_no_order_gets_a_robot_and_loses_it_to_one_that_waited_already(orders):
    """Some are overdue, so that the rule of least cost prefers them to more urgent ones."""
    group = MeasuredGroup(robots=1, replicas=1)
    applied = watch(group)
    begin_s = group.now_s
    for number, (at_s, drop, priority, due_s) in enumerate(sorted(orders)):
        group.run(seconds=max(0.0, begin_s + at_s - group.now_s))
        group.submit(go(f'o{number}', f'shelf_{drop}', priority, deadline_s=(
            NOON_S + group.now_s + due_s if due_s else 0.0)))
    group.run(seconds=15.0)
    assert any(isinstance(event, ev.TaskAssigned) for _, event in applied)
    assert not lost_at_once(applied)
