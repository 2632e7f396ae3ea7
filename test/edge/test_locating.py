# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that somebody put down finds the node that it stands on."""

from math import dist, nan
from pathlib import Path
from random import Random

import pytest
from robot_swarm_orch.edge.track.nearest_node import node_below, STRAY_M
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Pose

CONFIG = Path(__file__).parents[2] / 'config'


@pytest.mark.parametrize('name', ['site', 'free_zone_site', 'two_floors_site'])
def test_the_node_below_a_robot_is_the_one_that_a_look_at_all_nodes_finds(name):
    site, random, found = load_site(str(CONFIG / f'{name}.yaml')), Random(1), set()
    roadmap = Roadmap(site)
    for node in random.choices(site.points, k=100):
        x_m, y_m = (value + random.uniform(-0.4, 0.4) for value in roadmap.points[node])
        near = [one for one in site.points if site.free_zone_at(one) is None
                and dist(roadmap.points[one], (x_m, y_m)) <= STRAY_M]
        assert node_below(roadmap, Pose(x_m, y_m, 0.0)) == tuple(near[:1])
        found.add(bool(near))
    assert found == {True, False}
    assert node_below(roadmap, Pose(nan, 0.0, 0.0)) == ()
