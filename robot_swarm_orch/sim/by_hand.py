# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a person moves a simulated robot: by carrying it, or with a joystick."""

from math import atan2, hypot, pi, remainder
from typing import Optional, Sequence, Tuple

from robot_swarm_orch.sim.world import World
from robot_swarm_orch.types import Motion, Pose

AT_NODE_M = 0.04
ALIGNED_RAD = 0.05
_WALKING_MPS, _TURNING_RADPS, _GAIN = 0.8, 1.5, 1.5
_WORKSHOP_M = 20.0  # robots that are taken away stand in a row, this far outside the site


def offset(world: World, robot: str, point: Sequence[float]) -> Tuple[float, float]:
    """Return the distance [m] and the relative bearing [rad] from a robot to a point."""
    index = world.index_of[robot]
    x_m, y_m = point[0] - world.x[index], point[1] - world.y[index]
    return hypot(x_m, y_m), remainder(atan2(y_m, x_m) - world.yaw[index], 2.0 * pi)


def joystick(world: World, robot: str, point: Sequence[float]) -> Optional[Motion]:
    """Return the motion that turns a robot to a point and drives there; None once it is there."""
    distance_m, bearing_rad = offset(world, robot, point)
    return None if distance_m < AT_NODE_M else Motion(
        min(_WALKING_MPS, _GAIN * distance_m) if abs(bearing_rad) < 2.0 * ALIGNED_RAD else 0.0,
        max(-_TURNING_RADPS, min(_TURNING_RADPS, 2.0 * _GAIN * bearing_rad)))


def take_away(world: World, robot: str) -> None:
    """Carry a robot off the site."""
    index, site = world.index_of[robot], world.site
    x_m, y_m = (site.xy[list(site.points)].min(axis=0) - _WORKSHOP_M).tolist()
    world.put(index, Pose(x_m - 2.0 * site.clearance_m * index, y_m, 0.0))


def set_down(world: World, robot: str, node: int) -> None:
    """Set a robot down on a node, as its type must stand there or else facing the lane out."""
    site = world.site
    x_m, y_m = site.xy[node].tolist()
    out_x, out_y = site.xy[site.successors[node][0]] - site.xy[node]
    yaw_rad = site.driving_of(robot).fixed_yaws.get(node, atan2(out_y, out_x))
    world.set_down(world.index_of[robot], Pose(x_m, y_m, yaw_rad))
