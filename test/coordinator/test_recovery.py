# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Guided recovery, with real coordinators and robot agents in virtual time."""

from dataclasses import replace

import pytest
from recovery_rig import DEAD, FailingFleet, OTHER, SITE
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Cancellation, Drain, Order, OrderKind, Pause, SlotWord

pytestmark = pytest.mark.tier('commit')

BACK, AWAY, STAYS = ('moved', 'park_3'), ('removed', ''), ('unmoved', '')
AT_BIN = 'moved', 'bin'


@pytest.fixture
def fleet():
    """Return a fleet whose robot has died in the lane with a load."""
    return FailingFleet().fail_in()


def test_another_robot_delivers_the_load_and_the_robot_returns_later(fleet):
    incident, = fleet.plan().incidents
    assert (incident.order_id, incident.load_id, incident.needs_person) == ('a', 'PAL', True)
    fleet.cluster.world.unload_by_hand(0, 'bin')
    fleet.push(None)
    assert fleet.recover(*AWAY, *AT_BIN) == 'clear strand'
    assert not fleet.plan().incidents[0].needs_person
    fleet.until_done('a.r1')
    assert fleet.state.order('a.r1').robot == OTHER
    fleet.push('park_1')
    assert fleet.recover('moved', 'park_1') == 'enrol resume'
    fleet.until_incident('awaited')
    fleet.cluster.restart_robot(DEAD)
    fleet.until_incident()
    fleet.cluster.until(lambda: fleet.state.is_idle(DEAD))


@pytest.mark.parametrize('state, answers, steps, result, stock', [
    (State.TO_PICK, BACK, 'clear enrol resume', State.WAITING, {'shelf'}),
    (State.PICKING, (*STAYS, 'not_picked'), 'clear settle', State.WAITING, {'shelf'}),
    (State.PICKING, (*STAYS, *AT_BIN), 'clear vacate strand', State.FAILED, {'bin'}),
    (State.PICKING, (*BACK, 'on_robot'), 'clear settle enrol resume', State.TO_DROP, set()),
    (State.PICKING, (*AWAY, 'gone'), 'clear vacate cancel strand', State.FAILED, set()),
    (State.TO_DROP, (*STAYS, 'on_robot'), '', State.TO_DROP, set()),
    (State.TO_DROP, (*STAYS, *AT_BIN), 'strand', State.FAILED, {'bin'}),
    (State.TO_DROP, (*STAYS, 'delivered'), 'clear settle', State.DONE, set()),
    (State.TO_DROP, (*STAYS, 'gone'), 'cancel strand', State.FAILED, set()),
    (State.TO_DROP, (*AWAY, 'on_robot'), 'clear', State.DROP_IN_DOUBT, set()),
    (State.TO_DROP, (*AWAY, 'moved', 'shelf'), 'clear strand', State.FAILED, {'shelf'}),
    (State.DROPPING, (*BACK, 'delivered'), 'clear settle enrol resume', State.DONE, set()),
    (State.DROPPING, (*STAYS, 'gone'), 'clear cancel strand', State.FAILED, set())])
def test_the_answers_decide_the_order_and_the_stock(state, answers, steps, result, stock):
    fleet = FailingFleet()
    fleet.cluster.operate(SlotWord('shelf', True, 'PAL'))
    fleet.cluster.operate(Drain(OTHER))
    fleet.fail_in(state)
    keeper = fleet.state.keeper
    nodes = set(keeper.owned[0])
    if answers[:2] != STAYS:
        fleet.push(answers[1])
    assert fleet.recover(*answers) == steps
    assert (fleet.state_of('a'), set(fleet.state.slots.loads)) == (result, stock)
    assert ('a.r1' in fleet.state.live) == (answers[2:3] == ('moved',))
    assert keeper.owned[0] | set(keeper.blocked) == {
        STAYS: nodes, AWAY: set(), BACK: {SITE.node_named('park_3')}}[answers[:2]]
    if 'gone' in answers:
        assert OrderReason.read(fleet.state.order('a').reason).code is OrderReason.LOAD_MISSING


@pytest.mark.parametrize('answer, result', [('done', State.DONE), ('not_done', State.WAITING)])
def test_an_interrupted_action_is_repeated_only_if_it_was_not_done(answer, result):
    fleet = FailingFleet()
    fleet.leader.submit(fleet.clock(), Order('a', 't', OrderKind.ACT, '', 'shelf', robot=DEAD,
                                             work=Work('label')))
    fleet.cluster.until(lambda: fleet.state_of('a') == State.ACTING)
    fleet.cluster.kill_robot(DEAD)
    fleet.until_incident('offline')
    assert fleet.recover(*STAYS, answer) == 'clear settle'
    assert fleet.state_of('a') == result


def test_the_plan_warns_if_the_robot_cuts_the_load_off_from_its_destination(fleet):
    for robot, is_cut_off in (STAYS, True), (('moved', 'e'), True), (BACK, False), (AWAY, False):
        plan = fleet.plan(*robot, *AT_BIN)
        assert not plan.problem
        assert ('blocks the route between bin and desk' in ' '.join(plan.warnings)) == is_cut_off


