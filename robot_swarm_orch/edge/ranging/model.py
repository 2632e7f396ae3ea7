# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The raw data of a range sensor, its mount, and what its driver's values mean."""

from dataclasses import dataclass
from math import inf
import re
from typing import Dict, NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.config import check, check_choice

SPECIAL_VALUES = ('zero', 'nan', 'below_min', 'inf')
"""What drivers send in place of a distance."""

_SECTOR = re.compile(r'-?\d{1,3}(\.\d+)?:-?\d{1,3}(\.\d+)?')


class Mount(NamedTuple):
    """The pose of a horizontal lidar in the base frame."""

    x_m: float = 0.0
    y_m: float = 0.0
    yaw_rad: float = 0.0
    upside_down: bool = False


class Sweep(NamedTuple):
    """One scan as its driver sent it, in the lidar's frame."""

    ranges_m: np.ndarray
    angle_min_rad: float
    angle_step_rad: float
    range_min_m: float
    range_max_m: float
    taken_s: float

    def angles_rad(self) -> np.ndarray:
        """Return the direction of each beam."""
        return self.angle_min_rad + self.angle_step_rad * np.arange(len(self.ranges_m))


@dataclass(frozen=True)
class SensorModel:
    """How to read one sensor. The edge node's `laser_*` parameters describe the fields."""

    no_echo: Tuple[str, ...] = ()
    invalid: Tuple[str, ...] = ()
    no_echo_max: float = 0.9
    no_echo_max_deg: float = 360.0
    body_deg: Tuple[str, ...] = ()
    body_range_m: float = 0.0
    stray_m: float = 0.0
    range_m: float = 0.0
    min_height_m: float = 0.1
    max_height_m: float = 2.0
    cloud_step_deg: float = 1.0
    lost_echo_s: float = 0.0

    def __post_init__(self) -> None:
        """Check that each value has one meaning."""
        for value in self.no_echo:
            check_choice('laser_no_echo', value, SPECIAL_VALUES)
        for value in self.invalid:
            check_choice('laser_invalid', value, SPECIAL_VALUES)
            check(value not in self.no_echo,
                  f'{value} is in both laser_no_echo and laser_invalid: remove it from one')
        for sector in self.body_deg:
            check(bool(_SECTOR.fullmatch(sector)), f'laser_body_deg {sector[:80]!r} is invalid: '
                  "expected FROM:TO in degrees and in quotes, such as '170:190'")
        check(self.min_height_m < self.max_height_m,
              'laser_min_height_m must be less than laser_max_height_m')

    @property
    def is_stated(self) -> bool:
        """Return whether the driver's habits are stated; such a lidar is real, and has noise."""
        return bool(self.no_echo or self.invalid)


def classify(sweep: Sweep) -> Dict[str, np.ndarray]:
    """Return which beams have each of `SPECIAL_VALUES`; -inf is none, but always an obstacle."""
    ranges = sweep.ranges_m
    is_zero = ranges == 0.0
    return {'zero': is_zero, 'nan': np.isnan(ranges),
            'below_min': (ranges < sweep.range_min_m) & (ranges > -inf) & ~is_zero,
            'inf': (ranges > sweep.range_max_m) | (ranges == inf)}


def interpret(sweep: Sweep, model: SensorModel) -> np.ndarray:
    """
    Return the ranges with inf for no echo, and NaN where nothing was measured.

    A value without a stated meaning is read by REP-117: below `range_min` it is an obstacle.
    """
    ranges = np.maximum(sweep.ranges_m, np.float32(0.0))
    ranges[ranges > sweep.range_max_m] = inf
    if model.no_echo or model.invalid:
        beams = classify(sweep)
        for value in model.no_echo:
            ranges[beams[value]] = inf
        for value in model.invalid:
            ranges[beams[value]] = np.nan
    return np.asarray(ranges)
