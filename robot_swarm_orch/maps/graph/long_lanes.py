# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds nodes to long straight lanes.

A robot reserves the end of a lane before it enters. On a long lane it thus keeps the next junction
from everyone for the whole way, and nobody can follow it. The new nodes keep clear of all other
lanes, so a robot that waits on one blocks only its own.
"""

from itertools import pairwise
from math import dist
from statistics import median
from typing import Dict, List, Set, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import Drawing
from robot_swarm_orch.maps.graph.conflicts import SLACK_M
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.rules import Lane, NodeRules, Point
from robot_swarm_orch.maps.graph_repair import LONG_M
from robot_swarm_orch.routing.schedule.timed_moves import LANES_MAX
from robot_swarm_orch.site.lock_sets import touched

LANE_LENGTH_M = 3.5
"""The length of the parts, unless the user gives another."""

_ADDED_MAX = 20_000


def is_worth_splitting(editor: GraphEditor) -> bool:
    """Return whether there are long lanes, and few enough for a traffic schedule afterwards."""
    lengths_m = [dist(editor.points[a], editor.points[b]) for a, b in editor.pairs()]
    if not lengths_m or median(lengths_m) > LONG_M:  # probably in millimeters
        return False
    added = _added(_parts(editor, max(LANE_LENGTH_M, _gap_m(editor))))
    return 0 < 2 * added <= LANES_MAX - len(editor.drawing.streets)


def split_long_lanes(editor: GraphEditor, length_m: float) -> str:
    """Split lanes into equal parts of at least a length, where there is room; return a remark."""
    gap_m, lanes = _gap_m(editor), len(editor.drawing.streets)
    length_m = max(length_m, round(gap_m, 3))
    cuts = _cuts(editor, length_m)
    blocked = _near_other_lanes(editor, cuts, gap_m)
    cuts = [cut for index, cut in enumerate(cuts) if index not in blocked]
    last = {lane: lane[0] for lane, _ in cuts}
    for (a, b), point in cuts:
        one, two = editor.drawing.at(a), editor.drawing.at(b)
        node = editor.add_node(f'{a}_{b}', point,
                               NodeRules(one.level, groups=one.groups & two.groups))
        editor.split(last[a, b], b, node)
        last[a, b] = node
    if not cuts:
        return f'no lane is split: none has room for two parts of {length_m:g} m'
    remark = (f'{len(last)} lanes are split by {len(cuts)} new nodes, at least {length_m:g} m '
              'apart; robots may wait and turn there (--lane-length 0 keeps the lanes whole)')
    if lanes <= LANES_MAX < len(editor.drawing.streets):
        remark += (f'. With more than {LANES_MAX:,} directed lanes, the site gets no traffic '
                   'schedule: pass a larger --lane-length')
    return remark


def _gap_m(editor: GraphEditor) -> float:
    return 2.0 * (editor.margin_m() + SLACK_M)


def _may_split(drawing: Drawing, a: str, b: str) -> bool:
    """Return whether a lane is straight, and a robot could wait and turn on it."""
    ends = drawing.at(a), drawing.at(b)
    return not ((a, b) in drawing.curves or (b, a) in drawing.curves
                or any(end.no_turn for end in ends) or all(end.lift or end.door for end in ends))


def _parts(editor: GraphEditor, length_m: float) -> Dict[Lane, int]:
    """Return how many parts of a length fit into each lane that may be split."""
    return {(a, b): int(dist(editor.points[a], editor.points[b]) / length_m)
            for a, b in editor.pairs() if _may_split(editor.drawing, a, b)}


def _added(parts: Dict[Lane, int]) -> int:
    return sum(max(0, count - 1) for count in parts.values())


def _cuts(editor: GraphEditor, length_m: float) -> List[Tuple[Lane, Point]]:
    """Return the points that divide each lane, from its first end to its second."""
    parts = _parts(editor, length_m)
    if _added(parts) > _ADDED_MAX:
        raise SiteError(f'--lane-length would add more than {_ADDED_MAX:,} nodes: pass a larger '
                        'length, or scale a map in millimeters with --transform 0,0,0,0.001')
    return [((a, b), (x, y)) for (a, b), count in parts.items() if count > 1
            for x, y in np.linspace(editor.points[a], editor.points[b], count + 1)[1:-1].tolist()]


def _near_other_lanes(editor: GraphEditor, cuts: List[Tuple[Lane, Point]],
                      gap_m: float) -> Set[int]:
    """Return the indices of the cuts at which a robot would obstruct another lane."""
    if not cuts:
        return set()
    drawing = editor.drawing
    segments = [({a, b}, ends) for a, b in sorted(drawing.streets)
                if drawing.at(a).level == drawing.at(b).level
                for ends in pairwise(drawing.line(a, b))]
    ends = np.asarray([ends for _, ends in segments])
    near = touched(np.asarray([point for _, point in cuts]), ends[:, 0], ends[:, 1], gap_m)
    return {cut for segment, cut in near.tolist() if segments[segment][0] != set(cuts[cut][0])}
