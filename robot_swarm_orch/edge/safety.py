# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The last filter before the base: it only slows down.

Rules, the most restrictive wins:

-   *Stand* (`_why_stand`, first match names the reason): emergency stop, inactive node, somebody
    else who drives this base, no fresh odometry, joining, fenced, pose outside the held nodes or
    no number, lease run out, load in doubt, enrolled and without an order so far, payload device
    at work, no base, no fresh scan, and with a required camera no fresh and usable image.
    Turning stops too.
-   *End of the base*: the highest v for which `v t + v^2 / 2b` fits into the straight part of the
    run; t is the base's own watchdog plus its actuation delay, so the rule holds even if this
    process dies right after. A base that is faster than that is told to slow down, and brakes.
    Backwards there is no base: nobody drives there.
-   *Scan*: what lies in the corridor ahead must stay out of the stop distance plus a margin.
    If this process hangs, the watchdog stops the base within that margin.
    Anything inside the footprint circle plus a hand's breadth stops turning as well. What no
    sensor sees counts as occupied (`ranging/coverage.py`), and the robot must be able to stop
    within the sensors' range.
-   *Low obstacles*: the robot stops where a point cloud or a depth camera still shows what lies on
    its way (`low_obstacle_rule.py`).
-   *Neighbours*: as the scan, with the circle of each neighbour where it was heard and where it
    would be by now.
-   *Camera*: while it says that the lane is blocked, the robot stops short of the end of the lane
    as it was last seen clear: how near the obstacle is nobody knows, but it was not in there. Of
    another lane than that ahead nothing was seen. With a required camera the rule holds always.
    Without a fresh and usable image the robot is slow, whatever else holds.
-   *People*: near where a robot of the fleet has just seen somebody, all are slow.
-   *Yaw rate*: never above `yaw_rate_radps`, whichever driver asks (`limit_yaw`).

Messages with values that are no numbers are refused before they get here
(`nodes/messages/wire.py`). Should one come through all the same, it stops the robot: every
comparison is written such that NaN fails towards standstill, and what lies at no known place
counts as touched.

