# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving on narrow lanes: reserved as ever, and steered by the scan (`narrow/lane_fit.py`)."""

from dataclasses import replace
from math import inf, sqrt
from typing import Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stoppable_speed_mps
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.modes.lane import LaneMode, position
from robot_swarm_orch.edge.narrow.following import CloseFollower, OVERRUN_M
from robot_swarm_orch.edge.narrow.lane_fit import LaneFit, LaneFitter, LOOK_M, Robot
from robot_swarm_orch.edge.passing.path_following import point_of
from robot_swarm_orch.edge.passing.surroundings import sensed_points
from robot_swarm_orch.edge.safety import clamp, scan_detail
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Motion, Odometry, Pose, Reason, Safety

_APPROACH_M = 1.2     # before a narrow lane, the robot begins to line up with it
_MPS_PER_GAP_M = 2.5  # its speed, by the gap to the nearer wall
_SLOWEST_MPS = 0.15
_CREEP_M = 0.2        # within the scan margin plus this of its stop, the wall may be near
_WALL_MARGIN_M = 0.07
_CLOSED_M = 0.25      # with less free width, a lane is simply blocked


def is_narrow_ahead(agent: AgentState, tick: Tick) -> bool:
    """Return whether a robot that can steer by its scan is on a narrow lane, or close to one."""
    narrow, track = agent.site.narrow, agent.where.track
    if not narrow or track is None or tick.estimate is None or not agent.uses_cmd_vel:
        return False
    if tick.inputs.scan is None and not agent.config.scan_required:
        return False
    edge, pose = track.first, tick.estimate.pose
    if edge is None:
        return track.nodes[0] in agent.site.narrow_nodes
    return (edge.a, edge.b) in narrow or (
        (track.nodes[1:3] in narrow or track.nodes[-1] == edge.b in agent.site.wall_gaps)
        and edge.length_m - edge.along_m(pose.x_m, pose.y_m) < _APPROACH_M)


class NarrowMode(LaneMode):
    """Steers with the built-in follower, also on a robot with a plugin such as Nav2."""

    def __init__(self) -> None:
        """Start without a fit."""
        self._steered: Optional[Pose] = None  # of the last tick, on lanes that are not shifted

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Locate the robot. Near a node, the shifted lane says whether it has got there."""
        steered, self._steered, pose = self._steered, None, odometry.pose
        if track.first is None or not track.roadmap.off_node_m(
                track.nodes[1], pose.x_m, pose.y_m) <= _tolerance_m(agent.config, odometry):
            steered = None
        agent.where.sense(track, odometry, estimate, abs(agent.motion.speed_mps),
                          agent.runner.goal, steered)

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the velocity along the shifted lane, slowed down by the limiter."""
        (track, _, estimate), base, config = position(agent, tick), tick.base, agent.config
        assert base is not None
        if not (tick.inputs.is_hushed or agent.is_by_hand):
            agent.stand()
        agent.steering.shape(base, track)
        fit, pose = _fit(agent, tick, track, estimate), estimate.pose
        steered = self._steered = Pose(pose.x_m - fit.shift.real, pose.y_m - fit.shift.imag,
                                       pose.yaw_rad)
        to_stop_m = base.to_stop_m(steered.x_m, steered.y_m)
        if fit.room_m >= to_stop_m:
            fit = fit._replace(room_m=inf)
        base.approach_mps = min(base.approach_mps, _speed_mps(fit, config))
        tolerance_m = _tolerance_m(config, estimate)
        if base.edges:  # beside its lane, it may run less far beyond a node
            aside_m = base.edges[0].left_m(pose.x_m, pose.y_m)
            base.slack_m = min(base.slack_m, sqrt(max(0.0, tolerance_m ** 2 - aside_m ** 2)))
        follower = CloseFollower(config, agent.reckoner)
        follower.overrun_m = max(OVERRUN_M, min(tolerance_m - abs(fit.shift), fit.gap_m))
        wanted = agent.steering.follow(follower, replace(estimate, pose=steered), base, track,
                                       tick.inputs.scan)
        is_creeping = fit.ends_at_wall and to_stop_m < config.scan_margin_m + _CREEP_M
        safety = limit(agent, tick, wanted, steers_freely=True,
                       margin_m=_WALL_MARGIN_M if is_creeping else inf)
        if wanted.speed_mps < STILL_MPS or safety.speed_limit_mps < STILL_MPS:
            agent.safety = _explained(safety, fit, config)
        return clamp(wanted, safety)


def _fit(agent: AgentState, tick: Tick, track: Track, estimate: Odometry) -> LaneFit:
    config, footprint = agent.config, agent.site.polygon_of(agent.robot)
    if tick.inputs.scan is None:  # the limiter stops the robot
        return LaneFit()
    outline = Outline(config.footprint_radius_m,
                      () if footprint is None else footprint.polygon(not tick.is_empty))
    points = sensed_points(estimate, tick.inputs.scan, None, outline.radius_m + 2.0 * LOOK_M)
    robot = Robot(outline, agent.site.driving_of(agent.robot), agent.steering.is_back,
                  _tolerance_m(config, estimate) - OVERRUN_M, estimate.pose_error_m)
    return LaneFitter(track, points, robot).fit(point_of(estimate.pose))


def _tolerance_m(config: RobotConfig, body: Odometry) -> float:
    """Return how far from its lane a robot's pose may be."""
    return config.position_error_m - body.pose_error_m


def _speed_mps(fit: LaneFit, config: RobotConfig) -> float:
    """Return the speed for the gap to the walls, which ends before a spot that is too narrow."""
    stopping_mps = stoppable_speed_mps(min(fit.room_m, 2.0 * LOOK_M) - config.scan_margin_m,
                                       config.react_s, config.brake_mps2)
    if stopping_mps < _SLOWEST_MPS:  # a base may ignore less, and would never be seen to stop
        return 0.0
    return min(max(_SLOWEST_MPS, _MPS_PER_GAP_M * fit.gap_m), stopping_mps)


def _explained(safety: Safety, fit: LaneFit, config: RobotConfig) -> Safety:
    """Name the spot that a standing robot does not fit through, unless it has another reason."""
    is_for_obstacle = safety.reason == Reason.NONE or (
        safety.reason == Reason.SCAN and not safety.stopped
        and SafetyDetail.read(safety.detail).code is SafetyDetail.SCAN_OBSTACLE)
    if not (is_for_obstacle and fit.room_m < config.scan_margin_m + _CREEP_M):
        return safety
    detail = (scan_detail(round(max(0.0, fit.room_m), 2)) if fit.free_m < _CLOSED_M
              else SafetyDetail.SCAN_TOO_NARROW(free_m=fit.free_m, needed_m=fit.needed_m))
    return replace(safety, reason=Reason.SCAN, detail=detail)
