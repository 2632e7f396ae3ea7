# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a leader keeps is freed without the garbage collector, which nodes hardly ever run."""

import gc
import tracemalloc
from types import SimpleNamespace

from coordinator_rig import Group, move
import numpy as np
import pytest
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.routing.open_lanes import OpenLanes
from robot_swarm_orch.types import OrderState
from work_counts import count_calls


@pytest.fixture
def cyclic_garbage():
    """Return a function that names the coordinator's objects that only a collection would free."""
    def collect():
        gc.set_debug(gc.DEBUG_SAVEALL)
        gc.collect()
        gc.set_debug(0)
        names = {type(one).__name__ for one in gc.garbage
                 if str(type(one).__module__).startswith('robot_swarm_orch.coordinator')}
        gc.garbage.clear()
        return names
    was_enabled, was_frozen = gc.isenabled(), gc.get_freeze_count()
    gc.disable()
    gc.freeze()  # what other tests have left
    yield collect
    if not was_frozen:
        gc.unfreeze()
    if was_enabled:
        gc.enable()


@pytest.mark.parametrize('schedule_robots_max', (0, 20), ids=('rules', 'schedule'))
def test_an_old_term_and_the_policies_of_an_old_site_are_freed(cyclic_garbage,
                                                               schedule_robots_max):
    group = Group(replicas=1, schedule_robots_max=schedule_robots_max)
    group.run(until=lambda: group.leader)
    group.submit(move('o'))
    group.run(until=lambda: group.status('o') and group.status('o').state == OrderState.DONE)
    group.add_dock()
    replica = group.replicas['c1']
    term = replica.term
    replica.raft.step_down('stalled')
    group.run(until=lambda: replica.term > term)
    assert not cyclic_garbage()
    assert sum(type(one).__name__ == 'Leader' for one in gc.get_objects()) == 1


def one_way_aisle(count):
    """Return open lanes on which each node is a component of its own, as between barriers."""
    return OpenLanes(count, np.array([(node, node + 1) for node in range(count - 1)]))


@pytest.mark.tier('commit')
@pytest.mark.parametrize('end', (0, 999), ids=('free', 'cut_off'))
def test_robots_that_cannot_drive_cost_less_than_a_set_of_nodes_for_each_goal(end):
    lanes, goals = one_way_aisle(1000), range(1, 201)
    requests = {goal: SimpleNamespace(number=goal, end=end, goal=goal,
                                      report=SimpleNamespace(goal=goal)) for goal in goals}
    site = SimpleNamespace(is_point=lambda node: True, guards=(), escape=())
    restrictions = SimpleNamespace(barred_to=lambda robot: frozenset())
    obstructions = Obstructions(site, None, None, requests, restrictions, None)
    obstructions.nodes = {500: 0}
    obstructions.open_to = lambda robot, is_obstructed=True: (
        lanes if is_obstructed else SimpleNamespace(route=lambda node, goal: ()))
    tracemalloc.start()
    for goal, request in requests.items():
        obstructions.obstacle(request, end)
        assert len(obstructions.barred_to(goal)) == (0 if end else 999 - goal)
    kept_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert kept_bytes < 5 * 1000 * len(goals)  # a set takes about 60 bytes for a node


def test_a_node_is_cut_off_exactly_if_no_route_leads_to_the_goal():
    lanes = one_way_aisle(19)
    for goal in (*range(19), 0):
        cut_off = {node for node in range(-1, 19) if lanes.is_cut_off(node, goal)}  # -1: no node
        assert cut_off == lanes.cut_off_from(goal) == set(range(goal + 1, 19))


def test_many_goals_cost_one_search_each_however_often_they_are_asked_for():
    lanes, goals = one_way_aisle(19), [*range(19)] * 3
    assert count_calls(lambda: [lanes.cut_off_from(goal) for goal in goals])['sources'] == 19
