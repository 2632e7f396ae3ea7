# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The door for orders: a field that is missing, or that a kind does not use, is named."""

from dataclasses import replace

from coordinator_rig import ring_site
import pytest
from robot_swarm_orch.coordinator import intake
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.error_codes import faults_of, words_of
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import content_digest, Leg, Order, OrderKind

SITE = ring_site(more={'shelf_3': 'charger'}.items())
FULL = {OrderKind.MOVE: {'pick': 'shelf_0', 'drop': 'shelf_1', 'alternates': ('shelf_2',)},
        OrderKind.GO: {'drop': 'shelf_1'}, OrderKind.INSPECT: {'places': ('shelf_0', 'shelf_1')},
        OrderKind.CHARGE: {'drop': 'shelf_3'}, OrderKind.PARK: {'drop': 'park_0'},
        OrderKind.SEQUENCE: {'legs': (Leg(OrderKind.GO, drop='shelf_1'),)},
        OrderKind.ACT: {'drop': 'shelf_1', 'work': Work('scan')}}
"""For each kind of order all fields that it takes."""

EVERY = {'pick': 'shelf_0', 'drop': 'shelf_1', 'alternates': ('shelf_2',),
         'places': ('shelf_0',), 'legs': FULL[OrderKind.SEQUENCE]['legs']}


def an_order(kind, **fields):
    """Return an order of a kind."""
    return Order('o', 't', kind, **{'pick': '', 'drop': '', **fields})


def why_refused(order, site):
    """Return in words why an order is refused."""
    return words_of(intake.why_refused(order, site))


def test_an_order_of_each_kind_with_all_that_it_takes_is_let_in():
    for kind, fields in FULL.items():
        assert why_refused(an_order(kind, **fields), SITE) == ''
    assert why_refused(an_order(OrderKind.CHARGE), SITE) == ''


@pytest.mark.parametrize('kind, field, words', [
    (OrderKind.MOVE, 'pick', 'a move needs a pick or a load_id'),
    (OrderKind.MOVE, 'drop', 'a move needs a drop'),
    (OrderKind.GO, 'drop', 'a go needs a drop'), (OrderKind.PARK, 'drop', 'a park needs a drop'),
    (OrderKind.INSPECT, 'places', 'an inspect needs 1 to 1000 places'),
    (OrderKind.ACT, 'drop', 'an act needs a drop'),
    (OrderKind.ACT, 'work', 'an act needs an action: the name of the custom action to run there'),
    (OrderKind.SEQUENCE, 'legs', 'a sequence needs legs')])
def test_a_field_that_is_missing_is_named(kind, field, words):
    fields = {name: value for name, value in FULL[kind].items() if name != field}
    assert why_refused(an_order(kind, **fields), SITE) == words
    if kind != OrderKind.SEQUENCE:
        sequence = an_order(OrderKind.SEQUENCE, legs=(Leg(kind, **fields),))
        assert why_refused(sequence, SITE) == f'leg 0: {words}'


@pytest.mark.parametrize('kind', FULL)
def test_a_field_that_a_kind_does_not_use_is_refused_and_not_dropped(kind):
    for name in EVERY.keys() - FULL[kind].keys():
        order = an_order(kind, **{**FULL[kind], name: EVERY[name]})
        why_not = why_refused(order, SITE)
        assert f'{kind.name.lower()} takes no {name}: leave ' in why_not
        if kind != OrderKind.SEQUENCE and name != 'legs':
            leg = replace(Leg(kind), **{**FULL[kind], name: EVERY[name]})
            assert why_refused(an_order(OrderKind.SEQUENCE, legs=(leg,)),
                               SITE) == f'leg 0: {why_not}'


