# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Repairs what is too close for the robots, with as little change to their paths as it can.

In order of preference: a node on an almost straight lane is removed, nodes that nearly coincide
are merged, a lane is led through a node that it nearly touches, and nodes are moved apart. Places
move only when that is not enough, chargers and docks last, and lift cabins never. What remains
is left for the site loader to name. A graph that the loader accepts is not changed.
"""

from math import dist
from typing import Dict, Iterable, List, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.graph.conflicts import Clearances, Conflict
from robot_swarm_orch.maps.graph.doors import add_drawn_doorways
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.relaxation import relax
from robot_swarm_orch.maps.graph.rules import Lane, NodeRules, Point
from robot_swarm_orch.maps.graph.walls import WallLimits
from robot_swarm_orch.site.curves import WITHIN_M
from robot_swarm_orch.site.lock_sets import point_segment_m

# How firmly a node is tied to its position. In stage n, nodes up to rank n move.
_FREE, _PLACE, _EQUIPMENT, _CABIN = range(4)
_LAST_STAGE = _CABIN  # in which nodes that could not be moved apart are merged
_MOVES_PER_STAGE = 4
_ROUNDS_MAX = 200
_CONFLICTS_MAX = 2000  # more than this is a graph for smaller robots, or in another unit
_SAME_SPOT_M = 0.25
_NOTED_M = 0.005


def repair_spacing(editor: GraphEditor) -> None:
    """Repair a graph, and add a remark for each kind of change."""
    repair = _Repair(editor)
    for _ in range(_ROUNDS_MAX):
        if not repair.step():
            break
        add_drawn_doorways(editor)
    editor.drawing.remarks += repair.remarks()


class _Repair:
    """The state of a repair: what was changed, and how long moving has failed."""

    def __init__(self, editor: GraphEditor):
        self._editor, self._drawing = editor, editor.drawing
        self._walls = WallLimits(editor)
        self._moves = 0
        self._skipped: Dict[Lane, List[Point]] = {}  # removed nodes along each lane
        self._removed: List[str] = []
        self._merged: List[str] = []
        self._joined: List[str] = []
        self._added: List[str] = []
        self._lost: List[str] = []

    @property
    def _stage(self) -> int:
        return self._moves // _MOVES_PER_STAGE

    def step(self) -> bool:
        """Make one round of changes; return False when there is nothing more to try."""
        clearances = Clearances(self._editor)
        conflicts = clearances.conflicts()
        if self._simplify(conflicts):
            return True
        if not conflicts and self._split(clearances.crowded_lanes()):
            return True
        traps = [] if conflicts else clearances.traps()
        if not 0 < len(conflicts + traps) <= _CONFLICTS_MAX or self._stage > _LAST_STAGE:
            return False
        nodes = sorted({node for conflict in conflicts + traps for node in conflict[:3]})
        nodes = sorted(set(nodes).union(*(self._editor.neighbours[node] for node in nodes)))
        mobility = {node: 0.2 ** self._rank(node) for node in nodes
                    if self._rank(node) <= min(self._stage, _EQUIPMENT)}
        relax(self._editor, clearances.conflicts(self._editor.margin_m()) + traps, mobility,
              self._walls)
        self._moves += 1
        return True

    def _rank(self, node: str) -> int:
        rules, place = self._drawing.at(node), self._editor.place_at.get(node)
        if rules.lift:
            return _CABIN
        if place is None:
            return _FREE
        is_equipment = self._drawing.places[place][0] == 'charger' or rules.dock or rules.handover
        return _EQUIPMENT if is_equipment else _PLACE

    def _simplify(self, conflicts: Sequence[Conflict]) -> bool:
        """Resolve conflicts without moving nodes, one at most around each node."""
        changed: Set[str] = set()
        for conflict in conflicts:
            node, start, end = conflict[:3]
            if not changed.isdisjoint((node, start, end)):
                continue
            around = {node, start, end}.union(
                self._editor.neighbours[node], self._editor.neighbours[start])
            if (self._bypass(conflict) or self._merge(conflict) if start == end
                    else self._join(conflict)):
                changed |= around
        return bool(changed)

    def _bypass(self, conflict: Conflict) -> bool:
        """Remove one of two close nodes, if that changes the path less than moving it."""
        options = sorted((self._bypass_m(node), node) for node in conflict[:2]
                         if self._is_plain(node))
        if not options or options[0][0] > min(
                WITHIN_M, max(_NOTED_M, conflict.required_m - conflict.distance_m)):
            return False
        node = options[0][1]
        a, b = sorted(self._editor.neighbours[node])
        if not self._clear_of_walls(a, (b,), node):
            return False
        self._skipped[a, b] = self._points_around(node)
        self._editor.bypass(node)
        self._removed.append(node)
        return True

    def _is_plain(self, node: str) -> bool:
        """Return whether a node only divides a lane."""
        drawing, near = self._drawing, self._editor.neighbours
        if len(near[node]) != 2 or self._rank(node) != _FREE or (
                drawing.at(node).door or drawing.at(node).groups):
            return False
        a, b = near[node]

        def use(lane: Lane) -> object:
            return lane in drawing.streets and (drawing.on(lane).types, drawing.on(lane).drives)
        return (b not in near[a] and not (drawing.at(a).door and drawing.at(b).door)
                and use((a, node)) == use((node, b)) and use((b, node)) == use((node, a)))

    def _points_around(self, node: str) -> List[Point]:
        return [self._editor.points[node], *(
            point for other in sorted(self._editor.neighbours[node])
            for point in self._skipped.get((min(node, other), max(node, other)), ()))]

    def _bypass_m(self, node: str) -> float:
        """Return how far the path changes without a node; a curve keeps its shape."""
        editor = self._editor
        if not all(editor.is_straight(node, other) for other in editor.neighbours[node]):
            return 0.0
        ends = np.asarray([editor.points[other] for other in sorted(editor.neighbours[node])])
        return float(point_segment_m(np.asarray(self._points_around(node)), *ends).max())

    def _merge(self, conflict: Conflict) -> bool:
        """Merge two close nodes, if that changes the paths less than moving them apart."""
        editor = self._editor
        for gone, kept in sorted((conflict[:2], conflict[1::-1]),
                                 key=lambda pair: self._weight(pair[0])):
            limit_m = conflict.required_m * (1.0 if self._stage >= _LAST_STAGE else 0.5)
            if (editor.shift_m(gone, editor.points[kept]) < limit_m
                    and self._may_merge(gone, kept, conflict.distance_m)
                    and self._clear_of_walls(kept, editor.neighbours[gone] - {kept}, gone)):
                self._merged.append(f'{gone} into {kept} ({conflict.distance_m:.2f} m)')
                lost = editor.merge(gone, kept)
                self._lost += [f'{lost} (at {editor.place_at[kept]})'] if lost else []
                return True
        return False

    def _weight(self, node: str) -> Tuple[int, bool, float, int]:
        """Return what makes a node the one to keep."""
        editor = self._editor
        return (self._rank(node), node not in editor.door_axes,
                editor.margin_m(editor.types_at(node)), len(editor.neighbours[node]))

    def _may_merge(self, gone: str, kept: str, distance_m: float) -> bool:
        editor, one, two = self._editor, self._drawing.at(gone), self._drawing.at(kept)
        rank = self._rank(kept)
        others = (editor.neighbours[gone] | editor.neighbours[kept]) - {gone, kept}
        is_last_resort = distance_m < _SAME_SPOT_M or self._stage >= _LAST_STAGE
        if self._rank(gone) > rank or not others or one.lift:
            return False
        if one.door and two.door:
            return one.door == two.door
        if one.door or two.door:  # robots cannot stop in a doorway, and it must lead somewhere
            return rank == _FREE and len(others) > 1 and is_last_resort
        if self._rank(gone) != _FREE:
            return rank != _CABIN and distance_m < _SAME_SPOT_M
        # A place or cabin on a through lane would be in everybody's way.
        return rank == _FREE or is_last_resort or (
            len(others) <= len(editor.neighbours[kept]))

    def _join(self, conflict: Conflict) -> bool:
        """Lead a lane through a node, if that changes it less than moving them apart."""
        node, a, b, distance_m, required_m = conflict
        is_last_resort = self._stage >= _LAST_STAGE
        if (self._rank(node) == _CABIN or not is_last_resort and (
                distance_m > 0.5 * required_m or self._drawing.at(node).door
                or self._rank(node) != _FREE and distance_m > _SAME_SPOT_M)
                or not self._clear_of_walls(node, (a, b), a)):
            return False
        self._editor.split(a, b, node)
        self._joined.append(f'{a} - {b} through {node} ({distance_m:.2f} m)')
        return True

    def _split(self, crowded: Sequence[Tuple[Lane, Point]]) -> bool:
        for (a, b), point in crowded:
            rules = NodeRules(self._drawing.at(a).level,
                              no_turn=self._drawing.at(a).no_turn & self._drawing.at(b).no_turn)
            self._added.append(self._editor.add_node(f'{a}_{b}', point, rules))
            self._editor.split(a, b, self._added[-1])
        return bool(crowded)

    def _clear_of_walls(self, start: str, ends: Iterable[str], sized_as: str) -> bool:
        editor = self._editor
        return all(self._walls.allow(editor.points[start], editor.points[end], editor.margin_m(
            editor.types_at(sized_as), editor.types_at(end)) - editor.pose_error_m)
            for end in ends)

    def remarks(self) -> List[str]:
        """Return what was changed, completely: each entry is something to check on site."""
        editor = self._editor
        shifts_m = {node: shift_m for node, point in editor.points.items()
                    if (shift_m := dist(point, editor.drawn_at[node][0])) > _NOTED_M}
        moved = sorted(shifts_m, key=lambda node: -shifts_m[node])

        def with_shifts(nodes: Iterable[str]) -> List[str]:
            return [f'{editor.place_at.get(node, node)} ({shifts_m[node]:.2f} m)'
                    for node in nodes]
        near_walls = [f'{a} - {b}' for a, b in editor.pairs() if self._drawing.wall_lines
                      and not self._clear_of_walls(a, (b,), a)]
        return [f'{len(names)} {text}: {", ".join(names)}' for text, names in (
            ('nodes too close to others are removed from their lanes', self._removed),
            ('nodes too close to others are merged', self._merged),
            ('places are omitted, because another is at the same spot', self._lost),
            ('lanes are led through nodes that they nearly touch', self._joined),
            ('nodes are added to lanes that would lock too many others', self._added),
            ('doorway nodes are moved along their lanes, which are short', with_shifts(
                node for node in moved if node in editor.door_axes)),
            ('nodes are moved to make room; check that the floor is free', with_shifts(
                node for node in moved
                if node not in editor.place_at and node not in editor.door_axes)),
            ('PLACES are moved to make room; check that robots can work there', with_shifts(
                node for node in moved if node in editor.place_at)),
            ('repaired lanes are closer to a WALL than the source allows; correct them',
             near_walls)) if names]
