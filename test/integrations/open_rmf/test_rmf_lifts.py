# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lifts of Open-RMF, against a stand-in for its supervisor."""

import pytest
from rmf_rig import LiftSupervisor, Rig
from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.integrations.open_rmf.lifts import PATIENCE_S
from robot_swarm_orch.integrations.open_rmf.messages import (
    DoorMode, LiftMode, LiftMotion, LiftRequest, LiftRequestType)
from robot_swarm_orch.types import OPEN, SHUT

END = LiftRequestType.END_SESSION


@pytest.fixture
def boarded():
    rig = Rig()
    assert rig.run('lift', 'ground', 5.0)[-1] == DeviceSignal('ground')
    return rig


def openings(signals):
    return {signal.opening for signal in signals}


def test_a_ride_is_one_session_with_the_floor_names_of_rmf(boarded):
    signals = boarded.run('lift', 'upper', 7.0)
    assert signals[-1] == DeviceSignal('upper') and 'ground' not in openings(signals)
    assert boarded.run('lift', SHUT, 10.0)[-1] == DeviceSignal(SHUT)
    sent = [request for request in boarded.sent if isinstance(request, LiftRequest)]
    assert list(dict.fromkeys(sent)) == [
        LiftRequest('Lift1', 'ours/lift', LiftRequestType.AGV_MODE, 'L1', DoorMode.OPEN),
        LiftRequest('Lift1', 'ours/lift', LiftRequestType.AGV_MODE, 'L2', DoorMode.OPEN),
        LiftRequest('Lift1', 'ours/lift', END, 'L2', DoorMode.CLOSED)]
    assert [request.kind for request in sent].count(END) == 1 and boarded.lift.session == ''


def test_an_open_cabin_of_another_fleet_is_not_ours_to_enter():
    rig = Rig()
    rig.other_fleet_asks_lift()
    rig.run('lift', SHUT, 3.0)
    assert set(rig.run('lift', 'ground', PATIENCE_S - 1.0)) == {DeviceSignal(SHUT, moving=True)}
    assert 'held by the session other' in rig.run('lift', 'ground', 2.0)[-1].fault
    rig.other_fleet_asks_lift(END)
    assert rig.run('lift', 'ground', 5.0)[-1] == DeviceSignal('ground')


def test_the_handover_after_a_long_wait_blames_no_supervisor():
    rig = Rig()
    rig.other_fleet_asks_lift()
    rig.run('lift', 'ground', PATIENCE_S + 2.0)
    rig.lift_says = {'session': ''}
    assert all('held by' in signal.fault for signal in rig.run('lift', 'ground', 2.0))
    assert 'ignores our requests' in rig.run('lift', 'ground', 10.0)[-1].fault


def test_the_last_state_of_an_ended_session_does_not_open_the_lift(boarded):
    boarded.run('lift', SHUT, 0.1)
    boarded.other_fleet_asks_lift()
    assert boarded.lift.session == 'ours/lift'
    assert openings(boarded.run('lift', 'ground', 10.0)) == {SHUT}


def test_a_state_from_before_a_call_to_another_floor_does_not_open_the_lift(boarded):
    """The cabin has been sent away, but has not reported that yet."""
    boarded.run('lift', 'upper', 0.1)
    assert openings(boarded.run('lift', 'ground', 0.7)) == {SHUT}
    assert boarded.run('lift', 'ground', 2.0)[-1] == DeviceSignal('ground')


def test_a_call_right_after_a_release_gets_a_new_session(boarded):
    boarded.run('lift', SHUT, 0.1)
    assert boarded.run('lift', 'ground', 4.0)[-1] == DeviceSignal('ground')


@pytest.mark.parametrize('says, fault', [
    (None, 'no current state of Lift1'), ({'stamp_ns': 50}, 'no current state of Lift1'),
    ({'mode': LiftMode.FIRE}, 'fire mode'), ({'mode': LiftMode.OFFLINE}, 'offline'),
    ({'mode': LiftMode.EMERGENCY}, 'emergency mode'), ({'mode': 9}, 'out of service'),
    ({'mode': LiftMode.HUMAN}, 'AGV mode'), ({'mode': LiftMode.UNKNOWN}, 'AGV mode'),
    ({'session': ''}, 'ignores our requests')])
def test_a_lift_in_trouble_is_closed_but_stays_ours_for_a_robot_inside(boarded, says, fault):
    boarded.lift_says = says
    signals = boarded.run('lift', 'ground', PATIENCE_S + 2.0)
    assert openings(signals[50:]) == {SHUT} and fault in signals[-1].fault
    assert boarded.lift_supervisor.active.session == 'ours/lift'
    boarded.lift_says = {}
    assert boarded.run('lift', 'ground', 1.0)[-1] == DeviceSignal('ground')


@pytest.mark.parametrize('says, opening', [
    ({'destination': 'L2'}, SHUT), ({'motion': LiftMotion.UP}, SHUT),
    ({'door': DoorMode.MOVING}, SHUT), ({'destination': ''}, 'ground'),
    ({'motion': LiftMotion.UNKNOWN}, 'ground'), ({'floors': ()}, 'ground'),
    ({'mode': LiftMode.UNKNOWN, 'modes': ()}, 'ground')])
def test_a_cabin_must_be_staying_but_its_adapter_may_omit_fields(boarded, says, opening):
    boarded.lift_says = says
    assert boarded.run('lift', 'ground', 1.0)[-1].opening == opening


@pytest.mark.parametrize('says, level, fault', [
    ({'mode': LiftMode.FIRE}, 'ground', 'fire mode'), (None, 'ground', 'no state of Lift1'),
    ({}, 'roof', 'no floor roof, only L1, L2'), ({}, OPEN, '{door: Lift1}')])
def test_no_session_begins_that_the_lift_cannot_serve(says, level, fault):
    rig = Rig()
    rig.lift_says = says
    assert fault in rig.run('lift', level, 5.0)[-1].fault
    assert rig.lift_supervisor.active is None


def test_a_ride_goes_on_after_our_restart(boarded):
    boarded.restart()
    boarded.run('lift', None, 30.0)
    assert boarded.run('lift', 'upper', 7.0)[-1] == DeviceSignal('upper')
    assert all(getattr(request, 'kind', None) != END for request in boarded.sent)


@pytest.mark.parametrize('says', [{}, {'session': ''}])
def test_after_our_restart_the_leader_ends_the_old_session_even_if_unshown(boarded, says):
    boarded.restart()
    boarded.lift_says = says
    boarded.run('lift', SHUT, 2.0)
    assert boarded.lift_supervisor.active is None


def test_a_frozen_state_does_not_count_after_our_restart(boarded):
    boarded.restart()
    boarded.lift_says = {'stamp_ns': 50}
    assert openings(boarded.run('lift', 'ground', 10.0)) == {SHUT}


def test_without_a_leader_the_session_is_renewed_with_a_restarted_supervisor(boarded):
    boarded.lift_supervisor = LiftSupervisor()
    boarded.run('lift', None, 1.1)
    assert boarded.lift_supervisor.active.session == 'ours/lift'
