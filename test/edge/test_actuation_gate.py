# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Nothing begins under a stop, a pause or in manual mode, and a stop pauses what is running."""

from dataclasses import replace

from edge_rig import joined_rig, line_site
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.types import (
    CommandKind, EmergencyStop, FleetView, LoadAction, LoadReading, LoadStatus, Outcome)

STOP, RELEASE = EmergencyStop('button', 1, True), EmergencyStop('button', 2, False)
ACTIONS = [CommandKind.PICK, CommandKind.DROP, CommandKind.DOCK, CommandKind.CHARGE,
           CommandKind.INSPECT, CommandKind.ACT, CommandKind.REPEATABLE_ACT]


@pytest.fixture
def rig():
    return joined_rig(line_site(3), RobotConfig(scan_required=False))


def run(rig, ticks=12, **inputs):
    """Return the actions that the device is sent in some ticks."""
    rig.requests.clear()
    for _ in range(ticks):
        rig.tick(**inputs)
    return [request.action for request in rig.requests]


def stop(rig):
    rig.next_mail['stops'] = [STOP]


def release(rig):
    """Release the stop, which ends once that is in the journal."""
    rig.tick(stops=(RELEASE,))


def view(rig, *paused):
    return FleetView(1, 'c1', 1, rig.site.hash, ('c1',), (), (), (), 0, 0, 0, paused=paused)


def start(rig, kind=CommandKind.PICK):
    """Let the device begin an action."""
    command = rig.send(kind, 0)
    rig.tick()
    rig.load = LoadReading(command.command_id, LoadStatus.RUNNING, False, 0.0)
    rig.tick()
    return command


def report(rig, status):
    rig.load = replace(rig.load, status=status)


@pytest.mark.parametrize('kind', ACTIONS)
def test_an_action_that_arrives_with_a_stop_begins_after_the_release(rig, kind):
    stop(rig)
    rig.send(kind, 0)
    assert run(rig) == [] and rig.acks[-1].outcome == Outcome.ACCEPTED
    release(rig)
    assert [action.name for action in run(rig, 1)] == [kind.name]


@pytest.mark.parametrize('who', ['*', 'r1'])
def test_an_action_waits_for_the_end_of_a_pause(rig, who):
    rig.send(CommandKind.PICK, 0)
    assert run(rig, 1, view=view(rig, who)) + run(rig) == []
    assert run(rig, 1, view=view(rig, 'r2')) == [LoadAction.PICK]


@pytest.mark.parametrize('inputs', [{'active': False}, {'rival': 'another node drives'}])
def test_an_action_waits_while_the_edge_node_is_not_in_control(rig, inputs):
    rig.send(CommandKind.PICK, 0)
    assert run(rig, **inputs) == []
    assert run(rig, 1) == [LoadAction.PICK]


def test_a_waiting_action_needs_a_lease_and_automatic_mode(rig):
    stop(rig)
    rig.send(CommandKind.PICK, 0)
    rig.leading = False
    run(rig, 20)
    release(rig)
    assert run(rig) == []
    rig.leading = True
    assert run(rig, manual=True) == []
    assert run(rig, 3) == [LoadAction.PICK]


def test_a_restart_under_a_stop_leaves_no_doubt_about_a_waiting_action(rig):
    stop(rig)
    rig.send(CommandKind.ACT, 0)
    run(rig)
    rig.boot()
    assert run(rig) == [] and not rig.report.errors


def test_a_waiting_action_can_be_canceled(rig):
    stop(rig)
    pick = rig.send(CommandKind.PICK, 0)
    run(rig, 1)
    rig.send(CommandKind.CANCEL, target_seq=pick.seq)
    run(rig, 1)
    release(rig)
    assert run(rig) == []
    assert (pick.seq, 'cancelled') in [(ack.seq, ack.reason) for ack in rig.acks]


def test_a_request_that_the_device_has_missed_is_not_repeated_under_a_stop(rig):
    rig.send(CommandKind.PICK, 0)
    assert run(rig, 1) == [LoadAction.PICK]
    stop(rig)
    assert run(rig) == []
    release(rig)
    assert run(rig, 5) == [LoadAction.PICK]


def test_a_stop_pauses_a_running_action_and_the_release_resumes_it(rig):
    pick = start(rig)
    stop(rig)
    assert run(rig, 7) == [LoadAction.PAUSE] * 2, 'it is repeated until the device confirms'
    assert rig.requests[0].action_id == pick.command_id
    report(rig, LoadStatus.PAUSED)
    assert run(rig) == []
    release(rig)
    assert run(rig, 7) == [LoadAction.RESUME] * 2
    report(rig, LoadStatus.DONE)
    assert run(rig) == [] and rig.acks[-1].outcome == Outcome.DONE


def test_a_second_stop_overtakes_a_resume_that_the_device_has_not_confirmed(rig):
    start(rig)
    stop(rig)
    run(rig, 1)
    report(rig, LoadStatus.PAUSED)
    release(rig)
    assert run(rig, 1) == [LoadAction.RESUME]
    assert run(rig, 1, stops=(replace(STOP, seq=3),)) == [LoadAction.PAUSE]


def test_an_action_that_was_paused_before_a_restart_resumes_after_the_release(rig):
    start(rig)
    stop(rig)
    run(rig, 1)
    report(rig, LoadStatus.PAUSED)
    rig.boot()
    assert LoadAction.RESUME not in run(rig, 20)
    release(rig)
    assert run(rig, 2) == [LoadAction.RESUME]


@pytest.mark.parametrize('axis, by', [('x', 0.28), ('yaw', 0.5)])
def test_a_paused_action_is_canceled_if_the_robot_was_moved(rig, axis, by):
    start(rig)
    stop(rig)
    run(rig, 1)
    report(rig, LoadStatus.PAUSED)
    setattr(rig.base, axis, by)
    run(rig)
    release(rig)
    assert set(run(rig)) == {LoadAction.CANCEL}


def test_charging_goes_on_under_a_stop(rig):
    start(rig, CommandKind.CHARGE)
    stop(rig)
    assert run(rig) == []


def test_an_operators_pause_lets_a_running_action_finish(rig):
    start(rig)
    assert run(rig, view=view(rig, '*')) == []


@pytest.mark.tier('commit')
def test_a_load_does_not_move_during_a_stop_and_its_order_is_done_afterwards():
    scenario = {
        'site': {'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                 'places': {'in': ['station', 'a'], 'out': ['station', 'b']}},
        'robots': {'r1': {'at': 'in'}}, 'world': {'pick_s': 6.0}, 'duration_s': 60,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'in', 'drop': 'out'}]}

    def done_s(*events):
        result = run_scenario(load_scenario({**scenario, 'events': list(events)}))
        assert result.passed, result.summary()
        return result.time_s
    assert done_s({'at_s': 5, 'for_s': 10, 'stop': 'fleet'}) == pytest.approx(
        done_s() + 10.0, abs=1.0)
