# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects the passing maneuver to a robot's agent: looking ahead, starting and resuming."""

from itertools import pairwise
from math import cos, inf, isfinite
from typing import FrozenSet, Iterator, Optional

import numpy as np
from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.passing.corridor import resumed_corridor
from robot_swarm_orch.edge.passing.maneuver import (
    FREE_LOOK_S, look_distance_m, LOOK_PERIOD_S, RESTING_LOOK_S, Scene, TOUCH_M)
from robot_swarm_orch.edge.passing.path_following import point_of, STRAY_M
from robot_swarm_orch.edge.passing.planning import Plan
from robot_swarm_orch.edge.passing.surroundings import sensed_points, without_peers
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.obstacle_reports import SOMETHING
from robot_swarm_orch.site.passing import allows_passing, may_steer_on
from robot_swarm_orch.types import Nodes, Odometry, Reason

_ROUTE_M = 20.0        # of the route count, after the lanes that the robot is committed to
_PEERS_M = 16.0
_START_M = 0.25        # a pass starts this near to its path
_START_MPS = 0.15      # and no more than this above its speed
_DELAY_S = 5.0         # about what a pass costs
_ALIGNED_RAD = 0.08
_YAW_ERROR_SHARE = 0.5


def can_pass(agent: AgentState) -> bool:
    """Return whether the site allows passing, and the robot can be steered and has a lidar."""
    return allows_passing(agent.site) and agent.uses_cmd_vel and agent.config.scan_required


def usable_nodes(agent: AgentState) -> FrozenSet[int]:
    """Return the reserved nodes, except those into which a follower may already be moving."""
    return frozenset(agent.book.held).difference(agent.book.vows.bound)


def passing_mps(agent: AgentState, lane: WideLane) -> float:
    """Return the highest speed beside some lanes."""
    gear = agent.steering.gear
    return min(agent.site.passing.speed_mps, agent.body.limiter.config.speed_mps,
               agent.body.limiter.loaded_mps,
               inf if gear is None else gear.speed_mps, *(edge.speed_mps for edge in lane.edges))


def look_ahead(agent: AgentState, tick: Tick, track: Track, estimate: Odometry) -> None:
    """Let the maneuver look for obstacles and plan, a few times per second."""
    maneuver, inputs, pose = agent.passing, tick.inputs, estimate.pose
    if maneuver.requested is not None and _lanes_before(track, maneuver.requested) is None:
        maneuver.withdraw()
    if inputs.now_s < maneuver.look_s or not isfinite(pose.x_m + pose.y_m + pose.yaw_rad):
        return
    if maneuver.is_idle and not _sees_obstacle(agent, tick, track, estimate):
        rests = estimate.motion.speed_mps < STILL_MPS and len(track.nodes) > 1
        maneuver.look_s = inputs.now_s + (RESTING_LOOK_S if rests else FREE_LOOK_S)
        return
    maneuver.look_s = inputs.now_s + LOOK_PERIOD_S
    route = _route(agent, track) if _may_look(agent) else None
    if route is None or inputs.scan is None or not route.reach_m:
        maneuver.withdraw()
        maneuver.be_patient()
        return
    peers = agent.peers.near(pose.x_m, pose.y_m, _PEERS_M, inputs.now_s, agent.robot)
    maneuver.surroundings.update(inputs.now_s, estimate, inputs.scan, inputs.sight, peers,
                                 keeps_hidden=maneuver.lane is not None)
    scene = Scene(inputs.now_s, estimate, route, usable_nodes(agent),
                  frozenset(agent.book.vows.bound), peers, _half_width_m(agent, tick),
                  agent.config)
    if maneuver.lane is None:
        maneuver.look_along_lane(scene)
    else:
        maneuver.look_along_path(scene, maneuver.lane)
        if maneuver.phase == Passing.DRIVING and not maneuver.is_obstructed and (
                estimate.motion.speed_mps >= STILL_MPS):
            _report_passable(agent, scene, maneuver.lane)


def _sees_obstacle(agent: AgentState, tick: Tick, track: Track, estimate: Odometry) -> bool:
    """Return whether anything but a robot is on the next lanes. Most looks end with this test."""
    inputs, pose = tick.inputs, estimate.pose
    if inputs.scan is None or len(track.nodes) < 2:
        return False
    far_m = look_distance_m(agent.config)
    points = sensed_points(estimate, inputs.scan, inputs.sight, far_m)
    if not len(points):
        return False
    lanes, left_m = [], far_m + track.offset_m(pose.x_m, pose.y_m)
    for way in pairwise(track.nodes):
        if left_m <= 0.0 or not agent.site.is_street(*way):
            break
        edge = track.roadmap.edge(*way)
        lanes.append((complex(edge.x_m, edge.y_m), complex(edge.ux, -edge.uy), edge.length_m))
        left_m -= edge.length_m
    starts, turns, lengths_m = np.array(lanes, complex).reshape(-1, 3).T[..., None]
    local = (points - starts) * turns
    off_m = np.abs(local - np.minimum(np.maximum(local.real, 0.0), lengths_m.real))
    points = points[(off_m < _half_width_m(agent, tick) + TOUCH_M).nonzero()[1]]
    return bool(len(points) and len(without_peers(points, agent.peers.near(
        pose.x_m, pose.y_m, _PEERS_M, inputs.now_s, agent.robot))))


