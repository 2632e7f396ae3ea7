# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Racks and deep lanes in a site file: what they mean, and which ones are refused."""

from copy import deepcopy
import json
from math import pi

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.storage_racks import facing_rad
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

HALL = {
    'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [4, 9], 'd': [0, 9], 'r': [0, -3],
              'f1': [4, 3], 'f2': [4, 6], 'l1': [7, 0], 'l2': [10, 0], 'l3': [13, 0]},
    'edges': [pair.split('-') for pair in
              'a-d a-b c-d a-r b-f1 f1-f2 f2-c b-l1 l1-l2 l2-l3'.split()],
    'places': {'top': ['storage', 'r', {'height_m': 3, 'side': 'left'}],
               'low': ['storage', 'r', {'height_m': 0, 'side': 'left'}], 'S': ['station', 'd'],
               **{node.upper(): ['storage', node] for node in ('f1', 'f2', 'l1', 'l2', 'l3')}},
    'deep_lanes': {'L': {'places': ['L1', 'L2', 'L3']},
                   'F': {'places': ['F1', 'F2'], 'access': 'fifo'}},
    'place_groups': {'floor': ['F', 'L']},
    'robots': {'short': {'names': 's*', 'reach_m': 1}}}


def hall(**parts):
    found = deepcopy(HALL)
    for key, part in parts.items():
        found[key] = {**found.get(key, {}), **part} if isinstance(part, dict) else part
    return found


def test_a_node_has_several_places_and_a_robot_type_reaches_some():
    site = load_site(HALL)
    node = site.node_named('r')
    assert [place.name for place in site.places_at(node)] == ['low', 'top']
    assert facing_rad(site, node) == pytest.approx(-pi / 2)
    assert [site.can_reach('s1', name) for name in ('low', 'top', 'S')] == [True, False, True]
    assert site.can_reach('other', 'top')
    with pytest.raises(SiteError, match='places for 1 robots'):
        site.place_robots(2)


def test_a_deep_lane_knows_its_ends_and_is_a_place_group():
    site = load_site(HALL)
    lane = site.deep_lane_of('F2')
    assert (site.node_names[lane.entry], site.node_names[lane.exit]) == ('b', 'c')
    assert lane.is_fifo and not site.deep_lanes['L'].is_fifo
    assert site.place_groups['floor'] == ('F1', 'F2', *site.place_groups['L'])


def test_a_failed_scenario_points_out_a_place_that_is_missing_from_its_lane(tmp_path, capsys):
    path = tmp_path / 'scenario.yaml'
    path.write_text(json.dumps({
        'site': hall(deep_lanes={'L': {'places': ['L2', 'L3']}}), 'robots': {'r1': {'at': 'S'}},
        'duration_s': 1, 'orders': [{'order_id': 'a', 'kind': 'move', 'pick': 'S', 'drop': 'L'}]}))
    assert main(['simulate', str(path)]) == 1
    assert 'hint: robots drive over L1 to reach the deep lane L' in capsys.readouterr().err
    with pytest.raises(SiteError, match='this is a scenario'):
        load_site(path)


def test_the_levels_of_a_rack_share_one_docking_space():
    site = load_site(hall(docking=dict.fromkeys(('low', 'top'), {'distance_m': 1})))
    assert len(site.docks_at(site.node_named('r'))) == 2


@pytest.mark.parametrize('key, part, cause', [
    ('places', {'x': ['storage', 'r', {'side': 'left'}]}, 'low and x share the node r'),
    ('places', {'x': ['station', 'r', {'height_m': 1}]}, 'only storage places or only stations'),
    ('places', {'x': ['charger', 'a', {'height_m': 1}]}, 'x is a charger place'),
    ('places', {'x': ['storage', 'r', {'height_m': 1500}]}, 'from 0 to 50'),
    ('places', {'x': ['storage', 'r', {'height': 1}]}, 'height_m'),
    ('places', {'x': ['storage', 'r', {'height_m': 1}, {'side': 'left'}]}, 'one pair of braces'),
    ('places', {'x': ['storage', 'r', {'side': 'up'}]}, 'left or right'),
    ('places', {'x': ['storage', 'a', {'side': 'left'}]}, 'ambiguous at x'),
    ('places', {'x': ['storage', 'l1', {'height_m': 1}]}, 'cannot stack'),
    ('headings', [{'places': ['low'], 'yaw_deg': 0}, {'places': ['top'], 'yaw_deg': 180}],
     'low and top share the node r, but have different headings'),
    ('robots', {'x': {'names': 'x', 'reach_m': [2, 1]}}, 'lowest, highest'),
    ('nodes', {'l2': [5.2, 4.5], 'l3': [9, 6]}, 'too close to the load at L2'),
    ('deep_lanes', {'L': ['L1']}, 'must be like'),
    ('deep_lanes', {'L': {'places': ['L3']}}, 'at least two'),
    ('deep_lanes', {'L': {'places': ['L1', 'L4']}}, 'unknown places: L4'),
    ('deep_lanes', {'L': {'places': ['L1', 'S']}}, 'S is not a storage place'),
    ('deep_lanes', {'L': {'places': ['L3', 'L2', 'L1']}}, 'from the entry inwards'),
    ('deep_lanes', {'L': {'places': ['L1', 'L3']}}, 'joins l1 and l3'),
    ('deep_lanes', {'L': {'places': ['L1', 'L2']}}, 'must be a dead end'),
    ('deep_lanes', {'L': {'places': ['L2', 'L3'], 'access': 'fifo'}}, 'exactly one exit'),
    ('deep_lanes', {'M': {'places': ['L2', 'L3']}}, 'already listed in the deep lane L'),
    ('place_groups', {'L': ['top']}, 'name of a deep lane'),
    ('edges', HALL['edges'][1:], 'when the deep lanes hold loads'),
    ('edges', [*HALL['edges'], ['l2', 'c']], 'cannot branch')])
def test_an_impossible_rack_or_lane_is_refused_with_its_cause(key, part, cause):
    with pytest.raises(SiteError, match=cause):
        load_site(hall(**{key: part}))


@pytest.mark.parametrize('parts, places, words', [
    ({'places': {'top': ['storage', 'r', {'height_m': 4, 'side': 'left'}]}}, ('top',), 'height'),
    ({'deep_lanes': {'F': {'places': ['F2', 'F1'], 'access': 'fifo'}}}, ('F1', 'F2'), 'deep lane'),
    ({'headings': [{'places': ['low'], 'yaw_deg': 90}]}, ('low', 'top'), 'robots face another'),
    ({'headings': [{'places': ['low'], 'yaw_deg': -85}]}, (), ''),
    ({'nodes': {'l3': [14, 0]}}, ('L1', 'L2', 'L3'), 'deep lane')])
def test_places_of_a_changing_rack_or_lane_are_not_used_during_the_change(parts, places, words):
    assert load_site(hall(**parts)).hash != load_site(HALL).hash
    now = first_drawing(load_site(HALL))
    coming = next_drawing(now, packed(json.dumps(hall(**parts))))
    changes = changes_between(now, coming)
    assert changes.places == places and words in ' '.join(in_words(changes))
    assert HALL['places'].keys() - site_of(coming, now, Ways.BOTH).places.keys() == set(places)
    for lane in changes.new.deep_lanes.values():
        assert lane.nodes == changes.new.nodes_of(lane.places)
