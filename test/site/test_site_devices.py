# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Doors in a site file: what they mean, and what is refused with its name."""

import json

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

RING = {'name': 'hall', 'nodes': {'a': [0, 0], 'd1': [3, 0], 'b': [6, 0], 'c': [6, 3],
                                  'd2': [3, 3], 'e': [0, 3], 's': [9, 0]},
        'edges': [['a', 'd1'], ['d1', 'b'], ['b', 'c'], ['c', 'd2'], ['d2', 'e'], ['e', 'a'],
                  ['b', 's']],
        'places': {'p': ['parking', 's']}}


def with_doors(**devices):
    return load_site({**RING, 'devices': devices})


def refusal(**devices):
    with pytest.raises(SiteError) as caught:
        with_doors(**devices)
    return str(caught.value)


def test_a_doorway_is_passed_without_a_stop():
    site = with_doors(gate={'nodes': ['d1']})
    a, d1, b = map(site.node_named, 'a d1 b'.split())
    assert site.is_junction(d1) and not site.is_junction(a)
    assert site.passages[a, b] == (d1, b) and site.guards[d1].name == 'gate'
    assert set(site.lock_through(a, b)) == {a, d1, b}


def test_a_site_without_doors_keeps_its_hash_and_one_with_them_has_another():
    assert load_site(RING).hash == load_site({**RING, 'devices': {}}).hash
    assert load_site(RING).hash != with_doors(gate={'nodes': ['d1']}).hash


@pytest.mark.parametrize('words, devices', [
    ('unknown nodes: d9', {'gate': {'nodes': ['d9']}}),
    ('place p is in the doorway of gate', {'gate': {'nodes': ['s']}}),
    ('doorways of both gate and other',
     {'gate': {'nodes': ['d1']}, 'other': {'nodes': ['d1']}}),
    ('excludes dor', {'gate': {'nodes': ['d1'], 'excludes': ['dor']}}),
    ("kind 'hatch'", {'gate': {'nodes': ['d1'], 'kind': 'hatch'}}),
    ('has no nodes', {'gate': {'nodes': []}}),
    ('it must be', {'gate': ['d1']}),
])
def test_what_makes_no_door_is_refused_by_name(words, devices):
    assert words in refusal(**devices)


def test_a_doorway_at_the_end_of_a_way_is_refused():
    drawing = {**RING, 'places': {}, 'devices': {'gate': {'nodes': ['s']}}}
    with pytest.raises(SiteError, match='gate is a dead end: .* from b through s'):
        load_site(drawing)


def test_doors_that_exclude_each_other_need_a_node_between_them():
    assert 'between' in refusal(one={'nodes': ['d1'], 'excludes': 'two'},
                                two={'nodes': ['b']})


def test_a_door_comes_and_goes_with_a_live_change_of_the_site():
    first = first_drawing(load_site(RING))
    coming = next_drawing(first, packed(json.dumps(
        {**RING, 'devices': {'gate': {'nodes': ['d1']}}})))
    changes = changes_between(first, coming)
    assert 'changed doors: gate' in in_words(changes)
    assert not site_of(coming, first, Ways.BOTH).guards
    new = site_of(coming, first, Ways.NEW)
    assert [new.node_names[node] for node in new.guards] == ['d1']
    assert new.is_junction(new.node_named('d1'))
