# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of rescues, cleared robots, restrictions and snapshots each find a violation."""

import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.order_forms import order_placed
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.sim.checkers.checks import (
    AckJudge, LoadJudge, OrderJudge, OwnerJudge, SequenceChecker)
from robot_swarm_orch.sim.checkers.restriction_checks import RestrictionChecker
from robot_swarm_orch.sim.checkers.snapshot_checks import SnapshotChecker
from robot_swarm_orch.sim.checkers.transport_checks import TransportChecker
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Leg, LoadAction, LoadRequest, Order, OrderKind, OrderState

HEIGHT = (('height_m', 2),)
ORDERS = {'o': Order('o', 'o', OrderKind.SEQUENCE, '', '', legs=(
    Leg(OrderKind.MOVE, 'A', 'B', work=Work(drop_parameters=HEIGHT)),
    Leg(OrderKind.MOVE, 'C', 'D')))}
AFTER = Order('p', 'p', OrderKind.MOVE, 'E', 'F', after=('o',))
STRANDED = (('pick', 'o', 'A'), ('unloaded', 'o', 'X'))
RESCUE = (('pick', 'o.r1', 'X'), ('drop', 'o.r1', 'B', HEIGHT), ('pick', 'o.r1', 'C'),
          ('drop', 'o.r1', 'D'))
RESCUED = {'o': OrderState.FAILED, 'o.r1': OrderState.DONE}
SEQ = (1 << 32) + 1


def transported(steps, checker=None):
    """Return a checker that has seen steps: kind, order, place and perhaps parameters."""
    checker = checker or TransportChecker(ORDERS)
    for kind, order, place, *parameters in steps:
        checker.request('a', LoadRequest('x', LoadAction.DROP, order, place, '', *parameters))
        checker.feed(Happening(1.0, kind, 'a', order, place))
    return checker


@pytest.mark.parametrize(('steps', 'states', 'finding'), [
    ((*STRANDED, *RESCUE), RESCUED, ''),
    ((STRANDED[0], ('unloaded', 'o', 'B'), *RESCUE[2:]), RESCUED, ''),
    ((*STRANDED, *RESCUE[:2]), RESCUED, 'o.r1 is reported as done, but the load for D is at C'),
    ((*STRANDED, RESCUE[0], ('drop', 'o.r1', 'B')), {}, "parameters {}, not {'height_m': 2}"),
    ((('pick', 'o', 'A', HEIGHT),), {}, 'picks for o at A, with the parameters'),
    ((*STRANDED, ('pick', 'o.r1', 'A')), {}, 'but its load is at X'),
    ((*STRANDED, *RESCUE, ('pick', 'o', 'C')), RESCUED, 'all its loads have been delivered'),
    ((*STRANDED, ('drop', 'o', 'B', HEIGHT)), {}, 'does not carry that load'),
    (STRANDED, {'o': OrderState.FAILED}, 'o was stranded and has no rescue'),
    (STRANDED[:1], {'o': OrderState.FAILED}, 'o has ended, but a carries its load'),
])
def test_a_load_is_followed_through_its_rescue(steps, states, finding):
    checker = transported(steps)
    checker.close(states.get)
    assert len(checker.violations) == bool(finding) and finding in ''.join(checker.violations)


def test_a_cancelled_order_needs_no_rescue():
    checker = transported(STRANDED)
    checker.committed('OrderCancelled', 'o')
    checker.close({'o': OrderState.FAILED}.get)
    assert not checker.violations


@pytest.mark.parametrize(('steps', 'found'), [(RESCUE, 1), (RESCUE[:2], 0)])
def test_an_order_that_fails_with_a_rescued_one_is_found(steps, found):
    checker = TransportChecker({**ORDERS, 'p': AFTER})
    checker.committed('OrderPlaced', 'p')
    transported((*STRANDED, *steps), checker).close({'p': OrderState.FAILED}.get)
    assert checker.violations == ['p has failed with o, whose loads were rescued'] * found


@pytest.mark.parametrize('excused, findings', [('o', 0), ('other', 1)])
def test_a_pick_after_a_false_statement_is_left_to_the_stock_checker(excused, findings):
    checker = transported((*STRANDED, ('pick', 'o.r1', 'A')), TransportChecker(ORDERS, {excused}))
    assert len(checker.violations) == findings


def test_each_leg_of_a_sequence_may_be_picked_once():
    transport, judge = transported((STRANDED[0], ('drop', 'o', 'B', HEIGHT))), OrderJudge()
    judge.feed(Happening(1.0, 'pick_started', 'a', 'o', 'A'))
    judge.feed(transport.feed(Happening(2.0, 'pick_started', 'a', 'o', 'C')))
    assert not judge.violations
    judge.feed(transport.feed(Happening(3.0, 'pick_started', 'b', 'o', 'C')))
    assert 'pick of o (leg 2) was started twice' in judge.violations[0]


