# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checker of the list of what needs a person finds a reason that wrongly claims to pass."""

import pytest
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import NOBODY
from robot_swarm_orch.operations.attention.listing import rows_of
from robot_swarm_orch.sim.checkers.attention_checks import AttentionChecker, Body, UNLISTED
from robot_swarm_orch.sim.scenarios import clean_up, load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.generator import PERIODS
from robot_swarm_orch.sim.verification.random_operator.trial import record, run_operator_seed

BURIED = {
    'site': {'name': 'lane', 'nodes': {'a': [0, 0], 'd': [0, 3], 'l1': [4, 0], 'l2': [7, 0]},
             'edges': [['a', 'd'], ['a', 'l1'], ['l1', 'l2']],
             'places': {'dock': ['station', 'd'], 'L1': ['storage', 'l1'],
                        'L2': ['storage', 'l2']},
             'deep_lanes': {'bulk': {'places': ['L1', 'L2'], 'access': 'lifo'}}},
    'robots': {'r1': {'at': 'dock'}}, 'pallets': {'stock': {'L1': 'P', 'L2': 'Q'}},
    'orders': [{'order_id': 'dig', 'kind': 'move', 'pick': 'L2', 'drop': 'dock', 'at_s': 2}],
    'duration_s': 200, 'step_s': 0.1, 'coordinators': 1, 'check_log': True,
    'coordinator': PERIODS, 'expect': [{'battery_never_below': 0}],
    'actors': {'clean_up_from_s': 3, 'checks_attention': True}}


@pytest.mark.tier('commit')
def test_a_buried_load_whose_reason_needs_nobody_is_found(monkeypatch):
    assert run_scenario(load_scenario(BURIED)).violations == ()
    monkeypatch.setattr(OrderReason.BURIED, 'who', NOBODY)
    (violation,) = run_scenario(load_scenario(BURIED)).violations
    assert UNLISTED in violation and violation.endswith('lacks dig')


@pytest.mark.tier('commit')
@pytest.mark.parametrize('free', [{}, {'rack': ['storage', 'd']}])
def test_a_load_that_cannot_be_put_back_is_listed(free):
    site = {**BURIED['site'], 'deep_lanes': {},
            'places': {'dock': ['station', 'a'], 'L2': ['storage', 'l2'], **free}}
    run = Run(load_scenario({
        **BURIED, 'site': site, 'pallets': {'stock': {'L2': 'Q'}}, 'robots': {'r1': {'at': 'L2'}},
        'world': {'pick_s': 1, 'drop_s': 1}, 'actors': {'clean_up_from_s': 12,
                                                        'checks_attention': True},
        'events': [{'at_s': 6, 'kill': 'r1', 'for_s': 1},
                   {'at_s': 6.5, 'move_pallet': {'from': 'r1'}},
                   {'at_s': 10, 'send': {'cancel': {'order_id': 'dig'}}}]}))
    assert run.finish().violations == ()
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'dig' in row.orders]
    assert 'times to drop' in row.text and not row.remedies


@pytest.mark.tier('commit')
def test_a_robot_that_fails_to_put_its_load_back_at_two_slots_waits_out_of_the_way():
    site = {**BURIED['site'], 'deep_lanes': {}, 'places': {
        'dock': ['station', 'a'], 'L1': ['storage', 'l1'], 'L2': ['storage', 'l2'],
        'park': ['parking', 'd']}}
    run = Run(load_scenario({
        'site': site, 'pallets': {'stock': {'L2': 'Q'}}, 'robots': {'r1': {'at': 'L2'}},
        'world': {'pick_s': 1, 'drop_s': 1}, 'step_s': 0.1, 'orders': BURIED['orders'],
        'events': [{'at_s': 6, 'kill': 'r1', 'for_s': 1},
                   {'at_s': 6.5, 'move_pallet': {'from': 'r1'}},
                   {'at_s': 10, 'send': {'cancel': {'order_id': 'dig'}}}]}))
    run.advance(15)
    for place in ('park', 'L2', 'park'):
        run.advance(100, until=lambda place=place: run.fleet.nearest_place('r1') == place)
        assert run.fleet.nearest_place('r1') == place
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'dig' in row.orders]
    assert 'times to drop' in row.text


