# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A known load is in exactly one place, and an order that names a load moves that load or none."""

from itertools import permutations
from random import Random
from types import SimpleNamespace

import pytest
from reason_checks import has_reason
from robot_swarm_orch.coordinator.assignment.load_sequence import LoadSequence
from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.coordinator.confirmation_timeouts import ConfirmationTimeouts
from robot_swarm_orch.coordinator.state import commands, events as ev, ledger as ledger_module
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.ledger_opening import LOADED
from robot_swarm_orch.coordinator.state.load_places import known_loads
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.coordinator.state.unloading import unload
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.order_reasons import OrderReason, UNKNOWN_PLACE
from robot_swarm_orch.domain.orders import Leg, OrderKind, OrderSpec
from robot_swarm_orch.types import Outcome, Unloading
from snapshot_twin import APPLY, apply_with_twin

SLOTS, STATIONS, ROBOTS = tuple('abcde'), ('x', 'y'), ('r0', 'r1', 'r2')
SITE = SimpleNamespace(place_groups={'racks': SLOTS})


class Log:
    """A fleet state that is driven event by event."""

    def __init__(self, is_open=True, **stock):
        self.state = FleetState()
        self.apply(ev.SiteLaid(7, 40), ev.SlotsLaid(SLOTS), *[ev.LedgerOpened()] * is_open,
                   *(ev.SlotSet(slot, True, load) for slot, load in stock.items()),
                   *(event for node, robot in enumerate(ROBOTS)
                     for event in (ev.Enrolled(robot, node), ev.BootRegistered(robot, 1))))

    @property
    def stock(self):
        return self.state.slots.loads

    def apply(self, *events, after_ms=100):
        state = self.state
        return state.apply(state.index + 1, ev.Batch(state.time_ms + after_ms, events)
                           ).refused.get(0)

    def move(self, order_id, pick, drop, load='', **more):
        self.apply(ev.OrderPlaced(OrderSpec(order_id, 't', OrderKind.MOVE, pick, drop, load,
                                            **more), 0, ('racks',) * ('racks' in (pick, drop))))

    def sequence(self, order_id, *moves):
        self.apply(ev.OrderPlaced(OrderSpec(order_id, 't', OrderKind.SEQUENCE, '', '', legs=tuple(
            Leg(OrderKind.MOVE, move[0], move[1], load_id=move[2:]) for move in moves))))

    def step(self, robot='r0', outcome=Outcome.DONE, reason=''):
        """Send a robot its next command, or let it answer the open one."""
        record = self.state.robots[robot]
        if robot in self.state.due:
            self.apply(command(robot, *commands.due(self.state, robot), record.order_id))
        elif record.open:
            self.apply(ev.CommandAcked(robot, record.open.seq, outcome, reason))

    def run(self, order_id, until=State.DONE, robot='r0'):
        if self.at(order_id) == State.WAITING != until:
            assert not self.apply(ev.TaskAssigned(order_id, robot))
        for _ in range(30):
            if self.at(order_id) != until:
                self.step(robot)
        assert self.at(order_id) == until

    def at(self, order_id):
        return self.state.order(order_id).state

    def why_not(self, order_id):
        order = self.state.live[order_id]
        return (OrderGraph(self.state, SITE).why_load_waits(order, {})
                or self.state.why_not_ready(order))

    def restart(self):
        self.state = FleetState.restore(self.state.snapshot())


def command(robot, kind, place, order_id):
    return ev.CommandSent(robot, 'c', int(kind), 3, place, order_id)


@pytest.fixture
def without_twin(monkeypatch):
    monkeypatch.setattr(FleetState, 'apply', APPLY)


# Duplicates and chains

@pytest.mark.parametrize('drop, refill', [('b', 'Q'), ('x', 'Q'), ('x', ''), ('x', None)])
@pytest.mark.parametrize('first', [State.WAITING, State.PICKING, State.TO_DROP, State.DONE])
def test_a_duplicate_takes_no_other_load_whatever_the_state_of_the_first(first, drop, refill):
    log = Log(a='P')
    log.move('first', 'a', drop, 'P')
    log.run('first', first)
    log.move('second', 'a', 'c', 'P')
    assert first == State.WAITING or log.apply(ev.TaskAssigned('second', 'r1'))
    log.run('first')
    if refill is not None:
        log.move('store', 'y', 'a', refill)
        log.run('store')
    log.restart()
    assert has_reason(log.apply(ev.TaskAssigned('second', 'r1')), OrderReason.LOAD_TAKEN)
    assert all(one.place == drop for one in known_loads(log.state, {'P'}).values())


