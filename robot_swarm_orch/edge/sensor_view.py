# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds a robot's sensor view from the inputs of its latest control tick."""

from math import dist, isfinite, nan
from typing import Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.domain.sensor_views import (
    LaserState, NODES_MAX, POINTS_MAX, PoseState, SensorView)
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.safety import is_fresh
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Odometry, Pose, Scan

_RANGE_MAX_M = 250.0  # centimeters must fit into 16 bits
_EXTRAPOLATED_MAX_S = 0.5


def sensor_view(agent: RobotAgent, inputs: Inputs, now_s: float,
                laser_fault: Optional[LaserState] = None) -> SensorView:
    """
    Return the view as of `now_s` on the steady clock; it ages if the robot no longer ticks.

    laser_fault: what the host knows of the lidar, and the inputs do not show.
    """
    seen, scan, site, config = inputs.odometry, inputs.scan, agent.site, agent.config
    control_s = inputs.control_s + now_s - inputs.now_s
    pose = Pose(0.0, 0.0, 0.0) if seen is None else seen.pose
    pose_age_s = nan if seen is None else control_s - seen.taken_s
    scan_age_s = nan if scan is None else control_s - scan.taken_s
    held = sorted(filter(site.is_point, agent.book.held),
                  key=lambda node: dist(site.xy[node], (pose.x_m, pose.y_m)))
    return SensorView(
        robot=agent.robot, site_hash=site.hash, pose_state=_pose_state(seen, pose_age_s, config),
        x_m=pose.x_m, y_m=pose.y_m, yaw_rad=wrap_rad(pose.yaw_rad),
        pose_error_m=0.0 if seen is None else min(FAR_M, seen.pose_error_m),
        pose_age_s=_sent_age_s(pose_age_s), footprint_radius_m=config.footprint_radius_m,
        carrying=inputs.load is not None and inputs.load.carrying, held=tuple(held[:NODES_MAX]),
        lane=() if agent.track is None else tuple(agent.track.nodes[:2]),
        laser_state=laser_fault or _laser_state(scan, scan_age_s, config),
        scan_age_s=_sent_age_s(scan_age_s),
        points_cm=() if scan is None else points_cm(scan, seen))


def points_cm(scan: Scan, seen: Optional[Odometry]) -> Tuple[Tuple[int, int], ...]:
    """
    Return at most POINTS_MAX returns of a scan, in the base frame at the time of the odometry.

    Of neighboring returns the nearest is kept, so a thin obstacle does not disappear.
    """
    ranges = np.asarray(scan.ranges_m)
    beams = np.flatnonzero(ranges <= _RANGE_MAX_M)
    if len(beams) > POINTS_MAX:
        starts = np.arange(POINTS_MAX) * len(beams) // POINTS_MAX
        groups = beams[starts[:, None] + np.arange(-(-len(beams) // POINTS_MAX))]
        beams = groups[np.arange(POINTS_MAX), ranges[groups].argmin(axis=1)]
    points = ranges[beams] * np.exp(1j * (scan.angle_min_rad + scan.angle_step_rad * beams))
    if seen is not None and abs(later_s := scan.taken_s - seen.taken_s) <= _EXTRAPOLATED_MAX_S:
        half_turn = np.exp(0.5j * seen.motion.yaw_rate_radps * later_s)
        points = (points * half_turn + seen.motion.speed_mps * later_s) * half_turn
    points = np.round(100.0 * points)
    return tuple(zip(points.real.astype(int).tolist(), points.imag.astype(int).tolist()))


def _sent_age_s(age_s: float) -> float:
    return max(0.0, age_s) if isfinite(age_s) else nan


def _pose_state(seen: Optional[Odometry], age_s: float, config: RobotConfig) -> PoseState:
    if seen is None:
        return PoseState.UNKNOWN
    if not is_fresh(age_s, config.odometry_stale_s + _unread_s(config)):
        return PoseState.OLD
    return PoseState.OK if seen.pose_error_m <= config.position_error_m else PoseState.UNCERTAIN


def _laser_state(scan: Optional[Scan], age_s: float, config: RobotConfig) -> LaserState:
    if scan is None:
        return LaserState.MISSING if config.scan_required else LaserState.NONE
    if not is_fresh(age_s, config.scan_stale_s + _unread_s(config)):
        return LaserState.OLD
    return LaserState.FROZEN if scan.frozen else LaserState.OK


def _unread_s(config: RobotConfig) -> float:
    """Return how long newer data can wait for the next tick; a VDA 5050 agent ticks to report."""
    return max(config.tick_s, config.report_period_s)
