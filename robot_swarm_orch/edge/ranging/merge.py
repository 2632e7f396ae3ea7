# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Merges the latest scans of all sensors. One that has failed blinds only what it alone covers."""

from cmath import rect
from math import inf, pi
from typing import Iterable, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.edge.ranging.coverage import Coverage, sources_of
from robot_swarm_orch.types import Motion, Scan

_BEAMS = 1440  # of a merged scan; a return 2 m away moves sideways by less than 5 mm
_STEP_RAD = 2.0 * pi / _BEAMS
_ANGLES_RAD = -pi + _STEP_RAD * np.arange(_BEAMS)


def is_usable(scan: Scan, control_s: float, stale_s: float) -> bool:
    """Return whether a scan is neither frozen, nor old, nor from the future."""
    return not scan.frozen and abs(control_s - scan.taken_s) <= stale_s


def merge(scans: Iterable[Optional[Scan]], control_s: float, stale_s: float,
          motion: Motion) -> Optional[Scan]:
    """
    Return one scan, as of the newest usable one; the others are moved by the robot's `motion`.

    If none is usable, one of them is returned as it is, so that the limiter stops and says why.
    """
    known = [scan for scan in scans if scan is not None]
    usable = [scan for scan in known if is_usable(scan, control_s, stale_s)]
    if len(usable) < 2:
        return next(iter(usable or known), None)
    taken_s, points, sources = max(scan.taken_s for scan in usable), [], []
    for scan in usable:
        for source in sources_of(scan):
            lag_s = taken_s - scan.taken_s + source.lag_s
            moved_m = motion.speed_mps * lag_s
            turn = rect(1.0, -0.5 * motion.yaw_rate_radps * lag_s)
            found = source.returns()
            points.append(np.where(found == 0.0, 0.0, (found * turn - moved_m) * turn))
            sources.append(source._replace(lag_s=lag_s, lag_m=abs(moved_m)))
    return Scan(*around_center(np.concatenate(points), sources),
                max(scan.range_max_m for scan in usable), taken_s, sources=tuple(sources))


def around_center(points: np.ndarray,
                  sources: Sequence[Coverage]) -> Tuple[np.ndarray, float, float]:
    """Return ranges, first angle and step of beams from the center to the nearest points."""
    ranges = np.full(_BEAMS, inf, np.float32)
    beams = ((np.angle(points) + pi) / _STEP_RAD + 0.5).astype(int) % _BEAMS
    np.minimum.at(ranges, beams, np.abs(points).astype(np.float32))
    unseen = np.flatnonzero(ranges == inf)
    for source in sources:
        unseen = unseen[~source.faces(_ANGLES_RAD[unseen])]
    ranges[unseen] = np.nan
    return ranges, -pi, _STEP_RAD