@pytest.mark.parametrize('stock', [{'a': 'P'}, {}], ids=['known', 'unknown'])
@pytest.mark.parametrize('chain', ['ab bc cx', 'ab ba ax', 'ax xb by', 'ab bc cb bx'])
def test_a_chain_runs_in_its_one_possible_sequence_however_it_is_submitted(
        chain, stock, without_twin):
    for submitted in permutations(chain.split()):
        log = Log(**stock)
        for number, move in enumerate(submitted):
            log.move(move, *move, 'P', priority=50 * number)
        for move in chain.split():
            assert not log.why_not(move)
            assert all(has_reason(log.why_not(other), OrderReason.LOAD_AWAITED)
                       for other in log.state.waiting if other != move), submitted
            log.run(move)


@pytest.mark.parametrize('first, second', [('', ''), ('P', ''), ('', 'P')])
def test_orders_without_a_load_id_form_a_chain_and_keep_the_id(first, second):
    log = Log(a='P')
    log.move('one', 'a', 'b', first)
    log.move('two', 'b', 'c', second)
    assert has_reason(log.why_not('two'), OrderReason.LOAD_AWAITED, order='one')
    log.run('one')
    log.run('two')
    assert log.stock == {'c': 'P'}


@pytest.mark.parametrize('submitted, is_duplicate', [('ab ac xa', True), ('ab xa ac', False)])
def test_an_order_without_a_load_id_means_the_load_in_its_slot_unless_a_refill_is_ordered(
        submitted, is_duplicate):
    log = Log(a='P')
    for move in submitted.split():
        log.move(move, *move)
    log.run('ab')
    log.run('xa')
    assert bool(log.apply(ev.TaskAssigned('ac', 'r1'))) == is_duplicate


def test_a_pick_from_a_group_waits_for_the_order_that_stores_the_load_until_that_is_cancelled():
    log = Log()
    log.move('out', 'racks', 'y', 'P')
    log.move('in', 'x', 'racks', 'P')
    assert has_reason(log.why_not('out'), OrderReason.LOAD_AWAITED) and not log.why_not('in')
    log.apply(ev.OrderCancelled('in'))
    assert not log.why_not('out')


def test_orders_do_not_wait_for_each_other_without_a_time_limit():
    log = Log(a='P', c='Q')
    log.sequence('one', 'bxP', 'cdQ')
    log.sequence('two', 'dxQ', 'abP')
    assert all(has_reason(log.why_not(one), OrderReason.LOAD_ELSEWHERE) for one in ('one', 'two'))
    log = Log(a='P')
    log.move('out', 'a', 'x', 'P')
    log.move('there', 'a', 'b', 'P', after=('out',))
    log.move('back', 'b', 'a', 'P')
    assert not log.why_not('out')


def test_a_load_that_has_left_by_a_station_may_come_back_by_another():
    log = Log(a='P')
    for move in ('ax', 'yb'):
        log.move(move, *move, 'P')
        log.run(move)
    assert log.stock == {'b': 'P'}


def test_the_unnamed_loads_of_a_sequence_and_of_an_unloading_get_ids_of_their_own():
    log = Log()
    log.sequence('o', 'xa', 'xb')
    log.run('o')
    log.apply(*unload(Unloading('r0', 'c'), log.state, command))
    log.run('r0.r1')
    assert log.stock == {'a': 'o', 'b': 'o.2', 'c': 'r0.r1'}


def test_a_sequence_that_duplicates_an_order_without_a_load_id_takes_no_later_load():
    log = Log(a='P')
    log.move('first', 'a', 'x')
    log.sequence('second', 'ay')
    log.run('first')
    log.apply(ev.SlotSet('a', True, 'Q'))
    assert has_reason(log.why_not('second'), OrderReason.LOAD_TAKEN)


def test_a_shipped_load_that_was_stored_again_without_its_id_can_be_ordered():
    log = Log(a='P')
    for move, load in (('ax', 'P'), ('xb', ''), ('bc', 'P')):
        log.move(move, *move, load)
        log.run(move)
    assert log.stock == {'c': 'P'}


