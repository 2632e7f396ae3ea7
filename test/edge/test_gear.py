# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that can drive backwards leave dead ends without turning round."""

from math import pi

import numpy as np
import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.motion import Reckoner
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion, Odometry, Pose, Scan, STANDSTILL

pytestmark = pytest.mark.tier('commit')

CONFIG = RobotConfig(backwards_mps=0.5)


def ring(count=4):
    """Return a one-way ring with a shelf, a desk or a parking place in a dead end at each node."""
    points = [(2.0 * i, 0.0) for i in range(count)] + [(2.0 * i, 4.0) for i in range(count)][::-1]
    nodes = {f's{i}': point for i, point in enumerate(points)}
    edges = [[f's{i - 1}' if i else f's{2 * count - 1}', f's{i}', 'oneway']
             for i in range(2 * count)]
    places = {}
    for i, (x, y) in enumerate(points):
        nodes[f'd{i}'] = (x, y - 2.0 if y == 0.0 else y + 2.0)
        edges.append([f's{i}', f'd{i}'])
        kind = 'storage' if i < count else ('station', 'parking')[i % 2]
        places[f'{kind}_{i}'] = [kind, f'd{i}']
    return load_site({'nodes': nodes, 'edges': edges, 'places': places})


SITE = ring()


def drives(backwards_mps):
    """Return how far robots drove in dead ends and on the ring, backwards [m], and orders done."""
    fleet = SimFleet(SITE, 2, 3, FleetOptions(
        robot=RobotConfig(backwards_mps=backwards_mps),
        coordinator=CoordinatorConfig(voters=('c1',)), step_s=COARSE_STEP_S))
    aside = ring_m = 0.0
    while fleet.now_s < 240.0:
        fleet.run(0.1)
        back, y = np.minimum(fleet.world.v, 0.0) * -0.1, fleet.world.y
        beside = (y < -0.1) | (y > 4.1)
        aside, ring_m = aside + back[beside].sum(), ring_m + back[~beside].sum()
    assert fleet.judges.violations() == [] and not fleet.stuck(60.0)
    return aside, ring_m, len(fleet.client.done_s)


def test_a_robot_backs_out_of_dead_ends_and_turns_on_the_street():
    aside_m, ring_m, done = drives(0.5)
    assert aside_m > 5.0 and ring_m < 0.2 * aside_m and done


def test_robots_that_cannot_drive_backwards_never_do():
    assert drives(0.0)[:2] == (0.0, 0.0)


def must_change(scan, yaw_rad=-pi / 2):
    """Return whether a robot that faces the end of a dead end shall leave it backwards."""
    end, street = SITE.node_named('d1'), SITE.node_named('s1')
    track = Track(roadmap_of(SITE), CONFIG, (end, street, SITE.node_named('s2')))
    body = Odometry(Pose(*SITE.xy[end].tolist(), yaw_rad), STANDSTILL, 0.0)
    held = frozenset(SITE.lock_set(end, street))
    gear = DrivingDirection(CONFIG, Reckoner(CONFIG), Limiter(CONFIG))
    return gear.must_change(body, track.base(held, body.pose.x_m, body.pose.y_m), track, scan)


def scan(ranges=360, **more):
    return Scan(np.full(ranges, 20.0), -pi, 2.0 * pi / ranges, 30.0, 0.0, **more)


def test_nobody_drives_where_the_laser_does_not_look():
    assert must_change(scan())
    assert not must_change(scan(view=(-0.75 * pi, 1.5 * pi)))
    assert not must_change(None)
    behind = scan()
    behind.ranges_m[:20] = np.nan
    assert not must_change(behind)


def test_who_faces_the_way_out_drives_ahead():
    assert not must_change(scan(), pi / 2)


def test_the_base_and_others_hear_of_a_robot_by_its_front():
    gear = DrivingDirection(CONFIG, Reckoner(CONFIG), Limiter(CONFIG))
    gear.is_back = True
    seen = Odometry(Pose(1.0, 2.0, 0.5), Motion(-0.3, 0.1), 0.0)
    inside = gear.see(Inputs(0.0, 0.0, seen, scan(view=(-1.0, 2.0))))
    assert inside.odometry.motion == Motion(0.3, 0.1)
    assert inside.odometry.pose.yaw_rad == pytest.approx(0.5 - pi)
    assert inside.scan.view == (pi - 1.0, 2.0)
    assert gear.say(Outputs(Motion(0.3, 0.1))).motion == seen.motion


def test_a_robot_that_must_see_its_lane_does_not_drive_backwards():
    with pytest.raises(ConfigError, match='camera_required and backwards_mps'):
        RobotConfig(backwards_mps=0.5, camera=True, camera_required=True)
