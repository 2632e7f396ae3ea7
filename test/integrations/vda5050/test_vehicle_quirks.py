# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The master control copes with what other makers' vehicles do, and reports it truthfully."""

from dataclasses import replace
import json

from edge_rig import line_site
import pytest
from robot_swarm_orch.integrations.vda5050.conditions import by_key
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.released_base import Stop
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks
from robot_swarm_orch.operations.insight.cause_table import VehicleTrouble
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, EmergencyStop, Mode, Outcome
from test_vehicle import driving, joined, words

pytestmark = pytest.mark.tier('commit')

STOP, RELEASE = EmergencyStop('panel', 1, True), EmergencyStop('panel', 2, False)
SLOW = {'name': 'hall', 'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0]},
        'edges': [['a', 'b'], ['b', 'c', 'both', 0.4]]}


def sent(rig, kind):
    """Return how many instant actions of a kind were sent."""
    return sum(action['actionType'] == kind for message in rig.told('instantActions')
               for action in message['actions'])


def finishes(rig, outcome=Outcome.DONE, within_s=60.0):
    """Check that the last command ends like this."""
    assert rig.run(within_s, lambda: rig.has(outcome)) < within_s, words(rig)


def cause(rig):
    """Return the kind of condition that `swarm why` would name."""
    found = by_key(rig.vehicle.conditions())
    return next((row.name for row in VehicleTrouble.codes() if f'vda5050 {row.name}' in found), '')


def last_state(rig):
    """Return the topic and the content of the vehicle's last state."""
    letter = [one for one in rig.to_fleet.sent if one.topic.endswith('/state')][-1]
    return letter.topic, json.loads(letter.payload)


@pytest.mark.parametrize('version, faults', [
    ('2.0', Faults(forgets_actions=True)), ('2.1', Faults(numeric_ids=True)), ('3.0', Faults())])
def test_a_vehicle_that_no_longer_lists_the_pause_is_resumed(version, faults):
    rig = driving(joined(version=version, faults=faults))
    rig.tick(stops=(STOP,))
    rig.run(10.0)
    if version == '3.0':
        rig.robot_side.instant.clear()
    rig.run(35.0)
    assert rig.robot_side.paused and not words(rig)
    rig.tick(stops=(RELEASE,))
    finishes(rig)


def test_a_pause_that_a_person_began_is_not_ended_by_the_fleet():
    rig = driving(joined(), goal=11)
    rig.tick(stops=(STOP,))
    rig.run(6.0)
    rig.tick(stops=(RELEASE,))
    rig.run(2.0)
    rig.robot_side.paused = True
    rig.run(2.0)
    rig.tick(stops=(EmergencyStop('panel', 3, True),))
    rig.run(2.0)
    rig.tick(stops=(EmergencyStop('panel', 4, False),))
    rig.run(10.0)
    assert rig.robot_side.paused and cause(rig) == 'paused'
    rig.robot_side.paused = False
    finishes(rig)


def test_an_emergency_stop_pauses_a_vehicle_that_is_picking():
    rig = joined(device=VirtualForks(100))
    rig.send(CommandKind.PICK, 0)
    rig.run(1.0)
    rig.tick(stops=(STOP,))
    assert rig.run(1.0, lambda: rig.robot_side.paused) < 1.0
    rig.tick(stops=(RELEASE,))
    finishes(rig)
    assert not rig.robot_side.paused