def test_a_repeating_order_may_use_one_id_for_each_load_that_it_ships():
    log = Log(a='P')
    for order_id in ('daily', 'daily.20270102T0600', 'other'):
        log.move(order_id, 'a', 'x', 'P', not_before_s=1.0)
    log.run('daily')
    log.run('daily.20270102T0600')
    assert log.why_not('other')


def test_no_order_waits_for_a_paused_schedule_without_a_time_limit():
    log = Log(a='P')
    log.move('daily', 'a', 'b', 'P', repeat='every 1h')
    log.move('ship', 'b', 'x', 'P')
    log.apply(ev.SchedulePaused('daily'))
    assert has_reason(log.why_not('ship'), OrderReason.LOAD_ELSEWHERE)


def test_a_long_chain_is_followed_without_comparing_all_its_orders(without_twin, monkeypatch):
    monkeypatch.delattr(LoadSequence, '_moves_of')
    log = Log()
    log.apply(ev.SlotsLaid(tuple(map(str, range(101)))), ev.SlotSet('0', True, 'P'))
    for number in range(100):
        log.move(f'o{number}', str(number), str(number + 1), 'P')
    assert not log.why_not('o0')
    assert has_reason(log.why_not('o99'), OrderReason.LOAD_AWAITED, order='o98')


# Ids that devices read

def read(log, order_id, load_id):
    log.run(order_id, State.PICKING)
    log.step(reason=f'load_read:{load_id}')
    return log.at(order_id)


def test_an_order_for_a_provisional_id_puts_back_a_load_that_another_order_names():
    log = Log()
    log.move('s', 'x', 'a')
    log.run('s')
    log.move('other', 'x', 'c', 'Q')
    log.move('o', 'a', 'y', 's')
    assert read(log, 'o', 'Q') == State.TO_SET_DOWN


def test_a_difference_is_answered_only_when_the_wrong_load_is_back():
    log, answer = under_way(State.PICKING), ev.DifferenceResolved('difference_1', 'd')
    read(log, 'o', 'R')
    assert 'still putting R back' in log.apply(answer)
    log.run('o', State.WAITING)
    log.apply(answer)
    log.run('o')
    assert log.stock == {'a': 'R', 'b': 'Q', 'c': 'P'}


def test_a_rescue_expects_the_label_that_the_client_has_set():
    log = Log(a='P')
    log.move('o', 'a', 'x', 'P', work=Work(pick_parameters=(('loadId', 'TAG'),)))
    read(log, 'o', 'TAG')
    log.apply(ev.LoadStranded('r0', 'c'))
    assert read(log, 'o.r1', 'TAG') == State.TO_DROP


@pytest.mark.parametrize('is_open', [False, True])
def test_another_id_is_no_difference_if_the_recorded_one_is_from_before_the_ledger(is_open):
    log = Log(is_open, a='order7')
    log.apply(ev.LedgerOpened())
    log.move('o', 'a', 'b')
    read(log, 'o', 'P')
    log.run('o')
    assert log.stock == {'b': 'P'} and bool(log.state.ledger.differences) == is_open


# Operator commands

def under_way(state, load='P'):
    log = Log(a='P', b='Q')
    log.move('o', 'a', 'c', load)
    log.run('o', state)
    return log


@pytest.mark.parametrize('load', ['P', ''])
@pytest.mark.parametrize('state', [State.PICKING, State.TO_DROP, State.DROPPING])
@pytest.mark.parametrize('place', 'ae')
def test_strand_neither_erases_nor_doubles_a_load(state, place, load):
    log = under_way(state, load)
    log.move('other', 'x', 'd')
    log.run('other', State.DROPPING, 'r1')
    log.apply(ev.Cleared('r0'))
    assert 'holds the load Q' in log.apply(ev.LoadStranded('r0', 'b'))
    assert 'order other' in log.apply(ev.LoadStranded('r0', 'd'))
    assert not log.apply(ev.LoadStranded('r0', place))
    assert log.stock == {'b': 'Q', place: 'P'}
    log.run('o.r1', robot='r2')
    assert log.stock == {'b': 'Q', 'c': 'P'}


@pytest.mark.parametrize('event, stock', [
    (ev.SlotSet('d', True, 'P'), {'b': 'Q', 'd': 'P'}), (ev.SlotSet('a', True, 'Q'), {'a': 'Q'}),
    (ev.SlotSet('a', False), {'b': 'Q'})])
