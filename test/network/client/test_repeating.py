# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A word is said again until it is answered, and less and less often."""

import random

from hypothesis import given, strategies as st
from robot_swarm_orch.network.client.retries import pause_s, Unanswered


@given(st.integers(0, 2000), st.integers())
def test_waits_grow_to_a_bound_and_are_spread(attempt, seed):
    wait_s = pause_s(attempt, 0.25, 2.0, random.Random(seed))
    assert 0.125 <= wait_s <= 2.0


def test_waits_of_two_gateways_differ_and_grow():
    waits = []
    for seed in (1, 2):
        rng = random.Random(seed)
        waits.append([pause_s(attempt, 0.25, 2.0, rng) for attempt in range(60)])
    assert waits[0] != waits[1]
    assert all(sum(one[10:]) / 50 > 2 * sum(one[:2]) / 2 for one in waits)


def said(words, until_s, step_s=0.25):
    """Return when each word was said: (time [s], word)."""
    times = [number * step_s for number in range(int(until_s / step_s) + 1)]
    return [(now_s, word) for now_s in times for word in words.due(now_s)]


def test_what_nobody_answers_is_said_after_pauses_that_double_up_to_a_bound():
    words = Unanswered(0.5, 2.0)
    words.add('o1', 'order 1', 0.0)
    assert [now_s for now_s, _ in said(words, 8.0)] == [0.0, 0.5, 1.5, 3.5, 5.5, 7.5]


def test_what_is_answered_is_said_no_more_and_others_go_on():
    words = Unanswered(1.0)
    words.add('o1', 'order 1')
    words.add('o2', 'order 2')
    assert words.due(0.0) == ['order 1', 'order 2']
    words.answered('o1')
    words.answered('never asked')
    assert len(words) == 1
    assert words.due(0.5) == [] and words.due(1.0) == ['order 2']
