# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated pallets: what devices find, what people do, and how a fleet gets its stock right."""

import pytest
from ring_hall import hall, move, start
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.state import load_rules
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.pallets import PalletOptions, Reader, Spot
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, LoadStatus

FAST = {'speed_mps': 3, 'acceleration_mps2': 3, 'brake_mps2': 3, 'jerk_mps3': 20,
        'yaw_rate_radps': 4, 'yaw_acceleration_radps2': 12}
STOCK = {'rack_a': 'P', 'rack_b': 'Q'}
SHIP = move('ship', 'rack_a', 'dock_1', load_id='P', at_s=1)
SWAP = [{'move_pallet': {'from': source, 'to': target}} for source, target in (
    ('rack_a', 'rack_c'), ('rack_b', 'rack_a'), ('rack_c', 'rack_b'))]


def world_at(place, reader=Reader.NONE):
    site = load_site(hall())
    return World(site, [('r1', site.places[place].node)], RobotConfig(), 0,
                 WorldOptions(pick_s=0.1, drop_s=0.1),
                 pallets=PalletOptions(STOCK, {'r1': reader}))


@pytest.mark.parametrize('place, reader, outcome', [
    ('rack_c', Reader.NONE, (False, 'no_load', '')),
    ('rack_b', Reader.NONE, (True, '', '')),
    ('rack_b', Reader.AFTER_PICK, (True, '', 'Q')),
    ('rack_b', Reader.BEFORE_PICK, (False, 'wrong_load:Q', '')),
    ('rack_a', Reader.BEFORE_PICK, (True, '', 'P'))])
def test_a_pick_gets_what_is_in_the_slot(place, reader, outcome):
    world = world_at(place, reader)
    world.request_load(0, LoadRequest('1', LoadAction.PICK, 'o', place, '', (('loadId', 'P'),)))
    world.step(0.2)
    reading = world.load(0)
    assert (reading.carrying, reading.reason, reading.load_id) == outcome
    assert len(world.pallets.stock) == len(STOCK) - reading.carrying


def test_a_drop_fails_if_the_slot_is_filled_while_it_runs():
    world = world_at('rack_c')
    world.load_by_hand(0)
    world.request_load(0, LoadRequest('1', LoadAction.DROP, 'o', 'rack_c'))
    world.pallets.move(world.pallets.labeled('P'), Spot('rack_c'))
    world.step(0.2)
    reading = world.load(0)
    assert (reading.status, reading.reason) == (LoadStatus.FAILED, 'place_occupied')
    assert reading.carrying and world.pallets.stock == {'rack_b': 'Q', 'rack_c': 'P'}


@pytest.mark.parametrize('label, is_there', [('P', False), ('new', True)])
def test_a_station_has_any_pallet_that_is_not_inside_the_site(label, is_there):
    pallets = world_at('dock_1').pallets
    pallets.ordered = lambda robot: pallets.labeled(label)
    assert (pallets.why_no_pick('r1', 'dock_1', label) is None) == is_there


def run(events, orders=(), reader='none', vda5050=False, duration_s=90, **more):
    """Return the result, the pallets and the leader's ledger."""
    one = start(duration_s, robots={'r1': {'at': 'rack_a', 'vda5050': vda5050}}, robot=FAST,
                world={'pick_s': 2, 'drop_s': 1}, events=events, orders=orders, **more,
                pallets={'stock': STOCK, 'readers': {'r1': reader}, 'recover_every_s': 3})
    result = one.finish(full=duration_s < 90)
    return result, one.fleet.world.pallets, one.fleet.replicas['c1'].state.ledger


@pytest.mark.parametrize('event, floor, recorded', [
    ({'vacate': 'rack_a'}, {}, {}),
    ({'vacate': 'rack_a', 'words_only': True}, {'rack_a': 'P'}, {}),
    ({'occupy': {'place': 'rack_c', 'load_id': 'P'}}, {'rack_c': 'P'}, {'rack_c': 'P'}),
    ({'move_pallet': {'from': 'rack_a', 'to': 'rack_c'}}, {'rack_c': 'P'}, {'rack_a': 'P'}),
    ({'move_pallet': {'from': 'rack_a', 'to': 'rack_c', 'report': True}},
     {'rack_c': 'P'}, {'rack_c': 'P'}),
    ({'move_pallet': {'from': 'rack_a', 'to': 'rack_b'}}, STOCK, STOCK),
    ({'strand': {'robot': 'r1', 'place': 'rack_c'}}, STOCK, STOCK)])
