# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds a camera's lens in its CameraInfo, and its pose on the robot in TF."""

from typing import Callable, Dict, List, Optional

from robot_swarm_orch.domain.transforms import Transform
from robot_swarm_orch.nodes.messages.camera_wire import read_lens_bytes
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.perception.onboard.ground_projection import (
    CameraPose, Geometry, Lens, Mount, pose_of_frame)

Locate = Callable[[str], Optional[Transform]]
"""Returns a frame in that of the floor below the robot's center, None if TF does not know it."""

# People are recognized by their upper body. The view should reach that height at that distance.
_CHEST_M, _AT_M = 1.4, 3.0
_HEIGHT_MIN_M = 0.02


class Calibration:
    """What is known of one camera; whatever is not published comes from the parameters."""

    def __init__(self, info_in: Inbox, images: str, wire: Wire, mount: Mount,
                 locate: Optional[Locate]):
        """Take the name of the image topic; `locate` is None if the parameters state the pose."""
        self._info_in, self._wire, self._mount, self._locate = info_in, wire, mount, locate
        self._is_rectified = 'image_rect' in images
        self.lens: Optional[Lens] = None
        self._poses: Dict[str, CameraPose] = {}  # the last one that TF gave
        self._geometry: Optional[Geometry] = None
        self._fault = ''

    @property
    def has_pose(self) -> bool:
        """Return whether TF has told where the camera is."""
        return bool(self._poses)

    def geometry(self, frame: str, columns: int, rows: int) -> Geometry:
        """Return the geometry of an image that has just come."""
        data = self._info_in.newest_bytes()
        if data is not None:
            self.lens = self._wire.hear(read_lens_bytes, data, self._is_rectified) or self.lens
        found = self._locate(frame) if self._locate and frame else None
        if found is not None:
            pose = pose_of_frame(found)
            self._fault = '' if pose.position[2] >= _HEIGHT_MIN_M and pose.axes[0][2] > 0.0 else (
                f'camera frame {frame[:80]} is below the floor or facing backwards in TF, so it '
                'is not used: correct the URDF')
            self._poses = {} if self._fault else {frame: pose}
        self._geometry = Geometry(self.lens or self._mount.lens(columns, rows),
                                  self._poses.get(frame) or self._mount.pose())
        return self._geometry

    def warnings(self, sees_people: bool) -> List[str]:
        """Return what is wrong with the camera's pose."""
        found = [self._fault]
        if self._geometry is not None and sees_people:
            (ahead, _, up), = self._geometry.rays(((0.5, 0.0),))
            top_m = self._geometry.pose.position[2] + _AT_M * up / max(ahead, 1e-6)
            if top_m < _CHEST_M:
                found.append(f'camera sees only the lowest {max(top_m, 0.0):.1f} m of a '
                             f'person {_AT_M:g} m away, and will miss many: tilt it up, or '
                             'correct its pose')
        return [text for text in found if text]
