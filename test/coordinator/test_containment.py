# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An exception in policy code costs one order or one answer, and never the leader."""

from functools import wraps
import inspect
from random import Random
import sys

import pytest
from ring_hall import move, start
from robot_swarm_orch.coordinator import containment, leader, replica, requests
from robot_swarm_orch.coordinator.assignment.dispatch import PHASES
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.phases.hand_over import HandOver
from robot_swarm_orch.coordinator.assignment.phases.places import Places
from robot_swarm_orch.coordinator.assignment.phases.reassign import Reassign
from robot_swarm_orch.coordinator.assignment.plan.planner import Planner
from robot_swarm_orch.coordinator.containment import Containment, Kernel, WorkingOn
from robot_swarm_orch.coordinator.leadership import order_intake
from robot_swarm_orch.coordinator.right_of_way.advice import Advisor
from robot_swarm_orch.coordinator.right_of_way.schedule_policy import SchedulePolicy
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.coordinator.stalls.monitor import StallMonitor
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.operator_commands import Cancellation
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.routing.schedule.estimates import Estimates
from robot_swarm_orch.types import Reason

pytestmark = pytest.mark.tier('commit')


class Planted(Exception):
    """The bug."""


def plant(monkeypatch, owner, name, about=None):
    """Let a function raise after its work: always, or for one order or robot."""
    original = getattr(owner, name)

    def faulty(*arguments, **named):
        result = original(*arguments, **named)
        if about is None or about in [getattr(one, 'order_id', one) for one in arguments]:
            raise Planted
        return result
    monkeypatch.setattr(owner, name, faulty)


class Trial:
    """A fleet that contains exceptions, and must keep its leader and every lease."""

    def __init__(self, **scenario):
        self.run = start(400, **{'orders': [
            move('bad', 'rack_c', 'dock_1', at_s=4), move('one', 'rack_a', 'rack_b', at_s=4.5),
            move('two', 'rack_d', 'dock_3', at_s=12)], **scenario})
        self.fleet, self.failures = self.run.fleet, []
        self.fleet.run(3.0)
        self.leader = self.fleet.replicas[self.fleet.leader()]
        self.leader.containment.on_failure = lambda failure, error: self.failures.append(error)
        self.term = self.leader.term

    def until(self, holds):
        while not holds():
            assert self.run._advance(10) and self.fleet.now_s < 400, self.fleet.judges.violations()
            assert self.leader.term == self.term
            assert all(self.leader._leader.reports.report_of(number).safety != Reason.LEASE
                       for number in range(len(self.fleet.robots)))
        assert not self.fleet.judges.violations()
        assert all(isinstance(error, Planted) for error in self.failures), self.failures

    def state(self, order_id):
        return order_id in self.fleet.statuses and self.fleet.statuses[order_id].state.name

    def until_done(self, *order_ids):
        self.until(lambda: all(self.state(one) == 'DONE' for one in order_ids))
        assert self.failures

    def command(self, command):
        answers = []
        self.fleet.command(command, answers.append)
        self.until(lambda: answers)
        return answers[0]


@pytest.mark.parametrize('owner, name', [
    (OrderStarts, 'lane_of'), (OrderStarts, 'begin'), (OrderPlaces, 'options'),
    (Places, '_check'), (HandOver, '_check'), (Reassign, '_check')])
def test_an_order_that_raises_is_set_aside_says_why_and_can_be_cancelled(monkeypatch, owner, name):
    trial = Trial()
    plant(monkeypatch, owner, name, 'bad')
    trial.until(lambda: trial.state('bad') and 'set aside' in trial.fleet.statuses['bad'].reason)
    why = trial.fleet.why('bad')
    assert 'Planted at test_containment.py' in why and 'swarm cancel' in why
    if trial.state('bad') == 'ACCEPTED':
        trial.until_done('one', 'two')
    assert trial.command(Cancellation('bad')) == ''
    trial.until(lambda: trial.state('bad') == 'CANCELLED')
    trial.until_done('one', 'two')


@pytest.mark.parametrize('owner, name', [
    *((phase, 'propose') for phase in PHASES.values()), (Planner, 'match'),
    (Scheduling, 'advance'), (SchedulePolicy, 'out_of_turn'), (Estimates, 'expected_delay'),
    (Advisor, 'advise'), (StallMonitor, 'step'), (Eligibility, 'who_could'),
    (leader, 'view_of')])
def test_orders_finish_while_a_whole_part_keeps_failing(monkeypatch, owner, name):
    trial = Trial(coordinator={'schedule_robots_max': 0 if owner is Advisor else 20})
    plant(monkeypatch, owner, name)
    trial.until_done('bad', 'one', 'two')


def test_an_order_that_was_set_aside_is_tried_again(monkeypatch):
    trial = Trial()
    plant(monkeypatch, OrderPlaces, 'options', 'bad')
    trial.until(lambda: trial.failures)
    monkeypatch.undo()
    trial.until_done('bad')