@pytest.mark.tier('commit')
def test_an_order_is_listed_whose_robot_queues_behind_one_that_waits_for_a_confirmation():
    site = {**BURIED['site'], 'deep_lanes': {}}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'L1'}, 'r2': {'at': 'dock'}}, 'step_s': 0.1,
        'orders': [
            {'order_id': 'first', 'kind': 'go', 'drop': 'L1', 'robot': 'r1', 'confirm': {}},
            {'order_id': 'behind', 'kind': 'go', 'drop': 'L2', 'robot': 'r2', 'at_s': 2}]}))
    run.advance(40)
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'behind' in row.orders]
    assert 'confirm' in [remedy.name for remedy in row.remedies]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('named', [{}, {'drop': 'plug'}])
def test_an_order_is_listed_whose_charger_a_paused_robot_stands_on(named):
    site = {**BURIED['site'], 'deep_lanes': {},
            'places': {'dock': ['station', 'd'], 'plug': ['charger', 'l2']}}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'plug'}, 'r2': {'at': 'dock'}}, 'step_s': 0.1,
        'orders': [{'order_id': 'fill', 'kind': 'charge', 'robot': 'r2', 'at_s': 2, **named}],
        'events': [{'at_s': 1, 'pause': 'r1'}]}))
    run.advance(16)
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'fill' in row.orders]
    assert 'r1 is paused' in row.text


@pytest.mark.tier('commit')
def test_an_order_is_listed_whose_drop_has_failed_at_every_place():
    site = {'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
            'places': {'rack': ['storage', 'a'], 'one': ['station', 'b'], 'two': ['station', 'c']}}
    run = Run(load_scenario({
        'site': site, 'step_s': 0.1, 'world': {'pick_s': 1},
        'robots': {'agv': {'at': 'rack', 'vda5050': True, 'liberties': {'factsheet': 'none'}}},
        'orders': [{'order_id': 'bad', 'kind': 'move', 'pick': 'rack', 'drop': 'one',
                    'alternates': ['two'], 'drop_parameters': {'height': True}}]}))
    run.advance(1)
    run.advance(200, until=lambda: run.fleet.leading_replica().state.live['bad'].left_places[1:])
    run.advance(5)
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'bad' in row.orders]
    assert 'failed 3 times to drop at one: height of drop must be a number' in row.text


WITH_CHARGER = {**BURIED['site'], 'deep_lanes': {},
                'places': {'dock': ['station', 'd'], 'plug': ['charger', 'l2']}}


@pytest.mark.tier('commit')
def test_an_order_beyond_a_full_battery_is_listed_while_robots_charge_or_work():
    site = {**WITH_CHARGER, 'nodes': {**WITH_CHARGER['nodes'], 'far': [-400, 0]},
            'edges': [*WITH_CHARGER['edges'], ['a', 'far']],
            'places': {**WITH_CHARGER['places'], 'yard': ['station', 'far']}}
    run = Run(load_scenario({
        'site': site, 'robot': {'battery_drive_h': 0.03}, 'step_s': 0.1,
        'robots': {'r1': {'at': 'plug', 'battery': 0.2}, 'r2': {'at': 'dock', 'battery': 0.9}},
        'orders': [{'order_id': 'trip', 'kind': 'go', 'drop': 'yard', 'at_s': 2},
                   {'kind': 'go', 'drop': 'dock', 'robot': 'r2', 'confirm': {}}]}))
    run.advance(16)
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'trip' in row.orders]
    assert '2 need more than a full battery' in row.text


