# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets in situations that no planner can resolve: what is reported, and when."""

from dataclasses import replace

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.domain.operator_commands import Amendment
from robot_swarm_orch.gateway.alerts.conditions import condition_of
from robot_swarm_orch.operations.attention.listing import rows_of
from robot_swarm_orch.operations.insight import top
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.picture import Wait
from robot_swarm_orch.operations.insight.why import explain_fleet
from robot_swarm_orch.routing.planning import drive_time_s
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, Pause
from staged_fleet import Staged

pytestmark = pytest.mark.tier('commit')

ROBOT = RobotConfig(scan_required=False)


def corridor(*parking, **devices):
    """Return a two-way corridor of 36 m without a bay; robots start on `parking`."""
    names = [f'n{index}' for index in range(7)]
    places = {f'park_{node}': ['parking', node] for node in parking}
    places.update({} if 'n6' in parking else {'east': ['storage', 'n6']})
    places['desk'] = ['station', 'n5']
    return load_site({'name': 'ring', 'places': places, 'devices': devices,
                      'nodes': {name: [6.0 * index, 0.0] for index, name in enumerate(names)},
                      'edges': [list(pair) for pair in zip(names, names[1:])]})


def started(site, voters=('c1',), **options):
    fleet = Staged(len(site.parking), site=site, robot=ROBOT, scans=False,
                   coordinator=CoordinatorConfig(voters=voters), **options)
    fleet.run(2.0)
    return fleet


def send(fleet, robot, place, order_id=''):
    order_id = order_id or f'to_{place}'
    fleet.replicas[fleet.leader()].submit(
        fleet.now_s, Order(order_id, order_id, OrderKind.GO, '', place, robot=robot))


def stalls(fleet):
    return fleet.replicas[fleet.leader()].stalls() if fleet.leader() else ()


def three_trips_s(site):
    return 3.0 * drive_time_s(site, tuple(range(7)), 0.0, ROBOT)


def test_robots_head_on_without_a_bay_are_reported_in_time_and_again_by_a_new_leader():
    site = corridor('n0', 'n6')
    fleet = started(site, voters=('c1', 'c2', 'c3'))
    send(fleet, 'r001', 'park_n6')
    send(fleet, 'r002', 'park_n0')
    assert explain_fleet(fleet.picture()).text == 'no robot is stalled'
    fleet.until(lambda: stalls(fleet), three_trips_s(site))
    (stall,) = stalls(fleet)
    assert (stall.robots, stall.cause) == (('r001', 'r002'), 'no_room')
    picture = fleet.picture()
    for text in (fleet.why('r001'), explain_fleet(picture).text,
                 explain_order(picture, 'to_park_n6').text):
        assert 'is stalled, together with r002, at ' + ' and '.join(stall.places) in text
        assert 'no room to pass' in text and 'nothing limits it' not in text
    assert {row.kind for row in top.rows(picture)} == {'stalled'}
    fleet.kill_replica(fleet.leader())
    assert not stalls(fleet)
    fleet.until(lambda: stalls(fleet), three_trips_s(site))
    assert stalls(fleet)[0].robots == ('r001', 'r002')


def test_a_robot_whose_goal_keeps_changing_raises_an_alert_until_it_may_finish():
    """A client that cannot decide stands in for two parts of the leader that disagree."""
    fleet = Staged(1, robot=ROBOT, scans=False, coordinator=CoordinatorConfig(voters=('c1',)),
                   step_s=0.1, site=load_site({
                       'name': 'ring', 'nodes': {f'n{x}': [2.0 * x, 0.0] for x in range(7)},
                       'edges': [[f'n{x}', f'n{x + 1}'] for x in range(6)],
                       'places': {'west': ['station', 'n0'], 'east': ['station', 'n6'],
                                  'shelf': ['station', 'n3'], 'park': ['parking', 'n4']}}))
    fleet.run(2.0)
    fleet.order('o1', 'shelf', 'east')
    for drop, is_near in [('west', lambda x_m: x_m > 6.9), ('east', lambda x_m: x_m < 5.1)] * 15:
        if stalls(fleet):
            break
        fleet.until(lambda: fleet.world.load(0).carrying and is_near(fleet.world.x[0]))
        assert fleet.operate(Amendment('o1', drop=drop)).endswith(drop)
    assert 'r001 is sent back and forth' in fleet.why('r001')
    alert, = map(condition_of, rows_of(fleet.picture()))
    assert (alert.robot, alert.reason_code) == ('r001', 'livelock')
    assert alert.action.startswith('pause r001')
    fleet.until(lambda: not stalls(fleet), 15.0)


def test_a_paused_robot_in_a_corridor_is_named_until_traffic_moves_again():
    site = corridor('n0', 'n3')
    fleet = started(site)
    assert fleet.operate(Pause('r002')) == ''
    send(fleet, 'r002', 'east')
    send(fleet, 'r001', 'park_n3')
    fleet.until(lambda: stalls(fleet), three_trips_s(site))
    (stall,) = stalls(fleet)
    assert (stall.robots, stall.cause, stall.culprit) == (('r001',), 'stopped_robot', 'r002')
    assert fleet.operate(Pause('r002', is_paused=False)) == ''
    fleet.until(lambda: not stalls(fleet), 15.0)
    assert 'stalled' not in fleet.why('r001')


def test_a_queue_behind_a_failed_robot_is_one_report():
    site = corridor('n0', 'n1', 'n4')
    fleet = started(site)
    send(fleet, 'r002', 'east')
    send(fleet, 'r001', 'park_n4')
    fleet.kill_robot('r003')
    fleet.until(lambda: [stall.robots for stall in stalls(fleet)] == [('r001', 'r002')],
                three_trips_s(site))
    assert 'r003 has failed or is offline' in explain_fleet(fleet.picture()).text


def test_a_door_that_does_not_open_is_the_cause():
    site = corridor('n0', gate={'nodes': ['n3']})
    fleet = started(site)
    fleet.doors.doors['gate'].faults.sticks_until_s = 1e9
    send(fleet, 'r001', 'east')
    fleet.until(lambda: stalls(fleet), three_trips_s(site))
    assert 'because door gate is out of order' in fleet.why('r001')


def test_waiting_behind_a_robot_at_work_is_no_stall():
    site = corridor('n0', 'n2')
    fleet = started(site, world=WorldOptions(pick_s=100.0))
    fleet.replicas['c1'].submit(
        fleet.now_s, Order('slow', 'slow', OrderKind.MOVE, 'east', 'desk', robot='r002'))
    fleet.run(15.0)
    send(fleet, 'r001', 'east')
    fleet.run(80.0, until=lambda: stalls(fleet))
    assert not stalls(fleet)
    assert 'r002 is picking' in fleet.why('r001')


def test_a_malformed_stall_is_ignored():
    picture = started(corridor('n0')).picture()
    for text in ('', '[]', '{"robots": []}', '{"robots": 1, "places": 2}'):
        waits = {'stall r001': Wait('stall r001', 0, 'stall', text)}
        assert explain_fleet(replace(picture, waits=waits)).causes == ()
