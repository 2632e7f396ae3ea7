# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The mechanism of typed reasons, on a small table."""

import pickle

import pytest
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import Code, ERROR, INFO, Need, ReasonTable, WARNING
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble, SafetyDetail, StallCause
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.util.codec import pack


class Table(ReasonTable):
    LATE = Code(INFO, '{why}; {late_s:.1f} s late', why=())
    DRAINED = Code(WARNING, '{count:d} are drained', '{count:d} are out of service',
                   'run {swarm} undrain', 'put them into service', one='1 is drained',
                   operator_one='1 is out of service', earlier=['{count:d} take no orders'])
    TOOLS = Code(ERROR, '{robot} lacks ({tools})')
    NOBODY = Code(WARNING, 'nobody: {bars:, }', bars=(DRAINED, TOOLS))


NESTED = Table.LATE(late_s=1.5, why=Table.NOBODY(bars=[
    Table.DRAINED(count=1), Table.TOOLS(robot='r1', tools='fork, hook'), Table.DRAINED(count=2)]))


def test_a_reason_has_a_sentence_and_a_remedy_for_each_reader():
    assert NESTED == 'nobody: 1 is drained, r1 lacks (fork, hook), 2 are drained; 1.5 s late'
    assert NESTED.operator_text == (
        'nobody: 1 is out of service, r1 lacks (fork, hook), 2 are out of service; 1.5 s late')
    assert NESTED.remedy(swarm='./swarm') == 'run ./swarm undrain'
    assert NESTED.remedy(True) == 'put them into service'
    assert NESTED.part(Table.TOOLS).args == {'robot': 'r1', 'tools': 'fork, hook'}


def test_a_reason_is_stored_as_its_sentence_and_read_back_whole():
    text = pickle.loads(pickle.dumps(NESTED))
    assert type(text) is str and pack([NESTED]) == pack([text])
    assert ([(part.code, part.args) for part in Table.read(text).parts()]
            == [(part.code, part.args) for part in NESTED.parts()])


@pytest.mark.parametrize('text, code', [
    ('', 'none'), ('3 take no orders', 'drained'), ('nobody: knows', 'nobody'), ('{x}', 'other')])
def test_any_text_can_be_read_and_stays_as_it_is(text, code):
    assert (Table.read(text).code.name, Table.read(text)) == (code, text)


@pytest.mark.parametrize('table', [OrderReason, SafetyDetail, StallCause, DeviceTrouble, Why])
def test_every_reason_of_an_order_or_robot_says_whether_it_needs_a_person(table):
    assert [code for code in table.codes() if not isinstance(code, Need)] == [], (
        'write Need(PERSON, ...), Need(NOBODY, ...) or Need(AS_CAUSE, ...) instead of Code(...)')
    with pytest.raises(TypeError, match='PERSON, NOBODY or AS_CAUSE'):
        Need(OrderReason.BURIED.severity, 'is stuck', 'is stuck')


@pytest.mark.parametrize(('text', 'needing'), [
    ('waits for a place: L2 is behind A, which no order can remove now', 'buried'),
    ('waits for a place: L2 is behind A; order o1 goes first', None),
    ('no robot can take it: 1 is drained, 2 are offline', 'no_robot'),
    ('no robot can take it: 1 is drained, 2 are busy with orders', None),
    ('r1 failed 3 times to reach a; no robot can take it: 1 is busy with an order', None)])
def test_a_reason_needs_a_person_if_its_cause_does_or_every_robot_does(text, needing):
    part = OrderReason.read(text).needing_person()
    assert (part and part.code.name) == needing
