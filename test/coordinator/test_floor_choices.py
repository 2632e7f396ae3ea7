# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets choose robots, places and chargers by what is usable, and choose again."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

pytestmark = pytest.mark.tier('commit')

RING = 'b0 b1 b2 b3 b4 t4 t3 t2 t1 t0'.split()
KINDS = {'S': 'station', 'T': 'station', 'R': 'storage', 'P': 'parking', 'C': 'charger'}
SMALL_BATTERY = {'robot': {'battery_drive_h': 0.1}, 'world': {'charge_hours': 0.05}}
TYPES = {'small': {'names': 's*', 'footprint_radius_m': 0.3}, 'big': {'names': 'B*'}}


def hall(places, way=(), ring=RING, **more):
    """Return a ring of 16 by 5 m; `S@t1` is a place in a pocket beside a node of it."""
    nodes = {name: [4 * int(name[1]), 5 * (name[0] == 't')] for name in ring}
    edges = [[a, b, *way] for a, b in zip(ring, ring[1:] + ring[:1])]
    at = dict(word.split('@') for word in places.split())
    for name, node in at.items():
        nodes[f'{name}_n'] = [nodes[node][0], 8 if nodes[node][1] else -3]
        edges.append([node, f'{name}_n'])
    return {'nodes': nodes, 'edges': edges, **more,
            'places': {name: [KINDS[name[0]], f'{name}_n'] for name in at}}


def loop(places, **more):
    return hall(places, ['oneway'], **more)


def move(order_id, pick, drop, **more):
    return {'order_id': order_id, 'kind': 'move', 'pick': pick, 'drop': drop, **more}


def run(site, duration_s, robots, orders=(), events=(), expect=(), **more):
    """Run a scenario that must pass: unless `expect` says otherwise, all orders are done."""
    result = run_scenario(load_scenario({
        'site': site, 'duration_s': duration_s, 'step_s': 0.05, 'orders': list(orders),
        'robots': {name: {'at': at} if isinstance(at, str) else dict(zip(('at', 'battery'), at))
                   for name, at in robots.items()},
        'events': list(events), 'expect': list(expect), **more}))
    assert result.passed, result.summary()
    return {order.order_id: order for order in result.orders}


# Robots that cannot move

def test_a_charger_behind_an_offline_robot_is_not_chosen():
    run(hall('S@t1 C1@b2 C2@b3 P3@b4'), 200, {'r1': ('P3', 0.32), 'r3': 'b3'},
        events=[{'at_s': 1, 'kill': 'r3'}], **SMALL_BATTERY,
        expect=[{'robot': 'r1', 'at': 'C1'}, {'robot': 'r1', 'battery_above': 0.35}])


@pytest.mark.parametrize('fault', ['kill', 'pause'])
def test_an_order_does_not_stay_with_a_robot_that_is_boxed_in(fault):
    orders = run(hall('T@t3 R2@t4 P1@b0 P3@b4'), 170, {'r1': 'P3', 'r2': 'P1', 'r3': 'b4'},
                 [move('a', 'R2', 'T', at_s=20)], [{'at_s': 1, fault: 'r3'}])
    assert orders['a'].robot == 'r2'


def test_a_load_goes_to_the_alternate_when_a_robot_is_offline_on_the_drop():
    run(loop('S@t1 T@t3 R2@t4 P3@b4'), 150, {'r1': 'P3', 'r2': 'T'},
        [move('a', 'R2', 'T', alternates=['S'], at_s=10)], [{'at_s': 1, 'kill': 'r2'}])


def test_an_order_behind_an_offline_robot_names_it_and_outlasts_its_time_out():
    run(hall('T@t3 R2@t4 P1@b0 P3@b4'), 120, {'r1': 'P3', 'r2': 'T'},
        [move('a', 'R2', 'T', at_s=10)], [{'at_s': 1, 'kill': 'r2', 'for_s': 40}],
        [{'order': 'a', 'why_contains': 'T is cut off by r2', 'from_s': 30}],
        coordinator={'drop_wait_s': 5})


