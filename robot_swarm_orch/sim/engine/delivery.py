# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Hands the messages that arrive on the simulated networks to their receivers."""

from typing import Any

from robot_swarm_orch.routing.obstacle_reports import ANSWER_S
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.coordinators import Coordinators
from robot_swarm_orch.sim.stop_topics import KINDS as STOP_KINDS
from robot_swarm_orch.types import FloorNews
from robot_swarm_orch.util.fast_dataclass import changed


class Delivery:
    """The endpoints are robots, coordinators, `client`, `customers`, `doors` and `peers`."""

    def __init__(self, fleet: FleetBase, coordinators: Coordinators):
        """Deliver within a fleet."""
        self._fleet, self._coordinators = fleet, coordinators

    def deliver_due(self) -> None:
        """Hand over all that arrives now."""
        fleet = self._fleet
        for receiver, message in fleet.coordinator_network.deliver(fleet.now_s):
            self._coordinators.receive(receiver, 'receive', message)
        for receiver, (kind, message) in fleet.network.deliver(fleet.now_s):
            self.deliver(receiver, kind, message)
        if fleet.relays is not None:
            fleet.relays.deliver()

    def deliver(self, receiver: str, kind: str, message: Any) -> None:
        """Hand over one message."""
        fleet, now_s = self._fleet, self._fleet.now_s
        robot = fleet.robots.get(receiver)
        if kind == 'news':
            self._deliver_obstacles(receiver, message)
        elif robot is not None:
            robot.arrive(kind, message)
            if receiver in fleet.seconds:
                fleet.seconds[receiver].arrive(kind, message)
        elif kind in STOP_KINDS:
            if receiver in fleet.hosts:  # else it was replaced while the message was under way
                fleet.stops.deliver(receiver, fleet.hosts[receiver].clock.at(now_s), message)
        elif receiver == 'client':
            if fleet.client is not None:
                fleet.client.hear(now_s, message)
        elif receiver == 'customers':
            receive = fleet.customers.hear if kind == 'answer' else fleet.customers.hear_act
            receive(now_s, *message)
        elif receiver == 'doors':
            fleet.doors.hear(message)
        elif receiver == 'peers':
            fleet.peers.update(changed(message, heard_s=now_s))
        else:
            self._coordinators.receive(receiver, kind, message)

    def _deliver_obstacles(self, receiver: str, news: FloorNews) -> None:
        fleet, options = self._fleet, self._fleet.options
        if not options.shares_obstacles or options.has_oracle and fleet.world.day:
            return
        if receiver in fleet.replicas:
            fleet.replicas[receiver].floor.hear(fleet.hosts[receiver].clock.at(fleet.now_s), news)
            return
        robot = fleet.robots.get(receiver)
        if robot is None or robot.agent is None:
            return
        steady_s, notes = robot.clock.at(fleet.now_s), robot.agent.notes
        notes.board.hear(steady_s, news)
        if news.asks:
            notes.answer(steady_s, fleet.rng.uniform(0.0, ANSWER_S))
