# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters and actions of orders keep their values and types, and cost nothing who has none."""

from hashlib import blake2b
from math import inf, nan

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.coordinator.state.order_forms import order_placed, record_of
from robot_swarm_orch.domain.action_parameters import (
    faults_of, pairs_text, read_pair, read_pairs, text_of, value_of, Work)
from robot_swarm_orch.domain.orders import content_digest, Leg, Order, OrderKind
from robot_swarm_orch.util.codec import pack, unpack

NUMBERS = st.one_of(st.booleans(), st.integers(-2 ** 63, 2 ** 63 - 1),
                    st.floats(allow_nan=False, allow_infinity=False))
VALUES = st.one_of(NUMBERS, st.text(max_size=20))
NAMES = st.from_regex(r'[A-Za-z_][A-Za-z0-9_.-]{0,9}', fullmatch=True)


@given(VALUES)
def test_a_value_in_writing_is_read_as_the_same_value_of_the_same_type(value):
    read = value_of(text_of(value))
    assert (type(read), read) == (type(value), value)


@pytest.mark.tier('commit')
@given(st.dictionaries(NAMES, st.one_of(NUMBERS, st.text(
    st.characters(blacklist_categories=('Cs', 'Cc')), max_size=20)), max_size=5))
def test_parameters_in_one_cell_are_read_as_they_were_written(parameters):
    pairs = tuple(parameters.items())
    read = read_pairs(pairs_text(pairs))
    assert read == pairs and [type(value) for _, value in read] == [
        type(value) for _, value in pairs]


@pytest.mark.tier('commit')
@given(st.dictionaries(NAMES, VALUES, max_size=5))
def test_parameters_come_out_of_the_log_as_they_went_in_whatever_their_order(parameters):
    pairs = tuple(parameters.items())
    work = Work('scan', parameters=pairs)
    placed = order_placed(Order('o', 't', OrderKind.ACT, '', 'a', work=work))
    read = unpack(pack(placed)).work
    assert read == work == Work('scan', parameters=pairs[::-1])
    assert [type(value) for _, value in read.parameters] == [
        type(parameters[name]) for name, _ in read.parameters]


@pytest.mark.parametrize('order, digest, in_the_log', [
    (Order('o1', 't1', OrderKind.MOVE, 'a', 'b'), 393720478368801735, '2f9cb0032fc1c30c'),
    (Order('o2', 't2', OrderKind.SEQUENCE, '', '', group='W1', legs=(
        Leg(OrderKind.MOVE, 'a', 'b', ('c',), (), 'box'), Leg(OrderKind.GO, drop='a'))),
     7259864782165684994, 'df73628a659edc12'),
    (Order('o3', 't3', OrderKind.INSPECT, '', '', places=('a',), repeat='mon-fri 06:00 UTC'),
     1898008168065092862, 'ec9c924d585ab9fb')])
def test_an_order_without_parameters_is_written_as_before_there_were_any(
        order, digest, in_the_log):
    """Releases that know none read it, and a repetition of an earlier order is the same order."""
    placed = order_placed(order)
    assert content_digest(order) == digest
    assert blake2b(pack(placed) + pack(record_of(placed, 7)),
                   digest_size=8).hexdigest() == in_the_log


def test_orders_that_differ_in_a_parameter_alone_are_two_orders():
    def digest(lane, of_leg=False):
        work = Work(drop_parameters=(('lane', lane),))
        return content_digest(Order('o', 't', OrderKind.SEQUENCE, '', '', legs=(
            Leg(OrderKind.MOVE, 'a', 'b', work=work if of_leg else Work()),),
            work=Work() if of_leg else work))
    assert len({digest(3), digest(4), digest(3, True), digest('3'), digest(True)}) == 5


@pytest.mark.parametrize('work, words', [
    (Work('wash floor'), "action 'wash floor' must be 1 to 64"),
    (Work('a' * 65), 'must be 1 to 64'),
    (Work(parameters=tuple((f'p{number}', 1) for number in range(17))),
     'it has 17 parameters; at most 16 are allowed'),
    (Work(parameters=(('lane', 1), ('lane', 2))), "parameter 'lane' is given twice"),
    (Work(pick_parameters=(('code', 'x' * 257),)), 'has 257 characters; at most 256 are allowed'),
    (Work(drop_parameters=(('code', 'a\nb'),)), 'without control characters'),
    (Work(parameters=(('far', inf),)), 'must be a finite number'),
    (Work(parameters=(('far', nan),)), 'must be a finite number'),
    (Work(parameters=(('far', 1 << 63),)), 'must fit 64 bits'),
    (Work(parameters=(('far', None),)), 'must be a string, a number, true or false')])
def test_what_no_robot_could_be_told_is_named(work, words):
    (told, where), = faults_of(work)
    assert words in told and (where == 'action' or getattr(work, where))


def test_a_parameter_is_written_with_its_name():
    assert read_pair('height_m=1.2') == ('height_m', 1.2)
    assert read_pair('code="3"') == ('code', '3')
    for text in ('lane', '=3', 'my lane=3', 'far=1e999'):
        with pytest.raises(ValueError):
            read_pair(text)
