# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bugs that a release once had, put back one at a time: the random operator must find each.

Seeds that are known to reveal a bug are tried first. If a change of timing spoils them, the search
goes on with the other seeds, and a warning names the one to list instead.
"""

import re
import warnings

import pytest
from robot_swarm_orch.coordinator.assignment import load_sequence, order_graph
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.coordinator.assignment.place_choice import PlaceChoice
from robot_swarm_orch.coordinator.state import load_moves, load_rules, stock_commands
from robot_swarm_orch.sim.verification.random_operator.trial import record
from robot_swarm_orch.types import OrderKind
from values_of_checks import values_that_miss

SEEDS = 400


def missing_place_of_an_urgent_order_looked_up(monkeypatch):
    unable = OrderPlaces.unable

    def look_up(self, order, claims):
        view = self._view
        if (not view.is_uniform and order.only_robot in view.out_of_service
                and order.leg_kind != OrderKind.MOVE and not order.place_group('drop')):
            for names in view.regions():
                view.why_unreachable(names[0], '')
        return unable(self, order, claims)
    monkeypatch.setattr(OrderPlaces, 'unable', look_up)


def slot_that_a_site_change_removes_chosen(monkeypatch):
    monkeypatch.setattr(Availability, 'slots', lambda self: sorted(self.state.slots.places))

    def among_the_slots_of_the_log(self, order, chosen, among=None):
        slots = self._state.slots
        empty = [self._site.places[name].name for name in sorted(slots.places)
                 if name not in slots.loads]
        return to_set_down(self, order, chosen, empty if among is None else among)
    to_set_down = PlaceChoice.to_set_down
    monkeypatch.setattr(PlaceChoice, 'to_set_down', among_the_slots_of_the_log)


def trust_orders(monkeypatch, when):
    """Let an order pick without a look at the ledger if `when(ledger, order, place)`."""
    why_absent = load_rules.why_absent
    for module in (load_rules, load_sequence, order_graph):
        monkeypatch.setattr(module, 'why_absent',
                            lambda *given: None if when(*given) else why_absent(*given))


def any_load_in_the_slot_picked(monkeypatch):
    trust_orders(monkeypatch, lambda ledger, order, place: place in ledger.stock)


def moves_of_one_load_run_in_any_sequence(monkeypatch):
    runs_first, early = OrderGraph._moves_load_first, set()

    def wait_for_none(self, order):
        if runs_first(self, order):
            early.add((order.content, order.placed_ms))
    monkeypatch.setattr(OrderGraph, '_moves_load_first', wait_for_none)
    trust_orders(monkeypatch, lambda ledger, order, place: (
        place not in ledger.stock and (order.content, order.placed_ms) in early))


def strand_overwrites_a_slot(monkeypatch):
    strand = stock_commands.strand

    def overwrite(state, order, place, effects):
        if state.ledger.why_full(place, order.load):
            state.ledger.clear(place, state.time_ms)
        return strand(state, order, place, effects)
    monkeypatch.setattr(stock_commands, 'strand', overwrite)


def strand_leaves_a_load_in_doubt_at_its_pick(monkeypatch):
    strand = stock_commands.strand

    def keep(state, order, place, effects):
        pick, before = order.place('pick'), dict(state.ledger.stock)
        why_not = strand(state, order, place, effects)
        if order.state in load_moves.PICKING and pick in before:
            state.ledger.stock[pick] = before[pick]
        return why_not
    monkeypatch.setattr(stock_commands, 'strand', keep)


# Each bug, a pattern for the finding that it must cause, and the seeds to try first.
BUGS = {
    missing_place_of_an_urgent_order_looked_up: ("crashed with KeyError: ''", (16,)),
    slot_that_a_site_change_removes_chosen: ("crashed with KeyError: 'storage_", (22, 111)),
    any_load_in_the_slot_picked: ('where the fleet records', (52, 301)),
    moves_of_one_load_run_in_any_sequence: ('impossible sequence|records it at', (5,)),
    strand_overwrites_a_slot: ('is erased without a report', (75,)),
    strand_leaves_a_load_in_doubt_at_its_pick: ('recorded twice|holds nothing, but', (14,)),
}


def search(plant):
    """Return the recording of the first seed that shows a bug which has been planted."""
    finding, known = BUGS[plant]
    for seed in dict.fromkeys((*known, *range(1, SEEDS + 1))):
        recording = record(seed)
        found = '\n'.join(recording.result.violations)
        if re.search(finding, found):
            if seed not in known:
                warnings.warn(f'list seed {seed} for {plant.__name__} in BUGS, to save time')
            return recording
        assert 'TypeError' not in found and 'AttributeError' not in found, 'the plant is outdated'
    pytest.fail(f'{plant.__name__} was not found in {SEEDS} seeds')


@pytest.mark.tier('commit')
@pytest.mark.parametrize('plant', BUGS, ids=lambda plant: plant.__name__)
def test_the_random_operator_finds_a_planted_bug(plant, monkeypatch):
    plant(monkeypatch)
    assert search(plant)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('plant', BUGS, ids=lambda plant: plant.__name__)
def test_its_recording_shows_the_bug_under_every_value_of_checks(plant, monkeypatch):
    plant(monkeypatch)
    recording = search(plant)
    assert values_that_miss(recording.scenario, BUGS[plant][0], recording.result.time_s) == []
