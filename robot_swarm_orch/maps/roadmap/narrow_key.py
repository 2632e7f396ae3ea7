# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Renews the key `narrow` of a generated site from the map."""

from math import degrees, floor, pi, radians
from typing import Collection, Dict, Optional

from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.roadmap.draft import Draft
from robot_swarm_orch.maps.roadmap.space import Space
from robot_swarm_orch.maps.sensed_walls import (
    GAP_TOLERANCE_M, gap_toward_m, lane_width_m, nearest_face)
from robot_swarm_orch.site.format import number_or_nan
from robot_swarm_orch.site.narrow import NARROW_GAP_M
from robot_swarm_orch.util.documents import Json

_GAP_MAX_M = 0.3  # a place farther from a wall was not put there for that wall
_SQUARE_RAD = radians(12.0)  # the pixels of a wall tell its direction no better


def narrow_width_m(draft: Draft, space: Space, a: Point, b: Point,
                   row: Optional[int]) -> Optional[float]:
    """Return the width of a lane if it is narrow. row: its index in the draft, if it has one."""
    if row is not None and draft.is_drawn(draft.edges[row]):
        # Its robots may be smaller than the site's largest, or its walls missing from the map.
        stated_m = draft.narrow_width_m(draft.edges[row])
        return None if stated_m is None else max(0.01, _measured_m(space, a, b, stated_m))
    if not space.are_narrow(space.from_map(a)[None], space.from_map(b)[None])[0]:
        return None
    least_m = round(2.0 * (space.radius_m + NARROW_GAP_M), 4)
    return max(least_m, _measured_m(space, a, b, 2.0 * space.wide.ahead_m))


def _measured_m(space: Space, a: Point, b: Point, at_most_m: float) -> float:
    return floor(100.0 * lane_width_m(space.floor, a, b, at_most_m) + 0.3) / 100.0


def narrow_places(draft: Draft, space: Space, nodes: Collection[str]) -> Dict[str, Json]:
    """Return the gaps of the places near a wall. nodes: the ends of the narrow lanes."""
    found: Dict[str, Json] = {}
    for node, names in draft.places_by_node().items():
        if node not in nodes:
            continue
        at = draft.nodes[node]
        kept = {name: draft.narrow_places[name] for name in names
                if _still_holds(space, at, draft.narrow_places.get(name))}
        if kept:
            found.update(kept)
        elif draft.places[names[0]][0] != 'parking' and (entry := _entry(space, at)):
            found[names[0]] = entry
    return found


def _still_holds(space: Space, at: Point, entry: Json) -> bool:
    """Return whether an entry, which may have been measured on site, agrees with the map."""
    if not isinstance(entry, dict):
        return False
    gap_m, toward_deg = (number_or_nan(entry.get(key)) for key in ('gap_m', 'toward_deg'))
    return (0.0 <= gap_m <= 1.0 and abs(toward_deg) <= 360.0 and abs(
        gap_toward_m(space.floor, at, space.radius_m, radians(toward_deg), gap_m + GAP_TOLERANCE_M)
        - gap_m) <= GAP_TOLERANCE_M)


def _entry(space: Space, at: Point) -> Optional[Dict[str, float]]:
    face = nearest_face(space.floor, at, space.radius_m + _GAP_MAX_M)
    if face is None:
        return None
    toward_rad = face[1]
    off_rad = (toward_rad - space.yaw_rad + pi / 4.0) % (pi / 2.0) - pi / 4.0
    if abs(off_rad) < _SQUARE_RAD:
        toward_rad -= off_rad
    gap_m = gap_toward_m(space.floor, at, space.radius_m, toward_rad, 2.0 * _GAP_MAX_M)
    if gap_m > 2.0 * _GAP_MAX_M:
        return None
    return {'gap_m': max(NARROW_GAP_M, round(gap_m, 2)), 'toward_deg': round(degrees(toward_rad))}
