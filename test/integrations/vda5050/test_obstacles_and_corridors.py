# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Vehicles that an obstacle stops: reports, detours and corridors, in a simulated fleet."""

import json
from math import inf

import pytest
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from test_schemas import schema

pytestmark = pytest.mark.tier('commit')

CARTON = Obstacle(7.0, -0.5, 0.2, 'box')
TRUCK = [[0.6, 0.3], [-0.4, 0.3], [-0.4, -0.3], [0.6, -0.3]]


def hall(detour_m=5, **keys):
    """Return the lanes b0 to b4 along x, with a parallel detour from b1 to b3 unless it is 0."""
    nodes = {f'b{index}': [4 * index, 0] for index in range(5)}
    edges = [[f'b{index}', f'b{index + 1}'] for index in range(4)]
    if detour_m:
        nodes.update(t1=[4, detour_m], t2=[8, detour_m], t3=[12, detour_m])
        edges += [['b1', 't1'], ['t1', 't2'], ['t2', 't3'], ['t3', 'b3']]
    return {'name': 'hall', 'nodes': nodes, 'edges': edges,
            'places': {'west': ['parking', 'b0'], 'east': ['station', 'b4']}, **keys}


def forklift(x_m=7.0, until_s=inf):
    return Obstacle(x_m, 0.0, 0.6, 'forklift', 0.0, until_s)


class Trip:
    """The vehicle r1 drives from west to east."""

    def __init__(self, site, *obstacles, corridors=False, others=(), **keys):
        self.run = Run(load_scenario({
            'site': site, 'lidar': True, 'step_s': 0.1, 'duration_s': 500,
            'robots': {'r1': {'at': 'west', 'vda5050': True, 'corridors': corridors},
                       **dict(others)},
            'orders': [{'order_id': 'a', 'kind': 'go', 'drop': 'east', 'robot': 'r1'}], **keys}))
        fleet = self.fleet = self.run.fleet
        fleet.world.obstacles, self.vehicle = obstacles, fleet.bought['r1'].robot
        self.received, self.furthest_y_m, hear = [], 0.0, self.vehicle.hear
        self.vehicle.hear = lambda topic, payload: (
            self.received.append(json.loads(payload)), hear(topic, payload))

    def until(self, time_s, condition=lambda: False):
        """Run until a time, or until a condition holds; return whether it does."""
        while self.fleet.now_s < time_s and not condition():
            self.run.director.act()
            self.fleet.step()
            self.furthest_y_m = max(self.furthest_y_m, self.y_m)
        assert not self.fleet.judges.violations()
        return condition()

    def arrives_by(self, time_s):
        """Assert that the order is done in time."""
        assert self.until(time_s, lambda: self.fleet.finished_orders), self.fleet.why('r1')
        assert self.fleet.history['a'][-1][1].name == 'DONE'

    @property
    def y_m(self):
        return float(self.fleet.world.y[0])

    @property
    def held(self):
        agent = self.fleet.robots['r1'].agent
        return {agent.site.node_names[node] for node in agent.book.held}

    @property
    def cancels(self):
        return len({action['actionId'] for one in self.received
                    for action in one.get('actions', ()) if action['actionType'] == 'cancelOrder'})

    @property
    def corridor_orders(self):
        return [one for one in self.received
                if any('corridor' in edge for edge in one.get('edges', ()))]

    def reports(self):
        """Return the leader's obstacle reports."""
        leader = self.fleet.leader()
        return self.fleet.replicas[leader].obstacles().reports if leader else ()


@pytest.mark.parametrize('x_m', [5.52, 7.0, 10.3], ids=['on_a_node', 'in_a_lane', 'further_in'])
def test_a_stopped_vehicle_reports_the_obstacle_and_takes_the_detour(x_m):
    trip = Trip(hall(), forklift(x_m))
    assert trip.until(20, trip.reports)
    assert trip.reports()[0].robot == 'r1'
    trip.arrives_by(110)
    assert trip.furthest_y_m > 4.5 and trip.cancels == 1


def test_a_vehicle_that_is_stopped_just_before_a_node_keeps_reporting_the_obstacle():
    trip = Trip(hall(0), forklift(5.44))
    trip.until(16)
    assert trip.reports() and trip.fleet.robots['r1'].agent.safety.reason.name == 'SCAN'


def test_a_polygon_vehicle_that_cannot_turn_in_its_lane_waits_and_drives_on():
    trip = Trip(hall(robots={'truck': {'names': 'r*', 'footprint': TRUCK}}), forklift(until_s=40))
    trip.arrives_by(55)


