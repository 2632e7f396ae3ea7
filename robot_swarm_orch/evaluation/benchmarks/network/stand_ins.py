# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Robots that cost little CPU time: the edge node's agent, link and messages, without ROS nodes.

Many share a process, a planner and a kinematic world. Each has its own sockets on its own host,
and knows only what arrives on them.
"""

from itertools import zip_longest
from multiprocessing.connection import Connection
import os
import secrets
import socket
import time
from types import SimpleNamespace
from typing import Any, Dict, Mapping, Optional, Sequence

from diagnostic_msgs.msg import DiagnosticArray, DiagnosticStatus, KeyValue
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.evaluation.benchmarks.harness import quiet_collector
from robot_swarm_orch.evaluation.benchmarks.network.base import Bodies, STEP_S
from robot_swarm_orch.evaluation.demo.namespaces import Host
from robot_swarm_orch.network.link.quality import ROBOT_KEY
from robot_swarm_orch.network.security.key_files import KeyFiles
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.keys import link_keys
from robot_swarm_orch.nodes.link.robot_endpoints import LinkEndpoints
from robot_swarm_orch.nodes.link.robot_link import RobotLink
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.pacing import Pace
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.nodes.robot.assumptions import defaults_in, OF_BASE, unconfirmed_warning
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.nodes.robot.fleet_subscriptions import FleetSubscriptions, Shared
from robot_swarm_orch.nodes.robot.robot_health import RobotStatus
from robot_swarm_orch.operations.bringup import FleetPlan
from robot_swarm_orch.operations.bringup.plan import EDGE_NICE
from robot_swarm_orch.operations.telemetry.event_log import EventLog
from robot_swarm_orch.operations.telemetry.health import HealthParams
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.types import LoadRequest, Motion, Odometry, Reason
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.metrics import Metrics

_CONFIG = RobotConfig(scan_required=False)
_STEPS_PER_TICK, _STEPS_PER_SECOND = round(_CONFIG.tick_s / STEP_S), round(1.0 / STEP_S)
_NO_NODE: Any = None


class StandIn(FleetRobot[RobotAgent]):
    """One robot, with the parts of an edge node that use the network."""

    def __init__(self, robot: str, host: Host, plan: FleetPlan, relays: Sequence[str],
                 bodies: Bodies, planner: Planner, process: Any):
        """Open its link; `process` has what `FleetRobot` needs of its host."""
        def open_socket(family: int, kind: int) -> socket.socket:
            with host.inside():
                return socket.socket(family, kind)
        site = bodies.world.site
        self._bodies, self._world, self._index = bodies, bodies.world, bodies.world.index_of[robot]
        wire = Wire(site.name, site.node_count)
        guard = (Guard(KeyFiles(plan.fleet_keys, site.name, (robot,)), wire)
                 if plan.fleet_keys else None)
        self.link = RobotLink(site.name, robot, relays, link_keys(guard, robot, 'coordinator'),
                              open_socket)
        on_link = LinkEndpoints(self.link, Traffic(), guard)
        endpoints: Any = SimpleNamespace(
            inbox=lambda _, topic, **parts: on_link.inbox(topic, parts, lambda: None),
            outlet=lambda _, topic, **parts: on_link.outlet(topic, parts, lambda: None))
        self._zones = on_link.zones(site, _CONFIG.peer_radius_m)
        report, ack, bid, news, self._diagnostics = (
            endpoints.outlet(_NO_NODE, topic) for topic in (
                topics.ROBOT_REPORT, topics.COMMAND_ACK, topics.BID, topics.FLOOR_NEWS,
                topics.DIAGNOSTICS))
        fleet = FleetOutlets(report, ack, bid, news, self._zones)
        peers, self._board = PeerTable(_CONFIG.peer_forget_s), ObstacleBoard()
        self._subscriptions = FleetSubscriptions(
            _NO_NODE, endpoints, wire, (robot,), self._zones, peers, None, SiteVersions(
                SiteVersion(site, planner), lambda other: Planner(other, _CONFIG)))
        self._journal = MemoryJournal()
        agent = RobotAgent(robot, site, _CONFIG, secrets.randbits(62) + 1, self._journal,
                           planner, peers, board=self._board)
        agent.charts = self._subscriptions.charts()  # once: the laboratory's site never changes
        super().__init__(agent, _NO_NODE, endpoints, wire, process.metrics, fleet, process,
                         f'{robot}/base_link')
        self._status = RobotStatus(self, HealthParams())
        # As long as the message of the laboratory's edge nodes.
        self._health = f'stand-in; {unconfirmed_warning(defaults_in(_CONFIG, OF_BASE), ())}'

    def receive(self) -> Shared:
        """Read what has arrived for the next tick."""
        now_s = time.monotonic()
        self._subscriptions.hear_news(now_s, self._board)
        return self._subscriptions.hear(now_s, True)

    def finish_tick(self) -> None:
        """Store and publish the robot's stops, and ask for its neighbours."""
        now_s = time.monotonic()
        self.agent.latch.keep(self._journal, now_s)
        self._subscriptions.stop_link.publish(now_s, [self])
        self._zones.move([self.place] if self.place else [], now_s)

    def send_diagnostics(self, metrics: str) -> None:
        """Send the statuses of an edge node, with the metrics of the whole process."""
        values = [KeyValue(key='metrics', value=metrics),
                  KeyValue(key=ROBOT_KEY, value=self.link.status().to_json())]
        self._diagnostics.send(DiagnosticArray(header=self._header, status=[
            DiagnosticStatus(name=f'/{self.robot}/edge', message=self._health, values=values,
                             hardware_id=self._wire.site_id),
            self._status.refilled(time.monotonic())]))

    def _hear_base(self) -> Odometry:
        seen = self._world.odometry(self._index)
        return Odometry(seen.pose, seen.motion, 1e-9 * self._bodies.stamp_ns, seen.pose_error_m)

    def _senses(self, body: Optional[Odometry], now_s: float) -> Dict[str, Any]:
        return {'scan': None, 'load': self._world.load(self._index),
                'battery': self._world.battery.item(self._index)}

    def _move(self, motion: Motion) -> None:
        self._world.command(self._index, motion, self._world.time_s - STEP_S / 2)
        self.program.sent(motion)

    def _handle(self, request: LoadRequest) -> None:
        self._world.request_load(self._index, request)


