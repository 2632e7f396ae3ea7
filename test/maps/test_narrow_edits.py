# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What edits, compares, reports or exports a site carries its narrow lanes and places."""

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps import report
from robot_swarm_orch.maps.lif_export import not_exported
from robot_swarm_orch.maps.place_insertion import insert_place
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.change_impact import ChangeImpact
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.drafts import judge
from robot_swarm_orch.site.editing import drawing_in, edited_text
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.versions import first_drawing, next_drawing
from robot_swarm_orch.site.writing import site_text

GAP = {'shelf': {'gap_m': 0.1, 'toward_deg': 90}}
SITE = {'name': 'shop', 'footprint_radius_m': 0.25, 'pose_error_m': 0.4,
        'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [12, 0]},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']],
        'places': {'dock': ['station', 'a'], 'shelf': ['storage', 'd']},
        'narrow': {'lanes': [['c', 'b', 0.9], ['c', 'd', 1.0]], 'places': GAP}}


def inserted(point):
    return insert_place(SITE, load_site(SITE), {}, 'new', 'storage', point).mapping['narrow']


@pytest.mark.parametrize('point, lanes', [
    ((6, 0), [['c', 'd', 1.0], ['b', 'new_node', 0.9], ['c', 'new_node', 0.9]]),
    ((6, 0.05), [['c', 'd', 1.0], ['b', 'new_node', 0.8], ['c', 'new_node', 0.8]]),
    ((8.5, 0), [['b', 'new_node', 0.9], ['d', 'new_node', 1.0]]),
    ((6, 2), [['c', 'd', 1.0], ['b', 'new_node_entry', 0.9], ['c', 'new_node_entry', 0.9]]),
    ((2, 0), SITE['narrow']['lanes'])])
def test_the_parts_of_a_narrow_lane_are_narrow(point, lanes):
    assert inserted(point) == {'lanes': lanes, 'places': GAP}


@pytest.mark.parametrize('aside_m, words', [(0.2, 'is 0.5 m wide'), (0.6, 'between its walls')])
def test_a_new_place_does_not_bend_a_narrow_lane_into_its_walls(aside_m, words):
    with pytest.raises(SiteError, match=words):
        inserted((6, aside_m))


def test_each_narrow_lane_has_a_line_that_keeps_its_comment():
    text = site_text(SITE, ()).replace('    - [c, d, 1.0]\n', '    - [c, d, 1.0]  # measured\n')
    assert drawing_in(text) == SITE
    edited = {**SITE, 'narrow': inserted((6, 0))}
    text = edited_text(text, edited)
    assert drawing_in(text) == edited and '# measured' in text


def test_the_check_counts_them_and_the_export_says_that_it_drops_them():
    site = load_site(SITE)
    assert report.facts(site)[-1].startswith('2 narrow lanes and 1 narrow place')
    assert 'narrow' in not_exported(site, SITE)


def test_a_draft_with_another_flaw_does_not_blame_the_racks_beside_a_narrow_lane():
    draft = {**SITE, 'racks': [[5, 0.45, 7, 1]], 'nodes': {**SITE['nodes'], 'lost': [0, 9]}}
    flaws = judge(draft).flaws
    assert flaws and not any('rack' in flaw.text for flaw in flaws)


@pytest.mark.parametrize('width_m, affects', [(0.8, True), (0.95, False)])
def test_a_live_change_lists_them_and_a_narrower_lane_concerns_every_robot(width_m, affects):
    now = first_drawing(load_site(SITE))
    changed = {**SITE, 'narrow': {'lanes': [['b', 'c', width_m], ['c', 'd', 1.0]]}}
    changes = changes_between(now, next_drawing(now, packed(site_text(changed, ()))))
    assert in_words(changes) == ['changed narrow lanes: b - c', 'changed narrow places: shelf']
    assert bool(ChangeImpact(changes).why_affected('r1', [0])) == affects
