# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The safety limiter on a site with polygon footprints: rules of `safety.py` in another form.

-   *Yaw envelope*: lock sets assume that a polygon robot has the yaw of its lane, except at a node
    where it may turn. Outside that envelope it stops, and turns back only if a jump of its pose
    explains that. It drives only onto lanes whose envelope it is in, and turns no faster than it
    could stop inside the envelope if this process died.
-   *Scan*: the corridor is the polygon, as it is oriented now, moved along the lane; turning stops
    before the polygon would meet a point. A turn sweeps new space on all sides, so a robot with a
    blind sector near its body only steers within the envelope.
-   *Neighbors*: the same corridor, against the outline of each neighbor.
-   *Depth*: as the scan. *Camera*: distances count from the polygon's front.
"""

from functools import lru_cache
from math import ceil, copysign, cos, inf, isfinite, pi, sin
from typing import Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps, wrap_rad
from robot_swarm_orch.edge.ranging.coverage import GRID_M, may_have_gaps, unseen, unseen_ahead
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.safety import hidden_edge_m, Limiter, scan_detail, Situation, SURVEY_M
from robot_swarm_orch.edge.track.goal_regions import yaw_jump_rad
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.footprints import Polygon
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Motion, Odometry, Reason, Safety, Scan
from scipy.spatial import ConvexHull

# Of yaw_error_rad, the measured yaw may use the first share and is steered within the second.
MEASURED_SHARE, _STEERED_SHARE = 0.75, 0.65
_BREADTH_M = 0.05
_TURN_GAP_M = 0.1  # a wider gap between beams near the body prevents turning
_FAR_M = 1000.0
_STEP_M = 0.05  # between the points of an outline, and between the poses of a turn

Verdict = Tuple[float, Reason, str, bool]


class PolygonLimiter(Limiter):
    """Limits a robot that has a polygon, or a round one among such robots."""

    def __init__(self, config: RobotConfig, site: Site, robot: str, uses_cmd_vel: bool = True):
        """
        Work by the footprints of a site.

        uses_cmd_vel: False for a vehicle that turns by itself, to the yaw of the lane ahead.
        """
        super().__init__(config)
        self._driving = None if uses_cmd_vel else site.driving_of(robot)
        self._site, self._footprint = site, site.polygon_of(robot)
        self._kind = kind = site.kind_of_robot(robot)
        self._yaws = site.body_yaws.get(kind.name, {}) if kind else {}
        self._error_rad = self._footprint.yaw_error_rad if self._footprint else inf
        self.steer_max_rad = _STEERED_SHARE * self._error_rad
        self._polygon: Polygon = ()
        self._lead_rad, self._tolerance_m, self._node_m = 0.0, 0.0, inf
        self._envelope: Sequence[float] = ()
        self._rates = [0.0, 0.0]  # highest yaw rate to the left and to the right
        self._turn_detail = ''    # what the scan has near the body, if anything
        self._is_passing = False
        self._is_blind = False    # something near the body could be unseen

    @property
    def is_at_turning_node(self) -> bool:
        """Return whether the robot was last seen at a node where it may turn."""
        return self._node_m < inf

    def allows_yaw(self, a: int, b: int, yaw_rad: float) -> bool:
        """Return whether the body may have a yaw on the lane between two nodes."""
        return self._fits(self._yaws.get((min(a, b), max(a, b)), ()), yaw_rad, MEASURED_SHARE)

    def locate(self, where: RoadmapPosition, held: Sequence[int], seen: Optional[Odometry],
               true_yaw_rad: float, is_empty: bool) -> None:
        """
        Note the envelope and the body for this tick.

        seen: odometry, whose yaw is that of the leading end. true_yaw_rad: that of the front.
        """
        self._envelope, self._node_m = (), inf
        if self._footprint is None or seen is None or where.track is None:
            return
        self._polygon = self._footprint.polygon(not is_empty)
        self._lead_rad = true_yaw_rad - seen.pose.yaw_rad
        self._tolerance_m = self.config.position_error_m - seen.pose_error_m
        nodes, self._is_passing = where.track.nodes[:2], where.is_passing
        if where.is_passing or where.roadmap.site.free_zone_at(nodes[0]) is not None:
            self._node_m, self._tolerance_m = 0.0, inf  # it has its whole circle there
            return
        self._envelope = self._yaws.get(tuple(sorted(nodes)), ())
        for node in nodes:
            off_m = where.roadmap.off_node_m(node, seen.pose.x_m, seen.pose.y_m)
            if node in held and off_m <= self._tolerance_m:
                if (node,) in self._yaws:
                    self._envelope = self._yaws[node,]
                else:
                    self._node_m = off_m

    def limit(self, situation: Situation) -> Safety:
        """Return the allowed speed, and note the allowed yaw rates for `limit_turn`."""
        self._rates, self._turn_detail, self._is_blind = [inf, inf], '', False
        safety, body = super().limit(situation), situation.body
        if self._footprint is None or safety.stopped or body is None:
            return safety
        config, yaw = self.config, body.pose.yaw_rad + self._lead_rad
        if self._node_m == inf and not self._is_in_envelope(situation, yaw):
            return Safety(0.0, Reason.POSE, not self._allow_turning_back(yaw, body),
                          'the heading is outside the yaw envelope here')
        aligned_mps = self._aligned_mps(situation, body, yaw)
        speed, self.is_held_for_yaw = min(safety.speed_limit_mps, aligned_mps), aligned_mps == 0.0
        fastest = max(abs(body.motion.speed_mps), min(speed, abs(situation.wanted.speed_mps)))
        if self._is_blind or not self._node_m + stop_distance_m(
                fastest, config.react_s + max(0.0, situation.odometry_age_s),
                config.brake_mps2) <= self._tolerance_m:
            for side, sign in enumerate((1.0, -1.0)):
                self._rates[side] = min(self._rates[side], stoppable_speed_mps(
                    self._room_rad(yaw, sign), config.react_s, config.yaw_acceleration_radps2))
        rate = situation.wanted.yaw_rate_radps
        only_turns = speed == 0.0 or self._is_blind and situation.wanted.speed_mps == 0.0
        if self._turn_detail and rate and only_turns and self._rates[rate < 0.0] < 1e-6:
            return Safety(0.0, Reason.SCAN, False, self._turn_detail)
        return Safety(speed, safety.reason, False, safety.detail)

    def limit_turn(self, motion: Motion) -> Motion:
        """Return a motion with no more yaw rate than the last call of `limit` allows."""
        return Motion(motion.speed_mps,
                      max(-self._rates[1], min(self._rates[0], motion.yaw_rate_radps)))

    def _is_in_envelope(self, s: Situation, yaw: float) -> bool:
        """Return whether the yaw is allowed here, and a vehicle will not be told to turn back."""
        ahead = s.base.ahead if s.base else None
        return self._fits(self._envelope, yaw, MEASURED_SHARE) and (
            self._driving is None or ahead is None
            or abs(wrap_rad(self._driving.yaw_rad(ahead.a, ahead.b, yaw) - yaw)) < 0.25 * pi)

    def _allow_turning_back(self, yaw: float, body: Odometry) -> bool:
        """Allow only the turn into an envelope that a jump of the pose has left; False if none."""
        config = self.config
        off = min((wrap_rad(one - yaw) for one in self._envelope), key=abs, default=inf)
        jump_rad = min(yaw_jump_rad(body), MEASURED_SHARE * self._error_rad)
        if not 0.0 < abs(off) - MEASURED_SHARE * self._error_rad <= jump_rad:
            return False
        side = int(off < 0.0)
        self._rates[1 - side] = 0.0
        self._rates[side] = min(self._rates[side], stoppable_speed_mps(
            abs(off) + self.steer_max_rad, config.react_s, config.yaw_acceleration_radps2))
        self.is_held_for_yaw = True
        return self._driving is None

    def _fits(self, yaws: Sequence[float], yaw: float, share: float) -> bool:
        return any(abs(wrap_rad(yaw - one)) <= share * self._error_rad for one in yaws)

    def _room_rad(self, yaw: float, sign: float) -> float:
        """Return how far the body may turn to one side within the envelope."""
        offs = (sign * wrap_rad(one - yaw) for one in self._envelope)
        return max((off + self.steer_max_rad for off in offs
                    if abs(off) <= MEASURED_SHARE * self._error_rad), default=0.0)

    def _rest_yaw_rad(self, yaw: float, rate: float, delay_s: float) -> float:
        """Return the yaw at which a turn ends if braking begins after a delay."""
        return yaw + copysign(
            stop_distance_m(abs(rate), delay_s, self.config.yaw_acceleration_radps2), rate)

    def _aligned_mps(self, s: Situation, body: Odometry, yaw: float) -> float:
        """Return the speed that stops the robot before any lane that its yaw does not fit."""
        if self._is_passing:
            return inf
        if self._driving is None and cos(self._way(s) - body.pose.yaw_rad) < 0.0:
            return 0.0  # it must turn round first, which a plugin's request does not show
        config, room_m = self.config, 0.0
        rests = self._rest_yaw_rad(yaw, body.motion.yaw_rate_radps, config.actuation_delay_s)
        for number, edge in enumerate(s.base.edges if s.base else ()):
            if not all(self.allows_yaw(edge.a, edge.b, one) for one in (yaw, rests)):
                return stoppable_speed_mps(room_m, config.react_s, config.brake_mps2)
            room_m += edge.length_m
            if number == 0 and s.base:
                room_m += s.base.slack_m - edge.along_m(body.pose.x_m, body.pose.y_m)
        return inf

    def free_m(self, scan: Scan, way_rad: float, turns: bool = True) -> float:
        """Return how far the body may go by the laser alone [m]; turns: to face that way first."""
        if not self._polygon:
            return super().free_m(scan, way_rad)
        ranges = np.asarray(scan.ranges_m)
        x, y = self._points(scan, ranges)
        body_way = 0.0 if turns else way_rad
        return min(_travel_m(self._polygon, (x + 1j * y) * _turn(body_way - way_rad), body_way),
                   self._unseen_m(scan, way_rad, body_way, SURVEY_M))

    def _scan(self, s: Situation) -> Verdict:
        scan, config, body = s.scan, self.config, s.body
        if not self._polygon or scan is None or body is None:
            return super()._scan(s)
        ranges, age = np.asarray(scan.ranges_m), max(0.0, s.control_s - scan.taken_s)
        if (ranges <= 0.0).any():  # too near to measure
            return 0.0, Reason.SCAN, '0.00 m', True
        x, y = self._points(scan, ranges)
        turned = body.motion.yaw_rate_radps * age
        points = (x + 1j * y) * _turn(-self._lead_rad - turned)
        near = self._avoid_turning_into(points)
        if len(near):
            detail = scan_detail(round(float(np.abs(near).min()), 2))
            if _touches(self._polygon, near).any():
                return 0.0, Reason.SCAN, detail, True
            self._turn_detail = detail
        blind_m = self._blind_from_m(scan)
        if blind_m < inf:
            self._is_blind, self._turn_detail = True, scan_detail(round(float(blind_m), 2), True)
        if s.wanted.speed_mps <= 0.0:
            return config.speed_mps, Reason.SCAN, '', False
        way = self._way(s) - body.pose.yaw_rad
        edges = self._with_hidden_edges(points, way - self._lead_rad, scan.angle_step_rad)
        ahead = _travel_m(self._polygon, edges, way - self._lead_rad)
        speed = max(body.motion.speed_mps, s.wanted.speed_mps)
        hidden = self._unseen_m(scan, way + turned, way - self._lead_rad,
                                self._needed_m(speed) + speed * age)
        room = min(ahead, hidden) - body.motion.speed_mps * age
        return (self._approach_mps(room, self._margin_m), Reason.SCAN,
                scan_detail(round(float(min(ahead, hidden)), 2), hidden < ahead), False)

    def _with_hidden_edges(self, points: np.ndarray, way: float, step_rad: float) -> np.ndarray:
        """Return points in the body's frame, as near to its path as their objects may reach."""
        seen = points * _turn(-way)
        beyond_m = seen.real - self.config.footprint_radius_m  # the front may be that far ahead
        edges_m = hidden_edge_m(beyond_m, seen.imag, step_rad)
        return np.asarray(points - 1j * np.clip(seen.imag, -edges_m, edges_m) * _turn(way))

    def _bars_turn(self, s: Situation, points: np.ndarray) -> bool:
        if not self._polygon or s.body is None:
            return False
        self._avoid_turning_into(points * _turn(-s.body.pose.yaw_rad - self._lead_rad))
        return not (s.wanted.speed_mps or self._rates[s.wanted.yaw_rate_radps < 0.0])

    def _body(self) -> Outline:
        return Outline(self.config.footprint_radius_m, self._polygon)

    def _obstacle_m(self, s: Situation, x: np.ndarray, y: np.ndarray) -> float:
        if not self._polygon or s.body is None:
            return super()._obstacle_m(s, x, y)
        yaw = s.body.pose.yaw_rad + self._lead_rad
        return _travel_m(self._polygon, (x + 1j * y) * _turn(-yaw), self._way(s) - yaw)

    def _avoid_turning_into(self, points: np.ndarray) -> np.ndarray:
        """Lower the yaw rates for points in the body's frame; return those within its reach."""
        near = points[np.abs(points) < self.config.footprint_radius_m + 2.0 * _BREADTH_M]
        if len(near):
            self._rates = [min(rate, self._turn_radps(near, sign))
                           for rate, sign in zip(self._rates, (1.0, -1.0))]
        return near

    def _blind_from_m(self, scan: Scan) -> float:
        """Return the distance to the nearest unseen place that a turn would sweep, if any."""
        if not (self.config.scan_required and may_have_gaps(scan)):
            return inf
        places = _swept(self._polygon, self.config.footprint_radius_m) * _turn(self._lead_rad)
        return float(np.abs(unseen(scan, places, _TURN_GAP_M)).min(initial=inf))

    def _turn_radps(self, points: np.ndarray, sign: float) -> float:
        """Return the yaw rate at which a turn to one side stops before any of some points."""
        config = self.config
        step = _STEP_M / config.footprint_radius_m
        angles = np.arange(step, step + stop_distance_m(
            config.yaw_rate_radps, config.react_s, config.yaw_acceleration_radps2), step)
        hit = _touches(self._polygon, np.exp(-1j * sign * angles)[:, None] * points).any(axis=1)
        if not hit.any():
            return inf
        return stoppable_speed_mps(float(angles[hit][0]) - step, config.react_s,
                                   config.yaw_acceleration_radps2)

    def _unseen_m(self, scan: Scan, way: float, body_way: float, length_m: float) -> float:
        """Return the way to unseen floor; the directions are from the scan's and body's x axis."""
        if not (self.config.scan_required and may_have_gaps(scan)):
            return _FAR_M
        corners = _outline(self._polygon) * _turn(-body_way)
        front = float(corners.real.max())
        places = _turn(body_way) * unseen_ahead(
            scan, way, _shoulder_m(self._polygon, cos(body_way) < 0.0), front,
            float(np.abs(corners.imag).max()) + _BREADTH_M, length_m)
        if not len(places):
            return _FAR_M
        places = places[~_touches(self._polygon, places)]
        return max(0.0, _travel_m(self._polygon, places, body_way) - _BREADTH_M - GRID_M)

    def _peers(self, s: Situation) -> Verdict:
        config, best, who = self.config, _FAR_M, ''
        if s.wanted.speed_mps <= 0.0 or s.body is None:
            return config.speed_mps, Reason.PEER, '', False
        pose, way = s.body.pose, self._way(s)
        yaw = pose.yaw_rad + self._lead_rad
        for peer in s.peers:
            at = complex(peer.pose.x_m - pose.x_m, peer.pose.y_m - pose.y_m)
            age_s = s.now_s - peer.heard_s
            drift = peer.motion.speed_mps * max(0.0, age_s)
            if not isfinite(abs(at) + age_s + drift + peer.pose.yaw_rad + peer.footprint_radius_m):
                return 0.0, Reason.PEER, peer.robot, False
            seen = at * _turn(-way)
            reach = config.footprint_radius_m + peer.footprint_radius_m + abs(drift) + _BREADTH_M
            if abs(seen.imag) > reach or seen.real < -reach:
                continue
            footprint = self._site.polygon_of(peer.robot)
            outline = _outline(footprint.polygon(peer.carrying) if footprint
                               else _circle(peer.footprint_radius_m))
            points = at + np.concatenate([outline, outline + drift]) * _turn(peer.pose.yaw_rad)
            room_m = _travel_m(self._polygon or _circle(config.footprint_radius_m),
                               points * _turn(-yaw), way - yaw)
            if room_m < best:
                best, who = room_m, peer.robot
        return (stoppable_speed_mps(best - config.peer_margin_m, self.react_s, config.brake_mps2),
                Reason.PEER, who, False)


