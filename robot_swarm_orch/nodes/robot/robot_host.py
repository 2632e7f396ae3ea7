# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Base node that hosts robots of a fleet, with any kind of motion driver."""

import random
import secrets
from time import perf_counter, thread_time
from typing import Any, Callable, Optional, Sequence, Tuple, TypeVar

from rclpy.node import Node
from robot_swarm_orch.config import check, RobotConfig, why_too_large
from robot_swarm_orch.domain import sensor_views
from robot_swarm_orch.domain.simtime.state import run_folder
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process import incident_files
from robot_swarm_orch.nodes.process.site_watch import workshop
from robot_swarm_orch.nodes.robot.body_host import BodyHost
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot, tick_together
from robot_swarm_orch.nodes.robot.fleet_subscriptions import FleetSubscriptions, Shared
from robot_swarm_orch.nodes.robot.flight_recorders import FlightRecorders
from robot_swarm_orch.nodes.robot.sensor_view_server import SensorViewServer
from robot_swarm_orch.nodes.robot.standstill_sender import SEND_PERIOD_S, StandstillSender
from robot_swarm_orch.nodes.robot.zones import ZoneTopics
from robot_swarm_orch.operations.bringup.plan import BATCH_ROBOTS
from robot_swarm_orch.operations.telemetry.event_log import ERROR
from robot_swarm_orch.routing.look_ahead import Table
from robot_swarm_orch.routing.obstacle_reports import ANSWER_S, ObstacleBoard
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.metrics import Histogram

# A robot has one goal at a time, and now and then looks for a way round something.
_AnyS_PER_ROBOT = 8
# How often to look whether the site changes [s].
_SITE_PERIOD_S = 0.5

_Plan = TypeVar('_Plan')


class TimedPlanner:
    """A planner whose route decisions are timed."""

    def __init__(self, planner: Planner, histogram: Histogram, cpu: Optional[Histogram] = None):
        """Wrap a planner; `cpu` gets the CPU time of each decision, too."""
        self._cpu = cpu
        self._planner = self.__wrapped__ = planner
        self._histogram = histogram

    def for_robot(self, robot: str) -> 'TimedPlanner':
        """Return the planner for a robot, timed."""
        return TimedPlanner(self._planner.for_robot(robot), self._histogram, self._cpu)

    def route(self, *args: object, **kwargs: object) -> Tuple[int, ...]:
        """Return the planner's route."""
        return self._timed(self._planner.route, *args, **kwargs)

    def table_ahead(self, *args: object) -> Table:
        """Return the planner's table for a route with a look ahead."""
        return self._timed(self._planner.table_ahead, *args)

    def _timed(self, plan: Callable[..., _Plan], *args: object, **kwargs: object) -> _Plan:
        began, cpu_began = perf_counter(), thread_time()
        result = plan(*args, **kwargs)
        self._histogram.observe(perf_counter() - began)
        if self._cpu is not None:
            self._cpu.observe(thread_time() - cpu_began)
        return result

    def __getattr__(self, name: str) -> Any:
        """Pass everything else on."""
        return getattr(self._planner, name)


Robot = TypeVar('Robot', bound=FleetRobot[RobotAgent])


