# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Curved streets become nodes and straight streets that keep to them, or are refused."""

import json
from math import cos, sin
from pathlib import Path
import shutil
import subprocess

from hypothesis import assume, given, settings, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.drafts import judge
from robot_swarm_orch.site.editing import drawing_in, edited_text
from robot_swarm_orch.site.loading import site_in
from robot_swarm_orch.site.writing import site_text

LEFT = {'radius_m': 6, 'turn': 'left'}
TEXT = """\
nodes: {a: [0, 0], b: [6, 6]}
edges:
  - [a, b, oneway, 0.5, {radius_m: 6, turn: left}]   # round the press
  - [b, a, {via: [[2, 6], [0, 4]]}]
"""


def drawn(*edges, **more):
    """Return a drawing of two nodes."""
    return {'nodes': {'a': [0, 0], 'b': [6, 6]}, 'edges': list(edges), **more}


@pytest.mark.tier('commit')
@settings(max_examples=30, deadline=None, derandomize=True)
@given(st.floats(2.0, 15.0), st.floats(1.0, 3.1), st.sampled_from((1, -1)))
def test_the_way_is_as_far_from_an_arc_as_the_site_says(radius, angle, side):
    assume(radius > 2.2 or not 1.6 < angle < 1.9)  # these have no room for a node: rejected
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [radius * sin(angle), side * radius * (1.0 - cos(angle))]},
        'edges': [['a', 'b', {'radius_m': radius, 'turn': 'left' if side > 0 else 'right',
                              'within_m': 0.7}]]})
    xy = site.xy[list(map(site.node_named, site.curves[0].nodes))]
    way = np.linspace(xy[:-1], xy[1:], 21) - (0.0, side * radius)
    assert abs(np.linalg.norm(way, axis=2) - radius).max() == pytest.approx(
        site.curves[0].off_m, abs=0.015)


def test_every_release_lays_the_same_nodes_since_logs_hold_the_text():
    assert site_in(TEXT).hash == 8813956261828695791


def test_each_piece_has_the_direction_and_the_limit_of_its_street():
    site = site_in(TEXT)
    way = list(map(site.node_named, site.curves[0].nodes))
    assert len(way) == 6
    assert all(site.speed_mps(a, b) == 0.5 and not site.is_edge(b, a)
               for a, b in zip(way, way[1:]))


def test_a_row_for_each_direction_makes_the_same_street():
    assert load_site(drawn(['b', 'a', 'oneway', {**LEFT, 'turn': 'right'}], [
        'a', 'b', 'oneway', LEFT])).hash == load_site(drawn(['a', 'b', LEFT])).hash


def test_racks_are_checked_where_robots_drive_and_the_flaw_is_shown_at_drawn_nodes():
    assert judge(drawn(['a', 'b', LEFT], racks=[[2, 3, 3, 4]])).site
    flaw, = judge(drawn(['a', 'b', LEFT], racks=[[4, 1.5, 4.5, 2]])).flaws
    assert 'to a rack' in flaw.text and flaw.nodes == ('a', 'b')


def test_a_curve_is_in_the_area_and_the_escape_route_of_its_ends_and_is_laid_for_their_robots():
    site = load_site(drawn(['a', 'b', LEFT], escape={'keep_clear': ['a', 'b']},
                           robots={'tote': {'names': 't*', 'footprint_radius_m': 0.3}},
                           areas={'bend': {'nodes': ['a', 'b'], 'only': 'tote'}}))
    assert site.areas[0].nodes == site.escape == set(site.points) and site.real_count > 6


@pytest.mark.parametrize('curve, words', [
    ({}, 'keys are: nothing'), ({'radius': 6, 'turn': 'left'}, 'mean.*radius_m'),
    ({**LEFT, 'radius_m': 4}, 'must be 4.24 or more'), ({**LEFT, 'turn': 'up'}, 'left or right'),
    ({'via': 3}, 'via must be'), ({'via': [[1, 5, 2]]}, 'found 3 numbers'),
    ({'via': [[1, 'nan']]}, 'via must be'), ({'via': [[3000, 0]]}, 'in meters'),
    ({**LEFT, 'within_m': 'x'}, 'within_m is'),
    ({**LEFT, 'within_m': 0.01}, 'by 0.08 m.*add `within_m: 0.08`')])
def test_a_wrong_curve_is_refused_with_its_ends_and_what_to_do(curve, words):
    with pytest.raises(SiteError, match=f'a - b.*{words}'):
        load_site(drawn(['a', 'b', curve]))


def test_a_file_that_is_written_or_edited_keeps_its_curves():
    drawing = drawing_in(TEXT)
    assert site_in(site_text(drawing, ())).hash == site_in(TEXT).hash
    drawing['edges'][0][-1]['radius_m'] = 7
    assert edited_text(TEXT, drawing) == TEXT.replace('radius_m: 6', 'radius_m: 7')


@pytest.mark.skipif(not shutil.which('node'), reason='Node.js is not installed')
def test_the_editor_keeps_curves_that_it_opens_turns_moves_and_cuts(tmp_path):
    shutil.copytree(Path(__file__).parents[2] / 'robot_swarm_orch/gateway/desk', tmp_path / 'desk')
    (tmp_path / 'package.json').write_text('{"type": "module"}')
    (tmp_path / 'hand.js').write_text("""
        import { direct, limit, rename, shift } from './desk/editor/changes.js';
        import { Drawing } from './desk/editor/drawing.js';
        import { layStreet } from './desk/editor/laying.js';
        const paper = new Drawing();
        paper.open(JSON.parse(process.argv[2]));
        console.log(JSON.stringify(paper.site()));
        rename(paper, 'nodes', 'a', 'c');
        const streets = [...paper.streets.keys()];
        for (const way of ['oneway', 'turn']) direct(paper, streets, way);
        limit(paper, streets, 0);
        shift(paper, { nodes: [], streets, racks: [], areas: [] }, 1, 0);
        console.log(JSON.stringify(paper.site()));
        layStreet(paper, [2, 5], [7, 0], { both: true });
        console.log(JSON.stringify(paper.site()));""")
    opened, moved, cut = map(json.loads, subprocess.check_output(
        ['node', tmp_path / 'hand.js', json.dumps(drawing_in(TEXT))]).splitlines())
    assert edited_text(TEXT, opened) == TEXT
    assert moved['edges'] == [['b', 'c', 'oneway', {**LEFT, 'turn': 'right'}],
                              ['c', 'b', 'oneway', {'via': [[1, 4], [3, 6]]}]]
    assert [edge[-1] for edge in cut['edges'] if 'oneway' in edge] == [
        {'via': [[1, 4]]}, {'via': [[3, 6]]}, *[{**LEFT, 'turn': 'right'}] * 2]
