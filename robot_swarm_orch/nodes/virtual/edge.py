# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects a simulated robot to its link, through the subscriptions of a real edge node."""

from types import SimpleNamespace
from typing import Any, cast

from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.stop_topics import received_stops
from robot_swarm_orch.nodes.robot.fleet_subscriptions import FleetSubscriptions
from robot_swarm_orch.nodes.virtual.hosts import NO_NODE, VirtualRobot
from robot_swarm_orch.routing.obstacle_reports import ANSWER_S
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.stop_topics import unix_ns


class VirtualEdge:
    """The fleet topics of one robot's program."""

    def __init__(self, cluster: SimFleet, robot: SimRobot, link: VirtualRobot):
        """Open them on a link."""
        self._cluster, self._robot, self._link = cluster, robot, link
        self._zones = link.link.zones(cluster.site, robot.agent.config.peer_radius_m)
        self._fleet = FleetSubscriptions(
            NO_NODE, cast(Any, link), link.wire, (robot.name,), self._zones,
            cluster.peers_of(robot.name), robot.agent.company, cluster.atlas)
        self._grants, self._commands, self._stops, self._site = (
            link.inbox(NO_NODE, topic)
            for topic in (topics.AUTHORITY, topics.COMMAND, topics.ROBOT_STOP, topics.SITE))
        self._reports, self._bids, self._news, self._acks = (
            link.outlet(NO_NODE, topic)
            for topic in (topics.ROBOT_REPORT, topics.BID, topics.FLOOR_NEWS, topics.COMMAND_ACK))

    def read(self) -> None:
        """Give the robot what has arrived."""
        robot, wire = self._robot, self._link.wire
        now_s = robot.clock.at(self._cluster.now_s)
        shared = self._fleet.hear(now_s, True)
        if self._fleet.hear_news(now_s, robot.agent.notes.board):
            robot.agent.notes.answer(now_s, ANSWER_S)
        robot.view, robot.call = cast(Any, (shared.view, shared.call))
        robot.site = wire.hear_newest(wire.read_site, self._site)
        robot.leases += shared.leases.get(robot.name, ())
        robot.grants += wire.hear_all(wire.read_grant_bytes, self._grants.all_raw())
        robot.commands += wire.hear_all(wire.read_command, self._commands.all())
        robot.stops += shared.stops + received_stops(self._stops, wire, False)

    def send(self, outputs: Outputs) -> None:
        """Send the outputs of a tick, the robot's stops, and which neighbors it needs."""
        robot, wire, now_s = self._robot, self._link.wire, self._cluster.now_s
        agent, state, seen = robot.agent, outputs.state, robot.program.odometry
        wire.set_time(unix_ns(now_s))
        if outputs.report is not None:
            self._reports.send(wire.report_to_send(outputs.report))
        if state is not None and robot.program.tells(state):
            self._zones.send(wire.state_to_send(state), state.pose.x_m, state.pose.y_m)
        if outputs.bid is not None:
            self._bids.send(wire.write_bid(outputs.bid))
        if outputs.news is not None:
            self._news.send(wire.write_floor_news(outputs.news))
        for ack in outputs.acks:
            self._acks.send(wire.write_ack(ack))
        self._fleet.stop_link.publish(now_s, [SimpleNamespace(robot=robot.name, agent=agent)])
        if seen is not None:
            around = () if agent.floor is None else agent.floor.must_hear(agent.track)
            self._zones.move([(seen.pose.x_m, seen.pose.y_m), *around], now_s)
        self._link.flush()
