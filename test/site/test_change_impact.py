# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which site changes affect a robot of which only the reserved nodes are known."""

import json
from random import Random

import numpy as np
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import change_impact, load_site
from robot_swarm_orch.site.changes import changes_between
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.site.versions import first_drawing, next_drawing

NODES = {'p': [0, 6], 'a': [0, 0], 'b': [6, 0], 'c': [12, 0], 'd': [18, 0]}
EDGES = [['p', 'a'], ['a', 'b'], ['b', 'c'], ['c', 'd']]
P, A = 0, 1


def changed(**keys):
    now = first_drawing(load_site({'nodes': NODES, 'edges': EDGES}))
    text = json.dumps({'nodes': NODES, 'edges': EDGES, **keys})
    return changes_between(now, next_drawing(now, packed(text)))


def spur(start, x_m, y_m):
    return {'nodes': {'new': [x_m, y_m], **NODES}, 'edges': [*EDGES, [start, 'new']]}


@pytest.mark.parametrize('keys, why', [
    (spur('c', 12, 3), None),
    (spur('a', 0, -3), None),
    ({'devices': {'gate': {'nodes': ['c']}}}, None),
    ({'nodes': {**NODES, 'p': [0, 7]}}, 'removes, moves or restricts its node p'),
    ({'nodes': {**NODES, 'a': [0, -1]}}, 'closes the lane p - a next to it'),
    (spur('b', -1, 9), 'opens the lane b - new next to it'),
    (spur('b', 1.5, 3), 'brings traffic closer to its lane a - p'),
    (spur('b', -3, 4.5), 'brings traffic closer to its lane a - p'),
    (spur('a', 3, 3), 'brings traffic closer to its lane a - p'),
    ({'devices': {'gate': {'nodes': ['a']}}}, 'alters the door, lift or level at node a'),
    ({'pose_error_m': 0.05}, 'alters its footprint or allowed pose error'),
    ({'no_turn': [{'nodes': ['d']}]}, 'requires it to drive backwards')])
def test_a_robot_in_a_pocket_is_affected_only_by_what_concerns_it(keys, why):
    assert change_impact.ChangeImpact(changed(**keys)).why_affected('r1', [P]) == why


@pytest.mark.parametrize('keys, is_affected', [
    (spur('c', 4, 3), True), ({'passing': False}, True), (spur('d', 18, 3), False)])
def test_a_robot_that_may_stand_beside_its_lane_is_affected_by_changes_there(keys, is_affected):
    wide = {'nodes': NODES, 'edges': EDGES, 'passing': {'free_m': 3}}
    now = first_drawing(load_site(wide))
    changes = changes_between(now, next_drawing(now, packed(json.dumps({**wide, **keys}))))
    why = change_impact.ChangeImpact(changes).why_affected('r1', [A])
    assert 'room for passing' in why if is_affected else why is None


def least_gaps_m():
    """Yield how close random new lanes come to an unaffected robot that has just released a."""
    rng = Random(1)
    for _ in range(60):
        start, end = rng.choice('abc'), (rng.uniform(-5, 5), rng.uniform(-2, 9))
        try:
            changes = changed(**spur(start, *end))
        except SiteError:
            continue
        if change_impact.ChangeImpact(changes).why_affected('r1', [P]) is None:
            centers = np.linspace((0, changes.old.release_m(A, P)[A]), NODES['p'])
            yield point_segment_m(centers, np.array(NODES[start]), np.array(end)).min()


@pytest.mark.tier('commit')
def test_no_new_lane_comes_within_the_clearance_of_an_unaffected_robot(monkeypatch):
    gaps_m = list(least_gaps_m())
    assert len(gaps_m) >= 10 and min(gaps_m) > 1.7 - 1e-5
    monkeypatch.setattr(change_impact, '_grown_locks', lambda old, new: ())
    assert min(least_gaps_m()) < 1.0, 'the check misses a mutant that ignores lock sets'
