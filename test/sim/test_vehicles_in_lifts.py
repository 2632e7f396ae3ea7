# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""VDA 5050 vehicles with a map for each level ride lifts, which they do not notice themselves."""

from dataclasses import replace
from math import hypot, radians

from device_trials import fail_and_check, OPTIONS
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.integrations.vda5050.navigation.map_transform import MapTransform
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.virtual import VirtualVehicle
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import VehicleSetup
from robot_swarm_orch.sim.network import NetworkOptions
from test_lifts import house

FRAMES = {'ground': MapTransform(3.0, -5.0, radians(30.0)),
          'upper': MapTransform(-7.0, 41.0, radians(-100.0))}
MAPS = tuple(MapSettings(level, level, frame) for level, frame in FRAMES.items())
LOSSY = NetworkOptions(delay_s_mean=0.02, loss_ratio=0.1, duplicate_ratio=0.1)


class Counting(VirtualVehicle):
    """Counts its changes of map, and may disobey them."""

    obeys, changes = True, 0

    def put(self, where):
        self.changes += self.obeys and where['mapId'] != self.map_id
        return self.obeys and super().put(where)


def fleet_of(robots, bought, seed=1, lifts=(('lift', 1),), maps=MAPS, **more):
    """Return a fleet on two levels."""
    vehicles = VehicleSetup(tuple(bought), options=VehicleOptions(maps=maps), **more)
    fleet = SimFleet(house(dict(lifts)), robots, seed, replace(OPTIONS, vehicles=vehicles))
    for one in fleet.bought.values():
        one.robot.__class__ = Counting
    return fleet


def is_riding(fleet):
    """Return whether the lift is on its way with the first robot."""
    lift = fleet.doors.lifts['lift']
    at = fleet.world.x[0], fleet.world.y[0]
    return lift.ridden > 0.5 and hypot(*(lift.stops[lift.at] - at)) < 0.3


@pytest.mark.tier('commit')
def test_a_vehicle_delivers_upstairs_although_the_adapter_restarts_during_the_ride():
    fleet = fleet_of(1, ('r001',))
    fleet.run(200.0, until=lambda: is_riding(fleet))
    assert is_riding(fleet)
    fleet.kill_robot('r001')
    fleet.run(8.0)
    fleet.restart_robot('r001')
    fleet.run(100.0, until=lambda: fleet.client.done_s)
    assert fleet.client.done_s and fleet.judges.violations() == []
    assert fleet.bought['r001'].robot.map_id == 'upper' and fleet.world.y[0] > 15.0


@pytest.mark.tier('commit')
def test_a_vehicle_that_keeps_its_map_stays_in_the_cabin_and_is_reported():
    fleet = fleet_of(1, ('r001',))
    fleet.bought['r001'].robot.obeys = False
    fleet.run(200.0, until=lambda: is_riding(fleet))
    fleet.run(15.0)
    vehicle = fleet.robots['r001'].hardware.vehicle
    assert 'has not changed its map' in str(vehicle.troubles()) and vehicle.released.is_over
    fleet.bought['r001'].robot.obeys = True
    fleet.run(100.0, until=lambda: fleet.client.done_s)
    assert fleet.client.done_s and fleet.judges.violations() == []


@pytest.mark.parametrize('maps', [(), MAPS[:1]])
def test_a_vehicle_without_a_map_of_each_level_is_refused(maps):
    with pytest.raises(ConfigError, match='cannot use lifts.*`maps`'):
        fleet_of(1, ('r001',), maps=maps)


@pytest.mark.tier('rotation')
def test_vehicles_of_all_versions_share_a_lift_with_a_native_robot_over_a_lossy_broker():
    fleet = fleet_of(4, ('r001', 'r002', 'r003'), broker=LOSSY)
    vehicles = [one.robot for one in fleet.bought.values()]
    fleet.run(900.0, until=lambda: all(one.changes >= 2 for one in vehicles))
    assert all(one.changes >= 2 for one in vehicles) and len(fleet.client.done_s) >= 3
    assert fleet.judges.violations() == []


@pytest.mark.tier('rotation', but='0')
@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(2))
def test_no_vehicle_is_in_a_closing_lift_whatever_fails(seed):
    fleet = fleet_of(4, ('r001', 'r002', 'r003'), seed, (('north', 2), ('south', 0)), broker=LOSSY)
    fail_and_check(fleet, seed, 200.0)
    assert any(one.robot.changes for one in fleet.bought.values())
