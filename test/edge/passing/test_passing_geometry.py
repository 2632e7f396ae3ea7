# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site's passing rules, and seeded properties of widened lanes and of paths in them."""

from itertools import product

from aisle import aisle
import numpy as np
import pytest
from robot_swarm_orch.edge.passing.planning import PassPlanner
from robot_swarm_orch.edge.passing.wide_lane import corridor_of, WideLane
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps import report
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.passing import may_steer_on, NO_WIDTH, passing_width_m

RADIUS_M, ROOM_M = 0.75, 0.85


def crooked_grid(rng):
    """Return a roadmap of three rows with uneven lanes and widths, and some dead ends."""
    step_m = rng.uniform(3.0, 5.5)
    lanes = [(f'n{x}{y}', f'n{x + 1}{y}') for x in range(3) for y in range(3)] + [
        (f'n{x}{y}', f'n{x}{y + 1}') for x in (0, 2) for y in range(2)]
    return Roadmap(load_site({
        'nodes': {f'n{x}{y}': (step_m * np.array([x, y]) + rng.uniform(-0.5, 0.5, 2)).tolist()
                  for x, y in product(range(4), range(3))},
        'edges': [[*lane, {'free_m': rng.uniform(0.5, 4.0, 2).tolist()}] for lane in lanes]}))


def test_a_pass_beside_the_lane_to_a_door_locks_the_node_that_keeps_that_lane_empty():
    site = load_site({
        'nodes': {'fork': [5.42, 0], 'west': [2.43, 0], 'door': [5.42, 2.73],
                  'beside': [6.92, 1.37]},
        'edges': [['fork', 'west'], ['fork', 'door'], ['door', 'beside']],
        'devices': {'gate': {'kind': 'door', 'nodes': ['door']}}, 'passing': {'free_m': 3.0}})
    lane = WideLane(Roadmap(site), 'r', tuple(map(site.node_named, ('fork', 'west'))), ROOM_M)
    point, usable = np.array([5.1 + 0.15j]), lane.reservable()
    assert lane.is_clear(point, usable).all()
    assert lane.is_clear(point, set(lane.locks(point, usable))).all()


def test_a_pass_beside_a_one_way_lane_to_a_taken_node_locks_enough_to_be_clear():
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [4.4, 1.6], 'c': [-1.8, 0.7], 'd': [-4.3, 1.8],
                  'e': [3.8, -0.9], 'taken': [-0.8, 2.7]},
        'edges': [['a', 'b'], ['a', 'c'], ['c', 'd'], ['b', 'e'], ['c', 'taken'],
                  ['taken', 'e', 'oneway']], 'passing': {'free_m': 3.0}})
    lane = WideLane(Roadmap(site), 'r', tuple(map(site.node_named, 'ab')), 0.85)
    point, usable = np.array([3.69 + 2.52j]), lane.reservable() - {site.node_named('taken')}
    assert lane.is_clear(point, usable).all()
    assert lane.is_clear(point, set(lane.locks(point, usable))).all()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(5))
def test_two_robots_that_could_touch_need_a_common_node(seed):
    rng = np.random.default_rng(seed)
    roadmap, passers, others = crooked_grid(rng), [], []
    for a, b in roadmap.site.free_m:
        lane, edge = WideLane(roadmap, 'r', (a, b), ROOM_M), roadmap.edge(a, b)
        others += [(point, set(edge.touched(at_m)), (a, b))
                   for at_m, point in zip(*lane.center_line(0.0, lane.length_m))]
        points = lane.point_at(0.0) + complex(edge.ux, edge.uy) * (
            rng.uniform(0.0, edge.length_m, 12) + 1j * rng.uniform(-3.0, 3.0, 12))
        for point in points[lane.fits(points)][:, None]:
            nodes = set(lane.locks(point, lane.reservable()))
            assert lane.is_clear(point, nodes).all()
            passers.append((point[0], nodes, (a, b)))
    assert len(passers) > 80
    for (here, held, way), (there, its_own, its_way) in product(passers, passers + others):
        if held.isdisjoint(its_own) and way != its_way[::-1]:  # both cannot have entered one lane
            assert abs(here - there) > 2.0 * ROOM_M - 0.03


