# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders that belong together: who comes after whom, and what happens to all of a group."""

import random

from hypothesis import given, settings, strategies as st
from order_rig import Floor, ROBOTS
import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.order_dependencies import GROUPS_KEPT, how_many
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind, OrderState
from robot_swarm_orch.util.codec import pack, unpack


@pytest.fixture
def floor():
    """Return a floor where order b comes after order a, and c after both."""
    made = Floor()
    made.place('a', 's0', 'd0', group='W1')
    made.place('b', 's1', 'd0', group='W1', after=('a',))
    made.place('c', 's2', 'd1', after=('a', 'b'))
    return made


def test_no_robot_gets_an_order_before_those_that_it_comes_after_are_done(floor):
    assert floor.assign('b') == ['TaskAssigned: comes after order a']
    assert floor.assign('a') == []
    assert floor.assign('b', 'r1')
    floor.until(State.DONE, 'a')
    assert floor.assign('c', 'r1') == ['TaskAssigned: comes after order b']
    assert floor.assign('b') == []
    floor.until(State.DONE, 'b')
    assert floor.assign('c') == []


def test_what_comes_after_a_failure_fails_and_what_comes_after_a_cancellation_is_cancelled(floor):
    floor.apply(ev.OrderGivenUp('a', 'no way there'))
    assert [floor.at(one) for one in 'abc'] == [State.FAILED] * 3
    assert floor.order('b').reason == OrderReason.AFTER_FAILED(order='a')
    other = Floor()
    other.place('a')
    other.place('b', 's1', after=('a',))
    other.apply(ev.OrderCancelled('a', 'ann'))
    assert other.at('b') == State.CANCELLED
    assert other.order('b').reason == OrderReason.AFTER_CANCELLED(order='a')


def test_one_that_comes_after_what_has_failed_meanwhile_fails_as_it_is_accepted(floor):
    floor.apply(ev.OrderGivenUp('a', 'no way there'))
    floor.place('late', 's3', after=('a',))
    assert floor.at('late') == State.FAILED


def test_where_a_rescue_goes_on_that_is_waited_for(floor):
    floor.assign('a')
    floor.until(State.TO_DROP, 'a')
    floor.strand('r0', 's3')
    assert floor.at('a') == State.FAILED and floor.at('b') == State.WAITING
    assert floor.order('b').after == ('a.r1',) and floor.order('a.r1').group == 'W1'
    assert floor.assign('b') == ['TaskAssigned: comes after order a.r1']
    floor.assign('a.r1')
    floor.until(State.DONE, 'a.r1')
    assert floor.assign('b') == []


def test_the_parts_of_an_inspection_wait_and_end_with_it(floor):
    floor.place_kind(OrderKind.INSPECT, 'i', places=('s0', 'd0'), after=('a',))
    floor.apply(ev.OrderSplit('i', (('s0',), ('d0',))))
    assert floor.assign('i.p1') == ['TaskAssigned: comes after order a']
    floor.apply(ev.OrderCancelled('a'))
    assert floor.at('i') == floor.at('i.p1') == State.CANCELLED


@pytest.mark.tier('commit')
def test_a_row_of_any_length_ends_with_its_first():
    floor = Floor()
    floor.place('o0')
    for number in range(1, 3000):
        floor.place(f'o{number}', after=(f'o{number - 1}',))
    floor.apply(ev.OrderGivenUp('o0', 'no way there'))
    assert not floor.state.live and floor.state.failed == 3000


def test_a_group_is_counted_while_it_lives_and_afterwards(floor):
    def counts():
        found = how_many(floor.state, 'W1')
        return {state.name: found[state] for state in OrderState if found[state]}
    assert counts() == {'ACCEPTED': 2}
    floor.assign('a')
    assert counts() == {'ACCEPTED': 1, 'ASSIGNED': 1}
    floor.until(State.DONE, 'a')
    floor.apply(ev.OrderCancelled('b'))
    assert counts() == {'DONE': 1, 'CANCELLED': 1}
    assert how_many(FleetState.restore(floor.state.snapshot()), 'W1') == how_many(
        floor.state, 'W1')


@pytest.mark.tier('commit')
def test_of_groups_that_have_ended_the_newest_are_known():
    floor = Floor()
    for number in range(GROUPS_KEPT + 2):
        floor.place(f'o{number}', group=f'W{number}')
        floor.apply(ev.OrderCancelled(f'o{number}'))
    assert not any(how_many(floor.state, 'W1')) and any(how_many(floor.state, 'W2'))


def test_a_state_without_ties_is_written_as_releases_without_them_read_it():
    floor = Floor()
    floor.place('a')
    version, plain, *_ = unpack(floor.state.snapshot())
    assert version == 2 and len(plain) == 11
    floor.place('b', after=('a',))
    version, plain, *_ = unpack(floor.state.snapshot())
    assert version == 3 and len(plain) == 12


@pytest.mark.tier('commit')
@settings(max_examples=30, deadline=None)
@given(st.integers(0, 2 ** 32))
def test_whatever_ends_how_no_order_begins_too_soon_and_a_copy_goes_on_alike(seed):
    rng, floor, known = random.Random(seed), Floor(), []
    for step in range(80):
        if len(floor.state.live) < 12 and rng.random() < 0.5:
            known.append(f'o{step}')
            floor.place(known[-1], rng.choice(('s0', 's1')), rng.choice(('d0', 'd1')),
                        group=rng.choice(('', 'W1', 'W2')),
                        after=tuple(set(rng.sample(known[:-1], min(len(known) - 1,
                                                                   rng.randrange(3))))))
        robot, order_id = rng.choice(ROBOTS), rng.choice(known or ['o'])
        act = rng.randrange(8)
        if act == 0:
            floor.apply(ev.OrderCancelled(order_id))
        elif act == 1:
            floor.apply(ev.OrderGivenUp(order_id, 'no way there'))
        elif floor.state.robots[robot].open is not None:
            floor.answer(robot=robot)
        elif floor.command(robot) is None and floor.state.is_idle(robot):
            floor.assign(order_id, robot)
            order = floor.state.live.get(order_id)
            if order is not None and order.robot:
                assert all(floor.at(other) == State.DONE for other in order.after)
        copy = FleetState.restore(floor.state.snapshot())
        assert copy.snapshot() == floor.state.snapshot()
        batch = pack(ev.Batch(floor.state.time_ms + 1, (ev.OrderGivenUp(order_id, 'later'),)))
        copy.apply(copy.index + 1, unpack(batch))
        floor.state.apply(floor.state.index + 1, unpack(batch))
        assert copy.snapshot() == floor.state.snapshot()
