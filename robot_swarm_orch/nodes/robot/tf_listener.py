# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Listens to TF, both in the node's namespace and globally.

A robot's drivers publish on `/tf`, or on `/<robot>/tf` as in Nav2's multi-robot bringup. Frames
that the namespaced topics know are looked up there only: on `/tf`, the same names may be those of
another robot. Only the latest transforms are needed, so there is no history as in tf2_ros.
"""

from functools import partial
from typing import Any, List, Optional, Tuple

from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, QoSProfile
from robot_swarm_orch.domain.transforms import LatestTransforms, Transform, yaw_of
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.frames import Mounting
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.missing_packages import importing

STALE_S = 2.0
"""A transform that is older is not used [s]; static ones never age."""

_DEPTH = 100  # as in tf2_ros
_EARLIEST_S = 1e-9  # stands for a stamp of zero, which would mean static


class RobotTransforms:
    """The latest transforms in a robot's namespace, `own`, and on the global topics, `shared`."""

    def __init__(self) -> None:
        """Start without frames."""
        self.own, self.shared = LatestTransforms(), LatestTransforms()

    def mounting(self, base: str, frame: str) -> Optional[Mounting]:
        """Return where a part is on the base; None if a transform is not found."""
        found = self._find(base, frame)
        if found is None:
            return None
        x_m, y_m, _, x, y, z, w = found[0]
        return x_m, y_m, (x, y, z, w)

    def pose_in(self, base: str, frame: str) -> Optional[Transform]:
        """Return the same in space."""
        found = self._find(base, frame)
        return None if found is None else found[0]

    def _find(self, target: str, source: str) -> Optional[Tuple[Transform, List[float]]]:
        target, source = target.lstrip('/'), source.lstrip('/')
        is_own = self.own.knows(source) or self.own.has_static and self.own.knows(target)
        return (self.own if is_own else self.shared).find(target, source)


class TfListener(RobotTransforms):
    """The transforms that the robots of one process share; old ones are not found."""

    def __init__(self, node: Node):
        """Subscribe on a node; raises ConfigError if tf2_msgs is not installed."""
        with importing('reading TF needs tf2_msgs: apt install ros-$ROS_DISTRO-tf2-msgs, or use '
                       'pose_source pose'):
            message = topics.TF.message
        self._clock = node.get_clock()
        super().__init__()
        static = QoSProfile(depth=_DEPTH, durability=DurabilityPolicy.TRANSIENT_LOCAL)
        for own, shared, qos in ((topics.ROBOT_TF, topics.TF, QoSProfile(depth=_DEPTH)),
                                 (topics.ROBOT_TF_STATIC, topics.TF_STATIC, static)):
            trees = {own.template: [self.own], shared.template: [self.shared]}
            if node.resolve_topic_name(own.template) == node.resolve_topic_name(shared.template):
                trees = {shared.template: [self.own, self.shared]}
            for name, receivers in trees.items():
                node.create_subscription(
                    message, name, partial(store_transforms, receivers, qos is static), qos)

    def __call__(self, target: str, source: str) -> Optional[Tuple[Pose, float]]:
        """Return `source` in `target` and the stamp, 0 if static; None if missing or old."""
        found = self._find(target, source)
        if found is None:
            return None
        transform, stamps = found
        return (Pose(transform[0], transform[1], yaw_of(transform[3:])),
                max(min(stamps), _EARLIEST_S) if stamps else 0.0)

    def above_floor(self, base: str, frame: str) -> Optional[Transform]:
        """Return a part in `base_footprint`, or else in the base; None as in `mounting`."""
        prefix, slash, _ = base.rpartition('/')
        found = self._find(f'{prefix}{slash}base_footprint', frame) or self._find(base, frame)
        return found and found[0]

    def _find(self, target: str, source: str) -> Optional[Tuple[Transform, List[float]]]:
        found = super()._find(target, source)
        if found is None or not found[1]:
            return found
        now_s = self._clock.now().nanoseconds * 1e-9
        return found if all(abs(now_s - stamp_s) <= STALE_S for stamp_s in found[1]) else None


def store_transforms(trees: List[LatestTransforms], is_static: bool, msg: Any) -> None:
    """Add the transforms of a TFMessage to some trees."""
    for one in msg.transforms:
        at, turn = one.transform.translation, one.transform.rotation
        for tree in trees:
            tree.add(one.header.frame_id, one.child_frame_id,
                     (at.x, at.y, at.z, turn.x, turn.y, turn.z, turn.w),
                     None if is_static else seconds_of(one.header.stamp))
