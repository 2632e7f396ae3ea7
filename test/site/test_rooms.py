# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Derived directions may be left where nobody comes, but not in rooms."""

from hypothesis import given, settings, strategies as st
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.two_way_areas import against_outside_rooms


def ladder(rungs, length):
    """Return two long streets, and so many cross streets of a length between them."""
    nodes, edges = {}, []
    for x in range(rungs):
        for y in range(length + 1):
            nodes[f'{x},{y}'] = [2.0 * x, 2.0 * y]
            edges += [[f'{x},{y - 1}', f'{x},{y}']] if y else []
        edges += [[f'{x - 1},{y}', f'{x},{y}'] for y in (0, length) if x]
    return load_site({'nodes': nodes, 'edges': edges})


@given(st.integers(3, 6), st.integers(3, 5))
@settings(max_examples=20, deadline=None)
def test_in_a_hall_of_aisles_each_direction_may_be_left(rungs, length):
    site = ladder(rungs, length)
    assert against_outside_rooms(site) == set(site.against) != set()


def test_rooms_behind_a_door_keep_their_directions():
    nodes = {f'{x},{y}': [2.0 * x, 2.0 * y] for x in range(3) for y in range(3)}
    edges = [[f'{x},{y}', f'{x + 1},{y}'] for x in range(2) for y in range(3)]
    edges += [[f'{x},{y}', f'{x},{y + 1}'] for x in range(3) for y in range(2)]
    site = load_site({'nodes': {**nodes, 'door': [6.0, 2.0], 'far': [8.0, 2.0]},
                      'edges': [*edges, ['2,1', 'door'], ['door', 'far']]})
    assert site.against and not against_outside_rooms(site)


def test_streets_that_a_person_drew_one_way_are_never_left():
    site = load_site({'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [3, 3]},
                      'edges': [['a', 'b', 'oneway'], ['b', 'c', 'oneway'],
                                ['c', 'a', 'oneway']]})
    assert not against_outside_rooms(site)
