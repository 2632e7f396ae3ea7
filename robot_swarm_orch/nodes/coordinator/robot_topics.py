# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The topics between the leader and its robots and doors."""

import time
from typing import Dict, Iterable, Tuple

from rclpy.node import Node
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.report_glance import head
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.operations.telemetry.trail import CoordinatorTrail
from robot_swarm_orch.types import Command, Grant

# What robots say is read for so long in one go [s]: heartbeats and leases must go out between,
# also where the cores are slow or shared.
READING_S = 0.01
# Robots whose newest reports are kept until they are read.
ROBOTS_MAX = 4096
# Robots that nobody enrolled get answers too, but only so many of them get topics of their own.
STRANGERS_MAX = 256


class RobotTopics:
    """The topics between a coordinator and the robots of its site."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, replica: Replica,
                 trail: CoordinatorTrail, robots: Iterable[str]):
        """Open them; those of robots that are known too, before they are needed."""
        self._node, self._endpoints, self._wire = node, endpoints, wire
        self._replica, self._trail = replica, trail
        self._acks_in = endpoints.inbox(node, topics.COMMAND_ACK)
        self._bids_in = endpoints.inbox(node, topics.BID)
        self._devices_in = endpoints.inbox(node, topics.DEVICE_STATE)
        self._reports_in = endpoints.inbox(node, topics.ROBOT_REPORT)
        self._reports: Dict[str, bytes] = {}  # robot -> its newest report that was not read yet
        self._outlets: Dict[str, Tuple[Outlet, Outlet]] = {}  # for grants, and for commands
        for robot in sorted(robots):
            self._open(robot)

    def _open(self, robot: str) -> bool:
        """Open the topics of one robot; False for one stranger too many."""
        if robot not in self._outlets:
            if len(self._outlets) - len(self._replica.state.robots) > STRANGERS_MAX:
                return False
            self._outlets[robot] = (
                self._endpoints.outlet(self._node, topics.AUTHORITY, robot=robot),
                self._endpoints.outlet(self._node, topics.COMMAND, robot=robot))
        return True

    def hear(self, now_s: float, extra_s: float = 0.0) -> bool:
        """
        Hand answers, bids and reports to the replica; False if there is no time for all reports.

        Answers come first and whole: orders go on by them, while a report is said again. Reports
        are read for `extra_s` longer than usual.
        """
        wire, replica, reports = self._wire, self._replica, self._reports
        if self._endpoints.frames is not None:
            self._endpoints.frames.receive()
        for msg in self._acks_in.all():
            ack = wire.hear(wire.read_ack, msg)
            if ack is not None:
                self._trail.ack(ack)
                replica.hear_ack(now_s, ack)
            replica.show_life()
        for bid in wire.hear_all(wire.read_bid, self._bids_in.all()):
            replica.hear_bid(now_s, bid)
        for state in wire.hear_all(wire.read_device_state, self._devices_in.all()):
            replica.hear_device(now_s, state)
        for data in self._reports_in.all_raw():
            said = wire.hear(head, data)
            if said is not None and (said[1] in reports or len(reports) < ROBOTS_MAX):
                reports[said[1]] = data
        # From here on: else a leader that is slow to sort many reports would read none of them.
        until_s = time.monotonic() + READING_S + extra_s
        while reports:
            data = reports.pop(next(iter(reports)))
            report = wire.hear(wire.read_report_bytes, data)
            if report is not None:
                replica.hear_report(now_s, report)
            replica.show_life()
            if time.monotonic() > until_s:
                return not reports
        return True

    def discard(self) -> None:
        """Throw away what has come: only a leader reads it."""
        self._reports.clear()
        if self._endpoints.frames is not None:
            self._endpoints.frames.discard()
        for inbox in (self._reports_in, self._bids_in, self._acks_in, self._devices_in):
            inbox.discard()

    def tell(self, grants: Iterable[Grant], commands: Iterable[Command]) -> None:
        """Send movement authorities and commands, each to its robot."""
        for grant in grants:
            if self._open(grant.robot):
                self._outlets[grant.robot][0].send(self._wire.grant_to_send(grant))
            self._replica.show_life()
        if self._endpoints.frames is not None:
            self._endpoints.frames.flush()
        for command in commands:
            if self._open(command.robot):
                self._outlets[command.robot][1].send(self._wire.write_command(command))
                self._trail.command(command)
            self._replica.show_life()
