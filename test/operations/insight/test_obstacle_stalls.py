# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waiting for an obstacle calls for a person only if it lasts, and the call names the lane."""

from types import SimpleNamespace

import pytest
from robot_swarm_orch.coordinator.stalls.monitor import FLOOR_S
from robot_swarm_orch.coordinator.stalls.obstructed_lanes import CONFIRM_S, ObstructedLanes
from robot_swarm_orch.coordinator.stalls.trips import Trip
from robot_swarm_orch.operations.attention.robot_rows import of_stalls
from robot_swarm_orch.operations.insight.picture import Picture, Wait
from robot_swarm_orch.routing.obstacle_reports import CLEAR, news_of, ObstacleBoard, SOMETHING
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Pose

pytestmark = pytest.mark.tier('commit')

ALERT_S = 70.0
NAMES = [f'n{index}' for index in range(7)]
SITE = {'name': 'corridor',
        'nodes': {**{name: [4 * index, 0] for index, name in enumerate(NAMES)},
                  'bay': [4, 3], 'side': [20, 3]},
        'edges': [*map(list, zip(NAMES, NAMES[1:])), ['n1', 'bay'], ['n5', 'side']],
        'places': {'P1': ['parking', 'n0'], 'P2': ['parking', 'bay'], 'A': ['parking', 'n6'],
                   'B': ['parking', 'side']}}


def fleet_before_an_obstacle(stays_s):
    scenario = load_scenario({
        'site': SITE, 'step_s': 0.1, 'lidar': True, 'coordinator': {'obstacle_alert_s': ALERT_S},
        'robots': {'r1': {'at': 'P1'}, 'r2': {'at': 'P2'}},
        'orders': [{'kind': 'go', 'drop': 'A', 'robot': 'r1'},
                   {'kind': 'go', 'drop': 'B', 'robot': 'r2'}]})
    fleet = Run(scenario).fleet
    fleet.world.obstacles = (Obstacle(14.0, 0.0, 0.6, 'box', 0.0, stays_s),)
    for item in scenario.script.orders:
        fleet.submit(item.order)
    return fleet


def first_stalls(fleet, until_s):
    while fleet.now_s < until_s and fleet.finished_orders < 2:
        fleet.serve_client()
        fleet.step()
        if fleet.leader() and (stalls := fleet.replicas[fleet.leader()].stalls()):
            return stalls
    return ()


def test_an_obstacle_that_goes_in_time_calls_nobody():
    fleet = fleet_before_an_obstacle(ALERT_S)
    assert not first_stalls(fleet, 150.0)
    assert fleet.finished_orders == 2


def test_an_obstacle_that_stays_is_reported_with_its_lane():
    fleet = fleet_before_an_obstacle(1e6)
    (stall,) = first_stalls(fleet, ALERT_S + FLOOR_S + 25.0)
    assert fleet.now_s > ALERT_S
    assert stall.cause == 'obstructed' and 'n3' in stall.culprit and 'n4' in stall.culprit
    assert stall.remedy == 'remove the obstacle'


def one_robot_before_a_box(robot, order_s=0.0):
    run = Run(load_scenario({
        'site': SITE, 'step_s': 0.1, 'lidar': True, 'coordinator': {'obstacle_alert_s': 10.0},
        'robots': {'r1': robot}, 'orders': [{'kind': 'go', 'drop': 'A', 'at_s': order_s}]}))
    run.fleet.world.obstacles = (Obstacle(6.2, 0.0, 0.6, 'box', 0.0, 1e6),)
    return run


def test_the_alert_keeps_its_cause_while_a_vehicle_backs_out_and_looks_again():
    run, causes = one_robot_before_a_box({'at': 'P1', 'vda5050': True}), set()
    fleet = run.fleet
    while fleet.now_s < 115.0:
        run.director.act()
        fleet.step()
        causes.update((stall.robots, stall.cause) for one in fleet.replicas.values()
                      for stall in one.stalls())
    assert causes == {(('r1',), 'obstructed')}


