# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A vehicle whose map is turned and shifted against the site works; a bad fit names its cause."""

from cmath import rect
from dataclasses import replace
from math import pi

from edge_rig import corner_site, grid_drawing
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import factsheet_of
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import read_maps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import CommandKind, Mode, Outcome, Pose
from vda_rig import VdaRig
import yaml

SPOTS = (0j, 8 + 0j, 8 + 6j, 1 + 7j, 4 + 3j)


def points(change=lambda point: point, spots=SPOTS):
    """Return pairs for a map whose origin is at (10, -4), turned by 90 degrees."""
    seen = [change((spot - (10 - 4j)) * rect(1.0, -pi / 2)) for spot in spots]
    return [{'site': [spot.real, spot.imag], 'vehicle': [point.real, point.imag]}
            for spot, point in zip(spots, seen)]


def moved(by_m):
    """Return pairs of which the third was measured wrongly."""
    pairs = points()
    pairs[2]['vehicle'][0] += by_m
    return pairs


@pytest.mark.parametrize('version, entry', [
    ('2.0', {'points': moved(0.02)}), ('2.1', {'points': moved(0.02)}),
    ('3.0', {'transform': {'x': 10, 'y': -4, 'degrees': 90}, 'error_m': 0.015})])
def test_a_vehicle_drives_in_its_own_frame_and_the_residual_is_pose_error(version, entry):
    rig = VdaRig(corner_site(), version=version, options=VehicleOptions(maps=read_maps([entry])))
    rig.body.odometry = replace(rig.body.odometry, pose=Pose(4.0, 10.0, -pi / 2))
    assert rig.run(5.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < 5.0
    rig.send(CommandKind.GO, 4)
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    pose, seen = rig.body.odometry.pose, rig.vehicle.odometry()
    assert (pose.x_m, pose.y_m, seen.pose.yaw_rad) == pytest.approx((6.0, 4.0, pi / 2), abs=0.06)
    assert 0.005 < seen.pose_error_m < 0.02


def test_an_error_that_does_not_fit_the_site_is_refused_at_start():
    with pytest.raises(ConfigError, match='vehicle r1, map corner: error_m is 0.2'):
        VdaRig(corner_site(), options=VehicleOptions(maps=read_maps([{'error_m': 0.2}])))


@pytest.mark.parametrize('pairs, status, text', [
    (points(), 0, 'x 10.000 m, y -4.000 m, 90.000 degrees'),
    (points(complex.conjugate), 1, 'mirror image'),
    (points(lambda point: 1000 * point), 1, 'in millimeters'),
    (points(lambda point: point / 1.05), 1, 'is 1.05 m on the site'),
    (points(lambda point: 0j), 1, 'all vehicle points are the same'),
    (points(spots=(0j, 2 + 2j, 7 + 7j)), 1, 'on one line'),
    (points()[:2], 1, 'at least 3'),
    (moved(0.5), 1, 'pair 3 (8, 6) is an outlier, 0.500 m off'),
    ([{'site': 'n9_9', 'vehicle': [0, 0]}], 1, "no place or node 'n9_9'")])
def test_the_command_prints_the_fit_or_why_there_is_none(tmp_path, capsys, pairs, status, text):
    site, vehicles = tmp_path / 'site.yaml', tmp_path / 'vehicles.yaml'
    site.write_text(yaml.safe_dump(grid_drawing()))
    vehicles.write_text(yaml.safe_dump({'vehicles': [{
        'robot': 'agv1', 'manufacturer': 'KIT', 'version': '2.1', 'serial_number': '1',
        'maps': [{'points': pairs}]}]}))
    assert main(['map', 'transform', str(site), str(vehicles)]) == status
    assert text in capsys.readouterr()[status]


@pytest.mark.parametrize('array', ['order.edges', 'state.edgeStates'])
def test_a_limit_on_edges_limits_the_nodes_of_an_order(array):
    sheet = factsheet_of({'protocolLimits': {'maxArrayLens': {array: 2}}}, Dialect('2.1'))
    assert sheet.nodes == 3


def test_the_virtual_vehicle_takes_a_position_on_another_map_only_if_that_is_complete():
    vehicle = VdaRig(corner_site()).robot_side
    assert not vehicle.put({'mapId': 'upper', 'x': 1.0}) and vehicle.map_id == 'corner'
    assert vehicle.put({'mapId': 'upper', 'x': 1.0, 'y': 2.0, 'theta': 0.5})
    assert (vehicle.map_id, vehicle.moved_to) == ('upper', Pose(1.0, 2.0, 0.5))
