# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a site allows it, the fleet moves loads out of the way by orders of its own."""

from lane_hall import lane_hall, LaneRun
import pytest
from ring_hall import move
from robot_swarm_orch.coordinator.assignment.digging import Digging
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.dig_orders import cause_of, dig_client, dig_id
from robot_swarm_orch.domain.operator_commands import Cancellation, SlotWord
from robot_swarm_orch.domain.orders import OrderKind, OrderSpec
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

FULL = {'A1': 'P', 'A2': 'Q', 'A3': 'R'}
ONLY_THE_RACK_IS_FREE = {'B1': 'b1', 'F1': 'f1'}


def fetch(load, drop='dock_2', **more):
    return {'order_id': f'ship_{load}', 'kind': 'move', 'load_id': load, 'drop': drop, **more}


class DigRun(LaneRun):
    """A run on a site that allows digging."""

    def __init__(self, *args, site=(), **more):
        super().__init__(*args, site={**lane_hall(), 'digging': True, **dict(site)}, **more)

    @property
    def state(self):
        return self.fleet.leading_replica().state

    @property
    def digs(self):
        """Return the state of each digging order."""
        return {name: State(self.state.order(name).state)
                for name in self.fleet.statuses if '.dig' in name}

    @property
    def stock(self):
        assert self.state.ledger.stock.keys() == self.fleet.world.pallets.stock.keys()
        return dict(self.state.ledger.stock)

    def until(self, order_id, state):
        def is_there():
            order = self.fleet.leading_replica() and self.state.order(order_id)
            return order and order.state == state
        self.run.advance(100, is_there)
        assert is_there()
        return self

    def cancel(self, order_id):
        self.fleet.command(Cancellation(order_id, 'anna'), lambda rejection: None)


def test_the_loads_in_front_are_moved_by_orders_that_name_their_cause():
    run = DigRun([fetch('R')], FULL, coordinator={'drop_wait_s': 1})
    run.until('ship_R.dig1', State.TO_DROP)
    assert 'It digs for order ship_R' in explain_order(run.fleet.picture(), 'ship_R.dig1').text
    assert run.state.live['ship_R.dig1'].client == 'digging for ship_R'
    assert [load for load, _ in run.passed().picks] == list('PQR')
    assert run.digs == {'ship_R.dig1': State.DONE, 'ship_R.dig2': State.DONE}


@pytest.mark.tier('rotation')
def test_a_fifo_lane_is_dug_from_its_exit():
    run = DigRun([fetch('P')], {'F1': 'P', 'F2': 'Q', 'F3': 'R'}, 1).passed()
    assert [load for load, _ in run.picks] == list('RQP')


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('lane', 'AF')
def test_the_way_to_a_drop_place_is_cleared(lane):
    run = DigRun([fetch('R', f'{lane}3')], {f'{lane}1': 'P', f'{lane}2': 'Q', 'rack_1': 'R'})
    assert run.passed().stock[f'{lane}3'] == 'R' and len(run.digs) == 2


@pytest.mark.tier('rotation', but='unnamed')
@pytest.mark.parametrize('form', ['by_load', 'by_both', 'by_place', 'unnamed', 'scheduled'])
def test_two_loads_swap_by_way_of_a_free_place(form):
    stock = {'A3': 'P', 'rack_1': 'Q'}
    orders = [{'order_id': f'from_{pick}', 'kind': 'move', 'drop': drop, 'at_s': 3,
               **({'pick': pick} if form != 'by_load' else {}),
               **({'load_id': stock[pick]} if form in ('by_load', 'by_both') else {}),
               **({'not_before': 1} if form == 'scheduled' else {})}
              for pick, drop in (('A3', 'rack_1'), ('rack_1', 'A3'))]
    forget = [{'at_s': at_s, verb: place} for at_s, verb in ((1, 'vacate'), (2, 'occupy'))
              for place in stock if form == 'unnamed']
    run = DigRun(orders, stock, coordinator={'drop_wait_s': 1}, events=forget)
    pallets = run.fleet.world.pallets
    run.run.advance(2.5)
    before = pallets.at('A3'), pallets.at('rack_1')
    run.passed()
    assert (pallets.at('rack_1'), pallets.at('A3')) == before and len(run.digs) == 1


@pytest.mark.tier('rotation')
def test_three_loads_rotate_with_one_dig():
    run = DigRun([fetch('P', 'B3'), fetch('Q', 'rack_1'), fetch('R', 'A3')],
                 {'A3': 'P', 'B3': 'Q', 'rack_1': 'R'}).passed()
    assert run.stock == {'B3': 'P', 'rack_1': 'Q', 'A3': 'R'} and len(run.digs) == 1


