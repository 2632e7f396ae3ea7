# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site file's `docking`: reserved space, default direction, and the editor."""

import json
from pathlib import Path
import shutil
import subprocess

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site

DRAWING = {
    'nodes': {'p': [0, 0], 'm': [3, 0], 's': [3, 3], 'u': [0, 5], 'v': [6, 5]},
    'edges': [['p', 'm'], ['m', 's'], ['p', 'u'], ['u', 'v']],
    'places': {'park': ['parking', 'p'], 'shelf': ['storage', 's']},
    'docking': {'shelf': {'distance_m': 0.5}}}


def test_a_lane_near_the_docking_space_locks_the_place():
    site = load_site(DRAWING)
    u, v, s = map(site.node_named, 'uvs')
    assert s in site.lock_set(u, v)
    assert s not in load_site({**DRAWING, 'docking': {}}).lock_set(u, v)
    with pytest.raises(SiteError, match='docks at shelf could touch one at node m'):
        load_site({**DRAWING, 'docking': {'shelf': {'distance_m': -2}}})


def test_the_default_direction_is_the_heading_of_the_types_that_dock():
    def way_m(headings, **dock):
        return load_site({**DRAWING, 'robots': {'tug': {'names': 'T*'}}, 'headings': headings,
                          'docking': {'shelf': {'distance_m': 0.5, **dock}}}).docks['shelf'].way_m
    east = {'places': 'shelf', 'yaw_deg': 0}
    west = {'places': 'shelf', 'yaw_deg': 180, 'only': 'tug'}
    assert way_m([]) == (0.0, 0.5) and way_m([east]) == (0.5, 0.0)
    assert way_m([east, west], only='tug') == (-0.5, 0.0)
    assert way_m([east, west], direction_deg=90) == (0.0, 0.5)
    with pytest.raises(SiteError, match='needs direction_deg, because robot types have different'):
        way_m([east, west])


@pytest.mark.skipif(not shutil.which('node'), reason='Node.js is not installed')
def test_the_editor_renames_and_deletes_a_dock_with_its_place(tmp_path):
    shutil.copytree(Path(__file__).parents[2] / 'robot_swarm_orch/gateway/desk', tmp_path / 'desk')
    (tmp_path / 'package.json').write_text('{"type": "module"}')
    (tmp_path / 'edit.js').write_text("""
        import { remove, rename, setPlace } from './desk/editor/changes.js';
        import { Drawing } from './desk/editor/drawing.js';
        const paper = new Drawing();
        paper.open(JSON.parse(process.argv[2]));
        const choice = { nodes: new Set(['s']), streets: [], racks: [], areas: [] };
        for (const edit of [() => rename(paper, 'places', 'shelf', 'storage_7'),
                            () => setPlace(paper, 's', 'charger', 'plug'),
                            () => setPlace(paper, 's', ''), () => paper.travel('undo'),
                            () => remove(paper, choice)]) {
          edit();
          paper.commit();
          console.log(JSON.stringify(paper.site().docking ?? {}));
        }""")
    lines = subprocess.check_output(['node', tmp_path / 'edit.js', json.dumps(DRAWING)])
    dock = DRAWING['docking']['shelf']
    assert list(map(json.loads, lines.splitlines())) == [
        {'storage_7': dock}, {'plug': dock}, {}, {'plug': dock}, {}]
