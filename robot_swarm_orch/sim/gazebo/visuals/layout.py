# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where scenery can stand on a site, and where doors are."""

from math import atan2, ceil, cos, hypot, sin
from typing import List, NamedTuple, Optional, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.site import Site
from scipy.spatial import cKDTree

_DRAWN_FOR_M = 0.75  # the footprint radius that sizes in this package assume
_SAMPLE_M = 0.25

Point = Tuple[float, float]


class Doorway(NamedTuple):
    """An opening that robots pass along `yaw`. level: of a lift's door, else ''."""

    device: str
    level: str
    x: float
    y: float
    yaw: float
    width: float


class Layout:
    """
    The geometry of a site that several parts of the scenery need.

    lanes: pairs of nodes, each pair once. room_m: what robots need around their centers. scale:
    of markings and equipment, 1 for the default robot.
    """

    def __init__(self, site: Site):
        """Index the space that robots drive in."""
        self.site = site
        self.lanes = [(a, b) for a in site.points for b in site.successors[a]
                      if site.is_street(a, b) and (a < b or not site.is_edge(b, a))]
        self._neighbors: List[Set[int]] = [set() for _ in range(site.real_count)]
        for a, b in self.lanes:
            self._neighbors[a].add(b)
            self._neighbors[b].add(a)
        self.room_m = site.footprint_radius_m + site.pose_error_m
        self.scale = min(max(site.footprint_radius_m / _DRAWN_FOR_M, 0.2), 1.3)
        ways = [(site.xy[a], site.xy[b]) for a, b in self.lanes]
        ways += [(np.array(dock.start_m), np.add(dock.start_m, dock.way_m))
                 for dock in site.docks.values()]
        self._driven = cKDTree(np.vstack([site.xy[list(site.points)], *(
            np.linspace(a, b, ceil(hypot(*(b - a)) / _SAMPLE_M) + 1) for a, b in ways)]))

    def is_free(self, points: Sequence[Sequence[float]]) -> bool:
        """Return whether no robot and no rack reaches any of some points."""
        return bool(
            self._driven.query(points)[0].min() >= hypot(self.room_m, 0.5 * _SAMPLE_M)
            and all(self.rack_near(x, y, 0.0) is None for x, y in points)
            and all(zone.room_m(x, y) < -zone.clearance_m
                    for zone in self.site.free_zones for x, y in points))

    def rack_near(self, x: float, y: float, within_m: float) -> Optional[Point]:
        """Return the nearest point of a rack, if there is one within a distance."""
        racks = self.site.racks
        if not len(racks):
            return None
        nearest = np.clip((x, y), racks[:, :2], racks[:, 2:])
        gaps = np.hypot(*(nearest - (x, y)).T)
        best = int(gaps.argmin())
        return (nearest[best, 0], nearest[best, 1]) if gaps[best] <= within_m else None

    def pose_of(self, place: str) -> Tuple[float, float, float]:
        """Return where robots work at a place, and the direction in which they arrive."""
        node, dock = self.site.places[place].node, self.site.docks.get(place)
        (x, y), (dx, dy) = self.site.xy[node], dock.way_m if dock else (0.0, 0.0)
        return x + dx, y + dy, atan2(dy, dx) if dx or dy else self._heading(node)

    def _heading(self, node: int) -> float:
        others = sorted(self._neighbors[node], key=lambda other: (
            not self.site.is_edge(other, node), other))
        dx, dy = self.site.xy[node] - self.site.xy[others[0]] if others else (1.0, 0.0)
        return atan2(dy, dx)

    def doorways(self) -> List[Doorway]:
        """Return one opening for each door, and for each level of each lift."""
        found = []
        for device in self.site.devices:
            for level, node in device.levels:
                (x, y), yaw = self.site.xy[node], self._heading(node)
                found.append(Doorway(device.name, level, x - self.room_m * cos(yaw),
                                     y - self.room_m * sin(yaw), yaw, 2.0 * self.room_m + 0.1))
            if not device.is_lift:
                found.append(self._door(device.name, sorted(device.nodes)))
        return found

    def _door(self, name: str, nodes: List[int]) -> Doorway:
        xy = self.site.xy
        ways = [complex(*(xy[other] - xy[node])) for node in nodes
                for other in self._neighbors[node] if other not in nodes]
        # Doubling the angles makes opposite directions agree.
        yaw = 0.5 * float(np.angle(sum((way / abs(way)) ** 2 for way in ways if way)))
        across = xy[nodes] @ (-sin(yaw), cos(yaw))
        x, y = xy[nodes].mean(axis=0)
        return Doorway(name, '', x, y, yaw, float(np.ptp(across)) + 2.0 * self.room_m + 0.1)
