# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lifts in a site file: how they join levels, and what is refused with its name."""

import json

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

LIFT = {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'}, 'opens_s': 4.0, 'rides_s': 9.0}
HOUSE = {'name': 'house', 'nodes': {'a': [0, 0], 'b': [3, 0], 'l0': [6, 0],
                                    'c': [0, 9], 'd': [3, 9], 'l1': [6, 9]},
         'edges': [['a', 'b'], ['b', 'l0'], ['c', 'd'], ['d', 'l1']],
         'places': {'shelf': ['storage', 'a'], 'dock': ['station', 'c']}}


def house(drawing=HOUSE, **devices):
    return load_site({**drawing, 'devices': devices or {'lift': LIFT}})


def nodes(site, names):
    return tuple(map(site.node_named, names.split()))


def test_a_lift_joins_levels_that_streets_do_not():
    site = house()
    b, l0, l1, d = nodes(site, 'b l0 l1 d')
    assert site.passages[b, d] == (l0, l1, d)
    assert site.rides == {(l0, l1): 13.0, (l1, l0): 13.0}
    assert not site.is_street(l0, l1) and site.is_street(b, l0)
    assert [site.levels[node] for node in nodes(site, 'a l0 c l1')] == [
        'ground', 'ground', 'upper', 'upper']


def test_the_nodes_of_a_cabin_are_one_place():
    site = house()
    b, l0, l1, d = nodes(site, 'b l0 l1 d')
    assert set(site.lock_set(b, l0)) == {b, l0, l1}
    assert set(site.lock_set(d, l1)) == {d, l0, l1}


@pytest.mark.parametrize('words, lift', [
    ('a separate node for each level', {'kind': 'lift', 'nodes': ['l0', 'l1']}),
    ('a separate node for each level', {'kind': 'lift', 'nodes': {'ground': 'l0'}}),
    ('a separate node for each level', {**LIFT, 'excludes': 'gate'}),
    ('one node for two', {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l0'}}),
    ('named open', {'kind': 'lift', 'nodes': {'open': 'l0', 'upper': 'l1'}}),
    ('unknown nodes: l9', {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l9'}}),
    ('place shelf is in the doorway of lift',
     {'kind': 'lift', 'nodes': {'ground': 'a', 'upper': 'l1'}})])
def test_what_makes_no_lift_is_refused_by_name(words, lift):
    with pytest.raises(SiteError, match=words):
        house(lift=lift)


def test_streets_between_levels_are_refused_with_their_nodes():
    for street, words in ((['b', 'd'], 'stops at upper on the node l1, but lanes connect'),
                          (['l0', 'l1'], 'the lane l0 - l1 connects two levels of one lift')):
        drawing = {**HOUSE, 'edges': [*HOUSE['edges'], street]}
        with pytest.raises(SiteError, match=words) as caught:
            house(drawing)
        assert 'l1' in caught.value.nodes


def test_a_site_with_lifts_changes_while_the_fleet_drives():
    before = {**HOUSE, 'devices': {'lift': LIFT}}
    first = first_drawing(load_site(before))
    changed = {**before, 'nodes': {'z': [0, 3], **HOUSE['nodes']},
               'edges': [*HOUSE['edges'], ['a', 'z']]}
    coming = next_drawing(first, packed(json.dumps(changed)))
    for ways in Ways:
        site = site_of(coming, first, ways)
        b, l0, l1, d = nodes(site, 'b l0 l1 d')
        assert site.passages[b, d] == (l0, l1, d) and site.rides[l0, l1] == 13.0
        assert set(site.lock_set(b, l0)) == {b, l0, l1} and set(site.lock_set(l0, l1)) == {l0, l1}
        assert site.levels[d] == 'upper' and dict(site.devices[0].levels)['upper'] == l1
