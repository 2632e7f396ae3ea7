# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Selects the tracked manual vehicles that matter to one robot's route."""

from typing import Dict

from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.routing.lane_delays import directed, Lane
from robot_swarm_orch.types import FleetView, Pose

_LIFE_FACTOR = 3.0  # a vehicle has probably gone after this many times its expected delay


def vehicle_delays(view: FleetView, roadmap: Roadmap, pose: Pose,
                   speed_mps: float) -> Dict[Lane, float]:
    """Return the delays of the lanes that the robot could reach while a vehicle is there [s]."""
    delays = directed(dict(zip(view.vehicle_lanes, view.vehicle_delays)), roadmap.site)
    return {lane: delay_s for lane, delay_s in delays.items()
            if roadmap.off_node_m(lane[0], pose.x_m, pose.y_m)
            <= _LIFE_FACTOR * delay_s * speed_mps}
