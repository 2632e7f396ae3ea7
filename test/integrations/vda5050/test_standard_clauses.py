# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A native robot under another master control, and the fleet as one, follow the standard's text.

The comment above each test names its clause in VDA 5050 2.0.0, 2.1.0 and 3.0.0.
"""

from dataclasses import fields, is_dataclass
import json
from math import pi

from edge_rig import line_site
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.motion import Follower, Reckoner
from robot_swarm_orch.integrations.vda5050.conditions import warnings_of
from robot_swarm_orch.integrations.vda5050.dialects import VERSIONS
from robot_swarm_orch.integrations.vda5050.orders import order_of
from robot_swarm_orch.types import LoadAction, LoadRequest, Odometry, Pose, STANDSTILL
from test_obeying import CORNER, edge, node, Obedient
from vda_rig import address, VdaRig


def robot_of(version, **more):
    """Return a robot at the origin that faces along x."""
    return Obedient(RobotConfig(tools=('waitForTrigger',)), address=address(version), **more)


def yaw_of(robot):
    return robot.body.odometry.pose.yaw_rad


def errors_of(robot):
    """Return (level, references) by type, from a new state."""
    robot.run(0.3)
    return {one['errorType']: (one['errorLevel'], {
        pair['referenceKey']: pair['referenceValue'] for pair in one['errorReferences']})
        for one in robot.told['errors']}


# 2.0: 6.7; 2.1: 6.6.6; 3.0: 7.3, `nodePosition.theta`. 3.0, 6.1.1: not among the `nodeStates`.
@pytest.mark.parametrize('count', [1, 2])
def test_the_robot_turns_to_theta_on_the_first_node(count):
    robot = robot_of('3.0')
    robot.order([node('a', 0, 0.0, 0.0, theta=pi / 2), node('b', 2, 2.0, 0.0)][:count],
                [edge(1)][:count - 1])
    assert robot.run(10.0, lambda: abs(yaw_of(robot) - pi / 2) < 0.04)
    assert robot.place == pytest.approx((0.0, 0.0), abs=0.02)
    assert [one['nodeId'] for one in robot.told['nodeStates']] == ['b'][:count - 1]
    assert robot.run(20.0, lambda: robot.agent.errand.is_idle)
    assert robot.told['lastNodeId'] == 'ab'[count - 1]


# As above. A robot that only waits stops steering after a while; this one must not.
def test_the_robot_keeps_turning_to_theta_however_long_its_base_takes_for_the_last_bit():
    robot, config = robot_of('3.0'), RobotConfig()
    robot.order([node('a', 0, 0.0, 0.0, theta=pi / 2)], [])
    assert robot.run(1.0, lambda: robot.agent.errand.turning_at)
    reckoner = Reckoner(config)
    follower, pose = Follower(config, reckoner), Pose(0.0, 0.0, pi / 2 - 0.05)
    for tick in range(round(4.0 / config.tick_s)):
        body = Odometry(pose, STANDSTILL, tick * config.tick_s)
        motion = follower.drive(body, robot.agent.errand.base(body), 1.0)
    assert motion.yaw_rate_radps > 0.0


# As above; 2.x: 6.10.2; 3.0: 6.6.2, the orientation is a condition of the traversal.
@pytest.mark.parametrize('after', ['nothing', 'horizon', 'base'])
def test_a_node_is_traversed_only_with_its_theta(after):
    robot, is_released, count = robot_of('2.1'), after == 'base', 2 + (after != 'nothing')
    robot.order([node('a', 0, 0.0, 0.0), node('b', 2, 2.0, 0.0, theta=-2.0),
                 node('c', 4, 4.0, 0.0, is_released)][:count],
                [edge(1), edge(3, is_released)][:count - 1])
    assert robot.run(1.0, lambda: robot.told['nodeStates'])
    assert robot.run(20.0, lambda: robot.told['lastNodeId'] == 'b'
                     or robot.told['nodeStates'][0]['nodeId'] != 'b')
    assert yaw_of(robot) == pytest.approx(-2.0, abs=0.1)
    assert robot.place == pytest.approx((2.0, 0.0), abs=0.05)
    if after == 'horizon':
        robot.order([node('b', 2, 2.0, 0.0, theta=-2.0), node('c', 4, 4.0, 0.0)], [edge(3)],
                    update=1)
    assert robot.run(20.0, lambda: robot.agent.errand.is_idle)
    assert robot.place == pytest.approx((2.0 * count - 2.0, 0.0), abs=0.05)


# 2.0: 6.7; 2.1: 6.6.6; 3.0: 7.3, `nodePosition.allowedDeviationTheta`.
@pytest.mark.parametrize('heading', [{'theta': 0.0}, {'theta': 1.0, 'allowedDeviationTheta': 1.1}])
def test_a_heading_within_the_allowed_deviation_costs_no_stop_or_turn(heading):
    robot = robot_of('2.1')
    robot.order([node(name, 2 * index, 3.0 * index, 0.0, **heading)
                 for index, name in enumerate('abc')], [edge(1), edge(3)])
    assert robot.run(20.0, lambda: robot.told['lastNodeId'] == 'b') and robot.speed_mps > 1.0
    assert robot.run(20.0, lambda: robot.agent.errand.is_idle) and abs(yaw_of(robot)) < 0.01


# 2.x: 6.6.3; 3.0: 6.1.3.
def test_cancel_order_ends_a_turn_on_the_first_node():
    robot = robot_of('2.1')
    robot.order([node('a', 0, 0.0, 0.0, theta=3.0)], [])
    assert robot.run(5.0, lambda: yaw_of(robot) > 0.2)
    robot.act('cancelOrder')
    robot.run(5.0)
    assert yaw_of(robot) < 2.0 and not errors_of(robot)


def equal_by_fields(one, other):
    """Compare as dataclasses do from Python 3.13 on: a NaN differs even from itself."""
    if is_dataclass(one):
        return all(equal_by_fields(getattr(one, item.name), getattr(other, item.name))
                   for item in fields(one))
    return all(map(equal_by_fields, one, other)) if isinstance(one, tuple) else one == other


# 2.x: 6.6.4.3; 3.0: 6.1.4.5.
@pytest.mark.parametrize('version', VERSIONS)
def test_a_repeated_order_is_ignored_on_every_python(version):
    message = {'orderId': 'o', 'orderUpdateId': 0, 'nodes': CORNER[0], 'edges': CORNER[1]}
    assert equal_by_fields(*(order_of(message, address(version), 'map', frozenset())
                             for _ in range(2)))
    robot = robot_of(version)
    robot.order(*CORNER)
    robot.order(*CORNER)
    assert not errors_of(robot) and len(robot.told['nodeStates']) == 2


# 2.x: 6.6.4.3 looks at the ids only; 3.0: 6.1.4.5 at the contents too.
@pytest.mark.parametrize('version', VERSIONS)
def test_other_contents_under_the_same_ids_are_an_error_only_in_3_0(version):
    robot = robot_of(version)
    robot.order(*CORNER)
    robot.order(CORNER[0][:2], CORNER[1][:1])
    assert list(errors_of(robot)) == ['SAME_ORDER_UPDATE_ID'] * (version == '3.0')
    assert len(robot.told['nodeStates']) == 2


# 3.0: 6.1.2, step 4 of figure 8. That figure has no such step in 2.x, 6.6.2.
@pytest.mark.parametrize('version', VERSIONS)
def test_a_new_order_must_begin_with_update_0_only_in_3_0(version):
    robot = robot_of(version)
    robot.order(*CORNER, update=7)
    assert bool(errors_of(robot)) == (version == '3.0') == (not robot.told['orderId'])
    if version != '3.0':
        robot.order([CORNER[0][2], node('d', 6, 4.0, 4.0)], [edge(5)], update=8)
        assert not errors_of(robot) and robot.told['orderUpdateId'] == 8


# 2.x: 6.6.3.2; 3.0: 6.1.3.2 and 6.6.5.4.
@pytest.mark.parametrize('version, error', [
    ('2.0', 'noOrderToCancel'), ('2.1', 'noOrderToCancel'), ('3.0', 'NO_ORDER_TO_CANCEL')])
def test_cancel_order_without_that_order_is_a_warning_until_the_next_order(version, error):
    robot = robot_of(version)
    cancel = {'actionId': 'c1', 'actionType': 'cancelOrder', 'blockingType': 'NONE'}
    robot.say('instantActions', actions=[cancel])
    assert errors_of(robot) == {error: ('WARNING', {'actionId': 'c1'})}
    assert robot.agent.instant['c1']['actionStatus'] == 'FAILED'
    robot.order(*CORNER)
    assert not errors_of(robot)
    robot.act('cancelOrder', orderId='another')
    robot.order(*CORNER)  # a repeat is not a new order
    assert list(errors_of(robot)) == [error] and robot.told['nodeStates']


# As above. The fleet's `cancelOrder` may cross the end of the order.
@pytest.mark.parametrize('version', VERSIONS)
def test_the_fleet_shows_no_warning_for_a_cancel_order_that_came_late(version):
    rig = VdaRig(line_site(), version=version)
    rig.run(1.0)
    rig.robot_side.hear(rig.address.topic('instantActions'), json.dumps(
        {'actions': [{'actionId': 'c', 'actionType': 'cancelOrder'}]}).encode())
    rig.run(0.5)
    state = rig.vehicle.ears.state
    assert state.errors and not list(warnings_of(state))


# 3.0: 6.6.5.4, with the level, reference and duration of each error.
def test_the_predefined_errors_of_3_0_have_their_levels_and_durations():
    robot = robot_of('3.0')
    robot.order(CORNER[0], [edge(1), edge(3, trajectory={'degree': 3})])
    robot.say('instantActions', actions=[{'actionId': 'f', 'actionType': 'fly'}])
    robot.manual = True
    robot.tick()
    robot.order(*CORNER)
    errors = errors_of(robot)
    assert errors['INVALID_INSTANT_ACTION'] == ('WARNING', {'actionId': 'f'})
    assert errors['UNSUPPORTED_PARAMETER'][0] == 'CRITICAL'
    assert 'MOBILE_ROBOT_NOT_AVAILABLE' in errors
    robot.manual = False
    robot.act('stateRequest')
    assert list(errors_of(robot)) == ['UNSUPPORTED_PARAMETER']


# 3.0: 6.6.5.4, `LOCALIZATION_ERROR`.
def test_a_3_0_robot_that_is_not_localized_reports_a_fatal_error():
    robot = robot_of('3.0', knows_place=False)
    assert errors_of(robot)['LOCALIZATION_ERROR'][0] == 'FATAL'
    robot.knows_place = True
    assert not errors_of(robot)


# 2.x: 6.8.1, `triggerType(string)`; 3.0: 6.2.3, an array of strings.
@pytest.mark.parametrize('version, given, sent', [
    ('2.1', 'button', 'button'), ('3.0', 'LOCAL', ['LOCAL']), ('3.0', None, ['LOCAL']),
    ('3.0', 'LOCAL, FLEET_CONTROL', ['LOCAL', 'FLEET_CONTROL']),
    ('3.0', '["LOCAL", "scale"]', ['LOCAL', 'scale'])])
def test_the_fleet_sends_trigger_type_in_the_form_of_the_version(version, given, sent):
    rig = VdaRig(line_site(), version=version)
    rig.robot_side.config = RobotConfig(tools=('waitForTrigger',))
    rig.run(1.0)
    rig.vehicle.request(LoadRequest('w', LoadAction.ACT, '', '', 'waitForTrigger',
                                    (('triggerType', given),) if given else ()))
    assert rig.run(3.0, lambda: rig.told('order')) < 3.0
    [action] = rig.told('order')[0]['nodes'][0]['actions']
    assert action['actionParameters'] == [{'key': 'triggerType', 'value': sent}]


def order_action(robot, **parameters):
    robot.order([{**node('a', 0, 0.0, 0.0), 'actions': [{
        'actionId': 'w', 'actionType': 'waitForTrigger', 'blockingType': 'HARD',
        'actionParameters': [{'key': key, 'value': value}
                             for key, value in parameters.items()]}]}], [])


# As above; `actionParameter.value` may be an array in every version, and an object since 2.1.
def test_arrays_and_objects_reach_the_payload_device():
    robot, requests = robot_of('3.0'), []
    robot.forks.request = requests.append
    order_action(robot, triggerType=['LOCAL', 'FLEET_CONTROL'], slots=[1, 2], size={'x': 0.5})
    assert robot.run(3.0, lambda: requests)
    assert dict(requests[0].parameters) == {
        'triggerType': 'LOCAL,FLEET_CONTROL', 'slots': '[1,2]', 'size': '{"x":0.5}'}


# 2.x: 6.6.4.2; 3.0: 6.1.4.3.
@pytest.mark.parametrize('parameters', [
    {'text': 'x' * 300}, {'slots': list(range(200))}, {f'p{index}': 1 for index in range(17)}])
def test_an_action_whose_parameters_the_device_cannot_get_is_rejected(parameters):
    robot = robot_of('3.0')
    order_action(robot, **parameters)
    assert list(errors_of(robot)) == ['INVALID_ORDER_ACTION'] and not robot.told['orderId']
