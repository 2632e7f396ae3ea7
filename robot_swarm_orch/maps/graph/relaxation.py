# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moves nodes apart by projecting them onto one distance constraint after the other.

Every constraint keeps a point away from a segment. Walls are segments and points that do not
move. A node stays within one margin of where it was drawn, and a doorway node on its lane.
"""

from math import hypot
from typing import Dict, Hashable, List, Mapping, NamedTuple, Sequence

from robot_swarm_orch.maps.graph.conflicts import Conflict, SLACK_M
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.rules import Point
from robot_swarm_orch.maps.graph.walls import WallLimits

_SWEEPS = 40
_DOORWAY_MOBILITY = 5.0  # sliding along its lane changes no path
_TINY = 1e-9


class _Constraint(NamedTuple):
    point: Hashable
    start: Hashable
    end: Hashable
    distance_m: float


def relax(editor: GraphEditor, conflicts: Sequence[Conflict], mobility: Mapping[str, float],
          walls: WallLimits) -> None:
    """Move the nodes that have a mobility; the others stay."""
    solver = _Solver(editor, mobility)
    constraints = [_Constraint(one.node, one.start, one.end, one.required_m + 2.0 * SLACK_M)
                   for one in conflicts if not mobility.keys().isdisjoint(one[:3])]
    constraints += solver.wall_constraints(walls)
    for _ in range(_SWEEPS):
        if not sum(map(solver.project, constraints)):
            break
    editor.points.update((node, solver.at[node]) for node in mobility)


class _Solver:
    """Positions by key: the name of a node, or for the end of a wall the point itself."""

    def __init__(self, editor: GraphEditor, mobility: Mapping[str, float]):
        self._editor = editor
        self._mobility: Dict[Hashable, float] = {
            node: value * (_DOORWAY_MOBILITY if node in editor.door_axes else 1.0)
            for node, value in mobility.items()}
        self._reach_m = {node: editor.margin_m(editor.types_at(node)) for node in mobility}
        self.at: Dict[Hashable, Point] = dict(editor.points.items())

    def wall_constraints(self, walls: WallLimits) -> List[_Constraint]:
        """Return the constraints between the lanes of movable nodes and the walls near them."""
        editor, found = self._editor, []
        for node, reach_m in self._reach_m.items():
            for other in sorted(editor.neighbours[node]):
                radius_m = editor.margin_m(editor.types_at(node), editor.types_at(other)
                                           ) - editor.pose_error_m
                for wall, keep_m in walls.near(self.at[node], self.at[other], radius_m, reach_m):
                    self.at.update({wall.start: wall.start, wall.end: wall.end})
                    found += [_Constraint(node, wall.start, wall.end, keep_m),
                              _Constraint(wall.start, node, other, keep_m),
                              _Constraint(wall.end, node, other, keep_m)]
        return found

    def project(self, constraint: _Constraint) -> bool:
        """Move towards meeting a constraint; return whether it was violated."""
        (x, y), (ax, ay), (bx, by) = (self.at[key] for key in constraint[:3])
        ux, uy = bx - ax, by - ay
        part = min(1.0, max(0.0, ((x - ax) * ux + (y - ay) * uy) / (ux * ux + uy * uy + _TINY)))
        nx, ny = x - ax - part * ux, y - ay - part * uy
        missing_m = constraint.distance_m - hypot(nx, ny)
        if missing_m < SLACK_M:
            return False
        if hypot(nx, ny) < _TINY:
            nx, ny = (-uy, ux) if hypot(ux, uy) > _TINY else (1.0, 0.0)
        normal = nx / hypot(nx, ny), ny / hypot(nx, ny)
        shares = list(zip(constraint[:3], (1.0, part - 1.0, -part)))
        steps = [self._step(key, normal, share) for key, share in shares]
        gain = sum(share * (dx * normal[0] + dy * normal[1])
                   for (_, share), (dx, dy) in zip(shares, steps))
        for (key, _), (dx, dy) in zip(shares, steps):
            if gain > _TINY and (dx or dy):
                # The limit keeps a lever of almost no length from throwing its node far away.
                scale = min(missing_m / gain, missing_m / hypot(dx, dy))
                self._move(str(key), dx * scale, dy * scale)
        return True

    def _step(self, key: Hashable, normal: Point, share: float) -> Point:
        """Return how a point follows a unit push."""
        weight = share * self._mobility.get(key, 0.0)
        ux, uy = self._editor.door_axes.get(str(key), normal)
        weight *= ux * normal[0] + uy * normal[1]
        return weight * ux, weight * uy

    def _move(self, node: str, dx: float, dy: float) -> None:
        (x, y), (home_x, home_y) = self.at[node], self._editor.drawn_at[node][0]
        dx, dy = x + dx - home_x, y + dy - home_y
        scale = min(1.0, self._reach_m[node] / (hypot(dx, dy) + _TINY))
        self.at[node] = home_x + dx * scale, home_y + dy * scale
