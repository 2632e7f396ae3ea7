# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Areas, aisles, and all between two places: what their names mean on a site."""

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.named_areas import (
    aisles_of, closed_parts, part_named, part_names, ways_in)

HALL = load_site({'warehouse': {'columns': 8, 'blocks': 2, 'block_cells': 5}})


def named(site, name):
    """Return the names of the nodes in a part."""
    return {site.node_names[node] for node in part_named(name, site).nodes}


def comb(names, **more):
    """Return two racks of shelves, pockets beside two rows that both end at two cross streets."""
    nodes, edges, places = {}, [], {}
    for row, shelves in enumerate(names):
        y = 8.0 * row
        for x in range(len(shelves) + 2):
            nodes[f's{row}_{x}'] = [2.0 * x, y]
        edges += [[f's{row}_{x}', f's{row}_{x + 1}'] for x in range(len(shelves) + 1)]
        for x, shelf in enumerate(shelves, 1):
            nodes[f'p{row}_{x}'] = [2.0 * x, y + 2.0]
            edges.append([f's{row}_{x}', f'p{row}_{x}'])
            places[shelf] = ['storage', f'p{row}_{x}']
    for row in range(len(names) - 1):
        edges += [[f's{row}_{x}', f's{row + 1}_{x}'] for x in (0, len(names[0]) + 1)]
    last = len(names[0]) + 1
    for side, x, at in (('w', -2.0, 0), ('e', 2.0 * last + 2.0, last)):
        nodes.update({f'{side}0': [x, 0.0], f'{side}1': [x, 8.0]})
        edges += [[f'{side}0', f's0_{at}'], [f'{side}1', f's1_{at}'], [f'{side}0', f'{side}1']]
    return load_site({'nodes': nodes, 'edges': edges, 'places': places, **more})


def test_an_aisle_is_called_by_the_numbers_that_its_places_share():
    assert [aisle.name for aisle in aisles_of(HALL)][:4] == [
        'aisle_01_1', 'aisle_01_2', 'aisle_02_1', 'aisle_02_2']
    places = {place.name for place in HALL.places.values()
              if place.node in part_named('aisle_03_2', HALL).nodes}
    assert places == {f'storage_03_2_{number:02d}' for number in range(1, 5)}


def test_the_front_of_the_name_means_all_aisles_that_begin_so_and_no_half_a_number():
    both = part_named('aisle_03_1', HALL).nodes | part_named('aisle_03_2', HALL).nodes
    assert part_named('aisle_03', HALL).nodes == both
    assert {'aisle_03', 'aisle_03_2'} <= set(part_names(HALL))
    assert part_named('aisle_0', HALL) is None and part_named('aisle', HALL) is None


def test_each_storage_place_of_the_demo_is_in_one_aisle_and_no_crossing_is_in_any():
    aisles = aisles_of(HALL)
    nodes = [node for aisle in aisles for node in aisle.nodes]
    assert len(nodes) == len(set(nodes))
    assert {HALL.places[name].node for name in HALL.storage} <= set(nodes)
    assert not any(HALL.is_junction(node) for node in nodes)


def test_places_that_are_only_counted_have_aisles_that_are_counted_with_the_shelves_beside():
    site = comb([['shelf_9', 'shelf_10'], ['shelf_2', 'shelf_3']])
    assert [aisle.name for aisle in aisles_of(site)] == ['aisle_01', 'aisle_02']
    assert named(site, 'aisle_01') == {'s1_1', 's1_2', 'p1_1', 'p1_2'}, 'that of shelf_2'


def test_letters_tell_aisles_apart_and_the_word_for_shelves_does_not():
    site = comb([['Regal A-07-1', 'Regal A-07-2'], ['Regal B-07-1', 'Regal B-07-2']])
    assert [aisle.name for aisle in aisles_of(site)] == ['aisle_A_07', 'aisle_B_07']


def test_people_name_parts_of_their_own_and_their_word_counts():
    site = comb([['shelf_1', 'shelf_2'], ['shelf_3', 'shelf_4']],
                areas={'Gasse 7': {'nodes': ['s0_1', 's0_2']}, 'aisle_02': {'nodes': ['w0']}})
    assert named(site, 'Gasse 7') == {'s0_1', 's0_2'} and named(site, 'aisle_02') == {'w0'}
    assert site.areas[0].robots_max == 0 and not site.is_in_area(site.node_named('s0_1'))


def test_all_between_two_places_is_the_shortest_way_with_both_ends_and_what_hangs_on_it():
    site = comb([['shelf - 1', 'shelf_2', 'shelf_3'], ['shelf_4', 'shelf_5', 'shelf_6']])
    found = named(site, 'shelf - 1 - shelf_3')
    assert found == {'p0_1', 's0_1', 's0_2', 'p0_2', 's0_3', 'p0_3'}
    assert named(site, 'shelf_3 - shelf - 1') == found
    assert named(site, 's0_1 - s0_1') == {'s0_1'}
    assert part_named('shelf_2 - shelf_9', site) is None


def test_against_a_one_way_street_it_is_the_same_street():
    one, two = 'storage_03_1_01', 'storage_03_1_04'
    assert named(HALL, f'{one} - {two}') == named(HALL, f'{two} - {one}') == named(
        HALL, 'aisle_03_1')


def test_a_site_without_crossings_has_no_aisles():
    ring = {f'n{x}{y}': [3 * x, 3 * y] for x in (0, 1) for y in (0, 1)}
    assert aisles_of(load_site({
        'nodes': ring, 'edges': [['n00', 'n01'], ['n01', 'n11'], ['n11', 'n10'], ['n10', 'n00']],
        'places': {'a': ['storage', 'n00'], 'b': ['storage', 'n11']}})) == ()


@settings(max_examples=60, deadline=None)
@given(st.data())
def test_open_undoes_close_and_nothing_else(data):
    """Whatever parts are closed already, and whatever streets are blocked inside."""
    def keeper_with(*parts):
        keeper = Keeper()
        keeper.lay_site(HALL.hash, HALL.node_count)
        keeper.shut(inner_nodes, inner)
        for part in parts:
            assert keeper.shut((), ways_in(HALL, part.nodes)) == ''
        return keeper
    aisles = st.sampled_from(aisles_of(HALL))
    part, other = data.draw(aisles), data.draw(aisles)
    inside = sorted(part.nodes)
    inner_nodes = data.draw(st.lists(st.sampled_from(inside), unique=True))
    inner = [(a, b) for a in inside for b in HALL.successors[a]]
    keeper = keeper_with(part, other)
    assert {part, other} <= set(closed_parts(HALL, keeper.shut_edges))
    keeper.reopen((), ways_in(HALL, part.nodes))
    expected = keeper_with(*({other} - {part}))
    assert keeper.to_plain() == expected.to_plain()


@pytest.mark.parametrize('name', ['aisle_03_1', 'aisle_03', 'storage_02_1_02 - storage_05_2_01'])
def test_no_way_leads_into_a_closed_part_and_every_way_out_stays(name):
    part = part_named(name, HALL)
    shut = set(ways_in(HALL, part.nodes))
    for a in range(HALL.real_count):
        for b in HALL.successors[a]:
            assert ((a, b) in shut) == (a not in part.nodes and b in part.nodes)


def test_an_area_without_entry_lanes_is_not_closed_by_a_blocked_lane_in_it():
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'areas': {'all': {'nodes': ['a', 'b', 'c']}, 'end': {'nodes': ['c']}}})
    assert [part.name for part in closed_parts(site, [(1, 2)])] == ['end']
