# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where streets join, nobody waits for a whole convoy, nor for everybody who joins further on."""

from itertools import pairwise

from floor_rig import Floor
from grid_fleet import Fleet, PITCH_M, street
import pytest
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.site import load_site

# A one-way lane from w1 to e3. A street from s to n crosses it at x, and p is a pocket beside e1.
SITE = load_site({
    'nodes': {'w1': [-4, 0], 'w2': [-2, 0], 'x': [0, 0], 'e1': [2, 0], 'e2': [4, 0], 'e3': [6, 0],
              's': [0, -2], 'n': [0, 2], 'p': [2, 2], 'nw': [-4, 2], 'se': [6, -2]},
    'edges': [['p', 'e1'], *([*ends, 'oneway'] for ends in pairwise(
        'w1 w2 x e1 e2 e3 se s x n nw w1'.split()))]})


def in_turn(floor, *wishes):
    """Let robots 0, 1, ... want nodes, each a little later than the one before it."""
    for number, nodes in enumerate(wishes):
        floor.want(number, nodes.split(), goal=nodes.split()[-1])
        floor.now_s += 0.1


def test_a_node_whose_holder_is_let_on_goes_to_who_waited_first_not_to_who_comes_next():
    floor = Floor(SITE, 's', 'e1', 'w2')
    in_turn(floor, 'x e1', 'e2 e3', 'x e1')
    assert floor.decide() == {1: ('e2', 'e3')}
    assert floor.decide() == {0: ('x',)}


def test_a_convoy_does_not_claim_from_the_junction_before_it_what_a_pocket_waits_for():
    floor = Floor(SITE, 'p', 'e1', 'w2')
    in_turn(floor, 'e1', 'e2 e3', 'x e1')
    assert (floor.decide(), floor.decide()) == ({1: ('e2', 'e3')}, {})
    floor.want(1, [], held=['e2', 'e3'])
    assert floor.decide() == {0: ('e1',), 1: ()}


@pytest.mark.parametrize('waited_s, first', [(5.0, 1), (15.0, 2), (150.0, 1)])
def test_who_has_waited_long_but_not_in_vain_lends_its_turn_to_the_robot_ahead(waited_s, first):
    floor = Floor(SITE, 'w1', 's', 'w2')
    floor.want(0, ['w2'], goal='w2')
    assert floor.decide() == {}
    floor.now_s += waited_s
    for number in (1, 2):
        floor.want(number, ['x', 'e1'], goal='e1')
        floor.now_s += 0.1
    assert floor.decide() == {first: ('x', 'e1')}


def test_a_robot_that_is_paused_lends_no_turn_to_those_who_drive_past():
    pauses = Pauses()
    pauses.robots.add('r0')
    floor = Floor(SITE, 'w1', 's', 'w2', pauses=pauses)
    floor.want(0, ['w2'], goal='w2')
    floor.decide()
    floor.now_s += 15.0
    for number in (1, 2):
        floor.want(number, ['x', 'e1'], goal='e1')
        floor.now_s += 0.1
    assert floor.decide() == {1: ('x', 'e1')}


@pytest.mark.tier('rotation')
def test_the_far_end_of_a_lane_gets_on_although_six_full_streets_join_it():
    lane, joins = street(80), range(3, 21, 3)
    sides = [[(x, y) for y in range(6, -1, -1)] for x in joins]
    starts = [*lane[:20], *(cell for side in sides for cell in side[:-1])]
    fork = [(79, -1), lane[-1], (79, 1)]  # a dead end would admit one robot at a time
    fleet = Fleet({*lane, *starts, *fork}, [(start, lane[-1]) for start in starts], edges=[
        edge for way in (lane, fork, *sides) for edge in pairwise(way)])
    fleet.until(lambda: fleet.world.x[0] > PITCH_M, 90.0)  # 169 s if each join took its turn


@pytest.mark.parametrize('waited_s, told', [(10.0, [0]), (25.0, [])])
def test_who_has_stood_for_long_is_no_longer_told_that_its_queue_moves(waited_s, told):
    floor = Floor(SITE, 'w1', 'w2')
    floor.want(0, ['w2'], goal='w2')
    floor.decide()
    floor.now_s += waited_s
    floor.want(1, [], speed_mps=0.5)
    assert floor.traffic.queues.to_tell(floor.now_s) == told
