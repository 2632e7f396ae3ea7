# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Repairs imported graphs (duplicate nodes, loops, lanes through nodes) and reports each fix.

Nodes on one point become one, streets from a node to itself go, and a street that leads through
other nodes is cut there. A curve keeps the points that make its shape.
"""

from dataclasses import replace
from math import dist
from statistics import median
from typing import Dict, List, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.drawing import Drawing, SAME_WAY_M
from robot_swarm_orch.maps.graph.rules import add_rules, Lane, LaneRules
from robot_swarm_orch.site.curves import thinned, to_line_m
from robot_swarm_orch.site.lock_sets import point_segment_m, touched
from scipy.spatial import cKDTree

_SAME_M = 0.01  # nodes this near to each other are one place
_THROUGH_M = 0.05  # a street this near to a node leads through it
LONG_M = 300.0  # no hall has such streets


def mended(drawing: Drawing) -> Drawing:
    """Return a drawing, in metres, without what can be mended; the remarks tell what was."""
    drawing = _cut_at_nodes(_with_plain_curves(_without_loops(_joined(drawing))))
    lengths = [dist(drawing.nodes[a], drawing.nodes[b]) for a, b in drawing.streets]
    if lengths and median(lengths) > LONG_M:
        drawing.remarks.append(f'half of the lanes are longer than {median(lengths):.0f} m: if '
                               'the unit is millimeters, pass --transform 0,0,0,0.001')
    return drawing


def _joined(drawing: Drawing) -> Drawing:
    """Return the drawing with one node where several lie on one point, called as the first."""
    names = list(drawing.nodes)
    pairs = cKDTree(np.asarray(list(drawing.nodes.values())).reshape(-1, 2)).query_pairs(_SAME_M)
    if not pairs:
        return drawing
    now = dict(zip(names, names))
    for one, two in sorted(pairs):
        now[names[two]] = now[names[one]]
    gone = [name for name in names if now[name] != name]
    places: Dict[str, Tuple[str, str]] = {}
    at: Dict[str, list[str]] = {}  # node -> the places there
    remarks = [f'{len(gone)} nodes coincide with others and are merged (such as {gone[0]} with '
               f'{now[gone[0]]})']
    for place, (kind, node) in drawing.places.items():
        if rival := drawing.rival_of(place, at.setdefault(now[node], [])):
            remarks.append(f'place {place} is omitted: {rival} is at the same point')
            continue
        at[now[node]].append(place)
        places[place] = kind, now[node]
    lane_rules: Dict[Lane, LaneRules] = {}
    for a, b in sorted(drawing.streets):
        add_rules(lane_rules, (now[a], now[b]), drawing.on((a, b)))
    node_rules = dict(drawing.node_rules)
    for name in gone:
        node_rules[now[name]] = node_rules.get(now[name], drawing.at(now[name])).combined(
            drawing.at(name))
    return replace(
        drawing, lane_rules=lane_rules, node_rules=node_rules,
        nodes={name: point for name, point in drawing.nodes.items() if now[name] == name},
        streets={(now[a], now[b]) for a, b in drawing.streets if now[a] != now[b] or a == b},
        curves={(now[a], now[b]): via for (a, b), via in drawing.curves.items()},
        places=places, remarks=drawing.remarks + remarks)


def _without_loops(drawing: Drawing) -> Drawing:
    """Return the drawing without streets from a node to itself."""
    loops = sorted(a for a, b in drawing.streets if a == b)
    if not loops:
        return drawing
    return replace(drawing, streets={(a, b) for a, b in drawing.streets if a != b},
                   remarks=[*drawing.remarks, f'{len(loops)} lanes that lead from a node to '
                            f'itself are omitted (at {", ".join(loops[:5])})'])


def _with_plain_curves(drawing: Drawing) -> Drawing:
    """Return the drawing with curves of few points, cut at the nodes that they lead through."""
    names, xy = list(drawing.nodes), np.asarray(list(drawing.nodes.values()))
    streets, curves, cut = drawing.streets - drawing.curves.keys(), {}, []
    rules = {lane: drawing.on(lane) for lane in streets}
    left = [(a, b, thinned(drawing.line(a, b)), {a, b}, drawing.on((a, b)))
            for a, b in sorted(drawing.streets & drawing.curves.keys())]
    for a, b, line, passed, own in left:  # it grows on the way
        near = np.flatnonzero(((xy > line.min(axis=0) - _THROUGH_M)
                               & (xy < line.max(axis=0) + _THROUGH_M)).all(axis=1))
        on = [node for node in near[to_line_m(xy[near], line) < _THROUGH_M]
              if names[node] not in passed]
        if on:
            name, point = names[on[0]], xy[on[0]]
            after = 1 + int(point_segment_m(point, line[:-1], line[1:]).argmin())
            left += [(a, name, thinned(np.vstack([line[:after], point])), {*passed, name}, own),
                     (name, b, thinned(np.vstack([point, line[after:]])), {*passed, name}, own)]
            cut.append(f'{a} - {b} at {name}')
            continue
        add_rules(rules, (a, b), own)
        if (a, b) not in streets:
            streets.add((a, b))
            if to_line_m(line, line[[0, -1]]).max() > SAME_WAY_M:
                curves[a, b] = tuple((x, y) for x, y in line[1:-1].tolist())
    remarks = [f'curves pass through other nodes and are split there (such as {one})'
               for one in cut[:1]]
    return replace(drawing, streets=streets, curves=curves, lane_rules=rules,
                   remarks=drawing.remarks + remarks)


def _cut_at_nodes(drawing: Drawing) -> Drawing:
    """Return the drawing with straight streets cut at the nodes that they lead through."""
    names = list(drawing.nodes)
    number = {name: index for index, name in enumerate(names)}
    straight = drawing.streets - drawing.curves.keys()
    pairs = np.asarray(sorted({tuple(sorted((number[a], number[b])))
                               for a, b in straight})).reshape(-1, 2)
    if not len(pairs):
        return drawing
    xy = np.asarray([drawing.nodes[name] for name in names])
    on: Dict[Tuple[int, int], List[int]] = {}  # street -> nodes that it leads through
    for street, node in touched(xy, xy[pairs[:, 0]], xy[pairs[:, 1]], _THROUGH_M).tolist():
        if node not in pairs[street]:
            on.setdefault(tuple(pairs[street].tolist()), []).append(node)
    if not on:
        return drawing
    streets: Set[Tuple[str, str]] = set(drawing.curves)
    rules = {lane: drawing.on(lane) for lane in streets}
    for a, b in sorted(straight):
        one, two = number[a], number[b]
        stops = sorted(on.get((min(one, two), max(one, two)), ()),
                       key=lambda node: np.hypot(*(xy[node] - xy[one])))
        way = [a, *(names[node] for node in stops), b]
        for lane in zip(way, way[1:]):
            streets.add(lane)
            add_rules(rules, lane, drawing.on((a, b)))
    (one, two), (node, *_) = next(iter(on.items()))
    return replace(drawing, streets=streets, lane_rules=rules, remarks=[
        *drawing.remarks, f'{len(on)} lanes pass through other nodes and are split there (such as '
        f'{names[one]} - {names[two]} at {names[node]})'])
