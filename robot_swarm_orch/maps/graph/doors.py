# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Inserts a doorway node into each lane that passes a door."""

from dataclasses import replace
from math import dist
from typing import List, Optional

import numpy as np
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.rules import Lane, Line, NodeRules, Point
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.lock_sets import point_segment_m, segment_segment_m

_TOUCH_M = 1e-6


def add_named_doorways(editor: GraphEditor) -> None:
    """Put a doorway node in the middle of each lane whose rules name a door."""
    drawing = editor.drawing
    for a, b in editor.pairs():
        lanes = editor.directions(a, b)
        door = max(drawing.on(lane).door for lane in lanes)
        if not door:
            continue
        for lane in lanes:
            drawing.lane_rules[lane] = replace(drawing.on(lane), door='')
        if door not in (drawing.at(a).door, drawing.at(b).door):
            _insert(editor, (a, b), door, _middle(drawing.line(*lanes[0])))


def add_drawn_doorways(editor: GraphEditor) -> None:
    """Put a doorway node where a lane crosses a door, unless one of its ends is that doorway."""
    drawing = editor.drawing
    pairs = editor.pairs() if drawing.door_lines else []
    for door in drawing.door_lines:
        crossing = _crossing(editor, pairs, door)
        for a, b in crossing:
            point = _intersection(editor.points[a], editor.points[b], door)
            if point is not None and door.name not in (drawing.at(a).door, drawing.at(b).door):
                _insert(editor, (a, b), door.name, point)
        if crossing:
            pairs = editor.pairs()


def door_remarks(editor: GraphEditor) -> List[str]:
    """Name the doors that no lane passes, and the nodes at which a robot waits in a door."""
    drawing = editor.drawing
    used = {drawing.at(node).door for node in editor.points}
    unused = [door.name for door in drawing.door_lines if door.name not in used]
    close = []
    for door in drawing.door_lines:
        waiting = {other for node in editor.points if drawing.at(node).door == door.name
                   for other in editor.neighbours[node] if not drawing.at(other).door}
        close += [f'{node} at {door.name}' for node in sorted(waiting)
                  if point_segment_m(*np.asarray((editor.points[node], door.start, door.end)))
                  < editor.margin_m(editor.types_at(node)) - editor.pose_error_m]
    return [text + some(names) for text, names in (
        (f'{len(unused)} doors are omitted, because no lane passes them: ', unused),
        ('a waiting robot reaches into a door, so move these nodes: ', close)) if names]


def _crossing(editor: GraphEditor, pairs: List[Lane], door: Line) -> List[Lane]:
    ends = np.asarray([(editor.points[a], editor.points[b]) for a, b in pairs]).reshape(-1, 2, 2)
    gaps_m = segment_segment_m(ends[:, 0], ends[:, 1], np.asarray([door.start]),
                               np.asarray([door.end]))
    return [pairs[index] for index in np.flatnonzero(gaps_m < _TOUCH_M)]


def _intersection(start: Point, end: Point, door: Line) -> Optional[Point]:
    """Return where a lane meets the line of a door; None if it runs along that line."""
    (x, y), (ux, uy) = door.start, np.subtract(door.end, door.start).tolist()
    before, after = (ux * (py - y) - uy * (px - x) for px, py in (start, end))
    if abs(before - after) < _TOUCH_M:
        return None
    part = before / (before - after)
    return start[0] + part * (end[0] - start[0]), start[1] + part * (end[1] - start[1])


def _middle(line: np.ndarray) -> Point:
    along_m = np.concatenate([[0.0], np.hypot(*np.diff(line, axis=0).T).cumsum()])
    x, y = (float(np.interp(0.5 * along_m[-1], along_m, values)) for values in line.T)
    return x, y


def _insert(editor: GraphEditor, lane: Lane, door: str, point: Point) -> None:
    start, end = (editor.points[node] for node in lane)
    length_m = max(dist(start, end), _TOUCH_M)
    node = editor.add_node(door, point, NodeRules(editor.drawing.at(lane[0]).level, door=door))
    editor.door_axes[node] = (end[0] - start[0]) / length_m, (end[1] - start[1]) / length_m
    editor.split(*lane, node)
