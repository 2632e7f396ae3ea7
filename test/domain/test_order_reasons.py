# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of reasons for orders and rejections. This is the one test that pins their sentences.

The log stores the names of rows and of their arguments. Messages carry the sentences, and clients
of earlier releases know a reason by its sentence.
"""

from pathlib import Path

import pytest
from reason_checks import sample
from robot_swarm_orch.domain import orders
from robot_swarm_orch.domain.order_reasons import Bar, Clause, OrderReason


def test_the_sentences_stay_as_they_are():
    pinned = Path(__file__).with_name('order_reasons.tsv').read_text().splitlines()
    assert {code.name: [code.text, code.one][:1 + (code.one != code.text)]
            for code in (*OrderReason.codes(), *Clause.codes())} == {
        name: [text.strip('"') for text in texts]
        for name, *texts in (line.split('\t') for line in pinned)}


@pytest.mark.parametrize('code', OrderReason.codes(), ids=repr)
def test_a_sentence_is_read_as_the_reason_that_it_came_from(code):
    for made in (sample(code), sample(code, count=1)):
        if code is OrderReason.SEVERAL:
            made = sample(code, first=sample(OrderReason.INVALID))
        found = OrderReason.read(str(made))
        assert [part.code for part in found.parts()] == [part.code for part in made.parts()]
        assert found.operator_text == made.operator_text
        assert found.arguments.items() <= made.arguments.items()


@pytest.mark.parametrize('outer', [code for code in OrderReason.codes()
                                   if code.nested.get('why') == ()], ids=repr)
def test_a_reason_keeps_its_code_whatever_is_wrong_with_the_place(outer):
    for code in OrderReason.codes():
        if code.name.startswith(('place_', 'charger_', 'conveyor_')):
            found = OrderReason.read(str(sample(outer, why=sample(code))))
            assert (found.code, found.args['why'].code) == (outer, code)


@pytest.mark.parametrize('code', OrderReason.codes(), ids=repr)
def test_an_operator_is_not_sent_to_a_command_line(code):
    reason = sample(code)
    assert '`' not in reason.operator_text + reason.remedy(True)


def test_the_released_parts_of_sentences_are_still_in_the_table():
    sentences = '|'.join(code.text + code.one for code in (*OrderReason.codes(), *Clause.codes()))
    for part in (orders.BY_PEOPLE, orders.BEHIND, orders.HOLDS, orders.NO_ROBOT, orders.CAN_TAKE,
                 orders.BEHIND_OTHERS, *orders.AT_WORK, *orders.CHARGING, orders.COMES_AFTER,
                 orders.NOT_YET):
        assert part in sentences


def test_no_prompt_hides_that_an_order_waits_for_a_person():
    for code in OrderReason.codes():
        prompt = Clause.PROMPT(text=sample(code))
        found = OrderReason.read(str(sample(OrderReason.WAITS_FOR_CONFIRMATION, prompt=prompt)))
        assert (found.code, found.args['wait']) == (OrderReason.WAITS_FOR_CONFIRMATION, 3)


def test_a_part_that_went_through_the_log_gets_its_code_back():
    made = OrderReason.LOAD_PUT_BACK(why=str(OrderReason.CANCELLED()), place='s0')
    assert OrderReason.read(made).part(OrderReason.CANCELLED)


def test_an_operator_reads_nested_reasons_in_their_own_words():
    text = 'r3 fell silent; no robot can take it: 1 is drained, 2 lack the tools (fork, hook)'
    reason = OrderReason.read(text)
    assert [bar.code for bar in reason.args['bars']] == [Bar.DRAINED, Bar.LACKS_TOOLS]
    assert reason.operator_text == text.replace('drained', 'out of service')
    assert OrderReason.read("no 'a' [invalid pick]; also no 'b' [invalid]").operator_text == (
        "no 'a'; also no 'b'")


@pytest.mark.parametrize('part', ['; also ', 'waits for a place: ', ' [invalid]; also ', ', 1 '])
def test_a_repetitive_text_from_a_client_is_read_without_an_error(part):
    for count in (30, 600 // len(part), 10_000):
        assert OrderReason.read(part * count).operator_text is not None