@pytest.mark.tier('rotation')
def test_buried_loads_rotate_without_a_time_out_and_no_dig_blocks_a_drop():
    stock = {place: place.lower() for place in ('B1', 'B2', 'B3', 'F2', 'F3', 'rack_1')}
    run = DigRun([fetch('b3', 'F2'), fetch('f2', 'rack_1'), fetch('rack_1', 'B3')], stock, 3,
                 coordinator={'drop_wait_s': 8}, duration_s=300, site={'places': {
                     **lane_hall()['places'], 'park_5': ['storage', 'n5x']}}).passed()
    assert 'F1' not in dict(map(reversed, run.drops))


def test_two_digs_that_make_each_other_needless_are_not_both_canceled():
    run = DigRun([fetch('P', 'rack_1'), fetch('Q', 'A3'), fetch('R', 'A2')],
                 {'A2': 'P', 'A3': 'R', 'rack_1': 'Q'}, 2,
                 events=[{'at_s': 0.5, 'pause': name, 'for_s': 12} for name in ('r1', 'r2')])
    run.run.advance(11)
    assert State.WAITING in run.digs.values() and len(run.digs) <= 2


def test_two_lanes_are_not_dug_into_each_other():
    run = DigRun([fetch('Q'), fetch('S')], {'A2': 'P', 'A3': 'Q', 'B2': 'R', 'B3': 'S'}).passed()
    assert len(run.digs) == 2


@pytest.mark.tier('rotation', but='terms0')
@pytest.mark.parametrize('terms', [{'after': ['ship_Q']}, {'not_before': 50}])
def test_an_order_that_names_its_pick_follows_a_dug_load(terms):
    run = DigRun([fetch('Q'), move('later', 'A2', 'dock_1', load_id='P', **terms)],
                 {'A2': 'P', 'A3': 'Q'}, 1, coordinator={'drop_wait_s': 1}).passed()
    assert [load for load, _ in run.picks] == list('PQP')


@pytest.mark.tier('rotation')
def test_nothing_is_dug_that_an_order_removes_or_that_only_fills_a_drop_place():
    run = DigRun([fetch('Q'), fetch('P', at_s=1), fetch('R', 'rack_1')],
                 {'A2': 'P', 'A3': 'Q', 'B2': 'T', 'B3': 'R', 'rack_1': 'S'},
                 coordinator={'drop_wait_s': 3}, expect=[
        {'order': 'ship_R', 'state': 'failed'}, {'order': 'ship_Q', 'state': 'done'}]).passed()
    assert not run.digs and 'rack_1 holds the load S' in run.fleet.why('ship_R')


@pytest.mark.tier('rotation')
def test_digging_keeps_the_turn_of_its_cause():
    backlog = [move(f'o{one}', 'dock_3', 'dock_2', load_id=f'L{one}', at_s=1) for one in range(4)]
    run = DigRun([fetch('Q', priority=130), *backlog], {'A2': 'P', 'A3': 'Q'}, 1)
    run.until('ship_Q', State.DONE)
    assert run.fleet.finished_orders <= 2  # one began while the dig was planned


def test_without_a_free_place_the_order_says_so_and_digs_once_there_is_one():
    DigRun([fetch('Q')], {'A2': 'P', 'A3': 'Q', 'rack_1': 'S', **ONLY_THE_RACK_IS_FREE},
           events=[{'at_s': 6, 'move_pallet': {'from': 'rack_1', 'report': True}}], expect=[
        {'order': 'ship_Q', 'why_contains': 'there is no free place to move it to'},
        {'state': 'done'}]).passed()


def test_a_load_is_dug_only_by_a_robot_that_can_carry_it():
    site = {'loads': {'heavy': {'names': 'P', 'mass_kg': 900}}}
    robots = {'r1': {'at': 'park_1', 'payload_max_kg': 100}}
    run = DigRun([fetch('Q')], {'A2': 'P', 'A3': 'Q'}, robots, site=site,
                 coordinator={'drop_wait_s': 2}, expect=[{'state': 'failed'}]).passed()
    assert 'no robot can move it' in run.fleet.why('ship_Q') and not run.digs


def test_nothing_is_dug_for_an_order_that_no_robot_can_do():
    run = DigRun([fetch('R', load_mass_kg=900)], FULL,
                 {'r1': {'at': 'park_1', 'payload_max_kg': 100}},
                 site={'loads': {'light': {'names': 'P', 'mass_kg': 10}}},
                 coordinator={'drop_wait_s': 5}, expect=[{'state': 'failed'}]).passed()
    assert not run.digs and run.stock == FULL


@pytest.mark.tier('rotation')
def test_a_dig_takes_another_place_if_its_own_turns_out_to_be_full():
    run = DigRun([fetch('Q')], {'A2': 'P', 'A3': 'Q', 'F1': 'f1', 'B3': 'b3'}, 1)
    dig = run.until('ship_Q.dig1', State.TO_DROP).state.live['ship_Q.dig1']
    place = dig.place('drop')
    run.fleet.command(SlotWord(place, True, operator_id='anna'), lambda rejection: None)
    run.until('ship_Q', State.DONE)
    assert run.digs == {'ship_Q.dig1': State.DONE} and run.drops[0][1] != place