The corridor lies along the way that is driven, round corners too, not along the heading, and is as
wide as the footprint plus a hand's breadth: robots on neighbouring nodes or lanes stay outside of
it. For a coarse lidar it is wider on straight paths (`hidden_edge_m`), and may then include them.
The margins are chosen so that a robot which follows another at full speed under movement
authority reaches the end of its base first, and never meets these two rules.
"""

from functools import lru_cache
from math import copysign, cos, hypot, inf, isfinite, sin, sqrt
from typing import Collection, Iterable, Optional, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps, wrap_rad
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.edge.low_obstacle_rule import LowObstacleRule
from robot_swarm_orch.edge.ranging.coverage import GRID_M, may_have_gaps, unseen_ahead
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import (
    Mode, Motion, Odometry, Peer, Reason, Safety, Scan, Sight, STANDSTILL)

# What counts as a hand's breadth [m].
_BREADTH_M = 0.05
_TURNS_M = _BREADTH_M + 0.02
"""Who stops so far from something can still turn there, by a noisy laser too [m]."""

_BEYOND_ANY_SCAN_M = 1000.0
SURVEY_M = 10.0  # how far `free_m` looks for unseen floor
# A camera that looked in a direction this far off saw another lane [rad].
_SAME_LANE_RAD = 0.17
# So near to where a person was seen robots are slow [m].
_NEAR_PEOPLE_M = 3.0


class Situation:
    """All that the limiter looks at, filled in by the agent each tick."""

    __slots__ = ('active', 'emergency', 'mode', 'fenced', 'inside', 'lease_left_s', 'in_doubt',
                 'working', 'odometry_age_s', 'control_s', 'now_s', 'body', 'base', 'scan',
                 'peers', 'sight', 'wanted', 'rival', 'stays', 'people', 'must_reverse',
                 'is_passing', 'steers_freely', 'margin_m')

    def __init__(self):
        """Start with the situation in which nothing is known: stand."""
        self.active = False
        self.emergency = ''                      # who latched an emergency stop; empty: nobody
        self.rival = ''                          # who else drives this base; empty: nobody
        self.stays = False                       # just enrolled, and without an order so far
        self.mode = Mode.JOINING
        self.fenced = False                      # the last boot was fenced, and no new one joined
        self.inside = False                      # the body is inside held nodes (joining: may be)
        self.lease_left_s = 0.0
        self.in_doubt = False
        self.working = False                     # the payload device works
        self.odometry_age_s = float('inf')
        self.control_s = 0.0
        self.now_s = 0.0
        self.body: Optional[Odometry] = None     # pose and speed now
        self.base: Optional[Base] = None
        self.scan: Optional[Scan] = None
        self.peers: Iterable[Peer] = ()
        self.sight: Optional[Sight] = None
        self.must_reverse = False                # the lane is driven with the camera facing away
        self.is_passing = False                  # it has the nodes to drive round an obstacle
        self.steers_freely = False               # between walls: it goes where it is heading
        self.margin_m = inf                      # to the scan, if less than `scan_margin_m`
        self.people: Collection[Tuple[float, float]] = ()  # where some were just seen [m; map]
        self.wanted: Motion = STANDSTILL


def _why_stand(s: Situation, config: RobotConfig) -> Optional[Reason]:
    """Return the first reason for which the robot may neither drive nor turn."""
    if s.emergency:
        return Reason.EMERGENCY
    if not s.active or s.mode == Mode.MANUAL:
        return Reason.INACTIVE
    if s.rival:
        return Reason.RIVAL
    if s.body is None or not is_fresh(s.odometry_age_s, config.odometry_stale_s):
        return Reason.STALE_ODOM
    if not _is_somewhere(s.body):
        return Reason.POSE
    if s.fenced:
        return Reason.FENCED
    if not s.inside:
        return Reason.POSE
    if s.mode != Mode.AUTOMATIC:
        return Reason.POSE if s.mode == Mode.LOST else Reason.JOINING
    if not s.lease_left_s > 0.0 and not config.finish_base:
        return Reason.LEASE
    if s.in_doubt:
        return Reason.IN_DOUBT
    if s.stays:
        return Reason.FIRST_ORDER
    if s.working:
        return Reason.PAYLOAD
    if s.base is None:
        return Reason.AUTHORITY
    if _scan_is_stale(s, config):
        return Reason.STALE_SCAN
    if config.camera_required and camera_fault(s.sight, s.control_s, config):
        return Reason.STALE_CAMERA
    return None


def _is_somewhere(body):
    """Return whether pose and speed are numbers."""
    pose, motion = body.pose, body.motion
    return isfinite(pose.x_m + pose.y_m + pose.yaw_rad + motion.speed_mps
                    + motion.yaw_rate_radps)


def _scan_is_stale(situation, config):
    """Return whether there is no laser scan to rely on."""
    scan = situation.scan
    if scan is None:
        return config.scan_required
    return (scan.frozen or not is_fresh(situation.control_s - scan.taken_s, config.scan_stale_s)
            or not isfinite(scan.angle_min_rad + scan.angle_step_rad) or len(scan.ranges_m) == 0)


def camera_fault(sight: Optional[Sight], control_s: float, config: RobotConfig) -> str:
    """Return why there is no camera image to rely on, '' if there is one."""
    if sight is None:
        return 'no image yet'
    if sight.trouble or sight.frozen:
        return sight.trouble or SafetyDetail.FROZEN(symptom='always the same image')
    if not is_fresh(control_s - sight.taken_s, config.camera_stale_s):
        return 'no image within camera_stale_s'
    return ''


def is_fresh(age_s: float, stale_s: float) -> bool:
    """
    Return whether a sensor value of this age by its stamp may be used.

    One from the future is as bad as an old one: a clock was set, so nobody can tell its age.
    """
    return -stale_s <= age_s <= stale_s


def wall_clearance_m(config: RobotConfig, is_ahead: bool = False) -> float:
    """
    Return how far from a node or lane a wall must be for the limiter to let a robot pass and turn.

    is_ahead: the robot drives towards the wall, as at a dead end or a corner. The distance counts
    from the center of the footprint's circle, and includes the position error.
    """
    return (config.footprint_radius_m + config.position_error_m
            + max(_TURNS_M, config.scan_margin_m if is_ahead else 0.0))


def clamp(wanted: Motion, safety: Safety) -> Motion:
    """Return the wanted motion, slowed down to what the limiter allows; never speeded up."""
    speed, rate = wanted.speed_mps, wanted.yaw_rate_radps
    if safety.stopped or not (isfinite(speed) and isfinite(rate)):
        return STANDSTILL
    limit = max(0.0, safety.speed_limit_mps)
    if abs(speed) <= limit:
        return wanted
    return Motion(limit if speed > 0.0 else -limit, rate)


def limit_yaw(wanted: Motion, max_radps: float) -> Motion:
    """Return the motion within a yaw rate limit, slowed down so that it keeps its curvature."""
    rate = wanted.yaw_rate_radps
    if not (isfinite(wanted.speed_mps) and isfinite(rate)):
        return STANDSTILL
    if abs(rate) <= max_radps:
        return wanted
    return Motion(wanted.speed_mps * (max_radps / abs(rate)), copysign(max_radps, rate))


def hidden_edge_m(ahead_m: np.ndarray, left_m: np.ndarray, step_rad: float) -> np.ndarray:
    """
    Return how much wider the corridor is for some returns of a coarse lidar.

    An object that faces the robot may end anywhere before the next beam, and the corridor allows
    for only a hand's breadth. The result fades towards the robot's side, so it never stops it.
    """
    slant = np.minimum(left_m ** 2 / np.maximum(ahead_m ** 2, 1e-6), 1.0)
    return np.maximum(ahead_m * (1.0 + slant) * abs(step_rad) - _BREADTH_M, 0.0)


@lru_cache(maxsize=2048)
def scan_detail(distance_m: float, is_blind: bool = False) -> str:
    """Return the laser's detail. It is needed on each tick, so round the distance to 0.01 m."""
    code = SafetyDetail.SCAN_BLIND if is_blind else SafetyDetail.SCAN_OBSTACLE
    return code(distance_m=distance_m)


