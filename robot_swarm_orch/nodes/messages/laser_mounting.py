# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds a lidar's mounting pose, and rejects its scans while that is unknown.

The pose is known if the scan is in the base's frame, if TF connects its frame to the base, or if
the `laser_*` parameters state it. It is looked up for every scan, so a change takes effect.
"""

from math import acos, cos, degrees
from typing import Any, Callable, NamedTuple, Optional

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.domain.transforms import compose, IDENTITY, planar, Transform, yaw_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.messages.frames import (
    Mounting, mounting_in_tf, plain, SAME_M, SAME_RAD)
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from sensor_msgs.msg import LaserScan, PointCloud2

# Tilted by 5 degrees, a beam is already 0.2 m higher or lower at a typical stopping distance.
TILT_RAD = 0.09
# TF has delivered the static transforms within this time [s].
TF_COMES_S = 3.0
_SCAN, _CLOUD = LaserScan(), PointCloud2()


class LaserPose(NamedTuple):
    """A lidar's pose on the base; the fields are the parameters of the edge node."""

    laser_x_m: float = 0.0
    laser_y_m: float = 0.0
    laser_yaw_rad: float = 0.0
    laser_upside_down: bool = False

    def differences(self, other: 'LaserPose') -> list:
        """Return the names of the fields in which another pose differs noticeably."""
        return [name for name, differs in zip(self._fields, (
            abs(self.laser_x_m - other.laser_x_m) > SAME_M,
            abs(self.laser_y_m - other.laser_y_m) > SAME_M,
            abs(wrap_rad(self.laser_yaw_rad - other.laser_yaw_rad)) > SAME_RAD,
            self.laser_upside_down != other.laser_upside_down)) if differs]


def stated_pose(options: Any) -> Optional[LaserPose]:
    """Return the pose in `EdgeParams`; None if they leave it to TF."""
    pose = LaserPose(*(getattr(options, name) for name in LaserPose._fields))
    return pose if any(pose) or options.laser_z_m or not options.laser_from_tf else None


class LaserMounting:
    """The mounting pose of one robot's lidar."""

    def __init__(self, options: Any, base_frame: str, transforms: Callable[[], Any],
                 robot: str = ''):
        """Take `EdgeParams`; `transforms()` returns the look-up of transforms when needed."""
        self._base, self._transforms = base_frame, transforms
        self._base_names = {base_frame.lstrip('/'), plain(base_frame),
                            f'{robot}/{plain(base_frame)}'}
        self._stated, self._confirmed = stated_pose(options), options.confirmed_defaults
        self._z_m = options.laser_z_m
        self._last: Optional[LaserPose] = None
        self._missing_since_s: Optional[float] = None
        self.warning = ''  # how TF contradicts the parameters, which win

    def find(self, frame: str, now_s: float) -> Optional[LaserPose]:
        """Return the pose of a scan's frame, or None while TF may still come; else WireError."""
        if frame.lstrip('/') in self._base_names:
            return self._stated or LaserPose()
        found = mounting_in_tf(self._transforms, self._base, frame)
        if self._stated is not None:
            if found is not None:
                self._compare(self._stated, found)
            return self._stated
        if found is None:
            self._wait_for_tf(_SCAN, frame, now_s)
            return None
        upright = _upright(found)
        if not abs(upright) >= cos(TILT_RAD):
            refuse(_SCAN, 'header', f'the frame {frame[:40]!r} is tilted by '
                   f'{degrees(acos(abs(upright))):.0f} degrees in TF: the lidar must be '
                   f'horizontal within {degrees(TILT_RAD):.0f} degrees')
        last, self._last = self._last, _pose_of(found)
        if last is not None and last.differences(self._last):
            refuse(_SCAN, 'header', f'the frame {frame[:40]!r} has moved on the base since the '
                   'last scan: fix the lidar in place, and publish only one transform for it')
        return self._last

    def find_in_space(self, frame: str, now_s: float) -> Optional[Transform]:
        """Return the same for a point cloud, whose frame TF may have at any angle."""
        try:
            found: Any = (IDENTITY if frame.lstrip('/') in self._base_names
                          else self._transforms().pose_in(self._base, frame))
        except ConfigError:
            found = None
        if found is None and not self._z_m:  # without its height, low obstacles look like floor
            self._wait_for_tf(_CLOUD, frame, now_s)
            return None
        if self._stated is None:
            return found
        if found is not None and found is not IDENTITY:
            self._compare(self._stated, (found[0], found[1], found[3:]), _CLOUD)
        x_m, y_m, yaw_rad, is_upside_down = self._stated
        z_m = self._z_m or found[2]
        return compose(planar(x_m, y_m, yaw_rad), (
            0.0, 0.0, z_m, float(is_upside_down), 0.0, 0.0, float(not is_upside_down)))

    def _wait_for_tf(self, message: object, frame: str, now_s: float) -> None:
        """Reject a message whose frame is unknown, once TF has had time to deliver it."""
        if self._missing_since_s is None:
            self._missing_since_s = now_s
        if now_s - self._missing_since_s < TF_COMES_S:
            return
        cause = (f'TF does not connect the frame {frame[:30]!r} to {self._base}. Publish that '
                 'transform' if frame else 'frame_id is empty. Set it in the driver')
        height = ', laser_z_m' if message is _CLOUD else ''
        refuse(message, 'header', f'{cause}, or state the lidar mount with laser_from_tf: false, '
               f'laser_x_m, laser_y_m{height} and laser_yaw_rad')

    def _compare(self, stated: LaserPose, found: Mounting, message: object = _SCAN) -> None:
        """Reject a scan if TF contradicts a parameter left at its default; else only warn."""
        in_tf, self.warning = _pose_of(found), ''
        if not abs(_upright(found)) >= cos(TILT_RAD):
            self.warning = ('TF has the lidar tilted, but the laser_* parameters treat it as '
                            'horizontal: correct its mount or its transform')
        for name in stated.differences(in_tf):
            if name in self._confirmed:
                continue
            contradiction = (f', but is {round(getattr(in_tf, name), 2):g} in TF. Remove all '
                             f'laser_* parameters to use TF; if TF is wrong, add {name} to '
                             'confirmed_defaults')
            if not getattr(stated, name):
                refuse(message, 'header', f'{name} is at its default{contradiction}')
            self.warning = f'{name} is {getattr(stated, name):g}{contradiction}'


def _upright(mounting: Mounting) -> float:
    """Return the cosine of the angle between a frame's z axis and the base's."""
    x, y, _, _ = mounting[2]
    return 1.0 - 2.0 * (x * x + y * y)


def _pose_of(mounting: Mounting) -> LaserPose:
    return LaserPose(mounting[0], mounting[1], yaw_of(mounting[2]), _upright(mounting) < 0.0)