@pytest.mark.parametrize('kind, work, words', [
    (OrderKind.MOVE, Work(parameters=(('lane', 3),)),
     'a move takes no parameters: give pick_parameters or drop_parameters'),
    (OrderKind.GO, Work(parameters=(('lane', 3),)), 'a go takes no parameters: leave it out'),
    (OrderKind.INSPECT, Work('scan'), 'an inspect takes no action: leave it out'),
    (OrderKind.SEQUENCE, Work('scan'), 'a sequence takes no action: leave it out'),
    (OrderKind.ACT, Work('scan', parameters=(('code', 'x' * 300),)),
     "parameter 'code' has 300 characters; at most 256 are allowed")])
def test_parameters_where_nothing_is_done_with_them_are_refused(kind, work, words):
    assert why_refused(an_order(kind, **{**FULL[kind], 'work': work}), SITE) == words


def test_an_order_may_not_ask_for_more_tools_and_actions_than_a_message_holds():
    order = an_order(OrderKind.ACT, drop='shelf_1', work=Work('scan'),
                     tools=tuple(f't{number}' for number in range(16)))
    assert 'more than 16 tools and actions' in why_refused(order, SITE)
    assert why_refused(replace(order, tools=('scan', *order.tools[1:])), SITE) == ''


def test_the_refusal_names_the_kind_that_was_meant():
    assert why_refused(an_order(OrderKind.GO, drop='shelf_1', pick='shelf_0'), SITE) == (
        'a go takes no pick: leave it out, or order a move')
    assert why_refused(an_order(OrderKind.PARK, drop='park_0', places=('shelf_0',)), SITE) == (
        'a park takes no places: leave them out, or order an inspect')


def test_a_place_without_a_name_is_refused_as_such():
    assert why_refused(an_order(OrderKind.INSPECT, places=('shelf_0', '')), SITE) == (
        'a place has no name')


def test_every_place_that_is_wrong_is_named_and_not_only_the_first():
    assert why_refused(an_order(OrderKind.MOVE, pick='Shelf_0', drop='shelf_01'), SITE) == (
        "unknown place 'Shelf_0': did you mean 'shelf_0'?; also unknown place 'shelf_01': did you "
        "mean 'shelf_1'?")
    legs = (Leg(OrderKind.MOVE, 'nowhere', 'elsewhere'),)
    assert why_refused(an_order(OrderKind.SEQUENCE, legs=legs), SITE) == (
        "leg 0: unknown place 'nowhere'; also leg 0: unknown place 'elsewhere'")
    many = an_order(OrderKind.INSPECT, places=('nowhere',) * 1000)
    assert why_refused(many, SITE).count('nowhere') == 3


def test_a_name_in_another_unicode_form_is_the_same_place():
    site = load_site({'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                      'places': {'\u00dcbergabe': ['station', 'b']}})
    typed = 'U\u0308bergabe'
    assert why_refused(an_order(OrderKind.GO, drop=typed), site) == ''
    legs = (Leg(OrderKind.GO, drop=typed),)
    assert why_refused(an_order(OrderKind.SEQUENCE, legs=legs), site) == ''
    assert content_digest(an_order(OrderKind.GO, drop=typed)) == content_digest(
        an_order(OrderKind.GO, drop='\u00dcbergabe'))


@pytest.mark.parametrize('order, wrong', [
    (an_order(OrderKind.MOVE, pick='x', drop='y', alternates=('shelf_0', 'z')),
     ['pick', 'drop', 'alternates/1']),
    (an_order(OrderKind.INSPECT, places=('shelf_0', 'x')), ['places/1']),
    (an_order(OrderKind.GO, drop='shelf_1', pick='shelf_0'), ['']),
    (an_order(OrderKind.SEQUENCE, legs=(Leg(OrderKind.GO, drop='shelf_1'), Leg(OrderKind.GO))),
     ['legs/1']),
    (an_order(OrderKind.SEQUENCE, legs=(Leg(OrderKind.PARK, drop='shelf_1'),)), ['legs/0/drop'])])
def test_programs_are_told_which_members_are_wrong(order, wrong):
    assert [fault.where for fault in faults_of(intake.why_refused(order, SITE))] == wrong