def test_an_event_changes_the_floor_the_records_both_or_if_rejected_neither(event, floor,
                                                                            recorded):
    result, pallets, ledger = run([{'at_s': 1, **event}], duration_s=2)
    assert result.passed, result.summary()
    assert (pallets.stock, ledger.stock) == ({**floor, 'rack_b': 'Q'}, {**recorded, 'rack_b': 'Q'})
    assert bool(result.events[0].rejection) == (floor is STOCK)


@pytest.mark.parametrize('event, spot', [
    ({'settle': {'robot': 'r1', 'happened': True}}, 'r1'),
    ({'settle': {'robot': 'r1', 'happened': False}}, 'rack_a'),
    ({'strand': {'robot': 'r1', 'place': 'rack_c'}}, 'rack_c')])
def test_what_is_said_about_a_pick_in_doubt_is_done_on_the_floor(event, spot):
    result, pallets, ledger = run(
        [{'at_s': 2.5, 'kill': 'r1'}, {'at_s': 9, 'clear': 'r1'}, {'at_s': 10, **event}], [SHIP],
        duration_s=11, expect=[{'state': 'in_doubt'}])
    assert result.passed, result.summary()
    assert pallets.labeled('P').spot.name == spot and ledger.stock == pallets.stock


@pytest.mark.tier('commit')
@pytest.mark.parametrize('events, reader, vda5050', [
    (SWAP[:1], 'none', False), (SWAP, 'before_pick', False), (SWAP, 'after_pick', False),
    (SWAP, 'before_pick', True), (SWAP, 'after_pick', True)])
def test_after_an_unreported_move_guided_recovery_gets_the_right_pallet_shipped(events, reader,
                                                                                vda5050):
    result, pallets, ledger = run(events, [SHIP], reader, vda5050)
    assert result.passed, result.summary()
    assert any(event.text.startswith('recover difference_1: moved') for event in result.events)
    assert pallets.labeled('P').spot == Spot('dock_1')
    assert ledger.stock == pallets.stock and not ledger.differences


@pytest.mark.tier('commit')
def test_a_pallet_that_is_in_the_way_of_a_drop_gets_its_true_record():
    result, pallets, ledger = run([{'move_pallet': {'from': 'rack_b', 'to': 'rack_c'}}],
                                  [move('store', 'rack_a', 'rack_c', alternates=['rack_b'])])
    assert result.passed, result.summary()
    assert ledger.stock == pallets.stock == {'rack_b': 'P', 'rack_c': 'Q'}


@pytest.mark.tier('commit')
def test_a_pallet_that_was_taken_off_its_robot_is_found_and_shipped():
    result, pallets, ledger = run([{'at_s': 5, 'move_pallet': {'from': 'r1', 'to': 'rack_c'}}],
                                  [SHIP])
    assert result.passed, result.summary()
    assert result.events[-1].text == 'recover r1: moved rack_c'
    assert pallets.labeled('P').spot == Spot('dock_1') and ledger.stock == pallets.stock


@pytest.mark.tier('commit')
def test_a_removed_slot_takes_an_unrecorded_pallet_with_it():
    result, pallets, ledger = run([{'move_pallet': {'to': 'rack_c', 'load_id': 'X'}},
                                   {'at_s': 1, 'change_site': hall(without=['rack_c'])}],
                                  duration_s=10)
    assert result.passed, result.summary()
    assert not any(event.rejection for event in result.events)
    assert ledger.stock == pallets.stock == STOCK


def test_a_fleet_that_ignores_its_stock_fails_the_scenario(monkeypatch):
    monkeypatch.setattr(load_rules.why_absent, '__code__', (lambda *_: None).__code__)
    result, _, _ = run([], [{**SHIP, 'load_id': 'Q'}])
    assert 'told to pick Q for ship at rack_a, where the fleet records P' in result.violations[0]


