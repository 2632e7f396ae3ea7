# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rigid transforms in space, and a tree of the latest ones as TF publishes them."""

from math import atan2, cos, isfinite, sin
from typing import Dict, List, NamedTuple, Optional, Sequence, Tuple

Transform = Tuple[float, ...]
"""x, y, z [m] and the quaternion x, y, z, w."""

IDENTITY: Transform = (0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 1.0)


def planar(x_m: float, y_m: float, yaw_rad: float) -> Transform:
    """Return the transform of a pose on the floor."""
    return x_m, y_m, 0.0, 0.0, 0.0, sin(0.5 * yaw_rad), cos(0.5 * yaw_rad)


def compose(outer: Transform, inner: Transform) -> Transform:
    """Return a pose `inner`, given in the frame `outer`, in the parent of that frame."""
    x, y, z, a, b, c, w = outer
    u, v, h, d, e, f, g = inner
    i, j, k = 2.0 * (b * h - c * v), 2.0 * (c * u - a * h), 2.0 * (a * v - b * u)
    return (x + u + w * i + b * k - c * j, y + v + w * j + c * i - a * k,
            z + h + w * k + a * j - b * i,
            w * d + a * g + b * f - c * e, w * e - a * f + b * g + c * d,
            w * f + a * e - b * d + c * g, w * g - a * d - b * e - c * f)


def inverse(transform: Transform) -> Transform:
    """Return the pose of a frame's parent in that frame."""
    x, y, z, a, b, c, w = transform
    return compose((0.0, 0.0, 0.0, -a, -b, -c, w), (-x, -y, -z, 0.0, 0.0, 0.0, 1.0))


def yaw_of(quaternion: Sequence[float]) -> float:
    """Return the heading of a rotated x axis [rad]."""
    x, y, z, w = quaternion
    return atan2(2.0 * (x * y + w * z), 1.0 - 2.0 * (y * y + z * z))


class _Edge(NamedTuple):
    parent: str
    transform: Transform
    stamp_s: Optional[float]


class LatestTransforms:
    """The latest transform of each frame. One thread may add while another looks up."""

    def __init__(self) -> None:
        """Start without frames."""
        self._edges: Dict[str, _Edge] = {}
        self.has_static = False

    def add(self, parent: str, child: str, transform: Transform, stamp_s: Optional[float]) -> None:
        """Store a transform; `stamp_s` is None for a static one. An invalid one disconnects."""
        parent, child = parent.lstrip('/'), child.lstrip('/')
        norm = sum(part * part for part in transform[3:])
        if parent and child and isfinite(sum(transform)) and 0.98 <= norm <= 1.02:
            unit = (*transform[:3], *(part / norm ** 0.5 for part in transform[3:]))
            self._edges[child] = _Edge(parent, unit, stamp_s)
            self.has_static |= stamp_s is None
        else:
            self._edges.pop(child, None)

    def knows(self, frame: str) -> bool:
        """Return whether any transform names a frame."""
        return frame in self._edges or any(
            edge.parent == frame for edge in tuple(self._edges.values()))

    def find(self, target: str, source: str) -> Optional[Tuple[Transform, List[float]]]:
        """Return `source` in `target` and the stamps of its moving parts; None: not connected."""
        above_target, above_source = self._ancestors(target), self._ancestors(source)
        common = next((frame for frame in above_source if frame in above_target), None)
        if common is None:
            return None
        found = IDENTITY
        for edge in above_source[common]:
            found = compose(edge.transform, found)
        for edge in reversed(above_target[common]):
            found = compose(inverse(edge.transform), found)
        return found, [edge.stamp_s for edge in above_source[common] + above_target[common]
                       if edge.stamp_s is not None]

    def _ancestors(self, frame: str) -> Dict[str, Tuple[_Edge, ...]]:
        """Return the edges from a frame up to each of its ancestors, the nearest first."""
        paths: Dict[str, Tuple[_Edge, ...]] = {frame: ()}
        while (edge := self._edges.get(frame)) is not None and edge.parent not in paths:
            paths[edge.parent] = (*paths[frame], edge)
            frame = edge.parent
        return paths
