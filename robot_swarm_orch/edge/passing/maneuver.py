# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when one robot passes an obstacle, changes its path, or gives up.

1. Something has stood on the route ahead for a moment. The robot plans a path and requests its
   nodes. It stays on its lane, and waits where the path begins.
2. With all of the nodes, it follows the path. It keeps them until it is back on its lane, so it
   never depends on another robot to finish or to return.
3. If something stands on the path, such as a part of the obstacle that was hidden, it plans again.
4. After `replan_after_s` without the nodes or without progress, it gives up. It returns to its
   lane, and stops at the obstacle as it does where passing is not possible. The pause before the
   next attempt doubles each time, so that the fleet learns that the lane is closed.
"""

from math import inf, sqrt
from typing import AbstractSet, FrozenSet, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.passing.path_following import point_of, progress_on
from robot_swarm_orch.edge.passing.path_search import distances_m, GAP_MIN_M, SPACING_M
from robot_swarm_orch.edge.passing.planning import PassPlanner, Plan, RAMP_ROOMS
from robot_swarm_orch.edge.passing.surroundings import NO_POINTS, Surroundings
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.reservation.reserved_nodes import PassingRequest
from robot_swarm_orch.types import Nodes, Odometry, Peer, Pose

LOOK_PERIOD_S = 0.25
FREE_LOOK_S, RESTING_LOOK_S = 0.5, 1.0  # the same while nothing is in the way
TOUCH_M = 0.07            # the limiter stops for what is this near to the body's side
_STANDING_S = 0.8         # an obstacle is passed once it has not moved for this long
_STANDING_ON_PATH_S = 0.5
_REPLAN_S, _RETRY_S = 1.0, 2.0  # while nodes are awaited, and after no path was found
_RETRY_MAX_S = 8.0        # searches become rarer while the robot waits on its lane
_NEARER_M = 0.08          # than planned, an obstacle makes a new path necessary
_STILL_RADPS, _TURNS_S = 0.05, 20.0
_PROGRESS_M, _ARRIVED_M = 0.2, 0.05
_SAME_OBSTACLE_M, _PAUSE_MAX_S = 5.0, 300.0


def look_distance_m(config: RobotConfig) -> float:
    """Return how far ahead a robot must notice an obstacle to pass it without a stop."""
    return ((RAMP_ROOMS + 1.0) * (config.footprint_radius_m + config.position_error_m)
            + stop_distance_m(config.speed_mps, _STANDING_S + LOOK_PERIOD_S + FREE_LOOK_S,
                              0.5 * config.brake_mps2))


class _Failure(NamedTuple):
    """Where and when a robot returned to its lane, and how long it does not try again there."""

    point: complex
    at_s: float
    pause_s: float

    def applies(self, point: complex, now_s: float) -> bool:
        """Return whether a point is at the same obstacle, and the pause still lasts."""
        return abs(point - self.point) < _SAME_OBSTACLE_M and now_s < self.at_s + self.pause_s


class Scene(NamedTuple):
    """
    What a robot knows when it looks ahead.

    route: its next lanes. held: the nodes that it may use. vowed: those that it has guaranteed to
    leave. half_width_m: of its body.
    """

    now_s: float
    body: Odometry
    route: WideLane
    held: FrozenSet[int]
    vowed: AbstractSet[int]
    peers: Sequence[Peer]
    half_width_m: float
    config: RobotConfig


class Maneuver:
    """
    The passing state of one robot.

    requested: a plan whose nodes it waits for. lane: the lanes that it has left; None while it is
    on them. plan: the one that it follows there; None until it has found one.
    """

    _obstructing = NO_POINTS  # the points on an obstructed path; recordings of 0.4.0 lack them

    def __init__(self) -> None:
        """Start on the lane."""
        self.surroundings = Surroundings()
        self.requested: Optional[Plan] = None
        self.lane: Optional[WideLane] = None
        self.plan: Optional[Plan] = None
        self.route: Optional[WideLane] = None  # of the last scene, to be used again
        self.look_s = -inf                     # when to look next
        self._kept: Nodes = ()
        self._plan_s = -inf                    # when it may plan next
        self._stop_index: Optional[int] = None  # of the last free point of an obstructed path
        self._progress: Tuple[complex, float] = (complex(inf), 0.0)  # where it was, since when
        self._furthest = -inf, 0.0             # the station that a pass has reached, and when
        self._has_given_up = False
        self._failure: Optional[_Failure] = None

    @property
    def is_idle(self) -> bool:
        """Return whether the robot is on its lane, and knows of nothing in its way."""
        return self.lane is None and self.requested is None and not self.surroundings.is_watching

    @property
    def phase(self) -> Passing:
        """Return what the robot reports."""
        if self.lane is None:
            return Passing.NONE if self.requested is None else Passing.REQUESTED
        is_returning = self.plan is not None and self.plan.after_m is None
        return Passing.RETURNING if is_returning else Passing.DRIVING

    @property
    def request(self) -> Optional[PassingRequest]:
        """Return the nodes to keep and to request."""
        if self.requested is not None:
            return PassingRequest((*self._kept, *self.requested.nodes), self.requested.lane.nodes)
        return None if self.lane is None else PassingRequest(self._kept, self.lane.nodes)

    def begin(self, lane: WideLane, nodes: Nodes, plan: Optional[Plan] = None) -> None:
        """Drive beside some lanes from now on, with nodes that the robot holds."""
        if self.lane is None:
            self.be_patient()
        self.lane, self.plan, self.requested, self._stop_index = lane, plan, None, None
        self.keep(nodes)

    def keep(self, nodes: Nodes) -> None:
        """Keep or request some nodes until the pass ends."""
        self._kept = tuple(dict.fromkeys((*self._kept, *nodes)))

    def end(self, pause_s: float = 0.0) -> None:
        """Be on the lane again; after a pass that failed, pause for at least `pause_s`."""
        self._has_given_up = self.phase == Passing.RETURNING
        last, self._failure, self._plan_s = self._failure, None, -inf
        if self._has_given_up and self.plan is not None:
            point = complex(self.plan.path[-1])
            if last is not None and last.applies(point, self.look_s - _PAUSE_MAX_S):
                pause_s = max(pause_s, min(2.0 * last.pause_s, _PAUSE_MAX_S))
            self._failure = _Failure(point, self.look_s, pause_s)
        self.lane = self.plan = self.requested = None
        self._kept = ()

    def withdraw(self) -> None:
        """Forget the requested plan."""
        if self.requested is not None:
            self.requested, self._plan_s = None, -inf

    def be_patient(self) -> None:
        """Count the time without progress from the next look."""
        self._progress = complex(inf), 0.0
        self._furthest = -inf, 0.0

    def approach_mps(self, to_start_m: float, start_mps: float, brake_mps2: float) -> float:
        """Return the speed limit on the lane, at some distance from the requested path."""
        if self._has_given_up and not start_mps:
            return inf
        return sqrt(start_mps ** 2 + brake_mps2 * to_start_m * (to_start_m > _ARRIVED_M))

    def path_mps(self, pose: Pose, brake_mps2: float) -> float:
        """Return the speed at which the robot stops well before what is on its path."""
        if self.plan is None or self._stop_index is None:
            return inf
        return sqrt(brake_mps2 * SPACING_M * max(0, self._stop_index
                                                 - progress_on(self.plan, pose)))

    @property
    def is_obstructed(self) -> bool:
        """Return whether the robot is beside its lane without a free path."""
        return self.plan is None or self._stop_index is not None

    def nearest_obstacle(self, pose: Pose) -> Optional[complex]:
        """Return the nearest point on an obstructed path; without a path, the nearest of all."""
        points = self.surroundings.points if self.plan is None else self._obstructing
        if not (self.is_obstructed and len(points)):
            return None
        return complex(points[np.abs(points - point_of(pose)).argmin()])

    def look_along_lane(self, scene: Scene) -> None:
        """Request a pass if something stands on the route, or withdraw that if it has gone."""
        route, config = scene.route, scene.config
        here_m = max(0.0, route.edges[0].along_m(scene.body.pose.x_m, scene.body.pose.y_m))
        points, blocked_m = self._on_route(scene, here_m)
        if self.surroundings.standing_s(scene.now_s, points) < _STANDING_S:
            self.requested, self._has_given_up = None, False
            self.be_patient()
            return
        self._has_given_up |= self._is_stuck(scene)
        if not self._may_plan(scene) or self._failure is not None and self._failure.applies(
                route.point_at(blocked_m), scene.now_s):
            return
        braking_m = scene.body.motion.speed_mps ** 2 / config.brake_mps2
        ramp_m = RAMP_ROOMS * route.room_m + config.footprint_radius_m - scene.half_width_m
        start_m = max(here_m, blocked_m - ramp_m, min(here_m + braking_m, blocked_m - 0.5))
        self._request(scene, route.part(start_m, route.length_m), route.point_at(start_m),
                      blocked_m - route.stations_m[route.index_at(start_m)])
        waited_s = scene.now_s - self._progress[1]
        self._plan_s = max(self._plan_s, scene.now_s + min(0.5 * waited_s, _RETRY_MAX_S))

    def look_along_path(self, scene: Scene, lane: WideLane) -> None:
        """Plan again if the path is obstructed, and turn round if that does not help."""
        here, plan = point_of(scene.body.pose), self.plan
        points = self._obstructing = NO_POINTS if plan is None else self._on_path(scene, plan)
        stands = self.surroundings.standing_s(scene.now_s, points) >= _STANDING_ON_PATH_S
        is_stuck = self._is_stuck(scene) or self._gets_no_further(scene, lane.station_of(here))
        if not (is_stuck or (stands or plan is None) and self._may_plan(scene)):
            return
        if is_stuck:
            self.be_patient()
        if is_stuck == (self.phase == Passing.RETURNING):
            self._request(scene, scene.route, here,
                          max(lane.station_of(here), plan and plan.after_m or 0.0))
        else:
            self.requested = self._planner(scene, lane).back(here, scene.held)
            self._plan_s = scene.now_s + _RETRY_S

    def _may_plan(self, scene: Scene) -> bool:
        """Return whether a plan is due; a robot that drives towards a granted one keeps it."""
        return scene.now_s >= self._plan_s and not (
            self.requested is not None and scene.held.issuperset(self.requested.nodes)
            and scene.body.motion.speed_mps >= STILL_MPS)

    def _request(self, scene: Scene, route: WideLane, start: complex, after_m: float) -> None:
        """Request a path that needs no node of a stopped robot, or else any path."""
        usable = route.reservable() - scene.vowed
        taken = {node for peer in scene.peers if abs(peer.motion.speed_mps) < STILL_MPS
                 for node in peer.held} - scene.held
        choices = [usable - taken, usable] if usable & taken else [usable]
        if self.requested is not None and scene.body.motion.speed_mps < STILL_MPS:
            choices.insert(0, scene.held)  # it has waited, so make do if that is possible
        planner = self._planner(scene, route)
        self.requested = next(filter(None, (
            planner.onward(start, after_m, nodes) for nodes in choices if route.reach_m)), None)
        self._plan_s = scene.now_s + (_RETRY_S if self.requested is None else _REPLAN_S)

    def _planner(self, scene: Scene, route: WideLane) -> PassPlanner:
        return PassPlanner(route, self.surroundings.points, scene.config.footprint_radius_m,
                           self.plan)

    def _on_route(self, scene: Scene, here_m: float) -> Tuple[np.ndarray, float]:
        """Return the points of the next obstacle, and the station at which the body meets it."""
        route, config, points = scene.route, scene.config, self.surroundings.points
        reach_m = scene.half_width_m + TOUCH_M
        stations_m, off_m = route.locate(points)
        far_m = here_m + look_distance_m(config)
        is_hit = (off_m < reach_m) & (stations_m > here_m) & (stations_m < far_m)
        meets_m = stations_m[is_hit] - np.sqrt(reach_m ** 2 - off_m[is_hit] ** 2)
        first_m = float(meets_m.min(initial=inf))
        return points[is_hit][meets_m < first_m + route.room_m], max(here_m, first_m)

    def _on_path(self, scene: Scene, plan: Plan) -> np.ndarray:
        """Return the points that obstruct the rest of a path, and note where to stop for them."""
        first, points = progress_on(plan, scene.body.pose), self.surroundings.points
        rest, planned_m = plan.path[first:], plan.gaps_m[first:]
        gaps_m = distances_m(rest, points) - scene.config.footprint_radius_m
        is_near = gaps_m < np.minimum(planned_m - _NEARER_M, GAP_MIN_M + _NEARER_M)
        is_blocked = is_near & (gaps_m < GAP_MIN_M)
        self._stop_index = (first + int(is_blocked.argmax()) - round(0.3 / SPACING_M)
                            if is_blocked.any() else None)
        if not is_near.any():
            return NO_POINTS
        return np.asarray(points[distances_m(points, rest[is_near])
                                 < scene.config.footprint_radius_m + GAP_MIN_M + _NEARER_M])

    def _gets_no_further(self, scene: Scene, station_m: float) -> bool:
        """Return whether the robot moves without getting past, such as from side to side."""
        if station_m > self._furthest[0] + _PROGRESS_M or self.phase == Passing.RETURNING:
            self._furthest = station_m, scene.now_s
        return scene.now_s - self._furthest[1] >= scene.config.replan_after_s + _TURNS_S

    def _is_stuck(self, scene: Scene) -> bool:
        here = point_of(scene.body.pose)
        if abs(here - self._progress[0]) > _PROGRESS_M:
            self._progress = here, scene.now_s
            self._plan_s = min(self._plan_s, scene.now_s + _RETRY_S)
        motion = scene.body.motion  # turning on the spot takes time too
        is_busy = motion.speed_mps >= STILL_MPS or abs(motion.yaw_rate_radps) >= _STILL_RADPS
        return scene.now_s - self._progress[1] >= scene.config.replan_after_s + _TURNS_S * is_busy
