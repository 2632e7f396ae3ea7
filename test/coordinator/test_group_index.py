# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The arrays of a place group agree with the ledger, and with a plain sort."""

from random import Random

import numpy as np
from robot_swarm_orch.coordinator.assignment.group_index import GroupIndex
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.site import load_site


def test_a_group_index_follows_few_and_many_changes_and_sorts_ties_by_the_file():
    site, rng = load_site({'warehouse': {}}), Random(1)
    index, ledger = GroupIndex(site, site.storage), Ledger(True, frozenset(site.storage))
    for changes in (0, 3, 2000, 40, 0):
        for slot in rng.choices(site.storage, k=changes):
            ledger.clear(slot, 0) if slot in ledger.stock else ledger.fill(slot)
        index.follow(ledger)
        times_s = {slot: rng.choice((1.0, 2.0, 3.0, np.inf)) for slot in sorted(ledger.stock)}
        assert list(index.by_time(index.is_full, np.array([*times_s.values()]))) == sorted(
            times_s, key=times_s.get)
    ledger.set_slots(frozenset())
    index.follow(ledger)
    assert not index.is_full.any() and not index.is_slot.any()
