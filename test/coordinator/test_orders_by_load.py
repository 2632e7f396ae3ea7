# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order that names only a load fetches it from where the ledger has it."""

from datetime import datetime

from lane_hall import LaneRun
import pytest
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places, station_of
from robot_swarm_orch.coordinator.intake import why_not_located
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.integrations.sheets.orders import read_orders
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Cancellation, Order, OrderKind, OrderState, SlotWord, Stranding
from small_store import move, SITE, Store


@pytest.mark.tier('commit')
def test_orders_for_one_load_run_as_they_were_submitted_whatever_their_priorities():
    store = Store(move('z', 'B', priority=0), move('y', 'dock', 'B'), move('x', 'A', priority=200),
                  move('o', 'far', priority=255), coordinator={'drop_wait_s': 2}, check_log=True)
    assert store.finish() == ['B', 'dock', 'A', 'C']


@pytest.mark.tier('commit')
def test_a_load_that_only_an_earlier_order_knows_is_fetched_from_the_place_chosen_for_it():
    store = Store(move('in', 'far', 'dock', 'N'), move('o', 'B', load_id='N'))
    assert store.finish() == ['C', 'B']


def test_an_order_whose_load_has_no_place_yet_says_where_the_other_order_picks_it_up():
    store = Store(move('in', 'B', 'dock', 'N', priority=255), move('o', 'C', load_id='N'),
                  robots={'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}})
    store.until(lambda: store.order() and 'picks up' in store.order().reason)
    assert store.order().reason.endswith('order in picks up the load at dock')


@pytest.mark.tier('commit')
@pytest.mark.parametrize('command, drops', [
    (Cancellation('first'), ['A', 'dock']), (Stranding('r1', 'C'), ['B', 'dock'])])
def test_an_order_follows_a_load_whose_earlier_order_is_interrupted(command, drops):
    store = Store(move('first', 'B', 'A'), move('o', 'dock', at_s=2, priority=255))
    assert store.reach(State.WAITING).reach(State.TO_DROP, order_id='first').command(command)[0]
    assert store.finish() == drops


@pytest.mark.tier('commit')
def test_a_robot_on_its_way_turns_to_where_a_person_has_reported_the_load():
    store = Store(move('o', 'dock'), robots={'r1': {'at': 'p2'}}).reach(State.TO_PICK)
    store.command(SlotWord('C', True, 'P'))
    assert store.finish() == ['dock'] and store.order().place('pick') == 'C'


@pytest.mark.tier('commit')
def test_orders_for_one_load_keep_their_turns_when_the_coordinator_restarts():
    store = Store(move('z', 'B'), move('y', 'C'), move('o', 'A'), check_log=True,
                  events=[{'at_s': 2, 'for_s': 1, 'kill': 'leader'}])
    assert store.finish() == ['B', 'C', 'A']


@pytest.mark.tier('commit')
def test_an_order_for_a_buried_load_waits_for_the_order_that_names_the_one_in_front():
    run = LaneRun([move('back', 'dock_1'), move('front', 'dock_1', load_id='Q')],
                  {'A3': 'P', 'A2': 'Q'}, robots=1, coordinator={'drop_wait_s': 2})
    assert run.passed().picks == [('Q', 'A2'), ('P', 'A3')]


def test_a_spreadsheet_and_a_button_may_name_only_the_load_and_its_destination():
    sheet = read_orders('wave.csv', datetime(2030, 1, 1), data=b'Load,To\nP,dock\n')
    site = load_site({**SITE, 'buttons': {
        'call': {'order': {'kind': 'move', 'load_id': 'P', 'drop': 'dock'}}}})
    for order in (sheet.orders[0].order, site.buttons['call'].order):
        assert (order.kind, order.pick, order.load_id) == (OrderKind.MOVE, '', 'P')


@pytest.mark.tier('commit')
def test_a_duplicate_fails_and_does_not_fetch_the_load_back():
    store = Store(move('first', 'B'), move('again', 'B'), move('o', 'A'))
    assert store.finish() == ['B', 'A']
    again = store.order('again')
    assert (again.state, again.reason) == (State.FAILED, 'the load P is already at B')


def test_an_order_fails_if_its_load_stays_missing():
    store = Store(move('o', 'B'), robots={'r1': {'at': 'p2'}}, coordinator={'drop_wait_s': 2})
    store.reach(State.TO_PICK).command(SlotWord('A', False))
    assert store.reach(State.FAILED).order().reason == 'the location of the load P is unknown'


@pytest.mark.parametrize('load_id, words', [('X', "load 'X' is unknown"), ('Q', 'already at D')])
def test_a_load_that_is_unknown_or_already_there_is_rejected(load_id, words):
    store = Store(move('o', 'D', load_id=load_id))
    status = store.until(lambda: store.fleet.statuses).fleet.statuses['o']
    assert status.state == OrderState.REFUSED and words in status.reason


def test_an_order_by_load_needs_the_open_ledger_and_a_place_that_the_site_still_has():
    order, site = Order('o', '', OrderKind.MOVE, '', 'B', 'P'), load_site(SITE)
    assert 'upgrade' in why_not_located(order, Ledger(), site, tuple)
    ledger = Ledger(is_open=True)
    ledger.move('P', 0, place='removed_dock')
    assert 'is unknown' in why_not_located(order, ledger, site, lambda: [order])


@pytest.mark.tier('commit')
def test_a_missing_load_that_turns_up_is_still_picked_with_the_parameters_of_its_order():
    store = Store(move('o', 'B', at_s=3, pick_parameters={'clamp': 2}),
                  events=[{'at_s': 2.5, 'move_pallet': {'from': 'A', 'to': 'C'}}])
    leader = store.fleet.replicas['c1']
    store.until(lambda: leader.state.ledger.differences)
    answer = PlanRecovery('difference_1', load_is='moved', load_at='C')
    assert store.command(answer.confirmed(leader.plan_recovery(answer).confirmation, 'ann'))[0]
    order = store.reach(State.PICKING).order()
    assert order.said_of(leader.state.robots['r1'].open) == ('', (('clamp', 2),))
    assert store.finish() == ['B']


def test_reports_count_an_order_by_load_for_the_station_where_it_has_picked():
    store = Store(move('out', 'dock'), move('o', 'B'))
    store.finish()
    assert station_of(store.order(), Places(frozenset('ABCD'))) == 'dock'
