# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of alarms and visits find planted bugs."""

import pytest
from robot_swarm_orch.coordinator.assignment import evacuation
from robot_swarm_orch.coordinator.state.alarms import Alarms
from robot_swarm_orch.sim.checkers.workflow_checks import PlaceGroupChecker
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import OrderState, OrderStatus
from test_group_visits import SITE

HALL = {**SITE, 'areas': {'right': {'nodes': ['a4', 'a5', 'a6', 'b4', 'b5', 'b6']}}}
ESCAPE = {**HALL, 'escape': {'keep_clear': [f'a{n}' for n in range(7)]}}
RIGHT = {'text': 'smoke', 'area': 'right'}
GO = {'kind': 'go', 'drop': 'p6', 'robot': 'r1'}


def findings(alarm, orders=(GO,), site=HALL, events=(), **keys):
    return Run(load_scenario({
        'site': site, 'duration_s': 25, 'step_s': 0.1, 'robots': {'r1': {'at': 'p0'}},
        'orders': list(orders), 'events': [{'at_s': 4, 'alarm': alarm}, *events], **keys})
    ).finish(full=True).violations


def ignores_alarms(monkeypatch):
    monkeypatch.setattr(Alarms, 'holds', lambda self, robot: False)


def forgets_the_area(monkeypatch):
    monkeypatch.setattr(Alarms, 'areas', frozenset())


def takes_refuge_on_the_spot(monkeypatch):
    monkeypatch.setattr(evacuation, 'way_to_refuge', lambda floor, start: (start,))


@pytest.mark.tier('commit')
@pytest.mark.parametrize('plant, script, finding', [
    (ignores_alarms, {'alarm': 'drill'}, 'r1 works on order-1'),
    (forgets_the_area, {'alarm': RIGHT}, 'r1 has entered the area of an alarm at a4'),
    (takes_refuge_on_the_spot, {'alarm': 'drill', 'site': ESCAPE},
     'r1 stays in the escape route')])
def test_the_fleet_passes_and_a_planted_bug_is_found(plant, script, finding, monkeypatch):
    assert findings(**script) == ()
    plant(monkeypatch)
    assert any(finding in text for text in findings(**script))


def test_a_slow_paused_robot_may_finish_its_reserved_route():
    assert findings('drill', robot={'speed_mps': 0.2}, events=[{'at_s': 1, 'pause': 'r1'}]) == ()


@pytest.mark.parametrize('told_at_s, is_found', [(14.0, False), (20.0, True)])
def test_the_time_to_obey_counts_from_the_end_of_a_pause(told_at_s, is_found, monkeypatch):
    monkeypatch.setattr(evacuation.Evacuation, '_may_go',
                        lambda self, name: self._view.now_s > told_at_s)
    found = findings('drill', robot={'speed_mps': 0.5},
                     events=[{'at_s': 1, 'pause': 'r1', 'for_s': 11}])
    assert any('r1 works on order-1' in text for text in found) == is_found


def test_a_robot_that_is_paused_in_a_lift_may_leave_it():
    site = {'nodes': {'a': [0, 0], 'down': [2, 0], 'up': [2, 10], 'b': [0, 10], 'c': [-2, 10],
                      'd': [-4, 10]},
            'edges': [['a', 'down'], ['up', 'b'], ['b', 'c'], ['c', 'd']],
            'places': {'p0': ['parking', 'a'], 'p6': ['parking', 'd']},
            'devices': {'lift': {'kind': 'lift', 'opens_s': 1, 'rides_s': 8,
                                 'nodes': {'ground': 'down', 'first': 'up'}}}}
    assert findings('drill', site=site, events=[{'at_s': 3.5, 'pause': 'r1'}]) == ()


def enrolled_at(node):
    return [{'at_s': 5, 'kill': 'r1', 'for_s': 5}, {'at_s': 9, 'clear': 'r1'},
            {'at_s': 11, 'enrol': {'robot': 'r1', 'node': node}}]


@pytest.mark.parametrize('alarm, orders, events', [
    ('drill', [GO], [{'at_s': 3, 'pause': 'r1'}, {'at_s': 3.5, 'cancel': 'order-1'}]),
    ('drill', [], enrolled_at('a3')),
    ('drill', [], [*enrolled_at('a3'), {'at_s': 13, 'resume': 'r1'},
                   *({'at_s': 1, 'block': node} for node in ('a2', 'b3', 'a4'))]),
    (RIGHT, [], [*enrolled_at('a5'), {'at_s': 13, 'resume': 'r1'}])],
    ids=['paused', 'newly_enrolled', 'blocked_in', 'enrolled_in_the_area'])
def test_what_people_cause_breaks_no_rule(alarm, orders, events):
    assert findings(alarm, orders, ESCAPE, events) == ()


@pytest.mark.tier('commit')
def test_a_slow_robot_may_drive_on_to_a_goal_that_it_has_reserved_and_that_is_a_refuge():
    site = {'nodes': {'a': [0, 0], 'b': [6, 0]}, 'edges': [['a', 'b']],
            'places': {'p0': ['parking', 'a'], 'p6': ['parking', 'b']}}
    assert findings('smoke', site=site, robot={'speed_mps': 0.5}, duration_s=11,
                    events=[{'at_s': 2, 'pause': 'r1'}, {'at_s': 3, 'alarm': 'drill'}]) == ()


@pytest.mark.parametrize('state, reason, count', [
    (OrderState.ASSIGNED, 'waits for confirmation 1 at x', 1),
    (OrderState.WORKING, 'visit at x', 1), (OrderState.ASSIGNED, 'visit at y', 0),
    (OrderState.ASSIGNED, 'the order names this robot', 0), (OrderState.DONE, 'visit at x', 0)])
def test_a_visited_place_of_a_group_serves_one_order(state, reason, count):
    checker = PlaceGroupChecker()
    for seq, (name, *status) in enumerate((
            ('a', OrderState.ASSIGNED, 'the order names this robot'),
            ('a', OrderState.ASSIGNED, 'visit at x'), ('a', state, reason),
            ('b', OrderState.CARRYING, 'drop at x'))):
        checker.feed(OrderStatus(name, name, 1, seq, status[0], f'robot_{name}', status[1]))
    assert len(checker.violations) == count
