# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The parameters of the flight recorder."""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.util.spelling import is_ros_name


@dataclass(frozen=True)
class RecorderParams:
    """The flight recorder, which needs data_dir."""

    recorder_mib: int = param(
        500, "disk space for each robot's recordings of unusual stops, in data_dir; 0: no flight "
        'recorder [MiB]', 0, 1_000_000)
    recorder_images: bool = param(
        False, 'add one camera image a second to recordings; images may show people')
    recorder_robots: tuple = param(
        (), 'which of the simulated `robots` have a flight recorder; a real robot always has one')

    def __post_init__(self) -> None:
        """Check the ranges and the names."""
        check_ranges(self)
        wrong = [robot for robot in self.recorder_robots if not is_ros_name(robot)]
        check(not wrong, f'recorder_robots {wrong} are not robot ids: name some of `robots`')
