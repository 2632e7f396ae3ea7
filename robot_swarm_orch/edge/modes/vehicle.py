# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Driving along lanes with a vehicle that executes orders, such as a VDA 5050 vehicle.

It may drive all of its order at any time. So to change its way, the agent first reserves what the
change needs, then cancels the order, and acts only when the vehicle has confirmed that.
"""

from itertools import pairwise
from math import cos
from typing import FrozenSet, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.control.self_guided import SelfGuided
from robot_swarm_orch.edge.modes.lane import position
from robot_swarm_orch.edge.modes.plugin import PluginMode
from robot_swarm_orch.edge.passing.corridor import CorridorPlan, plan_corridor
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.reservation.reserved_nodes import PassingRequest
from robot_swarm_orch.edge.tick.passing import usable_nodes
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.edge.track.vehicle_position import catch_up, estimate_on_base
from robot_swarm_orch.site.passing import allows_passing
from robot_swarm_orch.types import FleetView, Motion, Nodes, Odometry, Reason, Safety

_STANDING_S = 3.0  # a vehicle that is stopped for this long gets a corridor
_RETRY_S = 10.0    # after there was none, or its nodes were not granted


def vehicle_of(agent: AgentState) -> SelfGuided:
    """Return the driver of a robot in one of the modes for vehicles."""
    assert agent.guide is not None
    return agent.guide.vehicle


def report_obstruction(agent: AgentState) -> None:
    """Name the vehicle's scanner as what stops it. It is not paused, so it resumes by itself."""
    if (not agent.safety.stopped and agent.safety.reason != Reason.PEER
            and vehicle_of(agent).vehicle_status.is_obstructed):
        agent.safety = Safety(0.0, Reason.SCAN, False)


class VehicleMode(PluginMode):
    """Lets the vehicle drive, and takes its order back when its route has to change."""

    def __init__(self) -> None:
        """Start with nothing known to be blocked."""
        self._blocked: FrozenSet[object] = frozenset()  # nodes and lanes

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Locate the vehicle; a corridor begins once it is granted and the old order has ended."""
        if not agent.where.is_passing:
            assert agent.guide is not None
            catch_up(track, agent.guide.committed, odometry.pose,
                     agent.config.position_error_m - odometry.pose_error_m)
        super().localize(agent, track, odometry, estimate)
        corridor, vehicle = agent.corridor, vehicle_of(agent)
        if corridor.plan is None:
            return
        if not _still_applies(agent, corridor.plan):
            corridor.end()
        elif usable_nodes(agent).issuperset(corridor.plan.nodes):
            vehicle.recall()
            if not vehicle.vehicle_status.has_order:
                corridor.phase = Passing.DRIVING

    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Update the route, and cancel an order that stands in the way of that."""
        track, _, estimate = position(agent, tick)
        vehicle, way = vehicle_of(agent), agent.way
        way.set_bound(vehicle.vehicle_status.has_order)
        way.obstacles.may_turn_back = agent.corridor.plan is None and _can_go_back(agent, estimate)
        way.obstacles.is_vehicle = True
        super().plan(agent, tick)
        behind, view = way.obstacles.behind, tick.inputs.view
        if behind and usable_nodes(agent).issuperset(behind):
            vehicle.recall()
        if view is not None and agent.book.knows(view.site_hash):
            first = track.committed(estimate.pose.x_m, estimate.pose.y_m,
                                    abs(estimate.motion.speed_mps))
            if self._is_newly_blocked(view, track.nodes[first:agent.where.committed + 1]):
                vehicle.recall()
            self._blocked = frozenset((*view.blocked, *view.blocked_edges))

    def _is_newly_blocked(self, view: FleetView, route: Nodes) -> bool:
        """
        Return whether a status is the first to close a route that the vehicle can stop before.

        It also lists escape routes and the nodes of offline robots, which are no place to stop.
        """
        if view.alarm or not route or route[0] in view.blocked:
            return False
        news = {*view.blocked, *view.blocked_edges} - self._blocked
        return not news.isdisjoint((*route, *pairwise(route)))

    def request(self, agent: AgentState, tick: Tick) -> Optional[PassingRequest]:
        """Return the nodes of a corridor, if the vehicle needs one and can use it."""
        corridor, now_s = agent.corridor, tick.inputs.now_s
        if agent.way.obstacles.stopped_on is None:
            corridor.unhindered_s = now_s
        elif now_s >= max(corridor.due_s, corridor.unhindered_s + _STANDING_S):
            if corridor.plan is None and (plan := _plan(agent, tick)) is not None:
                corridor.plan, corridor.phase = plan, Passing.REQUESTED
                corridor.due_s = now_s + agent.config.replan_after_s
            elif corridor.plan is None or not usable_nodes(agent).issuperset(corridor.plan.nodes):
                corridor.end(now_s + _RETRY_S)
        return None if corridor.plan is None else corridor.plan.request

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Give the vehicle its base; return its velocity."""
        track, odometry, estimate = position(agent, tick)
        assert tick.base is not None
        agent.steering.shape(tick.base, track)  # a change of direction is a stop too
        tick.estimate = estimate_on_base(tick.base, odometry.pose, estimate)
        motion = super().drive(agent, tick)
        report_obstruction(agent)
        return motion


def _can_go_back(agent: AgentState, estimate: Odometry) -> bool:
    """Return whether the way back needs no turn for which a polygon has no room in its lane."""
    lane, yaw_rad = agent.way.obstacles.stopped_on, estimate.pose.yaw_rad
    limiter = agent.body.limiter
    if (lane is None or agent.site.polygon_of(agent.robot) is None
            or isinstance(limiter, PolygonLimiter) and limiter.is_at_turning_node):
        return True
    return cos(agent.site.driving_of(agent.robot).yaw_rad(lane[1], lane[0], yaw_rad) - yaw_rad) > 0


def _still_applies(agent: AgentState, plan: CorridorPlan) -> bool:
    track, lane = agent.where.track, plan.lane
    return (track is not None and track.roadmap is lane.roadmap
            and track.nodes[:len(lane.nodes)] == lane.nodes and not _is_site_changing(agent)
            and agent.way.obstacles.stopped_on is not None)


def _is_site_changing(agent: AgentState) -> bool:
    versions = agent.charts
    return agent.site.following is not None or versions is not None and (
        versions.coming is not None or versions.now.site is not agent.site)


def _plan(agent: AgentState, tick: Tick) -> Optional[CorridorPlan]:
    (track, odometry, _), site = position(agent, tick), agent.site
    if (not (allows_passing(site) and vehicle_of(agent).vehicle_status.takes_corridors)
            or site.driving_of(agent.robot).restricts_motion or agent.way.obstacles.behind
            or _is_site_changing(agent) or agent.way.is_blocked(track.nodes[:2])):
        return None
    peers = agent.peers.near(odometry.pose.x_m, odometry.pose.y_m, 16.0, tick.inputs.now_s,
                             agent.robot)
    return plan_corridor(track, agent.robot, odometry.pose, {
        node for peer in peers if abs(peer.motion.speed_mps) < STILL_MPS for node in peer.held
    }.difference(agent.book.held))
