# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small fleet in a corridor from b0 to b8, with 3 m lanes, and one obstacle in its way."""

from math import inf

import numpy as np
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


def corridor(layout='single', detour_m=8):
    """
    Return a site with the stations W0, W1, E0, E1 and a parking place opposite each.

    ring: with a detour from b2 to b6. one_way: the same, and the corridor is one-way there.
    door: with a door at b4. lift: b4 and b5 are a lift. charger: E0 is one.
    """
    nodes = {f'b{i}': [3 * i, 0] for i in range(9)}
    edges = [[f'b{i}', f'b{i + 1}', *['oneway'] * (layout == 'one_way' and 2 <= i < 6)]
             for i in range(8) if (layout, i) != ('lift', 4)]
    site = {'name': 'corridor', 'nodes': nodes, 'edges': edges, 'places': {}}
    for name, at in {'W0': 0, 'W1': 1, 'E0': 8, 'E1': 7}.items():
        for place, kind, y_m in ((name, 'station', -3), (f'P{name}', 'parking', 3)):
            nodes[f'at_{place}'] = [3 * at, y_m]
            edges.append([f'b{at}', f'at_{place}'])
            site['places'][place] = [kind, f'at_{place}']
    if layout in ('ring', 'one_way'):
        nodes.update(d0=[6, detour_m], d1=[12, detour_m], d2=[18, detour_m])
        edges += [['b2', 'd0'], ['d0', 'd1'], ['d1', 'd2'], ['d2', 'b6']]
    elif layout == 'door':
        site['devices'] = {'gate': {'kind': 'door', 'nodes': ['b4']}}
    elif layout == 'lift':
        site['devices'] = {'lift': {'kind': 'lift', 'nodes': {'low': 'b4', 'high': 'b5'}}}
    elif layout == 'charger':
        site['places']['E0'][0] = 'charger'
    return site


TRAFFIC = {'alone': [('PW0', 'E0')],
           'queue': [('PW0', 'E0'), ('PW1', 'E1'), ('W0', 'PE0')],
           'oncoming': [('PW0', 'E0'), ('PE0', 'W0')],
           'both_sides': [('PW0', 'E0'), ('PW1', 'E1'), ('PE0', 'W0'), ('PE1', 'W1')]}


class Trial:
    """Robots r0, r1 and so on, each with one order, and an obstacle until `free_s`."""

    def __init__(self, site, traffic, at, free_s=inf, radius_m=0.3, **keys):
        trips = TRAFFIC[traffic]
        self.run = Run(load_scenario({
            'site': site, 'lidar': True, 'step_s': 0.1, 'duration_s': 1000,
            'robots': {f'r{i}': {'at': start} for i, (start, _) in enumerate(trips)},
            'orders': [{'kind': 'go', 'drop': goal, 'robot': f'r{i}'}
                       for i, (_, goal) in enumerate(trips)], **keys}))
        self.fleet, self.at, self.free_s = self.run.fleet, at, free_s
        self.fleet.world.obstacles = (Obstacle(*at, radius_m, 'person', 0.0, free_s),)

    def until(self, time_s, condition=lambda: False):
        """Run until a time, or until a condition holds; return whether it does."""
        while self.fleet.now_s < time_s and not condition():
            self.run.director.act()
            self.fleet.step()
        assert not self.fleet.judges.violations()
        return condition()

    def is_done(self):
        """Return whether all orders so far have succeeded."""
        histories = self.fleet.history.values()
        return bool(histories) and all(one and one[-1][1].name == 'DONE' for one in histories)

    def nearest_m(self):
        """Return how far the nearest robot is from the obstacle's place, along the lanes."""
        world = self.fleet.world
        return float((np.abs(world.x - self.at[0]) + np.abs(world.y - self.at[1])).min())

    def is_reused_in_time(self):
        """Return whether a robot is there within 15 s of becoming free, plus a drive at 1 m/s."""
        self.until(self.free_s)
        return self.until(self.free_s + 15.0 + self.nearest_m(), lambda: self.nearest_m() < 0.3)

    def reports(self, robot):
        """Return the reports that a robot knows of."""
        one = self.fleet.robots[robot]
        return list(one.agent.notes.board.reports(one.clock.at(self.fleet.now_s)).values())

    @property
    def is_scheduled(self):
        """Return whether the traffic schedule is in force."""
        return self.fleet.replicas[self.fleet.leader()]._leader.traffic.scheduling.is_in_force