def test_a_loaded_robot_that_is_cut_off_parks_and_later_puts_its_load_back_to_work_on():
    orders = run(
        hall('S@t1 T@b1 R2@t4 P1@b0 P3@b4'), 260, {'r1': 'R2', 'r2': 'T'},
        [move('a', 'R2', 'T', robot='r1'),
         {'order_id': 'b', 'kind': 'go', 'drop': 'S', 'at_s': 20}],
        [{'at_s': 2, 'kill': 'r2', 'for_s': 130}], [{'robot': 'r1', 'at': 'P3', 'by_s': 50}],
        coordinator={'drop_wait_s': 40})
    assert orders['b'].ended_s < 130 < orders['a'].ended_s


def test_a_load_is_handed_to_a_smaller_robot_that_fits_past_a_closure():
    site = hall('S@b0 T@b4 P1@t0 P2@t1', robots=TYPES,
                areas={'narrow': {'nodes': ['t2'], 'only': 'small'}})
    orders = run(site, 200, {'B1': 'S', 's1': 'P2'}, [move('a', 'S', 'T')],
                 [{'at_s': 7, 'block': 'b3'}])
    assert [robot for _, state, robot in orders['a'].history if state == 'PICKING'] == ['B1', 's1']


def test_the_nearest_robot_is_that_by_open_lanes():
    order = {'order_id': 'a', 'kind': 'go', 'drop': 'S', 'at_s': 3}
    assert [run(hall('S@b1 P1@b2 P2@t1'), 60, {'r1': 'P1', 'r2': 'P2'}, [order], events,
                coordinator={'bid_period_s': 0})['a'].robot
            for events in ([], [{'block': 'b2-b1'}])] == ['r1', 'r2']


@pytest.mark.parametrize('event', [
    {'clear': {'robot': 'r2', 'occupied': ['T_n']}}, {'pause': 'fleet'},
    {'kill': 'leader', 'for_s': 1}], ids=['cleared', 'fleet_paused', 'new_leader'])
def test_an_order_goes_on_waiting_for_a_recovery(event):
    orders = run(
        hall('T@t3 R2@t4 P3@b4'), 61, {'r1': 'P3', 'r2': 'T'}, [move('a', 'R2', 'T', at_s=10)],
        [{'at_s': 1, 'kill': 'r2'}, {'at_s': 15, **event}],
        [{'order': 'a', 'state': 'accepted', 'from_s': 60}], coordinator={'drop_wait_s': 5})
    assert not any(robot for _, _, robot in orders['a'].history)


def test_an_outage_of_all_robots_sends_no_load_to_its_alternate():
    run(hall('S@t3 T@b1 R2@t4 P1@b0'), 90, {'r1': 'R2', 'r2': 'T'},
        [move('a', 'R2', 'T', alternates=['S'])],
        [{'at_s': 2, 'disconnect': 'r2', 'for_s': 14},
         {'at_s': 5, 'disconnect': 'r1', 'for_s': 9}],
        [{'robot': 'r1', 'at': 'T'}])


def test_many_orders_that_are_cut_off_do_not_delay_one_that_is_possible():
    cut_off = [move(f'a{number}', 'S', 'T', at_s=8) for number in range(100)]
    run(hall('S@t1 T@t3 P3@b4'), 10, {'r1': 'P3', 'r2': 'T'},
        [*cut_off, {'order_id': 'b', 'kind': 'go', 'drop': 'S', 'at_s': 8.5}],
        [{'at_s': 1, 'kill': 'r2'}],
        [{'order': 'b', 'state': 'assigned'},
         *({'order': order['order_id'], 'state': 'accepted'} for order in cut_off)])


# Chargers, parking places and place groups

