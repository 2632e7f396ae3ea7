# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What people are told that keeps a robot is what keeps it."""

from dataclasses import dataclass, field
from types import SimpleNamespace

from floor_rig import Floor
from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.coordinator.right_of_way.reservation_request import Obstacle
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.site import load_site

# Three one-way streets each way, with a node between every two crossings.
LINES = ('00 10 20 30 40', '40 41 42 43 44', '44 34 24 14 04', '04 03 02 01 00',
         '42 32 22 12 02', '20 21 22 23 24')


def town(**more):
    """Return the streets; nodes are column,row."""
    lines = [line.split() for line in LINES]
    names = sorted({name for line in lines for name in line})
    return load_site({
        'nodes': {name: [2.0 * int(name[0]), 2.0 * int(name[1])] for name in names},
        'edges': [[a, b, 'oneway'] for line in lines for a, b in zip(line, line[1:])], **more})


OPEN = town()
WITH_HALL = town(areas={'hall': {'robots_max': 1, 'polygon': [[3, -1], [9, -1], [9, 9], [3, 9]]}})
EDGES = [(a, b) for a in range(OPEN.node_count) for b in OPEN.successors[a]]


@dataclass
class Scene:
    """Robots with their ways, and all that may keep them; `clear_up` takes one thing away."""

    ways: list           # the nodes of each robot: where it stands, then where it wants to go
    holds: list          # how many of them each holds already, if they are free
    shut_nodes: set
    shut_edges: set
    goals: set           # robots that go no further than their way leads
    bodies: set          # robots that were cleared, and whose bodies stand there still
    paused: set
    planned: set
    paused_areas: set
    site: object = WITH_HALL
    gone: set = field(default_factory=set)

    def decide(self, number):
        """Return (whether a robot gets all that it wants, what is said to keep it)."""
        floor = Floor(self.site, *(way[0] for way in self.ways), lookahead_m=1000.0,
                      pauses=Pauses(robots={f'r{one}' for one in self.paused},
                                    areas=self.paused_areas))
        keeper = floor.keeper
        floor.traffic._rules._resolution = SimpleNamespace(
            is_active=True, involves=lambda robot: False, reserves=lambda node: False,
            refusal=lambda robot, nodes: Obstacle(floor.traffic._requests[robot].needs[0], 'plan')
            if robot in self.planned else None)
        for other in self.gone | self.bodies:
            keeper.clear(f'r{other}', () if other in self.gone else self.ways[other][:1])
        drivers = [one for one in range(len(self.ways)) if one not in self.gone | self.bodies]
        for one in drivers:
            way = self.ways[one]
            floor.seqs[one] += 1
            keeper.apply_rows(((one, floor.seqs[one], way, way[:self.holds[one]]),))
        keeper.shut(self.shut_nodes, self.shut_edges)
        floor.decide()
        floor.now_s += 1.0  # a new leader counts whom it has not heard yet as part of a ring
        for one in drivers:
            way, count = self.ways[one], len(keeper.owned[one])
            floor.want(one, way[count:], way[:count], way[-1] if one in self.goals else -1)
        floor.decide()
        return keeper.owned[number].issuperset(self.ways[number]), floor.traffic.obstacle(number)

    def clear_up(self, number, obstacle):
        """Take away what is said to keep a robot; fail if it is not there."""
        node, kind, holder = obstacle
        way = self.ways[number]
        assert node in way[1:], 'the robot does not want that node'
        if kind in ('held', 'blocked', 'promised'):
            assert holder != number and (holder in self.bodies) == (kind == 'blocked')
            self._take_off(holder)
        elif kind == 'ring':
            self._take_off(next(one for one, other in enumerate(self.ways) if one != number
                                and one not in self.gone and not set(way).isdisjoint(other)))
        elif kind == 'shut':
            edges = {edge for edge in self.shut_edges if edge[1] == node}
            assert edges or node in self.shut_nodes
            self.shut_edges -= edges
            self.shut_nodes.discard(node)
        elif kind == 'area':
            assert self.site is WITH_HALL and node in WITH_HALL.areas[0].nodes
            self.site = OPEN
        elif kind == 'paused':
            assert number in self.paused or self.paused_areas
            self.paused.discard(number)
            self.paused_areas = set()
        elif kind == 'plan':
            self.planned.remove(number)
        else:
            assert (node, kind) == (way[-1], 'junction') and number not in self.goals
            self.goals.add(number)

    def _take_off(self, other):
        assert other not in self.gone
        self.gone.add(other)
        self.bodies.discard(other)


@st.composite
def scenes(draw):
    """Return a scene with up to six robots."""
    nodes = st.integers(0, OPEN.node_count - 1)
    ways = []
    for start in draw(st.lists(nodes, min_size=1, max_size=6, unique=True)):
        way = [start]
        for turn in draw(st.lists(st.integers(0, 1), max_size=6)):
            following = OPEN.successors[way[-1]]
            after = following[turn % len(following)]
            if after in way:
                break
            way.append(after)
        ways.append(tuple(way))
    some = st.sets(st.integers(0, len(ways) - 1))
    seldom = st.one_of(st.just(set()), st.just(set()), some)
    return Scene(ways, [draw(st.integers(1, 3)) for _ in ways], draw(st.sets(nodes, max_size=2)),
                 draw(st.sets(st.sampled_from(EDGES), max_size=2)), draw(some), draw(seldom),
                 draw(seldom), draw(seldom), draw(st.sampled_from((set(), set(), {'hall'}))))


SEEN = set()


@settings(max_examples=200, deadline=None, derandomize=True)
@given(scenes())
def check_scene(scene):
    if 0 in scene.bodies:
        return
    while True:
        has_all, obstacle = scene.decide(0)
        assert has_all == (obstacle is None), 'a cause is told exactly of who does not get on'
        if has_all:
            return
        SEEN.add(obstacle.kind)
        scene.clear_up(0, obstacle)


@pytest.mark.tier('commit')
def test_a_robot_gets_on_once_all_that_was_said_to_keep_it_is_taken_away():
    SEEN.clear()
    check_scene()
    # Few scenes end in a junction, and which are drawn depends on the version of Hypothesis.
    check_scene.hypothesis.inner_test(Scene([(5, 8)], [1], *(set() for _ in range(7))))
    assert SEEN >= {'held', 'blocked', 'shut', 'area', 'paused', 'plan', 'junction'}
