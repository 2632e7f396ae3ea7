# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cost of a plan, and the search for plans, without a fleet."""

from dataclasses import replace
from itertools import permutations, product
from math import inf
from random import Random

import numpy as np
import pytest
from robot_swarm_orch.coordinator.assignment.plan.cost import (
    ANYWHERE, LATE_WEIGHT, Plan, Robot, Task)
from robot_swarm_orch.coordinator.assignment.plan.search import Search
from robot_swarm_orch.coordinator.assignment.plan.tasks import travel_weight, weights_of

NODES = 60


def task(column, pick, drop, **terms):
    """Return a task on a one-way loop with a second between nodes."""
    reach_s = [float((pick - node) % NODES) for node in range(NODES)]
    return Task(f'o{column}', column, reach_s, (drop - pick) % NODES, 4.0, drop, **terms)


def robot(node, tasks, free_s=0.0, **terms):
    return Robot(f'r{node}', node, free_s, [one.reach_s[node] for one in tasks], **terms)


def searched(robots, tasks, tries=0):
    search = Search(robots, tasks, np.array([one.first_s for one in robots]), Random(0))
    for one in tasks:
        search.insert(one)
    for _ in range(tries):
        search.improve()
    return search


def total(search):
    return sum(plan.cost for plan in search.plans)


def drawn(seed, robot_count, task_count):
    rng = Random(seed)
    tasks = [task(column, rng.randrange(NODES), rng.randrange(NODES), travel_weight=3.0,
                  weight=rng.choice([1.0, 1.0, 4.0]), due_s=rng.choice([inf, inf, 90.0]))
             for column in range(task_count)]
    tasks[-1] = replace(tasks[-1], end=ANYWHERE)
    robots = [robot(rng.randrange(NODES), tasks, rng.choice([0.0, 20.0]), length_weight=0.004,
                    pace=rng.choice([1.0, 1.5])) for _ in range(robot_count)]
    return robots, tasks


def test_the_cost_adds_waiting_lateness_empty_travel_and_length():
    tasks = [task(0, 10, 20, weight=2.0, travel_weight=3.0), task(1, 25, 30, due_s=55.0)]
    plan = Plan(robot(4, tasks, free_s=10.0, length_weight=0.01), tuple(tasks))
    assert (plan.starts_s, plan.end_s(0), plan.end_s(1)) == ([10.0, 30.0], 30.0, 44.0)
    assert plan.cost == pytest.approx(2 * 30 + 3 * 6 + 44 + LATE_WEIGHT * 4 + 0.01 * 44 ** 2)


def test_a_robot_that_will_be_low_stops_to_charge_and_the_next_task_goes_elsewhere():
    tasks = [task(0, 1, 10), task(1, 10, 20)]
    low = robot(0, tasks, works_s=5.0, charge_s=100.0)
    assert Plan(low, tuple(tasks)).starts_s == [0.0, 114.0]
    for near, counts in ((robot(0, tasks), [2, 0]), (low, [1, 1])):
        plans = searched([near, robot(40, tasks)], tasks).plans
        assert [len(plan.tasks) for plan in plans] == counts


def test_a_stop_to_charge_leads_by_a_charger_and_the_way_there_is_empty_travel():
    tasks = (task(0, 0, 10, to_charger_s=20.0, travel_weight=3.0),
             task(1, 10, 20, from_charger_s=40.0))
    plan = Plan(robot(0, tasks, works_s=5.0, charge_s=100.0), tasks)
    assert (plan.starts_s, plan.end_s(1)) == ([0.0, 134.0], 188.0)
    assert plan.cost == pytest.approx(14 + 3 * 20 + 188)


@pytest.mark.parametrize('terms, load, chosen', [
    ({}, 1.0, 'busy'), ({'due_s': 900.0}, 1.0, 'busy'), ({}, 0.2, 'idle'),
    ({'weight': 32.0}, 1.0, 'idle'), ({'due_s': 45.0}, 1.0, 'idle')])
def test_only_an_ordinary_order_in_a_busy_fleet_waits_to_save_travel(terms, load, chosen):
    tasks = [task(0, 20, 25, travel_weight=travel_weight(load), **terms)]
    idle, _ = searched([robot(0, tasks), robot(18, tasks, free_s=30.0)], tasks).plans
    assert ('idle' if idle.tasks else 'busy') == chosen


def test_a_deadline_is_kept_at_the_price_of_a_long_empty_trip():
    for due_s, first in ((inf, 'o0'), (53.0, 'o1'), (20.0, 'o0')):  # the last cannot be kept
        tasks = [task(0, 1, 2, travel_weight=3.5), task(1, 45, 46, travel_weight=3.5, due_s=due_s)]
        assert searched([robot(0, tasks)], tasks).plans[0].tasks[0].order_id == first


def test_two_robots_exchange_whole_plans_if_no_single_task_is_worth_moving():
    tasks = [replace(task(column, node, node, travel_weight=3.0), stay_s=0.0)
             for column, node in enumerate([10] * 6 + [40] * 6)]
    robots = [robot(35, tasks), robot(5, tasks)]
    search = Search(robots, tasks, np.array([one.first_s for one in robots]), Random(0))
    search.resume(0, tasks[:6])
    search.resume(1, tasks[6:])
    for _ in range(20):
        search.improve()
    assert [plan.gaps[0][2] for plan in search.plans] == [5.0, 5.0]


def test_priority_outweighs_any_age():
    rush, old, new = weights_of(np.array([150.0, 100.0, 100.0]), np.array([0.0, 9e6, 0.0]))
    assert rush > 10 * old and old > new == 1.0


@pytest.mark.parametrize('seed', range(10))
def test_the_estimate_of_an_insertion_is_exact_without_lateness_and_length(seed):
    robots, tasks = drawn(seed, 1, 6)
    tasks = [replace(one, due_s=inf) for one in tasks]
    plan = Plan(replace(robots[0], length_weight=0.0), tuple(tasks[1:5]))
    found = list(plan.insertions(tasks[0], inf))
    assert [added for added, _ in found] == pytest.approx(
        [plan.with_task(tasks[0], position).cost - plan.cost for position in range(5)])


@pytest.mark.parametrize('seed', range(10))
def test_the_search_keeps_each_task_once_obeys_the_robots_and_never_gets_worse(seed):
    robots, tasks = drawn(seed, 14, 30)
    for row, one in enumerate(robots):
        one.first_s[row % 3::3] = [inf] * 10
    search = searched(robots, tasks)
    for _ in range(60):
        before = total(search)
        search.improve()
        assert total(search) <= before < inf
    planned = [(plan.robot, one) for plan in search.plans for one in plan.tasks]
    assert sorted(one.column for _, one in planned) == list(range(30))
    assert all(doer.first_s[one.column] < inf for doer, one in planned)
    assert total(search) == total(searched(robots, tasks, 60))


def test_small_problems_come_close_to_the_best_of_all_plans():
    ratios = []
    for seed in range(10):
        robots, tasks = drawn(seed, 2, 5)
        best = min(Plan(robots[0], order[:cut]).cost + Plan(robots[1], order[cut:]).cost
                   for order, cut in product(permutations(tasks), range(6)))
        ratios.append(total(searched(robots, tasks, 200)) / best)
    assert 1.0 - 1e-9 < min(ratios) and np.mean(ratios) < 1.01
