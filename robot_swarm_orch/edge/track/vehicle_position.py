# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Follows a self-guided vehicle along its track from sparse messages.

Such a vehicle may report its position once a second, and no velocity at all. It steers and brakes
by itself, along the lanes that were released to it.
"""

from dataclasses import replace
from math import cos, hypot, sin

from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.types import Nodes, Odometry, Pose


def catch_up(track: Track, released: Nodes, seen: Pose, tolerance_m: float) -> None:
    """
    Move a track on to the released lane on which the vehicle is seen.

    By itself, a track passes a node when the robot is seen beyond it, or at rest on it. A vehicle
    may turn or reverse just before a node, with no message that shows it at rest. A position on
    none of the released lanes changes nothing, and so still counts as outside the reserved nodes.
    """
    roadmap, nodes = track.roadmap, track.nodes
    indices = _possibly_passed(nodes, released)
    for index in indices:
        if index < indices[-1] and _is_on_lane(track, nodes[index:index + 2], seen, tolerance_m):
            if index > 0:
                track.nodes = nodes[index:]
            return
        if roadmap.off_node_m(nodes[index], seen.x_m, seen.y_m) <= tolerance_m:
            if index > 1:  # it may be short of the node, so the lane that leads there stays
                track.nodes = nodes[index - 1:]
            return


def _possibly_passed(nodes: Nodes, released: Nodes) -> range:
    """
    Return the indices of the track's nodes that the vehicle may have passed last.

    `released` begins with the node that it reports as passed, which can be ahead of the track or
    behind it. The range ends before a node comes again: no position tells the two visits apart.
    """
    while released:
        for first in range(len(nodes) - len(released) + 1):
            if nodes[first:first + len(released)] == released:
                return range(first, first + _count_until_repeat(released))
        if nodes[0] not in released[1:]:
            break
        released = released[released.index(nodes[0], 1):]
    return range(0)


def _count_until_repeat(nodes: Nodes) -> int:
    return next((index for index, node in enumerate(nodes) if node in nodes[:index]), len(nodes))


def _is_on_lane(track: Track, ends: Nodes, seen: Pose, tolerance_m: float) -> bool:
    if ends in track.roadmap.site.rides:
        return False
    lane = track.roadmap.edge(*ends)
    return (abs(lane.left_m(seen.x_m, seen.y_m)) <= tolerance_m
            and 0.0 <= lane.along_m(seen.x_m, seen.y_m) <= lane.length_m)


def estimate_on_base(base: Base, seen: Pose, estimate: Odometry) -> Odometry:
    """
    Return an extrapolated position that has moved along the lane, and not past the next stop.

    Dead reckoning moves a robot along its heading at its last speed. That is the wrong way for a
    vehicle that reverses, and it overshoots the corner at which the vehicle is braking.
    """
    moved_m = hypot(estimate.pose.x_m - seen.x_m, estimate.pose.y_m - seen.y_m)
    if not (moved_m and base.edges):
        return estimate
    moved_m = min(moved_m, max(0.0, base.to_stop_m(seen.x_m, seen.y_m)))
    direction_rad = base.edges[0].yaw_rad
    return replace(estimate, pose=Pose(seen.x_m + moved_m * cos(direction_rad),
                                       seen.y_m + moved_m * sin(direction_rad),
                                       estimate.pose.yaw_rad))
