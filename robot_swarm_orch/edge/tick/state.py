# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot's agent keeps between ticks, and what it works out during one."""

from functools import cached_property
from math import nan
from random import Random
from typing import Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.actuation_gate import ActuationGate
from robot_swarm_orch.edge.cluster_binding import ClusterBinding
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.motion import Follower, Reckoner
from robot_swarm_orch.edge.docking.docks import Docks
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.free_zones.free_floor import floor_of
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.passing.corridor import CorridorPass
from robot_swarm_orch.edge.passing.maneuver import Maneuver
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.people_slowdown import PeopleSlowdown
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.reservation.moving_block import MovingBlock
from robot_swarm_orch.edge.reservation.reserved_nodes import ReservedNodes
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.routes.way_finder import WayFinder
from robot_swarm_orch.edge.safety import is_fresh, Situation
from robot_swarm_orch.edge.site_fit import config_on, why_not_on
from robot_swarm_orch.edge.site_versions import VersionCache
from robot_swarm_orch.edge.steering import Steering
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.edge.tick.body import body_on
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard, OwnObstacles
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Counters, Odometry, Reason, Safety, STANDSTILL


class Tick:
    """
    The values of one tick.

    inputs: as the leading end of the robot sees them. estimate: the odometry, extrapolated to now.
    base: where the robot may drive, once the driving mode has reserved it.
    """

    __slots__ = ('inputs', 'front_yaw_rad', 'is_empty', 'estimate', 'base')

    def __init__(self, inputs: Inputs, gear: Optional[DrivingDirection]):
        """Turn the inputs round if the back of the robot leads."""
        self.front_yaw_rad = nan if inputs.odometry is None else inputs.odometry.pose.yaw_rad
        self.inputs = inputs if gear is None else gear.see(inputs)
        self.is_empty = is_empty(inputs)
        self.estimate: Optional[Odometry] = None
        self.base: Optional[Base] = None


def is_empty(inputs: Inputs) -> bool:
    """Return whether the robot is known to carry no load."""
    return inputs.load is not None and not inputs.load.carrying


class AgentState:
    """The parts of one robot's agent, on which the driving modes and the shared steps work."""

    paused: Tuple[str, ...] = ()  # the robots and areas that the last fleet status lists as paused

    def __init__(self, robot: str, site: Site, config: RobotConfig, boot_id: int,
                 journal: Journal, planner: Planner, peers: PeerTable, rng: Random,
                 driver: Optional[MotionDriver], company: Optional[Company],
                 avoidance: AvoidanceConfig, board: ObstacleBoard):
        """Start at rest, with nothing reserved; `RobotAgent` describes the arguments."""
        self.given_config, self.avoidance = config, avoidance
        config = config_on(site, robot, config)
        self.robot, self.site, self.config, self.rng = robot, site, config, rng
        self.loaded_limits = site.loaded_limits(robot)
        self.charts: Optional[VersionCache] = None  # set by the host, if the site may change
        self.counters = Counters()

        # What the coordinators have granted and commanded
        stored = journal.load()
        self.book = AuthorityBook(robot, site.hash, boot_id)
        self.clock = LeaseClock(robot, 0 if stored.accepted is None else stored.accepted.term)
        self.runner = TaskRunner(robot, config, journal, self.clock, boot_id)
        self.allegiance = ClusterBinding(self.runner.group_id)
        self.latch = StopLatch(stored.latch)
        self.is_fenced = self.is_outside_grant = self.awaits_first_order = False
        self.is_taken_over = False    # an operator has asked for manual mode
        self.is_handed_over = False   # the robot has braked, and a person drives

        # Neighbors, obstacles and the route
        self.peers, self.company = peers, company or Company(site, config, avoidance)
        self.notes = OwnObstacles(robot, board)
        self.people = PeopleSlowdown(self.notes)
        self.way = WayFinder(robot, config, planner, peers, rng, self.notes)
        self.passing, self.corridor = Maneuver(), CorridorPass()

        self._set_up_driving(driver)
        self.docks = Docks(robot, journal, self.runner, self.where)
        self.docks.adopt(site, config, self.book.mode)

        # The results of the last tick
        self.situation = Situation()
        self.safety = Safety(0.0, Reason.JOINING, True)
        self.motion = STANDSTILL

    def _set_up_driving(self, driver: Optional[MotionDriver]) -> None:
        robot, site, config = self.robot, self.site, self.config
        self.reckoner = Reckoner(config)
        self.follower = Follower(config, self.reckoner)
        self.driver: MotionDriver = self.follower if driver is None else driver
        self.guide = None if driver is None else DriverLimits(driver, config)
        if why_unable := why_not_on(site, robot, config, driver, self.guide):
            raise ConfigError(why_unable)
        self.body = body_on(site, robot, config, self.uses_cmd_vel)
        reverses = config.backwards_mps > 0.0 and driver is None and not site.free_zones
        self.following = MovingBlock(
            config, self.book, self.peers, config.follow_closely and driver is None
            and not reverses and not site.driving_of(robot).restricts_motion)
        self.where = RoadmapPosition(
            site, floor_of(robot, site, config, self.company, self.avoidance), config, self.book,
            self.following, self.guide)
        self.reserved = ReservedNodes(config, self.book, self.where, self.following, self.clock,
                                      self.guide)
        gear = DrivingDirection(config, self.reckoner, self.body.limiter) if reverses else None
        self.steering = Steering(robot, config, self.where, self.reckoner, self.body.limiter, gear,
                                 self.uses_cmd_vel)
        self.steering.adopt(site, self.body.limiter)

    @cached_property
    def gate(self) -> ActuationGate:
        """Return what all velocities and actions pass; recordings before 0.5.0 have none."""
        return ActuationGate(self.config, self.reckoner.dead_band)

    @property
    def track(self) -> Optional[Track]:
        """Return where the robot is and where it goes; None until it has joined."""
        return self.where.track

    @property
    def uses_cmd_vel(self) -> bool:
        """Return whether the velocities in the outputs command the base, or only describe it."""
        return self.guide is None or self.guide.uses_cmd_vel

    @property
    def is_by_hand(self) -> bool:
        """Return whether a person drives, so that the base gets nothing from here but a stop."""
        return self.is_handed_over and not self.latch.by

    def is_at_rest(self, inputs: Inputs) -> bool:
        """Return whether fresh odometry shows the robot at rest."""
        seen = inputs.odometry
        return (seen is not None and abs(seen.motion.speed_mps) < STILL_MPS
                and is_fresh(inputs.control_s - seen.taken_s, self.config.odometry_stale_s))

    def zone_roster(self) -> int:
        """Return the commit index of the list of robots in its free zone; 0 outside zones."""
        floor = self.where.floor
        return 0 if floor is None else floor.roster(self.where.track, self.book.held)

    def standstill_s(self, now_s: float) -> float:
        """Return for how long the robot has guaranteed its neighbors to stand still [s]."""
        floor = self.where.floor
        return 0.0 if floor is None else floor.guarantee.left_s(now_s)

    def stand(self) -> None:
        """Tell a motion plugin to stop, for example before the last tick."""
        if self.guide is not None:
            self.guide.stand()
