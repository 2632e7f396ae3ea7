# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The dictionary of limited size."""

from copy import deepcopy
import pickle

from robot_swarm_orch.util.bounded_dict import BoundedDict


def test_it_forgets_its_first_item_and_copies_keep_the_limit():
    original = BoundedDict(2)
    original.update(a=1, b=2)
    for items in (deepcopy(original), pickle.loads(pickle.dumps(original)), original):
        items['a'] = 3
        items['c'] = 4
        assert list(items.items()) == [('b', 2), ('c', 4)]
