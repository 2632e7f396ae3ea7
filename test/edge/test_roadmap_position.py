# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a robot can still stop, when its driver has a way of its own."""

from types import SimpleNamespace

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion, Odometry, Pose


def test_a_vehicle_that_keeps_to_a_shorter_way_is_committed_to_its_end():
    site = load_site({'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'side': [0, 2]},
                      'edges': [['a', 'b'], ['b', 'c'], ['a', 'side']]})
    a, b, c, side = map(site.node_named, ('a', 'b', 'c', 'side'))
    where = RoadmapPosition(
        site, None, RobotConfig(speed_mps=2.0), SimpleNamespace(held=(a, b, c, side)),
        SimpleNamespace(is_inside=lambda *_: False), SimpleNamespace(committed=(a, side)))
    track = where.begin((a, b, c))
    seen = Odometry(Pose(0.0, 0.0, 0.0), Motion(2.0, 0.0), 0.0, 0.0)
    assert track.committed(0.0, 0.0, 2.0) == 2
    where.sense(track, seen, seen, 2.0, c)
    assert track.nodes == (a, side) and where.committed == 1


def test_a_released_way_may_begin_with_a_lane_that_the_site_no_longer_has():
    site = load_site({'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'side': [2, 2]},
                      'edges': [['a', 'side'], ['side', 'c'], ['b', 'c']]})
    a, b, c = map(site.node_named, 'abc')
    assert roadmap_of(site).locked_on((a, b, c), 2.0, 0.0) >= {b, c}