def _turn(angle_rad: float) -> complex:
    return complex(cos(angle_rad), sin(angle_rad))


@lru_cache(maxsize=64)
def _circle(radius_m: float) -> Polygon:
    """Return a polygon around a circle."""
    reach_m = max(radius_m, _STEP_M) / cos(pi / 24)
    return tuple((reach_m * cos(k * pi / 12), reach_m * sin(k * pi / 12)) for k in range(24))


@lru_cache(maxsize=64)
def _outline(polygon: Polygon) -> np.ndarray:
    """Return points along the sides of a polygon, as x + iy."""
    corners = [complex(*corner) for corner in polygon]
    return np.concatenate([np.linspace(a, b, ceil(abs(b - a) / _STEP_M), endpoint=False)
                           for a, b in zip(corners, corners[1:] + corners[:1])])


@lru_cache(maxsize=64)
def _swept(polygon: Polygon, radius_m: float) -> np.ndarray:
    """Return places all over the floor that a turn on the spot sweeps, outside the polygon."""
    places = np.concatenate([
        ring_m * np.exp(1j * np.arange(0.0, 2.0 * pi, GRID_M / ring_m))
        for ring_m in np.arange(radius_m + _BREADTH_M, 0.5 * GRID_M, -GRID_M)])
    return np.asarray(places[~_touches(polygon, places)])


