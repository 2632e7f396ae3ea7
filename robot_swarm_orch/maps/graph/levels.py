# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts the floors of a building side by side, and finds lifts in the lanes between floors."""

from dataclasses import replace
from math import ceil
from typing import Dict, List, Mapping

from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.graph.rules import Point
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.graphs import adjacency, breadth_first

_GAP_M = 10.0  # between floors, and the grid of their origins


def add_lifts(drawing: Drawing, levels: Mapping[str, str]) -> None:
    """Put each node on its level, and replace the lanes between levels by lifts."""
    drawing.levels = tuple(dict.fromkeys(levels[node] for node in drawing.nodes))
    for node in drawing.nodes:
        drawing.set_rules(node, level=levels[node])
    rides = {(a, b) for a, b in drawing.streets if levels[a] != levels[b]}
    drawing.streets -= rides
    joined = adjacency(rides, both_ways=True)
    shafts = {tuple(sorted(breadth_first([node], joined.__getitem__))) for node in joined}
    for number, stops in enumerate(sorted(shafts), 1):
        need(len({levels[node] for node in stops}) == len(stops),
             f'the lanes between levels join {some(stops)}, but a lift has one node on each '
             'level: correct the lanes, or import one level')
        for node in stops:
            drawing.set_rules(node, lift=f'lift_{number}')
        drawing.remarks.append(f'the lanes between the levels of {some(stops)} become '
                               f'lift_{number}, which rides between all of them in both '
                               'directions: if they are a ramp, join the levels by hand')


def side_by_side(drawing: Drawing) -> Drawing:
    """Return the drawing with each further level shifted along x, clear of the one before."""
    origins = _origins(drawing)
    if len(origins) < 2:
        return drawing
    walls, doors = ([line for line in lines if line.level in origins]
                    for lines in (drawing.wall_lines, drawing.door_lines))
    curves = {lane: via for lane, via in drawing.curves.items() if lane in drawing.streets}
    kept = replace(drawing, origins=origins, wall_lines=walls, door_lines=doors, curves=curves)
    return kept.placed(lambda point, level: (point[0] + origins[level][0], point[1]))


def _origins(drawing: Drawing) -> Dict[str, Point]:
    spans: Dict[str, List[float]] = {}
    for node, (x, _) in drawing.nodes.items():
        spans.setdefault(drawing.at(node).level, []).append(x)
    for line in (*drawing.wall_lines, *drawing.door_lines):
        spans.get(line.level, []).extend((line.start[0], line.end[0]))
    origins: Dict[str, Point] = {}
    east_m = 0.0
    for level in filter(spans.__contains__, drawing.levels):
        x_m = _GAP_M * (1 + ceil((east_m - min(spans[level])) / _GAP_M)) if origins else 0.0
        origins[level], east_m = (x_m, 0.0), x_m + max(spans[level])
    return origins
