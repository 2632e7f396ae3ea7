# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where loads are, by the fleet state and by the moves that it notes, is where they really are."""

from dataclasses import replace

from order_rig import Floor
import pytest
from robot_swarm_orch.coordinator.event_log.load_history import present_place
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.load_places import known_loads, load_names
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.loads import in_words, LoadPlace, LoadState
from robot_swarm_orch.types import Leg, OrderKind, Outcome


class Watched(Floor):
    """A floor whose moves of loads are noted."""

    def __init__(self):
        self.moves = []
        super().__init__()

    def apply(self, *events):
        effects = super().apply(*events)
        self.moves += effects.moves
        return effects

    def where_is(self, load):
        """Return where a load is, as a coordinator answers."""
        history = [one for one in reversed(self.moves) if one.load_id == load]
        return present_place(known_loads(self.state, {load}).get(load), history)


@pytest.fixture
def floor():
    return Watched()


def test_a_load_is_followed_from_the_order_to_the_station(floor):
    floor.place('o', 's0', 'd0', client='wms')
    assert floor.where_is('o') == LoadPlace('o', LoadState.STANDS, 's0', '', 'o', 'wms')
    floor.assign()
    floor.until(State.TO_DROP)
    assert floor.where_is('o') == LoadPlace('o', LoadState.CARRIED, 'd0', 'r0', 'o')
    floor.until(State.DONE)
    assert floor.where_is('o') == LoadPlace('o', LoadState.STANDS, 'd0')
    assert not load_names(floor.state), 'a station holds any number of loads'
    assert [(one.state.name, one.place) for one in floor.moves] == [
        ('STANDS', 's0'), ('CARRIED', 'd0'), ('STANDS', 'd0')]


def test_a_pick_in_doubt_and_a_load_that_somebody_took_off_are_told_as_such(floor):
    floor.place('o', 's0', 'd0')
    floor.assign()
    floor.until(State.AT_PICK)
    floor.command()
    floor.answer(Outcome.IN_DOUBT, happened=True)
    assert floor.where_is('o') == LoadPlace('o', LoadState.IN_DOUBT, 's0', 'r0', 'o')
    assert floor.settle('r0')
    assert not floor.strand('r0', 's2')
    left = floor.where_is('o')
    assert (left.state, left.place, left.order_id) == (LoadState.STRANDED, 's2', 'o.r1')
    assert in_words(left) == 'o was left at s2; order o.r1 is waiting to move it'


def test_what_people_say_of_places_counts_and_is_noted_with_their_names(floor):
    floor.apply(ev.SlotSet('s1', True, 'PAL-1', 'ann'))
    assert floor.where_is('PAL-1') == LoadPlace('PAL-1', LoadState.STANDS, 's1', who='ann')
    floor.apply(ev.SlotSet('s1', False, '', 'bob'))
    gone = floor.where_is('PAL-1')
    assert in_words(gone) == 'PAL-1 is no longer at s1, according to bob: its location is unknown'
    assert not load_names(floor.state)


def test_a_load_that_waits_for_an_order_stands_where_it_was_seen(floor):
    """An order that waits may name a place where the load is not."""
    floor.apply(ev.SlotSet('s1', True, 'PAL-1', 'ann'))
    floor.apply(ev.OrderPlaced('o', 't', 1, 's0', 'd0', 'PAL-1', 100, 0.0))
    known = known_loads(floor.state, {'PAL-1'})['PAL-1']
    assert (known.place, known.order_id) == ('s1', 'o')


def test_loads_of_later_legs_are_known_before_their_turn(floor):
    floor.place_kind(OrderKind.SEQUENCE, 'o', legs=(
        Leg(OrderKind.MOVE, 's0', 'd0', load_id='A'),
        Leg(OrderKind.MOVE, 's1', 'd1', load_id='B')))
    assert {load: one.place for load, one in known_loads(floor.state, set('AB')).items()} == {
        'A': 's0', 'B': 's1'}
    assert load_names(floor.state) == {'A', 'B'}
    floor.assign()
    floor.until(State.DONE)
    assert [replace(floor.where_is(load), load_id='') for load in 'AB'] == [
        LoadPlace('', LoadState.STANDS, place) for place in ('d0', 'd1')]


def test_a_cancelled_load_stands_where_it_was_put_back(floor):
    floor.place('o', 's0', 'd0')
    floor.assign()
    floor.until(State.TO_DROP)
    floor.apply(ev.OrderCancelled('o'))
    floor.until(State.CANCELLED)
    assert floor.where_is('o') == LoadPlace('o', LoadState.STANDS, floor.where['o'])
    assert floor.where['o'] == 's0'
