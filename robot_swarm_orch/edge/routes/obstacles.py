# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One robot's part in obstacle reports: it reports what stops it, and checks the reports nearby.

It also backs out of an obstructed lane. Whether that pays is decided in `detours.py`.
"""

from collections import deque
from dataclasses import dataclass
from math import cos, inf
from typing import Callable, Collection, FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.reasons import Code
from robot_swarm_orch.domain.robot_reasons import BLIND, REMEMBERED, SafetyDetail, TOO_NARROW
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.routes.lane_survey import LaneSurvey, survey_range_m
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.lane_delays import directed, longest
from robot_swarm_orch.routing.obstacle_reports import (
    LaneReport, LASTS_S, OBJECT, OwnObstacles, PERSON, SOMETHING, undirected, Way)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.passing import passing_width_m
from robot_swarm_orch.types import Odometry, Reason, Safety, Scan

_REPORT_AFTER_S = 1.5  # a shorter stop is for somebody who walks by
_PERIOD_S = 0.5        # between surveys, and between decisions to turn back
_CONFIRM_AFTER_S = 2.0  # a younger report needs no confirmation by a further robot
_WATCH_S = 60.0        # a robot that has come back to an obstacle may stay before it this long
_PEER_M = 0.6          # a robot this near to the front may be what the sensors see
_MOVED_ON_M = 0.5      # a robot that has driven this far is no longer stopped
_SAME_PLACE_M = 0.15
_TURNING_RADPS = 0.3   # scans taken in a faster turn are not used
_TRAP_MAX = 30         # nodes that are searched for a way out of a one-way lane
_REPORTED_AS: Mapping[Code, str] = {
    SafetyDetail.SCAN_REMEMBERED: REMEMBERED, SafetyDetail.SCAN_TOO_NARROW: TOO_NARROW}


@dataclass
class _Stop:
    """A stop for an obstacle; `at` is where the robot is, `position` where the obstacle is."""

    lane: Way
    at: complex
    since_s: float
    seen_s: float
    position: Optional[Tuple[float, float]] = None
    is_reported: bool = False
    is_repeated: bool = False      # its last stop was at the same place
    is_hard_to_see: bool = False   # and the report was cleared in between
    turns_back: bool = False


class Obstacles:
    """
    What one robot knows of obstacles; all lanes are directed.

    edges: lanes with an obstacle that cannot be passed. lasting: those where it is expected to
    stay. closed: those where it is also still seen. delays: what each lane costs [s]. people: what
    entering each node costs [s]. behind: the nodes that the robot needs in order to turn back.
    is_bound: a vehicle may still drive its order, so it keeps `behind` but cannot turn back yet.
    """

    _came_from = -1  # the node before `_node`; backing out does not count
    is_vehicle = False  # it drives each lane with the yaw that the site's rules give it

    def __init__(self, robot: str, config: RobotConfig, peers: PeerTable, notes: OwnObstacles):
        """Report through `notes`, and read the fleet's reports from its board."""
        self.edges: FrozenSet[Way] = frozenset()
        self.lasting = self.closed = self.edges
        self.delays: Mapping[Way, float] = {}
        self.people: Mapping[int, float] = {}
        self.behind: Tuple[int, ...] = ()
        self.is_bound, self.may_turn_back = False, True
        self.vehicle_delays: Mapping[Way, float] = {}
        self._robot, self._config, self._peers, self._notes = robot, config, peers, notes
        self._reports: Mapping[Way, LaneReport] = {}
        self._site: Optional[Site] = None
        self._stop: Optional[_Stop] = None
        self._last_stop: Optional[_Stop] = None
        self._node = -1                          # the last one passed
        self._backs_along: Optional[Way] = None  # reaching its end does not show that it is free
        self._survey_due_s = self._decision_due_s = -inf

    @property
    def stopped_on(self) -> Optional[Way]:
        """Return the lane on which an obstacle has stopped the robot, if any."""
        return None if self._stop is None else self._stop.lane

    def look_out(self, now_s: float, body: Odometry, track: Track, safety: Safety) -> None:
        """Report what stops the robot, clear the lane that it has driven, and read the reports."""
        self.behind = ()
        is_stopped = (safety.reason in (Reason.SCAN, Reason.DETECTION)
                      and abs(body.motion.speed_mps) < STILL_MPS)
        if self._stop is not None:
            self._check_stop(now_s, self._stop, body, track, is_stopped)
        if is_stopped:
            self._report_stop(now_s, body, track, safety)
        if track.nodes[0] != self._node:
            lane = self._node, track.nodes[0]
            if lane != self._backs_along:
                self._came_from = self._node
                if lane in self.edges:
                    self.see_clear(now_s, lane)
            self._node, self._backs_along = track.nodes[0], None
        self._read_board(now_s, track.roadmap.site)

    def _check_stop(self, now_s: float, stop: _Stop, body: Odometry, track: Track,
                    is_stopped: bool) -> None:
        """End a stop if the robot has moved on, takes another lane, or is no longer held up."""
        if (track.nodes[:2] != stop.lane or abs(_point(body) - stop.at) > _MOVED_ON_M
                or now_s - stop.seen_s > _REPORT_AFTER_S or not (is_stopped or stop.is_reported)):
            self._stop = None
            if stop.is_reported:
                self._last_stop = stop

    def _report_stop(self, now_s: float, body: Odometry, track: Track, safety: Safety) -> None:
        edge, site, detail = track.first, track.roadmap.site, SafetyDetail.read(safety.detail)
        if edge is None or detail.code in BLIND or not site.is_street(edge.a, edge.b):
            return
        radius_m = self._config.footprint_radius_m
        front = _point(body) + radius_m * complex(edge.ux, edge.uy)
        if self._peers.near(front.real, front.imag, radius_m + _PEER_M, now_s, self._robot):
            return
        stop = self._stop = self._stop or self._new_stop(now_s, (edge.a, edge.b), _point(body))
        stop.seen_s = now_s
        if now_s - stop.since_s >= _REPORT_AFTER_S:
            by_lidar = safety.reason == Reason.SCAN and not stop.is_hard_to_see
            what = _REPORTED_AS.get(detail.code) or detail.args.get(
                'what', SOMETHING if by_lidar else OBJECT)
            stop.is_reported = True
            self._notes.report(now_s, stop.lane, what, position=stop.position,
                               since_s=stop.since_s)

    def _new_stop(self, now_s: float, lane: Way, at: complex) -> _Stop:
        """Begin a stop. An obstacle that a lidar has overlooked must not be cleared again."""
        stop, last = _Stop(lane, at, now_s, now_s), self._last_stop
        if (last is not None and last.lane == lane and now_s - last.seen_s < LASTS_S
                and abs(at - last.at) < _SAME_PLACE_M):
            stop.is_repeated = True
            stop.is_hard_to_see = last.is_hard_to_see or not (
                lane in self.delays or self._notes.board.is_cleared_by_operator(lane))
        return stop

    def _read_board(self, now_s: float, site: Site) -> None:
        board = self._notes.board
        reports = board.reports(now_s)
        if reports is self._reports and site is self._site:
            return
        self._reports, self._site = reports, site
        self.edges, self.closed = board.barred(now_s, site), board.closed(now_s, site)
        self.lasting = frozenset(one for one in self.edges if reports[undirected(one)].is_lasting)
        self.delays = longest(board.delays(now_s, site), directed(self.vehicle_delays, site))
        self.people = board.people(now_s, site)

    def expect_vehicles(self, delays: Mapping[Way, float]) -> None:
        """Take in what lanes cost because of tracked vehicles [s]."""
        if delays != self.vehicle_delays:
            self.vehicle_delays, self._site = delays, None

    def see_clear(self, now_s: float, way: Way) -> None:
        """Report that a lane is free, if an obstacle was reported on it."""
        self._notes.clear(now_s, way)

    # Checking reports by lidar

    def survey(self, now_s: float, control_s: float, body: Odometry, track: Track,
               scan: Optional[Scan]) -> None:
        """Locate what has stopped the robot, and confirm or clear the reports within sight."""
        if not (self._reports or self._stop) or now_s < self._survey_due_s or scan is None:
            return
        self._survey_due_s = now_s + _PERIOD_S
        config, age_s, stop = self._config, max(0.0, control_s - scan.taken_s), self._stop
        if (scan.frozen or age_s > config.scan_stale_s
                or abs(body.motion.yaw_rate_radps) > _TURNING_RADPS):
            return
        range_m = survey_range_m(scan)
        nearby = [one for one in self._reports.values()
                  if self._can_check(one, body, track, range_m)]
        if not nearby and stop is None:
            return
        survey = LaneSurvey(scan, age_s, body, config.footprint_radius_m, self._peers.near(
            body.pose.x_m, body.pose.y_m, inf, now_s, self._robot))
        if stop is not None and (edge := track.first) is not None:
            ahead = complex(edge.ux, edge.uy) * (config.footprint_radius_m + config.scan_margin_m)
            found = survey.obstacle_in(stop.at + 0.5 * ahead, stop.at + ahead,
                                       self._half_width_m(track.roadmap.site) + 0.1)
            stop.position = None if found is None else (found.real, found.imag)
        for report in nearby:
            self._check(now_s, report, survey, track.roadmap)

    def _can_check(self, report: LaneReport, body: Odometry, track: Track, range_m: float) -> bool:
        """Return whether a report is of something that this robot's lidar may show."""
        site = track.roadmap.site
        lanes = report.lanes(site)
        if (report.what not in (SOMETHING, PERSON) or report.ends_s is not None or not lanes
                or self.stopped_on in lanes or not site.is_street(*lanes[0])
                or site.levels.get(report.end) != site.levels.get(track.nodes[0])):
            return False
        spot = track.roadmap.edge(*lanes[0]).spot(body.pose.x_m, body.pose.y_m)
        return (abs(spot.left_m) < range_m
                and -range_m < spot.way_m < site.edge_length_m(*lanes[0]) + range_m)

    def _check(self, now_s: float, report: LaneReport, survey: LaneSurvey,
               roadmap: Roadmap) -> None:
        """Confirm or clear a report; in doubt it ages, until a robot drives up to the place."""
        lane, site = (report.start, report.end), roadmap.site
        start, end = (complex(*roadmap.points[node]) for node in lane)
        found = survey.obstacle_in(start, end, self._half_width_m(site))
        if found is None:
            if (survey.is_line_in_view(start, end) if report.position is None
                    else survey.is_spot_free(complex(*report.position))):
                self.see_clear(now_s, lane)
        elif (now_s - report.last_seen_s >= _CONFIRM_AFTER_S and self._may_confirm(site, lane)
              and survey.is_seen(found)
              and abs(found - survey.origin) < self._config.peer_radius_m):  # or an unheard robot
            self._notes.report(now_s, lane, report.what, None, report.passing_s,
                               (found.real, found.imag))

    def _may_confirm(self, site: Site, lane: Way) -> bool:
        """Return whether returns in a lane prove that it is impassable, without a try."""
        return (site.guards.keys().isdisjoint(lane)  # they may be of the closed door
                and site.barred_to(self._robot).isdisjoint(lane)  # or of a narrow lane's walls
                and lane not in site.narrow
                and sum(passing_width_m(site, *lane)) < 4.0 * self._config.footprint_radius_m)

    def _half_width_m(self, site: Site) -> float:
        """Return how near to a lane's center line an obstacle certainly stops this robot."""
        footprint = site.polygon_of(self._robot)
        if footprint is None:
            return self._config.footprint_radius_m
        along, across = zip(*footprint.polygon(False))
        return float(min(max(along), max(across), -min(across)))

    # Backing out

    def turn_back(self, now_s: float, body: Odometry, track: Track, committed: int,
                  held: Collection[int],
                  pays: Callable[[bool], bool] = lambda must_watch: True) -> bool:
        """
        Lead the track back to the node behind, once the robot has waited and that pays.

        Returns whether it has yet to be granted the nodes `behind`; until then it keeps its track.
        pays(must_watch): the argument is whether it could not watch the obstacle from that node.
        """
        stop = self._stop
        if stop is None or stop.lane not in self.edges or not self.may_turn_back:
            return False
        if abs(body.motion.speed_mps) >= STILL_MPS:  # it still needs the nodes ahead to stop
            return False
        if committed != 1 and not self.is_bound:
            if stop.turns_back:  # it is on a node, where a new route decides
                stop.turns_back, self._decision_due_s = False, now_s + self._config.replan_after_s
            return False
        back, waited_s = (stop.lane[1], stop.lane[0]), now_s - stop.since_s
        if not self._can_drive(track.roadmap.site, back):
            return False
        if (not stop.turns_back and waited_s >= self._config.replan_after_s
                and now_s >= self._decision_due_s):
            self._decision_due_s = now_s + _PERIOD_S
            stop.turns_back = pays(stop.is_repeated and waited_s < _WATCH_S)
        if not stop.turns_back:
            return False
        edge = track.roadmap.edge(*back)
        self.behind = tuple(node for node in edge.touched(
            edge.along_m(body.pose.x_m, body.pose.y_m)) if self.is_bound or node not in held)
        if not self.behind:
            track.nodes = self._backs_along = back
            self._node = back[0]
        return bool(self.behind)

    def _can_drive(self, site: Site, back: Way) -> bool:
        """Return whether the robot may return along its lane, and no load can be in the way."""
        ahead, behind = back
        # Where it has reversed in a deep lane, it may have set a load down or left one.
        if site.deep_lane_at(behind) is not None and self._came_from in (ahead, -1):
            return False
        return bool(site.driving_of(self._robot).speed_mps(*back))

    def step_out(self, roadmap: Roadmap, node: int, leads_on: Callable[[int], bool]) -> int:
        """Return the next node against one-way lanes towards one that leads on; -1 if none is."""
        first_step, queue = {node: -1}, deque([node])
        while queue and len(first_step) <= _TRAP_MAX:
            here = queue.popleft()
            for before in roadmap.into(here):
                if (before not in first_step and (before, here) not in self.edges
                        and self._has_room(roadmap.site, here, before)):
                    first_step[before] = before if here == node else first_step[here]
                    if leads_on(before):
                        return first_step[before]
                    queue.append(before)
        return -1

    def _has_room(self, site: Site, a: int, b: int) -> bool:
        """Return whether the robot fits from a to b; a one-way lane has room for one yaw."""
        if not self.is_vehicle or site.polygon_of(self._robot) is None or site.is_edge(a, b):
            return True
        rules = site.driving_of(self._robot)
        return cos(rules.yaw_rad(a, b) - rules.yaw_rad(b, a)) > 0.0


def _point(body: Odometry) -> complex:
    return complex(body.pose.x_m, body.pose.y_m)