@pytest.mark.tier('commit')
def test_a_wrong_delivery_that_nobody_could_notice_passes_and_is_listed():
    result, _, _ = run(SWAP, [SHIP], expect=[{'pallet': 'Q', 'at': 'dock_1'}])
    summary, document = result.summary(), result.to_dict()
    assert result.passed, summary
    assert document['excused'] == [
        'ship is reported as delivered, but r1 has brought Q to dock_1 instead of P',
        'rack_b holds P, but the fleet records Q']
    assert document['pallets'] == [{'load_id': 'P', 'place': 'rack_b', 'robot': None},
                                   {'load_id': 'Q', 'place': 'dock_1', 'robot': None}]
    for text in ('excused differences: 2', 'Q is at dock_1', *document['excused']):
        assert text in summary


def test_a_pallet_that_is_not_where_it_is_expected_fails_the_scenario():
    result, _, _ = run([], [SHIP], expect=[{'pallet': 'P', 'at': 'dock_1', 'by_s': 5}])
    assert not result.passed and not result.excused
    assert 'expected that P is at dock_1 by 5 s, but it is on r1' in result.summary()


def test_one_kind_of_reader_applies_to_all_robots():
    one = start(1, robots={'r1': {'at': 'rack_a'}, 'r2': {'at': 'rack_b'}},
                pallets={'readers': 'before_pick'})
    assert one.fleet.options.pallets.readers == dict.fromkeys(('r1', 'r2'), Reader.BEFORE_PICK)


def test_a_mistyped_recovery_is_told_its_problem_and_an_outdated_one_that_it_is_outdated():
    moved = {'robot_is': 'moved', 'robot_at': 'rack_x'}
    sent = [(1, moved, 'recovered already'),
            (12, {'robot_is': 'remove'}, 'Say where the robot is'),
            (13, moved, "no point 'rack_x'"),
            (14, {**moved, 'confirmation': '0' * 16}, 'recovered already')]
    result, _, _ = run([{'at_s': 2, 'kill': 'r1'}, *(
        {'at_s': at_s, 'send': {'recover': {'robot': 'r1', **answers}}}
        for at_s, answers, _ in sent)], duration_s=15)
    rejections = [event.rejection for event in result.events if event.rejection]
    for rejection, (_, _, expected) in zip(rejections, sent, strict=True):
        assert expected in rejection


@pytest.mark.parametrize('orders, remedy', [
    ([SHIP, {**SHIP, 'order_id': 'again', 'at_s': 2}], 'only if another load is there'),
    ([{**SHIP, 'pick': 'rack_c'}], 'swarm occupy PLACE')])
def test_an_order_that_failed_for_want_of_its_load_is_not_told_to_try_again(orders, remedy):
    result, _, _ = run([], orders, coordinator={'drop_wait_s': 1})
    order = result.orders[-1]
    assert order.state == 'FAILED' and remedy in order.why and 'new id' not in order.why


@pytest.mark.parametrize('keys, message', [
    ({'pallets': {'readers': 'before_pik'}}, 'before_pick'),
    ({'pallets': {}, 'events': [{**SWAP[0], 'report': True}]}, 'belongs inside move_pallet'),
    ({'expect': [{'pallet': 'P', 'at': 'dock_1'}]}, 'needs simulated pallets'),
    ({'pallets': {}, 'orders': [SHIP], 'expect': [{'pallet': 'X', 'at': 'dock_1'}]},
     "unknown pallet 'X'.*P"),
    ({'pallets': {}, 'expect': [{'pallet': 'P', 'state': 'done'}]}, 'does not apply to pallets'),
    ({'pallets': {'stock': {'dock_1': 'P'}}}, 'storage place'),
    ({'pallets': {'stock': {'rack_a': 'P', 'rack_b': 'P'}}}, 'P is at both'),
    ({'pallets': {'readers': {'r1': 'yes'}}}, 'reader'),
    ({'events': SWAP}, 'needs simulated pallets'),
    ({'pallets': {}, 'events': [{'move_pallet': {'load_id': 'P'}}]}, 'say where'),
    ({'pallets': {}, 'events': [{'pause': 'r1', 'words_only': True}]}, 'words_only is for')])
def test_a_mistake_in_the_scenario_is_explained(keys, message):
    with pytest.raises(ConfigError, match=message):
        start(10, **keys)
