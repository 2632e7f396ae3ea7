# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The frames and joint positions of one simulated robot, from its description; no ROS.

It does what robot_state_publisher, an odometry source and a localizer do on a real robot: the
tree is map -> odom -> the URDF's links (REP-105).
"""

from math import cos, hypot, pi, sin
from typing import Dict, List, NamedTuple, Sequence, Tuple

from robot_swarm_orch.domain.transforms import compose, IDENTITY, inverse, planar, Transform
from robot_swarm_orch.perception.onboard.ground_projection import Mount
from robot_swarm_orch.site.description import Description, Joint
from robot_swarm_orch.types import Motion, Pose

Edge = Tuple[str, str, Transform]  # parent, child, and the child's pose in the parent

OPTICAL_FRAME = 'camera_optical_frame'  # z ahead, x right, y down (REP-103)
CAMERA_FRAME = 'camera'  # the same frame, as images and detections name it
CARRY_HEIGHT_M, LIFT_MPS = 0.08, 0.2  # of the link `lift`
_GAP_S = 0.5  # joints do not make up for a longer time in which nobody subscribed


class _Wheel(NamedTuple):
    left_m: float  # of the base's center line
    rad_per_m: float  # negative if its axis points to the right


class FrameTree:
    """`static` has the fixed edges; `move` sets `positions`, and `edges` returns the others."""

    def __init__(self, description: Description, map_frame: str, odom_frame: str, base_frame: str,
                 mount: Mount = Mount()):
        """Add the frames that the robot's messages name, if the description lacks them."""
        self.urdf = description.urdf
        self._names = map_frame, odom_frame, description.root
        origins = {joint: _origin(joint.xyz, joint.rpy) for joint in description.joints}
        links = {description.root: IDENTITY}
        for joint, origin in origins.items():
            links[joint.child] = compose(links[joint.parent], origin)
        self._root_in_base = inverse(links[description.base])
        self._moving = [item for item in origins.items() if item[0].kind != 'fixed']
        self.static: List[Edge] = [(joint.parent, joint.child, origin)
                                   for joint, origin in origins.items() if joint.kind == 'fixed']
        self.static += [edge for edge in (
            (description.base, base_frame, IDENTITY),
            (description.base, OPTICAL_FRAME, _origin(
                (mount.forward_m, 0.0, mount.height_m),
                (-0.5 * pi - mount.pitch_rad, 0.0, -0.5 * pi))),
            (OPTICAL_FRAME, CAMERA_FRAME, IDENTITY)) if edge[1] not in links]
        self._wheels = {
            joint.name: _wheel(description, joint, compose(self._root_in_base, links[joint.child]))
            for joint, _ in self._moving if joint.kind == 'continuous'}
        self._lifts = {joint.name: min(CARRY_HEIGHT_M, joint.upper) for joint, _ in self._moving
                       if (joint.kind, joint.child) == ('prismatic', 'lift')}
        self.positions: Dict[str, float] = {joint.name: 0.0 for joint, _ in self._moving}
        self._time_s = 0.0

    def move(self, time_s: float, motion: Motion, is_carrying: bool) -> None:
        """Roll the wheels with the base, and raise the lift under a load."""
        passed_s, self._time_s = min(max(time_s - self._time_s, 0.0), _GAP_S), time_s
        for name, (left_m, rad_per_m) in self._wheels.items():
            rim_mps = motion.speed_mps - motion.yaw_rate_radps * left_m
            self.positions[name] += passed_s * rim_mps * rad_per_m
        for name, height_m in self._lifts.items():
            now_m, step_m = self.positions[name], LIFT_MPS * passed_s
            self.positions[name] = min(max(height_m * is_carrying, now_m - step_m), now_m + step_m)

    def edges(self, pose: Pose, odom: Pose) -> List[Edge]:
        """Return the moving edges of a robot at `pose` whose wheel odometry reads `odom`."""
        map_frame, odom_frame, root = self._names
        yaw = pose.yaw_rad - odom.yaw_rad
        c, s = cos(yaw), sin(yaw)
        base = planar(odom.x_m, odom.y_m, odom.yaw_rad)
        return [
            (map_frame, odom_frame, planar(pose.x_m - c * odom.x_m + s * odom.y_m,
                                           pose.y_m - s * odom.x_m - c * odom.y_m, yaw)),
            (odom_frame, root,
             base if self._root_in_base == IDENTITY else compose(base, self._root_in_base)),
            *((joint.parent, joint.child,
               compose(origin, _displacement(joint, self.positions[joint.name])))
              for joint, origin in self._moving)]


def _rotation(axis: Sequence[float], angle_rad: float) -> Transform:
    part = sin(0.5 * angle_rad) / (hypot(*axis) or 1.0)
    return 0.0, 0.0, 0.0, part * axis[0], part * axis[1], part * axis[2], cos(0.5 * angle_rad)


def _origin(xyz: Sequence[float], rpy: Sequence[float]) -> Transform:
    """Return a pose as URDF gives it."""
    tilt = compose(_rotation((0.0, 1.0, 0.0), rpy[1]), _rotation((1.0, 0.0, 0.0), rpy[0]))
    return (*xyz, *compose(_rotation((0.0, 0.0, 1.0), rpy[2]), tilt)[3:])


def _displacement(joint: Joint, position: float) -> Transform:
    if joint.kind != 'prismatic':
        return _rotation(joint.axis, position)
    x, y, z = joint.axis
    return position * x, position * y, position * z, 0.0, 0.0, 0.0, 1.0


def _wheel(description: Description, joint: Joint, in_base: Transform) -> _Wheel:
    """Return how a joint turns as the base drives; one with a vertical axis does not."""
    radius_m = max((part.size[0] for part in (*description.collisions, *description.visuals)
                    if part.link == joint.child and part.shape in ('cylinder', 'sphere')),
                   default=in_base[2])  # of a mesh: the height of its axle
    leftwards = compose(in_base, (*joint.axis, 0.0, 0.0, 0.0, 1.0))[1] - in_base[1]
    return _Wheel(in_base[1], leftwards / radius_m if radius_m > 0.0 else 0.0)
