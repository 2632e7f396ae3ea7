# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Advice on the defaults of common 3D lidars' drivers, which are known by their frames."""

import numpy as np
from robot_swarm_orch.operations.commissioning.lidar_survey import largest
from robot_swarm_orch.operations.commissioning.recording import Lidar
from robot_swarm_orch.operations.commissioning.report import Report

_OUSTER_FRAMES = ('os_lidar', 'os_sensor', 'laser_data_frame', 'laser_sensor_frame')
_VELODYNE_MIN_M = 0.9
_NEARER_M = 0.8  # horizontally; even the steepest beam of 0.9 m reaches about so far


def clock_remedy(lidar: Lidar) -> str:
    """Return what to do about a lidar's wrong stamps; '' if its driver is not known."""
    if lidar.frame.endswith(_OUSTER_FRAMES):
        return ('an Ouster counts time from its power-on: set timestamp_mode to '
                'TIME_FROM_ROS_TIME in its driver, or synchronize it by PTP')
    return ''


def check_minimum_range(lidar: Lidar, report: Report) -> None:
    """Warn of a Velodyne's default, which no message states, unless nearer points disprove it."""
    if not (lidar.is_cloud and lidar.scans and lidar.frame.endswith('velodyne')):
        return
    nearest_m = -largest(-np.fmin.reduce(scan.ranges_m, initial=np.inf) for scan in lidar.scans)
    if nearest_m > _NEARER_M:
        report.warn('min_range', f'{lidar.stream.name} has no points nearer than '
                    f"{_VELODYNE_MIN_M:g} m, which Velodyne's driver drops by default, so the "
                    'robot may not see what steps in there',
                    'lower min_range of velodyne_transform_node to what the lidar can measure')
