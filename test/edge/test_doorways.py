# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which doorways a robot may not enter though it was given them."""

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.reservation.doorways import shut_ahead
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Pose

SITE = load_site({'name': 'hall', 'nodes': {'a': [0, 0], 'd': [6, 0], 'b': [12, 0]},
                  'edges': [['a', 'd'], ['d', 'b']], 'devices': {'gate': {'nodes': 'd'}}})
A, D, B = map(SITE.node_named, 'adb')
HELD = frozenset((A, D, B))


def shut(x_m, speed_mps=0.0, open_nodes=(), nodes=(A, D, B)):
    return shut_ahead(Track(roadmap_of(SITE), RobotConfig(), nodes), HELD, frozenset(open_nodes),
                      Pose(x_m, 0.0, 0.0), speed_mps)


def test_a_doorway_is_entered_only_while_the_lease_names_it():
    assert shut(0.0) == {D}
    assert shut(0.0, open_nodes=[D]) == frozenset()


def test_a_robot_on_its_way_stops_before_a_door_that_shuts_if_it_still_can():
    assert shut(3.0, 1.0) == {D}
    assert shut(5.0, 1.0) == frozenset(), 'it would stop in the doorway'


def test_who_is_in_the_doorway_goes_on_out_of_it():
    assert shut(6.0) == frozenset()
    assert shut(7.0, nodes=(D, B)) == frozenset()
