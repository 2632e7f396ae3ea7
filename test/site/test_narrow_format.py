# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site key `narrow`: what it allows, what it leaves alone, and its errors."""

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site

PLAIN = {'footprint_radius_m': 0.25, 'pose_error_m': 0.4,
         'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [3, 1.4]},
         'edges': [['a', 'b'], ['b', 'c', 'both', 0.2], ['b', 'd']],
         'places': {'shelf': ['storage', 'a'], 'desk': ['station', 'd']}}
DOOR = [[1.4, 0.45, 1.6, 3], [1.4, -3, 1.6, -0.45]]
BOX = {'names': 'b*', 'footprint': [[0.2, 0.15], [-0.2, 0.15], [-0.2, -0.15], [0.2, -0.15]]}
LANES = [['b', 'a', 0.9], ['b', 'c', 1.0]]


@pytest.mark.parametrize('robots', [{}, {'box': BOX}])
def test_only_a_narrow_lane_may_pass_a_door(robots):
    with pytest.raises(SiteError, match='a - b'):
        load_site({**PLAIN, 'robots': robots, 'racks': DOOR})
    site = load_site({**PLAIN, 'robots': robots, 'racks': DOOR, 'narrow': {'lanes': LANES}})
    assert site.narrow[0, 1] == site.narrow[1, 0] == 0.9
    assert (site.speed_mps(0, 1), site.speed_mps(1, 2)) == (0.4, 0.2)


def test_narrow_lanes_are_reserved_like_others():
    plain, narrow = load_site(PLAIN), load_site({**PLAIN, 'narrow': {'lanes': LANES}})
    assert plain.hash == load_site({**PLAIN, 'narrow': {'lanes': []}}).hash != narrow.hash
    for lane in narrow.narrow:
        assert narrow.lock_set(*lane) == plain.lock_set(*lane)
        assert narrow.release_m(*lane) == plain.release_m(*lane)


@pytest.mark.parametrize('narrow, error', [
    ({'lane': []}, 'unknown key lane'),
    ({'lanes': [['a', 'b']]}, r'must be like \[a, b, 0.9\]'),
    ({'lanes': [['a', 'b', 0, 9]]}, 'decimal point'),
    ({'lanes': [['a', 'b', 90]]}, 'in meters'),
    ({'lanes': [['shelf', 'b', 0.9]]}, 'lanes join nodes, not places'),
    ({'lanes': [['a', 'x', 0.9]]}, 'there is no node x'),
    ({'lanes': [['a', 'c', 0.9]]}, 'no straight lane joins a and c'),
    ({'lanes': [['a', 'b', 0.65]]}, 'is 0.65 m wide, and robots need 0.70 m'),
    ({'lanes': LANES, 'places': {'rack': {}}}, 'there is no place rack'),
    ({'lanes': LANES, 'places': {'shelf': {'gap_m': 0.1}}}, 'must be like {gap_m'),
    ({'lanes': LANES, 'places': {'shelf': {'gap_m': 0.02, 'toward_deg': 0}}}, 'gap_m is 0.02'),
    ({'lanes': LANES, 'places': {'desk': {'gap_m': 0.1, 'toward_deg': 0}}}, 'on no narrow lane')])
def test_an_error_names_the_entry(narrow, error):
    with pytest.raises(SiteError, match=error):
        load_site({**PLAIN, 'narrow': narrow})
