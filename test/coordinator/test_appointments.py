# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Appointments in a fleet that has more to do than it can."""

from dataclasses import replace

from coordinator_rig import Group, move
import pytest
from robot_swarm_orch.domain.order_reasons import Clause, OrderReason
from robot_swarm_orch.types import CommandKind, Mode, OrderState


@pytest.mark.tier('commit')
def test_an_appointment_and_what_it_comes_after_go_before_all_that_have_waited_for_longer():
    group = Group(robots=1, has_clock=True, preempt_priority_gap=0)
    group.run(until=lambda: group.robots['r0'].book.mode == Mode.AUTOMATIC)
    for number in range(30):
        group.submit(move(f'old-{number:02}', priority=255))
    group.run(seconds=1.0)
    group.submit(move('first', priority=0))
    group.submit(move('met', priority=0, after=('first',), appointment_s=group.now_s + 100.0))
    group.run(until=lambda: group.status('met') and group.status('met').state == OrderState.DONE,
              limit_s=100.0)
    done = {status.order_id for status in group.statuses if status.state == OrderState.DONE}
    assert {'first', 'met'} < done and len(done) <= 5, sorted(done)


def test_an_order_without_a_deadline_says_whom_it_waits_for():
    group = Group(robots=1, has_clock=True)
    group.run(until=lambda: group.robots['r0'].book.mode == Mode.AUTOMATIC)
    group.robots['r0'].busy = {CommandKind.PICK}
    group.submit(move('now'))
    group.run(until=lambda: group.status('now') is not None)
    group.run(until=lambda: group.status('now').state == OrderState.PICKING)
    for order_id, deadline_s in (('mine', 0.0), ('due', group.now_s + 60.0)):
        group.submit(move(order_id, deadline_s=deadline_s))
        group.run(until=lambda name=order_id: group.status(name) is not None)
    group.statuses.clear()
    group.submit(replace(move('mine'), drop=''))
    group.run(until=lambda: group.status('mine') is not None)
    assert group.status('mine').reason == OrderReason.NO_ROBOT(
        bars=[OrderReason.BUSY(who='1', count=1)],
        behind=Clause.BEHIND(count=1, due=', due to its deadline'))
