# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Polygons, docks, robot types and free zones change while the fleet runs."""

import json

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.loading import bits_of, packed
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

pytestmark = pytest.mark.tier('commit')

FORKLIFT = {'names': 'FL*', 'footprint': rectangle(1.4, 0.7)}
PLACES = {'S': ['station', 's'], 'T': ['station', 't'], 'P': ['parking', 'p'],
          'Q': ['parking', 'q']}
RING = {
    'name': 'ring', 'footprint_radius_m': 0.35, 'robots': {'forklift': FORKLIFT},
    'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [8, 4], 'e': [4, 4], 'f': [0, 4],
              's': [-3, 0], 't': [11, 0], 'p': [4, -3], 'q': [8, -3]},
    'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['e', 'f'], ['f', 'a'],
              ['a', 's'], ['c', 't'], ['b', 'p'], ['c', 'q']], 'places': PLACES}


def with_zone(pad_x=2.0):
    return {'free_zones': {'yard': {'polygon': [[-1, 5.2], [9, 5.2], [9, 11], [-1, 11]],
                                    'doors': ['e']}},
            'places': {**PLACES, 'pad': ['station', 'yard', pad_x, 8.0],
                       'bay': ['parking', 'yard', 7.0, 9.0]}}


DOCK = {'docking': {'T': {'distance_m': 0.5}}}
BACKWARDS = {'orientations': [{'along': ['e', 'f'], 'drive': 'backwards', 'back': 'closed'}]}
WIDER = {'robots': {'forklift': {**FORKLIFT, 'loaded_footprint': rectangle(1.8, 1.0)}}}
RESERVED = {'areas': {'bay': {'nodes': ['q'], 'only': 'forklift'}}}


def change(before, after, robots=()):
    now = first_drawing(load_site({**RING, **before}))
    return changes_between(now, next_drawing(now, packed(json.dumps({**RING, **after})), robots))


def replaced(*arguments):
    changes = change(*arguments)
    return {changes.old.node_names[node] for node in changes.gone}


@pytest.mark.parametrize('before, after, nodes', [
    ({}, WIDER, set()), ({'robots': {}}, {}, set()),
    ({}, DOCK, {'t'}), (DOCK, {}, {'t'}),
    (DOCK, {'docking': {'T': {'distance_m': 0.5, 'speed_mps': 0.1}}}, set()),
    ({}, RESERVED, {'q'}), (RESERVED, {}, set()),
    ({}, {'no_turn': [{'nodes': ['p']}]}, {'p'}), ({'no_turn': [{'nodes': ['p']}]}, {}, set()),
    ({}, {'empty_only': [{'along': ['b', 'p']}]}, {'p'}),
    ({}, with_zone(), set()), (with_zone(), with_zone(3.0), {'pad', 'bay'}),
    (with_zone(), {**with_zone(), 'areas': {'x': {'nodes': ['e'], 'only': 'forklift'}}},
     {'e', 'pad', 'bay'})])
def test_a_node_is_replaced_if_a_robot_could_not_go_on_standing_there(before, after, nodes):
    assert replaced(before, after) == nodes


def test_a_new_type_replaces_nodes_only_if_a_robot_of_the_fleet_gets_it():
    tugs = {'robots': {'forklift': FORKLIFT, 'tug': {'names': 'TUG*'}},
            'no_turn': [{'nodes': ['p'], 'only': 'tug'}]}
    assert replaced({}, tugs, ['FL1', 'r1']) == set()
    assert replaced({}, tugs, ['FL1', 'TUG1']) == {'p'}


def test_a_lane_with_another_body_yaw_is_left_first():
    changes = change({}, BACKWARDS)
    e, f = map(changes.new.node_named, 'ef')
    assert set(changes.closing) == {(e, f), (f, e)} and not changes.gone


@pytest.mark.parametrize('before, after', (
    ({}, {**BACKWARDS, 'robots': {'truck': FORKLIFT}}),
    ({'robots': {}}, {'robots': {}, 'empty_only': [{'along': ['e', 'f']}]})))
