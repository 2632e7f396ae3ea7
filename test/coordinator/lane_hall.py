# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A ring with the LIFO lanes A and B, and the FIFO lane F across it."""

from itertools import pairwise

from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

FAST = {'speed_mps': 2.5, 'acceleration_mps2': 3, 'brake_mps2': 3, 'jerk_mps3': 20,
        'yaw_rate_radps': 4, 'yaw_acceleration_radps2': 12}
RING = [*(f's{index}' for index in range(6)), *(f'n{index}' for index in range(5, -1, -1))]
SPURS = {'s0': 'park_1', 's1': 'dock_1', 's2': 'park_2', 's4': 'dock_2', 's5': 'park_3',
         'n0': 'park_4', 'n1': 'rack_1', 'n3': 'dock_3', 'n5': 'park_5'}
KINDS = {'park': 'parking', 'rack': 'storage', 'dock': 'station'}


def lane_hall():
    nodes = {name: [3 * int(name[1]), 8 * (name[0] == 'n')] for name in RING}
    edges, places, lanes = list(pairwise(RING + RING[:1])), {}, {}
    for node, place in SPURS.items():
        nodes[node + 'x'] = [nodes[node][0], 10 if node[0] == 'n' else -2]
        edges.append((node, node + 'x'))
        places[place] = [KINDS[place[:4]], node + 'x']
    for lane, entry, *far in ('A', 's1'), ('B', 's4'), ('F', 's2', 'n2'):
        row = {f'{lane.lower()}{depth}': [nodes[entry][0], 2 * depth] for depth in (1, 2, 3)}
        nodes.update(row)
        edges += pairwise((entry, *row, *far))
        places.update({node.upper(): ['storage', node] for node in row})
        lanes[lane] = {'places': list(map(str.upper, row)), 'access': 'fifo' if far else 'lifo'}
    return {'name': 'hall', 'nodes': nodes, 'edges': list(map(list, edges)), 'places': places,
            'deep_lanes': lanes, 'place_groups': {'block': ['A', 'B']}}


class LaneRun:
    """A scenario with real pallets. `drops` and `picks` list (pallet, place) in their order."""

    def __init__(self, orders, stock=(), robots=2, **more):
        if isinstance(robots, int):
            robots = {f'r{one}': {'at': f'park_{one}'} for one in range(1, robots + 1)}
        self.run = Run(load_scenario({
            'site': lane_hall(), 'robots': robots, 'robot': FAST, 'step_s': 0.1, 'orders': orders,
            'duration_s': 200, 'world': {'pick_s': 1, 'drop_s': 1},
            'pallets': {'stock': dict(stock)}, **more}))
        self.fleet, self.drops, self.picks = self.run.fleet, [], []
        self.fleet.world.pallets.listeners.append(self._moved)

    def _moved(self, move):
        if move.source and move.target:
            place = move.target if move.source.is_robot else move.source
            (self.drops if move.source.is_robot else self.picks).append(
                (move.pallet.label, place.name))

    def passed(self):
        self.result = result = self.run.finish()
        assert result.passed, (result.violations, result.checks, result.orders)
        return self
