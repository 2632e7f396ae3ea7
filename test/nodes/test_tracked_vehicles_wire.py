# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The messages with tracked vehicles and listed obstacles."""

from dataclasses import replace
from math import nan

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.domain.obstacle_list import ObstacleList, ReportedObstacle  # noqa: E402,I100
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle, TrackedVehicles  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.nodes.messages import obstacle_list_wire as convert  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.types import FleetView  # noqa: E402

WIRE = Wire('hall')
FORKLIFT = TrackedVehicle('forklift_1', 3.0, 4.0, 1.5, -2.0, 1.25, 'upper', 0.5)


def sent(*vehicles):
    msg = convert.write_positions(WIRE, TrackedVehicles(vehicles))
    return convert.read_positions(WIRE, msg).vehicles


def test_values_survive_and_empty_fields_get_their_defaults():
    bare = TrackedVehicle('f', 0.0, 0.0)
    assert sent(FORKLIFT, replace(bare, radius_m=0.0)) == (FORKLIFT, bare)
    found = ObstacleList((ReportedObstacle(-1, 2, 'person', 'r1', 1.0, 2.0, 3.0, 4.0),), (bare,))
    assert convert.read_list(WIRE, convert.write_list(WIRE, found)) == found


@pytest.mark.parametrize('vehicles', [[FORKLIFT] * 101, *([replace(FORKLIFT, **one)] for one in (
    {'vehicle': ''}, {'x_m': nan}, {'yaw_rad': 90.0}, {'speed_mps': 40.0}, {'radius_m': 50.0},
    {'age_s': -1.0}))])
def test_an_impossible_position_is_rejected(vehicles):
    with pytest.raises(WireError, match='TrackedVehicles.vehicles'):
        sent(*vehicles)


def test_the_fleet_status_has_one_delay_for_each_lane():
    view = FleetView(1, 'c1', 1, 1, ('c1',), (), (), (), 0, 0, 0, vehicle_lanes=((0, 1),),
                     vehicle_delays=bytes([15]))
    assert WIRE.read_view(WIRE.write_view(view)) == view
    with pytest.raises(WireError, match='vehicle_lanes'):
        WIRE.read_view(WIRE.write_view(replace(view, vehicle_delays=b'')))


def test_a_status_carries_the_dividers_of_thousands_of_deep_lanes():
    view = FleetView(1, 'c1', 1, 1, ('c1',), (), (), (), 0, 0, 0,
                     lane_dividers=tuple((node, node + 1) for node in range(5000)))
    assert WIRE.read_view(WIRE.write_view(view)) == view
