# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving along the lanes of the roadmap with the built-in path follower."""

from math import nan
from typing import Optional, Tuple

from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.reservation.reserved_nodes import PassingRequest
from robot_swarm_orch.edge.safety import clamp
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.passing import approach_mps, can_pass, look_ahead, start_if_granted
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.types import Motion, Odometry, Reason

_LONG_STOPS = frozenset((Reason.EMERGENCY, Reason.INACTIVE, Reason.IN_DOUBT))


def position(agent: AgentState, tick: Tick) -> Tuple[Track, Odometry, Odometry]:
    """Return the track, the odometry and the estimate, which every mode that moves has."""
    track, odometry, estimate = agent.where.track, tick.inputs.odometry, tick.estimate
    if track is None or odometry is None or estimate is None:
        raise InvariantError(f'{agent.robot} drives without a position')
    return track, odometry, estimate


class RoutedMode(DrivingMode):
    """Plans a route to the goal and reserves along it. Subclasses say how the robot moves."""

    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Extend or replace the track so that it leads to the goal."""
        track, _, estimate = position(agent, tick)
        inputs, where, way, steering = tick.inputs, agent.where, agent.way, agent.steering
        agent.following.lead(inputs.now_s, estimate, track, where.committed, agent.safety)
        if agent.runner.order_id and agent.runner.goal < 0:
            way.advice.forget()  # it has arrived for work, and must stay for that
        if steering.empty_only or way.closed:
            way.closed = frozenset() if tick.is_empty else steering.empty_only
        way.is_back = steering.is_back
        way.lead(inputs.now_s, estimate, track, where.committed, where.standing_at,
                 agent.book.held, agent.runner.goal, agent.safety, agent.book.heir_of)
        steering.avoid_closed_lanes(track, tick.is_empty)
        way.obstacles.survey(inputs.now_s, inputs.control_s, estimate, track, inputs.scan)

    def reserve(self, agent: AgentState, tick: Tick) -> Optional[Base]:
        """Keep the nodes that the robot needs, and request the next ones unless it stays."""
        track, odometry, estimate = position(agent, tick)
        stays = agent.where.standing_at >= 0 and self.stays_long(agent)
        request = self.request(agent, tick)
        base = agent.reserved.hold(
            tick.inputs.now_s, track, odometry, estimate, abs(agent.motion.speed_mps),
            () if stays else agent.way.obstacles.behind or None, agent.way.looks_ahead, request)
        if request is not None:
            base.approach_mps = approach_mps(agent, estimate)
        return base

    def request(self, agent: AgentState, tick: Tick) -> Optional[PassingRequest]:
        """Return what the robot needs to pass an obstacle, if it wants to."""
        return None

    def stays_long(self, agent: AgentState) -> bool:
        """Return whether a stopped robot should release the nodes that it has not entered."""
        return agent.safety.reason in _LONG_STOPS


class LaneMode(RoutedMode):
    """Follows the reserved lanes."""

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Locate the robot on its track, which it may leave here to pass an obstacle."""
        super().localize(agent, track, odometry, estimate)
        if agent.passing.requested is not None and agent.where.track is track:
            start_if_granted(agent, track, odometry, estimate)

    def request(self, agent: AgentState, tick: Tick) -> Optional[PassingRequest]:
        """Look for an obstacle ahead, and return what the robot needs to pass it."""
        if not can_pass(agent):
            return None
        track, _, estimate = position(agent, tick)
        look_ahead(agent, tick, track, estimate)
        return agent.passing.request

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the follower's velocity, slowed down by the limiter."""
        track, _, estimate = position(agent, tick)
        assert tick.base is not None
        agent.steering.shape(tick.base, track)
        return follow(agent, tick, agent.driver, track, estimate, tick.base)

    def stopping_room_m(self, agent: AgentState, estimate: Odometry, base: Base) -> float:
        """Return the stopping distance at the highest speed that the base allows here."""
        if not base.edges:
            return nan
        config = agent.config
        return stop_distance_m(base.limit_mps(estimate.pose.x_m, estimate.pose.y_m, config),
                               config.react_s, config.brake_mps2)


def follow(agent: AgentState, tick: Tick, follower: MotionDriver, track: Track,
           estimate: Odometry, base: Base) -> Motion:
    """Return the limited velocity that follows a base."""
    wanted = agent.steering.follow(follower, estimate, base, track, tick.inputs.scan)
    return clamp(wanted, limit(agent, tick, wanted))