def test_so_is_one_of_a_renamed_type_and_one_that_no_longer_takes_loads(before, after):
    changes = change(before, after)
    assert {changes.new.node_names[a] + changes.new.node_names[b]
            for a, b in changes.closing} == {'ef', 'fe'}


def test_a_change_that_leaves_nowhere_to_wait_is_rejected():
    shifted = {name: [x + 0.1, y] for name, (x, y) in RING['nodes'].items()}
    with pytest.raises(SiteError, match='leaves no lane as it is'):
        change({}, {'nodes': shifted}, ['FL1'])


def test_robots_without_a_type_matter_only_if_the_fleet_has_any():
    assert replaced({}, RESERVED, ['FL1']) == set()
    assert replaced({}, RESERVED, ['FL1', 'r1']) == {'q'}


def test_a_round_site_of_an_earlier_release_with_a_no_turn_door_still_loads():
    load_site({**RING, **with_zone(), 'robots': {}, 'no_turn': [{'nodes': ['e']}],
               'orientations': [{'along': ['d', 'e', 'f'], 'drive': 'forwards'}]})


def test_the_preview_says_which_nodes_robots_must_leave():
    assert in_words(change({}, DOCK)) == [
        'nodes that robots must leave while their rules change: t', 'changed places: T to t',
        'changed docks: T']


@pytest.mark.parametrize('after', (WIDER, DOCK, BACKWARDS, with_zone(), {'robots': {}}))
def test_every_shape_reserves_at_least_what_each_drawing_asks_for(after):
    now = first_drawing(load_site(RING))
    coming = next_drawing(now, packed(json.dumps({**RING, **after})))
    for ways in Ways:
        site = site_of(coming, now, ways)
        for drawn in (site_of(now, now), site_of(coming, coming)):
            for a, b in ((a, b) for a in drawn.points for b in drawn.successors[a]):
                if site.joins(a, b):
                    assert set(drawn.lock_set(a, b)) <= set(site.lock_set(a, b))
                    assert all(site.release_m(a, b)[node] >= way_m
                               for node, way_m in drawn.release_m(a, b).items())


@pytest.mark.parametrize('before, after, is_known', (
    ({}, {'places': {**PLACES, 'U': ['storage', 'd']}}, True), (DOCK, DOCK, True),
    (with_zone(), with_zone(), True), ({}, DOCK, False), (with_zone(), with_zone(3.0), False),
    ({}, WIDER, False)))
def test_a_robot_of_an_earlier_release_takes_only_changes_that_it_can_follow(
        before, after, is_known):
    old, new = (load_site({**RING, 'robots': {}, **one}) for one in (before, after))
    now = first_drawing(old)
    coming = next_drawing(now, new.source)
    its_hash = bits_of(((old.hash, tuple(range(old.node_count))), (new.hash, coming.nodes)))
    assert (site_of(coming, now).hash == its_hash) == is_known


def run_through(before, after, robots, first, then):
    """Change a site during a first order, and give another one afterwards; return the fleet."""
    run = Run(load_scenario({
        'site': {**RING, **before}, 'robots': {name: {'at': at} for name, at in robots.items()},
        'duration_s': 200, 'step_s': 0.05,
        'events': [{'at_s': 4, 'change_site': {**RING, **after}}],
        'orders': [{'order_id': 'first', 'robot': 'FL1', **first},
                   {'order_id': 'then', 'robot': 'FL1', 'at_s': 35, **then}]}))
    result = run.finish()
    assert result.passed, result.summary()
    fleet = run.fleet
    assert fleet.replicas[fleet.leader()].state.versions.number == 1
    return fleet


GO, MOVE = {'kind': 'go', 'drop': 'S'}, {'kind': 'move', 'pick': 'T', 'drop': 'S'}


def test_a_forklift_takes_a_larger_footprint():
    fleet = run_through({}, WIDER, {'FL1': 'P'}, GO, MOVE)
    assert fleet.robots['FL1'].report.footprint_radius_m == 1.03


