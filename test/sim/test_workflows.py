# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Confirmations, buttons and place groups in a simulated fleet, and their checkers."""

from pathlib import Path

import pytest
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.buttons import PressQueue
from robot_swarm_orch.domain.operator_commands import Alarm, AlarmEnd
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.checkers.workflow_checks import ConfirmationChecker, PlaceGroupChecker
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import (
    Confirm, Confirmation, Order, OrderKind, OrderState, OrderStatus)

HALL = {'warehouse': {'columns': 6, 'blocks': 1, 'block_cells': 5, 'queue_cells': 1,
                      'spacing_m': 1.8},
        'place_groups': {'racks': ['storage_01_1_01', 'storage_01_1_02'], 'docks': 'station_*'}}


def run_of(orders, robots=2, **more):
    return Run(load_scenario({
        'site': HALL, 'robots': robots, 'orders': orders, 'step_s': 0.05, 'duration_s': 300,
        'robot': {'speed_mps': 2.5, 'acceleration_mps2': 2.5, 'brake_mps2': 2.5}, **more}))


def until_wait(run, wait):
    def waits():
        return 'o' in run.fleet.statuses and f'confirmation {wait} ' in (
            run.fleet.statuses['o'].reason)
    while not waits() and run.fleet.now_s < 200:
        assert run._advance(10)
    assert waits()


def confirm(run, wait):
    answers = []
    run.fleet.command(Confirmation('o', wait, 'ann'), answers.append)
    run._advance(100)
    return answers[0]


@pytest.mark.tier('commit')
def test_a_call_button_pressed_without_a_leader_places_one_order():
    run = Run(load_scenario(Path(__file__).parents[2] / 'examples/scenarios/workbench.yaml'))
    assert run.finish().passed
    assert [name for name in run.fleet.statuses if name != 'parts'] == ['more_parts-2']


@pytest.mark.tier('commit')
def test_a_repeated_confirmation_does_not_end_the_next_wait_at_the_same_place():
    leg = {'kind': 'go', 'drop': 'station_01', 'confirm': {}}
    run = run_of([{'order_id': 'o', 'kind': 'sequence', 'legs': [leg, leg]}])
    until_wait(run, 1)
    assert 'is not the one' in confirm(run, 2)
    assert confirm(run, 1) == ''
    until_wait(run, 2)
    assert confirm(run, 1) == ''
    assert 'swarm confirm o --wait 2' in run.fleet.why(run.fleet.statuses['o'].robot)
    assert confirm(run, 2) == ''
    assert run.fleet.statuses['o'].state == OrderState.DONE


@pytest.mark.tier('commit')
def test_a_waiting_robot_is_neither_pushed_away_nor_a_stall():
    run = run_of([{'order_id': 'o', 'kind': 'go', 'drop': 'station_01', 'confirm': {}},
                  {'at_s': 30, 'kind': 'go', 'drop': 'station_01'}])
    until_wait(run, 1)
    run._advance(10_000)
    fleet = run.fleet
    assert fleet.nearest_place(fleet.statuses['o'].robot) == 'station_01'
    assert fleet.statuses['order-2'].state == OrderState.ASSIGNED
    assert not fleet.replicas['c1'].stalls()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('at, then, state, drops', [
    ('pick', 'fail', 'FAILED', None), ('drop', 'fail', 'FAILED', 'storage_01_1_01'),
    ('both', 'continue', 'DONE', 'station_01')])
def test_after_a_time_out_an_order_fails_or_continues(at, then, state, drops):
    run = run_of([{'order_id': 'o', 'kind': 'move', 'pick': 'storage_01_1_01',
                   'drop': 'station_01', 'confirm': {'at': at, 'timeout_s': 3, 'on_timeout': then}
                   }], 1, expect=[{'state': state}])
    assert run.finish().passed
    assert run.fleet.judges[OrderJudge].dropped.get('o', (None,))[0] == drops


@pytest.mark.tier('commit')
def test_after_an_alarm_a_wait_has_its_full_time_again():
    run = run_of([{'order_id': 'o', 'kind': 'go', 'drop': 'station_01',
                   'confirm': {'timeout_s': 10}}], 1)
    until_wait(run, 1)
    answers = []
    for command, steps in ((Alarm('fire'), 1500), (AlarmEnd(), 500)):
        run.fleet.command(command, answers.append)
        run._advance(steps)
    assert answers == ['', ''] and run.fleet.statuses['o'].state == OrderState.ASSIGNED
    run.finish()
    assert run.fleet.statuses['o'].state == OrderState.FAILED


@pytest.mark.tier('rotation', but='True')
@pytest.mark.tier('commit')
@pytest.mark.parametrize('trigger_s, is_confirmed, state', [
    (2, False, 'DONE'), (500, True, 'DONE'), (500, False, 'FAILED')])
