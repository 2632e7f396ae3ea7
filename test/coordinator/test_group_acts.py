# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Acts on all orders of a group, by real coordinators."""

from coordinator_rig import Group, move
import pytest
from robot_swarm_orch.coordinator.replication.group import LEADER_CHANGED
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Cancellation, GroupAmendment, GroupCancellation

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def group():
    """Return coordinators without robots that have accepted a wave of 450 orders, and one more."""
    made = Group(robots=0, queue_bound=1000)
    made.run(until=lambda: made.leader)
    for number in range(450):
        made.submit(move(f'w{number}', group='W1', after=(f'w{number - 1}',) * (number % 9 > 0)))
    made.submit(move('other', group='W2'))
    made.run(until=lambda: len(made.statuses) == 451)
    return made


def answered(group, act):
    """Return the only answer to an act."""
    group.operate(act, 'request')
    group.run(until=lambda: group.answers)
    group.run(seconds=0.5)
    (request_id, done, reason), = group.answers
    group.answers.clear()
    assert request_id == 'request'
    return done, reason


def test_a_wave_is_cancelled_by_one_act_with_one_answer(group):
    assert answered(group, GroupAmendment('W1', 7)) == (
        True, '450 orders of group W1 are amended')
    state = group.replicas[group.leader].state
    assert {order.priority for order in state.live.values()} == {7, 100}
    assert answered(group, GroupCancellation('W1', 'ann')) == (
        True, '450 orders of group W1 are cancelled')
    assert set(state.live) == {'other'}
    assert state.order('w9').reason == OrderReason.CANCELLED_BY(operator='ann')
    assert answered(group, GroupCancellation('W1')) == (
        True, 'all orders of group W1 have ended')


def test_who_takes_a_group_for_an_order_is_told_so(group):
    assert answered(group, Cancellation('W1')) == (
        False, 'W1 is a group, not an order: use `--group W1`')


def test_an_unknown_group_is_refused_with_what_may_be_meant(group):
    assert answered(group, GroupCancellation('w1')) == (
        False, "unknown group 'w1': did you mean 'W1'?")


def test_a_leader_that_loses_the_lead_midway_says_so_once_and_the_next_one_ends_it(group):
    leader = group.leader
    group.operate(GroupCancellation('W1'), 'request')
    group.run(until=lambda: 0 < len(group.replicas[leader].state.ties.groups['W1']) < 450)
    group.cut.add(leader)
    group.answers.clear()
    replica = group.replicas[leader]
    replica.raft.step_down('for the test')
    outputs = replica.poll(group.now_s)
    assert outputs.answers == (('request', False, LEADER_CHANGED),)
    group.run(until=lambda: group.leader)
    done, reason = answered(group, GroupCancellation('W1'))
    assert done and reason.endswith('orders of group W1 are cancelled')
    assert set(group.replicas[group.leader].state.live) == {'other'}
