# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Our robot as a vehicle copes with what other master controls and payload devices do."""

from dataclasses import replace
from math import inf, nan

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.factsheet import factsheet_of
from robot_swarm_orch.integrations.vda5050.settings import ObedienceConfig
from robot_swarm_orch.integrations.vda5050.state_messages import factsheet
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks
from robot_swarm_orch.types import Motion
from robot_swarm_orch.util.spelling import is_id
from test_obeying import ADDRESS, CORNER, edge, node, Obedient


class StrictForks(VirtualForks):
    """A device as the manual prescribes: it never starts an id twice. It has no scale."""

    def __init__(self):
        super().__init__()
        self.seen = []

    def request(self, request):
        assert is_id(request.action_id)
        if request.action_id not in self.seen:
            self.seen.append(request.action_id)
            super().request(request)

    def reading(self):
        return replace(super().reading(), load_mass_kg=nan)


def robot_with(forks):
    """Return a robot that has just started, with this device."""
    robot = Obedient()
    robot.forks = forks
    robot.run(0.2)
    return robot


def at(name, sequence, x_m, kind, released=True):
    """Return a node whose action has the id that all others have."""
    return {**node(name, sequence, x_m, 0.0, released), 'actions': [
        {'actionId': 'Order destination/action 0', 'actionType': kind, 'blockingType': 'HARD'}]}


def carry_out(robot, order_id, nodes, edges=(), update=0):
    """Send an order and run until it is done; return the statuses of its actions."""
    robot.order(nodes, list(edges), order_id, update)
    assert robot.run(30.0, lambda: robot.agent.errand.is_idle)
    robot.run(0.3)
    assert robot.told['orderId'] == order_id and not robot.error
    return [one['actionStatus'] for one in robot.told['actionStates']]


def test_an_action_id_that_is_reused_in_other_orders_is_another_action():
    robot = robot_with(StrictForks())
    for order_id, kind in (('o1', 'pick'), ('o2', 'drop'), ('o1', 'pick')):
        assert carry_out(robot, order_id, [at('a', 0, 0.0, kind)]) == ['FINISHED']
        assert robot.forks.reading().carrying == (kind == 'pick')


def test_an_action_id_that_is_reused_within_an_order_is_another_action():
    robot = robot_with(StrictForks())
    assert carry_out(robot, 'o1', [at('a', 0, 0.0, 'pick'), at('b', 2, 2.0, 'drop')],
                     [edge(1)]) == ['FINISHED'] * 2
    assert len(robot.forks.seen) == 2 and not robot.forks.reading().carrying


def test_after_a_restart_the_same_order_does_not_pick_twice_and_another_one_drops():
    forks = StrictForks()
    for order_id, kind, count in (('o1', 'pick', 1), ('o1', 'pick', 1), ('o1', 'drop', 2)):
        assert carry_out(robot_with(forks), order_id, [at('a', 0, 0.0, kind)]) == ['FINISHED']
        assert len(forks.seen) == count


def test_a_mass_or_pose_error_that_is_not_known_is_left_out():
    robot = robot_with(StrictForks())
    carry_out(robot, 'o1', [at('a', 0, 0.0, 'pick')])
    assert robot.told['loads'] == [{}]
    robot.body.odometry = replace(robot.body.odometry, pose_error_m=inf)
    robot.act('stateRequest')
    robot.tick()
    assert 'deviationRange' not in robot.told['agvPosition']


def test_an_action_does_not_start_while_the_base_only_pauses_on_its_last_centimetres():
    robot = Obedient()
    robot.order([at('a', 0, 0.0, 'pick')], [])
    rest = robot.body.odometry
    for tick, speed_mps in enumerate((0.0, 0.05, 0.0, 0.05)):
        robot.agent.look(replace(rest, motion=Motion(speed_mps, 0.0)), robot.now_s + 0.1 * tick)
    assert robot.agent.hands.due(robot.now_s) is None
    assert robot.run(5.0, lambda: robot.forks.reading().carrying)


def test_actions_of_a_horizon_go_with_it():
    robot = Obedient()
    start = node('a', 0, 0.0, 0.0)
    robot.order([start, node('b', 2, 2.0, 0.0, False, ['pick'])], [edge(1, False)])
    robot.run(0.5)
    assert robot.told['actionStates'][0]['actionStatus'] == 'WAITING'
    assert carry_out(robot, 'o1', [start, node('c', 2, 1.0, 0.0)], [edge(1)], update=1) == []
    assert carry_out(robot, 'o2', [node('c', 0, 1.0, 0.0, allowedDeviationXY=0.1)]) == []


def test_messages_in_the_form_of_mission_dispatch_are_obeyed():
    """It leaves the header's names and the map empty, and calls the list `instantActions`."""
    robot, header = Obedient(), {'manufacturer': '', 'serialNumber': ''}
    robot.say('order', **header, orderId='m', orderUpdateId=0, edges=[edge(1)], nodes=[
        node('a', 0, 0.0, 0.0, mapId=''), node('b', 2, 20.0, 0.0, mapId='')])
    assert robot.run(3.0, lambda: robot.speed_mps > 0.5)
    robot.say('instantActions', **header, instantActions=[
        {'actionId': 'c', 'actionType': 'cancelOrder', 'blockingType': 'HARD'}])
    assert robot.run(3.0, lambda: robot.speed_mps == 0.0 and not robot.told['nodeStates'])


def test_a_pause_with_an_id_that_was_used_before_pauses_and_the_list_is_bounded():
    robot = Obedient()
    for action_id, kind in (('p', 'startPause'), ('q', 'stopPause'), ('p', 'startPause'),
                            *((str(number), 'stateRequest') for number in range(300))):
        robot.say('instantActions', actions=[{'actionId': action_id, 'actionType': kind}])
    robot.run(0.2)
    assert robot.told['paused'] and len(robot.told['actionStates']) == 200


@pytest.mark.parametrize('order_id, nodes, edges', [
    ('\ud800', *CORNER), ('o', [node('a', 0, 10 ** 400, 0.0)], []),
    ('o', CORNER[0], [edge(1, maxSpeed=-1.0), edge(3)])], ids=['surrogate', 'huge', 'negative'])
def test_an_order_with_impossible_values_is_rejected(order_id, nodes, edges):
    robot = Obedient()
    robot.order(nodes, edges, order_id)
    robot.run(0.5)
    assert robot.error == 'validationError' and not robot.told['orderId']


def test_the_factsheet_describes_this_robot():
    agent = Obedient(RobotConfig(payload_max_kg=80.0)).agent
    agent.type = ObedienceConfig(vehicle_class='TUGGER', vehicle_height_m=0.4).robot_type
    told = factsheet(agent)
    assert told['typeSpecification']['agvClass'] == 'TUGGER'
    assert told['typeSpecification']['maxLoadMass'] == 80.0
    assert told['physicalParameters']['heightMax'] == 0.4
    sheet = factsheet_of(told, ADDRESS.dialect)
    assert sheet.takes('order.edges.maxSpeed') and not sheet.takes('order.edges.trajectory')
    assert 'pick' in sheet.tools and 'cancelOrder' not in sheet.tools
    with pytest.raises(ConfigError, match='vehicle_class'):
        ObedienceConfig(vehicle_class='truck')
