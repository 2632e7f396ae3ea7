# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A site that changes: ids that stay, and robots that keep to different versions of it."""

from functools import lru_cache
from itertools import product
import json
import random

from hypothesis import given, settings, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import packed, unpacked
from robot_swarm_orch.site.lock_sets import point_segment_m, segment_segment_m
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

pytestmark = pytest.mark.tier('commit')

SIZES = {'footprint_radius_m': 0.5, 'pose_error_m': 0.1}
RING = {**SIZES, 'name': 'ring', 'nodes': {
    'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [6, 3], 'e': [3, 3], 'f': [0, 3]},
    'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['e', 'f'], ['f', 'a']],
    'places': {'dock': ['station', 'a'], 'shelf': ['storage', 'd']}}


def text(drawing):
    return packed(json.dumps(drawing))


def changed(drawing, **parts):
    """Return a drawing with parts merged in; None takes something out."""
    result = {**drawing, **parts}
    for key in ('nodes', 'places'):
        if key in parts:
            merged = {**drawing[key], **parts[key]}
            result[key] = {name: value for name, value in merged.items() if value is not None}
    return result


def test_what_stays_keeps_its_id_and_what_goes_never_gives_its_own_away():
    now = first_drawing(load_site(RING))
    without_e = changed(RING, nodes={'e': None, 'g': [3, 4]}, edges=[
        ['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'g'], ['g', 'f'], ['f', 'a']])
    then = next_drawing(now, text(without_e))
    site = site_of(then, now)
    old = load_site(RING)
    for name in 'abcdf':
        assert site.node_named(name) == old.node_named(name)
    assert site.node_named('g') == now.count
    assert not site.is_point(old.node_named('e')) and old.node_named('e') not in site.points
    again = site_of(next_drawing(then, text(RING)), then)
    assert again.node_named('e') == then.count, 'an id that is over was given anew'


def test_an_unchanged_site_is_the_same_but_for_its_hash():
    site = load_site(RING)
    now = first_drawing(site)
    for ways in Ways:
        other = site_of(next_drawing(now, text(RING)), now, ways)
        for name in ('node_names', 'successors', 'places', 'stubs', 'bridges', 'against', 'bounds',
                     'areas', '_locks', '_releases', '_lengths', '_junctions'):
            assert getattr(other, name) == getattr(site, name), name
        assert other.hash != site.hash and other.zones().tolist() == site.zones().tolist()


def test_until_all_know_a_version_only_what_both_have_is_driven():
    now = first_drawing(load_site(RING))
    across = changed(RING, nodes={'g': [3, 6]}, edges=[
        ['a', 'b', 'oneway'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['e', 'f'], ['f', 'a'],
        ['b', 'e'], ['e', 'g']], places={'dock': None, 'shelf': ['storage', 'g']})
    then = next_drawing(now, text(across))
    new, shared, both = (site_of(then, now, ways) for ways in Ways)
    a, b, e, g = map(new.node_named, 'abeg')
    assert new.is_edge(b, e) and new.is_edge(e, g) and not new.is_edge(b, a)
    assert not shared.is_edge(b, e) and not shared.is_point(g) and not shared.is_edge(b, a)
    assert both.is_edge(b, a) and both.is_edge(a, b) and not both.is_edge(b, e)
    assert sorted(new.places) == ['shelf'] and not shared.places and not both.places
    assert new.hash == shared.hash == both.hash


def test_a_free_zone_keeps_its_ids_unless_it_changes():
    zone = {'polygon': [[-1, 4.3], [7, 4.3], [7, 10], [-1, 10]], 'doors': ['e']}
    drawing = changed(RING, free_zones={'yard': zone}, places={'pad': ['storage', 'yard', 1, 7]})
    now = first_drawing(load_site(drawing))
    more = changed(drawing, places={'inbox': ['station', 'b']})
    site = site_of(next_drawing(now, text(more)), now)
    assert site.places['pad'].node == load_site(drawing).places['pad'].node
    assert site.free_zone_at(site.places['pad'].node).name == 'yard'
    slower = next_drawing(now, text(changed(drawing, free_zones={
        'yard': {**zone, 'speed_mps': 0.3}})))
    assert site_of(slower, now).places['pad'].node == now.count
    assert not site_of(slower, now, Ways.SHARED).free_zones


# Who keeps to which version touches nobody

def clashes(one, other):
    """
    Return streets of two sites on which two robots would touch, one on each.

    A judge of its own: it goes along each way of `one`, and where a robot there has let go of all
    that a street of `other` locks, the rest of the way must be clear of that street.
    """
    clearance_m = min(one.clearance_m, other.clearance_m) - 1e-4
    streets = [(a, b) for a in other.points for b in other.successors[a]]
    locks = [frozenset(other.lock_set(*street)) for street in streets]
    starts, ends = (other.xy[[street[end] for street in streets]] for end in (0, 1))
    found = set()
    for a in one.points:
        gaps_m = point_segment_m(one.xy[a], starts, ends)
        found |= {((a,), street) for street, lock, gap_m in zip(streets, locks, gaps_m)
                  if a not in lock and gap_m < clearance_m}
        for b in {*one.successors[a], *(b for b in one.points if a in one.successors[b])}:
            releases, length_m = one.release_m(a, b), one.edge_length_m(a, b)
            way = (one.xy[b] - one.xy[a]) / length_m
            for along_m in {0.0, *releases.values()}:
                held = {b, *(node for node, way_m in releases.items() if along_m < way_m)}
                rest = np.tile(one.xy[a] + along_m * way, (len(streets), 1))
                gaps_m = segment_segment_m(rest, np.tile(one.xy[b], (len(streets), 1)),
                                           starts, ends)
                found |= {((a, b), street) for street, lock, gap_m in zip(streets, locks, gaps_m)
                          if gap_m < clearance_m and held.isdisjoint(lock)}
    return found


@lru_cache(maxsize=None)
def histories(seed):
    """Return drawings of a small, crowded site that is changed twice, with their sites."""
    rng = random.Random(seed)
    while True:
        try:
            drawings = [first_drawing(load_site(drawn(rng)))]
            for _ in range(2):
                drawings.append(edited(rng, drawings[-1]))
            return drawings
        except SiteError:
            continue


def drawn(rng):
    """Return a crowded site: crossing streets, and nodes close beside others' streets."""
    nodes = {f'n{x}{y}': [1.5 * x + rng.uniform(-0.15, 0.15), 1.5 * y + rng.uniform(-0.15, 0.15)]
             for x in range(4) for y in range(3) if rng.random() < 0.85}
    return {**SIZES, 'name': 'crowd', 'nodes': nodes, 'edges': streets_of(rng, nodes),
            'places': {}}


def streets_of(rng, nodes):
    names = sorted(nodes)
    return [[a, b] for a in names for b in names if a < b and rng.random() < 0.55
            and np.hypot(*np.subtract(nodes[a], nodes[b])) < 3.2]


def edited(rng, now):
    """Return the version after some nodes went, came or moved, and streets with them."""
    for _ in range(200):
        drawing = json.loads(unpacked(now.text))
        nodes = drawing['nodes']
        for name in rng.sample(sorted(nodes), 2):
            if rng.random() < 0.5:
                del nodes[name]
            else:
                nodes[name] = [value + rng.uniform(-0.3, 0.3) for value in nodes[name]]
        new = f'm{rng.randrange(1000)}'
        nodes[new] = [rng.uniform(-1, 6), rng.uniform(-1, 4)]
        keep = [edge for edge in drawing['edges'] if set(edge) <= nodes.keys()
                and rng.random() < 0.9]
        drawing['edges'] = keep + [edge for edge in streets_of(rng, nodes)
                                   if edge not in keep and rng.random() < 0.4]
        try:
            return next_drawing(now, text(drawing))
        except SiteError:
            continue
    raise SiteError('no such site was found')


@settings(max_examples=25, deadline=None)
@given(st.integers(0, 10 ** 6))
def test_robots_that_keep_to_different_versions_do_not_touch(seed):
    first, second, third = histories(seed)
    before, shared = site_of(second, first), site_of(third, second, Ways.SHARED)
    after = site_of(third, second)
    for sites in ((before, shared), (shared, after)):
        for one, other in product(sites, sites):
            assert not clashes(one, other)


def test_the_judge_finds_robots_that_know_only_their_own_version():
    """As if lock sets were those of one drawing alone: somewhere two robots touch then."""
    assert any(
        clashes(site_of(second, second), site_of(third, third))
        and not clashes(site_of(second, second), site_of(second, second))
        for _, second, third in map(histories, range(12)))
