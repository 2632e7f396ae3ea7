# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The path given to a third-party controller: the straight part of the reserved route.

Such a controller cuts corners, which would leave the nodes held. So a path ends at the first bend,
facing the way that goes on from there, and the next one begins when the robot has arrived. A path
is handed over once, and again when the controller gave up, says that it arrived too early, or
falls silent: one that was restarted has forgotten its goal, and sends no result for it.
"""

from math import inf
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base, BEND_RAD
from robot_swarm_orch.types import Odometry, Pose

SPACING_M = 0.1
AGAIN_S = 1.0
# Changes of the limit that are worth a word, and how often one is said [m/s, s].
_STEP_MPS = 0.05
_WORD_S = 0.2

Path = Tuple[Pose, ...]


class PathUpdate(NamedTuple):
    """What is to be said now: a path to follow, to stop, a new limit [m/s]; None, False: not."""

    path: Optional[Path] = None
    stop: bool = False
    limit_mps: Optional[float] = None


class ControllerPath:
    """Guides one controller."""

    def __init__(self, patience_s: float = inf) -> None:
        """Know of a controller that stands; its path is lost after `patience_s` of silence."""
        self._patience_s = patience_s
        self._sent_s = self._silent_since_s = -inf
        self._from = -1
        self._to: Tuple[int, ...] = ()  # the nodes that the path leads to; () if there is none
        self._ended_s = inf
        self._limit_mps, self._told_s = -1.0, -inf

    def ended(self, now_s: float) -> None:
        """Note that the controller has ended its path, there or not."""
        self._ended_s = now_s

    def note_velocity(self, now_s: float) -> None:
        """Note that the controller has published a velocity."""
        self._silent_since_s = now_s

    def silent_s(self, now_s: float) -> float:
        """Return for how long the controller has had a path without publishing a velocity."""
        return now_s - self._silent_since_s if self._to else 0.0

    def guide(self, now_s: float, body: Odometry, base: Base, limit_mps: float) -> PathUpdate:
        """Return what to say in this tick."""
        edges = straight_of(base) if limit_mps > 0.0 else ()
        if not edges:
            stops, self._to, self._ended_s = bool(self._to), (), inf
            return PathUpdate(stop=stops)
        ends = tuple(edge.b for edge in edges)
        if not self._to:
            self._silent_since_s = now_s
        is_lost = min(self.silent_s(now_s), now_s - self._sent_s) > self._patience_s
        if is_lost:
            self._limit_mps = -1.0
        if (not self._to or self._to[-1] != ends[-1] or edges[0].a not in (self._from, *self._to)
                or now_s - self._ended_s >= AGAIN_S or is_lost):
            path, self._sent_s = path_of(body.pose, base, edges), now_s
            self._to, self._from, self._ended_s = ends, edges[0].a, inf
        else:
            path = None
        return PathUpdate(path, limit_mps=self._limit(now_s, limit_mps))

    def _limit(self, now_s: float, limit_mps: float) -> Optional[float]:
        """Return the limit if it is to be said."""
        if abs(limit_mps - self._limit_mps) < _STEP_MPS or now_s - self._told_s < _WORD_S:
            return None
        self._limit_mps, self._told_s = limit_mps, now_s
        return limit_mps


def straight_of(base: Base) -> Tuple[Edge, ...]:
    """Return the edges of a base up to the first bend."""
    edges = base.edges
    for index, edge in enumerate(edges):
        if abs(wrap_rad(edge.yaw_rad - edges[0].yaw_rad)) > BEND_RAD or (
                index and edge is base.turn_edge):
            return edges[:index]
    return edges


def path_of(pose: Pose, base: Base, edges: Tuple[Edge, ...]) -> Path:
    """Return a path from where the robot is along edges, whose last pose faces what follows."""
    result, start_m = [], max(0.0, edges[0].along_m(pose.x_m, pose.y_m))
    for edge in edges:
        count = max(1, round((edge.length_m - start_m) / SPACING_M))
        for step in range(count):
            along = start_m + (edge.length_m - start_m) * step / count
            result.append(Pose(edge.x_m + along * edge.ux, edge.y_m + along * edge.uy,
                               edge.yaw_rad))
        start_m = 0.0
    last, after = edges[-1], base.turn_edge
    prescribed = base.final_yaw_rad if after is None else base.turn_yaw_rad
    yaw_rad = (after or last).yaw_rad if prescribed is None else prescribed
    return (*result, Pose(last.x_m + last.length_m * last.ux, last.y_m + last.length_m * last.uy,
                          yaw_rad))
