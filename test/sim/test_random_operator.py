# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --operator`: what it draws, that its runs replay and shrink, and a sample."""

from dataclasses import dataclass, fields
from pathlib import Path
from random import Random
from unittest.mock import patch

import pytest
from ring_hall import hall, move, ROBOTS, start
from robot_swarm_orch.cli import main
from robot_swarm_orch.config import param
from robot_swarm_orch.coordinator.intake import why_refused
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.command_descriptor import Argument, Descriptor, Kind
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS, ROBOT
from robot_swarm_orch.domain.orders import ADDED_FIELDS, Leg, Order, OrderKind, OrderSpec
from robot_swarm_orch.sim.scenarios import load_scenario, parse_orders, run_scenario
from robot_swarm_orch.sim.scenarios.queries import QUERIES
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.random_operator import site_changes
from robot_swarm_orch.sim.verification.random_operator.behavior import PERIOD_S, RandomOperator
from robot_swarm_orch.sim.verification.random_operator.trial import record
from robot_swarm_orch.sim.verification.random_operator.values import Values
from robot_swarm_orch.sim.verification.shrinking import kind_of, shrink
from robot_swarm_orch.util.sections import Section

pytestmark = pytest.mark.tier('commit')

FINDINGS = sorted((Path(__file__).parent / 'operator_findings').glob('*.yaml'))
SITE = hall(place_groups={'racks': 'rack_*'})


@patch.object(site_changes, 'load_site', lambda site: None)  # which would take most of the time
def drawn(action, seeds):
    """Return what the operators of some seeds draw, for a fleet that does not run."""
    run, found = start(1, site=SITE, check_log=True), []
    fleet, client = run.fleet, run.director.client
    for seed in range(seeds):
        fleet.now_s = 0.0
        values = Values(Random(seed), fleet, client.log.state, SITE)
        values.unused = ()  # as with storage
        operator = RandomOperator(values, client)
        for step in range(450):
            fleet.now_s = step * PERIOD_S
            found += [event[action] for event in operator.events() if action in event]
    client.log.close()
    return found


def drawn_orders(seeds):
    return [parse_orders.parse_order(Section(one, '', None), one['order_id'])
            for one in drawn('submit', seeds) if isinstance(one, dict)]


def test_every_kind_and_field_of_an_order_is_drawn_in_valid_orders_and_some_are_invalid():
    orders, site = drawn_orders(40), load_scenario({'site': SITE, 'robots': 1}).site
    valid = [order for order in orders if not why_refused(order, site)]
    assert 0.5 * len(orders) < len(valid) < len(orders)
    assert {order.kind for order in valid} == set(OrderKind)
    legs = [leg for order in valid for leg in order.legs]
    works = [part.work for part in (*valid, *legs)]
    for cls, values in ((OrderSpec, valid), (Leg, legs), (Work, works),
                        (Confirm, [work.confirm for work in works if work.confirm])):
        assert not [one.name for one in fields(cls)
                    if len({getattr(value, one.name) for value in values}) < 2]


def test_a_new_order_field_is_drawn_over_its_whole_range(monkeypatch):
    @dataclass(frozen=True)
    class Clamped(Order):
        clamp_n: float = param(0.0, 'clamping force [N]', 0.0, 5000.0)
    monkeypatch.setitem(ADDED_FIELDS, 'clamp_n', fields(Clamped)[-1])
    monkeypatch.setattr(parse_orders, 'Order', Clamped)
    forces_n = {order.clamp_n for order in drawn_orders(12)}
    assert len(forces_n) > 3 and max(forces_n) == 5000.0


def test_every_command_is_drawn_with_every_argument_and_so_is_a_new_one(monkeypatch):
    @dataclass(frozen=True)
    class Label:
        robot: str
        size: int = 1
        operator_id: str = ''
    monkeypatch.setitem(DESCRIPTORS, 'label', Descriptor(
        Label, 'label', 99, 'attach a label', (ROBOT, Argument('size', Kind.NUMBER, '', high=9))))
    sent = drawn('send', 60)
    assert {(name, key) for one in sent for name, values in one.items() for key in values} == {
        (name, one.name) for name, command in DESCRIPTORS.items() for one in command.arguments}
    result = start(2, events=[{'send': next(one for one in sent if 'label' in one)}]).finish()
    assert result.events[0].rejection == 'Label is not supported by this coordinator'


def test_every_query_is_drawn():
    assert {name for one in drawn('ask', 8) for name in one} == set(QUERIES)


