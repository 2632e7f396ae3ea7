# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm why` says of orders, and the reason for which a robot was chosen."""

from dataclasses import replace

from insight_values import picture, RAMP, report, safety, waits
import numpy as np
import pytest
from robot_swarm_orch.coordinator.assignment.allocation import allocate, Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, Lane
from robot_swarm_orch.coordinator.assignment.strategies import hungarian
from robot_swarm_orch.coordinator.state import bars
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.types import OrderState, OrderStatus, Reason

CHOSEN = 'nearest of 12 idle robots, 34 s away; runner-up r004 41 s'
# As they arrive in messages.
NO_PLACE, NO_ROBOT, CAN_TAKE = 'waits for a place: ', 'no robot can take it: ', ' can take it now'
BY_PEOPLE, BEHIND = OrderReason.PLACE_BLOCKED(place=''), OrderReason.PLACE_CUT_OFF(place='')
COMES_AFTER, NOT_YET = OrderReason.COMES_AFTER(order=''), OrderReason.NOT_YET(time='')
OPEN_IT = '; open it with `swarm unblock desk --site row` when it is clear'
FIND_IT = '; run `swarm doctor --site row` to find what blocks it'


def said(state, *reports, robot='', reason='', **fields):
    """Return the sentence about order o1 in a state."""
    status = OrderStatus('o1', 't', 4, 9, state, robot, reason)
    return explain_order(picture(*reports, statuses={'o1': status}, **fields), 'o1').text


def test_an_order_under_way_says_who_has_it_why_that_robot_and_why_it_stands():
    reports = (report('r1', Reason.AUTHORITY, wanted=(4,), goal=7, order_id='o1'),
               report('r2', Reason.PAYLOAD, held=(4,)))
    text = said(OrderState.CARRYING, *reports, robot='r1', reason=CHOSEN,
                waits=(waits('r1', 4, 'r2'),),
                safeties={'r2': safety(Reason.PAYLOAD, 'drop at desk')})
    assert text == (f'order o1 is carried by r1 ({CHOSEN}), which is waiting for r2 to clear n4; '
                    'r2 is dropping at desk')


def test_the_answer_names_robots_that_should_be_listened_to():
    status = OrderStatus('o1', 't', 4, 9, OrderState.ASSIGNED, 'r1', CHOSEN)
    answer = explain_order(picture(report('r1', Reason.PAYLOAD), statuses={'o1': status}), 'o1')
    assert answer.unheard == ('r1',)
    assert [cause.kind for cause in answer.causes] == ['assigned', 'payload']


@pytest.mark.parametrize('state, reason, words', [
    (OrderState.DONE, CHOSEN, f'is done, carried out by r1 ({CHOSEN})'),
    (OrderState.FAILED, 'device_failed', 'has failed: device_failed; fix the cause'),
    (OrderState.CANCELLED, 'cancelled by anna', 'was cancelled: cancelled by anna'),
    (OrderState.REFUSED, 'queue full: 1000 orders wait; try again later',
     'was rejected: queue full: 1000 orders wait'),
    (OrderState.IN_DOUBT, '', 'is in doubt: it is unknown whether the pick or drop of r1'),
    (OrderState.UNKNOWN, '', 'is unknown: it was never accepted here')])
def test_an_order_at_its_end_says_how_it_ended(state, reason, words):
    assert words in said(state, report('r1'), robot='r1', reason=reason)


@pytest.mark.parametrize('more, advice', [
    ('; order o1.r1 goes on from there', 'follow it with `swarm why o1.r1 --site row`'),
    (', its destination', 'nothing is left to do'),
    ('', 'if the load must still be moved, submit a new order that picks it up at desk')])
def test_a_stranded_order_gives_one_piece_of_advice(more, advice):
    reason = f'its load was left at desk{more}'
    assert said(OrderState.FAILED, reason=reason) == f'order o1 has failed: {reason}; {advice}'


@pytest.mark.parametrize('state, advice', [
    (OrderState.CARRYING, 'follow it with `swarm why o1.r1 --site row`'),
    (OrderState.DONE, 'that order is done, so nothing is left to do')])
