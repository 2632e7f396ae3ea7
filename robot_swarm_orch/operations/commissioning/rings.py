# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Recognizes a `LaserScan` that is one ring of a 3D lidar, or a projection of its cloud.

Such a ring sweeps a cone, although its frame is level, and no message says at which angle. By
default, Ouster's driver publishes its top ring, and Velodyne's the one nearest to level. The scan
is in a frame of the same device as the cloud. Some 2D lidars publish a cloud too, but a flat one.

A projection, as by `pointcloud_to_laserscan`, has the nearest point within a band of heights. It
is in the frame of the cloud or of the base.
"""

from typing import Collection, Dict, Mapping

import numpy as np

# The ends of the names of an Ouster's two frames. Its scan is in the first, its cloud in either.
_OUSTER_FRAMES = {'os_lidar': 'os_sensor', 'laser_data_frame': 'laser_sensor_frame'}
_SHARED_FRAMES = ('', 'base_link', 'base_footprint')  # any sensor's data may be in these
_FLAT_M = 0.01


def is_flat(xyz: np.ndarray) -> bool:
    """Return whether a cloud has points, and all lie at one height in its own frame."""
    heights_m = xyz[np.isfinite(xyz).all(axis=1) & xyz.any(axis=1), 2]
    return len(heights_m) > 0 and bool(np.ptp(heights_m) < _FLAT_M)


def is_projection(scan_time_s: float, beam_time_s: float, has_intensities: bool) -> bool:
    """Return whether a scan is filled in as by `pointcloud_to_laserscan`, unlike any ring."""
    return scan_time_s > 0.0 and beam_time_s == 0.0 and not has_intensities


def find_rings(scans: Mapping[str, str], clouds: Mapping[str, str],
               projections: Collection[str] = ()) -> Dict[str, str]:
    """
    Return the cloud's topic for each scan that is made of one; '' if that cloud is missing.

    scans, clouds: frames by topic, without the clouds that are flat. projections: of
    the scans, see `is_projection`.
    """
    rings = {}
    for scan, frame in scans.items():
        if frame.rpartition('/')[2] in _SHARED_FRAMES:
            # Merged scans of 2D lidars look alike, so a depth camera's cloud is no evidence.
            lidars = [cloud for cloud in sorted(clouds) if 'optical' not in clouds[cloud]]
            if scan in projections and lidars:
                rings[scan] = min(lidars, key=len)
            continue
        twins = [frame.removesuffix(end) + twin
                 for end, twin in _OUSTER_FRAMES.items() if frame.endswith(end)]
        own = [cloud for cloud in sorted(clouds) if clouds[cloud] in (frame, *twins)]
        if own or twins:
            rings[scan] = min(own, key=len, default='')
    return rings
