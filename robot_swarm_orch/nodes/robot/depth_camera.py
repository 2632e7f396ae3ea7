# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot's depth camera: depth images in, obstacles on the map out."""

from dataclasses import replace
from math import inf
from time import perf_counter
from typing import Any, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.nodes.messages.camera_wire import read_depth_bytes
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.robot.camera_calibration import Calibration
from robot_swarm_orch.perception.onboard.depth import DepthObstacles, seen_from
from robot_swarm_orch.perception.onboard.frozen_images import FrozenImages
from robot_swarm_orch.perception.onboard.perception import pose_at
from robot_swarm_orch.site.vehicles.footprints import Polygon
from robot_swarm_orch.types import Odometry, Sight

# Depth gives the distances in a color image that was taken within this time of it [s].
_TOGETHER_S = 0.25


class DepthCamera:
    """Evaluates the newest image in the control tick, as a laser scan is."""

    def __init__(self, images_in: Inbox, calibration: Calibration, obstacles: DepthObstacles,
                 config: RobotConfig, host: Any):
        """Start blind; `host` gives wire and metrics."""
        self.calibration = calibration
        self._images_in, self._obstacles, self._wire = images_in, obstacles, host.wire
        self._took = host.metrics.histogram('depth_s')
        self._stale_s, self._frost = config.camera_stale_s, FrozenImages(config)
        self._taken_s, self._trouble = -inf, ''
        self._known: Tuple[Tuple[float, float], ...] = ()

    def look(self, seen: Optional[Odometry], polygon: Polygon = ()) -> None:
        """Take the newest image, if there is one; polygon: the robot's body, () if round."""
        data = self._images_in.newest_bytes()
        if data is None or seen is None:
            return
        began = perf_counter()
        found = self._wire.hear(read_depth_bytes, data)
        if found is None:
            self._trouble = f'depth image rejected: {self._wire.refused}'[:200]
            return
        image, frame = found
        geometry = self.calibration.geometry(frame, *image.values.shape[::-1])._replace(
            polygon=polygon)
        if self.calibration.lens is None:
            self._trouble = 'no calibration on camera/depth/camera_info'
        elif self._frost.look(hash(image.values[::7, ::7].tobytes()), seen):
            self._trouble = 'always the same depth image'
        else:
            self._trouble = self._obstacles.look(image, geometry, pose_at(seen, image.taken_s))
        if not self._trouble:
            self._taken_s = image.taken_s
            self._known = tuple(map(tuple, self._obstacles.known.tolist()))
        self._took.observe(perf_counter() - began)

    def seen_at(self, seen: Optional[Odometry], taken_s: float) -> Optional[np.ndarray]:
        """Return the obstacles in the robot's frame at the time of a color image, if known."""
        if seen is None or not abs(taken_s - self._taken_s) <= _TOGETHER_S:
            return None
        return seen_from(self._obstacles.fresh, pose_at(seen, taken_s))

    def added_to(self, sight: Optional[Sight], control_s: float) -> Sight:
        """Return a sight with the obstacles, which is blind without a recent depth image."""
        sight = sight or Sight(-inf, False, 0.0, 0.0, trouble='no image yet')
        is_fresh = abs(control_s - self._taken_s) <= self._stale_s
        trouble = '' if is_fresh else self._trouble or 'no depth image within camera_stale_s'
        return replace(sight, obstacles=self._known, obstacles_from_m=self._obstacles.from_m,
                       trouble=sight.trouble or trouble,
                       remembered=len(self._known) - len(self._obstacles.fresh))
