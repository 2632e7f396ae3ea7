# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the leader takes in at its two services, and what it answers to what it cannot read."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.coordinator.containment import Containment  # noqa: E402,I100
from robot_swarm_orch.domain.operator_commands import SiteChange  # noqa: E402
from robot_swarm_orch.msg import TaskOrder  # noqa: E402
from robot_swarm_orch.nodes.coordinator.front_desk import AGAIN, FrontDesk  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.srv import Operate, SubmitOrder  # noqa: E402


class Calls:
    """A service with calls that wait to be read."""

    def __init__(self, requests):
        """Let these requests wait."""
        self.waiting = list(enumerate(requests))
        self.answers = []

    def answer(self, ticket, response):
        """Note an answer."""
        self.answers.append(response)

    def requests(self, most=1000):
        """Return the oldest calls."""
        taken, self.waiting = self.waiting[:most], self.waiting[most:]
        return taken


class Leader:
    """A replica that leads and notes what it is given."""

    leads, containment = True, Containment()

    def __init__(self):
        """Note nothing yet."""
        self.orders, self.acts = [], []

    def submit(self, now_s, order):
        """Note an order."""
        self.orders.append(order.order_id)

    def operate(self, now_s, act, number):
        """Note an act."""
        self.acts.append(act)


def test_orders_wait_in_their_queue_while_acts_are_taken_at_once():
    leader = Leader()
    orders = Calls(SubmitOrder.Request(order=TaskOrder(
        site_id='warehouse', order_id=f'o{number}', trace_id='t', kind=TaskOrder.KIND_MOVE,
        pick='a', drop='b')) for number in range(5))
    acts = Calls([Operate.Request(
        site_id='warehouse', operator='ann', verb=Operate.Request.PAUSE, robot_id='r001')])
    desk = FrontDesk(leader, Wire('warehouse'), orders, acts)
    desk.serve(1.0, 0)
    assert leader.orders == [] and len(leader.acts) == 1
    desk.serve(1.1, 2)
    assert leader.orders == ['o0', 'o1'] and len(orders.waiting) == 3
    desk.serve(1.2, 100)
    assert leader.orders == ['o0', 'o1', 'o2', 'o3', 'o4']


def test_what_is_malformed_is_refused_with_the_field_and_the_reason():
    orders = Calls([SubmitOrder.Request(order=TaskOrder(order_id='o 1', kind=TaskOrder.KIND_GO))])
    acts = Calls([Operate.Request(verb=Operate.Request.PAUSE, robot_id='1')])
    FrontDesk(Leader(), Wire('warehouse'), orders, acts).serve(1.0, 1)
    status = orders.answers[0].status
    assert (orders.answers[0].accepted, status.state) == (False, status.STATE_REFUSED)
    assert status.reason.startswith("malformed: TaskOrder.order_id: 'o 1' is not a valid id")
    assert acts.answers[0].reason == (
        "malformed: Operate_Request.robot_id: '1' is not a valid robot id [malformed]")


def test_an_order_typed_by_hand_may_leave_out_the_site():
    order = Wire('warehouse').read_order(
        TaskOrder(order_id='o1', kind=TaskOrder.KIND_GO, drop='desk'))
    assert (order.order_id, order.priority) == ('o1', TaskOrder.PRIORITY_LOW)


def test_a_slow_site_change_is_checked_once_and_all_its_calls_get_the_real_answer():
    leader, wire = Leader(), Wire('warehouse')
    acts = Calls([wire.write_operation(SiteChange('name: hall', '', 'ann'))] * 3)
    desk = FrontDesk(leader, wire, Calls([]), acts)
    for now_s in (1.0, 40.0):
        desk.serve(now_s, 1)
    assert len(leader.acts) == 1 and not acts.answers
    desk.answer((), [(1, True, '')])
    assert [answer.done for answer in acts.answers] == [True] * 3


@pytest.mark.parametrize('leads, now_s', [(True, 1000.0), (False, 7.0)])
def test_only_a_coordinator_that_lost_the_lead_reports_an_election(leads, now_s):
    orders = Calls([SubmitOrder.Request(order=TaskOrder(
        order_id='o1', kind=TaskOrder.KIND_GO, drop='desk'))])
    leader, acts = Leader(), Calls([Operate.Request(verb=Operate.Request.PAUSE, robot_id='r001')])
    desk = FrontDesk(leader, Wire('warehouse'), orders, acts)
    desk.serve(1.0, 1)
    leader.leads = leads
    desk.serve(now_s, 1)
    for reason in (orders.answers[0].status.reason, acts.answers[0].reason):
        assert reason.startswith('not decided here: ') and ('election' in reason) != leads


def test_a_leader_that_stops_answers_its_waiting_calls_once():
    orders = Calls([SubmitOrder.Request(order=TaskOrder(
        order_id='o1', kind=TaskOrder.KIND_GO, drop='desk'))])
    acts = Calls([Operate.Request(verb=Operate.Request.PAUSE, robot_id='r001')])
    desk = FrontDesk(Leader(), Wire('warehouse'), orders, acts)
    desk.serve(1.0, 1)
    desk.abandon()
    desk.serve(1000.0, 1)
    assert [answer.status.reason for answer in orders.answers] == [AGAIN]
    assert [answer.reason for answer in acts.answers] == [AGAIN]


def test_an_undecided_call_keeps_the_prefix_that_release_0_1_matches():
    assert AGAIN.startswith('not decided here: ')
