# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Joins the separate graphs of robot types where they cross: a site must be connected."""

import numpy as np
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.reachability import largest_part
from robot_swarm_orch.maps.graph.rules import NodeRules
from robot_swarm_orch.site.lock_sets import point_segment_m, segment_segment_m

_SAMPLES = 2001


def join_graphs(editor: GraphEditor) -> None:
    """Add one shared node for each separate graph; every type keeps to its own lanes."""
    while len(editor.drawing.robot_types) > 1 and _join_one(editor):
        pass


def _join_one(editor: GraphEditor) -> bool:
    part = largest_part(editor.drawing, editor.drawing.streets)
    lanes = [lane for lane in editor.pairs() if editor.is_straight(*lane)]
    inside = [lane for lane in lanes if part.issuperset(lane)]
    ends = np.asarray([[editor.points[node] for node in lane] for lane in inside])
    for a, b in filter(part.isdisjoint, lanes if inside else ()):
        start, end = np.asarray([[editor.points[a]], [editor.points[b]]])
        for index in np.flatnonzero(segment_segment_m(ends[:, 0], ends[:, 1], start, end) == 0.0):
            along = np.linspace(start[0], end[0], _SAMPLES)
            x, y = along[point_segment_m(along, *ends[index]).argmin()].tolist()
            node = editor.add_node('crossing', (x, y), NodeRules(editor.drawing.at(a).level))
            editor.split(a, b, node)
            editor.split(inside[index][0], inside[index][1], node)
            editor.drawing.remarks.append(f'the node {node} joins two graphs where {a} - {b} '
                                          f'crosses {" - ".join(inside[index])}')
            return True
    return False
