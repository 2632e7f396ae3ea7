# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The grant filter holds under both policies, and each decision is made by one of them."""

from dataclasses import replace

from floor_rig import Floor, ROBOT
import pytest
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Itinerary
from robot_swarm_orch.coordinator.right_of_way.rule_policy import RulePolicy
from robot_swarm_orch.coordinator.right_of_way.schedule_policy import SchedulePolicy
from robot_swarm_orch.coordinator.right_of_way.scheduling import ScheduleInputs
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.routing.schedule.runner import InlinePlanner
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Pose

BOTH = pytest.mark.parametrize('policy', [RulePolicy, SchedulePolicy])
ROUTE = ('b', 'c', 'd')
NODES = {name: [2.0 * x, 0.0] for x, name in enumerate('abcdef')}
EDGES = [list(pair) for pair in zip('abcde', 'bcdef')]
BYPASS = {'nodes': {**NODES, 'x': [2.0, 6.0]}, 'edges': [*EDGES, ['a', 'x'], ['x', 'c']]}


class Aisle(Floor):
    """r0 is at a and bound for d; r1 is idle at f, further down the aisle."""

    def __init__(self, policy, **site_keys):
        site = load_site({'nodes': NODES, 'edges': EDGES,
                          'areas': {'hall': {'nodes': ['b', 'c']}}, **site_keys})
        schedule = None if policy is RulePolicy else ScheduleInputs(
            TimedMoves(site, ROBOT), lambda robot: Itinerary(), 2, InlinePlanner(), lambda: False)
        self.pauses = Pauses()
        super().__init__(site, 'a', 'f', lookahead_m=3.0, pauses=self.pauses, schedule=schedule)
        self.want(1, [])
        for _ in range(3):  # a plan is requested after one decision, and adopted in a later one
            self.want(0, [], goal='d')
            self.decide()
        assert self.traffic.scheduling.is_in_force == (policy is SchedulePolicy)

    def request(self):
        """Let r0 request its route; return what it is granted, and the kind of its obstacle."""
        self.want(0, ROUTE, goal='d')
        granted = self.decide().get(0, ())
        obstacle = self.traffic.obstacle(0)
        return granted, obstacle and obstacle.kind


def drive_by_hand_to_b(aisle):
    report = aisle.traffic._requests[1].report
    aisle.traffic.receive_manual(1, replace(report, pose=Pose(2.0, 0.0, 0.0)))


def test_the_rules_grant_the_whole_look_ahead_and_the_schedule_one_move_at_a_time():
    assert Aisle(RulePolicy).request() == (('b', 'c'), None)
    aisle = Aisle(SchedulePolicy)
    assert [aisle.request()[0] for _ in range(3)] == [('b',), ('b', 'c'), ('b', 'c')]


@BOTH
@pytest.mark.parametrize('change, kind', [
    (lambda aisle: aisle.pauses.robots.add('r0'), 'paused'),
    (lambda aisle: aisle.pauses.areas.add('hall'), 'paused'),
    (lambda aisle: aisle.keeper.shut([aisle.id('b')], []), 'shut'),
    (lambda aisle: aisle.keeper.shut([], [(aisle.id('a'), aisle.id('b'))]), 'shut'),
    (lambda aisle: aisle.keeper.enrol('r2', aisle.id('b')), 'held')],
    ids=['paused robot', 'paused area', 'closed node', 'closed lane', 'another robot'])
def test_a_change_holds_at_once_although_the_plan_is_older(policy, change, kind):
    aisle = Aisle(policy)
    change(aisle)
    assert aisle.request() == ((), kind)


@BOTH
def test_a_closed_door_holds(policy):
    assert Aisle(policy, devices={'gate': {'nodes': ['b']}}).request() == ((), 'device')


@pytest.mark.parametrize('site_keys, change, kind', [
    ({'areas': {'one': {'nodes': ['b', 'f'], 'robots_max': 1}}}, lambda aisle: None, 'area'),
    ({**BYPASS, 'robots': {'tote': {'names': 'r1'}},
      'areas': {'totes': {'nodes': ['b'], 'only': 'tote'}}}, lambda aisle: None, 'barred'),
    ({}, drive_by_hand_to_b, 'held')], ids=['full area', 'other type', 'manual driving'])
def test_the_filter_holds_under_a_policy_that_refuses_nothing(monkeypatch, site_keys, change,
                                                              kind):
    monkeypatch.setattr(RulePolicy, 'out_of_turn', lambda *_: None)
    monkeypatch.setattr(RulePolicy, 'deadlock_risk', lambda *_, is_free: None)
    aisle = Aisle(RulePolicy, **site_keys)
    change(aisle)
    assert aisle.request() == ((), kind)


def test_the_rules_grant_in_the_decision_in_which_the_schedule_ends():
    aisle = Aisle(SchedulePolicy)
    aisle.traffic.scheduling.suspend(aisle.now_s)
    assert aisle.request() == (('b', 'c'), None)
