# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
All small roadmaps, and a reference that decides by brute force where robots can get.

The reference reads only the site: lock sets, areas and robot types. It shares no code with the
solver or the guarantee.
"""

from functools import lru_cache
from itertools import combinations, permutations, product
from math import cos, sin, tau
import random

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site


def _canonical(count, arcs):
    """Return the smallest relabeling of a graph; only nodes of equal degrees are permuted."""
    degree = [(sum(a == node for a, _ in arcs), sum(b == node for _, b in arcs))
              for node in range(count)]
    groups = [[node for node in range(count) if degree[node] == one]
              for one in sorted(set(degree))]
    orders = (sum(parts, ()) for parts in product(*map(permutations, groups)))
    return min(tuple(sorted((order.index(a), order.index(b)) for a, b in arcs))
               for order in orders)


@lru_cache(maxsize=None)
def two_way_graphs(count):
    """Return every connected graph of so many nodes once, as arcs in both directions."""
    if count == 1:
        return ((),)
    new = count - 1  # every connected graph has a node without which it stays connected
    return tuple(sorted({
        _canonical(count, (*arcs, *product(near, [new]), *product([new], near)))
        for arcs in two_way_graphs(new) for size in range(1, count)
        for near in combinations(range(new), size)}))


def one_way_graphs(count):
    """Return every strongly connected graph of so many nodes with a one-way lane, once."""
    found = set()
    for both in two_way_graphs(count):
        lanes = [(a, b) for a, b in both if a < b]
        for ways in product(range(3), repeat=len(lanes)):
            arcs = [arc for (a, b), way in zip(lanes, ways)
                    for arc in (((a, b), (b, a)), ((a, b),), ((b, a),))[way]]
            if any(ways) and all(len(_reached(way)) == count
                                 for way in (arcs, [arc[::-1] for arc in arcs])):
                found.add(_canonical(count, arcs))
    return sorted(found)


def _reached(arcs):
    nodes = [0]
    for node in nodes:
        nodes += [b for a, b in arcs if a == node and b not in nodes]
    return nodes


def _drawing(xy, arcs):
    return {'nodes': {f'n{node:02d}': list(point) for node, point in enumerate(xy)},
            'edges': [[f'n{a:02d}', f'n{b:02d}', *(() if (b, a) in arcs else ('oneway',))]
                      for a, b in arcs if a < b or (b, a) not in arcs]}


def site_of(count, arcs):
    """Return a graph as a site, drawn so wide that no lane locks another node."""
    return load_site(_drawing([(90.0 * cos(tau * node / count), 90.0 * sin(tau * node / count))
                               for node in range(count)], arcs))


def restricted_site(seed):
    """Return a small site with close lanes, one-way lanes, an area, robot types and a door."""
    rng = random.Random(seed)
    while True:
        cells, arcs = [(0, 0)], set()
        for _ in range(rng.randint(6, 14)):
            a = rng.randrange(len(cells))
            cell = (cells[a][0] + rng.randint(-1, 1), cells[a][1] + rng.randint(-1, 1))
            if cell not in cells and len(cells) < 9:
                cells.append(cell)
                arcs |= {(a, len(cells) - 1), (len(cells) - 1, a)}
            elif cell in cells and cell != cells[a]:
                arcs.add((a, cells.index(cell)))
        pitch_m = rng.choice((1.8, 3.0))
        drawing = _drawing([(pitch_m * x, pitch_m * y) for x, y in cells], sorted(arcs))
        names = sorted(drawing['nodes'])
        if len(names) < 5:
            continue
        drawing['areas'] = {}
        if rng.random() < 0.6:
            drawing['areas']['tight'] = {'nodes': rng.sample(names, rng.randint(2, 3)),
                                         'robots_max': rng.randint(1, 2)}
        if rng.random() < 0.4:
            drawing['robots'] = {'small': {'names': 's*'}}
            drawing['areas']['low'] = {'nodes': rng.sample(names, 1), 'only': ['small']}
        if rng.random() < 0.3:
            drawing['devices'] = {'door': {'kind': 'door', 'nodes': rng.sample(names, 1)}}
        try:
            return load_site(drawing)
        except SiteError:
            continue


class Reference:
    """The arrangements of some robots on a site, and the steps between them."""

    def __init__(self, site, robots):
        self.site, self.robots = site, robots
        self.barred = [site.barred_to(robot) for robot in robots]
        self.nodes = [node for node in site.points if node not in site.guards]
        self._paths = {node: list(self._paths_from((node,))) for node in self.nodes}

    def _paths_from(self, path):
        for node in self.site.successors[path[-1]]:
            if node not in path:
                yield from (self._paths_from((*path, node)) if node in self.site.guards
                            else [(*path, node)])

    def arrangements(self):
        """Yield where the robots can stand; those of one type, but for the first, in order."""
        for nodes in permutations(self.nodes, len(self.robots)):
            if nodes == self._sorted(nodes) and all(
                    node not in barred for node, barred in zip(nodes, self.barred)) and all(
                    len(area.nodes.intersection(nodes)) <= area.robots_max
                    for area in self.site.areas if area.robots_max):
                yield nodes

    def _sorted(self, nodes):
        others = sorted(zip(self.robots[1:], nodes[1:]))
        return (nodes[0], *(node for _, node in others))

    def may_drive(self, nodes, robot, path):
        """Return whether the rules of the site let a robot drive along a path."""
        others = set(nodes) - {nodes[robot]}
        locks = {node for lane in zip(path, path[1:]) for node in self.site.lock_set(*lane)}
        return (path in self._paths[nodes[robot]] and not locks & others
                and self.barred[robot].isdisjoint(path)
                and all(len(others & area.nodes) < area.robots_max for area in self.site.areas
                        if area.robots_max and locks & area.nodes))

    def reachable(self):
        """Return for each arrangement the nodes to which the first robot can be brought."""
        before = {nodes: [] for nodes in self.arrangements()}
        for nodes in before:
            for robot, node in enumerate(nodes):
                for path in self._paths[node]:
                    if self.may_drive(nodes, robot, path):
                        after = (*nodes[:robot], path[-1], *nodes[robot + 1:])
                        before[self._sorted(after)].append(nodes)
        goals = {nodes: {nodes[0]} for nodes in before}
        changed = list(before)
        while changed:
            nodes = changed.pop()
            for earlier in before[nodes]:
                if not goals[nodes] <= goals[earlier]:
                    goals[earlier] |= goals[nodes]
                    changed.append(earlier)
        return goals