@pytest.mark.tier('commit')
def test_a_charge_order_names_its_busy_robot_and_not_a_charger_that_would_be_vacated():
    run = Run(load_scenario({
        'site': WITH_CHARGER, 'robots': {'r1': {'at': 'plug'}, 'r2': {'at': 'dock'}},
        'step_s': 0.1, 'orders': [
            {'order_id': 'first', 'kind': 'go', 'drop': 'dock', 'robot': 'r2', 'confirm': {}},
            {'order_id': 'fill', 'kind': 'charge', 'robot': 'r2', 'at_s': 2}]}))
    run.advance(5)
    assert 'r2 is busy' in run.fleet.leading_replica().waiting_reason('fill')


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', [18101059, 18101069], ids=['appointment', 'two_battery_levels'])
def test_an_order_need_not_be_listed_while_its_robot_waits_for_a_known_time(seed):
    assert run_operator_seed(seed, 0, storage=None).explanation == ''


@pytest.mark.tier('commit')
@pytest.mark.parametrize('event, text', [
    ({'block': 'l1-l2'}, 'plug'), ({'pause': 'r1'}, 'r1 is paused')], ids=['closed', 'paused'])
def test_a_running_order_is_listed_that_has_yet_to_get_a_charger_and_cannot(event, text):
    legs = [{'kind': 'go', 'drop': 'a'}, {'kind': 'charge'}]
    site = {**WITH_CHARGER, 'places': {**WITH_CHARGER['places'], 'a': ['station', 'a']}}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'plug'}, 'r2': {'at': 'dock'}}, 'step_s': 0.1,
        'orders': [{'order_id': 'fill', 'kind': 'sequence', 'legs': legs, 'robot': 'r2'}],
        'events': [{'at_s': 2, **event}]}))
    run.advance(25)
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'fill' in row.orders]
    assert text in row.text


@pytest.mark.tier('commit')
def test_an_alarm_lists_an_order_that_is_held_for_one_which_has_ended():
    """No order is looked at again during an alarm, so its reason stays."""
    site = {**BURIED['site'], 'deep_lanes': {}}
    fetch = {'kind': 'move', 'pick': 'L1', 'drop': 'dock', 'load_id': 'P', 'at_s': 2}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'dock'}, 'r2': {'at': 'L2'}}, 'step_s': 0.1,
        'pallets': {'stock': {'L1': 'P'}},
        'orders': [{**fetch, 'order_id': 'first'}, {**fetch, 'order_id': 'held', 'at_s': 3}],
        'events': [{'at_s': 4, 'send': {'alarm': {'text': 'fire'}}},
                   {'at_s': 5, 'send': {'cancel': {'order_id': 'first'}}}]}))
    run.advance(20)
    assert 'order first' in run.fleet.leading_replica().state.live['held'].reason
    assert 'order first' not in run.fleet.leading_replica().waiting_reason('held')
    assert any('held' in row.orders for row in rows_of(run.fleet.picture()))


@pytest.mark.tier('commit')
def test_an_order_that_is_held_for_one_which_has_ended_is_listed_while_no_robot_works():
    site = {**BURIED['site'], 'deep_lanes': {}}
    fetch = {'kind': 'move', 'pick': 'L1', 'drop': 'dock', 'load_id': 'P', 'at_s': 2}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'dock'}, 'r2': {'at': 'a'}}, 'step_s': 0.1,
        'pallets': {'stock': {'L1': 'P'}},
        'orders': [{**fetch, 'order_id': 'first', 'robot': 'r1'},
                   {**fetch, 'order_id': 'held', 'at_s': 3}],
        'events': [{'at_s': 1, 'block': 'L2'}, {'at_s': 4, 'kill': 'r2'},
                   {'at_s': 6, 'kill': 'r1'},
                   {'at_s': 15, 'send': {'cancel': {'order_id': 'first'}}}]}))
    run.advance(40)
    assert 'order first' in run.fleet.leading_replica().state.live['held'].reason
    assert 'order first' not in run.fleet.leading_replica().waiting_reason('held')
    assert any('held' in row.orders for row in rows_of(run.fleet.picture()))