def test_a_robot_whose_own_charger_is_blocked_uses_that_of_another():
    run(loop('S@t1 P1@b0 C1@b2 C2@b3', assigned={'C1': ['r1', 'r2'], 'C2': 'r3'}), 200,
        {'r1': ('P1', 0.1)}, events=[{'block': 'C1'}], **SMALL_BATTERY,
        expect=[{'robot': 'r1', 'battery_above': 0.3}])


def test_a_full_robot_leaves_the_only_charger_that_fits_the_robot_of_a_charge_order():
    site = loop('S@t1 P1@b0 P2@b1 C1@b2 C2@b3', robots=TYPES,
                areas={'nook': {'nodes': ['C1_n'], 'only': 'small'}})
    run(site, 150, {'s1': ('C2', 1), 'B1': ('P2', 0.9)}, [{'kind': 'charge', 'robot': 'B1'}],
        world={'charge_hours': 0.05})


def test_a_robot_takes_another_parking_place_when_its_own_is_closed_on_the_way():
    run(loop('T@t3 P1@b0 P2@b1'), 120, {'r1': 'T'}, events=[{'at_s': 8, 'block': 'P1'}],
        expect=[{'robot': 'r1', 'at': 'P2'}])


@pytest.mark.parametrize('start, at_s', [('P3', 0), ('R2', 6)], ids=['before', 'on_the_way'])
def test_a_load_avoids_the_station_of_a_group_where_a_robot_waits_for_a_person(start, at_s):
    run(loop('S@t1 T@t3 R2@t4 P3@b4', place_groups={'docks': ['S', 'T']}), 120,
        {'r1': start, 'r2': 'T'},
        [{'order_id': 'w', 'kind': 'go', 'drop': 'T', 'robot': 'r2', 'at_s': at_s,
          'confirm': {'at': 'drop', 'timeout_s': 600}}, move('a', 'R2', 'docks', at_s=2)],
        expect=[{'order': 'w', 'state': 'any'}, {'robot': 'r1', 'at': 'S'}],
        coordinator={'park_after_s': 100})


def test_a_failed_robot_gives_up_the_station_of_a_group_and_gets_one_again_later():
    orders = run(hall('S@b0 T@t0 R@b4 P@b1', place_groups={'docks': ['S']}), 120,
                 {'r1': 'R', 'r2': 'P'},
                 [move('a', 'R', 'docks'), move('b', 'docks', 'T', at_s=8)],
                 [{'at_s': 7, 'disconnect': 'r1', 'for_s': 50}])
    assert orders['b'].ended_s < 57


# Starvation, appointments and time-outs

def test_a_stream_of_high_priorities_starves_no_order():
    high = [move(f'h{number}', *('TS', 'ST')[number % 2], priority=200, at_s=20 * number)
            for number in range(20)]
    run(hall('S@t0 T@b1 P1@b0', ring=['b0', 'b1', 't1', 't0']), 400, {'r1': 'P1'},
        [*high, move('low', 'S', 'T', at_s=5)],
        expect=[{'order': order['order_id'], 'state': 'any'} for order in high])


@pytest.mark.tier('rotation', but='from_afar')
@pytest.mark.parametrize('places, order, early_s', [
    ('S@t1 P1@b0', {'kind': 'go'}, 30), ('S@t1 P1@b0 P2@t2', {'kind': 'go'}, 18),
    ('S@t1 R@b1 P1@b0 P2@t2', {'kind': 'move', 'pick': 'R'}, 18)],
    ids=['from_afar', 'waits_nearby', 'waits_with_the_load'])
def test_a_robot_comes_shortly_before_its_appointment_and_stays(places, order, early_s):
    orders = run(loop(places), 320, {'r1': 'P1'},
                 [{'order_id': 'a', 'drop': 'S', 'appointment': 300, **order}],
                 expect=[{'robot': 'r1', 'at': 'S', 'from_s': 299, 'by_s': 301}])
    assert 300 - early_s < orders['a'].ended_s < 300


def test_one_robot_keeps_two_close_appointments_by_being_early():
    run(loop('S@t1 T@t3 P1@b0'), 210, {'r1': 'P1'},
        [{'kind': 'go', 'drop': place, 'appointment': 200} for place in 'ST'],
        expect=[{'state': 'done', 'by_s': 200}])


