# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Nothing begins under a stop, a pause or in manual mode, and a stop pauses what is running."""

from dataclasses import replace

from edge_rig import joined_rig, line_site
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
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


def is_rejected(rig, **inputs):
    """Return whether the open command is rejected now, without anything sent to the device."""
    return run(rig, 3, **inputs) == [] and rig.acks[-1].outcome == Outcome.REJECTED


@pytest.mark.parametrize('kind', ACTIONS)
def test_an_action_that_arrives_with_a_stop_has_to_be_sent_anew_after_the_release(rig, kind):
    stop(rig)
    rig.send(kind, 0)
    assert run(rig) == [] and rig.acks[-1].outcome == Outcome.ACCEPTED
    release(rig)
    assert is_rejected(rig)
    rig.send(kind, 0)
    assert [action.name for action in run(rig, 1)] == [kind.name]


@pytest.mark.parametrize('paused', ['*', 'r1', 'n0 - n2'])
def test_no_action_begins_during_a_pause(rig, paused):
    rig.send(CommandKind.PICK, 0)
    assert run(rig, 1, view=view(rig, paused)) == [] and not is_rejected(rig)
    assert is_rejected(rig, view=view(rig, 'r2', 'n1 - n2'))


@pytest.mark.parametrize('inputs', [{'active': False}, {'rival': 'another node drives'}])
def test_no_action_begins_while_the_edge_node_is_not_in_control(rig, inputs):
    rig.send(CommandKind.PICK, 0)
    assert run(rig, **inputs) == [] and is_rejected(rig)


@pytest.mark.parametrize('finish_base', [False, True])
def test_no_action_begins_without_a_lease(finish_base):
    rig = joined_rig(line_site(3), RobotConfig(scan_required=False, finish_base=finish_base))
    rig.leading = False
    run(rig, 15)
    rig.send(CommandKind.PICK, 0)
    assert run(rig) == [] and rig.acks[-1].outcome == Outcome.ACCEPTED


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


@pytest.mark.parametrize('status', [LoadStatus.PAUSED, LoadStatus.IDLE])
def test_an_action_that_does_not_end_after_its_robot_was_moved_is_in_doubt(rig, status):
    pick = rig.send(CommandKind.PICK, 0)
    run(rig, 1)
    if status == LoadStatus.PAUSED:
        rig.load = LoadReading(pick.command_id, status, False, 0.0)
    stop(rig)
    run(rig)
    rig.base.yaw = 0.5
    run(rig)
    release(rig)
    assert set(run(rig, 110)) == {LoadAction.CANCEL}
    assert rig.acks[-1].outcome == Outcome.IN_DOUBT


def test_an_action_in_doubt_does_not_resume_after_a_restart(rig):
    start(rig)
    stop(rig)
    run(rig, 1)
    report(rig, LoadStatus.PAUSED)
    rig.base.yaw = 1.5
    release(rig)
    run(rig, 120)
    assert rig.acks[-1].outcome == Outcome.IN_DOUBT
    rig.boot()
    assert set(run(rig, 30)) == {LoadAction.CANCEL}


def test_an_action_that_was_canceled_while_paused_does_not_resume(rig):
    pick = start(rig)
    stop(rig)
    run(rig, 1)
    report(rig, LoadStatus.PAUSED)  # and it stays so, as in the middle of a transfer
    rig.send(CommandKind.CANCEL, target_seq=pick.seq)
    run(rig)
    release(rig)
    assert set(run(rig, 120)) == {LoadAction.CANCEL}
    assert rig.acks[-1].outcome == Outcome.IN_DOUBT


def test_a_device_that_cannot_pause_is_asked_for_two_seconds_only(rig):
    start(rig)
    stop(rig)
    assert run(rig, 20) == [LoadAction.PAUSE] * 4 and run(rig, 20) == []


def test_charging_goes_on_under_a_stop(rig):
    start(rig, CommandKind.CHARGE)
    stop(rig)
    assert run(rig) == []


def test_an_operators_pause_lets_a_running_action_finish(rig):
    start(rig)
    assert run(rig, view=view(rig, '*')) == []


@pytest.mark.tier('commit')
def test_a_pick_that_a_stop_has_held_back_does_not_begin_during_an_alarm():
    def first_pick_s(*events):
        run = Run(load_scenario({
            'site': {'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                     'places': {'in': ['station', 'b'], 'out': ['station', 'a']}},
            'robots': {'r1': {'at': 'out'}}, 'step_s': 0.1, 'duration_s': 60,
            'events': list(events), 'orders': [{'kind': 'move', 'pick': 'in', 'drop': 'out'}]}))
        while run.fleet.world.load(0).status == LoadStatus.IDLE and run.fleet.now_s < 50.0:
            run.step()
        leader = run.fleet.replicas[run.fleet.leader()]
        assert [order.attempts for order in leader.state.live.values()] == [0]
        return run.fleet.now_s
    usual_s = first_pick_s()
    for before_s in (0.2, 0.3):
        assert usual_s + 10.0 < first_pick_s(
            {'at_s': round(usual_s - before_s, 1), 'for_s': 4, 'stop': 'fleet'},
            {'at_s': usual_s + 2.0, 'for_s': 8, 'alarm': 'smoke'}) < usual_s + 20.0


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
