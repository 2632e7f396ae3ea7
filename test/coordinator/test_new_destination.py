# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A new destination ends in one delivery, and the answer says where."""

from lane_hall import lane_hall
import pytest
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Amendment, Cancellation, Confirmation, Drain
from small_store import move, SITE, Store

ORDER = move('o', 'B', 'A')
RACK = {**SITE, 'places': {**SITE['places'], 'top': ['storage', 'n1', {'height_m': 3}],
                           'C': ['storage', 'n1', {'height_m': 0}]}}


@pytest.mark.parametrize('drop', ['C', 'far'])
@pytest.mark.parametrize('state', [State.TO_PICK, State.PICKING, State.TO_DROP])
def test_a_load_goes_to_its_new_place_or_group_and_a_repeat_changes_nothing(state, drop):
    store = Store({**ORDER, 'alternates': ['dock']}).reach(state)
    assert store.amend(drop, priority=7) == (True, f'order o now goes to {drop}')
    assert store.amend(drop)[0] and store.order().priority == 7
    assert store.finish() == ['C']
    delivered = 'order o has already delivered its load to C'
    assert (store.amend(drop), store.amend('B')) == ((True, delivered), (False, delivered))


def test_a_loaded_robot_keeps_its_destination_if_the_new_one_is_unusable():
    store = Store(ORDER, check_log=True).reach(State.PICKING)
    for drop, why in (('D', 'D holds the load Q'), ('dok', "did you mean 'dock'"),
                      ('p1', 'not for loads'), ('A', 'cancel the order')):
        done, reason = store.amend(drop, priority=7)
        assert not done and reason.startswith('order o still goes to B: ') and why in reason
    assert store.amend('near') == (True, 'order o now goes to B')
    assert store.finish() == ['B'] and store.order().priority == 100


