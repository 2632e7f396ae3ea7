# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets whose way leads through doors: nobody in a closing one, nobody waits for ever."""

from device_trials import fail_and_check, OPTIONS
import numpy as np
import pytest
from robot_swarm_orch.sim.checkers.door_checks import DoorChecker
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.site import load_site


def two_halls(doors, is_lock=False):
    """
    Return two halls of 3 x 3 nodes, storage in the west, stations in the east.

    doors: {name: row} of the ways between them. is_lock: a second door behind each, an airlock.
    """
    nodes, edges, places = {}, [], {}
    for hall, x0 in (('w', 0.0), ('e', 20.0 if is_lock else 12.0)):
        for column in range(3):
            for row in range(3):
                name = f'{hall}{column}{row}'
                nodes[name] = [x0 + 2.0 * column, 2.0 * row]
                edges += [[name, f'{hall}{column + 1}{row}']] * (column < 2)
                edges += [[name, f'{hall}{column}{row + 1}']] * (row < 2)
        for row in range(3):
            stub, end = f'{hall}s{row}', f'{hall}{0 if hall == "w" else 2}{row}'
            nodes[stub] = [x0 + (-2.0 if hall == 'w' else 6.0), 2.0 * row]
            edges.append([stub, end])
            places[f'{"storage" if hall == "w" else "station"}_{row}'] = [
                'storage' if hall == 'w' else 'station', stub]
        for column in range(3):
            nodes[f'{hall}p{column}'] = [x0 + 2.0 * column, -2.0]
            edges.append([f'{hall}p{column}', f'{hall}{column}0'])
            places[f'{hall}_parking_{column}'] = ['parking', f'{hall}p{column}']
    for name, row in doors.items():
        nodes[f'{name}_node'] = [8.0, 2.0 * row]
        way = [f'w2{row}', f'{name}_node', f'e0{row}']
        if is_lock:
            nodes[f'{name}_inside'], nodes[f'{name}_out_node'] = [12.0, 2 * row], [16.0, 2 * row]
            way[2:2] = [f'{name}_inside', f'{name}_out_node']
        edges += [list(pair) for pair in zip(way, way[1:])]
    devices = {name: {'nodes': [f'{name}_node'], 'opens_s': 3.0} for name in doors}
    if is_lock:
        devices.update({f'{name}_out': {'nodes': [f'{name}_out_node'], 'excludes': name,
                                        'opens_s': 3.0} for name in doors})
    return load_site({'name': 'halls', 'nodes': nodes, 'edges': edges, 'places': places,
                      'devices': devices})


@pytest.mark.tier('rotation')
def test_all_orders_pass_through_a_door_that_shuts_behind_them():
    cluster = SimFleet(two_halls({'gate': 1}), 4, 1, OPTIONS)
    seen = set()

    def has_worked():
        seen.add(cluster.doors.doors['gate'].opened)
        return len(cluster.client.done_s) >= 4
    cluster.run(200.0, until=has_worked)
    assert has_worked() and {0.0, 1.0} <= seen
    assert cluster.judges.violations() == []


@pytest.mark.tier('commit')
def test_a_door_that_stays_shut_keeps_the_robots_waiting_and_then_lets_them_pass():
    cluster = SimFleet(two_halls({'gate': 1}), 3, 2, OPTIONS)
    cluster.doors.doors['gate'].faults.sticks_until_s = 30.0
    cluster.run(30.0)
    assert not cluster.client.done_s
    cluster.run(120.0, until=lambda: len(cluster.client.done_s) >= 2)
    assert len(cluster.client.done_s) >= 2
    assert cluster.judges.violations() == []


@pytest.mark.tier('rotation')
def test_robots_take_the_other_door_while_one_is_out_of_order():
    cluster = SimFleet(two_halls({'north': 2, 'south': 0}), 4, 3, OPTIONS)
    cluster.doors.doors['north'].faults.sticks_until_s = 1e9
    cluster.run(200.0, until=lambda: len(cluster.client.done_s) >= 4)
    assert len(cluster.client.done_s) >= 4
    assert cluster.judges.violations() == []


@pytest.mark.tier('commit')
def test_robots_pass_an_airlock_of_which_one_door_at_most_is_not_shut():
    cluster = SimFleet(two_halls({'lock': 1}, is_lock=True), 2, 5, OPTIONS)
    doors, both = cluster.doors.doors, []

    def has_worked():
        both.append(min(door.opened for door in doors.values()))
        return len(cluster.client.done_s) >= 3
    cluster.run(300.0, until=has_worked)
    assert has_worked() and max(both) == 0.0
    assert cluster.judges.violations() == []


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', [0, *(pytest.param(seed, marks=pytest.mark.tier('rotation'))
                                       for seed in range(1, 8))])
def test_nobody_is_in_a_closing_door_whatever_fails_and_whoever_leads(seed):
    fail_and_check(SimFleet(two_halls({'north': 2, 'south': 0}), 4, seed, OPTIONS), seed, 150.0)


def test_the_judge_sees_a_body_in_a_door_that_is_not_all_open():
    judge = DoorChecker(np.asarray([0.5]))
    where, x, y = np.asarray([[0.0, 0.0]]), np.asarray([0.4]), np.asarray([0.0])
    judge.feed(1.0, [('gate', where, 1.0)], ['r1'], x, y)
    assert judge.violations == []
    judge.feed(2.0, [('gate', where, 0.9)], ['r1'], x, y)
    assert judge.violations == ['2.00 s: r1 is in the doorway of gate, which is 90 % open']
