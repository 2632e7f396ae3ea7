# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Idle robots set out in time for moves that have a start time."""

import pytest
from robot_swarm_orch.coordinator.assignment import diversions
from robot_swarm_orch.coordinator.assignment.batteries import charging
from test_floor_choices import loop, move, run

pytestmark = pytest.mark.tier('commit')

LATER = loop('R@t1 S@t0 T@b1 P1@b0 P2@b2')


@pytest.fixture
def sent(monkeypatch):
    """Collect the places to which robots are sent without an order."""
    found, send = [], diversions.send

    def noting(view, command, places, reasons):
        found.extend(places.values())
        return send(view, command, places, reasons)
    monkeypatch.setattr(diversions, 'send', noting)
    return found


def picked_s(order):
    return next(at_s for at_s, state, _ in order.history if state == 'PICKING')


@pytest.mark.parametrize('order, robot', [({}, 'r2'), ({'robot': 'r1'}, 'r1')])
def test_an_idle_robot_is_at_the_pick_soon_after_the_start_time(order, robot):
    """From its parking place, r1 needs 34 s and r2 29 s."""
    order = run(LATER, 120, {'r1': 'P1', 'r2': 'P2'},
                [move('a', 'R', 'S', not_before=50, **order)],
                expect=[{'robot': robot, 'at': f'P{robot[1]}', 'from_s': 10, 'by_s': 11}])['a']
    assert order.robot == robot and 50 < picked_s(order) < 59


def test_a_step_of_a_plan_for_a_named_robot_begins_at_its_start_time():
    run(LATER, 140, {'r1': 'P1'}, [
        {'order_id': 'first', 'kind': 'park', 'drop': 'P1', 'robot': 'r1'},
        move('a', 'R', 'S', not_before=50, robot='r1', after=['first'])],
        expect=[{'robot': 'r1', 'at': 'P1', 'from_s': 49, 'by_s': 50}])


@pytest.mark.parametrize('event', [{'cancel': 'a'}, {'drain': 'r1'}, {'block': 't1'}],
                         ids=lambda event: next(iter(event)))
def test_a_robot_that_has_set_out_in_vain_is_sent_to_park_at_once(event, sent):
    run(LATER, 45, {'r1': 'P1'}, [move('a', 'R', 'S', not_before=50)], [{'at_s': 20, **event}],
        [{'order': 'a', 'state': 'any'}, {'robot': 'r1', 'at': 'P2', 'from_s': 44}])
    assert sent == ['t1', 'P2']


def test_a_robot_that_tops_up_sets_out_once(sent):
    order = run(loop('R@t1 S@t0 P1@b0 C1@b1'), 170, {'r1': ('P1', 0.5)},
                [move('a', 'R', 'S', not_before=130)])['a']
    assert sent[:2] == ['C1', 't1'] and picked_s(order) < 139


def test_no_robot_sets_out_while_orders_wait_for_a_low_one(sent, monkeypatch):
    monkeypatch.setattr(charging, 'first_to_charge', lambda *_: 'r1')
    run(loop('R@t1 S@t0 P1@b0 C1@b1'), 30, {'r1': 'P1'}, [move('a', 'R', 'S', not_before=50)],
        expect=[{'state': 'any'}, {'robot': 'r1', 'at': 'P1', 'from_s': 29}])
    assert sent == []


def test_orders_without_an_able_robot_do_not_keep_another_from_setting_out(sent):
    orders = [move(f'a{number}', f'R{number}', 'S', not_before=50, robot='r2')
              for number in range(1, 5)]
    run(loop('R1@t1 R2@t2 R3@t3 R4@t4 R5@t0 S@b4 P1@b0 P2@b1'), 30, {'r1': 'P1', 'r2': 'P2'},
        [*orders, move('b', 'R5', 'S', not_before=50, robot='r1')], [{'drain': 'r2'}],
        [{'state': 'any'}, {'robot': 'r2', 'at': 'P2', 'from_s': 29}])
    assert sent == ['t0']


def test_a_robot_that_has_set_out_takes_an_order_that_is_due():
    orders = run(LATER, 160, {'r1': 'P1'}, [
        move('a', 'R', 'S', not_before=50),
        {'order_id': 'b', 'kind': 'go', 'drop': 'S', 'at_s': 30}])
    assert orders['b'].ended_s < picked_s(orders['a'])
