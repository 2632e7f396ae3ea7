# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Doors of Open-RMF, against a stand-in for its supervisor."""

import pytest
from rmf_rig import DoorSupervisor, Rig
from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.integrations.open_rmf.doors import NO_SUPERVISOR
from robot_swarm_orch.integrations.open_rmf.messages import DoorMode, DoorRequest, DoorSession
from robot_swarm_orch.types import OPEN, SHUT

OURS = ('main_door', 'ours/gate')


@pytest.fixture
def opened():
    rig = Rig()
    assert rig.run('gate', OPEN, 3.0)[-1] == DeviceSignal(OPEN)
    return rig


def test_a_door_opens_in_our_session_and_closes_after_it(opened):
    assert list(opened.door_supervisor.sessions) == [OURS]
    assert opened.run('gate', SHUT, 3.0)[-1] == DeviceSignal(SHUT)
    assert not opened.door_supervisor.sessions


def test_requests_stop_once_they_have_taken_effect(opened):
    opened.sent.clear()
    assert set(opened.run('gate', OPEN, 60.0)) == {DeviceSignal(OPEN)}
    opened.run('gate', SHUT, 60.0)
    assert [request.mode for request in opened.sent] == [DoorMode.CLOSED]


def test_a_door_that_is_open_for_another_fleet_is_neither_open_nor_closed_for_us():
    rig = Rig()
    rig.door_supervisor.request(DoorRequest('main_door', 'other', 1, DoorMode.OPEN))
    assert rig.run('gate', SHUT, 5.0)[-1] == DeviceSignal(SHUT, moving=True)
    assert [request.door for request in rig.sent] == ['']  # no adapter takes that as a command
    assert rig.run('gate', OPEN, 1.0)[-1] == DeviceSignal(OPEN)
    rig.run('gate', SHUT, 3.0)
    assert rig.door == DoorMode.OPEN


def test_a_state_from_before_the_new_session_does_not_count(opened):
    """The door has begun to close, but has not reported that yet."""
    opened.run('gate', SHUT, 0.1)
    assert {signal.opening for signal in opened.run('gate', OPEN, 0.7)} == {SHUT}


def test_a_late_heartbeat_with_the_old_session_confirms_no_new_one(opened):
    old = DoorSession(*OURS, opened.door_supervisor.sessions[OURS])
    opened.door_supervisor, opened.door_says = None, {'mode': DoorMode.OPEN}
    opened.run('gate', SHUT, 0.1)
    opened.run('gate', OPEN, 0.1)
    opened.building.receive_heartbeat(opened.now_s, [old])
    assert {signal.opening for signal in opened.run('gate', OPEN, 3.0)} == {SHUT}


def test_a_session_ends_even_if_the_last_heartbeat_was_older_than_it():
    """The heartbeat that listed the session was lost."""
    rig = Rig()
    rig.run('gate', SHUT, 1.0)
    rig.run('gate', OPEN, 0.1)
    rig.building.receive_heartbeat(rig.now_s, [])
    assert list(rig.door_supervisor.sessions) == [OURS]
    rig.run('gate', SHUT, 0.1)
    assert not rig.door_supervisor.sessions


@pytest.mark.parametrize('says, fault', [
    (None, 'no current state of main_door'), ({'stamp_ns': 30}, 'no current state of main_door'),
    ({'mode': DoorMode.OFFLINE}, 'offline'), ({'mode': DoorMode.UNKNOWN}, 'unknown state'),
    ({'mode': 77}, 'unknown state')])
def test_a_silent_frozen_or_offline_door_is_closed_with_a_fault(opened, says, fault):
    opened.door_says = says
    signal = opened.run('gate', OPEN, 5.1)[-1]
    assert signal.opening == SHUT and fault in signal.fault
    opened.door_says = {}
    assert opened.run('gate', OPEN, 2.0)[-1] == DeviceSignal(OPEN)


def test_an_adapter_need_not_stamp_its_states(opened):
    opened.door_says = {'stamp_ns': 0}
    assert set(opened.run('gate', OPEN, 10.0)) == {DeviceSignal(OPEN)}


@pytest.mark.parametrize('opening, ran_s', [(SHUT, 0.0), (OPEN, 2.0)])
def test_a_missing_supervisor_is_named(opening, ran_s):
    rig = Rig()
    rig.run('gate', SHUT, ran_s)
    rig.door_supervisor, rig.door_says = None, {'mode': DoorMode.OPEN}
    signals = rig.run('gate', opening, 6.0)
    assert DeviceSignal(OPEN) not in signals and signals[-1].fault == NO_SUPERVISOR


def test_the_session_is_renewed_with_a_restarted_supervisor(opened):
    opened.door_supervisor = DoorSupervisor()
    assert opened.run('gate', OPEN, 3.0)[-1] == DeviceSignal(OPEN)
    assert list(opened.door_supervisor.sessions) == [OURS]


@pytest.mark.parametrize('clock_offset_s', [1000.0, 0.0])
def test_after_our_restart_the_leader_ends_the_old_session_whatever_the_clock_says(
        opened, clock_offset_s):
    opened.clock_offset_s = clock_offset_s
    opened.restart()
    opened.run('gate', None, 30.0)
    assert list(opened.door_supervisor.sessions) == [OURS]  # a robot may be in the doorway
    opened.run('gate', SHUT, 0.1)
    assert not opened.door_supervisor.sessions


def test_a_lift_that_is_listed_as_a_door_says_so():
    assert '{lift: main_door}' in Rig().run('gate', 'upper', 3.0)[-1].fault
