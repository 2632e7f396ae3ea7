# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Streets on which robots drive slowly."""

from math import inf

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, OrderState

SLOW_MPS = 0.5
# Two ways from a to c: by b it is nearer, and slow.
HALL = {'name': 'hall',
        'nodes': {'a': [0, 0], 'b': [8, 0], 'c': [16, 0], 'd': [16, 4], 'e': [0, 4]},
        'edges': [['a', 'b', 'both', SLOW_MPS], ['b', 'c', 'both', '0.5'], ['c', 'd'], ['d', 'e'],
                  ['e', 'a']],
        'places': {'start': ['parking', 'a'], 'half': ['station', 'b'], 'goal': ['station', 'c']}}


def test_a_street_may_have_a_speed_limit():
    site = load_site(HALL)
    a, b, c, d = map(site.node_named, 'abcd')
    assert (site.speed_mps(a, b), site.speed_mps(b, a), site.speed_mps(c, d)) == (0.5, 0.5, inf)
    assert load_site({**HALL, 'edges': [edge[:3] for edge in HALL['edges']]}).hash == site.hash


@pytest.mark.parametrize('limit', ['fast', 0, -1, True, '0,5'])
def test_a_limit_that_is_none_is_refused(limit):
    with pytest.raises(SiteError, match='its speed limit is'):
        load_site({**HALL, 'edges': [['a', 'b', 'both', limit], *HALL['edges'][1:]]})


def test_who_is_in_a_hurry_drives_round_a_slow_street():
    site = load_site(HALL)
    a, c, e = map(site.node_named, 'ace')
    assert e in Planner(site, RobotConfig()).route(a, 0.0, c)


@pytest.mark.tier('commit')
def test_a_robot_keeps_to_the_limit_from_its_first_metre_on():
    cluster = SimFleet(load_site(HALL), 1, 1, FleetOptions(orders=False))
    cluster.run(5.0)
    order = Order('go', 'go', OrderKind.GO, '', 'half')
    fastest, done = 0.0, []
    cluster.listeners.append(lambda name, outputs: done.extend(
        status for status in outputs.statuses if status.state == OrderState.DONE))
    cluster.replicas[cluster.leader()].submit(cluster.now_s, order)
    while not done and cluster.now_s < 60.0:
        cluster.run(0.1)
        fastest = max(fastest, float(cluster.world.v[0]))
    assert done and 0.9 * SLOW_MPS < fastest < 1.02 * SLOW_MPS
