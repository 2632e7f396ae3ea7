# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that poses and odometry are in the expected TF frames."""

from math import hypot
from typing import Any, Callable, Optional, Tuple

from robot_swarm_orch.domain.transforms import yaw_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.messages.wire_checks import refuse

Mounting = Tuple[float, float, Tuple[float, float, float, float]]
"""Where a part is on the base: x and y [m], and a quaternion (x, y, z, w)."""

# Frames that differ by no more are the same in the plane [m; rad].
SAME_M, SAME_RAD = 0.02, 0.02
# By REP-120, the second of these lies on the floor below the first.
_STANDARD_BASES = ('base_link', 'base_footprint')


def plain(frame: str) -> str:
    """Return a frame's name without its prefix."""
    return frame.rsplit('/', 1)[-1]


def mounting_in_tf(transforms: Callable[[], Any], base: str, frame: str) -> Optional[Mounting]:
    """Return where TF has a frame on the base; None if it has not, or if there is no TF."""
    try:
        return transforms().mounting(base, frame) if frame else None
    except ConfigError:
        return None


class ExpectedFrame:
    """
    The frame that the messages of one topic must be in.

    Prefixes do not count: a driver may call `odom` what TF calls `r001/odom`. A message without a
    frame could be in any, and is rejected.
    """

    def __init__(self, message: object, name: str, parameter: str):
        """Name the parameter that says which frame it is."""
        self._message, self.name, self._parameter = message, name, parameter
        self._known: Optional[str] = None

    def check(self, told: str) -> None:
        """Refuse a message that is in another frame."""
        if told == self._known:
            return
        if plain(told) != plain(self.name):
            refuse(self._message, 'header', f'the frame is {told[:80]!r}, but {self.name!r} is '
                   f'required: correct the driver, or {self._parameter}')
        self._known = told


class OdometryChildFrame:
    """
    The frame whose pose and twist odometry reports; it must be the base's.

    Many drivers leave it empty. That passes with `is_assumed` set, because the twist is also
    checked against the pose (`edge/monitors/twist_check.py`).
    """

    def __init__(self, message: object, base: str, transforms: Callable[[], Any]):
        """Know the base's frame; `transforms()` returns the look-up of transforms."""
        self._message, self._base, self._transforms = message, base, transforms
        self._known: Optional[str] = None
        self.is_assumed = False

    def check(self, frame: str) -> None:
        """Refuse odometry of a frame that is not known to coincide with the base."""
        if frame == self._known:
            return
        names = {plain(frame), plain(self._base)}
        if frame and len(names) > 1 and names != set(_STANDARD_BASES):
            found = mounting_in_tf(self._transforms, self._base, frame)
            if found is None or not (hypot(*found[:2]) <= SAME_M
                                     and abs(yaw_of(found[2])) <= SAME_RAD):
                refuse(self._message, 'child_frame_id', f'it is {frame[:40]!r}, and TF does not '
                       f'show that this is where {self._base!r} is: publish the odometry of the '
                       "robot's center of rotation, and name that frame in base_frame")
        self._known, self.is_assumed = frame, not frame