class RobotHost(BodyHost[Robot]):
    """
    The lifecycle host of one or several robots of a fleet, with one table of neighbours for all.

    A subclass may choose which of them tick (`_due`).
    """

    _avoidance = AvoidanceConfig()

    def build(self) -> None:
        """Make the robots, and offer their sensor views and incident files."""
        self._recorders = FlightRecorders(self)
        super().build()
        self._files = incident_files.IncidentFileServer(self, self._io, self._robots,
                                                        self._recorders.read)
        self.open_timer(incident_files.PERIOD_S, self._files.step)
        self.open_timer(sensor_views.PERIOD_S,
                        SensorViewServer(self, self._io, self._hosted).answer)
        self._standstills = StandstillSender(
            self, self._io, self._hosted,
            run_folder(self._data_dir, self.run) if self._data_dir else None)
        self.resources.callback(self._standstills.close)
        self.open_timer(SEND_PERIOD_S, self._standstills.send)

    def _check_size(self) -> None:
        """Raise ConfigError for robots that are too large for their streets."""
        too_large = next(filter(None, (why_too_large(self._config, self.site, robot)
                                       for robot in self._robots)), '')
        check(not too_large, f'this robot is {too_large}; correct the parameters if it is '
              'smaller, or import the map again with --footprint-radius '
              f'{self._config.footprint_radius_m:g} '
              f'--pose-error {self._config.position_error_m:g}')

    def _due(self, shared: Shared, now_s: float) -> Sequence[Robot]:
        """Return the robots that tick now, and hear what is shared."""
        return self._hosted

    def _open(self, io: Node) -> None:
        """Open what the robots share: neighbours, routes, and the words of the fleet."""
        self._peers = PeerTable(self._config.peer_forget_s)
        self._company = Company(self.site, self._config, self._avoidance)
        self._planner = self._planner_for(self.site)
        self._board, self._site_due_s = ObstacleBoard(), 0.0
        link, radius_m = self.endpoints.link, self._config.peer_radius_m
        zones = (ZoneTopics(io, self.endpoints, self.site, radius_m) if link is None
                 else link.zones(self.site, radius_m))
        self._fleet = FleetOutlets(
            report=self.endpoints.outlet(io, topics.ROBOT_REPORT),
            ack=self.endpoints.outlet(io, topics.COMMAND_ACK),
            bid=self.endpoints.outlet(io, topics.BID),
            news=self.endpoints.outlet(io, topics.FLOOR_NEWS), zones=zones)
        self._ears = FleetSubscriptions(
            io, self.endpoints, self.wire, self._robots, zones, self._peers,
            self._company,
            SiteVersions(SiteVersion(self.site, self._planner), self._planner_for, workshop()))

    def _planner_for(self, site: Site) -> Any:
        """Return a planner whose routes are timed."""
        tables = _AnyS_PER_ROBOT * len(self._robots)
        return TimedPlanner(Planner(site, self._config, tables), self.metrics.histogram('route_s'),
                            self._cpu_histogram('route_cpu_s'))

    def _cpu_histogram(self, name: str) -> Optional[Histogram]:
        """Return a histogram of CPU times on simulation time, where full cores are no fault."""
        return self.metrics.histogram(name) if self.shared.simulation_time else None

    def _agent(self, robot: str, driver: Optional[MotionDriver],
               config: Optional[RobotConfig] = None) -> RobotAgent:
        """Return a robot's agent, which goes on from its journal; `config`: if it has its own."""
        agent = RobotAgent(robot, self.site, config or self._config, secrets.randbits(62) + 1,
                           self._journal(robot), self._planner, self._peers, driver=driver,
                           company=self._company, avoidance=self._avoidance,
                           board=self._board)
        self._limit(agent)
        return agent

    def _tick(self) -> None:
        """Run one control period of all robots."""
        with self._pace:
            now_s, frames = self.clock.now_s(), self.endpoints.frames
            self._glance.look()
            if frames is not None:
                frames.receive()
            shared = self._ears.hear(now_s, self.active)
            if self._ears.hear_news(now_s, self._board):
                for robot in self._hosted:
                    robot.agent.notes.answer(now_s, random.uniform(0.0, ANSWER_S))
            if now_s >= self._site_due_s:
                self._site_due_s = now_s + _SITE_PERIOD_S
                charts = self._ears.charts()
                for robot in self._hosted:
                    robot.agent.charts = charts
            due, at_once = self._due(shared, now_s), 1
            if self.shared.in_batches:
                # With frames, nothing leaves before the last robot has ticked anyway.
                at_once = BATCH_ROBOTS if frames is None else max(1, len(due))
            for first in range(0, len(due), at_once):
                tick_together(due[first:first + at_once], shared, self._halted)
            if frames is not None:
                frames.flush()
            self._ears.stop_link.publish(now_s, self._hosted)
            places = [robot.place for robot in self._hosted if robot.place]
            for agent in (robot.agent for robot in self._hosted):
                if agent.floor is not None:
                    places += agent.floor.must_hear(agent.track)
            self._fleet.zones.move(places, now_s)
        self._standstills.observe(due)

    def _halted(self, robot: FleetRobot[RobotAgent], error: Exception) -> None:
        """Tell of a robot whose tick has raised."""
        self.event_log.event('robot_halted', ERROR, robot_id=robot.robot, reason=repr(error))
        self._recorders.halt(robot.robot)
        if self.aftermath is not None:
            self.aftermath.faulted(error)

    def gather(self) -> None:
        """Add how long the robots have waited for nodes."""
        super().gather()
        now_s = self.clock.now_s()
        self.metrics.set('authority_waiting_s', max(
            (robot.wait.lasts_s(now_s) for robot in self._hosted), default=0.0))

    def troubles(self) -> list:
        """Return what the robots find wrong, and that two groups lead here."""
        return super().troubles() + self._recorders.troubles() + [
            (2, 'two coordinator clusters have a leader on this site, so no robot moves: '
             'docs/how_to/operate.md, "Split brain"')
        ] * self._ears.leaders.are_two(self.clock.now_s())