class Limiter:
    """Judges one robot's situation each tick."""

    loaded_mps = inf  # the speed limit for the load that the robot may be carrying
    steer_max_rad = inf  # how far from its lane's direction the robot may aim
    is_held_for_yaw = False  # it may only turn, until its yaw fits the lane ahead

    def __init__(self, config: RobotConfig):
        """Work by the limits in `config`."""
        self.config = config
        self.react_s = config.tick_s + config.actuation_delay_s  # of a process that is on time
        self.obstacle_room_m = inf  # how far the base may still move, as of the last `limit`
        self._margin_m = config.scan_margin_m
        self._rays = (None, None, None)
        self._rules = (self.low_obstacle_rule(), self._scan, self._range, self._peers,
                       self._people)
        # A robot without a camera pays nothing for those that have one.
        if config.camera:
            self._rules += (self._camera, self._blind_camera)

    def low_obstacle_rule(self) -> LowObstacleRule:
        """Return the rule for point clouds and depth cameras, for this body."""
        return LowObstacleRule(self.config, self._body, self._obstacle_m, self._approach_mps,
                               self._bars_turn)

    def limit(self, situation: Situation) -> Safety:
        """
        Return the allowed speed and the reason that limits it most, NONE if none does.

        To stop at a bend or at the goal is driving as wanted: it is not named as a reason.
        """
        self.obstacle_room_m = inf
        self._margin_m = min(self.config.scan_margin_m, situation.margin_m)
        reason = _why_stand(situation, self.config)
        if reason is not None:
            return Safety(0.0, reason, True, situation.emergency
                          if reason == Reason.EMERGENCY else '')
        limit, reason, detail = self._authority(situation), Reason.AUTHORITY, ''
        if situation.wanted.speed_mps != 0.0 or situation.wanted.yaw_rate_radps != 0.0:
            for rule in self._rules:
                allowed, why, name, stand = rule(situation)
                if stand:
                    return Safety(0.0, why, True, name)
                if allowed < limit:
                    limit, reason, detail = allowed, why, name
        limit = min(limit, self.config.speed_mps, self.loaded_mps)
        slows = limit < max(abs(situation.wanted.speed_mps), 1e-3) and limit < self.loaded_mps or (
            situation.wanted.speed_mps == 0.0
            and situation.base.has_moved_up(situation.body, self.config.position_error_m))
        if not slows or (reason == Reason.AUTHORITY and not situation.base.waits
                         and situation.wanted.speed_mps >= 0.0):
            reason = Reason.NONE if situation.lease_left_s > 0.0 else Reason.LEASE
            detail = ''
        return Safety(limit, reason, False, detail)

    def looks(self, scan: Optional[Scan], way_rad: float) -> bool:
        """Return whether the laser sees far enough, `way_rad` from ahead, or need not."""
        if scan is None:
            return not self.config.scan_required
        needed_m = self._needed_m(min(self.config.speed_mps, self.loaded_mps))
        return self._hidden_m(scan, way_rad, needed_m) >= needed_m

    def free_m(self, scan: Scan, way_rad: float) -> float:
        """Return how far the footprint may go by the laser alone, `way_rad` from ahead [m]."""
        ranges, radius = np.asarray(scan.ranges_m), self.config.footprint_radius_m
        return min(self._ahead_m(scan, ranges, -way_rad, radius),
                   self._hidden_m(scan, way_rad, SURVEY_M))

    def _authority(self, s):
        """Return the speed at which the base ends no sooner than the stop, whoever commands it."""
        if s.base.is_empty or s.wanted.speed_mps < 0.0:
            return 0.0
        return s.base.limit_mps(s.body.pose.x_m, s.body.pose.y_m, self.config)

    def _scan(self, s):
        """Return (speed, reason, detail, stand) by what the laser scan sees."""
        scan, config, body = s.scan, self.config, s.body
        if scan is None:
            return config.speed_mps, Reason.SCAN, '', False
        ranges = np.asarray(scan.ranges_m)
        nearest = float(ranges[ranges.argmin()])  # faster than `min`
        if nearest != nearest:  # some beams measured nothing
            if config.scan_required and np.isnan(ranges).all():
                return 0.0, Reason.SCAN, scan_detail(0.0, True), True
            nearest = float(np.fmin.reduce(ranges, initial=_BEYOND_ANY_SCAN_M))
        radius = config.footprint_radius_m
        if nearest < radius + _BREADTH_M:
            return 0.0, Reason.SCAN, scan_detail(round(nearest, 2)), True
        if s.wanted.speed_mps <= 0.0:
            return config.speed_mps, Reason.SCAN, '', False
        speed, age = body.motion.speed_mps, max(0.0, s.control_s - scan.taken_s)
        needed_m = self._needed_m(max(speed, s.wanted.speed_mps)) + speed * age
        turn = wrap_rad(body.pose.yaw_rad - body.motion.yaw_rate_radps * age - self._way(s))
        hidden = self._hidden_m(scan, -turn, needed_m)
        if min(nearest, hidden) > needed_m + radius:
            self.obstacle_room_m = min(nearest, hidden) - radius - speed * age - _BREADTH_M
            return config.speed_mps, Reason.SCAN, '', False
        if s.base.corner is not None and s.base.turns_soon(body.pose):
            ahead = self._round_m(s, ranges, turn + self._way(s))
        else:
            ahead = self._ahead_m(scan, ranges, turn, radius, scan.angle_step_rad)
        is_blind = hidden < ahead
        if is_blind:
            ahead = hidden
        return (self._approach_mps(ahead - speed * age, self._margin_m), Reason.SCAN,
                scan_detail(round(float(ahead), 2), is_blind), False)

    def _range(self, s):
        """Return (speed, reason, detail, stand) by how far the laser sees."""
        scan, config = s.scan, self.config
        if scan is None or not config.scan_required or s.wanted.speed_mps <= 0.0:
            return config.speed_mps, Reason.SCAN, '', False
        room = (scan.range_max_m - config.footprint_radius_m
                - s.body.motion.speed_mps * max(0.0, s.control_s - scan.taken_s))
        allowed = self._approach_mps(room, config.scan_margin_m)
        return (allowed, Reason.SCAN,
                SafetyDetail.SCAN_SHORT_RANGE(range_m=scan.range_max_m)
                if allowed < config.speed_mps else '', False)

    def _approach_mps(self, gap_m: float, margin_m: float) -> float:
        """Return the speed that keeps a margin to an obstacle, and avoids it if ticks stop."""
        config = self.config
        gap_m = min(gap_m, _BEYOND_ANY_SCAN_M) if gap_m > 0.0 else 0.0
        room_m = gap_m - min(margin_m, _BREADTH_M)
        self.obstacle_room_m = min(self.obstacle_room_m, room_m)
        return min(stoppable_speed_mps(gap_m - margin_m, self.react_s, config.brake_mps2),
                   stoppable_speed_mps(room_m, config.react_s, config.brake_mps2))

    def _needed_m(self, speed):
        """Return how much free floor the robot needs ahead at a speed."""
        config = self.config
        return max(stop_distance_m(speed, self.react_s, config.brake_mps2) + config.scan_margin_m,
                   stop_distance_m(speed, config.react_s, config.brake_mps2) + _BREADTH_M)

    def _hidden_m(self, scan, way, length_m):
        """Return how far the footprint may go until it meets unseen floor within `length_m`."""
        radius = self.config.footprint_radius_m
        if not (self.config.scan_required and may_have_gaps(scan)):
            return _BEYOND_ANY_SCAN_M
        places = unseen_ahead(scan, way, radius, radius, radius + _BREADTH_M, length_m)
        room = places.real - GRID_M - np.sqrt(np.maximum(radius ** 2 - places.imag ** 2, 0.0))
        return max(0.0, float(room.min(initial=_BEYOND_ANY_SCAN_M)) - 1e-9)

    def _ahead_m(self, scan, ranges, turn, radius, step_rad=0.0):
        """Return how far the footprint may go along the corridor before it meets a scan point."""
        return self._corridor_m(*self._points(scan, ranges), turn, radius, step_rad)

    def _corridor_m(self, x, y, turn, radius, step_rad=0.0):
        """
        Return the same for any points, which `turn` brings into the frame of the corridor.

        Of a point at the side a robot that stops short of it can still turn. step_rad: between
        the beams that found the points.
        """
        along, left = x * cos(turn) - y * sin(turn), x * sin(turn) + y * cos(turn)
        half_widths = radius + _BREADTH_M + hidden_edge_m(along, left, step_rad)
        hit = (np.abs(left) < half_widths) & (along > 0.0)
        left = left[hit]
        if not left.size:
            return _BEYOND_ANY_SCAN_M
        left = left ** 2
        turning = np.sqrt(np.maximum((radius + _TURNS_M) ** 2 - left, 0.0))
        near = np.maximum(np.sqrt(np.maximum(radius ** 2 - left, 0.0)),
                          turning - self._margin_m)
        return float((along[hit] - near).min())

    def _round_m(self, s, ranges, yaw):
        """Return how far the footprint may go round a corner before it meets a scan point."""
        x, y = self._points(s.scan, ranges)
        return min(_BEYOND_ANY_SCAN_M, s.base.room_m(
            s.body.pose, x * cos(yaw) - y * sin(yaw), x * sin(yaw) + y * cos(yaw),
            self.config.footprint_radius_m + _TURNS_M))

    def _points(self, scan, ranges):
        """Return where the scan saw something, from the robot: x ahead, y to the left [m]."""
        key = (scan.angle_min_rad, scan.angle_step_rad, len(ranges))
        if self._rays[0] != key:
            angles = scan.angle_min_rad + scan.angle_step_rad * np.arange(len(ranges))
            self._rays = (key, np.cos(angles), np.sin(angles))
        ranges = np.fmin(ranges, _BEYOND_ANY_SCAN_M)
        return ranges * self._rays[1], ranges * self._rays[2]

    def _camera(self, s):
        """Return (speed, reason, detail, stand) by what the camera saw of the lane."""
        sight, config = s.sight, self.config
        if sight is None or not (self._camera_leads(s)
                                 and (sight.blocked or config.camera_required)):
            return config.speed_mps, Reason.DETECTION, '', False
        room = self._seen_clear_m(s, sight)
        word = ('lane not yet confirmed clear' if not sight.blocked
                else SafetyDetail.OBJECT_AHEAD(what=sight.what, confidence=sight.sure)
                if sight.what else f'lane blocked ({sight.sure:.2f})')
        return self._approach_mps(room, config.camera_margin_m), Reason.DETECTION, word, False

    def _bars_turn(self, s, points):
        """Return whether points, from its centre [m; map], keep the robot from turning."""
        return False

    def _body(self):
        """Return the robot's outline as it is loaded."""
        return Outline(self.config.footprint_radius_m)

    def _obstacle_m(self, s, x, y):
        """Return how far the footprint may go before it meets points, from its centre [m; map]."""
        pose, radius = s.body.pose, self.config.footprint_radius_m
        if s.base.corner is not None and s.base.turns_soon(pose):
            return s.base.room_m(pose, x, y, radius + _TURNS_M)
        return self._corridor_m(x, y, -self._way(s), radius)

    def _blind_camera(self, s):
        """Return (speed, reason, detail, stand) by whether the camera sees at all."""
        config = self.config
        fault = self._camera_leads(s) and camera_fault(s.sight, s.control_s, config)
        if not fault:
            return config.speed_mps, Reason.DETECTION, '', False
        return (config.camera_blind_mps, Reason.DETECTION, SafetyDetail.CAMERA_BLIND(fault=fault),
                False)

    def _camera_leads(self, s):
        """Return whether the robot wants to drive the way that the camera is responsible for."""
        return s.wanted.speed_mps > 0.0 and (self.config.camera_required or not s.must_reverse)

    def _people(self, s):
        """Return (speed, reason, detail, stand) by where people were just seen."""
        config = self.config
        if not s.people:
            return config.speed_mps, Reason.DETECTION, '', False
        pose = s.body.pose
        away_m = min(hypot(x - pose.x_m, y - pose.y_m) for x, y in s.people) - _NEAR_PEOPLE_M
        return (sqrt(config.people_mps ** 2 + 2.0 * config.brake_mps2 * max(0.0, away_m)),
                Reason.DETECTION, 'a person was detected nearby', False)

    def _seen_clear_m(self, s, sight):
        """Return how far the footprint may go in the lane as it was last seen clear."""
        clear, way = sight.clear_at, self._way(s)
        if clear is None or not isfinite(sight.lane_m + clear.x_m + clear.y_m):
            return 0.0
        if not abs(wrap_rad(clear.yaw_rad - way)) <= _SAME_LANE_RAD:
            return 0.0
        pose = s.body.pose
        c, n = cos(way), sin(way)
        x, y = pose.x_m - clear.x_m, pose.y_m - clear.y_m
        body = self._body()
        right, left = body.sides_m
        if not right <= y * c - x * n <= left:
            return 0.0
        return sight.lane_m - body.reach_m(way - clear.yaw_rad) - max(0.0, x * c + y * n)

    def _way(self, s):
        """Return the direction of driving: of the edge, or the heading where there is none."""
        if s.steers_freely:
            return s.body.pose.yaw_rad
        if s.base.corner is not None:
            return s.base.spot(s.body.pose.x_m, s.body.pose.y_m).yaw_rad
        ahead = s.base.ahead
        return ahead.yaw_rad if ahead is not None else s.body.pose.yaw_rad

    def _peers(self, s):
        """Return (speed, reason, detail, stand) by where the neighbours are."""
        config, pose = self.config, s.body.pose
        best, who = _BEYOND_ANY_SCAN_M, ''
        if s.wanted.speed_mps <= 0.0:
            return config.speed_mps, Reason.PEER, '', False
        way = self._way(s)
        c, n = cos(way), sin(way)
        turns = s.base.corner is not None and s.base.turns_soon(pose)
        for peer in s.peers:
            gap = config.footprint_radius_m + peer.footprint_radius_m
            x, y = peer.pose.x_m - pose.x_m, peer.pose.y_m - pose.y_m
            age_s = s.now_s - peer.heard_s
            drift = peer.motion.speed_mps * max(0.0, age_s)
            if not isfinite(x + y + gap + age_s + drift + peer.pose.yaw_rad):
                return 0.0, Reason.PEER, peer.robot, False
            yaw = peer.pose.yaw_rad
            drifted = ((x + drift * cos(yaw), y + drift * sin(yaw)),) if drift else ()
            for x, y in ((x, y), *drifted):
                room = (_contact_round_m(s.base, pose, x, y, gap) if turns
                        else _contact_m(x * c + y * n, y * c - x * n, gap))
                if room < best:
                    best, who = room, peer.robot
        allowed = stoppable_speed_mps(best - config.peer_margin_m, self.react_s,
                                      config.brake_mps2)
        return allowed, Reason.PEER, who, False


def _contact_round_m(base, pose, x, y, gap):
    """Return how far one may go round a corner until it would touch a circle, given from here."""
    if not base.corner.is_near(x + pose.x_m, y + pose.y_m, gap + _BREADTH_M):
        return inf
    return base.room_m(pose, np.array([x]), np.array([y]), gap + _BREADTH_M)


def _contact_m(along, left, gap):
    """Return how far one may go ahead until two circles, `gap` apart at contact, would touch."""
    if along <= 0.0 or abs(left) >= gap + _BREADTH_M:
        return _BEYOND_ANY_SCAN_M
    return along - sqrt(max(gap * gap - left * left, 0.0))