def test_a_vda5050_vehicle_waits_for_its_trigger_a_confirmation_or_the_time_out(
        trigger_s, is_confirmed, state):
    run = run_of([{'order_id': 'o', 'kind': 'sequence', 'legs': [
        {'kind': 'act', 'drop': 'station_01', 'action': 'waitForTrigger',
         'confirm': {'timeout_s': 10}}, {'kind': 'go', 'drop': 'storage_01_1_01'}]},
        {'order_id': 'next', 'at_s': 20, 'priority': 0, 'kind': 'go', 'drop': 'storage_01_1_02'}],
        {'r001': {'vda5050': True, 'tools': ['waitForTrigger']}}, world={'inspect_s': trigger_s},
        expect=[{'order': 'o', 'state': state}])
    until_wait(run, 1)
    if is_confirmed:
        assert confirm(run, 1) == ''
    result = run.finish()
    assert result.passed, result.orders


@pytest.mark.tier('commit')
def test_two_orders_get_the_two_places_of_a_group_and_the_third_fails():
    run = run_of([{'kind': 'move', 'pick': 'docks', 'drop': 'racks', 'at_s': at_s}
                  for at_s in (0, 0, 5)], 3, coordinator={'drop_wait_s': 5},
                 expect=[{'order': 'order-3', 'state': 'failed'}])
    assert run.finish().passed
    assert {run.fleet.statuses[f'order-{number}'].reason.partition('drop at ')[2]
            for number in (1, 2)} == set(HALL['place_groups']['racks'])
    assert run.fleet.statuses['order-3'].reason == OrderReason.GROUP_FULL(group='racks')


@pytest.mark.tier('commit')
def test_another_place_is_chosen_when_the_first_becomes_occupied():
    run = run_of([{'order_id': 'o', 'kind': 'move', 'pick': 'station_01', 'drop': 'racks'}], 1)
    while 'drop at' not in getattr(run.fleet.statuses.get('o'), 'reason', ''):
        assert run._advance(10) and run.fleet.now_s < 100
    assert run.fleet.statuses['o'].state == OrderState.CARRYING
    first = run.fleet.statuses['o'].reason.partition('drop at ')[2]
    state = run.fleet.replicas['c1'].state
    assert type(state).restore(state.snapshot()).slots.why_reserved(first)
    state.slots.put(first, 'stray')
    assert run.finish().passed
    assert run.fleet.judges[OrderJudge].dropped['o'][0] != first


@pytest.mark.parametrize('part, words', [
    ({'place_groups': {'g': 'nowhere'}}, 'no place matches'),
    ({'place_groups': {'g': 'charger_*'}}, 'stations and parking places only'),
    ({'buttons': {'b': {'order': {'kind': 'go'}}}}, 'needs drop'),
    ({'buttons': {'b': {'confirms': 'nowhere'}}}, 'unknown place')])
def test_a_wrong_group_or_button_is_rejected(part, words):
    with pytest.raises(ConfigError, match=words):
        run_of([], site={**HALL, **part})


def test_a_press_carries_only_a_ticket_that_was_known_before_it():
    queue = PressQueue(iter('ABC').__next__)
    queue.receive(0.0, 'aa/')
    assert queue.press(5.0) and not queue.press(5.3)
    queue.receive(6.5, 'bb/')
    assert queue.press(7.0) and queue.opening == 'aa/A'
    queue.receive(7.1, 'bb/A')
    assert queue.opening == '/B'


def told(order_id, seq, state, reason=''):
    return OrderStatus(order_id, '', 1, seq, OrderState[state], 'r', reason)


def test_the_checker_finds_a_place_that_is_given_twice():
    checker = PlaceGroupChecker()
    for status in (told('a', 1, 'CARRYING', 'drop at x'), told('a', 2, 'DONE', 'drop at x'),
                   told('b', 3, 'CARRYING', 'drop at x'), told('c', 4, 'ASSIGNED', 'pick at x')):
        checker.feed(status)
    assert checker.violations == ['x is given to b and c at once']


def test_the_checker_sees_an_order_give_up_its_place_after_a_second_assignment():
    checker = PlaceGroupChecker()
    for status in (told('a', 1, 'ASSIGNED', 'the only idle robot'), told('a', 2, 'ACCEPTED'),
                   told('a', 3, 'ASSIGNED', 'nearest'), told('a', 4, 'CARRYING', 'drop at x'),
                   told('a', 5, 'CARRYING', 'nearest'), told('b', 5, 'CARRYING', 'drop at x')):
        checker.feed(status)
    assert not checker.violations


def test_the_checker_lets_orders_queue_for_a_station():
    checker = PlaceGroupChecker()
    for status in told('a', 1, 'CARRYING', 'drop at x'), told('b', 2, 'CARRYING', 'drop at x'):
        checker.feed(status, stations={'x'})
    assert not checker.violations


@pytest.mark.parametrize('second, words', [
    ('', 'took effect twice'), ('waits for confirmation 2 at b', 'without a confirmation')])
def test_the_checker_finds_a_confirmation_that_ends_two_waits(second, words):
    checker = ConfirmationChecker()
    checker.expect(Order('o', '', OrderKind.MOVE, 'a', 'b', work=Work(confirm=Confirm('both'))))
    checker.release('o', 1)
    for status in (told('o', 1, 'ASSIGNED', 'waits for confirmation 1 at a'),
                   told('o', 2, 'PICKING'), told('o', 3, 'CARRYING', second),
                   told('o', 4, 'DROPPING')):
        checker.feed(status)
    assert len(checker.violations) == 1 and words in checker.violations[0]
