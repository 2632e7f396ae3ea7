# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which checkers run follows from the run; `checks` only adds, so it hides no planted bug."""

from math import inf
from pathlib import Path
import re

import pytest
from robot_swarm_orch.coordinator.replication import restore
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.edge.actuation_gate import ActuationGate
from robot_swarm_orch.edge.control.orientation import PrescribedDirection
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.execution_checks import ExecutionChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.parse_actors import CHECKS
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Order, OrderKind
import test_alarm_checker as alarm_bugs
import test_planted_bugs as planted
from values_of_checks import values_that_miss

LOOP = {'nodes': {'a': [0, 0], 'b': [8, 0], 'c': [8, 6], 'd': [0, 6]},
        'edges': [[start, end, 'oneway'] for start, end in ('ab', 'bc', 'cd', 'da')],
        'places': {'home': ['parking', 'a'], 'near': ['station', 'b'], 'far': ['station', 'c']}}
STORE = {**LOOP, 'nodes': {**LOOP['nodes'], 'r': [3, -2], 's': [-2, 6]},
         'edges': [*LOOP['edges'], ['a', 'r'], ['d', 's']],
         'places': {**LOOP['places'], 'rack': ['storage', 'r'], 'shelf': ['storage', 's']}}
MOVE = {'site': LOOP, 'robots': {'r1': {'at': 'home'}}, 'step_s': 0.1, 'duration_s': 30,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'near', 'drop': 'far'}]}
VEHICLE = {'robots': {'r1': {'at': 'home', 'vda5050': True}}}
RESTORE = [{'at_s': 1, 'inject': 'back_up'}, {'at_s': 2, 'inject': 'restore_backup', 'for_s': 3}]


def classes(**keys):
    return {type(one) for one in Run(load_scenario({**MOVE, **keys})).fleet.judges.members}


def test_no_checker_derives_from_another():
    assert {checker.__bases__[0] for checker in CHECKERS} == {FleetChecker}


def test_the_reference_names_every_checker():
    page = (Path(__file__).parents[2] / 'docs/reference/scenario_format.md').read_text('utf-8')
    named = set(re.findall(r'`(\w+)`', page.partition('\n## Checkers')[2].partition('\n## ')[0]))
    assert {checker.name for checker in CHECKERS} - named == {''}


@pytest.mark.parametrize('keys', [
    {}, VEHICLE, {'pallets': {}, 'check_log': True, 'lidars': ['microscan3 front_left'],
                  'events': RESTORE}], ids=['plain', 'vehicle', 'features'])
def test_every_value_of_checks_only_adds(keys):
    default, of_each = classes(**keys), [classes(**keys, checks=value) for value in CHECKS]
    assert all(found >= default for found in of_each)
    assert classes(**keys, checks=list(CHECKS)) == set.union(*of_each) > default


@pytest.mark.parametrize('checks', sorted(set(CHECKS) - {'breakdowns'}))
def test_that_holds_with_random_clients_too(checks):
    keys = {'site': STORE, 'orders': [], 'actors': {'clients': {}}, 'faults': {'end_s': 30},
            'pallets': {'restocks': True}}
    assert classes(**keys, checks=checks) >= classes(**keys)


def test_a_result_names_the_checkers_of_what_happened_even_if_no_script_has_it():
    def finish(*events):
        run = Run(load_scenario({**MOVE, 'duration_s': 7}))
        for event in events:
            run.director.add_written(event)
        return run.finish()
    plain, eventful = finish(), finish({'alarm': 'smoke'}, {'stop': 'fleet'}, *RESTORE)
    assert {'leases', 'orders', 'actions_under_stop'} <= set(plain.checkers)
    assert set(eventful.checkers) ^ set(plain.checkers) == {
        'alarms', 'emergency_stops', 'repeated_execution'}
    assert eventful.to_dict()['checkers'] == list(eventful.checkers)
    assert 'Checkers that ran: robot_contacts, ' in plain.summary() and not eventful.violations


def lease_never_expires(monkeypatch):
    receive = LeaseClock.hear

    def keep(self, lease):
        if counts := receive(self, lease):
            self.until_s = inf
        return counts
    monkeypatch.setattr(LeaseClock, 'hear', keep)


def gate_is_always_open(monkeypatch):
    monkeypatch.setattr(ActuationGate, 'is_open', True)


def robot_ignores_orientations(monkeypatch):
    monkeypatch.setattr(PrescribedDirection, 'must_change', lambda *_: False)


def restore_loses_the_stock(monkeypatch):
    fence = restore._fence

    def lose(state, point):
        state.ledger.clear('shelf', state.time_ms)
        return fence(state, point)
    monkeypatch.setattr(restore, '_fence', lose)


def restore_clears_no_robot(monkeypatch):
    monkeypatch.setattr(Keeper, 'clear', lambda *_: '')


def journals_are_not_read(monkeypatch):
    monkeypatch.setattr(TaskRunner, 'history_page', lambda *_: None)


def stop_at_the_pick(delay_s, **keys):
    """Return the keys of a run with a stop, relative to when the pick would be commanded."""
    picking = run_scenario(load_scenario({**MOVE, **keys, 'expect': [{'state': 'picking'}]}))
    at_s = round(picking.orders[0].history[-1][0] + delay_s, 1)
    return {**keys, 'duration_s': 10, 'events': [{'at_s': at_s, 'stop': 'fleet'}]}