@pytest.mark.tier('commit')
def test_an_order_is_listed_whose_load_an_ended_order_has_taken():
    site = {**BURIED['site'], 'deep_lanes': {}}
    fetch = {'kind': 'move', 'pick': 'L1', 'load_id': 'P'}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'L1'}}, 'step_s': 0.1,
        'pallets': {'stock': {'L1': 'P'}}, 'world': {'pick_s': 1, 'drop_s': 1},
        'orders': [{**fetch, 'order_id': 'first', 'drop': 'L2', 'at_s': 2},
                   {**fetch, 'order_id': 'late', 'drop': 'dock', 'at_s': 3}]}))
    run.advance(40)
    assert list(run.fleet.leading_replica().state.live) == ['late']
    (row,) = [row for row in rows_of(run.fleet.picture()) if 'late' in row.orders]
    assert 'already taken' in row.text


@pytest.mark.tier('rotation')
def test_orders_are_listed_whose_last_robot_waits_for_an_order_that_no_robot_can_take():
    assert record(31443, storage=True, checks_stalls=True).result.violations == ()


@pytest.mark.parametrize(('body_at', 'is_found'), [
    (lambda time_s: Body((0.0, 0.0), 0.5, ''), True),
    (lambda time_s: Body((time_s, 0.0), 0.5, 'a later repetition'), True),
    (lambda time_s: Body((0.0, 0.0), 0.5 + time_s % 20 / 100, ''), True),
    (lambda time_s: Body((time_s, 0.0), 0.5, 'other'), False),
    (lambda time_s: Body((0.0, 0.0), time_s / 200, ''), False)])
def test_an_order_may_wait_unlisted_only_while_a_robot_works_or_charges(body_at, is_found):
    checker = AttentionChecker(0.0)
    for time_s in range(120):
        checker.feed(time_s, {'waits': 0, 'other': 1}, ['other'], [body_at(time_s)])
    assert bool(checker.violations) == is_found


@pytest.mark.parametrize('speed_mps, is_found', [(0.0, True), (1.0, False)])
def test_work_on_an_order_that_may_be_for_later_is_progress(speed_mps, is_found):
    checker = AttentionChecker(0.0)
    for time_s in range(120):
        checker.feed(time_s, {'waits': 0, 'other': 1}, [],
                     [Body((speed_mps * time_s, 0.0), 0.5, 'other')], later=['other'])
    assert checker.unlisted == ['waits'] and bool(checker.violations) == is_found


@pytest.mark.tier('commit')
def test_the_clean_up_does_not_restart_a_blind_robot_whose_row_asks_for_cleaning():
    site = {**BURIED['site'], 'deep_lanes': {}, 'racks': [[-4, -3, 9, -2], [-4, -2, -3, 5]]}
    result = run_scenario(load_scenario({
        **BURIED, 'site': site, 'lidars': 'rplidar_a1', 'ordinary_day': 0.01, 'duration_s': 20,
        'events': [{'at_s': 1, 'cover_lidar': 'r1'}], 'actors': {'clean_up_from_s': 5}}))
    assert not [event for event in result.events if event.text.startswith('kill')]
    assert 'not_settled' in result.violations[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('codes, restarts', [((), 0), (('scan_blind',), 1)])
def test_a_person_restarts_a_robot_only_for_a_row_that_asks_for_it(codes, restarts, monkeypatch):
    monkeypatch.setattr(clean_up, '_ASK_FOR_RESTART', codes)
    result = run_scenario(load_scenario({
        **BURIED, 'site': {**BURIED['site'], 'deep_lanes': {}}, 'lidars': 'rplidar_a1',
        'duration_s': 21, 'expect': [], 'actors': {'restarts_on_request': True}}))
    assert [event.text for event in result.events] == ['kill r1'] * restarts


@pytest.mark.tier('commit')
def test_a_person_restarts_no_robot_while_an_obstacle_lies_beside_it(monkeypatch):
    monkeypatch.setattr(clean_up, '_ASK_FOR_RESTART', ('scan_blind',))
    result = run_scenario(load_scenario({
        **BURIED, 'site': {**BURIED['site'], 'deep_lanes': {}}, 'lidars': 'rplidar_a1',
        'obstacles': [{'at': [1.2, 3], 'radius_m': 0.2, 'kind': 'pallet', 'until_s': 15}],
        'duration_s': 31, 'expect': [], 'actors': {'restarts_on_request': True}}))
    assert [(event.text, round(event.time_s)) for event in result.events] == [('kill r1', 30)]
