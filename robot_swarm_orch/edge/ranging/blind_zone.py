# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The warning that a robot forgets obstacles below the lowest beam of a point cloud.

`clouds.flatten` frees the floor up to a direction's farthest point, including the cone below the
lowest beam, and nothing remembers what was seen there before.
"""

from math import atan, degrees, radians, tan

import numpy as np
from robot_swarm_orch.domain.transforms import compose, Transform

LOW_OBSTACLE_REMEDY = ('add a 2D lidar near the floor to range_sensors, or keep low objects such '
                       'as pallets and cartons off the lanes')

_AHEAD_RAD = radians(30.0)
_POINTS_MAX = 20_000  # that are looked at, since this runs in a control tick


def low_obstacle_warning(xyz: np.ndarray, pose: Transform, footprint_m: float) -> str:
    """Return the warning, to follow a topic's name. xyz: a cloud in the frame that has `pose`."""
    text = ('is a point cloud: the robot forgets an obstacle that drops below the lowest beam or '
            'inside the minimum range as it comes closer, and can drive into it')
    some = xyz[np.linspace(0, len(xyz) - 1, min(len(xyz), _POINTS_MAX)).astype(int)]
    some = some[np.isfinite(some).all(axis=1) & some.any(axis=1)].astype(float)
    x_m, y_m, z_m = np.array(compose(pose, (*some.T, 0.0, 0.0, 0.0, 1.0))[:3])
    ahead_m, left_m, down_m = x_m - pose[0], y_m - pose[1], pose[2] - z_m
    is_ahead = (np.abs(left_m) < tan(_AHEAD_RAD) * ahead_m) & (np.hypot(x_m, y_m) > footprint_m)
    if not is_ahead.any():
        return text
    slope = float((down_m[is_ahead] / np.hypot(ahead_m, left_m)[is_ahead]).max())
    hidden_m = pose[2] - slope * max(0.0, footprint_m - pose[0])
    if slope <= 0.0 or hidden_m <= 0.0:  # as for a cloud in the base's frame, with no viewpoint
        return text
    return (f'{text}. The lowest beam seen ahead points {degrees(atan(slope)):.0f} degrees down '
            f"from {pose[2]:.2f} m above base_frame, and is {hidden_m:.2f} m high at the robot's "
            'front')
