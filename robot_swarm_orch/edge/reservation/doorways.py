# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stops a robot in front of a door that closes after the doorway was granted.

What is given is never taken back, but a door may shut by itself: fire doors do when there is a
fire. So a robot enters a doorway only while the newest lease names it as open, and lease or door
that fail stop it alike. Whoever is in a doorway, or can't stop before it any more, goes on: there
it would stand in the way of the door. That far its own light curtain has to hold the door.

The cabin of a lift is a doorway in which one may stand: who stands in it stays there until the
lease names the node at which it is. A cabin that is only locked because the route passes close to
it is not entered, so it does not have to be open.
"""

from typing import FrozenSet

from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site.doorways import in_cabin_m
from robot_swarm_orch.types import Pose


def shut_ahead(track: Track, held: FrozenSet[int], open_nodes: FrozenSet[int], pose: Pose,
               speed_mps: float) -> FrozenSet[int]:
    """Return the nodes held that a robot must not enter now, since their doors are not open."""
    guards, here = track.roadmap.site.guards, track.nodes[0]
    shut = (held & guards.keys()) - open_nodes
    if not shut:
        return shut
    config = track.config
    stop_m = stop_distance_m(speed_mps, config.react_s, config.brake_mps2)

    def off_m(node: int) -> float:
        return track.roadmap.off_node_m(node, pose.x_m, pose.y_m)
    passed = {guards[node].name for node in shut if node == here or node in track.nodes[1:2]
              and off_m(node) < config.footprint_radius_m + stop_m}
    passed |= {guards[node].name for node in shut if guards[node].is_lift
               and _enters(track, guards[node].nodes) in open_nodes}
    passed |= {guards[node].name for node in shut if guards[node].is_lift
               and guards[node].nodes.isdisjoint(track.nodes)}
    result = frozenset(node for node in shut if guards[node].name not in passed)
    cabin_m = in_cabin_m(track.roadmap.site.pose_error_m)
    if here in shut and guards[here].is_lift and off_m(here) + stop_m <= cabin_m:
        result |= frozenset(track.nodes[1:2]) - guards[here].nodes
    return result


def _enters(track: Track, cabin: FrozenSet[int]) -> int:
    """Return the node at which a robot enters a cabin on its way, -1 if it does not."""
    return next((node for node in track.nodes if node in cabin), -1)
