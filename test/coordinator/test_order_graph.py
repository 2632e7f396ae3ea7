# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Urgency passes to the orders that an order waits for, and circular waits are named."""

from lane_hall import lane_hall, LaneRun
import pytest
from ring_hall import move
from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.types import OrderState

pytestmark = pytest.mark.tier('commit')

BACKLOG = [move(f'L{number}', 'dock_1', 'dock_2', load_id=f'L{number}') for number in range(4)]


def fetch(load, drop, **more):
    return {'order_id': f'{load}_to_{drop}', 'kind': 'move', 'load_id': load, 'drop': drop,
            'at_s': 2, **more}


def picks_until(run, load):
    """Run until a load is picked; return the loads that were, but for the backlog's first."""
    run.run.advance(150, lambda: load in dict(run.picks))
    picks = sorted((at_s, name) for name, steps in run.fleet.history.items()
                   for at_s, state, _ in steps if state == OrderState.PICKING)
    return [name.split('_')[0] for _, name in picks if name != 'L0']


WAITS = {
    'after': ({'A3': 'P', 'B3': 'U'}, [fetch('P', 'dock_3')], {'after': ['P_to_dock_3']}, 'PU'),
    'brings': ({'A3': 'U'}, [fetch('U', 'B3')], {'pick': 'B3'}, 'U'),
    'uncovers': ({'A1': 'P', 'A2': 'Q', 'A3': 'U'}, [fetch('Q', 'dock_3'), fetch('P', 'dock_3')],
                 {}, 'PQU'),
    'frees': ({'rack_1': 'P', 'B3': 'U'}, [fetch('P', 'dock_3')], {'drop': 'rack_1'}, 'PU'),
    'frees_group': ({'F1': 'P', 'B3': 'U', 'A1': 'S', 'A2': 'T', 'A3': 'V'},
                    [fetch('S', 'dock_3')], {'drop': 'A'}, 'SU'),
    'in_turn': ({'A2': 'P', 'A3': 'Q', 'rack_1': 'R', 'B3': 'U'},
                [fetch('R', 'dock_3'), fetch('P', 'rack_1'), fetch('Q', 'dock_3')],
                {'after': ['Q_to_dock_3']}, 'RPQU'),
}


@pytest.mark.tier('rotation', but='in_turn')
@pytest.mark.parametrize('wait, urgency', [
    *((wait, {'priority': 140}) for wait in WAITS), ('uncovers', {'deadline': 100})])
def test_what_an_urgent_order_waits_for_overtakes_the_backlog(wait, urgency):
    stock, others, terms, loads = WAITS[wait]
    run = LaneRun([*BACKLOG, *others, {**fetch('U', 'dock_2'), **terms, **urgency}], stock, 1)
    assert picks_until(run, 'U') == list(loads)


def test_inherited_priority_takes_a_robot_and_survives_a_failover():
    run = LaneRun([move('far', 'dock_3', 'dock_2'), fetch('P', 'dock_2'),
                   fetch('U', 'dock_2', priority=255, at_s=3)], {'A2': 'P', 'A3': 'U'}, 1,
                  events=[{'at_s': 8, 'for_s': 1, 'kill': 'c1'}])
    assert picks_until(run, 'U') == ['P', 'U']


def test_inherited_priority_ends_with_the_wait():
    run = LaneRun([*BACKLOG[:2], fetch('P', 'dock_3', priority=60, at_s=5),
                   fetch('U', 'dock_2', priority=140, at_s=5)], {'A2': 'P', 'A3': 'U'}, 1,
                  events=[{'at_s': 6, 'cancel': 'U_to_dock_2'}])
    assert picks_until(run, 'P') == ['L1', 'P']


def test_a_drop_waits_without_a_time_limit_for_the_order_that_empties_its_place():
    LaneRun([fetch('P', 'rack_1'), fetch('Q', 'dock_2')], {'B3': 'P', 'rack_1': 'Q'}, 1,
            coordinator={'drop_wait_s': 2}, expect=[
                {'order': 'P_to_rack_1', 'why_contains': 'full until order Q_to_dock_2 has'},
                {'state': 'done'}]).passed()


def test_orders_that_wait_for_each_other_say_so_and_fail():
    run = LaneRun([fetch('P', 'B3'), fetch('Q', 'rack_1'), fetch('R', 'A3')],
                  {'A3': 'P', 'B3': 'Q', 'rack_1': 'R'}, coordinator={'drop_wait_s': 5}, expect=[
        {'order': 'P_to_B3',
         'why_contains': 'orders P_to_B3, Q_to_rack_1, R_to_A3 wait for each other'},
        {'state': 'failed'}]).passed()
    assert not run.picks


def test_a_held_order_gives_up_its_reason_when_the_last_robot_is_cleared():
    LaneRun([{'order_id': 'o', 'kind': 'go', 'drop': 'dock_2', 'at_s': 1}], robots=1, events=[
        {'at_s': 0, 'block': 'dock_3'}, {'at_s': 0, 'for_s': 6, 'block': 'dock_2'},
        {'at_s': 3, 'kill': 'r1'}, {'at_s': 4, 'clear': 'r1'}],
        duration_s=10, expect=[{'order': 'o', 'why_contains': 'was blocked by an operator'},
                               {'order': 'o', 'why_contains': 'take it: 1 is lost'},
                               {'state': 'accepted'}]).passed()


def test_a_charge_order_names_the_failed_robot_in_front_of_the_charger():
    site = lane_hall()
    site['places']['park_5'][0] = 'charger'
    LaneRun([{'order_id': 'o', 'kind': 'charge', 'robot': 'r1', 'at_s': 8}], site=site,
            robots={'r1': {'at': 'park_1'}, 'r2': {'at': 'n5'}}, duration_s=20,
            coordinator={'robot_silent_s': 3, 'park_after_s': 20},
            events=[{'at_s': 1, 'kill': 'r2'}],
            expect=[{'order': 'o', 'why_contains': 'park_5 is cut off by r2'},
                    {'state': 'accepted'}]).passed()


def test_a_low_robot_that_can_reach_no_charger_says_so_and_charges_later():
    site = lane_hall()
    site['places']['park_5'][0] = 'charger'
    LaneRun([], site=site, robots={'r1': {'at': 'park_1', 'battery': 0.15}}, duration_s=60,
            events=[{'at_s': 0, 'for_s': 20, 'block': 'park_5'}],
            expect=[{'robot': 'r1', 'why_contains': 'is waiting for a working charger',
                     'from_s': 15, 'by_s': 19}, {'robot': 'r1', 'at': 'park_5'}]).passed()


def test_equal_orders_without_dependencies_cost_nothing(monkeypatch):
    monkeypatch.delattr(OrderGraph, 'needs')
    LaneRun(BACKLOG[:2]).passed()
