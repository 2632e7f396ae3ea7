# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The mechanism of typed reasons, on a small table."""

import pickle

import pytest
from robot_swarm_orch.domain.reasons import Code, ERROR, INFO, ReasonTable, WARNING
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