def test_a_forklift_docks_at_a_new_dock_that_it_had_to_leave_first():
    fleet = run_through({}, DOCK, {'FL1': 'P', 'r1': 'T'}, GO,
                        {'kind': 'move', 'pick': 'S', 'drop': 'T'})
    assert fleet.world.x[0] > 11.4


def test_a_dock_is_removed_from_a_site_where_robots_pass_obstacles():
    passing = {'passing': {'free_m': 1.0}}
    run_through({**DOCK, **passing}, passing, {'FL1': 'P'}, GO, MOVE)


def test_a_robot_that_has_docked_before_docks_again_after_a_change():
    result = Run(load_scenario({
        'site': {**RING, **DOCK}, 'robots': {'FL1': {'at': 'Q'}}, 'duration_s': 120,
        'step_s': 0.05, 'orders': [
            {'order_id': 'a', 'kind': 'move', 'pick': 'T', 'drop': 'S'},
            {'order_id': 'b', 'kind': 'move', 'pick': 'T', 'drop': 'S', 'at_s': 40}],
        'events': [{'at_s': 35, 'change_site': {**RING, **DOCK, **WIDER}}]})).finish()
    assert result.passed, result.summary()


def test_a_forklift_works_in_a_new_free_zone():
    run_through({}, with_zone(), {'FL1': 'P'}, GO, {'kind': 'move', 'pick': 'pad', 'drop': 'S'})


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('before, after, robots', [
    (with_zone(), {**with_zone(), **DOCK}, {'FL1': 'P', 'r1': 'bay'}),
    (with_zone(), with_zone(3.0), {'FL1': 'P', 'FL2': 'bay'}),
    (with_zone(), {}, {'FL1': 'P', 'r1': 'bay'}),
    ({}, RESERVED, {'FL1': 'P', 'r1': 'Q'}),
    ({}, {'no_turn': [{'nodes': ['e', 'p']}]}, {'FL1': 'Q', 'FL2': 'P'}),
    ({}, BACKWARDS, {'FL1': 'd', 'r1': 'Q'}),
    ({'robots': {}}, {}, {'FL1': 'P', 'r1': 'Q'}),
    (DOCK, {}, {'FL1': 'P', 'r1': 'Q'})],
    ids=('parked_in_zone', 'zone_changed', 'zone_removed', 'access', 'no_turn', 'orientation',
         'first_polygon', 'dock_removed'))
def test_the_fleet_works_on_through_a_change(before, after, robots):
    run_through(before, after, robots, GO, MOVE)


@pytest.mark.tier('rotation')
def test_forklifts_and_round_robots_share_a_free_zone():
    zone = with_zone()
    zone['places']['pad2'] = ['station', 'yard', 4.5, 9.5]
    result = Run(load_scenario({
        'site': {**RING, **zone}, 'duration_s': 300, 'step_s': 0.05,
        'robots': {'FL1': {'at': 'P'}, 'FL2': {'at': 'bay'}, 'r1': {'at': 'Q'}},
        'orders': [
            {'order_id': 'a', 'kind': 'move', 'pick': 'S', 'drop': 'pad', 'robot': 'FL1'},
            {'order_id': 'b', 'kind': 'move', 'pick': 'pad', 'drop': 'T', 'robot': 'FL2'},
            {'order_id': 'c', 'kind': 'move', 'pick': 'pad2', 'drop': 'S', 'robot': 'r1'}]
    })).finish()
    assert result.passed, result.summary()


def test_a_door_of_a_free_zone_must_allow_turning():
    with pytest.raises(SiteError, match='must be able to turn at the door.*remove e from'):
        load_site({**RING, **with_zone(), 'no_turn': [{'nodes': ['e']}]})


def test_a_load_may_go_to_a_place_that_a_change_has_added_to_its_group():
    fleet = run_through({'place_groups': {'out': ['P']}}, {'place_groups': {'out': ['T']}},
                        {'FL1': 'P'}, GO, {'kind': 'move', 'pick': 'S', 'drop': 'out'})
    assert not fleet.world.load(0).carrying
