# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the leader says of an order that waits: which of its rules keeps robots from it."""

from dataclasses import replace

from coordinator_rig import Group, ring_site
import pytest
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.state import bars
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason
from robot_swarm_orch.types import Drain, Enrolment, Mode, Order, OrderKind, OrderState, Pause


def ready(robots=2):
    """Return a group on a ring with a charger, whose robots have joined."""
    group = Group(ring_site(more={'shelf_3': 'charger'}.items()), robots)
    group.run(until=lambda: all(robot.book.mode == Mode.AUTOMATIC
                                for robot in group.robots.values()))
    group.run(seconds=0.3)
    return group


def go(**fields):
    """Return an order to drive to shelf_2."""
    return Order('o', 't', OrderKind.GO, '', 'shelf_2', **fields)


def placed(group, order):
    """Hand an order in and return the reason in the status with which it is accepted."""
    group.submit(order)
    group.run(until=lambda: group.status('o') is not None)
    assert group.status('o').state == OrderState.ACCEPTED
    return group.status('o').reason


def asked(group):
    """Return what the leader says of the order when it is asked, a while later."""
    group.run(seconds=1.5)
    group.statuses.clear()
    group.submit(Order('o', 't', OrderKind.GO, '', ''))
    group.run(until=lambda: group.status('o') is not None)
    assert group.status('o').state == OrderState.ACCEPTED
    return group.status('o').reason


def barred(reason):
    """Return who is kept from an order by what."""
    found = OrderReason.read(reason)
    assert found.code is OrderReason.NO_ROBOT
    return [(bar.args['who'], bar.code) for bar in found.args['bars']]


def act(group, what):
    """Let a person act."""
    count = len(group.answers)
    group.operate(what, f'request {count}')
    group.run(until=lambda: len(group.answers) > count)
    assert group.answers[-1][1], group.answers[-1]


def test_an_order_for_tools_that_no_robot_has_says_so_when_it_is_accepted_and_when_asked():
    group = ready()
    words = placed(group, go(tools=('forklift',)))
    assert barred(words) == [('2', Bar.LACKS_TOOLS)]
    assert OrderReason.read(words).part(Bar.LACKS_TOOLS).args['tools'] == 'forklift'
    assert asked(group) == words


def test_an_order_for_a_robot_that_was_never_heard_says_so():
    group = ready()
    act(group, Enrolment('r055', group.site.places['park_5'].node))
    words = placed(group, go(robot='r055'))
    assert barred(words) == [('r055', Bar.NEVER_CONNECTED)]
    assert asked(group) == words


def test_an_order_to_charge_for_a_robot_that_carries_a_load_says_so():
    group = ready()
    robot, report = group.robots['r0'], group.robots['r0'].report
    robot.report = lambda: replace(report(), carrying=True)
    group.run(seconds=0.3)
    assert placed(group, Order('o', 't', OrderKind.CHARGE, '', '', robot='r0')) == ''
    assert barred(asked(group)) == [('r0', Bar.STRAY_LOAD)]


@pytest.mark.parametrize('what, bar', [
    (Drain('r0'), Bar.DRAINED), (Pause('r0'), Bar.PAUSED)])
def test_an_order_says_what_people_keep_its_robot_from(what, bar):
    group = ready()
    act(group, what)
    assert placed(group, go(robot='r0')) == ''
    assert barred(asked(group)) == [('r0', bar)]


def test_an_order_counts_what_keeps_the_robots():
    group = ready(robots=3)
    act(group, Drain('r0'))
    group.robots['r1'].battery = 0.0
    group.robots['r2'].silent = True
    group.run(seconds=1.5)
    placed(group, go())
    assert barred(asked(group)) == [('1', Bar.DRAINED), ('1', Bar.CHARGING), ('1', Bar.OFFLINE)]


def test_who_hands_an_order_in_again_is_told_its_state_and_no_more():
    group = ready()
    act(group, Pause())
    placed(group, go())
    group.statuses.clear()
    group.submit(go())
    group.run(until=lambda: group.status('o') is not None)
    assert group.status('o').reason == ''
    assert barred(asked(group)) == [('2', Bar.PAUSED)]


def test_the_words_fit_a_message_however_many_tools_are_asked_for():
    who = bars.who_could([Bar.LACKS_TOOLS], Lane(0, tools=('x' * 128,) * 16))
    assert len(bars.in_context(who, OrderReason.ROBOT_SILENT(robot='r1'))) <= 256
    assert bars.who_could([None, Bar.LOST], Lane(0)).code is OrderReason.CAN_TAKE
    heavy = bars.who_could([Bar.TOO_HEAVY], Lane(0, mass_kg=900.0))
    assert heavy.part(Bar.TOO_HEAVY).args['mass_kg'] == 900.0
    assert bars.who_could([], Lane(0)).part(Bar.NO_ROBOTS)
