# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Kinds of robots: how large they are, and where only some of them may be."""

from copy import deepcopy

import pytest
from robot_swarm_orch.config import RobotConfig, why_too_large
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

# A ring for all robots and, 1 m apart, streets for small ones.
RING = {'a': [0, 0], 'b': [4, 0], 'c': [4, 4], 'd': [0, 4]}
BLOCK = {f's{x}{y}': [6.0 + x, float(y)] for x in range(3) for y in range(3)}
DRAWING = {
    'name': 'hall', 'nodes': {**RING, **BLOCK},
    'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'a'], ['b', 's00'],
              *([f's{x}{y}', f's{x + 1}{y}'] for x in range(2) for y in range(3)),
              *([f's{x}{y}', f's{x}{y + 1}'] for x in range(3) for y in range(2))],
    'places': {'shelf': ['storage', 's22'], 'dock': ['station', 'a'],
               'park_1': ['parking', 'd'], 'park_2': ['parking', 's20']},
    'robots': {'tote': {'names': ['TOT-*', 'r001'], 'footprint_radius_m': 0.3}, 'fork': {
        'names': 'FORK-*'}},
    'areas': {'block': {'nodes': list(BLOCK), 'only': 'tote'}}}
SITE = load_site(DRAWING)


def changed(**parts):
    """Return the drawing with other parts."""
    return {**deepcopy(DRAWING), **parts}


@pytest.mark.parametrize('entry, text', [
    ({'names': 'T*', 'footprnt': []}, "unknown key footprnt: did you mean 'footprint'"),
    ({'name': 'T*'}, "unknown key name: did you mean 'names'"),
    ({'names': 'T*', 7: 1}, 'unknown key 7; valid keys: names, ')])
def test_an_unknown_key_of_a_robot_type_is_named(entry, text):
    with pytest.raises(SiteError, match=f'robot type tote: {text}'):
        load_site(changed(robots={'tote': entry}))


def test_streets_lie_closer_where_only_small_robots_may_be():
    assert SITE.room_m(SITE.node_named('s11')) == pytest.approx(0.4)
    assert SITE.lock_set(SITE.node_named('s00'), SITE.node_named('s10')) == (4, 7)
    with pytest.raises(SiteError, match='nodes closer than 1.700 m'):
        load_site(changed(areas={}))


@pytest.mark.parametrize('robot, may', [('TOT-7', True), ('r001', True), ('FORK-1', False),
                                        ('r002', False)])
def test_others_plan_no_way_through(robot, may):
    planner = Planner(SITE, RobotConfig()).for_robot(robot)
    route = planner.route(SITE.node_named('a'), 0.0, SITE.node_named('shelf'))
    assert bool(route) == may
    assert planner.route(SITE.node_named('a'), 0.0, SITE.node_named('park_1'))


def test_a_robot_must_be_as_small_as_its_kind():
    large, small = RobotConfig(), RobotConfig(footprint_radius_m=0.3)
    assert why_too_large(large, SITE, 'TOT-7').startswith('larger than the site hall allows')
    assert not why_too_large(small, SITE, 'TOT-7') and not why_too_large(large, SITE, 'FORK-1')


def test_simulated_robots_begin_where_they_may_be():
    placed = dict(SITE.place_robots(2))
    assert placed == {'r001': SITE.node_named('park_2'), 'r002': SITE.node_named('park_1')}


@pytest.mark.parametrize('parts, words', [
    ({'robots': {}}, 'area block is only for tote, which is not defined in `robots`'),
    ({'robots': {'tote': {'footprint_radius_m': 0.3}}}, 'robot type tote is'),
    ({'robots': {'tote': {'names': 'T*', 'footprint_radius_m': 2}}}, 'at most that of the site'),
    ({'areas': {'block': {'nodes': list(BLOCK), 'only': 'tote'},
                'gate': {'nodes': ['a', 'c'], 'only': 'fork'}}},
     'robots of the type tote cannot'),
    ({'areas': {'block': {'nodes': list(BLOCK), 'only': 'tote'},
                'ring': {'nodes': list(RING), 'only': 'fork'}}}, 'no robot type may use')])
def test_what_no_robot_could_use_is_refused(parts, words):
    with pytest.raises(SiteError, match=words):
        load_site(changed(**parts))


def test_who_may_be_where_is_part_of_what_robots_must_agree_on():
    renamed = changed(robots={**DRAWING['robots'], 'tote': {
        'names': 'BOX-*', 'footprint_radius_m': 0.3}})
    assert load_site(renamed).hash != SITE.hash


def test_a_live_change_keeps_who_may_be_where():
    first = first_drawing(SITE)
    longer = changed(nodes={**DRAWING['nodes'], 's30': [9.0, 0.0]},
                     edges=[*DRAWING['edges'], ['s20', 's30']])
    longer['areas']['block']['nodes'].append('s30')
    following = next_drawing(first, packed(str(longer)))
    for ways in Ways:
        site = site_of(following, first, ways)
        assert site.barred_to('FORK-1') == {site.node_named(name) for name in site.node_names
                                            if name.startswith('s')}
    larger = next_drawing(first, packed(str(changed(robots={
        **DRAWING['robots'], 'tote': {'names': 'TOT-*', 'footprint_radius_m': 0.35}}))))
    assert larger.nodes == SITE.points and site_of(larger, first).footprint_of('TOT-1') == 0.35
