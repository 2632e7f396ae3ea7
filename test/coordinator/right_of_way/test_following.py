# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Robots that move up behind each other, with real agents and a real coordinator.

They have no laser and do not brake for neighbours, so movement authority alone keeps them apart.
"""

from math import cos, inf, radians, sin
import random

from grid_fleet import Fleet, PITCH_M, street
from hypothesis import given, settings, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.reservation.moving_block import room_behind_m
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.types import Clearance, EmergencyStop, Pose, Reason, Takeover, Vow

BAD = NetworkOptions(delay_s_min=0.1, loss_ratio=0.3)
WILD = NetworkOptions(delay_s_mean=0.05, loss_ratio=0.3, duplicate_ratio=0.2, hold_ratio=0.05,
                      hold_s_max=10.0)


@pytest.fixture(autouse=True)
def heedless(monkeypatch):
    monkeypatch.setattr(Limiter, '_peers', lambda self, situation: (inf, Reason.PEER, '', False))


def convoy(count, length, **more):
    """Return robots that stand one behind the other, the first ahead, and go to the far end."""
    return Fleet(street(length), [((count - 1 - number, 0), (length - 1 - number, 0))
                                  for number in range(count)], **more)


def headway_s(fleet):
    passed = [fleet.until(lambda: fleet.world.x[number] > 20.0) for number in range(6)]
    return (passed[-1] - passed[0]) / 5.0


@pytest.mark.tier('rotation', but='network1')
@pytest.mark.tier('commit')
@pytest.mark.parametrize('network, most_s', [(NetworkOptions(), 2.5), (BAD, 3.0)])
def test_a_convoy_passes_sooner_than_one_that_waits_for_whole_nodes(network, most_s):
    close_s = headway_s(convoy(6, 30, network=network))
    far_s = headway_s(convoy(6, 30, network=network, follow_closely=False))
    assert close_s < min(most_s, far_s - 0.7)


def stranded():
    """Return two robots: the first has died on its way out of a node, the second has moved up."""
    fleet = convoy(2, 8)
    fleet.until(lambda: fleet.world.x[0] > PITCH_M + 0.9)
    fleet.kill_robot('r0')
    fleet.until(lambda: fleet.world.x[1] > 0.3 and fleet.world.v[1] == 0.0)
    assert fleet.keeper.awaited[1][0] in fleet.keeper.owned[0]
    return fleet


@pytest.mark.tier('commit')
def test_an_heir_goes_back_to_its_node_and_declines_when_the_robot_ahead_has_died():
    fleet = stranded()
    fleet.until(lambda: not fleet.keeper.heirs, 15.0)
    assert abs(fleet.world.x[1]) < 0.1


@pytest.mark.tier('commit')
@pytest.mark.parametrize('robots', [['r0'], ['r0', 'r1']])
def test_robots_that_start_anew_in_one_node_drive_on(robots):
    fleet = stranded()
    for name in robots:
        fleet.restart_robot(name)
    fleet.arrive()


@pytest.mark.tier('commit')
def test_an_heir_that_stood_does_not_go_by_the_vow_of_a_robot_that_was_pushed_back():
    fleet = convoy(2, 8)
    fleet.until(lambda: fleet.world.x[0] > PITCH_M + 0.6)
    for robot in fleet.robots.values():
        robot.arrive('stops', EmergencyStop('panel', 1, True))
    fleet.run(3.0)
    fleet.kill_robot('r0')
    fleet.run(5.0)
    fleet.world.put(0, Pose(fleet.world.x[1] + PITCH_M, 0.0, 0.0))
    fleet.operate(Clearance('r0', (1, 2)))
    assert 1 in fleet.keeper.blocked and 1 in fleet.keeper.heirs
    fleet.robots['r1'].arrive('stops', EmergencyStop('panel', 2, False))
    fleet.until(lambda: not fleet.keeper.heirs)


@pytest.mark.tier('commit')
def test_a_convoy_stops_before_a_node_that_a_robot_driven_by_hand_touches():
    fleet = Fleet(street(16) + [(9, 1)],
                  [*(((4 - n, 0), (15 - n, 0)) for n in range(5)), [(9, 1)]])
    fleet.until(lambda: 9 in fleet.keeper.owner)
    fleet.operate(Takeover('r5'))
    fleet.world.put(5, Pose(9 * PITCH_M, 1.64, 0.0))
    fleet.run(25.0)
    assert fleet.world.x[2] < 8.1 * PITCH_M


@pytest.mark.tier('commit')
@pytest.mark.parametrize('x_m', [-0.04, 0.03])
def test_an_heir_that_a_person_drove_to_another_node_goes_on_from_there(x_m):
    fleet = Fleet(street(10), [((3, 0), (9, 0)), ((2, 0), (8, 0))])
    fleet.until(lambda: fleet.world.x[0] > 3 * PITCH_M + 0.4)
    fleet.kill_robot('r0')
    fleet.run(3.0)
    fleet.operate(Takeover('r1'))
    fleet.world.put(1, Pose(x_m, 0.0, 0.0))
    fleet.run(8.0)
    fleet.operate(Takeover('r1', False))
    fleet.restart_robot('r0')
    fleet.run(90.0, lambda: len(fleet.errands.reached) == 2)
    assert len(fleet.errands.reached) == 2


@pytest.mark.tier('commit')
def test_nobody_vows_a_node_that_it_needs_again_behind_a_sharp_bend():
    way = [(-2, 0), (-1, 0), (0, 0), (2, 0), (3, 0), (2.1, 1.5), (1.5, 2.5), (1.5, 4), (1.5, 5)]
    close_s, far_s = (Fleet(way, [(way[2 - n], way[8 - n]) for n in range(3)],
                            edges=zip(way, way[1:]), follow_closely=closely).arrive()
                      for closely in (True, False))
    assert close_s <= far_s


def test_on_a_long_street_an_heir_moves_up_no_further_than_it_soon_is_back():
    way = [(0, 0), (10, 0), (11, 0), (12, 0)]
    fleet = Fleet(way, [way[1::2], way[::2]], edges=zip(way, way[1:]))
    fleet.until(lambda: fleet.world.x[1] > 0.01)
    fleet.robots['r0'].arrive('stops', EmergencyStop('panel', 1, True))
    fleet.until(lambda: fleet.world.v[1] == 0.0)
    assert 3.0 < fleet.world.x[1] < 3.5


@pytest.mark.parametrize('short_m, may', [(0.09, True), (0.11, False)])
def test_a_robot_all_but_at_its_node_needs_not_the_one_that_it_left_to_its_heir(short_m, may):
    track = Track(Roadmap(convoy(1, 3).site), RobotConfig(), (0, 1))
    assert bool(track.base(frozenset({1}), PITCH_M - short_m, 0.0).edges) == may


def test_a_new_leader_knows_who_has_moved_up():
    fleet = stranded()
    heirs = dict(fleet.keeper.heirs)
    state = fleet.replicas['c1'].state
    assert type(state).restore(state.snapshot()).keeper.heirs == heirs
    fleet.kill_replica('c1')
    fleet.start_replica('c1')
    fleet.until(fleet.leader)
    assert fleet.keeper.heirs == heirs


@pytest.mark.tier('commit')
def test_no_heir_is_named_while_a_coordinator_could_not_read_that(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.sim.engine.coordinators.GROUP_ID', 0)
    fleet = convoy(2, 8)
    fleet.until(lambda: fleet.keeper.heirs or len(fleet.errands.reached) == 2)
    assert not fleet.keeper.heirs


@pytest.mark.tier('commit')
def test_a_convoy_that_meets_a_box_backs_out_and_goes_round():
    fleet = Fleet(street(12) + street(12, 2) + [(0, 1), (11, 1)],
                  [((3 - number, 0), (10 - number, 0)) for number in range(3)],
                  box='11.1 0 0.3 person')
    fleet.until(lambda: len(fleet.errands.reached) == 3, 200.0)


@pytest.mark.tier('commit')
def test_a_convoy_lets_a_robot_cross_that_cannot_follow():
    ways = [((7 - number, 0), (19 - number, 0)) for number in range(8)]
    fleet = Fleet(street(20) + [(9, y) for y in range(-4, 3)], [*ways, ((9, -4), (9, 2))])
    crossing = fleet.robots['r8'].agent
    crossing.book.is_willing = crossing.following._is_able = False
    fleet.until(lambda: fleet.world.y[8] > 0.0)
    assert fleet.world.x[4] < 9 * PITCH_M


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', [1, *(pytest.param(seed, marks=pytest.mark.tier('rotation'))
                                       for seed in range(2, 21))])
def test_a_crowd_keeps_its_clearance_while_words_come_late_and_robots_start_anew(seed):
    rng, cells = random.Random(seed), [(x, y) for x in range(7) for y in range(7)]
    fleet = Fleet(cells, [(start, *rng.sample(cells, 40)) for start in rng.sample(cells, 10)],
                  WILD, seed)
    for _ in range(15):
        fleet.run(rng.uniform(3.0, 8.0))
        fleet.until(lambda: any(one.agent.book.vows.told() for one in fleet.robots.values()))
        fleet.run(rng.random())
        for name, robot in list(fleet.robots.items()):
            if (robot.agent.book.vows.bound or robot.agent.book.heir_of) and rng.random() < 0.3:
                fleet.restart_robot(name)
    before = len(fleet.errands.reached)
    fleet.until(lambda: len({name for _, name, _ in fleet.errands.reached[before:]}) == 10, 240.0)


@pytest.mark.tier('commit')
@settings(max_examples=100, deadline=None)
@given(st.integers(-150, 150), st.floats(0.0, 4.0))
def test_the_room_behind_a_robot_ends_where_the_clearance_to_its_way_does(degrees, along_m):
    way = np.array([cos(radians(degrees)), sin(radians(degrees))])
    site = load_site({'nodes': {'a': [-5, 0], 'b': [0, 0], 'c': (5.0 * way).tolist()},
                      'edges': [['a', 'b'], ['b', 'c']]})
    roadmap = Roadmap(site)
    room_m = room_behind_m(roadmap, roadmap.edge(0, 1), Vow(1, 7, 2, along_m))
    gaps_m = point_segment_m(np.linspace((-5.0, 0.0), (room_m - 5.0, 0.0), 200), along_m * way,
                             5.0 * way)
    assert gaps_m.min() > site.clearance_m - 0.005
    assert room_m == 5.0 or gaps_m[-1] < site.clearance_m + 0.005


@pytest.mark.parametrize('to, along_m', [(2, float('nan')), (99, 1.0), (3, 1.0), (0, 1.0)])
def test_a_vow_that_makes_no_sense_gives_no_room(to, along_m):
    roadmap = Roadmap(convoy(1, 5).site)
    assert room_behind_m(roadmap, roadmap.edge(0, 1), Vow(1, 7, to, along_m)) <= 0.0
