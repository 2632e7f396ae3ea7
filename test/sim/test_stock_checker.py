# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The stock checker finds each kind of wrong record, and excuses only what people have touched."""

import pytest
from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.checkers.stock_facts import (
    Departed, Job, Link, Met, Records, Settled, SlotStated, Step, Stranded, Update)
from robot_swarm_orch.sim.hardware.pallets import Mover, PalletOptions, Pallets, Reader, Spot

STOCK = {'a': 'P', 'b': 'Q'}


def spot(name):
    return name and Spot(name, name == 'r')


class Hall:
    """Slots a to d, robot r, and a fleet that records whatever a test says."""

    def __init__(self, reader=Reader.NONE):
        self.pallets = Pallets('abcd', PalletOptions(STOCK, {'r': reader}))
        self.checker = StockChecker(self.pallets, lambda: 0.0)
        self.record(STOCK)

    @property
    def found(self):
        return [text.removeprefix('0.00 s: ') for text in self.checker.violations]

    def record(self, loads, step=None, place=None, differences=(), named='P', **update):
        self.checker.feed(Update(Records(
            {spot(name): load for name, load in loads.items()},
            {'r': Job('o', step, place, named)} if step else {}, dict(differences)), **update))
        self.checker.compare()

    def move(self, label, target, mover=Mover.PERSON):
        self.pallets.move(self.pallets.labeled(label), spot(target), mover)

    def carry_to(self, place, label='P'):
        """Record that P is picked at a and is being dropped; `label` is what is really lifted."""
        self.record(STOCK, Step.PICK, 'a')
        self.move(label, 'r', Mover.ROBOT)
        self.record({'b': 'Q', 'r': 'P'}, Step.CARRY, place)
        self.record({'b': 'Q', 'r': 'P'}, Step.DROP, place)


@pytest.fixture
def hall():
    return Hall()


@pytest.mark.parametrize('loads, finding', [
    ({**STOCK, 'c': None}, 'c holds nothing, but the fleet records a load'),
    ({'a': 'Q', 'b': 'P'}, 'a holds P, but the fleet records Q'),
    ({'b': 'Q', 'c': 'P'}, 'a holds P, but the fleet records nothing')])
def test_a_wrong_record_is_found(hall, loads, finding):
    hall.record(loads)
    assert hall.found[0] == finding


@pytest.mark.parametrize('loads, finding', [
    ({**STOCK, 'c': 'P'}, 'P is recorded twice, at a and c'),
    ({'b': 'Q'}, 'P was recorded at a, and is erased without a report'),
    ({'a': None, 'b': 'Q'}, 'P was recorded at a, and is erased without a report')])
def test_nothing_excuses_a_load_that_is_recorded_twice_or_erased(hall, loads, finding):
    hall.move('P', 'c')
    hall.record(loads)
    assert hall.found == [finding]


def test_an_unreported_move_excuses_only_its_slots_and_only_until_it_is_corrected(hall):
    hall.move('P', 'c')
    hall.record(STOCK)
    assert not hall.found
    hall.record({**STOCK, 'd': 'X'})
    hall.record({'b': 'Q', 'c': 'P', 'd': 'X'}, cause=SlotStated('c', True, 'P'))
    assert hall.found == ['d holds nothing, but the fleet records X']
    hall.record({**STOCK, 'd': 'X'})
    assert 'a holds nothing, but the fleet records P' in hall.found


@pytest.mark.parametrize('lie, loads', [
    (SlotStated('a', False), {}), (SlotStated('c', True, 'P'), {'c': 'P'}),
    (Departed('dock', 'P'), {})])
def test_a_false_statement_excuses_only_what_it_is_about(hall, lie, loads):
    hall.record({**loads, 'b': 'Q'}, cause=lie)
    assert not hall.found
    hall.record({**loads, 'd': 'Q'})
    assert len(hall.found) == 2


