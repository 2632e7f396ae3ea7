# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Notices that a lift has taken a vehicle to a level on which it does not know it is.

One order ends in the cabin, and the next begins in it on the other level. Between them the vehicle
is told its new map and position. Nothing is remembered of a ride, so a restart does not lose it.
"""

from dataclasses import replace
from math import hypot
from typing import FrozenSet, NamedTuple, Optional

from robot_swarm_orch.site import Site
from robot_swarm_orch.site.doorways import in_cabin_m
from robot_swarm_orch.types import Nodes, Pose


class Arrival(NamedTuple):
    """The cabin's node on the level where it is open, and the vehicle's pose there."""

    node: int
    pose: Pose


def arrival_of(site: Site, pose: Pose, open_nodes: FrozenSet[int]) -> Optional[Arrival]:
    """Return where a vehicle is whose pose is in a cabin that is open on another level."""
    for there in open_nodes & site.guards.keys():
        for here in site.guards[there].cabin - {there}:
            off_x_m, off_y_m = (site.xy[here] - (pose.x_m, pose.y_m)).tolist()
            if hypot(off_x_m, off_y_m) <= in_cabin_m(site.pose_error_m):
                x_m, y_m = site.xy[there].tolist()
                return Arrival(there, replace(pose, x_m=x_m - off_x_m, y_m=y_m - off_y_m))
    return None


def until_ride(site: Site, route: Nodes) -> Nodes:
    """Return a route up to the cabin in which its first lift ride begins."""
    return next((route[:index + 1] for index, lane in enumerate(zip(route, route[1:]))
                 if lane in site.rides), route)
