# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the rules of fire alarms, in any run that has one."""

from math import inf
from typing import Dict, Set

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.alarm_checks import AlarmChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.engine.checkers.reservations import NodeOwners
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Mode

_LEASE_GAP_S = 1.0  # a robot without a new lease for longer may have missed commands too


class AlarmRules(FleetChecker):
    """During an alarm, no robot works on in its area, enters it, or idles in an escape route."""

    name, has_checked = 'alarms', False

    def __init__(self, fleet: FleetBase):
        """Start without an alarm."""
        super().__init__()
        self._fleet, self._owners = fleet, fleet.judges[NodeOwners]
        self._alarms = self.use(AlarmChecker(self._may_stay))
        self._leased_s: Dict[str, float] = {}
        self._paused: Set[str] = set()

    def committed(self, commit: Commit) -> None:
        """Follow the alarms in the log."""
        for kind, event in commit.accepted:
            if kind == 'AlarmRaised':
                self.has_checked = True
                self._alarms.begin(event.area)
            elif kind == 'AlarmEnded':
                self._alarms.end(event.area)

    def restored(self, restore: Restore) -> None:
        """Go on with the alarms of the backup."""
        self._alarms.end('')
        for alarm in restore.state.alarms.standing.values():
            self._alarms.begin(alarm.area)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check a robot when it reports, and while it has no lease."""
        name, now_s = robot.name, self._fleet.now_s
        has_leader = now_s - self._leased_s.get(name, -inf) <= _LEASE_GAP_S
        if inputs.leases:
            self._leased_s[name] = now_s
        report = robot.report
        if not self._alarms.areas or report is None or has_leader and outputs.report is None:
            return
        world, index = self._fleet.world, robot.index
        node = world.site.node_near(world.x.item(index), world.y.item(index))
        self._follow_pause(name, node)
        self._alarms.feed(
            now_s, world.site, report,
            reserved={*self._owners.nodes_of(name), *self._owners.awaited_by(name)},
            node=node, is_moving=abs(world.v.item(index)) > STILL_MPS,
            is_led=has_leader and report.mode == Mode.AUTOMATIC and not report.emergency_stop)

    def _follow_pause(self, robot: str, node: int) -> None:
        leader = self._fleet.replicas.get(self._fleet.leader() or '')
        if leader is None:
            return
        nodes = {node, *self._owners.nodes_of(robot)}
        if _is_paused(self._fleet.world.site, leader.state.pauses, robot, nodes):
            self._paused.add(robot)
        elif robot in self._paused:
            self._paused.remove(robot)
            self._alarms.resume(robot)

    def _may_stay(self, robot: str, node: int) -> bool:
        """Return whether the rules keep a robot where it is, or it has nowhere to go."""
        fleet = self._fleet
        leader = fleet.replicas.get(fleet.leader() or '')
        if leader is None or fleet.world.load(fleet.world.index_of[robot]).status.is_active:
            return True
        state, site = leader.state, fleet.world.site
        order = state.live.get(state.robots[robot].order_id)
        return (_is_paused(site, state.pauses, robot, {node})
                or order is not None and order.state in saga.IN_DOUBT
                or not _has_way_out(site, state.keeper, robot, node))


def _is_paused(site: Site, pauses: Pauses, robot: str, nodes: Set[int]) -> bool:
    paused_areas = filter(None, (part_named(name, site) for name in pauses.areas))
    return (pauses.holds(robot) or robot in pauses.newcomers
            or any(not nodes.isdisjoint(area.nodes) for area in paused_areas))


def _has_way_out(site: Site, keeper: Keeper, robot: str, start: int) -> bool:
    """Return whether open lanes without a door or lift lead to a free node to stop at."""
    closed = {*keeper.shut_nodes, *keeper.blocked, *site.guards, *site.barred_to(robot)}
    reached = [start]
    for node in reached:
        is_free = keeper.owner.get(node) in (None, keeper.numbers[robot])
        is_stop = node in site.refuges or not (site.is_junction(node) or site.deep_lane_at(node))
        if is_free and is_stop and node not in site.escape:
            return True
        ahead = [after for after in site.successors[node]
                 if after not in closed and (node, after) not in keeper.shut_edges]
        closed.update(ahead)
        reached += ahead
    return False
