# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving beside the lane, around an obstacle. `passing/maneuver.py` decides on the path."""

from dataclasses import replace
from typing import Optional

import numpy as np
from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.modes.lane import LaneMode, position
from robot_swarm_orch.edge.passing.path_following import (
    base_ahead, PathFollower, point_of, stopping_room_m)
from robot_swarm_orch.edge.passing.planning import Plan
from robot_swarm_orch.edge.passing.surroundings import is_out_of_view
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.safety import clamp, scan_detail
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.passing import (
    is_inside, is_lined_up, passing_mps, start_if_granted, usable_nodes)
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.goal_regions import noise_region_m
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.types import Motion, Odometry, Pose, Reason, Scan, STANDSTILL


class PassingMode(LaneMode):
    """Steers along a planned path, also on a robot with a plugin. The track stays as it was."""

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Check that the body is inside its nodes, and end the pass when it is on its lane."""
        maneuver, where = agent.passing, agent.where
        start_if_granted(agent, track, odometry, estimate)
        lane = _lane(agent)
        where.is_inside = is_inside(agent, lane, usable_nodes(agent), odometry)
        here = np.array([point_of(odometry.pose)])
        if not where.is_inside and lane.fits(here)[0]:  # its pose was corrected
            maneuver.keep(lane.locks(here, lane.reservable()))
        if maneuver.plan is not None and _has_rejoined(agent, maneuver.plan, odometry, estimate):
            maneuver.end(2.0 * agent.config.replan_after_s)
            track = where.begin(track.nodes[lane.index_at(lane.station_of(here[0])):])
            super().localize(agent, track, odometry, estimate)

    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Update the route beyond the lanes of the pass."""
        track, nodes = position(agent, tick)[0], _lane(agent).nodes
        before = track.nodes
        super().plan(agent, tick)
        if track.nodes[:len(nodes)] != nodes:
            track.nodes = before

    def reserve(self, agent: AgentState, tick: Tick) -> Base:
        """Keep all nodes of the pass. The base gets its length once the motion is known."""
        track, _, estimate = position(agent, tick)
        lane, request = _lane(agent), self.request(agent, tick)
        assert request is not None
        agent.reserved.hold_beside(track, lane.locked_from(0.0), request)
        return base_ahead(lane, estimate.pose, 0.0)

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the velocity along the path, slowed down by the limiter."""
        estimate, maneuver, config = position(agent, tick)[2], agent.passing, agent.config
        lane, wanted = _lane(agent), STANDSTILL
        if not tick.inputs.is_hushed:
            agent.stand()
        if maneuver.plan is not None and agent.where.is_inside:
            wanted = PathFollower(config, agent.reckoner).pursue(estimate, maneuver.plan, min(
                passing_mps(agent, lane), maneuver.path_mps(estimate.pose, config.brake_mps2)))
            tick.base = base_ahead(lane, estimate.pose, stopping_room_m(
                lane, usable_nodes(agent), estimate, wanted, config))
        safety = limit(agent, tick, wanted)
        if (safety.reason == Reason.NONE and wanted.speed_mps < STILL_MPS
                and (obstacle := maneuver.nearest_obstacle(estimate.pose)) is not None):
            agent.safety = replace(safety, reason=Reason.SCAN, detail=_obstacle_detail(
                tick.inputs.scan, estimate.pose, obstacle, config.footprint_radius_m))
        return clamp(wanted, safety)


def _obstacle_detail(scan: Optional[Scan], pose: Pose, obstacle: complex, radius_m: float) -> str:
    """Return how far an obstacle is from the body, and whether the robot only remembers it."""
    gap_m = round(max(0.0, abs(obstacle - point_of(pose)) - radius_m), 2)
    if scan is not None and is_out_of_view(scan, pose, obstacle):
        return SafetyDetail.SCAN_REMEMBERED(distance_m=gap_m)
    return scan_detail(gap_m)


def _lane(agent: AgentState) -> WideLane:
    assert agent.passing.lane is not None
    return agent.passing.lane


def _has_rejoined(agent: AgentState, plan: Plan, odometry: Odometry, estimate: Odometry) -> bool:
    """Return whether the robot is on its lane, lined up, and the rest of its path is that lane."""
    lane, config = plan.lane, agent.config
    stations_m, off_m = lane.locate(np.array([point_of(odometry.pose), point_of(estimate.pose)]))
    within_m = max(0.6 * config.arrive_m, 0.4 * (config.position_error_m - odometry.pose_error_m),
                   noise_region_m(config, odometry))
    if not off_m.max() <= within_m or stations_m[0] < (plan.after_m or 0.0) - config.arrive_m:
        return False
    rest = plan.path[np.abs(plan.path - point_of(estimate.pose)).argmin():]
    edge, yaw_rad = lane.edges[lane.index_at(stations_m[0])], estimate.pose.yaw_rad
    return (lane.locate(rest)[1].max() <= 2.0 * within_m and is_lined_up(agent, edge, yaw_rad)
            and is_lined_up(agent, edge,
                            yaw_rad + estimate.motion.yaw_rate_radps * config.react_s))