def test_a_robot_that_left_with_its_load_continues_when_it_is_brought_back(fleet):
    fleet.push(None)
    fleet.recover(*AWAY, 'on_robot')
    assert fleet.plan().incidents[0].needs_person
    fleet.push('park_3')
    fleet.cluster.restart_robot(DEAD)
    assert fleet.recover(*BACK, 'on_robot') == 'settle enrol resume'
    fleet.until_done('a')


def test_a_robot_that_was_pushed_and_switched_on_delivers_its_load(fleet):
    fleet.push('park_3')
    fleet.cluster.restart_robot(DEAD)
    fleet.until_incident('misplaced')
    for wrong in (AWAY, ('moved', 'park_1')):
        assert 'Switch it off' in fleet.plan(*wrong, 'on_robot').problem
    assert 'reports that it is loaded' in fleet.plan(*BACK, *AT_BIN).warnings[-1]
    fleet.recover(*BACK, 'on_robot')
    fleet.until_done('a')
    assert fleet.state.order('a').robot == DEAD


def test_a_robot_that_returns_with_a_load_recorded_elsewhere_is_an_incident(fleet):
    fleet.cluster.operate(Drain(OTHER))
    fleet.recover(*STAYS, *AT_BIN)
    fleet.cluster.restart_robot(DEAD)
    fleet.until_incident('stray_load')
    fleet.cluster.until(lambda: fleet.state.is_idle(DEAD) and fleet.state.robots[DEAD].parking)
    assert 'recorded at bin' in fleet.plan('', '', 'unload', 'desk').warnings[0]
    assert fleet.recover('', '', 'unload', 'desk') == 'unload'
    fleet.until_done(f'{DEAD}.r1')


def test_a_robot_with_an_uncertain_pose_is_not_moved_while_it_is_on():
    fleet = FailingFleet()
    odometry = fleet.cluster.world.odometry
    fleet.cluster.world.odometry = lambda index: (
        odometry(index) if index else replace(odometry(0), pose_error_m=2.0))
    fleet.until_incident('pose_uncertain')
    assert 'Switch it off' in fleet.plan(*BACK).problem


def test_wrong_answers_say_what_to_do_and_get_no_confirmation(fleet):
    fleet.cluster.operate(SlotWord('bin', True, 'OLD'))
    for answers, words in [
            ((), 'where the robot is'), (AWAY, 'where the load is'),
            ((*AWAY, 'not_picked'), 'one of moved, on_robot'), (('moved', ''), 'Name the place'),
            ((*AWAY, 'gone', 'bin'), 'takes no place'), ((*AWAY, *AT_BIN), 'holds the load OLD'),
            ((*AWAY, 'moved', 'park_1'), 'park_1'), (('moved', 'prak_3', 'gone'), 'park_3'),
            (('moved', 'park_2', 'gone'), f'reserved by {OTHER}')]:
        plan = fleet.plan(*answers)
        assert words in plan.problem and not plan.confirmation


def test_a_cancellation_and_a_pause_outlast_the_recovery(fleet):
    fleet.cluster.operate(Cancellation('a'))
    fleet.cluster.operate(Pause(DEAD))
    fleet.push('park_3')
    assert 'No robot fetches PAL' in fleet.plan(*BACK, *AT_BIN).effects[1]
    assert fleet.recover(*BACK, *AT_BIN) == 'clear strand enrol'
    assert not fleet.state.live and fleet.state.pauses.holds(DEAD)


def test_of_two_people_at_once_only_the_first_changes_anything(fleet):
    fleet.push(None)
    second = fleet.command(*BACK, 'on_robot')
    fleet.leader.operate(fleet.clock(), fleet.command(*AWAY, *AT_BIN), None)
    assert 'did nothing' in fleet.cluster.operate(second)
    assert list(fleet.state.live) == ['a.r1'] and not fleet.state.keeper.enrolled[0]


def test_a_preview_is_void_when_the_robot_comes_back(fleet):
    command = fleet.command(*AWAY, *AT_BIN)
    fleet.cluster.restart_robot(DEAD)
    fleet.until_incident()
    assert 'did nothing' in fleet.cluster.operate(command)
    fleet.until_done('a')


@pytest.mark.parametrize('steps', [0, 1, 2, 10])
def test_a_leader_that_dies_leaves_all_steps_or_none(fleet, steps):
    cluster = fleet.cluster
    fleet.push('park_3')
    command = fleet.command(*BACK, *AT_BIN)
    fleet.leader.operate(fleet.clock(), command, 'unanswered')
    for _ in range(steps):
        cluster.step()
    cluster.kill_replica(cluster.leader(), power=True)
    cluster.run(6.0)

    def effects():
        return (list(fleet.state.live) == ['a.r1'],
                fleet.state.keeper.nodes_of(0) == (SITE.node_named('park_3'),))
    was_done, = set(effects())
    assert ('did nothing' in cluster.operate(command)) == was_done
    assert all(effects())
