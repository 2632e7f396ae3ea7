# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reduces a graph to the part in which each robot type can reach every node and return."""

from dataclasses import replace
from itertools import permutations
from typing import Dict, Iterable, List, Sequence, Set

import numpy as np
from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.graph.rules import EVERY_TYPE, Lane
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.graphs import components


def lift_stops(drawing: Drawing) -> Dict[str, List[str]]:
    """Return the cabin nodes of each lift that has several, in the order of the levels."""
    stops: Dict[str, List[str]] = {}
    for node in drawing.nodes:
        if drawing.at(node).lift:
            stops.setdefault(drawing.at(node).lift, []).append(node)
    return {lift: sorted(nodes, key=lambda node: drawing.levels.index(drawing.at(node).level))
            for lift, nodes in stops.items() if len(nodes) > 1}


def largest_part(drawing: Drawing, lanes: Iterable[Lane]) -> Set[str]:
    """Return the nodes of the largest strongly connected part of some lanes and their lifts."""
    arcs = sorted(lanes)
    names = sorted({node for lane in arcs for node in lane})
    if not names:
        return set()
    number = {name: index for index, name in enumerate(names)}
    for stops in lift_stops(drawing).values():
        arcs += [(a, b) for a, b in permutations(stops, 2) if a in number and b in number]
    labels = components(len(names), [(number[a], number[b]) for a, b in arcs], directed=True)
    return {names[index] for index in np.flatnonzero(labels == np.bincount(labels).argmax())}


def drivable(drawing: Drawing) -> Drawing:
    """Return the drawing without what robots cannot both reach and leave; raises SiteError."""
    remarks = list(drawing.remarks)
    users: Dict[Lane, Set[str]] = {}
    for name in drawing.robot_types or (EVERY_TYPE,):
        own = [lane for lane in drawing.streets
               if (types := drawing.on(lane).types) is None or name in types]
        part = largest_part(drawing, own)
        for lane in filter(part.issuperset, own):
            users.setdefault(lane, set()).add(name)
        lost = sorted({node for lane in own for node in lane} - part)
        if lost and len(drawing.robot_types) > 1:
            remarks.append(f'robots of the type {name} do not use {some(lost)}: no route leads '
                           'there from the rest of their lanes and back')
    need(bool(users), 'robots cannot drive anywhere and back: add lanes, or check their '
         'directions')
    kept = {node for lane in users for node in lane}
    remarks += _omitted('nodes', [node for node in drawing.nodes if node not in kept])
    remarks += _omitted('places', [name for name, (_, node) in drawing.places.items()
                                   if node not in kept])
    used = set().union(*users.values())
    return replace(
        drawing, streets=set(users), remarks=remarks,
        nodes={node: point for node, point in drawing.nodes.items() if node in kept},
        places={name: place for name, place in drawing.places.items() if place[1] in kept},
        robot_types={name: one for name, one in drawing.robot_types.items() if name in used},
        lane_rules={lane: replace(drawing.on(lane),
                                  types=None if types == used else frozenset(types))
                    for lane, types in users.items()})


def _omitted(what: str, names: Sequence[str]) -> List[str]:
    return [f'{len(names)} {what} are omitted, because no route leads there and back: '
            + some(names)] if names else []