def test_a_loaded_robot_does_not_wait_while_the_next_appointment_needs_it():
    run(loop('S@t1 T@t3 R@b1 P1@b0 P2@t2'), 321, {'r1': 'P1'},
        [move('a', 'R', 'S', appointment=300), {'kind': 'go', 'drop': 'T', 'appointment': 320}],
        expect=[{'state': 'done', 'by_s': 320}])


def test_the_appointment_of_a_paused_robot_does_not_hurry_another_robot():
    run(loop('S@t1 T@t3 P1@b0 P2@b1'), 151, {'r1': 'P1', 'r2': 'P2'},
        [{'kind': 'go', 'drop': 'S', 'appointment': 150},
         {'order_id': 'b', 'kind': 'go', 'drop': 'T', 'appointment': 9, 'robot': 'r2', 'at_s': 2}],
        [{'pause': 'r2'}],
        [{'order': 'b', 'state': 'any'}, {'robot': 'r1', 'at': 'S', 'from_s': 149}])


def test_a_trip_to_the_charger_does_not_start_a_confirmation_time_out_again():
    orders = run(
        hall('S@b0 C@b1'), 330, {'r1': ('S', 0.6)},
        [{'order_id': 'a', 'kind': 'go', 'drop': 'S',
          'confirm': {'timeout_s': 240, 'on_timeout': 'continue'}}],
        expect=[{'robot': 'r1', 'at': 'C', 'from_s': 100, 'by_s': 240}],
        robot={'battery_drive_h': 0.025}, world={'charge_hours': 0.01})
    assert orders['a'].ended_s > 240


# Loads

@pytest.mark.parametrize('pick, load', [('R', {}), ('R', {'load_id': 'x'}),
                                        ('S0', {'load_id': 'x'})])
def test_two_orders_do_not_pick_the_same_load(pick, load):
    orders = run(
        hall('R@b1 S0@b2 S@t1 T@t3 P1@b0 P2@b3'), 90, {'r1': 'P1', 'r2': 'P2'},
        [move('a', pick, 'S', at_s=2, **load), move('b', pick, 'T', at_s=3, **load)],
        [] if load else [{'occupy': 'R'}], [{'order': 'b', 'state': 'failed'}],
        coordinator={'drop_wait_s': 5})
    assert not any(robot for _, _, robot in orders['b'].history)
    assert 'order a has already taken the load' in orders['b'].why


def test_a_new_leader_knows_that_the_load_of_a_held_order_is_gone():
    run(hall('R@b1 S@t1 T@t3 P1@b0 P2@b3'), 90, {'r1': 'P1', 'r2': 'P2'},
        [move('a', 'R', 'S', at_s=2), move('b', 'R', 'T', at_s=3)],
        [{'occupy': 'R'}, {'at_s': 22, 'kill': 'leader', 'for_s': 1}],
        [{'order': 'b', 'state': 'failed'}], coordinator={'drop_wait_s': 5})


def test_the_second_order_for_a_load_gets_it_if_the_first_is_cancelled():
    run(hall('R@b1 S@t1 T@t3 P1@b0 P2@b3'), 120, {'r1': 'P1', 'r2': 'P2'},
        [move('a', 'R', 'S', load_id='x'), move('b', 'R', 'T', at_s=3, load_id='x')],
        [{'at_s': 20, 'cancel': 'a'}], coordinator={'drop_wait_s': 5})


def test_a_pick_from_a_group_leaves_the_load_that_another_order_names():
    site = hall('R1@b1 R2@b3 S@b0 T@t3', place_groups={'racks': ['R1', 'R2']})
    run(site, 250, {'r1': 'S'},
        [move('in', 'S', 'R1', load_id='x'), move('any', 'racks', 'T', after=['in']),
         move('named', 'racks', 'S', load_id='x', after=['any'])], [{'occupy': 'R2'}])
