# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A checkpoint reads all attributes of an object, and leaves the object as it is."""

from gc import get_referents

from robot_swarm_orch.operations.recorder.attributes import attributes_of


class Part:
    """Has a default, which an object may hide."""

    limit = None

    def __init__(self):
        self.speed, self.goal = 1.5, None


def test_reading_attributes_gives_the_object_no_dictionary():
    part = Part()
    before = get_referents(part)
    assert attributes_of(part) == {'speed': 1.5, 'goal': None}
    assert get_referents(part) == before


def test_attributes_that_the_constructor_does_not_set_are_found():
    plain, added, swapped = Part(), Part(), Part()
    added.limit = swapped.other = None
    del swapped.goal
    for part in (plain, added, swapped) * 2:
        assert attributes_of(part) == vars(part)