def test_an_obstacle_that_only_keeps_an_order_waiting_raises_an_alert_until_it_is_gone():
    run = one_robot_before_a_box({'at': 'P1'}, order_s=20.0)
    fleet = run.fleet
    for name in (*fleet.robots, *fleet.hosts):
        fleet.delivery.deliver(name, 'news', news_of(0.0, 'gone', 1, {(1, 2): (SOMETHING, 0.0)}))

    def alerts_at(time_s):
        while fleet.now_s < time_s:
            run.director.act()
            fleet.step()
        rows = [stall.as_wait() for stall in fleet.replicas[fleet.leader()].stalls()]
        seen = Picture('', 0.0, waits={row[0]: Wait(*row) for row in rows}, site=fleet.site)
        return [(one.title, one.action, one.robots) for one in of_stalls(seen)]
    assert not alerts_at(CONFIRM_S)
    assert alerts_at(CONFIRM_S + 20.0) == [
        ('A lane is obstructed near P2', 'Remove the obstacle.', ())]
    fleet.world.obstacles = ()
    assert not alerts_at(CONFIRM_S + 24.0)


def test_an_obstacle_behind_a_paused_area_does_not_excuse_the_wait_for_that_area():
    run = Run(load_scenario({
        'site': {**SITE, 'areas': {'far': {'nodes': ['n3']}}}, 'step_s': 0.1,
        'robots': {'r1': {'at': 'P1'}}, 'orders': [{'kind': 'go', 'drop': 'A', 'at_s': 1}],
        'events': [{'at_s': 2, 'send': {'pause': {'area': 'far'}}}]}))
    for name in run.fleet.hosts:
        run.fleet.delivery.deliver(name, 'news', news_of(0.0, 'gone', 1, {(4, 5): (SOMETHING, 0)}))
    run.advance(FLOOR_S + 20.0)
    (stall,) = run.fleet.leading_replica().stalls()
    assert (stall.robots, stall.cause) == (('r1',), 'closed')


def test_a_robot_that_goes_blind_before_an_obstacle_says_so_and_is_reported_soon():
    """A large obstacle vanishes with nothing in range behind it, which looks like a cover."""
    run = Run(load_scenario({
        'site': {**SITE, 'racks': [[-3, -2.2, 6, -1.8], [-3, 4, 6, 4.4]]}, 'step_s': 0.1,
        'robots': {'r1': {'at': 'P1', 'lidars': ['urg04 center', 'urg04 rear']}},
        'orders': [{'kind': 'go', 'drop': 'A'}]}))
    fleet = run.fleet
    fleet.world.obstacles = (Obstacle(6.4, 0.0, 0.8, 'box', 0.0, 12.0),)
    run.advance(11.5)
    assert 'remove the obstacle' in fleet.why('r1')
    run.advance(2 * FLOOR_S)
    assert 'clean the lidar' in fleet.why('r1')
    assert [stall.robots for stall in fleet.leading_replica().stalls()] == [('r1',)]


def trip_along(site, nodes):
    def report(node):
        return SimpleNamespace(goal=6, pose=Pose(*site.xy[node], 0.0), speed_mps=1.0)
    trip = Trip(0.0, site, report(nodes[0]), nodes[0])
    for node in nodes[1:]:
        trip.sample(0.0, site, report(node), node)
    return trip


@pytest.mark.parametrize('seen, driven, is_alert', [
    ({0: SOMETHING, 250: SOMETHING, 500: SOMETHING}, (), True),
    ({0: SOMETHING, 250: SOMETHING, 500: SOMETHING}, (2, 3, 4), True),
    ({0: SOMETHING, 250: SOMETHING, 500: SOMETHING}, (2, 3, 4, 5), False),
    ({0: SOMETHING, 250: SOMETHING, 260: CLEAR, 500: SOMETHING}, (), False),
    ({0: SOMETHING, 250: SOMETHING, 240 + CONFIRM_S: SOMETHING}, (), False)])
def test_an_obstacle_is_remembered_between_detours_until_its_lane_is_free(seen, driven, is_alert):
    site, board = one_robot_before_a_box({'at': 'P1'}).fleet.world.site, ObstacleBoard()
    lanes = ObstructedLanes(site, board, 240.0)
    for now_s in range(0, 800, 10):
        if now_s in seen:
            board.hear(now_s, news_of(now_s, 'r1', now_s, {(3, 4): (seen[now_s], now_s)}))
        lanes.update(now_s, [trip_along(site, driven)] if driven and now_s == 450 else [])
    assert [stall.culprit for stall in lanes.stalls(800.0)] == ['n3-n4'] * is_alert
    assert not list(lanes.stalls(1100.0))
