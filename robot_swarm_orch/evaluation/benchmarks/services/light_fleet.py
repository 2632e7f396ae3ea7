# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Real robot agents, at a cost that lets one core run a thousand of them in real time.

They tick at 5 Hz instead of 10, have no lidar, and hear each other without a network. They do
nothing without the leader: they join, bid, plan routes, request nodes and answer commands.
"""

from dataclasses import replace
from itertools import zip_longest
from typing import Callable, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.bids import CallForBids
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Command, FleetView, Grant, Lease, Mode, Odometry, Reason

CONFIG = RobotConfig(scan_required=False, tick_s=0.2, watchdog_s=0.35, odometry_stale_s=0.45)
TURNS = 4
"""The robots tick in so many groups, one after another."""

STEP_S = CONFIG.tick_s / TURNS

Mail = Callable[[str], Tuple[Tuple[Grant, ...], Tuple[Command, ...]]]
"""Returns what has arrived for one robot."""


class LightFleet:
    """Robots in one kinematic world; `lease_stops` counts those that stopped for their lease."""

    def __init__(self, site: Site, robots: int):
        """Put them where the coordinators expect them."""
        self.world = World(site, site.place_robots(robots), CONFIG, seed=1)
        self._peers, planner = PeerTable(CONFIG.peer_forget_s), Planner(site, CONFIG)
        self.agents = [RobotAgent(name, site, CONFIG, boot_id, MemoryJournal(), planner,
                                  self._peers)
                       for boot_id, name in enumerate(self.world.robots, 1)]
        self.lease_stops = 0
        self._lease: Optional[Lease] = None
        self._views: List[Optional[FleetView]] = [None] * TURNS
        self._calls: List[Optional[CallForBids]] = [None] * TURNS
        self._turn = 0
        self._stepped_s: Optional[float] = None

    def hear(self, lease: Optional[Lease], view: Optional[FleetView],
             call: Optional[CallForBids]) -> None:
        """Keep the leader's newest messages to all robots until each has ticked."""
        self._lease = lease or self._lease
        self._views = [view or one for one in self._views]
        self._calls = [call or one for one in self._calls]

    def have_leases(self, now_s: float) -> bool:
        """Return whether all robots have joined, and may drive."""
        return all(agent.book.mode == Mode.AUTOMATIC and now_s < agent.clock.until_s
                   for agent in self.agents)

    def step(self, now_s: float, mail: Mail) -> Sequence[Outputs]:
        """Move the bodies, tick the robots whose turn it is, and return what they publish."""
        if self._stepped_s is not None:
            self.world.step(now_s - self._stepped_s)
            self.world.drain()
        self._stepped_s, self._turn = now_s, (self._turn + 1) % TURNS
        if self._turn == 0:
            self._peers.forget(now_s)
        heard = dict(self._lease.heard) if self._lease else {}
        indices = range(self._turn, len(self.agents), TURNS)
        ticks = [self.agents[index].phases(self._inputs(index, now_s, heard, mail))
                 for index in indices]
        self._views[self._turn] = self._calls[self._turn] = None
        *_, last_phase = (), *zip_longest(*ticks)  # phase by phase, which is faster
        published = [outputs for outputs in last_phase if outputs is not None]
        for index, outputs in zip(indices, published):
            self._apply(index, outputs)
        return published

    def _inputs(self, index: int, now_s: float, heard: Dict[str, int], mail: Mail) -> Inputs:
        world, name, lease = self.world, self.world.robots[index], self._lease
        seen = world.odometry(index)
        grants, commands = mail(name)
        leases = (replace(lease, heard=((name, heard[name]),)),) if lease and name in heard else ()
        return Inputs(
            now_s, now_s, Odometry(seen.pose, seen.motion, now_s, seen.pose_error_m),
            load=world.load(index), battery=world.battery.item(index), grants=grants,
            leases=leases, commands=commands, view=self._views[self._turn],
            call=self._calls[self._turn])

    def _apply(self, index: int, outputs: Outputs) -> None:
        self.world.command(index, outputs.motion)
        if outputs.load_request is not None:
            self.world.request_load(index, outputs.load_request)
        if outputs.state is not None:
            self._peers.update(outputs.state)
        if outputs.safety is not None and outputs.safety.reason == Reason.LEASE:
            self.lease_stops += 1