def restore_with_pallets(pick='rack'):
    """Return the keys of a run whose restore loses the delivery of one of two pallets."""
    return {'site': STORE, 'duration_s': 45, 'world': {'pick_s': 1, 'drop_s': 1},
            'pallets': {'stock': {'shelf': 'P', 'rack': 'Q'}},
            'orders': [{'order_id': 'o', 'kind': 'move', 'pick': pick, 'drop': 'far', 'at_s': 2}],
            'events': [{'at_s': 1, 'inject': 'back_up'},
                       {'at_s': 22, 'inject': 'restore_backup', 'for_s': 3}]}


def in_hall(alarm, site=alarm_bugs.HALL):
    return {'site': site, 'robots': {'r1': {'at': 'p0'}}, 'orders': [alarm_bugs.GO],
            'duration_s': 25, 'events': [{'at_s': 4, 'alarm': alarm}]}


# Each case: the bug, a function that returns the keys of the scenario, and what must be found.
CASES = {
    'lease': (lease_never_expires, lambda: {
        'duration_s': 8, 'events': [{'at_s': 2, 'kill': 'leader'}]}, 'its lease expired'),
    'lease_in_restore': (lease_never_expires, lambda: {'duration_s': 8, 'events': RESTORE},
                         'its lease expired'),
    'alarm': (alarm_bugs.ignores_alarms, lambda: in_hall('smoke'), 'works on order-1'),
    'alarm_area': (alarm_bugs.forgets_the_area, lambda: in_hall(alarm_bugs.RIGHT), 'has entered'),
    'escape_route': (alarm_bugs.takes_refuge_on_the_spot,
                     lambda: in_hall('smoke', alarm_bugs.ESCAPE), 'stays in the escape route'),
    'action': (gate_is_always_open, lambda: stop_at_the_pick(-0.1), 'under an emergency stop'),
    'action_of_adapter': (gate_is_always_open, lambda: stop_at_the_pick(-0.1, **VEHICLE),
                          'under an emergency stop'),
    'orientation': (robot_ignores_orientations, lambda: {'site': {
        **LOOP, 'orientations': [{'along': ['b', 'c'], 'drive': 'backwards'}]}},
        'wrong orientation'),
    'stock_in_restore': (restore_loses_the_stock, restore_with_pallets, 'shelf holds P, but'),
    'nodes_in_restore': (restore_clears_no_robot, restore_with_pallets, 'wrong holder'),
    'repeated_order': (journals_are_not_read, lambda: restore_with_pallets('near'),
                       'o takes effect twice'),
    'limiter': (planted.limiter_speeds_up, lambda: {'duration_s': 5}, 'was requested'),
    'acknowledgment': (planted.ack_before_commit, lambda: {
        'coordinators': 3, 'step_s': 0.01, 'duration_s': 2}, 'acknowledges'),
}


def violations(keys):
    return run_scenario(load_scenario({**MOVE, **keys}), full=True).violations


@pytest.mark.tier('commit')
@pytest.mark.parametrize('case, checks', [
    ('lease', 'restores'), ('lease_in_restore', []), ('action', []),
    ('action_of_adapter', 'overshoot'), ('stock_in_restore', []), ('nodes_in_restore', [])])
def test_the_fleet_passes_and_a_planted_bug_is_found(case, checks, monkeypatch):
    plant, make_keys, finding = CASES[case]
    keys = {**make_keys(), 'checks': checks}
    assert violations(keys) == ()
    plant(monkeypatch)
    assert any(finding in text for text in violations(keys))


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('case', CASES)
def test_a_planted_bug_is_found_under_every_value_of_checks(case, monkeypatch):
    plant, make_keys, finding = CASES[case]
    scenario = {**MOVE, **make_keys()}
    assert violations(scenario) == ()
    plant(monkeypatch)
    assert values_that_miss(scenario, finding, limit_s=inf) == []


@pytest.mark.parametrize('delay_s', [0.0, 0.1, 0.2])
def test_a_vehicle_that_is_paused_after_its_order_was_sent_begins_no_pick(delay_s):
    assert violations(stop_at_the_pick(delay_s, **VEHICLE)) == ()


def test_every_rule_that_a_part_of_the_simulator_holds_is_reported():
    fleet = Run(load_scenario({**MOVE, 'authentication': True, 'relays': 2})).fleet
    reported = {id(rule) for checker in fleet.judges.members for rule in checker.rules}
    held = [rule for part in (fleet, *vars(fleet).values())
            for rule in getattr(part, '__dict__', {}).values() if isinstance(rule, Checker)]
    assert held and {id(rule) for rule in held} <= reported


@pytest.mark.parametrize('second_pick, is_repeated', [('refuge', False), ('near', True)])
def test_a_load_that_was_set_down_may_be_picked_again_only_there(second_pick, is_repeated):
    checker = ExecutionChecker([Order('o', 'o', OrderKind.MOVE, 'near', 'far')])
    for kind, place in (('pick', 'near'), ('drop', 'refuge'), ('pick', second_pick)):
        checker.feed(Happening(0.0, kind, 'r1', order='o', place=place))
    assert bool(checker.violations) == is_repeated
