# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a point cloud cannot show: the floor below its lowest beam, and very low objects."""

from math import asin, atan, copysign, degrees, inf, radians, tan
from typing import NamedTuple, Optional

import numpy as np
from robot_swarm_orch.domain.transforms import compose, Transform
from robot_swarm_orch.edge.ranging.clouds import RANGE_M
from robot_swarm_orch.edge.ranging.model import SensorModel

LOW_OBSTACLE_REMEDY = ('keep that floor clear when the edge node starts, or add a 2D lidar near '
                       'the floor to range_sensors')

OVERHANG_M = 0.5
"""Up to this height, things such as raised forks stand out over free floor."""

_FLAT_SLOPE = 0.05  # a cloud without steeper beams is that of a 2D lidar
_UPRIGHT = 0.7      # the least cosine of a lidar's tilt; a camera's z axis points ahead
_AHEAD_RAD, _STEEPEST_RAD = radians(30.0), radians(80.0)
_POINTS_MAX = 20_000  # that are looked at, since this runs in a control tick


class BlindZone(NamedTuple):
    """The lowest beam ahead of a robot; heights are in the base frame."""

    sensor_m: float
    slope: float  # downwards; at most 0 if no beam points down
    front_m: float  # from the sensor to the robot's front
    floor_m: float  # lower points count as floor
    rise: float = inf  # the slope of the highest beam, upwards

    @property
    def highest_object_m(self) -> float:
        """Return up to what height a beam meets something that does not stand on the floor."""
        return self.sensor_m + max(0.0, self.rise) * RANGE_M

    @property
    def is_tilted_too_far(self) -> bool:
        """Return whether a 3D sensor looks down so much that raised forks are above its view."""
        return (self.slope > _FLAT_SLOPE and self.sensor_m > self.floor_m
                and self.highest_object_m < OVERHANG_M)

    def lowest_object_m(self, step_m: float) -> float:
        """Return the lowest object that is met by a beam, if the robot moves so far per cloud."""
        if self.slope <= 0.0:
            return self.sensor_m
        # What is below the lowest beam before it comes within the memory's range is forgotten.
        return max(self.floor_m, self.sensor_m - self.slope * RANGE_M) + self.slope * step_m

    def warning(self, step_m: float) -> str:
        """Return what is missed, to follow a topic's name; step_m: as for `lowest_object_m`."""
        if self.sensor_m <= self.floor_m:  # as for a cloud in the base's frame
            return ('is a point cloud in a frame on the floor, so its beams are unknown, and the '
                    "robot can forget a low obstacle; send it in the sensor's frame")
        text = (f'is a point cloud: the robot stops for objects from '
                f'{self.lowest_object_m(step_m):.2f} m high')
        if self.slope <= 0.0:
            return f'{text}, since no beam points down'
        length_m = max(0.0, (self.sensor_m - self.floor_m) / self.slope - self.front_m)
        return (f'{text}, and remembers them. It misses a low one that is put down within '
                f'{length_m:.1f} m of its front, or is there at the start: the lowest beam points '
                f'{degrees(atan(self.slope)):.0f} degrees down from {self.sensor_m:.2f} m')


def blind_zone_of(xyz: np.ndarray, pose: Transform, footprint_m: float,
                  model: SensorModel) -> Optional[BlindZone]:
    """Return the zone of a cloud in the frame that has `pose`; None if it has no points."""
    some = xyz[np.linspace(0, len(xyz) - 1, min(len(xyz), _POINTS_MAX)).astype(int)]
    some = some[np.isfinite(some).all(axis=1) & some.any(axis=1)].astype(float)
    x_m, y_m, z_m = np.array(compose(pose, (*some.T, 0.0, 0.0, 0.0, 1.0))[:3])
    ahead_m, left_m, down_m = x_m - pose[0], y_m - pose[1], pose[2] - z_m
    is_outside = np.hypot(x_m, y_m) > footprint_m
    is_ahead = is_outside & (np.abs(left_m) < tan(_AHEAD_RAD) * ahead_m)
    is_used = is_ahead if is_ahead.any() else is_outside  # as for a sensor that looks back
    if not is_used.any():
        return None
    slope = float((down_m[is_used] / np.hypot(ahead_m, left_m)[is_used]).max())
    return BlindZone(pose[2], slope, max(0.0, footprint_m - pose[0]), model.min_height_m,
                     _rise(some, pose))


def _rise(xyz: np.ndarray, pose: Transform) -> float:
    """
    Return the slope of a spinning lidar's highest beam ahead; inf for another kind of frame.

    That beam may have no echo ahead, so its angle is taken from all directions.
    """
    on_axis = compose(pose, (0.0, 0.0, 1.0, 0.0, 0.0, 0.0, 1.0))
    axis_x, axis_z = on_axis[0] - pose[0], on_axis[2] - pose[2]
    if abs(axis_z) < _UPRIGHT:
        return inf
    up = copysign(1.0, axis_z)
    top_rad = float(np.arctan2(up * xyz[:, 2], np.hypot(xyz[:, 0], xyz[:, 1])).max())
    return tan(min(top_rad - asin(up * axis_x), _STEEPEST_RAD))