def test_a_vehicle_keeps_its_order_while_waiting_is_faster_and_clears_its_report():
    trip = Trip(hall(20), forklift(until_s=16))
    assert trip.until(16, trip.reports)
    trip.arrives_by(30)
    assert not trip.cancels and not trip.reports()


def test_without_a_detour_a_vehicle_drives_on_soon_after_a_long_wait():
    trip = Trip(hall(0), forklift(until_s=70))
    trip.arrives_by(100)


def test_a_vehicle_leaves_a_blocked_lane_even_for_a_long_detour():
    trip = Trip(hall(60), forklift(), events=[{'at_s': 12, 'block': 'b1-b2'}])
    assert trip.until(32, lambda: trip.y_m > 1.0)
    assert trip.cancels == 1


def test_a_vehicle_that_ignores_the_cancellation_keeps_its_base_reserved():
    trip = Trip(hall(), forklift(until_s=45), events=[{'at_s': 12, 'block': 'b1-b2'}])
    trip.vehicle.faults.ignores_cancel = True
    trip.until(44)
    assert trip.cancels and {'b2', 'b3'} <= trip.held
    trip.arrives_by(70)


@pytest.mark.parametrize('loss, keys', [
    (0.0, {}), (0.2, {}), (0.0, {'robots': {'truck': {'names': 'r*', 'footprint': TRUCK}}})],
    ids=['circle', 'lossy', 'polygon'])
def test_a_vehicle_passes_a_carton_in_a_corridor_that_the_schema_accepts(loss, keys):
    trip = Trip(hall(0, passing={'free_m': 2.0}, **keys), CARTON, corridors=True)
    trip.fleet.vehicles.broker = Network(5, NetworkOptions(loss_ratio=loss, duplicate_ratio=loss))
    trip.arrives_by(90)
    order = trip.corridor_orders[0]
    assert 0.3 < trip.furthest_y_m < order['edges'][0]['corridor']['leftWidth'] < 1.5
    assert not list(schema('2.1', 'order').iter_errors(order))


@pytest.mark.parametrize('corridors, keys', [(False, {'passing': {'free_m': 2.0}}), (True, {})])
def test_a_corridor_needs_both_the_factsheet_and_a_width(corridors, keys):
    trip = Trip(hall(0, **keys), CARTON, corridors=corridors)
    trip.until(22)
    assert trip.reports() and not trip.corridor_orders


def test_the_next_lane_stays_reserved_while_a_vehicle_in_its_corridor_is_offline():
    trip = Trip(hall(2, passing={'free_m': 2.0}), CARTON, corridors=True)
    assert trip.until(25, lambda: trip.corridor_orders)
    trip.vehicle.faults.is_offline = True
    assert not trip.until(45, lambda: 't2' not in trip.held)
    trip.vehicle.faults.is_offline = False
    assert trip.until(70, lambda: 't2' not in trip.held)
    assert abs(trip.y_m) < 0.1 < trip.furthest_y_m


def test_a_corridor_leaves_out_the_floor_of_a_robot_beside_it():
    site = hall(2, passing={'free_m': 2.0})
    site['places']['beside'] = ['parking', 't2']
    trip = Trip(site, CARTON, corridors=True, others={'r2': {'at': 'beside'}})
    assert trip.until(25, lambda: trip.corridor_orders)
    corridor = trip.corridor_orders[0]['edges'][0]['corridor']
    assert corridor['leftWidth'] <= 2.0 - trip.fleet.site.clearance_m < corridor['rightWidth']


def test_a_vehicle_that_is_stuck_beside_its_lane_returns_and_takes_the_detour():
    trip = Trip(hall(passing={'free_m': 2.0}), CARTON, corridors=True)
    assert trip.until(30, lambda: trip.y_m > 0.3)
    trip.fleet.world.obstacles += (Obstacle(8.5, 0.8, 0.6, 'forklift'),)
    trip.arrives_by(130)
    assert trip.furthest_y_m > 4.5


def test_an_emergency_stop_pauses_a_vehicle_in_its_corridor():
    trip = Trip(hall(0, passing={'free_m': 2.0}), CARTON, corridors=True,
                events=[{'at_s': 19, 'stop': 'fleet'}, {'at_s': 32, 'release': 'fleet'}])
    trip.until(31)
    assert trip.vehicle.paused and trip.y_m > 0.3
    trip.arrives_by(70)
