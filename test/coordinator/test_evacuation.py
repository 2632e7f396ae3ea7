# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which refuge a robot is sent to."""

from robot_swarm_orch.coordinator.assignment.evacuation import Floor, way_to_refuge
from robot_swarm_orch.site import load_site

# A corridor c0 to c6 with a bay north of each node but the first; c2 to c4 are an escape route.
NODES = {**{f'c{x}': [3.0 * x, 0.0] for x in range(7)},
         **{f'b{x}': [3.0 * x, 3.0] for x in range(1, 7)}}
EDGES = [[f'c{x}', f'c{x + 1}'] for x in range(6)] + [[f'c{x}', f'b{x}'] for x in range(1, 7)]


def a_floor(places=('b1', 'b6'), closed=(), taken=(), passed=(), shut=(), is_urgent=False, **more):
    """Return (function from a node's name to the way out, by names)."""
    site = load_site({'name': 'hall', 'nodes': NODES, 'edges': EDGES, **more, 'places': {
        f'bay_{name}': ['parking', name] for name in places},
        'escape': {'keep_clear': ['c2', 'c3', 'c4']}})
    number = {name: node for node, name in enumerate(site.node_names)}

    def nodes(names):
        return frozenset(number[name] for name in names)
    floor = Floor(site, nodes(closed), frozenset((number[a], number[b]) for a, b in shut),
                  nodes(taken), nodes(passed), is_urgent)

    def way(start):
        found = way_to_refuge(floor, number[start])
        return found and [site.node_names[node] for node in found]
    return way


def test_a_robot_goes_to_the_nearest_refuge_by_the_streets():
    assert a_floor()('c2') == ['c2', 'c1', 'b1']
    assert a_floor()('c4') == ['c4', 'c5', 'c6', 'b6']


def test_the_refuge_is_chosen_by_time_and_not_by_distance():
    slow = [[*edge, 'both', 0.1] if edge == ['c1', 'b1'] else edge for edge in EDGES]
    assert a_floor(edges=slow)('c2')[-1] == 'b6'


def test_who_is_in_a_refuge_stays_there():
    assert a_floor()('b1') == ['b1']


def test_a_refuge_of_another_robot_is_taken():
    assert a_floor(taken=['b1'])('c2')[-1] == 'b6'


def test_nobody_stands_where_others_have_to_pass_if_there_is_another_place():
    assert a_floor(passed=['b1'])('c2')[-1] == 'b6'
    assert a_floor(passed=['b1', 'b6'])('c2')[-1] == 'c1'
    assert a_floor(passed=NODES)('c2')[-1] == 'b1'


def test_who_looks_for_a_refuge_for_long_stands_wherever_it_may():
    assert a_floor(['b6'], is_urgent=True)('c5') == ['c5']


def test_ways_that_are_closed_are_not_taken():
    assert a_floor(closed=['c1'])('c2')[-1] == 'b6'
    assert a_floor(shut=[('c2', 'c1')])('c2')[-1] == 'b6'


def test_nobody_passes_a_doorway_to_a_refuge_since_fire_doors_shut():
    assert a_floor(devices={'gate': {'nodes': ['c1']}})('c2')[-1] == 'b6'
    assert a_floor(['b1'], devices={'gate': {'nodes': ['c1']}})('c2') == ['c2', 'b2']


def test_who_is_in_no_escape_route_enters_none_for_a_refuge():
    assert a_floor(['b6'])('c1') == ['c1']
    assert a_floor(['b6'], taken=['c1', 'b1', 'c0'])('c1')[-1] == 'b6'


def test_without_a_refuge_left_a_robot_leaves_the_escape_route_all_the_same():
    assert a_floor(taken=['b1', 'b6'])('c3')[-1] in ('b2', 'b3', 'b4')


def test_there_is_no_way_out_of_where_everything_is_closed():
    assert a_floor(closed=['c2', 'c4', 'b3'])('c3') is None
