# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet works with vehicles whose pause takes time, and whose failed pick is an error."""

import pytest
from robot_swarm_orch.integrations.vda5050.conditions import warnings_of
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks
from robot_swarm_orch.types import CommandKind, Outcome
from test_action_states import RELEASE, STOP, Unstoppable
from test_obeying import EmptyStation
from test_vehicle import joined, words


def picking(forks, version='3.0'):
    rig = joined(version=version, device=forks)
    rig.send(CommandKind.PICK, 0, place='rack')
    assert rig.run(3.0, lambda: rig.robot_side.errand.started_action) < 3.0
    return rig


def statuses(rig):
    return {one.kind: one.status for one in rig.vehicle.ears.state.actions.values()}


def drives_on(rig):
    rig.send(CommandKind.GO, 1)
    return rig.run(10.0, lambda: rig.has(Outcome.DONE)) < 10.0


@pytest.mark.parametrize('version', ['2.0', '3.0'])
def test_an_emergency_stop_pauses_a_pick_which_ends_after_the_release(version):
    rig = picking(VirtualForks(), version)
    rig.tick(stops=(STOP,))
    rig.run(6.0)
    assert statuses(rig)['pick'] == 'PAUSED' and not words(rig)
    rig.tick(stops=(RELEASE,))
    assert rig.run(5.0, lambda: rig.has(Outcome.DONE)) < 5.0 and drives_on(rig)


@pytest.mark.parametrize('gets_stop_pause', [True, False])
def test_a_pause_that_waits_long_for_a_pick_is_no_fault_and_stays_the_fleets(gets_stop_pause):
    rig = picking(Unstoppable(readings=300))
    rig.tick(stops=(STOP,))
    rig.run(6.0)
    assert statuses(rig)['startPause'] == 'RUNNING' and not words(rig)
    rig.robot_side.faults.is_deaf = not gets_stop_pause
    rig.tick(stops=(RELEASE,))
    rig.run(1.0)
    assert rig.robot_side.paused != gets_stop_pause
    assert rig.run(15.0, lambda: rig.has(Outcome.DONE)) < 15.0
    rig.robot_side.faults.is_deaf = False
    assert drives_on(rig)


def test_a_simulated_vehicle_starts_no_action_under_its_own_emergency_stop():
    rig = joined()
    rig.send(CommandKind.PICK, 0, place='rack')
    assert rig.run(3.0, lambda: rig.robot_side.errand.next_action) < 3.0
    rig.robot_side.faults.emergency_pressed = True
    rig.run(2.0)
    assert statuses(rig)['pick'] == 'WAITING'


@pytest.mark.parametrize('version', ['2.1', '3.0'])
def test_the_error_of_a_failed_pick_is_only_a_warning_until_the_next_order(version):
    rig = picking(EmptyStation(), version)
    assert rig.run(5.0, lambda: rig.has(Outcome.FAILED)) < 5.0
    assert rig.acks[-1].reason == 'no_load' and not rig.vehicle.is_unavailable
    warning, = warnings_of(rig.vehicle.ears.state)
    assert (warning.level, warning.kind) == (1, '')
    assert drives_on(rig) and not words(rig)