def _half_width_m(agent: AgentState, tick: Tick) -> float:
    footprint = agent.site.polygon_of(agent.robot)
    return (agent.config.footprint_radius_m if footprint is None
            else max(abs(y) for _, y in footprint.polygon(not tick.is_empty)))


def _report_passable(agent: AgentState, scene: Scene, lane: WideLane) -> None:
    """Tell the fleet that the obstacle only costs some time, also where it has stopped robots."""
    points = agent.passing.surroundings.points
    stations_m, off_m = lane.locate(points)
    if not len(points) or off_m.min() > lane.room_m:
        return
    nearest = off_m.argmin()
    known = {(edge.a, edge.b): report.what for edge in lane.edges
             if (report := agent.notes.board.report_on(scene.now_s, (edge.a, edge.b)))}
    edge, point = lane.edges[lane.index_at(stations_m[nearest])], complex(points[nearest])
    for way, what in (known or {(edge.a, edge.b): SOMETHING}).items():
        agent.notes.report(scene.now_s, way, what, passing_s=_DELAY_S,
                           position=(point.real, point.imag))


def _may_look(agent: AgentState) -> bool:
    """Return whether the robot could pass now. No pass starts during a site change."""
    if agent.safety.stopped and agent.safety.reason != Reason.SCAN:
        return False
    versions = agent.charts
    return agent.passing.lane is not None or not (
        agent.steering.is_back or agent.way.obstacles.behind or agent.site.following is not None
        or versions is not None and (versions.coming or versions.now.site is not agent.site))


def _route(agent: AgentState, track: Track) -> Optional[WideLane]:
    """Return the next lanes, up to a door, a lift, a free zone, a yaw rule or a reversal."""
    site, nodes, length_m = agent.site, track.nodes[:1], 0.0
    for node in track.nodes[1:]:
        if (length_m > _ROUTE_M or node in nodes
                or not may_steer_on(site, agent.robot, nodes[-1], node)):
            break
        if len(nodes) > max(1, agent.where.committed):
            length_m += site.edge_length_m(nodes[-1], node)
        nodes += (node,)
    known = agent.passing.route
    if known is None or known.nodes != nodes or known.roadmap is not track.roadmap:
        agent.passing.route = _widened(agent, nodes) if len(nodes) > 1 else None
    return agent.passing.route


def _widened(agent: AgentState, nodes: Nodes) -> WideLane:
    return WideLane(agent.where.roadmap, agent.robot, nodes,
                    agent.config.footprint_radius_m + agent.config.position_error_m)


def _lanes_before(track: Track, plan: Plan) -> Optional[int]:
    """Return how many lanes of a track come before those of a plan; None if it leads elsewhere."""
    nodes = plan.lane.nodes
    if plan.lane.roadmap is not track.roadmap or nodes[0] not in track.nodes:
        return None
    index = track.nodes.index(nodes[0])
    return index if track.nodes[index:index + len(nodes)] == nodes else None


def approach_mps(agent: AgentState, estimate: Odometry) -> float:
    """Return the speed limit on the lane that a requested pass sets."""
    plan, route = agent.passing.requested, agent.passing.route
    if plan is None or route is None:
        return inf
    here_m, start_m = route.locate(np.array([point_of(estimate.pose), plan.path[0]]))[0].tolist()
    is_ready = usable_nodes(agent).issuperset(plan.nodes) and here_m < start_m + 2.0 * _START_M
    return agent.passing.approach_mps(
        start_m - here_m - 0.3 * estimate.motion.speed_mps,
        passing_mps(agent, plan.lane) if is_ready else 0.0, agent.config.brake_mps2)


