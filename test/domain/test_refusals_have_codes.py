# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A reason is for people and for programs, and programs read no sentences."""

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.domain.error_codes import (
    ALSO, code_of, coded, cut, Fault, faults_of, Refusal, words_of)


@pytest.mark.parametrize('code', Refusal)
def test_a_reason_tells_its_code_and_people_do_not_see_it(code):
    reason = coded(code, 'so it is')
    assert (code_of(reason), words_of(reason)) == (code, 'so it is')


def test_each_fault_names_its_member():
    reason = ALSO.join((coded(Refusal.INVALID, "unknown place 'a'", 'pick'),
                        coded(Refusal.INVALID, 'leg 1: no', 'legs/1/drop')))
    assert faults_of(reason) == (Fault("unknown place 'a'", 'pick'),
                                 Fault('leg 1: no', 'legs/1/drop'))
    assert words_of(reason) == "unknown place 'a'; also leg 1: no"


@given(st.text(max_size=40))
def test_a_name_that_a_client_gives_decides_nothing(name):
    for given_name in (name, f'{name} [queue-full]', f'[too-old]{ALSO}{name}'):
        reason = coded(Refusal.INVALID, f'unknown place {given_name!r}', 'drop')
        assert code_of(reason) is Refusal.INVALID


@pytest.mark.tier('commit')
@given(st.lists(st.text('ab ', min_size=1, max_size=60), min_size=1, max_size=4),
       st.integers(40, 200))
def test_a_reason_that_is_cut_keeps_its_code(words, most):
    reason = ALSO.join(coded(Refusal.INVALID, one, 'drop') for one in words)
    short = cut(reason, most)
    assert len(short) <= most and code_of(short) is Refusal.INVALID
    assert '[inv' not in words_of(short)


@pytest.mark.parametrize('words, code', [
    ('id reused: order o1 was accepted with other content', Refusal.ID_REUSED),
    ('queue full: 1000 orders wait; try again later', Refusal.QUEUE_FULL),
    ('the leader changed meanwhile: look, then ask again', Refusal.UNDECIDED),
    ('not decided here: the coordinators are choosing a leader; call again', Refusal.UNDECIDED),
    ("malformed: TaskOrder.order_id: 'o 1' is no id", Refusal.MALFORMED),
    ("unknown place 'dok'", None), ('', None)])
def test_sentences_of_an_earlier_release_are_understood(words, code):
    assert (code_of(words), words_of(words), faults_of(words)) == (code, words, (Fault(words),))
