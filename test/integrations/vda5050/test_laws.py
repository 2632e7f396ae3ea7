# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Laws of released nodes, whatever becomes of the messages: lost, doubled, late, overtaken."""

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.integrations.vda5050.released_base import Action, QUIET_S, Released, Stop
from robot_swarm_orch.integrations.vda5050.state import ActionState, Fault, State


class Robot:
    """A vehicle that obeys the standard, on paper: it passes a node at a time."""

    def __init__(self):
        self.order_id, self.update_id, self.nodes, self.at, self.is_cancelled = '', 0, (), 0, False

    @property
    def is_idle(self):
        return self.at >= len(self.nodes) - 1

    def hear(self, message):
        order_id, update_id, first, nodes = message
        if order_id == self.order_id:
            if (update_id == self.update_id + 1 and first == len(self.nodes) - 1
                    and nodes[0] == self.nodes[-1] and not self.is_cancelled):
                self.update_id, self.nodes = update_id, self.nodes + nodes[1:]
        elif update_id == 0 and self.is_idle:
            self.order_id, self.update_id, self.nodes, self.at = order_id, 0, nodes, 0
            self.is_cancelled = False

    def cancel(self):
        if not self.is_idle:
            self.nodes, self.is_cancelled = self.nodes[:self.at + 1], True

    def state(self):
        ahead = tuple(2 * number for number in range(self.at + 1, len(self.nodes)))
        return State(self.order_id, self.update_id, '', 2 * self.at, ahead, bool(ahead), False,
                     'AUTOMATIC', None, None, {'a': ActionState('pick', 'FINISHED')}, None, 0.0,
                     '', 1.0, False, 'NONE', False, False, ())


@pytest.mark.tier('commit')
@settings(max_examples=300)
@given(st.lists(st.tuples(
    st.sampled_from(['grow', 'say', 'hear', 'drive', 'tell', 'read', 'read', 'cancel']),
    st.integers(0, 5)), max_size=120))
def test_what_the_vehicle_may_still_drive_is_always_kept(acts):
    """
    Whatever arrives, and how often, and in which order.

    A message of an order that has ended is on its way no longer: `Vehicle` begins the next one
    only when the state has shown the last update, and the broker keeps nothing for so long.
    """
    fleet, robot, now_s, count = Released(), Robot(), 0.0, 0
    orders, states = [], []
    for kind, number in acts:
        now_s += 1.0
        if kind == 'grow' and fleet.is_over:
            count, orders = count + 1, []
            fleet.begin(str(count), tuple(Stop(node, 0.05) for node in range(number + 1)))
        elif kind == 'grow' and fleet.may_grow:
            last = fleet.stops[-1].node
            fleet.extend(tuple(Stop(last + 1 + more, 0.05) for more in range(number + 1)))
        elif kind == 'say' and fleet.is_due(now_s, 0.0):
            nodes = tuple(stop.node for stop in fleet.say(now_s))
            orders.append((fleet.order_id, fleet.update_id, fleet.first, nodes))
        elif kind == 'hear' and orders:
            robot.hear(orders[number % len(orders)])
        elif kind == 'drive' and not robot.is_idle:
            robot.at += 1
        elif kind == 'cancel' and fleet.is_shown:
            robot.cancel()
        elif kind == 'tell':
            states.append(robot.state())
        elif kind == 'read' and states:
            fleet.hear(states[-1 - number % len(states)], now_s)
        if robot.order_id == fleet.order_id and not robot.is_idle:
            assert set(robot.nodes[robot.at + 1:]) <= set(fleet.way[1:])
        assert robot.is_idle or robot.order_id == fleet.order_id


def test_a_late_word_that_it_was_idle_frees_nothing():
    fleet, robot = Released(), Robot()
    fleet.begin('1', (Stop(0, 0.05), Stop(1, 0.05)))
    robot.hear(('1', 0, 0, tuple(stop.node for stop in fleet.say(0.0))))
    fleet.hear(robot.state(), 1.0)
    robot.at = 1
    idle = robot.state()
    fleet.extend((Stop(2, 0.05),))
    robot.hear(('1', 1, 1, tuple(stop.node for stop in fleet.say(2.0))))
    fleet.hear(robot.state(), 3.0)
    for now_s in (4.0, 9.0, 14.0):
        fleet.hear(idle, now_s)
    assert fleet.way == (1, 2)


def test_a_refused_update_stays_kept_while_a_copy_of_it_may_be_under_way():
    fleet, robot = Released(), Robot()
    fleet.begin('1', (Stop(0, 0.05), Stop(1, 0.05)))
    fleet.say(0.0)
    fleet.reject(Fault('noRouteError', 'WARNING', ''))
    fleet.hear(robot.state(), 1.0)
    assert fleet.way == (0, 1)
    for now_s in (QUIET_S, QUIET_S + 3.0):
        fleet.hear(robot.state(), now_s)
    assert fleet.way == ()


def test_an_order_with_an_action_alone_keeps_the_node_until_the_action_has_ended():
    fleet = Released()
    fleet.begin('1', (Stop(3, 0.05, actions=(Action('pick', 'a'),)),))
    fleet.say(0.0)
    assert fleet.way == (3,) and not fleet.is_over
