# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes avoid full streets, and nobody leaves a queue that moves."""

from grid_fleet import Fleet, street
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.right_of_way.congestion import Congestion
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.queues import Queues
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

# Two ways of one length from a to d, by b or by c; from x and y others join them.
SITE = load_site({
    'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [0, 4], 'd': [4, 4], 'x': [4, -4], 'y': [-4, 4]},
    'edges': [list(pair) for pair in ('ab', 'bd', 'ac', 'cd', 'xb', 'yc')], 'against_cost_s': 0})
A, B, C, D, X, Y = range(6)


def words(ways_at, seconds):
    """Return what a leader tells of the loads in each second."""
    now = [0]
    loads = Congestion(Units(SITE), lambda: ways_at(now[0]))
    return [loads.word(float(now[0])) for now[0] in range(seconds)]


@pytest.mark.parametrize('full, by', [((A, B), C), ((A, C), B), ((X, B), C), ((Y, C), B)])
def test_a_route_avoids_a_full_street_and_where_one_joins(full, by):
    loads = words(lambda _: [[full]], 10)[-1]
    assert Planner(SITE, RobotConfig()).route(A, 0.785, D, loads=loads) == (A, by, D)


def test_loads_are_told_now_and_then_and_fade_when_robots_are_gone():
    told = [max(word) for word in words(lambda at: [[(A, B), (B, D)]] * (at < 60), 500) if word]
    assert len(told) == 99 and (told[0], told[-1]) == (128, 0)
    assert told == sorted(told, reverse=True)


def test_robots_plan_by_the_loads_that_their_leader_tells(monkeypatch):
    route, heard = Planner.route, []
    monkeypatch.setattr(Planner, 'route', lambda *words: heard.append(words[-1]) or route(*words))
    fleet = Fleet(street(12), [((0, 0), (11, 0), (0, 0))])
    fleet.until(lambda: len(heard) == 2)
    assert heard[0] == b'' and any(heard[1])


def queue(is_dead=False, **more):
    """Return 14 robots that start in a queue, with a free street beside it."""
    fleet = Fleet(street(40) + street(40, 1), [((13 - n, 0), (39 - n, 0)) for n in range(14)],
                  **more)
    if is_dead:
        fleet.kill_robot('r0')
    return fleet


def leavers(**options):
    """Return how many robots of a queue take to the street beside it."""
    fleet = queue(**options)
    left = set()
    fleet.run(20.0, lambda: left.update((fleet.world.y > 0.5).nonzero()[0]))
    return len(left)


def test_nobody_leaves_a_queue_that_moves_since_the_leader_says_so(monkeypatch):
    assert leavers() == 0
    monkeypatch.setattr(Queues, 'to_tell', lambda self, now_s: [])
    assert leavers() >= 5


@pytest.mark.tier('rotation')
def test_nor_do_robots_that_look_ahead():
    assert leavers(against_cost_s=20) == 0


def test_robots_leave_a_queue_whose_head_has_broken_down_even_if_nobody_tells_them(monkeypatch):
    monkeypatch.setattr(Obstructions, 'update', lambda self, now_s: None)
    assert leavers(is_dead=True) >= 5


def test_a_queue_gets_further_when_the_leader_says_that_its_head_has_broken_down(monkeypatch):
    def progress_m():
        fleet = queue(is_dead=True)
        fleet.run(20.0)
        return fleet.world.x.mean()
    told_m = progress_m()
    monkeypatch.setattr(Obstructions, 'update', lambda self, now_s: None)
    assert told_m > progress_m() + 0.5