@pytest.mark.tier('commit')
def test_paths_keep_their_distance_and_stay_inside_the_width_and_their_nodes():
    rng, found = np.random.default_rng(1), 0
    for _ in range(25):
        roadmap = crooked_grid(rng)
        nodes = tuple(roadmap.site.node_named(f'n{x}1') for x in range(4))
        route = WideLane(roadmap, 'r', nodes, ROOM_M)
        at_m, size_m = rng.uniform(3.0, route.length_m - 3.0), rng.uniform(0.1, 0.6)
        center = route.point_at(at_m) + 1j * rng.uniform(-0.8, 0.8)
        plan = PassPlanner(route, center + size_m * np.exp(0.1j * np.arange(63)), RADIUS_M).onward(
            route.point_at(at_m - 3.0), at_m, route.reservable())
        if plan is not None:
            found += 1
            assert np.abs(plan.path - center).min() > size_m + RADIUS_M + 0.09
            assert plan.lane.fits(plan.path, 0.05).all()
            assert plan.lane.is_clear(plan.path, set(plan.nodes)).all()
            stations_m, off_m = route.locate(plan.path[-1:])
            assert stations_m[0] > at_m and off_m[0] < 1e-6
    assert found >= 12


def test_corridor_locks_a_pocket_only_on_the_side_that_is_used():
    site = load_site(aisle(pockets={'K': (12, 2.5)}))
    a, b, pocket = map(site.node_named, ('n8', 'n12', 'K'))
    assert pocket in corridor_of(Roadmap(site), 'r', a, b, (1.0, 0.0)).nodes
    assert pocket not in corridor_of(Roadmap(site), 'r', a, b, (0.0, 1.0)).nodes


def test_a_rack_within_the_stated_width_is_not_free_floor():
    site = load_site(aisle(racks=[[9.0, 1.2, 11.0, 1.3]]))
    lane = WideLane(Roadmap(site), 'r', tuple(map(site.node_named, ('n8', 'n12'))), ROOM_M)
    assert lane.fits(10.0 + 1j * np.array([-1.0, 0.0, 0.3, 0.4, 1.25])).tolist() == [
        True, True, True, False, False]


@pytest.mark.parametrize('keys, width_m', [
    ({'free_m': (2.0, 1.0), 'passing': {'free_m': 4}}, (2.0, 1.0)),
    ({'free_m': None, 'passing': {'free_m': 4}}, (4.0, 4.0)),
    ({'free_m': None, 'passing': True}, NO_WIDTH),
    ({'passing': {'not_in': ['gate']}, 'areas': {'gate': {'nodes': ['n12']}}}, NO_WIDTH),
    ({'devices': {'gate': {'kind': 'door', 'nodes': ['n12']}}}, NO_WIDTH)])
def test_site_decides_the_width_for_passing(keys, width_m):
    site = load_site(aisle(**keys))
    assert passing_width_m(site, site.node_named('n8'), site.node_named('n12')) == width_m


@pytest.mark.parametrize('passing, message', [
    ('wide', 'passing: false'), ({'free': 2}, 'free_m'), ({'speed_mps': 0}, 'from 0.05 to 2'),
    ({'not_in': 'dock'}, 'there is no area'), ({'free_m': [2, 1]}, 'one number for both')])
def test_wrong_passing_rules_are_rejected(passing, message):
    with pytest.raises(SiteError, match=message):
        load_site(aisle(passing=passing))


@pytest.mark.parametrize('options, message', [
    ({'free': [2, 2]}, "did you mean 'free_m'"),
    ({'free_m': [2, 2], 'via': [[4, 1]]}, 'only a straight lane')])
def test_wrong_width_of_a_lane_is_explained(options, message):
    with pytest.raises(SiteError, match=message):
        load_site({'nodes': {'a': [0, 0], 'b': [8, 0]}, 'edges': [['a', 'b', 'both', options]]})


@pytest.mark.parametrize('keys, words', [
    ({}, '5 of 9 lanes'), ({'free_m': (0.5, 0.5)}, '0 of 9 lanes'),
    ({'passing': False}, 'passing: false'), ({'free_m': None, 'passing': True}, 'no lane states')])
def test_map_check_says_where_robots_can_pass(keys, words):
    assert words in report.passing(load_site(aisle(**keys)))


@pytest.mark.parametrize('is_deep', [False, True])
def test_a_pass_keeps_out_of_a_deep_lane_beside_it(is_deep):
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [6, 0], 'c': [12, 0], 'x': [6, 2], 'y': [6, 4]},
        'edges': [*map(list, ('ab', 'bc', 'bx', 'xy'))], 'passing': {'free_m': 3.5},
        'places': {'X': ['storage', 'x'], 'Y': ['storage', 'y']},
        'deep_lanes': {'lane': {'places': ['X', 'Y']}} if is_deep else {}})
    a, b, c, x = map(site.node_named, 'abcx')
    lane = WideLane(Roadmap(site), 'r', (a, b, c), ROOM_M)
    assert lane.is_clear(np.array([6 + 1.5j, 6 - 1.5j]), lane.reservable()).tolist() == [
        not is_deep, True]
    assert may_steer_on(site, 'r', b, x) != is_deep
