# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The speed limits, vehicle types, orientations and headings in a LIF file's properties."""

from math import atan2, inf
from pathlib import Path
from typing import Dict, List, Mapping, Sequence

from robot_swarm_orch.maps.drawing import Drawing
from robot_swarm_orch.maps.graph.rules import drive_of, EVERY_TYPE, Lane, LaneRules
from robot_swarm_orch.maps.graph.values import finite, speed_limit
from robot_swarm_orch.maps.json_files import normal
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document

_ROTATION_KEYS = ('rotationAtStartNodeAllowed', 'rotationAtEndNodeAllowed')


def add_properties(drawing: Drawing, path: Path, nodes: Mapping[str, List[Document]],
                   edges: Mapping[Lane, List[Document]],
                   users: Mapping[Lane, Sequence[str]]) -> None:
    """Add the rules of nodes and lanes; users: the vehicle types that may use each lane."""
    def key(properties: Document) -> str:
        return normal(properties.get('vehicleTypeId', '')) if drawing.robot_types else EVERY_TYPE
    oblique, one_sided = [], []
    for lane in sorted(drawing.streets):
        name = ' - '.join(lane)
        own = [one for one in edges[lane] if normal(one.get('vehicleTypeId', '')) in users[lane]]
        drives: Dict[str, str] = {}
        for one in own:
            if one.get('vehicleOrientation') is not None:
                drives[key(one)] = _drive(drawing, lane, one, f'{path}: {name}')
            for node, allowed in zip(lane, map(one.get, _ROTATION_KEYS)):
                if allowed in ('NONE', 'CW', 'CCW'):
                    drawing.set_rules(node, no_turn=drawing.at(node).no_turn | {key(one)})
                    one_sided += [node] * (allowed != 'NONE')
        oblique += [name] * ('' in drives.values())
        where = f'{path}: the maxSpeed of {name}'
        drawing.lane_rules[lane] = LaneRules(
            min((speed_limit(where, finite(where, one['maxSpeed'])) for one in own
                 if one.get('maxSpeed') is not None), default=inf),
            frozenset(users[lane]) if drawing.robot_types else None,
            {kind: drive for kind, drive in drives.items() if drive})
    used = {kind for kinds in users.values() for kind in kinds}
    for node in drawing.nodes:
        headings = {key(one): finite(f'{path}: the theta of {node}', one['theta'])
                    for one in nodes[node] if one.get('theta') is not None
                    and normal(one.get('vehicleTypeId', '')) in used}
        if headings:
            drawing.set_rules(node, headings=headings)
    drawing.remarks += [text + some(dict.fromkeys(names)) for text, names in (
        ('oblique orientations are not imported: ', oblique),
        ('robots do not turn where only one direction is allowed: ', one_sided)) if names]


def _drive(drawing: Drawing, lane: Lane, properties: Document, where: str) -> str:
    offset_rad = finite(f'{where}: vehicleOrientation', properties['vehicleOrientation'])
    if properties.get('orientationType') == 'GLOBAL':
        (ax, ay), (bx, by) = (drawing.nodes[node] for node in lane)
        offset_rad -= atan2(by - ay, bx - ax)
    return drive_of(offset_rad)