def test_a_change_of_the_stock_recalls_the_robot_that_is_on_its_way(event, stock):
    log = under_way(State.AT_PICK)
    assert not log.apply(event)
    assert (log.stock, log.at('o')) == (stock, State.WAITING) and log.why_not('o')


@pytest.mark.parametrize('state, slot, load', [
    (State.PICKING, 'a', 'Q'), (State.PICKING, 'd', 'P'), (State.TO_DROP, 'd', 'P'),
    (State.DROPPING, 'c', 'Q')])
def test_occupy_is_rejected_while_a_robot_handles_the_load_or_the_slot(state, slot, load):
    log = under_way(state)
    assert 'r0' in log.apply(ev.SlotSet(slot, True, load))
    log.run('o')
    assert log.stock == {'b': 'Q', 'c': 'P'}


def test_a_load_may_be_stranded_where_another_order_has_yet_to_drop():
    log = under_way(State.TO_DROP)
    log.move('other', 'x', 'd')
    log.run('other', State.TO_PICK, 'r1')
    log.apply(ev.LoadStranded('r0', 'd'))
    log.run('o.r1')
    log.run('other', robot='r1')
    assert log.stock == {'b': 'Q', 'c': 'P', 'd': 'other'}


def test_vacating_the_second_of_two_loads_with_one_id_frees_the_orders_for_it():
    log = Log(False, a='P', b='P')
    sequence = LoadSequence(log.state, SITE)
    derived = sequence.ledger
    log.move('o', 'a', 'x', 'P')
    assert sequence.ledger is derived and log.why_not('o')
    log.apply(ev.LedgerOpened(), ev.SlotSet('b', False))
    log.run('o')


def test_a_drop_in_doubt_is_not_settled_onto_another_load():
    log = under_way(State.DROPPING)
    log.apply(ev.Cleared('r0'), ev.SlotSet('c', True, 'Q'))
    assert 'holds the load Q' in log.apply(ev.Settled('r0', True))


def test_a_slot_at_which_a_loaded_robot_waits_can_be_cleared_by_another_order():
    log = under_way(State.TO_DROP)
    log.apply(ev.SlotSet('c', True, 'R'))
    log.move('clear', 'c', 'x', 'R')
    log.run('clear', robot='r1')
    log.run('o')


def test_loads_follow_renamed_slots_and_are_reported_in_removed_ones():
    log = Log(a='P', b='Q')
    log.apply(ev.PlacesRenamed((('a', 'z'),)), ev.SlotsLaid(('z',)))
    assert log.state.ledger.slot_of('P') == 'z' and log.stock == {'z': 'P'}
    assert log.state.ledger.loads['Q'].place == 'b' and log.state.ledger.differences_of('Q')


# What a new leader needs

def test_the_time_waited_before_a_detour_is_in_the_snapshot():
    log = Log()
    log.move('o', 'x', 'y', work=Work(confirm=Confirm(at='pick', timeout_s=60.0)))
    log.run('o', State.AT_PICK)
    log.apply(ev.OrderReleased('o', 'r0'), after_ms=45_000)
    log.run('o', State.AT_PICK)
    log.restart()
    assert [len(ConfirmationTimeouts(log.state).due(log.state.time_ms + later_ms))
            for later_ms in (14_999, 15_000)] == [0, 1]


def test_failed_drop_places_and_their_cause_are_in_the_snapshot():
    log = under_way(State.AT_DROP)
    for _ in range(6):
        log.step(outcome=Outcome.FAILED, reason='jammed')
    log.apply(ev.OrderRedirected('o', 'd'))
    log.restart()
    order = log.state.order('o')
    assert (order.drop_failure, order.left_places) == ('jammed', (('c', log.state.time_ms),))


@pytest.mark.parametrize('orders, kept', [
    (200, 20),
    pytest.param(100_000, ledger_module.DEPARTED_KEPT, marks=pytest.mark.tier('rotation'))])