def start_if_granted(agent: AgentState, track: Track, odometry: Odometry,
                     estimate: Odometry) -> None:
    """Follow the requested plan once the robot holds its nodes and has reached its path."""
    plan, held = agent.passing.requested, usable_nodes(agent)
    if (plan is not None and held.issuperset(plan.nodes) and _lanes_before(track, plan) == 0
            and not agent.steering.is_back
            and np.abs(plan.path - point_of(estimate.pose)).min() <= _START_M
            and estimate.motion.speed_mps <= passing_mps(agent, plan.lane) + _START_MPS
            and all(is_inside(agent, plan.lane, held, one) for one in (odometry, estimate))):
        # The robot is not quite on the path, so it may need more nodes than that.
        here = np.array([point_of(odometry.pose), point_of(estimate.pose)])
        agent.passing.begin(plan.lane, (*plan.nodes, *plan.lane.locks(here, held)), plan)
        agent.where.leave_lane(track.nodes, len(plan.lane.edges))


def is_inside(agent: AgentState, lane: WideLane, held: FrozenSet[int], odometry: Odometry) -> bool:
    """Return whether the body is beside some lanes, and inside the nodes held."""
    here = np.array([point_of(odometry.pose)])
    tolerance_m = agent.config.position_error_m - odometry.pose_error_m
    return bool(lane.fits(here, tolerance_m + STRAY_M)[0]
                and lane.is_clear(here, held, tolerance_m)[0])


def is_lined_up(agent: AgentState, edge: Edge, yaw_rad: float) -> bool:
    """Return whether a robot faces along a lane closely enough to follow it."""
    footprint = agent.site.polygon_of(agent.robot)
    return abs(wrap_rad(yaw_rad - edge.yaw_rad)) <= min(
        _ALIGNED_RAD, inf if footprint is None else _YAW_ERROR_SHARE * footprint.yaw_error_rad)


def interrupted_pass(agent: AgentState, held: Nodes, odometry: Odometry) -> Optional[WideLane]:
    """Return the lanes beside which a robot stands inside its nodes; None if it is on a lane."""
    may_pass = can_pass(agent) or allows_passing(agent.site) and _takes_corridors(agent)
    if not may_pass or _is_on_roadmap(agent, held, odometry):
        return None
    here = point_of(odometry.pose)
    # A lane behind the robot counts only if its start is held: another robot could be on it.
    lanes = [lane for nodes in _short_routes(agent, held)
             if all(may_steer_on(agent.site, agent.robot, *way) for way in pairwise(nodes))
             and (lane := _widened(agent, nodes)).reach_m
             and (nodes[0] in held or lane.station_of(here) <= lane.stations_m[1])
             and is_inside(agent, lane, frozenset(held), odometry)]

    def rank(lane: WideLane) -> tuple:
        """Prefer the nearest lane, the direction that the robot faces, and a way back."""
        station_m = lane.station_of(here)
        edge = lane.edges[lane.index_at(station_m)]
        return (-round(abs(here - lane.point_at(station_m)), 2),
                cos(edge.yaw_rad - odometry.pose.yaw_rad) > 0.0, round(station_m, 2),
                -len(lane.nodes))
    return max(lanes, key=rank, default=None)


def _takes_corridors(agent: AgentState) -> bool:
    guide = agent.guide
    return (guide is not None and guide.is_self_guided
            and guide.vehicle.vehicle_status.takes_corridors)


def _is_on_roadmap(agent: AgentState, held: Nodes, odometry: Odometry) -> bool:
    """Return whether the robot is at a node or on a lane; a polygon must also lie along that."""
    nodes = agent.where.place(held, odometry)
    if len(nodes) != 2 or agent.site.polygon_of(agent.robot) is None:
        return bool(nodes)
    return any(is_lined_up(agent, agent.where.roadmap.edge(*way), odometry.pose.yaw_rad)
               for way in (nodes, nodes[::-1]))


def _short_routes(agent: AgentState, held: Nodes) -> Iterator[Nodes]:
    """Yield the routes of one or two lanes whose ends are held."""
    site = agent.site
    for b in sorted(filter(site.is_point, held)):
        for a in agent.where.roadmap.into(b):
            yield a, b
            yield from ((a, b, c) for c in site.successors[b] if c in held and c != a)


def resume(agent: AgentState, lane: Optional[WideLane], odometry: Optional[Odometry]) -> None:
    """Go on beside some lanes with all reserved nodes, or end the pass if there are none."""
    agent.passing.end()
    agent.where.is_passing = False
    if lane is None or odometry is None:
        return
    if agent.guide is not None and agent.guide.is_self_guided:
        plan = resumed_corridor(lane, odometry.pose, agent.book.held, passing_mps(agent, lane))
        agent.guide.vehicle.set_corridor(None)
        agent.corridor.plan, agent.corridor.phase, lane = plan, Passing.DRIVING, plan.lane
    else:
        agent.passing.begin(lane, agent.book.held)
    agent.where.leave_lane(lane.nodes, len(lane.edges))
