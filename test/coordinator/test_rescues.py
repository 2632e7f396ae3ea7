# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rescues, parts and repetitions keep what was ordered, and dependent orders follow a rescue."""

from dataclasses import replace
import random

from order_rig import Floor, ROBOTS, SLOTS, STATIONS
import pytest
from robot_swarm_orch.coordinator.state import commands, earlier_rules, events as ev
from robot_swarm_orch.coordinator.state.derived_orders import repetition_of
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.order_forms import record_of
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Confirm, Leg, OrderKind, Outcome

WORK = Work(pick_parameters=(('height_m', 1.2),), drop_parameters=(('height_m', 2.4),))
FULL = ev.OrderPlaced(
    'o', 'trace', 1, 's0', 'd0', 'L1', 7, 900.0, ('d1',), ('s1', 's2'), (Leg(OrderKind.GO),), 'r0',
    80.0, ('fork',), 'wms', 99, 'W1', ('done',), 100.0, 800.0, 'every 1h', WORK, ('docks',))
"""Every field differs from its default, also where intake would reject that."""


def carrying(placed):
    """Return a floor where r0 carries the load of an order."""
    floor = Floor()
    floor.apply(placed)
    floor.assign()
    return floor.until(State.TO_DROP)


def changed(original, derived):
    """Return the fields in which two specifications differ, with their new values."""
    values = derived.flat()
    return {name: values[name] for name, value in original.flat().items() if values[name] != value}


def sequence(*legs):
    return ev.OrderPlaced('o', 't', int(OrderKind.SEQUENCE), '', '', '', 100, 0.0, legs=legs)


def test_the_order_of_these_tests_uses_every_field():
    assert all(FULL.flat().values())


def test_a_rescue_keeps_every_field_that_is_not_dropped_on_purpose():
    placed = replace(FULL, legs=())
    floor = carrying(placed)
    floor.strand('r0', 's3')
    assert changed(placed, floor.order('o.r1')) == {
        'order_id': 'o.r1', 'pick': 's3', 'only_robot': '', 'after': (), 'repeat': '',
        'content': 0, 'places': (), 'work': replace(WORK, pick_parameters=())}


def test_a_part_keeps_every_field_that_is_not_dropped_on_purpose():
    floor, placed = Floor(), replace(FULL, kind=int(OrderKind.INSPECT))
    floor.apply(placed, ev.OrderSplit('o', (('s1',), ('s2',))))
    assert changed(placed, floor.order('o.p2')) == {
        'order_id': 'o.p2', 'places': ('s2',), 'group': '', 'repeat': '', 'content': 0}


def test_a_repetition_keeps_every_field_that_is_not_dropped_on_purpose():
    following = changed(FULL, repetition_of(record_of(FULL, 0), 'next', 50.0))
    assert following.pop('content')
    assert following == {'order_id': 'next', 'after': (), 'deadline_s': 950.0,
                         'not_before_s': 150.0, 'appointment_s': 850.0}


LEGS = (Leg(OrderKind.INSPECT, places=('s1', 's2'), work=Work(parameters=(('zoom', 2),))),
        Leg(OrderKind.MOVE, 's0', 'd0', ('d1',), load_id='L1', work=WORK),
        Leg(OrderKind.MOVE, 's1', 'd1', ('d0',), load_id='L2', work=WORK),
        Leg(OrderKind.INSPECT, places=('d0', 'd1')), Leg(OrderKind.ACT, '', 'd0', work=Work('x')))


@pytest.mark.parametrize('count', range(2, len(LEGS) + 1))
@pytest.mark.parametrize('place', ('s0', 's3', 'd0', 'd1'))
def test_a_rescue_does_exactly_the_legs_that_are_left(count, place):
    floor = carrying(sequence(*LEGS[:count]))
    floor.strand('r0', place)
    resumed = {'s0': LEGS[1], 'd0': None}.get(place, replace(
        LEGS[1], pick=place, work=replace(WORK, pick_parameters=()),
        alternates=() if place == 'd1' else ('d1',)))
    left = tuple(filter(None, (resumed, *LEGS[2:count])))
    rescue = floor.order('o.r1')
    if not left:
        assert rescue is None and floor.order().reason == OrderReason.LOAD_ARRIVED(place='d0')
        return
    assert floor.order().reason == OrderReason.LOAD_RESCUED(place=place, rescue='o.r1')
    assert (rescue.legs or legs_of(rescue)) == left
    floor.assign('o.r1', 'r1')
    floor.until(State.DONE, 'o.r1', 'r1')


def test_a_load_left_at_the_alternate_that_it_was_sent_to_has_arrived():
    floor = carrying(ev.OrderPlaced('o', 't', 1, 's0', 's1', '', 100, 0.0, ('s2',)))
    floor.apply(ev.OrderRedirected('o', 's2'))
    floor.strand('r0', 's2')
    assert not floor.state.live


@pytest.mark.parametrize('at, kept', [('pick', None), ('drop', 'drop'), ('both', 'drop')])
def test_a_rescue_waits_for_a_confirmation_at_the_drop_only(at, kept):
    floor = Floor()
    floor.place(work=replace(WORK, confirm=Confirm(at)))
    floor.assign()
    floor.until(State.AT_PICK).apply(ev.WaitConfirmed('o', 1))
    floor.until(State.TO_DROP).strand('r0', 's3')
    work = floor.order('o.r1').work
    assert (work.confirm and work.confirm.at, work.drop_parameters) == (kept, WORK.drop_parameters)