def test_an_order_that_starts_before_a_rescue_is_done_is_found():
    orders = {**ORDERS, 'p': AFTER}
    for steps, found in ((RESCUE, 0), (RESCUE[:2], 1)):
        checker = SequenceChecker(transported((*STRANDED, *steps)).is_delivered)
        checker.begin(2.0, 'b', 'p', orders)
        assert len(checker.violations) == found


def test_a_start_time_counts_by_the_clock_of_the_leader():
    orders = {'p': Order('p', 'p', OrderKind.MOVE, 'E', 'F', not_before_s=100.0)}
    for clock_s, found in ((100.0, 0), (99.0, 1)):
        checker = SequenceChecker()
        checker.latest_s = clock_s
        checker.begin(2.0, 'b', 'p', orders)
        assert len(checker.violations) == found


def test_a_load_put_on_by_hand_is_dropped_once():
    judge = OrderJudge()
    judge.feed(Happening(1.0, 'loaded', 'a', 'a'))
    judge.feed(Happening(2.0, 'drop_started', 'a', 'a.r1', 'B'))
    assert not judge.violations
    judge.feed(Happening(3.0, 'drop_started', 'a', 'a.r2', 'B'))
    assert 'never picked' in judge.violations[0]


def test_a_robot_can_get_another_load_by_hand_while_its_first_one_is_rescued():
    checker = TransportChecker({})
    for step in (('loaded', 'a', 'a'), ('unloaded', 'a', 'a.r1', 'X'), ('pick', 'b', 'a.r2', 'X'),
                 ('loaded', 'a', 'a'), ('drop', 'b', 'a.r2', 'Y'), ('drop', 'a', 'a.r3', 'Z')):
        checker.feed(Happening(1.0, *step))
    assert not checker.violations
    checker.feed(Happening(2.0, 'drop', 'b', 'a.r2', 'Y'))
    assert 'does not carry' in checker.violations[0]


@pytest.mark.parametrize(('kinds', 'found'), [(('unloaded',), 1), (('unloaded', 'pick'), 0)])
def test_a_drop_onto_a_load_that_a_person_put_there_is_found(kinds, found):
    judge = LoadJudge(('X',))
    for kind in (*kinds, 'drop'):
        judge.feed(Happening(1.0, kind, 'a', kind, 'X'))
    assert len(judge.violations) == found


def test_a_rescue_without_a_committed_stranding_is_found():
    judge = AckJudge()
    judge.strand(7, 1)
    for order_id, index in (('o.r1', 7), ('p.r1', 6)):
        judge.place_rescue(order_id, index)
        judge.feed(1.0, 'c1', order_id, lambda *entry: 2, 2)
    assert len(judge.violations) == 1 and 'p.r1, which is in no' in judge.violations[0]


def named(*events):
    return [(type(event).__name__, event) for event in events]


def owners_after(*events):
    """Return the judge after a has got the nodes 1 and 2, b the node 3, and then some events."""
    judge = OwnerJudge()
    judge.feed(1, named(
        ev.Enrolled('a', 1), ev.Enrolled('b', 3), ev.BootRegistered('a', 11),
        ev.BootRegistered('b', 12), ev.AuthorityChanged(((0, SEQ, (1, 2), (2,)),)), *events))
    return judge


B_ASKS = ev.AuthorityChanged(((1, SEQ + 1, (1, 2, 3), (2, 1)),))
B_FOLLOWS = ev.AuthorityChanged(((1, SEQ, (2, 3), ()),), ((1, 2),))


@pytest.mark.parametrize(('events', 'owner'), [
    ((ev.Cleared('a'), B_ASKS), {1: 1, 2: 1, 3: 1}),
    ((ev.Cleared('a', (1,)), B_ASKS), {2: 1, 3: 1}),
    ((ev.Cleared('a', (3,)),), {1: 0, 2: 0, 3: 1}),
    ((ev.Cleared('a', (1, 2)), ev.Enrolled('a', 1), B_ASKS), {1: 0, 2: 1, 3: 1}),
    ((ev.Cleared('a'), ev.Enrolled('a', 1), ev.AuthorityChanged(((0, SEQ + 1, (2,), (2,)),))),
     {1: 0, 3: 1}),
    ((B_FOLLOWS, ev.Cleared('a')), {2: 1, 3: 1}),
    ((B_FOLLOWS, ev.Cleared('a', (2,))), {3: 1}),
    ((B_FOLLOWS, ev.Cleared('b', (2, 3)), ev.Cleared('a'), ev.Enrolled('a', 2)), {}),
    ((ev.Cleared('a'), ev.WayBlocked((1,)), B_ASKS), {2: 1, 3: 1}),
])
def test_holders_are_known_after_clearing_enrolling_and_blocking(events, owner):
    judge = owners_after(*events)
    judge.compare(0.0, 'c1', owner)
    assert not judge.violations
    judge.compare(0.0, 'c1', {**owner, 2: 0, 1: 1})
    assert 'wrong holder' in judge.violations[0]


