# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A pick and a pass end well in a simulated fleet, despite restarts and rejections."""

from edited_vehicle import edit, string_limits, without_action_types
import pytest
from robot_swarm_orch.coordinator.site_changes import SiteChanges
from robot_swarm_orch.edge.tick.membership import rejoin
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from test_obstacles_and_corridors import CARTON, hall, Trip

pytestmark = pytest.mark.tier('commit')

STORE = {'name': 'store', 'nodes': {'p': [0, 0], 'r': [2, 0], 's': [4, 0]},
         'edges': [['p', 'r'], ['r', 's']],
         'places': {'west': ['parking', 'p'], 'rack': ['storage', 'r'], 'out': ['station', 's']}}


def transport():
    """Return a trip on which a vehicle of version 2.1 moves a pallet."""
    return Trip(STORE, corridors=True, lidar=False, pallets={'stock': {'rack': 'PAL-7'}},
                orders=[{'order_id': 'a', 'kind': 'move', 'load_id': 'PAL-7', 'drop': 'out',
                         'at_s': 2}])


def restart_adapter(trip):
    trip.fleet.kill_robot('r1')
    trip.until(trip.fleet.now_s + 1.0)
    trip.fleet.restart_robot('r1')


def rejoin_fleet(trip):
    """Do what a site message with another hash makes the agent do."""
    rejoin(trip.fleet.robots['r1'].agent)


@pytest.mark.parametrize('edits', [
    {'factsheet': string_limits(idLen=32)}, {'factsheet': string_limits(idNumericalOnly=True)},
    {'state': without_action_types}], ids=['short_ids', 'numeric_ids', 'no_action_type'])
def test_the_stock_is_true_after_an_adapter_restart_during_a_pick(edits):
    trip = transport()
    edit(trip.vehicle, **edits)
    assert trip.until(20, lambda: any(
        one['actionStatus'] == 'RUNNING' for one in trip.vehicle.errand.actions.values()))
    restart_adapter(trip)
    trip.arrives_by(50)
    assert len({action['actionId'] for one in trip.received for node in one.get('nodes', ())
                for action in node['actions'] if action['actionType'] == 'pick'}) == 1


def test_a_vehicle_that_rejects_its_corridor_drives_on_when_the_obstacle_has_gone():
    site = hall(0, passing={'free_m': 2.0})
    trip = Trip(site, Obstacle(7.0, -0.5, 0.2, 'box', 0.0, 25.0), corridors=True)
    orders = edit(trip.vehicle, rejects=lambda order: any(
        node['nodeId'] not in site['nodes'] for node in order['nodes'][1:]) and 'noRouteError')
    trip.arrives_by(50)
    assert len({one['orderId'] for one in orders if 'corridor' in str(one)}) == 1


@pytest.mark.parametrize('interrupt', [restart_adapter, rejoin_fleet])
@pytest.mark.parametrize('x_m', [7.0, *(pytest.param(x_m, marks=pytest.mark.tier('rotation'))
                                        for x_m in (6.4, 8.0, 9.0))])
def test_a_vehicle_beside_its_lane_finishes_the_pass(interrupt, x_m):
    trip = Trip(hall(0, passing={'free_m': 2.0}), CARTON, corridors=True)
    assert trip.until(40, lambda: trip.corridor_orders and trip.fleet.world.x[0] >= x_m)
    interrupt(trip)
    trip.arrives_by(70)
    assert trip.furthest_y_m > 0.3


def test_a_vehicle_that_cannot_return_either_tries_the_way_ahead_again():
    trip = Trip(hall(0, passing={'free_m': 2.0}), CARTON, corridors=True)
    assert trip.until(40, lambda: trip.corridor_orders and trip.fleet.world.x[0] >= 7.0)
    trip.fleet.world.obstacles += (Obstacle(8.8, 0.7, 0.6, 'forklift', 0.0, 36.0),
                                   Obstacle(5.8, 0.4, 0.6, 'forklift'))
    trip.arrives_by(90)
    assert len({one['orderId'] for one in trip.corridor_orders}) >= 3


def test_the_first_site_message_of_a_new_fleet_has_the_hash_of_its_site(monkeypatch):
    word, hashes = SiteChanges.word, []

    def recorded(self, now_s):
        if (message := word(self, now_s)) is not None:
            hashes.append(message.hash)
        return message
    monkeypatch.setattr(SiteChanges, 'word', recorded)
    trip = Trip(hall(0), coordinators=3, step_s=0.01)
    assert trip.until(5, lambda: hashes)
    assert hashes[0] == trip.fleet.robots['r1'].agent.book.site_hash != 0
