# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Escape routes and refuges in a site file."""

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.loading import packed, unpacked
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways


def a_ring(**more):
    """Return the drawing of a ring of eight nodes with a stub for parking."""
    nodes = {f'a{index}': [3.0 * index, 0.0] for index in range(4)}
    nodes.update({f'a{7 - index}': [3.0 * index, 3.0] for index in range(4)}, stub=[0.0, -3.0])
    edges = [[f'a{index}', f'a{(index + 1) % 8}'] for index in range(8)] + [['a0', 'stub']]
    return {'name': 'ring', 'nodes': nodes, 'edges': edges, 'places': {
        'shelf': ['storage', 'a5'], 'desk': ['station', 'a2'], 'bay': ['parking', 'stub']}, **more}


def named(site, nodes):
    return {site.node_names[node] for node in nodes}


def test_without_escape_routes_all_places_are_refuges():
    site = load_site(a_ring())
    assert site.escape == frozenset() and named(site, site.refuges) == {'a5', 'a2', 'stub'}


def test_routes_are_named_by_nodes_places_and_areas_and_places_in_them_are_no_refuges():
    site = load_site(a_ring(areas={'east': {'polygon': [[8, -1], [10, -1], [10, 4], [8, 4]]}},
                            escape={'keep_clear': ['a1', 'desk', 'east']}))
    assert named(site, site.escape) == {'a1', 'a2', 'a3', 'a4'}
    assert named(site, site.refuges) == {'a5', 'stub'}


def test_refuges_that_are_named_are_the_only_ones():
    site = load_site(a_ring(escape={'keep_clear': 'a1', 'refuges': ['bay', 'a6']}))
    assert named(site, site.refuges) == {'stub', 'a6'}


@pytest.mark.parametrize('escape, words', (
    ({'keep_clear': ['a1', 'a5'], 'refuges': ['shelf']}, 'refuge a5 is in an escape route'),
    ({'keep_clear': ['a1', 'bay']}, 'parking place bay is in an escape route'),
    ({'keep_clear': ['a11']}, 'keep_clear .* not in this site: a11'),
    ({'refuges': ['a1', 'nook']}, 'refuges .* not in this site: nook'),
    ({'keep_free': ['a1']}, 'it must be {keep_clear'),
    ({'keep_clear': ['a1'], 'refuges': ['a6']}, 'a6 is in the doorway of gate')))
def test_what_can_not_be_is_refused_with_its_name(escape, words):
    with pytest.raises(SiteError, match=words):
        load_site(a_ring(escape=escape, devices={'gate': {'nodes': ['a6']}}))


def test_a_site_that_changes_takes_its_escape_routes_along():
    before = first_drawing(load_site(a_ring()))
    with_escape = load_site(a_ring(escape={'keep_clear': ['a1'], 'refuges': ['bay']}))
    coming = next_drawing(before, packed(unpacked(with_escape.source)))
    told = in_words(changes_between(before, coming))
    assert told == ['added to escape routes: a1', 'added to refuges: stub']
    for ways in (Ways.NEW, Ways.SHARED):
        site = site_of(coming, before, ways)
        assert named(site, site.escape) == ({'a1'} if ways is Ways.NEW else set())
