# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One robot's mind: `RobotAgent.phases` is the whole flow, from what it senses to what it tells.

sense -> hear -> work -> route -> authority -> motion -> safety -> tell

The agent has no clock, no network and no ROS: the caller passes in what is new, publishes what
comes out, and calls it every `tick_s`. It needs no coordinators to be safe: without their words it
stands, and brakes inside what it already holds.
"""

from dataclasses import replace
from math import hypot, nan
from random import Random
from typing import Iterable, Iterator, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS, why_too_large
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.bidding import bid_of
from robot_swarm_orch.edge.cluster_binding import ClusterBinding
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.late_commands import StoppingRoom
from robot_swarm_orch.edge.control.motion import Follower, Reckoner
from robot_swarm_orch.edge.docking.supervisor import DockingSupervisor
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.free_zones.free_floor import floor_of
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.people_slowdown import PeopleSlowdown
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.reporting import ReportClock
from robot_swarm_orch.edge.reservation.authority import AuthorityBook, Heard
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.reservation.moving_block import MovingBlock
from robot_swarm_orch.edge.reservation.reserved_nodes import ReservedNodes
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.routes.advice import ADVICE_S
from robot_swarm_orch.edge.routes.way_finder import WayFinder
from robot_swarm_orch.edge.safety import clamp, is_fresh, Limiter, Situation
from robot_swarm_orch.edge.site_fit import config_on, forbids_curves, why_not_on
from robot_swarm_orch.edge.site_versions import VersionCache
from robot_swarm_orch.edge.steering import Steering
from robot_swarm_orch.edge.task_runner import Phase, TaskRunner
from robot_swarm_orch.edge.track.nearest_node import locate  # noqa: F401 - released
from robot_swarm_orch.edge.track.roadmap import Roadmap, roadmap_of  # noqa: F401 - released
from robot_swarm_orch.edge.track.track_geometry import (  # noqa: F401 - released
    Base, Track, until_return)
from robot_swarm_orch.edge.words import errors_of, explained
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.moved import keep_old_class_names
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard, OwnObstacles
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.stops.stop_latch import StopLatch
from robot_swarm_orch.types import (
    Ack, Counters, GrantStatus, LOAD_UNKNOWN, Mode, Motion, Odometry, Peer, Reason, Report, Safety,
    STANDSTILL)

# Robots that stand for one of these give back what they have not entered.
_LONG_STANDS = frozenset((Reason.EMERGENCY, Reason.INACTIVE, Reason.IN_DOUBT))
# A docking maneuver runs only while nothing else limits the robot.
_MAY_DOCK = frozenset((Reason.NONE, Reason.PAYLOAD))
_AT_WORK = (Phase.DOCKING, Phase.WORKING, Phase.SETTLING)


class RobotAgent:
    """The edge node of one robot, without ROS."""

    def __init__(self, robot_id: str, site: Site, config: RobotConfig, boot_id: int,
                 journal: Journal, planner: Planner, peers: PeerTable,
                 rng: Optional[Random] = None, driver: Optional[MotionDriver] = None,
                 company=None, avoidance: AvoidanceConfig = AvoidanceConfig(),
                 board: Optional[ObstacleBoard] = None):
        """
        Start standing, with nothing held.

        `boot_id` is a random number that this robot never used before; `rng` draws the next ones.
        `driver`: what moves the robot, if that is not our own follower by velocity commands.
        `company` is what the process knows of robots in free zones, `board` of what lies on the
        floor; None: it hosts this one only.
        """
        self._given = config
        config = config_on(site, robot_id, config)
        self.robot, self.site, self.config = robot_id, site, config
        self.peers = peers
        self.rng = rng if rng is not None else Random(boot_id)
        self.notes = OwnObstacles(robot_id, board if board is not None else ObstacleBoard())
        self.people = PeopleSlowdown(self.notes)
        self.way = WayFinder(robot_id, config, planner, peers, self.rng, self.notes)
        self.book = AuthorityBook(robot_id, site.hash, boot_id)
        self.clock = LeaseClock(robot_id, _journal_term(journal))
        self.runner = TaskRunner(robot_id, config, journal, self.clock, boot_id)
        self.docking: Optional[DockingSupervisor] = None
        self._journal, self._docks_on = journal, None
        self._follow_docks()
        self.allegiance = ClusterBinding(self.runner.group_id)
        self.reckoner = Reckoner(config)
        self.driver = driver if driver is not None else Follower(config, self.reckoner)
        self.guide = DriverLimits(driver, config) if driver is not None else None
        if why_unable := why_not_on(site, robot_id, config, driver, self.guide):
            raise ConfigError(why_unable)
        self._polygons = (PolygonLimiter(config, site, robot_id, self.uses_cmd_vel)
                          if site.has_polygons else None)
        self._true_yaw_rad = 0.0  # of the front, whichever end leads
        self.limiter = self._polygons or Limiter(config)
        gear = (DrivingDirection(config, self.reckoner, self.limiter)
                if config.backwards_mps > 0.0 and driver is None and not site.free_zones else None)
        self.following = MovingBlock(config, self.book, peers, config.follow_closely
                                     and driver is None and gear is None
                                     and not site.driving_of(robot_id).restricts_motion)
        self.charts: Optional[VersionCache] = None  # given by the host, where the site may change
        self.company, self._avoidance = company or Company(site, config, avoidance), avoidance
        self.where = RoadmapPosition(site,
                                     floor_of(robot_id, site, config, self.company, avoidance),
                                     config, self.book, self.following, self.guide)
        self._holding = ReservedNodes(config, self.book, self.where, self.following, self.clock,
                                      self.guide)
        self._steering = Steering(robot_id, config, self.where, self.reckoner, self.limiter, gear,
                                  self.uses_cmd_vel)
        self._steering.adopt(site, self.limiter)
        self._follower = None if driver is None else Follower(config, self.reckoner)
        self.counters = Counters()
        self.safety = Safety(0.0, Reason.JOINING, True)
        self.latch = StopLatch(journal.load().latch)
        self._situation = Situation()
        self._motion = STANDSTILL
        self._fenced = self._outside = False
        self._stays = False  # a person has just enrolled it, and it had no command since
        self._taken = self._by_hand = False  # taken over by an operator; a person drives
        self._reports = ReportClock(config)
        self._told = None

    @property
    def track(self) -> Optional[Track]:
        """Return where the robot is and where it goes; None until it has joined."""
        return self.where.track

    @property
    def roadmap(self) -> Roadmap:
        """Return the edges of the site that the robot goes by."""
        return self.where.roadmap

    @property
    def floor(self):
        """Return the part that drives in free zones; None on a site without any."""
        return self.where.floor

    @property
    def uses_cmd_vel(self) -> bool:
        """Return whether the velocities in the outputs are for the base, or tell of it only."""
        return self.guide is None or self.guide.uses_cmd_vel

    @property
    def gear(self) -> Optional[DrivingDirection]:
        """Return what chooses the leading end; None if that is always the front."""
        return self._steering.gear

    @property
    def rides_m(self) -> Tuple[Tuple[float, float], ...]:
        """Return how far (x, y) the lift may take it in which it stands; () in none."""
        if not self.site.rides or self.where.standing_at not in self.site.guards:
            return ()
        here, xy = self.where.standing_at, self.site.xy
        return tuple(tuple((xy[node] - xy[here]).tolist())
                     for node in sorted(self.site.guards[here].cabin.intersection(self.book.held))
                     if node != here)

    def stand(self) -> None:
        """Tell a driver that moves the robot to stop, for who does not tick this agent again."""
        if self.guide is not None:
            self.guide.stand()

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step: called every `tick_s` with all that is new."""
        *_, outputs = self.phases(inputs)
        return outputs

    def phases(self, inputs: Inputs) -> Iterator[Optional[Outputs]]:
        """
        Take the same step; yield None between its parts, and at last the outputs.

        A simulator lets all its robots do one part before the next, which keeps CPU caches warm.
        """
        if self._docks_on is not self.site:
            self._follow_docks()
        docking, gear = self.docking, self._steering.gear
        if docking is not None:
            inputs = docking.see(inputs, self.book.mode)
        if self._polygons is not None and inputs.odometry is not None:
            self._true_yaw_rad = inputs.odometry.pose.yaw_rad
        if gear is not None:  # from here on, all is as the leading end of the robot sees it
            inputs = gear.see(inputs)
        body = self._sense(inputs)
        self._check_site(inputs, body)
        yield None
        acks = self._hear(inputs) + self._work(inputs)
        self._find_way(inputs, body)
        yield None
        base = self._hold(inputs, body)
        if self.guide is not None:
            self._inform_driver(inputs.now_s, base)
        yield None
        self._motion = self._move(inputs, body, base)
        if self._polygons is not None:
            self._motion = self._polygons.limit_turn(self._motion)
        self.reckoner.sent(inputs.control_s, self._motion)
        yield None
        outputs = self._tell(inputs, body, acks, self._stopping_room(body, base))
        if gear is not None:
            outputs = gear.say(outputs)
        yield outputs if docking is None else self._dock(docking, inputs, outputs)

    def _dock(self, docking: DockingSupervisor, inputs: Inputs, outputs: Outputs) -> Outputs:
        """Go on with docking or undocking, and add that to the outputs."""
        may_move = (self.safety.reason in _MAY_DOCK and inputs.now_s < self.clock.until_s
                    and self.where.standing_at not in self.book.vows.bound
                    and not inputs.is_hushed)
        docking.step(inputs.now_s, self.site,
                     self.where.standing_at if docking.is_engaged else self._steering.ready_at,
                     self._leaves(), may_move)
        return docking.say(inputs.now_s, outputs)

    def _follow_docks(self) -> None:
        """Take the docks of the version in force, as soon as the robot is not at a dock."""
        site, docking = self.site, self.docking
        if (docking is not None and docking.is_engaged and self.book.mode != Mode.JOINING
                or site.following is not None):
            return
        if site.docks or docking is not None:
            self.docking = DockingSupervisor(self.robot, site, self.config, self._journal,
                                             self.runner)
            if docking is not None:  # the device ignores an action id that it knows
                self.docking.sequence.count = docking.sequence.count
        self._docks_on = site

    def _leaves(self) -> bool:
        """Return whether the robot's route leads away from where it is."""
        return self.track is not None and len(self.track.nodes) > 1

    def _is_docking(self) -> bool:
        """Return whether the robot docks or undocks, or has to undock before it drives."""
        docking = self.docking
        return docking is not None and docking.is_engaged and (docking.is_busy or self._leaves())

    def _check_site(self, inputs: Inputs, body: Optional[Odometry]) -> None:
        """Follow a change of the site, and check the heading against its rules."""
        charts = self.charts
        if charts is not None and (charts.coming is not None or charts.now.site is not self.site):
            self._follow_site(inputs.odometry)
        if self._steering.rules is not None:
            self._steering.check_heading(body, self._situation.working or (
                self.docking is not None and self.docking.is_engaged))

    def _stopping_room(self, body: Optional[Odometry],
                       base: Optional[Base]) -> Optional[StoppingRoom]:
        """Return what limits this tick's motion if it is published late; None at standstill."""
        motion = self._motion
        if body is None or base is None or not (motion.speed_mps or motion.yaw_rate_radps):
            return None
        config, distance_m = self.config, nan
        if base.edges and self.where.zone() is None:
            distance_m = stop_distance_m(base.limit_mps(body.pose.x_m, body.pose.y_m, config),
                                         config.react_s, config.brake_mps2)
        return StoppingRoom(body.motion, distance_m, self._polygons is not None)

    def _inform_driver(self, now_s, base):
        """Show a driver the route ahead, and the open doors of the lifts that the robot holds."""
        self.guide.preview(() if base is None else self.track.nodes)
        if self.site.rides:
            self.guide.see_open(self.clock.open_nodes.intersection(
                self.book.held if now_s < self.clock.until_s else ()))

    def _move(self, inputs, body, base) -> Motion:
        """Return the motion: in a free zone, by a driver, or by our own follower."""
        steering, track = self._steering, self.where.track
        if base is not None and self.where.zone() is not None:
            if steering.is_back:
                steering.gear.lead_with_front()
                return STANDSTILL
            motion = self._cross(inputs, body, base)
            self.stand()
            return motion
        if base is not None:
            steering.shape(base, track)
        if self.guide is not None:
            is_silent = inputs.is_hushed or self.is_by_hand
            if is_silent or base is None or not steering.takes_over(body, base, track,
                                                                    inputs.scan):
                safety = self._judge(inputs, body, base, self.guide.wish(body, base))
                return STANDSTILL if is_silent else self.guide.drive(body, base, safety)
            self.guide.stand()
        wanted = STANDSTILL if base is None else steering.follow(
            self._follower or self.driver, body, base, track, inputs.scan)
        return clamp(wanted, self._judge(inputs, body, base, wanted))

    def _sense(self, inputs) -> Optional[Odometry]:
        """Return the pose and speed now, and note where on the track the robot is."""
        where, seen = self.where, inputs.odometry
        where.standing_at = -1
        if seen is None:
            return None
        body = self.reckoner.at(seen, inputs.control_s)
        self._choose_mode(inputs, seen)
        if where.track is not None and self.book.mode == Mode.AUTOMATIC:
            where.sense(where.track, seen, body, abs(self._motion.speed_mps), self.runner.goal)
        return body

    def _follow_site(self, seen):
        """Go by another version of the site, if it is time to."""
        chart = self.charts.next_for(
            self.site, self.book.mode, lambda site: self._may_go_over(site, seen))
        if chart is None or self.where.follows_curve(seen):
            return
        if self.book.mode == Mode.JOINING:
            self._begin_anew(fenced=False)  # what it has said of itself is no longer true
        site, floor = chart.site, self.floor
        self.site, self.config = site, config_on(site, self.robot, self._given)
        self.book.go_over(site.hash)
        self.way.change_planner(chart.planner)
        self.company.know(site)
        if floor is None:
            floor = floor_of(self.robot, site, self.config, self.company, self._avoidance)
        else:
            floor.adopt(site, self.config)
        if site.has_polygons or self._polygons is not None:
            config = replace(self.limiter.config,
                             footprint_radius_m=self.config.footprint_radius_m)
            self._polygons = (PolygonLimiter(config, site, self.robot, self.uses_cmd_vel)
                              if site.has_polygons else None)
            self.limiter = self._polygons or Limiter(config)
        self._steering.adopt(site, self.limiter)
        drawn = site.following or site  # curves and moving block end before the new rules begin
        if drawn.polygon_of(self.robot) or drawn.driving_of(self.robot).restricts_motion:
            self.following.disable()
        if forbids_curves(drawn, self.robot):
            self.where.stop_at_corners()
        self.where.go_over(site, floor)

    def _may_go_over(self, site, seen):
        """Return whether the robot fits another version of the site, and is on what that has."""
        drawn = site.following or site
        config = config_on(drawn, self.robot, self._given)
        return (seen is not None and not why_too_large(config, drawn, self.robot)
                and not why_not_on(drawn, self.robot, config, self.driver, self.guide)
                and not (forbids_curves(drawn, self.robot) and self.where.may_be_in_curve)
                and self.where.is_also_on(site, seen))

    def _choose_mode(self, inputs, seen):
        """Follow the person's switch, and a pose that is not known well enough."""
        book = self.book
        if book.mode == Mode.JOINING:
            return
        mode = Mode.AUTOMATIC
        if inputs.manual or self._taken:
            mode = Mode.MANUAL
        elif seen.pose_error_m > self.config.position_error_m:
            mode = Mode.LOST
        if mode != book.mode:
            was = book.mode
            book.set_mode(mode)
            self.where.was_brought |= was == Mode.MANUAL
            if was == Mode.LOST and self._roster():
                self._begin_anew(fenced=False)  # it was taken for one that stands
            elif mode == Mode.AUTOMATIC:
                self.where.find_place(self.track, seen, self.runner.goal)

    def _hear(self, inputs) -> Tuple[Ack, ...]:
        """Take in stops, leases, authorities, commands, the fleet's view; return the answers."""
        for stop in inputs.stops:
            self.latch.hear(stop)
        for lease in inputs.leases:
            if not (self._obeys(lease, inputs) and self.clock.hear(lease)):
                self.counters.refuse('lease')
        for grant in inputs.grants:
            if self._obeys(grant, inputs):
                self._hear_grant(grant, inputs)
            else:
                self.counters.refuse('grant_other_group')
        floor = self.where.floor
        if inputs.view is not None and self.book.knows(inputs.view.site_hash):
            self.way.hear(inputs.view, inputs.now_s)
            if floor is not None:
                floor.company.hear_view(inputs.view, inputs.now_s)
        if floor is not None and floor.has_lapsed(
                self.track, self.book.held, self.clock.until_s - inputs.now_s,
                self._stands(inputs)):
            self._begin_anew(fenced=False)
        acks = ()
        for command in inputs.commands:
            if self._obeys(command, inputs):
                acks += (self.runner.hear(
                    command, inputs.now_s, self._steering.ready_at, inputs.load is not None),)
                self._stays = self._stays and self.runner.goal < 0  # the leader's word comes later
        # Who takes over lets the robot brake first.
        self._by_hand = (inputs.manual or self._taken) and (
            self._by_hand or self._stands(inputs)
            and (self.docking is None or not self.docking.is_moving))
        return acks

    def _obeys(self, word, inputs):
        """Return whether a leader's word counts; join anew if it is the first of a new group."""
        own = self.allegiance.group_id
        if own and word.group_id not in (0, own) and inputs.now_s < self.clock.until_s:
            return False
        counts = self.allegiance.allows(word.group_id, inputs.now_s)
        if self.allegiance.group_id != own:
            self.runner.group_id = self.allegiance.group_id
            if own:
                self.clock.begin_group()
                if self.book.mode != Mode.JOINING:
                    self._begin_anew(fenced=False)
        return counts

    def _hear_grant(self, grant, inputs):
        """Take in a movement authority; join, or begin anew, when it says so."""
        if self.book.mode == Mode.JOINING and self.charts and self.charts.is_too_old_for(grant):
            self.counters.refuse(f'grant_{Heard.OTHER_SITE.value}')
            return
        nodes = ()
        if self.book.mode == Mode.JOINING and self._stands(inputs):
            nodes = (self.where.place(grant.nodes, inputs.odometry)
                     or self.following.place(self.roadmap, grant, inputs.odometry)
                     or self.where.place_beside(grant.nodes, inputs.odometry))
        before = self.book.held
        heard = self.book.hear(grant, bool(nodes))
        if self.floor is not None and heard in (Heard.JOINED, Heard.GAINED):
            self.floor.granted(before, self.book.held, grant.commit_index)
        if heard == Heard.JOINED:
            self.clock.forget()
            self.where.begin(nodes)
            self._fenced = self._outside = False
        elif heard == Heard.OUTSIDE:
            self._outside = True
        elif heard == Heard.FENCED:
            self._begin_anew()
        elif heard in (Heard.FOREIGN, Heard.OTHER_SITE, Heard.REFUSED):
            self.counters.refuse(f'grant_{heard.value}')
        if heard not in (Heard.FOREIGN, Heard.OTHER_SITE):
            overtaken = self.clock.hear_state(grant.term, grant.commit_index)
            if not overtaken:
                self._stays = grant.stays
                self._taken = grant.status == GrantStatus.MANUAL
                if grant.queue_moves:
                    self.way.be_patient()
            if overtaken and heard == Heard.NOTHING:
                self.counters.refuse(f'grant_{overtaken}')
            elif grant.advice >= 0 and not self.clock.expired(
                    grant.heard_seq, ADVICE_S, inputs.now_s):
                self.way.advice.hear(inputs.now_s, grant.advice, grant.advice_route)

    def _stands(self, inputs):
        """Return whether the robot was seen to stand, just now."""
        seen = inputs.odometry
        return (seen is not None and abs(seen.motion.speed_mps) < STILL_MPS
                and is_fresh(inputs.control_s - seen.taken_s, self.config.odometry_stale_s))

    def _begin_anew(self, fenced=True):
        """Join as another boot: this one was replaced, or cleared by a person."""
        boot_id = self.rng.getrandbits(63)
        if boot_id == self.book.boot_id:
            raise InvariantError('the generator drew the same boot id twice')
        self.book.fence(boot_id)
        self.runner.boot_id = boot_id
        self.clock.forget()
        self.where.forget()
        self._fenced = fenced

    def _work(self, inputs) -> Tuple[Ack, ...]:
        """Carry the open command on; return its acknowledgement if it ended."""
        ack = self.runner.step(inputs.now_s, self._steering.ready_at, inputs.load)
        return (ack,) if ack is not None else ()

    def _find_way(self, inputs, body):
        """Lead the track to the goal, if the robot drives by itself."""
        where, book = self.where, self.book
        if where.track is not None and body is not None and book.mode == Mode.AUTOMATIC:
            self.following.lead(inputs.now_s, body, where.track, where.committed, self.safety)
            if self.runner.order_id and self.runner.goal < 0:
                self.way.advice.forget()  # it has arrived for work, and must stay for that
            steering, is_empty = self._steering, _is_empty(inputs)
            if steering.empty_only or self.way.closed:
                self.way.closed = frozenset() if is_empty else steering.empty_only
            self.way.is_back = steering.is_back
            self.way.lead(inputs.now_s, body, where.track, where.committed, where.standing_at,
                          book.held, self.runner.goal, self.safety, book.heir_of)
            steering.avoid_closed_lanes(where.track, is_empty)
            if self.way.no_way and self.where.standing_at >= 0 and not (
                    inputs.scan is None or self.safety.stopped):  # as by a laser that is silent
                self._look_round(inputs, body)

    def _look_round(self, inputs, body):
        """Look whether the way is clear again that something barred."""
        for way in self.way.obstacles.to_look_at(inputs.now_s, self.where.standing_at):
            edge = self.roadmap.edge(*way)
            self.way.obstacles.see(inputs.now_s, edge, self.limiter.free_m(
                inputs.scan, edge.yaw_rad - body.pose.yaw_rad))

    def _hold(self, inputs, body) -> Optional[Base]:
        """Give back what is not needed, ask for what comes next; return where the robot may go."""
        where, seen = self.where, inputs.odometry
        if where.track is None or seen is None or self.book.mode != Mode.AUTOMATIC:
            return None
        stands_long = where.standing_at >= 0 and (self.safety.reason in _LONG_STANDS
                                                  or self._is_docking())
        return self._holding.hold(
            inputs.now_s, where.track, seen, body, abs(self._motion.speed_mps),
            () if stands_long else self.way.obstacles.behind or None, self.way.looks_ahead)

    def _cross(self, inputs, body, base) -> Motion:
        """Return the motion in a free zone; the limiter's word comes first, avoidance last."""
        floor, track = self.floor, self.track
        wish = floor.wish(track, base, body)
        lease_left_s = self.clock.until_s - inputs.now_s
        safety = self._judge(inputs, body, base, Motion(hypot(*wish), 0.0))
        self.safety = floor.unknown_to(track, lease_left_s, safety)
        return floor.drive(track, frozenset(self.book.held), body, base, self.safety,
                           inputs.now_s, self._motion)

    def _judge(self, inputs, body, base, wanted) -> Safety:
        """Return what the safety limiter says to all of this."""
        s = self._situation
        s.active, s.emergency, s.mode = inputs.active, self.latch.by, self.book.mode
        s.fenced, s.rival = self._fenced, inputs.rival
        s.inside = not self._outside if s.mode == Mode.JOINING else self.where.is_inside
        s.lease_left_s = self.clock.until_s - inputs.now_s
        s.in_doubt = self.runner.phase == Phase.IN_DOUBT
        s.stays = self._stays and self.runner.goal < 0
        s.working = self.runner.phase in _AT_WORK
        if self.docking is not None:
            s.working = s.working or self._is_docking()
            s.inside = s.inside and not self.docking.is_outside
        s.control_s, s.now_s = inputs.control_s, inputs.now_s
        s.body, s.base, s.scan, s.wanted = body, base, inputs.scan, wanted
        s.sight = inputs.sight
        s.must_reverse = self._steering.must_reverse
        self.people.look(inputs.now_s, inputs.sight, self.site)
        s.people = self.people.places(inputs.now_s, self.site)
        if body is not None:
            s.odometry_age_s = inputs.control_s - inputs.odometry.taken_s
            s.peers = (self._near(inputs, body)
                       if wanted.speed_mps > 0.0 and self.where.zone() is None else ())
        if self._polygons is not None:
            self._polygons.locate(self.where, self.book.held, inputs.odometry, self._true_yaw_rad,
                                  _is_empty(inputs))
        self.safety = self.limiter.limit(s)
        return self.safety

    def _near(self, inputs, body):
        """Return the neighbours that could be met before standstill."""
        config = self.config
        reach = stop_distance_m(config.speed_mps, config.react_s, config.brake_mps2)
        radius = min(config.peer_radius_m, 2.0 * reach + 2.0 * (
            config if self._polygons is None else self.site).footprint_radius_m)
        return self.peers.near(body.pose.x_m, body.pose.y_m, radius, inputs.now_s, self.robot)

    def _tell(self, inputs, body, acks, room) -> Outputs:
        """Put together what the robot does and says."""
        safety, docks = self.safety, ''
        if self.docking is not None and safety.reason == Reason.PAYLOAD:
            docks = self.docking.detail()
            safety = replace(safety, detail=docks)
        changed = (safety.reason, safety.stopped, self.latch.by, docks) != self._told
        self._told = (safety.reason, safety.stopped, self.latch.by, docks)
        if changed:
            safety = explained(safety, self._situation, self.config, self.clock, self.runner)
        report, state, vows, track = None, None, self.following.take_vows(), self.where.track
        if body is not None and self._report_is_due(inputs, body):
            report = self._report(inputs, body)
            state = Peer(self.robot, report.boot_id, report.seq, report.mode, body.pose,
                         body.motion, self.config.footprint_radius_m, report.held, inputs.now_s,
                         report.carrying, body.pose_error_m, inputs.now_s, self._roster(), vows)
            if not self._reports.is_for_leader(inputs.now_s, self.clock):
                report = None
        return Outputs(self._motion, report, state, acks,
                       self.runner.load_request(inputs.now_s), safety if changed else None,
                       () if track is None else track.nodes,
                       self._bid(inputs, body), self.is_by_hand,
                       self.notes.due(inputs.now_s, self.book.incarnation), room)

    @property
    def is_by_hand(self) -> bool:
        """Whether a person drives, so that the base hears nothing from here but a stop."""
        return self._by_hand and not self.latch.by

    def _bid(self, inputs, body):
        """Return what the robot offers to a leader that calls for bids, None if nothing."""
        if (inputs.call is None or body is None or self.track is None
                or self.book.mode != Mode.AUTOMATIC):
            return None
        node, yaw_rad = self.way.set_out(body, self.track, self.where.committed)
        return bid_of(self.robot, self.book.boot_id, inputs.call, self.clock.term, node,
                      lambda goal: self.way.cost_s(node, yaw_rad, goal), inputs.battery,
                      self.config, inputs.tools)

    def _roster(self):
        """Return how new a view of who is in the free zones the robot reckons with; 0: none."""
        floor = self.where.floor
        return 0 if floor is None else floor.roster(self.track, self.book.held)

    def _report_is_due(self, inputs, body):
        """Return whether to report now, and note it."""
        book, safety = self.book, self.safety
        news = (book.mode, book.held, book.wanted, self.runner.command_seq, safety.reason,
                abs(body.motion.speed_mps) >= STILL_MPS,
                inputs.load is not None and inputs.load.carrying, *book.vows.bound)
        if self._roster():
            news += (inputs.now_s,)  # neighbours in a free zone must hear it each tick
        return self._reports.is_due(inputs.now_s, news, safety.reason == Reason.AUTHORITY,
                                    self.clock)

    def _report(self, inputs, body) -> Report:
        """Return the next report, and remember when it was sent."""
        seq, mode, held, wanted = self.book.report()
        self.clock.sent(seq, inputs.now_s)
        load, runner, config = inputs.load, self.runner, self.config
        return Report(
            self.robot, self.book.boot_id, seq, mode, self.site.hash, held, wanted, body.pose,
            body.motion.speed_mps, runner.goal, self.clock.term, self.clock.lease_seq,
            runner.command_seq, runner.order_id, load.carrying if load is not None else False,
            load.load_mass_kg if load is not None else nan, inputs.battery, body.pose_error_m,
            config.footprint_radius_m, self.safety.reason, bool(self.latch.by),
            self._errors(load is not None), self.book.follows, tuple(sorted(self.book.heir_of)),
            tuple(self.book.vows.followed))

    def _errors(self, is_load_known=True):
        """Return short words about what is wrong."""
        outside = self._outside or (self.book.mode == Mode.AUTOMATIC and not self.where.is_inside)
        errors = errors_of(self.way.no_way, outside, self.runner.phase == Phase.IN_DOUBT,
                           self.latch.trouble or self.runner.trouble)
        if self._steering.is_misaligned:
            errors += ('misaligned',)
        if not is_load_known and self._steering.empty_only:
            errors += (LOAD_UNKNOWN,)
        return errors if self.docking is None else errors + self.docking.errors()


_OWN_TICK = RobotAgent.tick


def phases_of(agent: RobotAgent, inputs: Inputs) -> Iterable[Optional[Outputs]]:
    """Return the parts of an agent's tick; a single one, if somebody has overridden `tick`."""
    is_own = getattr(agent.tick, '__func__', None) is _OWN_TICK
    return agent.phases(inputs) if is_own else (agent.tick(inputs),)


def _is_empty(inputs):
    """Return whether the robot is known to carry no load."""
    return inputs.load is not None and not inputs.load.carrying


def _journal_term(journal):
    """Return the highest term that the journal knows of."""
    accepted = journal.load().accepted
    return accepted.term if accepted is not None else 0


keep_old_class_names(globals())  # releases offered the imported classes here, too