def test_a_restarted_process_resumes_the_vehicle_that_its_predecessor_paused():
    rig = driving(joined(faults=Faults(forgets_actions=True)))
    rig.tick(stops=(STOP,))
    rig.run(8.0)
    rig.boot()
    assert rig.run(10.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < 10.0
    assert rig.robot_side.paused
    rig.tick(stops=(RELEASE,))
    rig.send(CommandKind.GO, 8)
    finishes(rig)


@pytest.mark.parametrize('after_s', [1.5, 2.2, 3.0])
def test_a_vehicle_that_reboots_keeps_its_nodes_until_it_is_known_to_have_stopped(after_s):
    rig = driving(joined(), for_s=after_s)
    way = rig.vehicle.released.way
    rig.robot_side.reboot()
    rig.run(1.0)
    assert rig.vehicle.released.way[-1] == way[-1] and way[-1] in rig.agent.book.held
    assert rig.run(5.0, lambda: cause(rig) == 'restarted') < 5.0
    finishes(rig)
    rig.run(1.0)
    assert 'lost its order' in words(rig) and rig.agent.book.held == (8,)


def test_a_pick_that_a_reboot_interrupts_is_settled_by_the_load():
    rig = joined(device=VirtualForks(10 ** 6))
    rig.send(CommandKind.PICK, 0)
    rig.run(2.0)
    rig.robot_side.reboot()
    finishes(rig, Outcome.FAILED)
    assert rig.acks[-1].reason == 'not_happened'


def test_a_charge_that_a_reboot_interrupts_ends():
    rig = joined()
    rig.send(CommandKind.CHARGE, 0)
    rig.run(3.0)
    rig.robot_side.reboot()
    finishes(rig)


def test_a_vehicle_whose_clock_and_numbers_start_again_is_heard_again():
    rig = joined()
    topic, state = last_state(rig)
    state.update(headerId=10 ** 6, timestamp='2099-01-01T00:00:00.000Z')
    rig.vehicle.hear(topic, json.dumps(state).encode(), rig.base.now_s)
    rig.run(50.0)
    assert rig.vehicle.ears.is_heard


def test_a_full_charge_is_stopped_and_the_next_order_is_taken():
    rig = joined(faults=Faults(trickle_charges=True))
    rig.send(CommandKind.CHARGE, 0)
    rig.run(3.0)
    rig.robot_side.battery = 1.0
    finishes(rig)
    assert rig.run(2.0, lambda: not rig.robot_side.charging) < 2.0
    rig.robot_side.charging = True  # by itself, which is its right until it has work
    rig.run(10.0)
    assert rig.robot_side.charging
    rig.send(CommandKind.GO, 1)
    finishes(rig)
    assert len(rig.told('order')) == 2


def test_a_rejection_that_names_no_order_is_recognized():
    rig = joined(faults=Faults(refuses='noRouteError', omits_references=True))
    rig.send(CommandKind.GO, 4)
    rig.run(60.0)
    assert len(rig.told('order')) <= 6 and cause(rig) == 'rejects'
    rig.robot_side.faults.refuses = ''
    finishes(rig, within_s=90.0)


def test_an_order_that_is_ignored_is_repeated_less_and_less_often():
    rig = joined()
    rig.robot_side.faults.is_deaf = True
    rig.vehicle.released.begin('1', (Stop(0, 0.05),))
    rig.run(60.0)
    assert 3 <= len(rig.told('order')) <= 10


@pytest.mark.parametrize('faults, kind', [(Faults(fatal_error='driveFault'), 'error'),
                                          (Faults(emergency_pressed=True), 'emergency')])
@pytest.mark.parametrize('drives', [False, True])
def test_a_disabled_vehicle_gets_no_orders_until_it_has_recovered(faults, kind, drives):
    rig = driving(joined()) if drives else joined()
    rig.robot_side.faults = faults
    rig.run(0.5)
    before = len(rig.told('order'))
    rig.send(CommandKind.GO, 8)
    rig.run(10.0)
    assert len(rig.told('order')) == before and cause(rig) == kind
    report = rig.vehicle.amend(replace(rig.outputs, report=rig.report)).report
    assert 'unavailable' in report.errors
    rig.robot_side.faults = Faults()
    finishes(rig)
    assert not rig.vehicle.is_unavailable


def test_a_vehicle_that_takes_no_speed_limit_is_kept_out_of_slow_lanes():
    rig = joined(load_site(SLOW), faults=Faults(ignores_max_speed=True))
    rig.send(CommandKind.GO, 2)
    rig.run(15.0)
    assert rig.body.odometry.pose.x_m == pytest.approx(3.0, abs=0.06) and cause(rig) == 'speed'
    assert 'slow lane to c (0.4 m/s): its factsheet does not list maxSpeed' in words(rig)


def test_an_incomplete_factsheet_can_be_overruled():
    rig = joined(load_site(SLOW), faults=Faults(ignores_max_speed=True),
                 options=VehicleOptions(obeys_max_speed=True))
    rig.send(CommandKind.GO, 2)
    finishes(rig)
    assert rig.told('order')[-1]['edges'][-1]['maxSpeed'] == 0.4


@pytest.mark.parametrize('stopped', [False, True])
def test_the_state_of_a_vehicle_at_rest_does_not_grow(stopped):
    rig = driving(joined()) if stopped else joined()
    rig.tick(stops=(STOP,) * stopped)
    rig.run(10.0)
    before = len(rig.robot_side.instant)
    rig.run(100.0)
    assert len(rig.robot_side.instant) == before and not words(rig)


def test_an_empty_order_clears_the_many_actions_of_an_idle_2_x_vehicle():
    rig = joined()
    rig.robot_side.instant.update({str(number): {
        'actionId': str(number), 'actionType': 'stateRequest', 'actionStatus': 'FINISHED'}
        for number in range(50)})
    rig.run(10.0)
    assert len(rig.vehicle.ears.state.actions) < 5 and len(rig.told('order')) == 1


def test_a_position_is_not_set_again_and_again_when_the_vehicle_never_confirms_it():
    rig = joined()
    rig.robot_side.faults.is_deaf = True
    rig.vehicle.put(3, 0.5)
    rig.run(30.0)
    assert 1 <= sent(rig, 'initPosition') <= 3


def test_visualization_messages_do_not_keep_an_old_state_valid():
    rig = driving(joined(line_site(60), visualization_s=0.5), goal=59)
    rig.robot_side.faults.malformed_every = 1
    rig.run(40.0)
    assert cause(rig) == 'connection' and rig.vehicle.is_unavailable
    assert rig.vehicle.battery != rig.vehicle.battery


def test_states_without_a_position_do_not_keep_an_old_position_valid():
    rig = joined()
    topic, state = last_state(rig)
    del state['agvPosition']
    for number in range(1, 5):
        state['headerId'] += 1
        rig.vehicle.hear(topic, json.dumps(state).encode(), 10.0 * number)
    assert rig.vehicle.odometry().taken_s < 36.0 and 'does not report its position' in words(rig)


@pytest.mark.parametrize('value, named', [
    ('1' + '0' * 400, '64 bits'), ('[' * 100 + ']' * 100, 'nested deeper'),
    ('"\\ud800"', 'not valid Unicode'), ('[' + '0,' * 200_000 + '0]', 'values'),
    ('"' + 'x' * 2_000_000 + '"', 'longer than'), ('1e300', 'out of range')],
    ids=['integer', 'depth', 'surrogate', 'count', 'size', 'far'])
def test_a_state_beyond_the_limits_is_rejected(value, named):
    rig = joined()
    topic, state = last_state(rig)
    state.update(headerId=10 ** 6)
    state['agvPosition']['x'] = 'VALUE'
    rig.vehicle.hear(topic, json.dumps(state).replace('"VALUE"', value).encode(), rig.base.now_s)
    assert rig.vehicle.ears.refused == {'state': 1} and named in words(rig)
