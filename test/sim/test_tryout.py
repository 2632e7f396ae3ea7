# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A drawn hall is tried with robots: how many orders it does, and where they wait."""

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.site_trial import try_out
from robot_swarm_orch.site import load_site

# One aisle is the only way from the racks to the station, and back.
NARROW = load_site({
    'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [9, 0], 'e': [9, 3], 'f': [6, 3],
              'g': [3, 3], 'h': [0, 3], 'p': [3, -3], 'q': [6, -3]},
    'edges': [['a', 'b', 'oneway'], ['b', 'c', 'oneway'], ['c', 'd', 'oneway'],
              ['d', 'e', 'oneway'], ['e', 'f', 'oneway'], ['f', 'g', 'oneway'],
              ['g', 'h', 'oneway'], ['h', 'a', 'oneway'], ['b', 'p'], ['c', 'q']],
    'places': {'rack_1': ['storage', 'f'], 'rack_2': ['storage', 'g'], 'dock': ['station', 'd'],
               'park_1': ['parking', 'p'], 'park_2': ['parking', 'q']}})


@pytest.mark.tier('commit')
def test_a_hall_says_what_it_does_an_hour_and_where_robots_wait():
    told = list(try_out(NARROW, 2, duration_s=400.0, settle_s=40.0))
    assert [one.time_s for one in told[:3]] == pytest.approx([10.0, 20.0, 30.0])
    last = told[-1]
    assert last.orders >= 12 and last.orders_per_hour == pytest.approx(10.0 * last.orders)
    assert last.orders_per_hour == pytest.approx(last.without_traffic, rel=0.3)
    assert sum(last.waits_s.values()) > 0.0 and last.bottleneck and not last.stuck


def test_a_hall_without_places_for_orders_is_refused():
    bare = load_site({'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                      'places': {'p': ['parking', 'a']}})
    with pytest.raises(SiteError, match='needs storage places and stations'):
        next(try_out(bare, 1))


@pytest.mark.tier('commit')
def test_robots_have_lidars_for_the_narrow_lanes_of_a_site_without_a_building():
    site = load_site({
        'footprint_radius_m': 0.25, 'pose_error_m': 0.4,
        'nodes': {'a': [0, 0], 'b': [1.6, 0], 'c': [3.2, 0], 'p': [0, 2]},
        'edges': [['a', 'b'], ['b', 'c'], ['a', 'p']],
        'places': {'rack': ['storage', 'a'], 'dock': ['station', 'c'], 'park': ['parking', 'p']},
        'racks': [[2.35, 0.45, 2.45, 3], [2.35, -3, 2.45, -0.45]],
        'narrow': {'lanes': [['b', 'c', 0.9]]}})
    first = next(told for told in try_out(site, 1, duration_s=90.0, settle_s=0.0) if told.orders)
    assert first.contacts == 0