def with_dependents():
    """Return a floor where r0 carries the load of o, and b and a split inspection i follow o."""
    floor = carrying(ev.OrderPlaced('o', 't', 1, 's0', 'd0', '', 100, 0.0))
    floor.place('b', 's1', after=('o',))
    floor.place_kind(OrderKind.INSPECT, 'i', places=('s0', 'd0'), after=('o',))
    floor.apply(ev.OrderSplit('i', (('s0',), ('d0',))))
    return floor


@pytest.mark.parametrize('end, state', [(ev.OrderCancelled('o.r2'), State.CANCELLED),
                                        (ev.OrderGivenUp('o.r2', 'no way'), State.FAILED)])
def test_dependent_orders_end_with_the_rescue_of_a_rescue(end, state):
    floor = with_dependents()
    floor.strand('r0', 's3')
    floor.assign('o.r1')
    floor.until(State.TO_DROP, 'o.r1').strand('r0', 's2')
    assert floor.assign('b') == ['TaskAssigned: comes after order o.r2']
    floor.apply(end)
    assert {floor.at(one) for one in ('b', 'i', 'i.p1')} == {state}


def test_the_entry_that_completes_a_rescue_names_its_dependent_orders():
    floor = with_dependents()
    floor.strand('r0', 's3')
    floor.assign('o.r1')
    assert {'b', 'i.p1'} <= set(floor.until(State.DROPPING, 'o.r1').answer().orders)


def test_dependent_orders_go_on_if_the_load_was_left_at_its_destination():
    floor = with_dependents()
    floor.strand('r0', 'd0')
    assert floor.assign('b') == floor.assign('i.p1', 'r1') == []


def test_an_order_does_not_end_with_a_later_one_that_reuses_the_id_of_its_dependency():
    floor = with_dependents()
    floor.until(State.DONE).apply(ev.OrdersForgotten(10 ** 9))
    floor.place('o', 's2')
    floor.apply(ev.OrderCancelled('o'))
    assert floor.at('b') == State.WAITING


def test_a_drop_is_due_as_soon_as_its_occupied_place_is_no_slot_any_more():
    floor = carrying(ev.OrderPlaced('o', 't', 1, 's0', 's1', '', 100, 0.0))
    floor.until(State.AT_DROP).apply(ev.SlotSet('s1', True))
    assert not floor.state.due
    floor.apply(ev.SlotsLaid(('s0',)))
    assert floor.state.due == {'r0'}


def test_energy_estimates_survive_a_snapshot_and_leave_the_digest_alone():
    floor, other = Floor(), Floor()
    floor.apply(ev.EnergyMeasured((('r0', 0.1, 0.01, 1.2, True),), ('charger',)))
    other.apply()
    assert floor.state.digest() == other.state.digest()
    assert floor.state.restore(floor.state.snapshot()).energy_hints.failed_chargers == ('charger',)


def an_event(rng, floor, rules):
    """Return something that happens to orders with dependencies."""
    state, robot = floor.state, rng.choice(ROBOTS)
    known = [*state.live, *state.ended] or ['o']
    one = rng.choice(known)
    placed = ev.OrderPlaced(
        f'o{rng.randrange(12)}', 't', 1, *rng.sample(SLOTS + STATIONS, 2), '', 100, 0.0,
        group=rng.choice(('', 'W1', 'W2')), after=tuple(sorted({one, rng.choice(known)}))[
            :rng.randrange(3)])
    return rng.choice((
        *[placed] * 3, ev.OrderCancelled(one), ev.OrderGivenUp(one, 'no way'),
        *[ev.LoadStranded(robot, rng.choice(SLOTS + STATIONS), rules=rng.choice(rules))] * 6,
        ev.SlotSet(rng.choice(SLOTS), False), ev.OrdersForgotten(state.time_ms - 4000),
        ev.DependenciesRepaired() if rng.random() < 0.2 else placed))


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(8))
def test_no_order_is_left_waiting_for_one_that_was_not_done(seed):
    """The twin checks each entry, also of earlier rules."""
    rng, floor = random.Random(seed), Floor()
    state, rules = floor.state, (ev.RULES, ev.EARLIER_RULES)[:1 + seed % 2]
    for _ in range(200):
        robot = rng.choice(ROBOTS)
        if rng.random() < 0.4:
            floor.apply(an_event(rng, floor, rules))
        elif state.robots[robot].open is not None and robot not in state.due:
            floor.apply(ev.CommandAcked(robot, state.robots[robot].open.seq, int(Outcome.DONE)))
        elif robot in state.due:
            kind, place = commands.due(state, robot)
            floor.apply(ev.CommandSent(robot, 'c', int(kind), 3, place,
                                       state.robots[robot].order_id))
        elif state.waiting:
            floor.assign(rng.choice(list(state.waiting)), robot)
    if ev.EARLIER_RULES in rules:
        floor.apply(ev.DependenciesRepaired())
    assert not any(earlier_rules.unfinished_rescue(state, one) for one in state.live.values())