@lru_cache(maxsize=64)
def _shoulder_m(polygon: Polygon, backwards: bool) -> float:
    """Return how far ahead a polygon has its full width; things can stand beside a taper."""
    points = _outline(polygon) * (-1.0 if backwards else 1.0)
    return max(0.0, min(float(points.real[side >= side.max() - _BREADTH_M].max())
                        for side in (points.imag, -points.imag)))


@lru_cache(maxsize=64)
def _sides(polygon: Polygon) -> Tuple[np.ndarray, np.ndarray]:
    """Return conjugate normals and offsets of half-planes around a polygon and its margin."""
    hull = ConvexHull(polygon).equations
    normals = np.concatenate([hull[:, 0] - 1j * hull[:, 1], np.exp(0.25j * pi * np.arange(8))])
    return normals, (_outline(polygon)[:, None] * normals).real.max(axis=0) + _BREADTH_M


def _touches(polygon: Polygon, points: np.ndarray) -> np.ndarray:
    """Return for each point whether it is within the margin around a polygon."""
    normals, offsets = _sides(polygon)
    return np.asarray(((points[..., None] * normals).real < offsets).all(axis=-1))


def _travel_m(polygon: Polygon, points: np.ndarray, way_rad: float) -> float:
    """Return how far a polygon may move in a direction of its own frame until it meets a point."""
    normals, offsets = _sides(polygon)
    reach_m = 1.1 * offsets.max()  # of the octagon among the half-planes
    points = points[np.abs((points * _turn(-way_rad)).imag) < reach_m]
    rate = (_turn(way_rad) * normals).real
    rate[np.abs(rate) < 1e-9] = 1e-9
    way = ((points[:, None] * normals).real - offsets) / rate
    enters, leaves = way[:, rate > 0.0].max(axis=1), way[:, rate < 0.0].min(axis=1)
    met = (enters < leaves) & (enters + leaves > 0.0)
    return float(enters[met].min(initial=_FAR_M)) + _BREADTH_M
