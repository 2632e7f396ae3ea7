# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives a stop its position and the name of its place."""

from dataclasses import replace
from math import isfinite, remainder, tau
from typing import Optional

from robot_swarm_orch.domain.standstills.records import Standstill
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import Pose


def located(stop: Standstill, site: Site, pose: Pose, error_m: Optional[float]) -> Standstill:
    """Return a stop at a pose, named after the nearest node; unchanged for an invalid pose."""
    if not (abs(pose.x_m) < FAR_M and abs(pose.y_m) < FAR_M and isfinite(pose.yaw_rad)):
        return stop
    nearest = site.node_near(pose.x_m, pose.y_m)
    return replace(
        stop, x_m=round(float(pose.x_m), 2), y_m=round(float(pose.y_m), 2),
        yaw_rad=round(remainder(pose.yaw_rad, tau), 2), place=node_name(site, nearest),
        position_error_m=round(error_m, 2) if error_m is not None and error_m < FAR_M else None)
