# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Several lifts on one lobby node, tall buildings, slow robots and long lanes."""

from dataclasses import replace

from device_trials import OPTIONS
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.doorways import all_passages_of
from robot_swarm_orch.types import Order, OrderKind

AROUND = ((3.0, 0.0), (0.0, 3.0), (0.0, -3.0))
IN_A_ROW = ((3.0, -3.0), (3.0, -1.0), (3.0, 1.0), (3.0, 3.0))  # each lane locks a neighbor


def tower(cabins, floors=2, apart_m=20.0):
    """Return floors with two desks, a lobby at the origin and a lift at each of `cabins`."""
    nodes, edges, places = {}, [], {}
    for floor in range(floors):
        points = {'lobby': (0.0, 0.0), 'hall': (-3.0, 0.0), 'a': (-3.0, 2.0), 'b': (-3.0, -2.0),
                  **{f'lift{number}_': at for number, at in enumerate(cabins)}}
        nodes.update({f'{name}{floor}': [x + apart_m * floor, y + 7.0 * floor]
                      for name, (x, y) in points.items()})
        edges += [[f'{name}{floor}', f'{"hall" if name in "ab" else "lobby"}{floor}']
                  for name in points if name != 'lobby']
        places.update({f'desk_{name}{floor}': ['parking', f'{name}{floor}'] for name in 'ab'})
    lifts = {lift: {'kind': 'lift', 'opens_s': 1.0, 'rides_s': 0.5,
                    'nodes': {f'f{floor}': f'{lift}_{floor}' for floor in range(floors)}}
             for lift in (f'lift{number}' for number in range(len(cabins)))}
    return load_site({'name': 'tower', 'nodes': nodes, 'edges': edges, 'places': places,
                      'devices': lifts})


def travel(site, trips, stuck=(), within_s=120.0, **robot):
    """Send one robot on each trip (from, to); return the lifts used, and those reported failed."""
    options = replace(OPTIONS, orders=False, robot=replace(OPTIONS.robot, **robot),
                      coordinator=CoordinatorConfig(voters=('c1',)))
    names = [f'r{number + 1:03d}' for number in range(len(trips))]
    fleet = SimFleet(site, len(trips), 1, options, placement=[
        (name, site.node_named(start)) for name, (start, _) in zip(names, trips)])
    for lift in stuck:
        fleet.doors.lifts[lift].faults.sticks_until_s = 1e9
    fleet.run(2.0)
    leader, used, failed = fleet.replicas[fleet.leader()], set(), set()
    for name, (_, goal) in zip(names, trips):
        leader.submit(fleet.now_s, Order(name, name, OrderKind.GO, '', goal, robot=name))

    def arrived():
        for x_m, y_m in zip(fleet.world.x, fleet.world.y):
            used.update(device.name for node, device in site.guards.items()
                        if abs(site.xy[node] - (x_m, y_m)).max() < 0.1)
        failed.update(text.split()[1].rstrip(':') for text in leader.doors()[1])
        return leader.state.done == len(trips)
    fleet.run(within_s, until=arrived)
    assert arrived(), leader.words()[0]
    assert fleet.judges.violations() == []
    return used, failed


def test_each_lift_of_a_lobby_is_a_passage():
    site = tower(AROUND)
    ends = site.node_named('lobby0'), site.node_named('lobby1')
    ways = all_passages_of(site.successors, frozenset(site.guards))[ends]
    assert [site.guards[way[0]].name for way in ways] == ['lift0', 'lift1', 'lift2']
    assert site.passages[ends] == ways[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('cabins', [
    pytest.param(AROUND, marks=pytest.mark.tier('rotation')), IN_A_ROW])
def test_robots_ride_up_and_down_a_tall_building(cabins):
    site = tower(cabins, floors=12)
    assert travel(site, [('a0', 'desk_a11'), ('b9', 'desk_b2')])[1] == set()


@pytest.mark.tier('rotation', but='cabins1')
@pytest.mark.tier('commit')
@pytest.mark.parametrize('cabins', [AROUND, IN_A_ROW])
def test_a_robot_takes_the_one_lift_of_a_lobby_that_works(cabins):
    stuck = {f'lift{number}' for number in range(len(cabins))} - {'lift2'}
    used, failed = travel(tower(cabins), [('a0', 'desk_a1')], stuck)
    assert used == {'lift2'} and failed <= stuck


@pytest.mark.tier('rotation')
def test_a_lift_waits_for_a_slow_robot_on_a_lane_that_passes_the_cabin_of_another_level():
    site = tower([(20.0, 0.0)], apart_m=-12.0)
    assert travel(site, [('a0', 'desk_a1')], within_s=250.0, speed_mps=0.3) == ({'lift0'}, set())