def test_the_saved_scenario_replays_a_run_exactly(tmp_path):
    scenario, result, *_ = record(2)
    (tmp_path / 'run.yaml').write_text(load_scenario(scenario).to_yaml(), encoding='utf-8')
    assert run_scenario(load_scenario(tmp_path / 'run.yaml')) == result
    assert len(result.events) > 30 and result.driven_m > 0.0


@pytest.mark.parametrize('seed', range(1, 13))
def test_a_seed_has_no_exception_and_violates_no_invariant(seed):
    assert record(seed).result.violations == ()


@pytest.mark.tier('rotation', only='loaded_robots_wait')
@pytest.mark.parametrize('path', FINDINGS, ids=lambda path: path.stem)
def test_a_scenario_that_once_failed_passes(path):
    result = run_scenario(load_scenario(path), full=True)
    assert result.passed, result.summary()


def long_scenario():
    events = [{'at_s': number, 'submit': move(f'o{number}', 'rack_a', 'dock_1', priority=number)}
              for number in range(60)]
    return {'site': SITE, 'robots': ROBOTS, 'duration_s': 99, 'lidar': True,
            'events': [*events, {'at_s': 30, 'kill': 'r2', 'for_s': 3}]}


def fails_with_two_orders_and_a_kill(scenario):
    events = {event.target: event.command for event in scenario.script.events}
    fails = {'o7', 'o41', 'r2'} <= set(events) and events['o7'].orders[0].priority == 7
    return 45.0 if fails else None


def test_shrinking_keeps_only_the_events_fields_and_robots_that_the_failure_needs():
    assert shrink(long_scenario(), 45.0, fails_with_two_orders_and_a_kill, 200) == {
        'site': hall(), 'robots': {'r2': {}}, 'duration_s': 55, 'events': [
            {'at_s': 7, 'submit': {'order_id': 'o7', 'kind': 'move', 'priority': 7}},
            {'at_s': 41, 'submit': {'order_id': 'o41', 'kind': 'move'}},
            {'at_s': 30, 'kill': 'r2'}]}


def test_shrinking_stops_at_its_limit_and_reports_each_run():
    runs = []
    small = shrink(long_scenario(), 45.0, fails_with_two_orders_and_a_kill, 9,
                   lambda number, _: runs.append(number))
    assert runs == list(range(1, 10)) and 3 < len(small['events']) < 47
    assert fails_with_two_orders_and_a_kill(load_scenario(small))


def test_failures_are_the_same_if_only_times_and_names_differ():
    assert kind_of('1.00 s: P is recorded at r2') == kind_of('2.50 s: Q is recorded at small1')
    assert kind_of('1.00 s: a.py:3 crashed with KeyError: 1') != kind_of(
        '1.00 s: a.py:4 crashed with KeyError: 1')


def test_a_crash_is_saved_as_a_short_scenario_that_swarm_simulate_replays(
        monkeypatch, tmp_path, capsys):
    words = ['verify', '--operator', '--seeds', '1', '--failures', str(tmp_path),
             '--shrink-runs', '12', '--results', str(tmp_path / 'results.jsonl')]
    with monkeypatch.context() as planted:
        planted.setattr(Leader, 'submit', lambda *_: {}['planted'])
        assert main(words) == 1
        output, (path,) = capsys.readouterr(), tmp_path.glob('*.yaml')
        assert f'swarm simulate {path}' in output.out and 'shrinking seed 1' in output.err
        assert len(load_scenario(path).script.events) == 1
        assert main(['simulate', str(path)]) == 1
        assert "KeyError: 'planted'" in capsys.readouterr().out
    assert main(['simulate', str(path)]) == 0
    assert main(words) == 1 and '1 of 1 seeds are already in' in capsys.readouterr().out


@pytest.mark.parametrize('words, advice', [
    ('--operator --combinations', 'chooses its own sites'),
    ('--operator --shrink-runs -1', '0 or more')])
def test_options_that_do_not_fit_are_explained(words, advice, capsys):
    assert main(['verify', *words.split()]) != 0 and advice in capsys.readouterr().err


def test_a_coordinator_that_was_killed_before_a_restore_does_not_come_back_with_its_old_log():
    run = Run(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [8, 0]}, 'edges': [['a', 'b']]},
        'robots': {'r1': {'at': 'a'}}, 'coordinators': 1, 'step_s': 0.1,
        'events': [{'at_s': 2, 'inject': 'back_up'}, {'at_s': 3, 'kill': 'leader', 'for_s': 2},
                   {'at_s': 4, 'inject': 'restore_without_enrolling', 'for_s': 4}]}))
    run.advance(7)
    assert not run.fleet.replicas
    run.advance(3)
    assert run.fleet.leader()