@pytest.mark.parametrize('label, is_true', [('P', True), ('X', False)])
def test_a_pick_has_happened_only_if_the_pallet_came_from_its_slot(hall, label, is_true):
    hall.record(STOCK, Step.PICK, 'a')
    hall.move(label, 'r')
    assert hall.checker.is_true(Settled('r', True), hall.checker.records) == is_true


def test_a_true_correction_that_is_ignored_is_found(hall):
    hall.move('P', None)
    hall.record(STOCK, cause=SlotStated('a', False))
    assert hall.found == ['a correction of a was accepted, but is not recorded']


@pytest.mark.parametrize('target, cause, is_found', [
    ('dock', None, False), ('gate', None, True), ('r', None, True),
    ('r', Settled('r', True), False), ('r', Settled('r', False), True)])
def test_a_delivery_needs_a_drop_at_its_place_or_a_false_statement(hall, target, cause, is_found):
    hall.carry_to('dock')
    hall.move('P', target, Mover.ROBOT)
    hall.record({'b': 'Q'}, delivered=('r',), cause=cause)
    assert hall.found == ['o is reported as delivered, but r has set nothing down at dock'
                          ] * is_found


@pytest.mark.parametrize('reader', [Reader.NONE, Reader.AFTER_PICK])
def test_shipping_a_swapped_pallet_is_excused_only_without_a_reader(reader):
    hall = Hall(reader)
    hall.move('P', None)
    hall.move('X', 'a')
    hall.carry_to('dock', 'X')
    hall.move('X', 'dock', Mover.ROBOT)
    hall.record({'b': 'Q'}, delivered=('r',))
    assert hall.found == [
        'r has read X, but the fleet records P on it',
        'o is reported as delivered, but r has brought X to dock instead of P'
    ] * (reader is not Reader.NONE)


def test_a_drop_onto_a_recorded_load_and_a_stranding_that_erases_it_are_found(hall):
    hall.carry_to('b')
    hall.record({'b': 'P'}, cause=Stranded('r', 'b'))
    assert hall.found == ['r is told to drop for o at b, which is occupied by Q',
                          'Q was recorded at b, and is erased without a report']


@pytest.mark.parametrize('place, finding', [
    ('b', 'where the fleet records Q'), ('dock', 'but the fleet records it at a')])
def test_a_pick_against_the_records_is_found(hall, place, finding):
    hall.record(STOCK, Step.PICK, place)
    assert hall.found == [f'r is told to pick P for o at {place}, {finding}']


@pytest.mark.parametrize('chain, is_found', [
    ('1ac ocd', True), ('1ac 2ca oad', True), ('oac 2cd', False),
    ('1ac oad', False),           # no sequence works
    ('1ac 2ca oac', False),       # o, 2, 1 works too
    ('1ac 2ca oad 4da', False)])  # and so does o, 4, 1, 2
def test_an_order_that_spoils_a_feasible_chain_is_found(hall, chain, is_found):
    links = {word[0]: Link(*word) for word in chain.split()}
    hall.record(STOCK, Step.PICK, links['o'].pick, chain=tuple(links.values()))
    assert any('impossible sequence' in text for text in hall.found) == is_found


@pytest.mark.parametrize('loads, differences, findings', [
    ({**STOCK, 'c': None}, {'difference_1': 'c'}, []),
    ({**STOCK, 'c': None}, {}, ['reports no difference']),
    (STOCK, {'difference_1': 'c'}, ['records the opposite'])])
def test_what_a_robot_meets_must_be_reported_and_recorded(hall, loads, differences, findings):
    hall.move('X', 'c')
    hall.record(loads, differences=differences, cause=Met('r', 'c', True))
    assert hall.found == [f'r has found c full, but the fleet {text}' for text in findings]


def test_failures_whose_reports_never_reach_the_fleet_are_found(hall):
    for _ in range(3):
        assert not hall.found
        hall.pallets.on_failure('c')
    assert hall.found == ['robots keep failing at c, but the fleet reports no difference']
