# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that leases end, and robots stop, when no majority of coordinators can communicate."""

from math import inf
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.config import safe_stop_bound_s
from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.sim.checkers.word_checks import MandateJudge, RestJudge
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.engine.checkers.motion import finishes_base, is_driving, TICK_SLACK_S

_WATCHDOG_WINDOW_S = 5.0  # so long after a process was dead or frozen, its base may be late


class QuorumLoss(FleetChecker):
    """Works out from the network and the running processes who can reach a majority."""

    name = 'quorum_loss'

    def __init__(self, fleet: FleetBase):
        """Derive the limits from the timers, and from the robot that brakes longest."""
        super().__init__()
        self._fleet = fleet
        coordinator, drift = fleet.options.coordinator, fleet.options.drift_ratio
        self._leases = self.use(MandateJudge(coordinator.election_max_s, coordinator.lease_s,
                                             drift, TICK_SLACK_S))
        self._stopping = self.use(RestJudge(_stopping_bound_s(fleet)))
        self._contact_s: Dict[str, float] = {}  # coordinator -> when it last had a majority
        self._in_contact: List[str] = []
        self._links: Optional[Tuple[object, int]] = None  # what `_in_contact` follows from
        self._down_s: Dict[str, float] = {}  # robot -> when its process was last dead or frozen

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Check a lease."""
        if outputs.lease is None:
            return
        if len(self._fleet.hosts) == 1:  # a sole coordinator leads within the step of its start
            self._update_contacts()
        self._leases.feed(self._fleet.now_s, coordinator, outputs.lease.duration_s,
                          self._contact_s.get(coordinator, -inf))

    def stepped(self) -> None:
        """Check the robots that move without a quorum."""
        fleet, now_s = self._fleet, self._fleet.now_s
        self._update_contacts()
        for robot in fleet.robots.values():
            if robot.agent is None or now_s < robot.frozen_until_s:
                self._down_s[robot.name] = now_s
        if self._in_contact:
            self._stopping.feed(now_s, True, ())
            return
        moving = [name for index, name in enumerate(fleet.world.robots)
                  if is_driving(fleet, index)]
        was_down = any(now_s - self._down_s.get(name, -inf) < _WATCHDOG_WINDOW_S
                       for name in moving)
        must_stop = [name for name in moving if not finishes_base(fleet, name)]
        self._stopping.feed(now_s, False, must_stop,
                            fleet.options.robot.react_s if was_down else 0.0)

    def _update_contacts(self) -> None:
        fleet, now_s = self._fleet, self._fleet.now_s
        # During a membership change, each coordinator goes by the voters in its own log.
        running = {name: replica.raft.members.voters for name, replica in fleet.replicas.items()
                   if now_s >= fleet.hosts[name].frozen_until_s}
        links = running, fleet.coordinator_network.cut_changes
        if links != self._links:
            self._links = links
            self._in_contact = [
                name for name, voters in running.items() if len(voters) // 2 < sum(
                    voter in running and self._are_linked(name, voter) for voter in voters)]
        for name in self._in_contact:
            self._contact_s[name] = now_s

    def _are_linked(self, one: str, other: str) -> bool:
        network = self._fleet.coordinator_network
        return one == other or network.is_open(one, other) and network.is_open(other, one)


def _stopping_bound_s(fleet: FleetBase) -> float:
    """Return the time from the loss of the quorum until the last robot is at rest."""
    options = fleet.options
    loaded = [fleet.site.loaded_limits(name).applied_to(fleet.config_of(name))
              for name in fleet.world.robots]
    usual_s = safe_stop_bound_s(options.robot, options.coordinator)
    longest_s = max(safe_stop_bound_s(config, options.coordinator)
                    for config in (options.robot, *options.own.values(), *loaded))
    return longest_s + 2.0 * options.drift_ratio * usual_s + TICK_SLACK_S
