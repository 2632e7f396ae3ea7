# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Carries the key `narrow` through an edit of `lane_edits.py`.

All that is known of the walls is that they are half a lane's width from its center line. So a
lane that replaces a narrow one is narrow too, less twice the distance by which it deviates.
"""

from math import floor
from typing import Dict, Optional

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.lane_edits import Arc, Lanes
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import as_name

_SAMPLES = 41
_ROUNDING_CM = 0.1


def with_narrow_lanes_of(site: Site, mapping: Document, before: Lanes, after: Lanes) -> Document:
    """Return the content of an edited site file with its narrow lanes; raises SiteError."""
    narrow = {(site.node_names[a], site.node_names[b]): width_m
              for (a, b), width_m in site.narrow.items()}
    removed = {lane: narrow.get(lane) for lane in sorted(before.arcs.keys() - after.arcs.keys())}
    if not any(removed.values()):
        return mapping
    rows = [row for row in mapping['narrow']['lanes']
            if removed.keys().isdisjoint((ends := tuple(map(as_name, row[:2])), ends[::-1]))]
    for a, b in sorted({(min(arc), max(arc)) for arc in after.arcs.keys() - before.arcs.keys()}):
        width_m = _inherited_m(site, before, removed, np.array([after.nodes[a], after.nodes[b]]))
        if width_m is None:
            continue
        is_dead_end = any(end not in before.nodes and len(after.neighbors({end})) == 1
                          for end in (a, b))
        if width_m > 0.0:
            rows.append([a, b, width_m])
        elif not is_dead_end:  # a new dead end is an ordinary lane
            one, two = next(lane for lane in removed if removed[lane])
            raise SiteError(f'the narrow lane {one} - {two} would leave the room between its '
                            'walls')
    return {**mapping, 'narrow': {**mapping['narrow'], 'lanes': rows}}


def _inherited_m(site: Site, before: Lanes, removed: Dict[Arc, Optional[float]],
                 ends: np.ndarray) -> Optional[float]:
    """Return the width of a new lane; None if it runs only along ordinary ones."""
    points = np.linspace(ends[0], ends[1], _SAMPLES)
    old = np.array([[before.nodes[a], before.nodes[b]] for a, b in removed])
    away_m = point_segment_m(points[:, None], old[None, :, 0], old[None, :, 1])
    is_narrow = np.array([width_m is not None for width_m in removed.values()])
    if not is_narrow[away_m[1:-1].argmin(axis=1)].any():
        return None
    widths_m = np.array([width_m or site.clearance_m for width_m in removed.values()])
    least_m = float((widths_m - 2.0 * away_m).max(axis=1).min())
    return floor(100.0 * least_m + _ROUNDING_CM) / 100.0