def test_a_node_under_a_cleared_robot_that_is_not_blocked_is_found():
    judge = owners_after(ev.Cleared('a', (1,)))
    judge.compare(0.0, 'c1', {3: 1}, {1: 0})
    assert not judge.violations
    judge.compare(0.0, 'c1', {3: 1}, {})
    assert 'wrong holder for node 1' in judge.violations[0]


def test_a_cleared_robot_that_still_believes_in_its_node_is_found():
    judge = owners_after(ev.Cleared('a', (1,)))
    judge.believe(1.0, 'a', (1,))
    assert 'belongs to nobody' in judge.violations[0]


GRANT = ev.AuthorityChanged(((0, SEQ, (1, 2), (2,)),))


@pytest.mark.parametrize(('before', 'event', 'finding'), [
    ((ev.PauseSet('a'),), GRANT, 'grants node 2 to a, which is paused'),
    ((ev.PauseSet(),), GRANT, 'which is paused'),
    ((ev.PauseSet('b'),), GRANT, ''),
    ((ev.PauseSet('a'), ev.PauseSet('a', is_paused=False)), GRANT, ''),
    ((ev.DrainSet('a'),), ev.TaskAssigned('o', 'a'), 'assigns o to a, which is drained'),
    ((ev.DrainSet('a'),), ev.TaskAssigned('o', 'b'), ''),
    ((ev.DrainSet('a'), ev.Retired('a')), ev.TaskAssigned('o', 'a'), ''),
    ((ev.DrainSet('a'), ev.Retired('b')), ev.TaskAssigned('o', 'a'), 'which is drained'),
    ((ev.PauseSet('a'), ev.Retired('a')), GRANT, ''),
])
def test_a_pause_or_drain_that_is_ignored_is_found(before, event, finding):
    checker = RestrictionChecker()
    checker.feed(1, named(*before, event), ('a', 'b'), {1: 0})
    assert not checker.violations
    checker.feed(2, named(event), ('a', 'b'), {1: 0})
    assert len(checker.violations) == bool(finding) and finding in ''.join(checker.violations)


@pytest.mark.parametrize('event', [GRANT, ev.AuthorityChanged((), heirs=((0, 2),))])
@pytest.mark.parametrize('awaited', [[], [2]])
def test_a_paused_robot_stays_the_next_holder_of_a_node_but_does_not_become_it(event, awaited):
    checker = RestrictionChecker()
    checker.feed(1, named(ev.PauseSet('a')), ('a', 'b'), {1: 0, 2: 1})
    checker.feed(2, named(event), ('a', 'b'), {1: 0, 2: 1}, awaited_by=lambda _: awaited)
    assert bool(checker.violations) != bool(awaited)


LOG = (ev.Batch(1, (order_placed(Order('o', 'o', OrderKind.MOVE, 'A', 'B')),
                    order_placed(Order('p', 'p', OrderKind.MOVE, 'A', 'B', after=('o',))))),
       None, ev.Batch(2, (ev.OrderCancelled('o'),)))


def checked_log():
    checker = SnapshotChecker()
    for index, batch in enumerate(LOG, 1):
        checker.feed(index, batch)
    return checker


def test_an_index_that_a_snapshot_loses_is_found(monkeypatch):
    assert not checked_log().violations
    restore = FleetState.restore

    def forgetful(data):
        state = restore(data)
        state.ties.followers.clear()
        return state
    monkeypatch.setattr(FleetState, 'restore', forgetful)
    assert checked_log().violations == [
        'entry 3 (OrderCancelled) has another result on a state that was restored from a snapshot']


def test_a_replica_that_differs_from_the_log_is_found():
    checker, state = checked_log(), FleetState()
    for index, batch in enumerate(LOG, 1):
        checker.compare('c1', state)
        state.apply(index, batch) if batch else state.skip(index)
    checker.compare('c1', state)
    assert not checker.violations
    state.failed += 1
    checker.compare('c1', state, again=True)
    assert 'the state of c1 differs' in checker.violations[0]