def test_a_finished_rescue_is_not_to_be_followed(state, advice):
    reason = 'its load was left at desk; order o1.r1 goes on from there'
    statuses = {'o1': OrderStatus('o1', 't', 4, 9, OrderState.FAILED, 'r1', reason),
                'o1.r1': OrderStatus('o1.r1', 't', 4, 12, state, 'r2')}
    assert explain_order(picture(statuses=statuses), 'o1').text.endswith(advice)


@pytest.mark.parametrize('place, words', [
    ('desk', 'its load was recorded at desk, yet it still reports one'),
    ('', 'it carries a load that belongs to no order')])
def test_unloading_is_advised_only_for_a_load_that_is_on_board(place, words):
    text = explain(picture(report('r1'), waits=[waits('r1', 3, place, 'load')]), 'r1').text
    assert words in text and 'check its load sensor; only if a load is really on board' in text


def test_an_order_that_waits_for_a_place_says_for_which_and_not_for_robots():
    text = said(OrderState.ACCEPTED, report('r1'),
                reason='waits for a place: shelf_2 holds the load old')
    assert text.startswith('order o1 waits for a place: shelf_2 holds the load old; empty')


def test_an_order_that_comes_after_another_one_names_it():
    text = said(OrderState.ACCEPTED, reason=f'{COMES_AFTER}o0, which r1 is executing')
    assert text == ('order o1 is waiting: it comes after order o0, which r1 is executing; see '
                    '`swarm why o0 --site row`')
    text = said(OrderState.ACCEPTED, reason=f'{NOT_YET}2026-05-04 06:00:00 UTC')
    assert text == 'order o1 is waiting: it does not begin before 2026-05-04 06:00:00 UTC'


@pytest.mark.parametrize('why, remedy', (
    (BY_PEOPLE, OPEN_IT),
    (BEHIND, FIND_IT),
    (' is blocked by people', OPEN_IT),  # this and the next as release 0.1 writes them
    (' is out of reach behind what is blocked', FIND_IT),
    (' is where order o2 sets its load down', '')))
def test_what_helps_an_order_depends_on_what_is_wrong_with_its_place(why, remedy):
    told = f'{NO_PLACE}desk{why}'
    assert said(OrderState.ACCEPTED, report('r1'), reason=told) == f'order o1 {told}{remedy}'


@pytest.mark.parametrize('nodes, edges, named, typed', [
    ((4,), (), 'n4', 'n4'), ((1, 4), ((2, 3),), 'n4', 'n4'),
    ((1,), ((3, 4), (4, 3)), 'lane n3-n4', 'n3-n4')])
def test_an_order_behind_a_block_names_the_one_that_cuts_it_off(nodes, edges, named, typed):
    view = replace(picture(report('r1')).view, blocked=nodes, blocked_edges=edges)
    text = said(OrderState.ACCEPTED, report('r1'), reason=f'{NO_PLACE}desk{BEHIND}', view=view)
    assert text.endswith(f'; the block is at {named}: open it with `swarm unblock {typed} --site '
                         'row` when it is clear')


def test_an_order_to_a_closed_part_is_told_how_to_open_that():
    told = f'{NO_PLACE}desk{BEHIND}'
    seen = picture(report('r1')).view
    text = said(OrderState.ACCEPTED, report('r1'), reason=told,
                view=replace(seen, blocked_edges=RAMP))
    assert text == (f'order o1 {told}; open it with `swarm open ramp --site row` when it is clear')


def test_a_waiting_order_says_in_the_leaders_words_what_keeps_the_robots():
    """A robot that stands idle may be the wrong one; only the leader knows what an order asks."""
    text = said(OrderState.ACCEPTED, report('r1'), reason=NO_ROBOT + '1 is without the tools')
    assert text == ('order o1 is waiting: no robot can take it: 1 is without the tools; run '
                    '`swarm why ROBOT --site row` for the robots that are not working')
    for words in ('are busy with orders', 'carry out orders'):  # now, and in earlier releases
        busy = said(OrderState.ACCEPTED, report('r1'), reason=f'{NO_ROBOT}2 {words}')
        assert busy == f'order o1 is waiting: no robot can take it: 2 {words}'