def test_the_ledger_levels_off_but_keeps_what_an_open_order_names(
        orders, kept, without_twin, monkeypatch):
    monkeypatch.setattr(ledger_module, 'DEPARTED_KEPT', kept)
    log, sizes = Log(), []
    log.move('duplicate', 'a', 'y', 'P0')
    for number in range(orders):
        log.apply(ev.SlotSet('a', True, f'P{number}'))
        log.move(f'o{number}', 'a', 'x', f'P{number}')
        if number % 4 == 3:
            log.apply(ev.OrderCancelled(f'o{number}'))
        else:
            log.run(f'o{number}')
        sizes.append(sum(len(table) for table in vars(log.state.ledger).values()
                         if isinstance(table, (dict, set))))
    assert max(sizes[orders // 2:]) <= max(sizes[:orders // 2]) < 2 * kept + 10
    assert has_reason(log.why_not('duplicate'), OrderReason.LOAD_TAKEN, order='o0')


# The law, under any events

def random_step(log, rng):
    state, robot, load = log.state, rng.choice(ROBOTS), rng.choice(('P', 'Q', 'R', ''))
    one, other, third = rng.sample(SLOTS + STATIONS, 3)
    order_id, draw = rng.choice((*state.live, 'none')), rng.random()
    if draw < 0.55:
        log.step(robot, *rng.choice((
            *[(Outcome.DONE, '')] * 9, *[(Outcome.DONE, f'load_read:{load}')] * 4,
            (Outcome.IN_DOUBT, ''), (Outcome.FAILED, 'no_load'),
            (Outcome.FAILED, f'wrong_load:{load}'), (Outcome.FAILED, f'place_occupied:{load}'))))
    elif draw < 0.62 and len(state.waiting) > 5:
        log.apply(ev.OrderCancelled(next(iter(state.waiting))))
    elif draw < 0.6:
        log.move(f'o{state.index}', rng.choice((one, one, 'racks')), other, load)
    elif draw < 0.62:
        log.sequence(f'o{state.index}', one + other + load, third + one + rng.choice((load, '')))
    elif draw < 0.76:
        log.apply(ev.TaskAssigned(order_id, robot))
    else:
        own = state.robots[robot].order_id
        log.apply(rng.choice((
            ev.SlotSet(one, True, load), ev.SlotSet(one, False), ev.OrderCancelled(order_id),
            ev.Settled(robot, rng.random() < 0.5), ev.LoadHandedOver(order_id, one),
            ev.LoadStranded(robot, rng.choice((one, one, UNKNOWN_PLACE))),
            ev.OrderRedirected(own, one), ev.PlaceChosen(own, 0, 'pick', one),
            ev.SlotsLaid(SLOTS[rng.random() < 0.2:]),
            ev.DifferenceResolved(rng.choice((*state.ledger.differences, 'none')),
                                  rng.choice((one, None))))))


def check_law(state, before):
    """Check the state after a step; before: order id -> (state, leg, named load, drop)."""
    ledger = state.ledger
    assert all(ledger.slot_of(load) == slot for slot, load in ledger.stock.items() if load)
    assert sorted((load.robot, name) for name, load in ledger.loads.items() if load.robot) == (
        sorted((order.robot, order.load) for order in state.live.values()
               if order.state in LOADED))
    for order_id, (was, leg, named, drop) in before.items():
        order = state.order(order_id)
        if named and (order.state == State.DONE or order.leg > leg):
            assert ledger.loads[named][:3] == (drop, None, state.time_ms)
        if named and (was, order.state) == (State.AT_PICK, State.PICKING):
            assert not ledger.is_in_stock(named) or ledger.slot_of(named) == order.place('pick')
    graph = OrderGraph(state, SITE)
    reasons = [graph.why_load_waits(order, {}) for order in state.live.values()]
    assert state.engaged or not reasons or not all(
        reason and has_reason(reason, OrderReason.LOAD_AWAITED) for reason in reasons)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seeds', [
    range(6), pytest.param(range(6, 300), marks=pytest.mark.tier('rotation'))])
def test_the_law_holds_under_random_orders_commands_and_reports(seeds, monkeypatch):
    for seed in seeds:
        monkeypatch.setattr(FleetState, 'apply', APPLY if seed % 25 else apply_with_twin)
        check_seed(seed)


def check_seed(seed):
    log, rng = Log(is_open=False), Random(seed)
    for _ in range(200 * (seed % 2)):  # what an earlier release may have left
        random_step(log, rng)
    log.apply(ev.LedgerOpened())
    # Of two robots that carried one id, the second has its load renamed, and delivers that.
    renamed = {(order_id, order.leg): order.load for order_id, order in log.state.live.items()
               if order.wrong_load}
    for _ in range(600):
        before = {order_id: (order.state, order.leg,
                             renamed.get((order_id, order.leg), order.named_load),
                             order.place('drop'))
                  for order_id, order in log.state.live.items()}
        random_step(log, rng)
        check_law(log.state, before)
    assert log.state.ledger.loads