@pytest.mark.tier('commit')
def test_a_rack_level_beyond_its_reach_takes_the_order_from_an_empty_robot_only():
    site = {**RACK, 'robots': {'low': {'names': 'r1', 'reach_m': 1}}}
    keys = {'site': site, 'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}}}
    done, reason = Store(ORDER, **keys).reach(State.TO_DROP).amend('top')
    assert not done and 'reach' in reason
    store = Store(ORDER, **keys).reach(State.TO_PICK)
    assert store.order().robot == 'r1' and store.amend('top')[0]
    assert store.finish() == ['top'] and store.order().robot == 'r2'


@pytest.mark.tier('commit')
def test_a_robot_inside_a_deep_lane_is_sent_to_another_lane_but_not_behind_a_load():
    store = Store(move('o', 'A'), site=lane_hall(), robots={'r1': {'at': 'park_3'}},
                  pallets={'stock': {'B3': 'P', 'F2': 'Q'}}, check_log=True)
    done, reason = store.reach(State.TO_DROP).amend('F3')
    assert not done and 'F3 is behind Q at F2' in reason
    inside = store.fleet.site.places['A2'].node
    store.until(lambda: inside in store.fleet.replicas['c1'].state.keeper.owner)
    assert store.amend('F')[0] and store.finish() == ['F1']


@pytest.mark.parametrize('drop, why', [
    ('A2', 'A2 holds the load Q'), ('A3', 'A3 is behind R at A1'), ('A', 'no place of A is free'),
    ('block', None)])
def test_a_full_destination_of_a_waiting_order_is_answered_with_a_warning(drop, why):
    store = Store(move('o', 'dock_1', not_before=90), site=lane_hall(),
                  robots={'r1': {'at': 'park_3'}},
                  pallets={'stock': {'B3': 'P', 'A2': 'Q', 'A1': 'R'}}).reach(State.WAITING)
    done, answer = store.amend(drop)
    warning = f', but cannot deliver until there is room: {why}' if why else ''
    assert done and answer.startswith(f'order o now goes to {drop}{warning}')
    assert (OrderReason.read(answer).code is OrderReason.GOES_TO) == (why is None)


def test_a_destination_cannot_change_while_a_coordinator_lacks_the_ledger():
    store = Store(ORDER).reach(State.TO_DROP)
    store.fleet.replicas['c1'].state.ledger.is_open = False
    assert store.amend('C') == (False, 'upgrade all coordinators before you change a destination')


def test_of_two_loads_that_are_sent_to_one_slot_at_once_only_one_goes_there():
    store = Store(ORDER, move('q', 'dock', 'D', 'Q'),
                  robots={'r1': {'at': 'A'}, 'r2': {'at': 'D'}}).reach(State.TO_DROP)
    for order_id in 'oq':
        store.fleet.replicas['c1'].operate(store.fleet.hosts['c1'].clock.at(store.fleet.now_s),
                                           Amendment(order_id, drop='C'), order_id)
    assert store.wait(0.2).answers[-2:] == [
        (True, 'order o now goes to C'),
        (False, 'order q still goes to dock: C is where order o sets its load down')]


@pytest.mark.parametrize('steps', range(6))
def test_an_assignment_in_the_same_log_entry_does_not_restore_the_old_destination(steps):
    store = Store(move('o', 'D', 'A', alternates=['B']), events=[{'drain': 'r1'}])
    store.reach(State.WAITING).command(Drain('r1', False))
    assert store.wait(0.1 * steps).amend('C')[0]
    assert store.reach(State.PICKING, State.TO_DROP).order().place('drop') == 'C'


@pytest.mark.tier('commit')
@pytest.mark.parametrize('vda5050', [False, True])
def test_a_robot_that_waits_at_a_rack_takes_another_level_after_a_new_confirmation(vda5050):
    store = Store(move('o', 'top', 'A', confirm={'at': 'drop'}), site=RACK, step_s=0.05,
                  robots={'r1': {'at': 'A', 'vda5050': vda5050}})
    assert store.reach(State.AT_DROP).amend('C')[0]
    assert not store.reach(State.AT_DROP).command(Confirmation('o', 1))[0]
    assert store.command(Confirmation('o', 2))[0] and store.finish() == ['C']


@pytest.mark.tier('commit')
def test_in_a_sequence_the_last_transport_gets_the_new_destination():
    store = Store({'order_id': 'o', 'kind': 'sequence', 'legs': [
        {'kind': 'move', 'load_id': 'P', 'drop': 'B'},
        {'kind': 'move', 'load_id': 'P', 'drop': 'C'}, {'kind': 'go', 'drop': 'p1'}]})
    assert store.reach(State.TO_DROP).amend('A')[0]
    assert store.reach(State.GOING).amend('C') == (
        False, 'order o has already delivered its load to A')
    assert store.finish() == ['B', 'A']


def test_an_order_that_is_cancelled_or_moves_no_load_gets_no_new_destination():
    store = Store(ORDER, {'order_id': 'go', 'kind': 'go', 'drop': 'p1', 'after': ['o']})
    store.reach(State.PICKING).command(Cancellation('o'))
    assert store.amend('C') == (False, OrderReason.ORDER_ENDING(order='o'))
    assert store.command(Amendment('go', drop='C')) == (
        False, OrderReason.NO_TRANSPORT(order='go'))
    assert store.finish() == ['A']


@pytest.mark.tier('commit')
def test_a_waiting_order_by_load_is_sent_to_where_its_load_is_only_if_another_moves_it():
    store = Store(move('o', 'B'), events=[{'drain': 'r1'}]).reach(State.WAITING)
    done, reason = store.amend('A')
    assert not done and reason.startswith('order o still goes to B: ')
    store = Store(move('first', 'C'), move('o', 'B')).reach(State.WAITING)
    assert store.amend('A')[0] and store.finish() == ['C', 'A']


@pytest.mark.tier('commit')
def test_a_scenario_file_changes_a_destination():
    result = Store(ORDER, expect=[{'pallet': 'P', 'at': 'C'}],
                   events=[{'at_s': 3, 'amend': {'order_id': 'o', 'drop': 'C'}}]).run.finish()
    assert result.passed, result.summary()


# Races

def racing_store(fault, vda5050, seed):
    keys = {'coordinators': 3} if 'leader' in fault else {}
    if 'loss' in fault:
        keys['network'] = {'loss_ratio': 0.2, 'delay_s_mean': 0.02, 'duplicate_ratio': 0.1}
    return Store(ORDER, seed=seed, step_s=0.01, robots={'r1': {'at': 'A', 'vda5050': vda5050}},
                 **keys)


def race(store, at_s, fault, delay_s):
    """Amend at a time, and inject a fault after a delay; return where the load went."""
    fleet = store.fleet

    def inject():
        store.wait(delay_s)
        if 'leader' in fault:
            fleet.kill_replica(store.until(fleet.leader).fleet.leader())
        if 'robot' in fault:
            fleet.restart_robot('r1')
    done, reason = store.wait(at_s).command(Amendment('o', drop='C'), inject)
    place = OrderReason.read(reason).args['place']
    assert place == ('C' if done else 'B') and store.finish() == [place], (at_s, reason)
    assert store.order().state == State.DONE and store.amend('C')[0] == done
    return place


def sweep(fault, vda5050, offsets_s, delays_s, seed=1):
    """Race at offsets from the time at which the undisturbed order begins its drop."""
    drop_s = racing_store(fault, vda5050, seed).reach(State.DROPPING).fleet.now_s
    return [race(racing_store(fault, vda5050, seed), drop_s + offset_s, fault, delay_s)
            for offset_s in offsets_s for delay_s in delays_s]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('fault, vda5050', [('leader loss', False), ('robot', False), ('', True)])
def test_an_amendment_that_races_the_drop_ends_with_one_delivery(fault, vda5050):
    assert set(sweep(fault, vda5050, (-0.3, -0.02, 0.0), (0.1,))) == {'B', 'C'}


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('vda5050', [False, True])
@pytest.mark.parametrize('fault', ['loss', 'leader', 'robot', 'leader robot loss'])
def test_an_amendment_at_any_time_around_the_drop_ends_with_one_delivery(fault, vda5050):
    offsets_s = (-1.0, -0.2, -0.1, -0.06, -0.04, -0.02, -0.01, 0.0, 0.5, 0.8)
    delays_s = (0.0,) if fault == 'loss' else (0.01, 0.1)
    assert set(sweep(fault, vda5050, offsets_s, delays_s, seed=2)) == {'B', 'C'}
