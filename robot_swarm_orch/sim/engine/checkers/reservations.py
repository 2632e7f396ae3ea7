# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks who holds which node, and that robots stay inside the nodes that they hold."""

from typing import Collection, Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.checks import HoldJudge, InsideJudge
from robot_swarm_orch.sim.checkers.log_checks import OwnerJudge
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.checkers.restriction_checks import RestrictionChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.engine.checkers.motion import is_driving
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import incarnation_of, Mode

_COMPARE_STEPS = 10
_SAMPLE_REPORTS = 5


class DrivingRobot(NamedTuple):
    """A robot in motion, the version of the site that it uses, and the nodes that it may use."""

    name: str
    index_in_world: int
    site: Site
    reserved: Tuple[int, ...]


class DoubleReservations(FleetChecker):
    """No two robots report the same node as theirs at the same time."""

    name = 'double_reservations'

    def __init__(self, fleet: FleetBase):
        """Start before the first report."""
        super().__init__()
        self._fleet, self._holds = fleet, self.use(HoldJudge())

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check the report of a robot that has joined."""
        report = outputs.report
        if report is not None and incarnation_of(report.seq):
            self._holds.feed(robot.name, report.boot_id, report.seq, self._fleet.now_s,
                             report.held)


class NodeOwners(FleetChecker):
    """
    Coordinators and robots agree with the log on each node's holder; pauses and drains hold.

    `driving` has the robots that ticked in this step and move, for the checkers of their bodies.
    """

    name = 'node_owners'

    def __init__(self, fleet: FleetBase):
        """Start with an empty log."""
        super().__init__()
        self._fleet = fleet
        self._owners, self._restrictions = self.use(OwnerJudge()), self.use(RestrictionChecker())
        self.driving: List[DrivingRobot] = []
        self._sites: Dict[str, Site] = {}  # robot -> the version that it used last
        self._lost_owners: Dict[str, OwnerJudge] = {}  # of robots still bound to a lost cluster

    def nodes_of(self, robot: str) -> Collection[int]:
        """Return the nodes that the log gives a robot."""
        return self._owners.nodes_of(robot)

    def awaited_by(self, robot: str) -> Collection[int]:
        """Return the nodes of which a robot is the next holder."""
        return self._owners.awaited_by(robot)

    def committed(self, commit: Commit) -> None:
        """Check the entry's grants against the restrictions, and apply it."""
        index, events, owners = commit.entry.index, commit.accepted, self._owners
        self._restrictions.feed(index, events, owners.names, owners.owner, self._fleet.site,
                                owners.awaited_by)
        owners.feed(index, events)

    def restored(self, restore: Restore) -> None:
        """Expect that no robot holds a node; each goes by the lost log until it joins again."""
        for name in self._fleet.robots:
            self._lost_owners.setdefault(name, self._owners)
        self._owners = self.use(OwnerJudge.after_restore(restore.state))
        self._restrictions = self.use(RestrictionChecker.after_restore(restore.state))

    def stepped(self) -> None:
        """Check the robots that have ticked, and at times the coordinators."""
        fleet = self._fleet
        self.driving = []
        for name in fleet.due_robots():
            if (driving := self._check_robot(fleet.robots[name])) is not None:
                self.driving.append(driving)
        if fleet.steps % _COMPARE_STEPS == 0:
            for name, replica in fleet.replicas.items():
                if replica.state.index == self._owners.index:
                    keeper = replica.state.keeper
                    self._owners.compare(fleet.now_s, name, keeper.owner, keeper.blocked)

    def _check_robot(self, robot: SimRobot) -> Optional[DrivingRobot]:
        name, agent, now_s = robot.name, robot.agent, self._fleet.now_s
        owners = self._lost_owners.get(name, self._owners)
        has_joined = agent is not None and agent.book.mode != Mode.JOINING
        if has_joined:
            self._sites[name] = agent.site
            owners.expect(now_s, name, agent.book.heir_of)
            owners.believe(now_s, name, agent.book.held)
        else:
            owners.believe(now_s, name, ())
            self._lost_owners.pop(name, None)
        if not is_driving(self._fleet, robot.index):
            return None
        held, awaited = ((agent.book.held, agent.book.heir_of) if has_joined
                         else (owners.nodes_of(name), owners.awaited_by(name)))
        site = self._sites.get(name, self._fleet.site)
        return DrivingRobot(name, robot.index, site, (*held, *awaited)) if held else None


class Footprints(FleetChecker):
    """A moving body stays inside its reserved nodes, and within the free width of its lanes."""

    name = 'footprints'

    def __init__(self, fleet: FleetBase):
        """Take the reservations from `NodeOwners`, so that a dead process has some too."""
        super().__init__()
        self._fleet, self._owners = fleet, fleet.judges[NodeOwners]
        self._nodes = self.use(InsideJudge(fleet.site))
        self._widths = self.use(ReservationChecker(fleet.world))

    def stepped(self) -> None:
        """Check the robots that have ticked."""
        now_s, bodies = self._fleet.now_s, self._fleet.world.bodies
        for name, index, site, nodes in self._owners.driving:
            reserved = frozenset(nodes)
            self._nodes.on(site).feed(now_s, name, bodies.x.item(index), bodies.y.item(index),
                                      reserved)
            if site.free_m:
                self._widths.feed(now_s, site, index, reserved)


class SampledFootprints(FleetChecker):
    """A cheaper stand-in for `Footprints` in measurements: it checks every fifth report."""

    name = 'sampled_footprints'

    def __init__(self, fleet: FleetBase):
        """Start before the first report."""
        super().__init__()
        self._fleet, self._nodes = fleet, self.use(InsideJudge(fleet.site))

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Compare the body with the nodes in the report."""
        report, world = outputs.report, self._fleet.world
        if report is None or robot.reports % _SAMPLE_REPORTS or outputs.by_hand:
            return
        if incarnation_of(report.seq):
            self._nodes.on(robot.agent.site).feed(
                self._fleet.now_s, robot.name, world.x[robot.index], world.y[robot.index],
                report.held + report.heir_of)