@pytest.mark.tier('rotation', but='3.5')
@pytest.mark.parametrize('at_s', [2.5, 3.5, 12])
def test_a_new_leader_goes_on_and_digs_nothing_twice(at_s):
    run = DigRun([fetch('R')], FULL, check_log=True,
                 events=[{'at_s': at_s, 'for_s': 1, 'kill': 'c1'}]).passed()
    assert [load for load, _ in run.picks] == list('PQR') and len(run.digs) == 2


@pytest.mark.parametrize('state, end, stock', [(State.TO_PICK, State.CANCELLED, 'A1'),
                                               (State.TO_DROP, State.DONE, None)])
def test_a_cancelled_cause_ends_its_digging_with_every_load_in_a_place(state, end, stock):
    run = DigRun([fetch('R')], FULL, 1).until('ship_R.dig1', state)
    run.cancel('ship_R')
    run.until('ship_R.dig1', end).run.advance(5)
    assert sorted(run.stock.values()) == list('PQR') and list(run.digs) == ['ship_R.dig1']
    assert ('A1' in run.stock) == bool(stock)


def test_nobody_waits_for_an_order_that_no_robot_can_do():
    never = {'tools': ['crane']}
    run = DigRun([fetch('P', **never), fetch('Q'), fetch('R', 'B3', **never), fetch('S', 'B2')],
                 {'A1': 'P', 'A2': 'Q', 'rack_1': 'R', 'F1': 'S'})
    assert run.until('ship_S', State.DONE).stock['B2'] == 'S'
    assert 'order ship_P' not in run.state.order('ship_Q').reason


def test_a_new_leader_does_not_assume_that_a_busy_robot_lacks_a_tool():
    orders = [{'order_id': 'busy', 'kind': 'go', 'drop': 'dock_3', 'robot': 'r1', 'confirm': {}},
              fetch('P', tools=['clamp'], at_s=2), fetch('Q', 'dock_1', at_s=2)]
    robots = {'r1': {'at': 'park_1', 'tools': ['clamp']}, 'r2': {'at': 'park_2'}}
    run = DigRun(orders, {'A1': 'P', 'A2': 'Q'}, robots, site={'digging': False}, coordinators=3,
                 coordinator={'drop_wait_s': 2}, step_s=0.01,
                 events=[{'at_s': 5, 'kill': 'leader'}])
    run.run.advance(12)
    assert 'order ship_P goes first' in run.state.live['ship_Q'].reason


def test_a_dig_is_not_canceled_for_an_order_that_needs_it_too():
    """P can leave rack_1 only once R has left F1, which needs P gone."""
    run = DigRun([fetch('R', 'rack_1'), move('back', 'rack_1', 'F1'),
                  fetch('P', 'B3', at_s=3), move('swap', 'B3', 'rack_1', at_s=3)],
                 {'F1': 'R', 'F2': 'Q', 'B3': 'S', 'rack_1': 'P'})
    run.run.advance(15)
    assert run.digs.keys() == {'back.dig1', 'swap.dig1'}


@pytest.mark.parametrize('state', [State.TO_PICK, State.TO_DROP])
def test_a_cancelled_dig_is_not_submitted_again(state):
    run = DigRun([fetch('Q')], {'A2': 'P', 'A3': 'Q'}, 1, coordinator={'drop_wait_s': 5})
    run.until('ship_Q.dig1', state).cancel('ship_Q.dig1')
    run.until('ship_Q', State.FAILED)
    assert run.digs == {'ship_Q.dig1': State.CANCELLED}
    assert 'digging has stopped with order ship_Q.dig1' in run.fleet.why('ship_Q')


def test_a_site_without_the_key_moves_no_load_and_the_checker_knows_it(monkeypatch):
    def run():
        return LaneRun([fetch('R')], FULL, coordinator={'drop_wait_s': 4}, duration_s=8,
                       expect=[{'state': 'failed'}])
    assert not run().passed().picks
    monkeypatch.setattr(Digging, 'is_allowed', True)
    assert 'the site does not allow digging' in run().run.finish().violations[0]


def test_the_site_key_is_a_flag_that_changes_no_hash():
    assert load_site({**lane_hall(), 'digging': True}).hash == load_site(lane_hall()).hash
    assert not load_site(lane_hall()).digging
    with pytest.raises(SiteError, match='digging is .*true or false'):
        load_site({**lane_hall(), 'digging': 'A'})


def test_a_long_cause_has_digs_whose_ids_fit_and_differ():
    causes = ['x' * 63 + last for last in 'ab']
    digs = [OrderSpec(dig_id(cause, 999) + '.r99', '', OrderKind.MOVE, '', '',
                      client=dig_client(cause)) for cause in causes]
    assert list(map(cause_of, digs)) == causes and len({one.order_id for one in digs}) == 2
    assert all(len(one.order_id) <= 64 for one in digs)
