# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A native robot under another master control reports its actions and errors as the standard says.

"States" is the table of predefined action states: 6.8.2 in 2.0 and 2.1, and 6.2.3.2 in 3.0.
"""

from dataclasses import replace
from math import nan

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.integrations.vda5050.dialects import VERSIONS
from robot_swarm_orch.integrations.vda5050.state import state_of
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualBody, VirtualForks
from robot_swarm_orch.types import EmergencyStop, LoadAction, LoadStatus, Pose
from test_obeying import CORNER, edge, EmptyStation, node, Obedient
from test_standard_clauses import errors_of
from vda_rig import address

CONFIG = RobotConfig(tools=('waitForTrigger', 'weld'))
STOP, RELEASE = EmergencyStop('panel', 1, True), EmergencyStop('panel', 2, False)
ENDLESS = 10 ** 6


class Unstoppable(VirtualForks):
    """Forks that can neither pause nor cancel."""

    def request(self, request):
        if request.action.is_start:
            super().request(request)


class Edited(VirtualForks):
    """Forks whose readings have some fixed values."""

    def __init__(self, readings=20, **values):
        super().__init__(readings)
        self.values = values

    def reading(self):
        return replace(super().reading(), **self.values)


def robot_of(version='3.0', forks=None):
    robot = Obedient(CONFIG, address=address(version))
    robot.forks = forks or robot.forks
    return robot


def working(kind, forks, version='3.0'):
    """Return a robot that has started an action, and is then to drive to a drop."""
    robot = robot_of(version, forks)
    robot.order([node('a', 0, 0.0, 0.0, actions=[kind]), node('b', 2, 1.0, 0.0, actions=['drop'])],
                [edge(1)])
    robot.run(0.6)
    return robot


def driving(version='3.0'):
    robot = robot_of(version)
    robot.order(*CORNER)
    assert robot.run(3.0, lambda: robot.speed_mps > 1.0)
    return robot


def status(state, kind):
    """Return the status of the newest action of a type, '' if the state lists none."""
    listed = [one['actionStatus'] for one in state['actionStates'] + state.get(
        'instantActionStates', []) if one['actionType'] == kind]
    return listed[-1] if listed else ''


def reaches(robot, kind, wanted, within_s=5.0):
    return robot.run(within_s, lambda: status(robot.told, kind) == wanted)


# States: a failed pick or drop goes with an error. 2.x, 7.1 and 3.0, 6.6.5.2: its reference.
# 3.0, 6.6.5.1: CRITICAL, the robot does not drive on, and does not clear its order.
@pytest.mark.parametrize('version, kind, error, level', [
    ('2.0', 'pick', 'orderActionError', 'WARNING'), ('2.1', 'drop', 'orderActionError', 'WARNING'),
    *(('3.0', kind, 'ORDER_ACTION_FAILED', 'CRITICAL')
      for kind in ('pick', 'finePositioning', 'waitForTrigger', 'weld'))])
def test_a_failed_action_is_an_error_and_halts_the_order(version, kind, error, level):
    robot = working(kind, EmptyStation(), version)
    robot.run(3.0)
    listed = {error: (level, {'actionId': f'a {kind}', 'topic': 'order'})}
    assert errors_of(robot) == listed and robot.place == (0.0, 0.0)
    assert [one['actionStatus'] for one in robot.told['actionStates']] == ['FAILED', 'WAITING']
    assert len(robot.told['nodeStates']) == 1
    robot.act('cancelOrder')
    assert reaches(robot, 'cancelOrder', 'FINISHED') and errors_of(robot) == listed
    robot.order(*CORNER, order_id='o2')
    assert not errors_of(robot) and robot.run(2.0, lambda: robot.speed_mps > 0.1)


# 3.0: 7.8, `errorLevel`: after CRITICAL a robot takes a new order, but no update.
def test_an_update_does_not_continue_an_order_whose_last_action_failed():
    robot, first = robot_of(forks=EmptyStation()), node('a', 0, 0.0, 0.0, actions=['pick'])
    robot.order([first], [])
    assert reaches(robot, 'pick', 'FAILED')
    robot.order([first, node('b', 2, 1.0, 0.0)], [edge(1)], update=1)
    assert set(errors_of(robot)) == {'ORDER_ACTION_FAILED', 'ORDER_UPDATE_FOLLOWING_FAILURE'}
    robot.order(*CORNER, order_id='o2')
    assert not errors_of(robot)


# States: `detectObject` has no error, and a charging problem has one.
@pytest.mark.parametrize('kind, errors', [('detectObject', []),
                                          ('startCharging', ['CHARGING_FAILED'])])
def test_the_order_goes_on_after_a_failure_that_it_does_not_depend_on(kind, errors):
    robot = working(kind, EmptyStation(readings=1))
    assert status(robot.told, kind) == 'FAILED' and list(errors_of(robot)) == errors
    assert robot.run(2.0, lambda: robot.speed_mps > 0.1)


# States: a pick or drop has FINISHED when the robot reports its new load.
@pytest.mark.parametrize('kind, carrying', [('pick', False), ('drop', True)])
def test_a_transfer_that_has_not_changed_the_load_fails(kind, carrying):
    robot = working(kind, Edited(carrying=carrying))
    assert robot.run(5.0, lambda: robot.error) and robot.place == (0.0, 0.0)
    assert robot.told['actionStates'][0]['actionStatus'] == 'FAILED'


def test_an_action_fails_if_the_device_restarts_also_without_odometry():
    robot = working('pick', VirtualForks())
    robot.forks, robot.knows_place = VirtualForks(), False
    assert reaches(robot, 'pick', 'FAILED') and robot.error == 'ORDER_ACTION_FAILED'


# 2.x: 6.10.6; 3.0: 7.8: a robot that cannot tell its load leaves out `loads`.
def test_after_a_pick_without_a_load_sensor_the_state_has_no_loads():
    robot = working('pick', Edited(carrying=False, load_mass_kg=nan))
    assert reaches(robot, 'pick', 'FINISHED') and 'loads' not in robot.told


# States: `startPause` has FINISHED when the robot has stopped and reports `paused`.
@pytest.mark.parametrize('version', VERSIONS)
def test_start_pause_runs_until_standstill(version):
    robot = driving(version)
    robot.act('startPause')
    assert reaches(robot, 'startPause', 'RUNNING') and not robot.told['paused']
    assert robot.run(5.0, lambda: robot.told['paused']) and robot.speed_mps == 0.0
    assert all(state['paused'] == (status(state, 'startPause') == 'FINISHED')
               for state in robot.states)


def test_start_pause_waits_for_a_command_that_is_still_on_its_way_to_the_base():
    robot = robot_of()
    robot.order(*CORNER)
    robot.agent.look(robot.body.odometry, robot.now_s)
    robot.act('startPause')
    assert [one['actionStatus'] for one in robot.agent.instant.values()] == ['RUNNING']


def test_stop_pause_overrides_a_start_pause_that_is_running():
    robot = driving()
    robot.act('startPause')
    robot.tick()
    robot.act('stopPause')
    assert reaches(robot, 'stopPause', 'FINISHED') and status(robot.told, 'startPause') == 'FAILED'
    assert not any(state['paused'] for state in robot.states) and not robot.error


# States: `startPause` and `stopPause` finish with the actions paused and resumed.
@pytest.mark.parametrize('version', VERSIONS)
def test_a_pause_pauses_a_running_pick(version):
    robot = working('pick', VirtualForks(), version)
    robot.act('startPause')
    assert reaches(robot, 'startPause', 'FINISHED') and status(robot.told, 'pick') == 'PAUSED'
    robot.act('stopPause')
    assert reaches(robot, 'stopPause', 'FINISHED') and status(robot.told, 'pick') == 'RUNNING'
    assert reaches(robot, 'pick', 'FINISHED')


# As above. `waitForTrigger` has no state PAUSED, and moves nothing.
@pytest.mark.parametrize('kind, then', [('pick', 'FINISHED'), ('waitForTrigger', 'RUNNING')])
def test_a_pause_waits_only_for_an_action_that_goes_on_moving(kind, then):
    robot = working(kind, Unstoppable(readings=40))
    robot.act('startPause')
    assert robot.run(5.0, lambda: robot.told['paused']) and status(robot.told, kind) == then


# 2.x: 6.11; 3.0: 6.6.9: PAUSED by an external trigger too.
def test_an_emergency_stop_pauses_a_running_pick_but_not_the_robot():
    robot = working('pick', VirtualForks())
    robot.stops = (STOP,)
    assert reaches(robot, 'pick', 'PAUSED') and not robot.told['paused']
    robot.stops = (RELEASE,)
    assert reaches(robot, 'pick', 'FINISHED')


def test_a_stop_pauses_a_pick_whose_id_looks_like_that_of_docking():
    robot, place = robot_of(), node('a', 0, 0.0, 0.0, actions=['pick'])
    place['actions'][0]['actionId'] = 'docking-maneuver'
    robot.order([place], [])
    robot.run(0.6)
    robot.stops = (STOP,)
    assert reaches(robot, 'pick', 'PAUSED')


def paused_in_mid_transfer():
    """Return a robot under a stop, whose forks stay paused when they are told to cancel."""
    robot = working('pick', VirtualForks())
    robot.forks.cancel = lambda action_id: None
    robot.stops = (STOP,)
    assert reaches(robot, 'pick', 'PAUSED')
    return robot


def test_a_pick_that_was_canceled_while_paused_does_not_resume():
    robot = paused_in_mid_transfer()
    robot.act('cancelOrder')
    robot.run(1.0)
    robot.stops = (RELEASE,)
    assert reaches(robot, 'cancelOrder', 'FINISHED', 15.0)
    assert robot.forks.reading().status == LoadStatus.PAUSED
    assert 'ORDER_ACTION_FAILED' in errors_of(robot)
    robot.order(*CORNER, order_id='o2')
    assert list(errors_of(robot)) == ['robotStandsPayload'] and not robot.speed_mps
    robot.forks = VirtualForks()  # a person resets them
    assert not errors_of(robot) and robot.run(2.0, lambda: robot.speed_mps > 0.1)


@pytest.mark.parametrize('is_resent, ends', [(True, 'DONE'), (False, 'CANCELLED')])
def test_after_a_restart_a_paused_pick_waits_for_its_order_to_come_again(is_resent, ends):
    before, robot = working('pick', VirtualForks()), robot_of()
    before.act('startPause')
    assert reaches(before, 'pick', 'PAUSED')
    robot.forks = before.forks
    robot.run(20.0)
    assert robot.forks.reading().status == LoadStatus.PAUSED
    if is_resent:
        robot.order([node('a', 0, 0.0, 0.0, actions=['pick'])], [])
    robot.run(12.0)
    assert robot.forks.reading().status.name == ends and not errors_of(robot)


def test_a_paused_pick_fails_with_an_error_if_the_robot_was_moved():
    robot = paused_in_mid_transfer()
    robot.body = VirtualBody(CONFIG, Pose(0.0, 0.0, 1.5))
    robot.run(1.0)
    robot.stops = (RELEASE,)
    assert reaches(robot, 'pick', 'FAILED', 15.0) and 'ORDER_ACTION_FAILED' in errors_of(robot)
    assert robot.forks.reading().status == LoadStatus.PAUSED


@pytest.mark.parametrize('hold, release', [
    (lambda robot: robot.act('startPause'), lambda robot: robot.act('stopPause')),
    (lambda robot: setattr(robot, 'stops', (STOP,)),
     lambda robot: setattr(robot, 'stops', (RELEASE,))),
    (lambda robot: robot.agent.hear_broker(False), lambda robot: robot.agent.hear_broker(True))],
    ids=['pause', 'emergency stop', 'no broker'])
def test_an_action_is_waiting_while_the_robot_is_held(hold, release):
    robot = robot_of()
    hold(robot)
    robot.order([node('a', 0, 0.0, 0.0, actions=['pick'])], [])
    robot.run(1.0)
    assert status(robot.told, 'pick') == 'WAITING' and not robot.forks.reading().action_id
    release(robot)
    assert reaches(robot, 'pick', 'FINISHED')


# 2.x: 6.6.3; 3.0: 6.1.3: FINISHED after all movement has stopped; the order takes no update.
@pytest.mark.parametrize('turns', [False, True])
def test_cancel_order_runs_until_the_robot_neither_drives_nor_turns(turns):
    robot = robot_of('2.1')
    robot.order([node('a', 0, 0.0, 0.0, theta=3.0 * turns), CORNER[0][1]], [edge(1)])
    robot.run(1.0)
    robot.act('cancelOrder')
    assert reaches(robot, 'cancelOrder', 'RUNNING') and not robot.told['nodeStates']
    assert reaches(robot, 'cancelOrder', 'FINISHED') and not robot.told['driving']
    robot.order(*CORNER, update=1)
    assert list(errors_of(robot)) == ['orderUpdateError']


# As above: a running action fails or runs to its end, and a waiting one fails. 6.6.3.2 and
# 6.1.3.2: a second `cancelOrder` fails.
@pytest.mark.parametrize('forks, then', [(VirtualForks, 'FAILED'), (Unstoppable, 'FINISHED')])
def test_cancel_order_runs_until_the_running_action_has_ended(forks, then):
    robot = working('pick', forks())
    robot.act('cancelOrder')
    robot.say('instantActions', actions=[{'actionId': 'again', 'actionType': 'cancelOrder'}])
    assert robot.run(5.0, lambda: status(robot.told, 'pick') != 'RUNNING')
    assert [one['actionStatus'] for one in robot.told['actionStates']] == [then, 'FAILED']
    assert [one['actionStatus'] for one in robot.told['instantActionStates']] == [
        'FINISHED', 'FAILED']
    assert not any(state['instantActionStates'][0]['actionStatus'] == 'FINISHED'
                   for state in robot.states[:-1] if state['instantActionStates'])
    assert list(errors_of(robot)) == ['NO_ORDER_TO_CANCEL']


def test_cancel_order_ends_a_paused_action_and_one_that_the_device_never_began():
    paused, unanswered = working('pick', VirtualForks()), working('pick', Edited(action_id=''))
    paused.act('startPause')
    assert reaches(paused, 'pick', 'PAUSED')
    for robot in (paused, unanswered):
        robot.act('cancelOrder')
        assert reaches(robot, 'cancelOrder', 'FINISHED') and status(robot.told, 'pick') == 'FAILED'


def test_an_order_that_follows_cancel_order_at_once_waits_for_the_standstill():
    robot = driving()
    robot.act('cancelOrder')
    here = node('here', 0, *robot.place, allowedDeviationXY=0.5)
    robot.order([here, CORNER[0][1]], [edge(1)], order_id='o2')
    assert reaches(robot, 'cancelOrder', 'FINISHED') and robot.speed_mps == 0.0
    assert robot.run(9.0, lambda: robot.told['lastNodeId'] == 'b')


# States: `startCharging` and `stopCharging` have FINISHED when `charging` says so.
def test_charging_actions_finish_with_the_charging_state():
    robot = working('startCharging', Unstoppable(ENDLESS))
    assert status(robot.told, 'startCharging') == 'FINISHED'
    assert robot.told['powerSupply']['charging']
    robot.act('stopCharging')
    robot.run(1.0)
    assert status(robot.told, 'stopCharging') == 'RUNNING'
    assert reaches(robot, 'stopCharging', 'FAILED', 31.0) and robot.error == 'CHARGING_FAILED'
    robot.act('stopCharging')
    robot.forks.cancel('')
    assert reaches(robot, 'stopCharging', 'FINISHED') and not robot.error
    assert not robot.told['powerSupply']['charging']


def test_start_charging_fails_if_the_device_ends_without_charging():
    robot = working('startCharging', VirtualForks(readings=1))
    assert status(robot.told, 'startCharging') == 'FAILED' and robot.error == 'CHARGING_FAILED'


def test_stop_charging_ends_a_charge_that_is_only_starting():
    robot, requests = working('startCharging', Edited(ENDLESS, action_id='')), []
    robot.forks.request = requests.append
    robot.act('stopCharging')
    assert reaches(robot, 'stopCharging', 'FINISHED') and requests[0].action == LoadAction.CANCEL
    assert status(robot.told, 'startCharging') == 'FAILED'


def test_a_charge_that_breaks_off_is_an_error():
    robot = working('startCharging', Edited(ENDLESS))
    robot.forks.values = {'status': LoadStatus.FAILED, 'reason': 'no_current'}
    assert errors_of(robot)['CHARGING_FAILED'][1]['actionId'] == 'a startCharging'


# States: `initPosition` has FINISHED when the state has the given position and node.
@pytest.mark.parametrize('version', ['2.1', '3.0'])
def test_init_position_runs_until_the_robot_is_localized_there(version):
    robot = robot_of(version)
    kind = robot.address.dialect['init_position']
    robot.act(kind, x=3.0, y=1.0, theta=0.5, mapId='map', lastNodeId='b')
    robot.order(*CORNER)
    robot.run(1.0)
    assert status(robot.told, kind) == 'RUNNING' and robot.place == (0.0, 0.0)
    assert robot.agent.moved_to == Pose(3.0, 1.0, 0.5)
    robot.act('cancelOrder')
    robot.body.odometry = replace(robot.body.odometry, pose=robot.agent.moved_to)
    assert reaches(robot, kind, 'FINISHED') and robot.told['lastNodeId'] == 'b'


@pytest.mark.parametrize('make, change', [
    (robot_of, {'x': 'left'}), (robot_of, {'mapId': 'cellar'}), (driving, {}), (robot_of, {})],
    ids=['invalid', 'other map', 'driving', 'not taken'])
def test_init_position_fails_with_an_error(make, change):
    robot = make('2.1')
    robot.act('initPosition', **{'x': 3.0, 'y': 1.0, 'theta': 0.5, 'mapId': 'map', **change})
    assert reaches(robot, 'initPosition', 'FAILED', 11.0) and robot.error == 'initPositionError'
    assert (robot.agent.moved_to is None) == (bool(change) or make is driving)


# 3.0: 6.6.7: MANUAL is reported, and `nodeStates` are emptied, only after the actions have ended.
@pytest.mark.parametrize('version, mode, nodes', [('2.1', 'MANUAL', 0), ('3.0', 'INTERVENED', 1)])
def test_manual_mode_clears_the_order_when_its_action_has_ended(version, mode, nodes):
    robot = working('pick', Unstoppable(), version)
    robot.manual = True
    assert reaches(robot, 'drop', 'FAILED') and status(robot.told, 'pick') == 'RUNNING'
    assert (robot.told['operatingMode'], len(robot.told['nodeStates'])) == (mode, nodes)
    assert reaches(robot, 'pick', 'FINISHED')
    assert robot.told['operatingMode'] == 'MANUAL' and not robot.told['nodeStates']


# 3.0: 6.6.6, MANUAL.
def test_a_robot_that_is_moved_by_hand_forgets_its_last_node():
    robot = working('detectObject', VirtualForks())
    robot.manual = True
    assert robot.run(1.0, lambda: robot.told['operatingMode'] == 'MANUAL')
    assert robot.told['lastNodeId'] == 'a'
    robot.body.odometry = replace(robot.body.odometry, pose=Pose(0.0, 2.0, 0.0))
    assert robot.run(1.0, lambda: robot.told['lastNodeId'] == '')


# 3.0: 6.6.5.4 and 7.8, `localized`.
def test_a_lost_robot_says_so_under_an_emergency_stop_too_and_takes_no_order():
    robot = robot_of()
    robot.stops = (STOP,)
    robot.tick()
    robot.knows_place = False
    assert errors_of(robot)['LOCALIZATION_ERROR'][0] == 'FATAL'
    robot.order(*CORNER)
    assert 'START_NODE_OUT_OF_RANGE' in errors_of(robot) and not robot.told['orderId']


# 2.x: 6.6.4.2; 3.0: 6.1.4.2 and 6.1.4.3: the error refers to what is wrong.
def test_a_rejection_names_the_field_or_the_action():
    robot, ids = robot_of(), {'orderId': 'o1', 'orderUpdateId': '0'}
    robot.order(CORNER[0], [edge(1), edge(3, trajectory={'degree': 3})])
    robot.order([node('a', 0, 0.0, 0.0, actions=['fly'])], [])
    assert errors_of(robot) == {
        'UNSUPPORTED_PARAMETER': ('CRITICAL', {**ids, 'parameter': 'order.edges.trajectory'}),
        'INVALID_ORDER_ACTION': ('WARNING', {**ids, 'actionId': 'a fly'})}


# 3.0: 6.2.1.
@pytest.mark.parametrize('first, errors', [
    ({'actionId': 'x'}, ['INVALID_INSTANT_ACTION']),
    ({'actionId': 'x', 'actionType': 'pick'}, [])])
def test_a_bad_instant_action_does_not_keep_the_next_one_from_running(first, errors):
    robot = robot_of()
    robot.say('instantActions', actions=[first, {'actionId': 'p', 'actionType': 'startPause'}])
    assert list(errors_of(robot)) == errors and robot.told['paused']


# 2.x: 6.10.6; 3.0: 7.8: the state of charge is mandatory.
@pytest.mark.parametrize('version, error', [('2.1', 'batteryUnknown'), ('3.0', 'BATTERY_UNKNOWN')])
def test_a_charge_that_is_not_measured_is_a_warning_which_the_fleet_understands(version, error):
    robot = robot_of(version)
    robot.battery, words = nan, robot.address.dialect
    assert errors_of(robot) == {error: ('WARNING', {'topic': 'state'})}
    assert robot.told[words['power']][words['charge']] == 0.0
    assert str(state_of(robot.told, robot.address).battery) == 'nan'
    robot.battery = 0.4
    assert not errors_of(robot) and state_of(robot.told, robot.address).battery == 0.4