def run_stand_ins(pipe: Connection, plan: FleetPlan, hosts: Mapping[str, Host],
                  relays: Sequence[str]) -> None:
    """Run a robot on each host."""
    bodies, metrics = Bodies(plan, list(hosts)), Metrics()
    planner = Planner(bodies.world.site, _CONFIG, 8 * len(hosts))
    process = SimpleNamespace(times=lambda: (time.monotonic(), time.time_ns()), metrics=metrics,
                              event_log=EventLog('stand_ins', 'text'))
    robots = [StandIn(robot, host, plan, relays, bodies, planner, process)
              for robot, host in hosts.items()]
    pace, as_json = Pace(STEP_S, metrics), metrics.to_json()

    def figures() -> Document:
        return {**metrics.counters, **{one.robot: one.stops[Reason.LEASE.name] for one in robots}}
    quiet_collector()
    os.nice(EDGE_NICE)
    for step in bodies.steps(pipe, figures):
        with pace:
            if step % _STEPS_PER_SECOND == 0:
                as_json = metrics.to_json()
            _step(robots, step, as_json)


def _step(robots: Sequence[StandIn], step: int, metrics: str) -> None:
    """Serve all links, and tick the robots whose turn it is; phase by phase, which is faster."""
    for robot in robots:
        robot.link.poll()
    due = robots[step % _STEPS_PER_TICK::_STEPS_PER_TICK]
    for _ in zip_longest(*[robot.phases(robot.receive()) for robot in due]):
        pass
    for robot in due:
        robot.finish_tick()
    for robot in robots[step % _STEPS_PER_SECOND::_STEPS_PER_SECOND]:
        robot.send_diagnostics(metrics)
    for robot in robots:
        robot.link.flush()
