# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Late listeners are not taken in by the latched words of coordinators that led once."""

from itertools import permutations

import pytest
from robot_swarm_orch.network.client.current_leader import CurrentLeader
from robot_swarm_orch.types import FleetView, Lease


def view(leader, term, index=100, group_id=7):
    """Return what a leader said of the fleet."""
    return FleetView(term, leader, index, 1, ('c1', 'c2', 'c3'), (), (), (), 0, 0, 0,
                     group_id=group_id)


def lease(leader, term, group_id=7):
    """Return the word of a leader that leads now."""
    return Lease(term, leader, 1, 1.0, (), group_id=group_id)


@pytest.mark.parametrize('words', list(permutations((
    view('c1', 3, 900), view('c2', 5, 40), lease('c2', 5), view('c3', 4, 60)))))
def test_the_view_of_whoever_leads_counts_in_whatever_order_words_come(words):
    reign = CurrentLeader()
    for word in words:
        (reign.hear_lease if isinstance(word, Lease) else reign.hear_view)(word)
    assert reign.view == view('c2', 5, 40)


def test_while_nobody_leads_no_latched_word_counts():
    reign = CurrentLeader()
    reign.hear_view(view('c1', 3))
    assert reign.view is None


def test_the_last_view_stands_until_the_next_leader_has_spoken():
    reign = CurrentLeader()
    reign.hear_lease(lease('c1', 3))
    reign.hear_view(view('c1', 3))
    reign.hear_lease(lease('c2', 4))
    assert reign.view == view('c1', 3)
    reign.hear_view(view('c1', 3, 101))
    reign.hear_view(view('c2', 4, 90))
    assert reign.view == view('c2', 4, 90)


def test_a_new_group_counts_though_its_terms_begin_anew():
    reign = CurrentLeader()
    reign.hear_lease(lease('c1', 40))
    reign.hear_view(view('c1', 40))
    reign.hear_lease(lease('c1', 1, group_id=8))
    reign.hear_view(view('c1', 1, 5, group_id=8))
    assert reign.view.term == 1
