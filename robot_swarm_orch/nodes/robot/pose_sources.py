# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where a robot's map pose comes from: TF, a localiser's pose messages, or (simulation) odometry.

Odometry is smooth and fresh but drifts; localisation is right but late. So both real sources keep
a correction, the pose of the odometry frame in the map frame (REP-105), and the pose now is
correction times odometry. No correction, no pose: the robot stands and says so.

The error of the map pose never comes from odometry, whose covariance grows without end or is left
zero; see `edge/monitors/pose_error.py`.

Each source has `locate(odometry, now_s)`, times in ROS time, which returns an `Odometry` in the
map frame, or None when the pose is not known; and `needs`, what has to come for that, in words.
"""

from collections import deque
from dataclasses import replace
from typing import Optional

from robot_swarm_orch.edge.monitors.pose_error import ErrorBound
from robot_swarm_orch.edge.poses import compose, frame_between, pose_at
from robot_swarm_orch.nodes.robot.tf_listener import STALE_S, TfListener
from robot_swarm_orch.types import Odometry, Pose

# A localiser's pose is matched with odometry taken at most this far from it [s].
MATCH_S = 0.3


class OdometryIsMapPose:
    """Takes odometry as it is: a simulation whose odometry is in the map frame."""

    needs = 'odometry'
    assumes_error = is_static = False

    def locate(self, odometry: Odometry, now_s: float) -> Optional[Odometry]:
        """Return the odometry."""
        return odometry


class PoseMessages:
    """
    Corrects odometry by a localiser's PoseWithCovarianceStamped, as AMCL gives.

    A localiser is silent while the robot stands, so a correction does not age.
    """

    needs = 'a pose (PoseWithCovarianceStamped) that matches its odometry'
    is_static = False

    def __init__(self, drift: float, error_m: float = 0.0, spread_max_m: float = 0.0):
        """Start without a pose; the arguments are those of `ErrorBound`."""
        self._bound = ErrorBound(drift, error_m, spread_max_m)
        self._recent = deque(maxlen=64)
        self._correction = None

    @property
    def assumes_error(self) -> bool:
        """Return whether the error of the last pose is the stated one."""
        return self._correction is not None and self._bound.is_assumed

    def hear(self, pose: Pose, taken_s: float, error_m: float) -> bool:
        """Take a pose in; return False when no odometry was heard around its time."""
        match = min(self._recent, key=lambda known: abs(known.taken_s - taken_s), default=None)
        if match is None or abs(match.taken_s - taken_s) > MATCH_S:
            return False
        # A tick reads one odometry message, so that of this very moment may have been skipped.
        self._correction = frame_between(pose, pose_at(match, taken_s))
        self._bound.note_spread(error_m)
        self._bound.note_correction(self._correction)
        return True

    def locate(self, odometry: Odometry, now_s: float) -> Optional[Odometry]:
        """Return corrected odometry."""
        last = self._recent[-1] if self._recent else None
        if last is None or odometry.taken_s != last.taken_s:
            if last is not None and odometry.taken_s < last.taken_s:
                # The clock was set back: no later pose matches what was taken before.
                self._recent.clear()
            self._recent.append(odometry)
        self._bound.note_odometry(odometry)
        if self._correction is None:
            return None
        return replace(odometry, pose=compose(self._correction, odometry.pose),
                       pose_error_m=self._bound.now_m)


class TransformTree:
    """
    Corrects odometry by the transform from the map to the odometry frame.

    TF carries no error: that is a parameter, or what the localiser's poses say, where they come
    beside TF. A transform that is only sent again is no new estimate, so the error grows until
    another one comes; a static transform is right for ever.
    """

    def __init__(self, lookup, map_frame: str, odom_frame: str, drift: float = 0.0,
                 error_m: float = 0.0, spread_max_m: float = 0.0):
        """Know `lookup(target, source) -> (Pose, stamp_s)`, None when there is no transform."""
        self._lookup = lookup
        self._frames = (map_frame, odom_frame)
        self._bound = ErrorBound(drift, error_m, spread_max_m)
        self._correction = None
        self.needs = f'a fresh transform {map_frame} -> {odom_frame} on TF'
        self.is_static = False  # so odometry is never corrected

    @property
    def assumes_error(self) -> bool:
        """Return whether the error is the stated one."""
        return self._bound.is_assumed

    def hear(self, pose: Pose, taken_s: float, error_m: float) -> bool:
        """Take the error bound of a localiser's pose; where the robot is, TF says."""
        self._bound.note_spread(error_m)
        return True

    def locate(self, odometry: Odometry, now_s: float) -> Optional[Odometry]:
        """Return corrected odometry, None when the transform is missing, old or of the future."""
        self._bound.note_odometry(odometry)
        found = self._lookup(*self._frames)
        if found is None:
            return None
        correction, stamp_s = found
        self.is_static = not stamp_s
        if stamp_s and abs(now_s - stamp_s) > STALE_S:
            return None
        if correction != self._correction or not stamp_s:
            self._correction = correction
            self._bound.note_correction(correction)
        return replace(odometry, pose=compose(correction, odometry.pose),
                       pose_error_m=self._bound.now_m)


def transform_lookup(node):
    """Return a `lookup` for TransformTree that listens to TF on a node; see `TfListener`."""
    return TfListener(node)