def test_a_robot_that_raises_is_set_aside_and_its_order_says_so(monkeypatch):
    trial = Trial(orders=[move('own', 'rack_c', 'dock_1', robot='r1', at_s=4),
                          move('one', 'rack_a', 'rack_b', at_s=4)])
    plant(monkeypatch, Eligibility, 'candidate', 'r1')
    trial.until_done('one')
    trial.fleet.ask_about('own')
    trial.until(lambda: 'r1 has caused an internal error' in trial.fleet.statuses['own'].reason)


@pytest.mark.parametrize('name', ['why_not_idle', 'to_goal_s'])
def test_a_robot_that_raises_holds_up_no_order_of_the_others(monkeypatch, name):
    trial = Trial()
    plant(monkeypatch, Eligibility, name, 'r1')
    trial.until_done('bad', 'one', 'two')


def test_low_robots_take_turns_to_charge_while_the_energy_phase_fails(monkeypatch):
    trial = Trial(orders=[move('one', 'rack_a', 'rack_b', at_s=6)], world={'charge_hours': 0.01},
                  robots={'r1': {'at': 'park_1'}, 'r2': {'at': 'park_2'}})
    plant(monkeypatch, PHASES['energy'], 'propose')
    trial.fleet.world.battery[:] = 0.15
    trial.until(lambda: min(trial.fleet.world.battery) > 0.5)
    trial.until_done('one')


@pytest.mark.parametrize('name', ['why_refused', 'order_placed'])
def test_an_order_whose_check_raises_is_rejected(monkeypatch, name):
    trial = Trial()
    plant(monkeypatch, order_intake, name, 'bad')
    trial.until_done('one')
    assert trial.state('bad') == 'REFUSED'
    assert 'internal error in order intake' in trial.fleet.statuses['bad'].reason


def test_a_command_or_query_that_raises_is_answered(monkeypatch):
    trial = Trial()
    for owner, name in ((requests, 'event_of'), (requests, 'plan_recovery'), (replica, 'waits')):
        plant(monkeypatch, owner, name)
    assert 'internal error in an operator command' in trial.command(Cancellation('one'))
    assert 'internal error in a query' in trial.leader.plan_recovery(PlanRecovery()).problem
    assert trial.leader.words() == ([], {})
    trial.until_done('one')


@pytest.mark.parametrize('seed', range(3))
def test_any_method_of_dispatch_may_raise_at_any_time(monkeypatch, seed):
    trial, rng = Trial(), Random(seed)

    def unreliable(method):
        @wraps(method)
        def call(*arguments, **named):
            if rng.random() < 0.003 and trial.fleet.now_s < 40:
                raise Planted
            return method(*arguments, **named)
        return call
    for name in ('_PART_S', '_PART_MAX_S', '_SUBJECT_S', '_SUBJECT_MAX_S'):
        monkeypatch.setattr(containment, name, 0.2)
    classes = {one for path, module in list(sys.modules.items())
               if path.startswith('robot_swarm_orch.coordinator.assignment.')
               for one in vars(module).values() if inspect.isclass(one) and one.__module__ == path}
    for one in classes:
        for name, method in list(vars(one).items()):
            if inspect.isfunction(method) and not name.startswith('__'):
                monkeypatch.setattr(one, name, unreliable(method))
    trial.until_done('bad', 'one', 'two')
    assert len(trial.leader.containment.failures) > 5


def test_a_simulation_contains_nothing(monkeypatch):
    plant(monkeypatch, Places, 'propose')
    assert 'crashed with Planted' in start(5).finish(full=True).violations[0]


def test_the_kernel_still_stops(monkeypatch):
    trial = Trial()
    plant(monkeypatch, FleetState, 'apply')
    assert 'crashed with Planted' in trial.run.finish().violations[0]

    def heartbeat_during_policy():
        with WorkingOn('r1'), WorkingOn(Kernel.RAFT):
            raise Planted
    with pytest.raises(Planted):
        trial.leader.containment.call('a part', None, heartbeat_during_policy)


def test_a_failing_part_is_tried_at_doubling_intervals_reported_once_and_forgotten():
    reports, rebuilt_s = [], []
    contained = Containment(lambda failure, error: reports.append(failure))
    for contained.now_s in range(1200):
        contained.run('a part', lambda: rebuilt_s.append(contained.now_s), lambda: 1 / 0)
        contained.call('another', None, lambda: 1 / max(0, contained.now_s - 3))
        assert bool(contained.suspension('another')) == (contained.now_s < 6)
    assert rebuilt_s == [0, 2, 6, 14, 30, 62, 126, 254, 510, 810, 1110]
    assert (len(reports), len(contained.failures)) == (2, 1)
    contained.now_s += containment.REMEMBERED_S
    assert not contained.failures