def test_nobody_is_called_for_an_order_that_only_waits_its_turn():
    for reason, is_called in (
            (f'{COMES_AFTER}o0, which is also waiting', False), (f'{NOT_YET}2026-05-04', False),
            (f'{NO_ROBOT}7 carry out orders, 1 charges, 1 is paused', False),
            (f'{NO_ROBOT}1 is paused, 2 are lost', True)):
        status = OrderStatus('o1', 't', 4, 9, OrderState.ACCEPTED, '', reason)
        answer = explain_order(picture(report('r1'), statuses={'o1': status}), 'o1')
        assert answer.to_plain()['person_needed'] == is_called, answer.text


def test_a_waiting_order_says_how_many_more_urgent_ones_go_before_it():
    reason = str(bars.in_context(bars.who_could([Bar.BUSY] * 2, Lane(0)), '', 5, 4))
    assert said(OrderState.ACCEPTED, report('r1'), reason=reason) == (
        'order o1 is waiting: no robot can take it: 2 are busy with orders; behind 5 more urgent '
        'orders, 4 of them due to their deadlines')


def test_a_waiting_order_that_robots_can_take_says_how_many():
    text = said(OrderState.ACCEPTED, report('r1'), reason=f'1 robot{CAN_TAKE}')
    assert text == ('order o1 is waiting: 1 robot can take it now; orders are assigned by '
                    'urgency and distance within a second')


def test_a_waiting_order_of_which_the_leader_says_no_more_claims_nothing():
    assert said(OrderState.ACCEPTED, report('r1')) == 'order o1 is waiting for a robot'


def test_an_order_that_came_back_says_why():
    for word in (f'2 robots{CAN_TAKE}', f'{NO_ROBOT}2 are lost'):
        text = said(OrderState.ACCEPTED, report('r1'), reason=f'r3 fell silent; {word}')
        assert text.startswith(f'order o1 is waiting again (r3 fell silent): {word}')


def test_an_order_waits_while_nobody_leads_or_all_are_stopped():
    assert 'no leader' in said(OrderState.ACCEPTED, report('r1'), leader=None, alive=frozenset())
    seen = picture(report('r1'), statuses={'o1': OrderStatus('o1', '', 4, 9,
                                                             OrderState.ACCEPTED)})
    seen = replace(seen, view=replace(seen.view, emergency_stop=True))
    assert 'swarm estop --release' in explain_order(seen, 'o1').text


def test_an_order_that_nobody_answers_about():
    seen = picture(report('r1'), leader=None, alive=frozenset(), view=None)
    assert 'cannot be queried: no leader' in explain_order(seen, 'o1').text
    assert 'the leader did not answer within 3 s' in explain_order(
        picture(report('r1')), 'o1').text


class Line:
    """Travel times on a line: the distance between node numbers."""

    def admit(self, goals):
        return set(goals)

    def to_goals(self, robots, goals):
        return np.abs(np.array([[one.node] for one in robots]) - np.ravel(goals)).astype(float)


def whys(goals, **nodes):
    """Return robot and reason by order id, of orders that begin at goals, given to robots."""
    orders = [OrderRecord(order_id, '', 1, 'a', 'b', '', 100, 0.0, 0) for order_id in goals]
    queues = Backlog(lambda order: Lane(goals[order.order_id]), orders).look(0, 0.0)
    robots = [Candidate(name, node, 0.0) for name, node in nodes.items()]
    return {order_id: (name, why)
            for name, order_id, why in allocate(hungarian, robots, queues, Line())}


def test_the_reason_names_the_rank_and_the_runner_up():
    assert whys({'o1': 0}, far=41, near=34, away=90)['o1'] == (
        'near', 'nearest of 3 idle robots, 34 s away; runner-up far 41 s')


def test_a_robot_that_is_not_the_nearest_says_where_the_nearest_went():
    given = whys({'o1': 30, 'o2': 49}, r1=0, r2=50)
    assert given['o1'] == ('r1', 'ranked 2 of 2 idle robots by distance, 30 s away; r2, 20 s '
                           'away, got order o2')
    assert given['o2'] == ('r2', 'nearest of 2 idle robots, 1 s away; runner-up r1 49 s')


def test_the_reason_says_when_there_was_no_choice():
    assert whys({'o1': 0}, r1=7)['o1'] == ('r1', 'the only idle robot, 7 s away')
