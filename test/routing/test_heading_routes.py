# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes on random grids with rules, against a brute-force search over (node, body yaw)."""

from heapq import heappop, heappush
from itertools import product
from math import inf, pi
from random import Random

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.planning import Planner, stop_cost_s, turn_time_s
from robot_swarm_orch.site import load_site

ROBOT = RobotConfig()
CELLS = list(product(range(3), repeat=2))
PAIRS = [(a, b) for a, b in product(range(9), repeat=2)
         if a < b and abs(CELLS[a][0] - CELLS[b][0]) + abs(CELLS[a][1] - CELLS[b][1]) == 1]
QUARTERS = {'forwards': 0, 'right': 1, 'backwards': 2, 'left': 3}  # body yaw minus direction
SPEEDS = {0: ROBOT.speed_mps, 1: 0.0, 2: 0.3, 3: 0.0}


def direction(a, b):
    step = CELLS[b][0] - CELLS[a][0], CELLS[b][1] - CELLS[a][1]
    return [(1, 0), (0, 1), (-1, 0), (0, -1)].index(step)


def steps(node, yaw, declared, no_turn):
    """Yield (next node, body yaw, offset) of all that the rules as written allow."""
    for other in (sum(pair) - node for pair in PAIRS if node in pair):
        offsets = ([QUARTERS[declared[node, other]]] if (node, other) in declared
                   else range(4) if {node, other} & no_turn.keys() else [0])
        for offset in offsets:
            new = (direction(node, other) + offset) % 4
            if (SPEEDS[offset] and (node not in no_turn or new == yaw)
                    and new in no_turn.get(other, [new])):
                yield other, new, offset


def brute_force_s(start, goal, declared, no_turn, along=None):
    """Return the least time, inf if there is no way; `along`: the only lanes to use."""
    queue, seen = [(0.0, start, yaw, -1) for yaw in no_turn.get(start, [-1])], set()
    while queue:
        time_s, node, yaw, offset = heappop(queue)
        if node == goal:
            return time_s
        if (node, yaw, offset) in seen:
            continue
        seen.add((node, yaw, offset))
        for other, new, next_offset in steps(node, yaw, declared, no_turn):
            if along is None or (node, other) in along:
                stops = offset >= 0 and (new, next_offset) != (yaw, offset)
                turn_s = stops * (stop_cost_s(ROBOT) + turn_time_s((new - yaw) * pi / 2, ROBOT))
                heappush(queue, (time_s + turn_s + 3.0 / SPEEDS[next_offset], other, new,
                                 next_offset))
    return inf


@pytest.mark.tier('commit')
def test_routes_keep_to_the_rules_and_are_the_quickest_that_do():
    accepted = 0
    for seed in range(150):
        rng = Random(seed)
        declared = {pair[::rng.choice((1, -1))]: rng.choice(list(QUARTERS))
                    for pair in rng.sample(PAIRS, 4)}
        nodes = rng.sample(range(9), rng.randint(0, 2))
        try:
            site = load_site({
                'against_cost_s': 0, 'edges': [[f'n{a}', f'n{b}'] for a, b in PAIRS],
                'nodes': {f'n{node}': [3 * x, 3 * y] for node, (x, y) in enumerate(CELLS)},
                'no_turn': [{'nodes': f'n{node}'} for node in nodes],
                'orientations': [{'along': [f'n{a}', f'n{b}'], 'drive': drive}
                                 for (a, b), drive in declared.items()]})
        except SiteError as error:
            assert error.nodes, seed
            continue
        accepted += 1
        no_turn = {node: sorted(round(yaw / (pi / 2)) % 4
                                for yaw in site.driving_of('r').yaws_at(node)) for node in nodes}
        planner = Planner(site, ROBOT).for_robot('r')
        for start, goal in (rng.sample(range(9), 2) for _ in range(8)):
            route = planner.route(start, 0.0, goal)
            assert brute_force_s(start, goal, declared, no_turn,
                                 set(zip(route, route[1:]))) < inf, seed
            assert planner.table(goal).least_s(start) == pytest.approx(
                brute_force_s(start, goal, declared, no_turn)), seed
    assert accepted >= 50
