# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of `checks: features`, which also note which robot has used which feature."""

from itertools import combinations
from math import inf
from typing import Dict, List, Optional, Sequence, Set

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.state.events import (
    AlarmEnded, AlarmRaised, WaitConfirmed, WaitTimedOut)
from robot_swarm_orch.edge.ports import Inputs, Outputs as RobotOutputs
from robot_swarm_orch.raft import Entry, NORMAL
from robot_swarm_orch.sim.checkers.alarm_checks import AlarmChecker
from robot_swarm_orch.sim.checkers.workflow_checks import ConfirmationChecker, PlaceGroupChecker
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.liveness_checkers import LivenessCheckers
from robot_swarm_orch.sim.sites.combinations import FEATURES
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Mode
from robot_swarm_orch.util.codec import unpack

PAIRS = {f'{one} + {other}': (one, other) for one, other in combinations(FEATURES, 2)}
_LOOK_STEPS = 20
_LEASE_GAP_S = 1.0  # a robot without a new lease for longer may have missed commands too


class CombinationCheckers(LivenessCheckers):
    """Also checks groups, confirmations and alarms; `users` has the robots that used a feature."""

    def __init__(self, fleet: ScenarioFleet):
        """Check a fleet that has not started yet."""
        super().__init__(fleet)
        self.places, self.waits = PlaceGroupChecker(), ConfirmationChecker()
        self._orders = {timed.order.order_id: timed.order for timed in fleet.script.orders}
        for order in self._orders.values():
            self.waits.expect(order)
        self.users: Dict[str, Set[str]] = {name: set() for name in FEATURES}
        self.alarm = AlarmChecker()
        self._leased_s: Dict[str, float] = {}

    def covered(self) -> List[str]:
        """Return the pairs of features that one and the same robot has used."""
        return [name for name, (one, other) in PAIRS.items()
                if self.users[one] & self.users[other]]

    def committed(self, name: str, entry: Entry) -> None:
        """Also follow confirmations and alarms."""
        is_new = entry.index > self.owner.index
        super().committed(name, entry)
        for event in unpack(entry.data).events if is_new and entry.kind == NORMAL else ():
            if isinstance(event, (WaitConfirmed, WaitTimedOut)):
                self.waits.release(event.order_id, event.wait)
            elif isinstance(event, AlarmRaised):
                self.alarm.begin(event.area)
            elif isinstance(event, AlarmEnded):
                self.alarm.end(event.area)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Optional[RobotOutputs]) -> None:
        """Also check what the robot does during an alarm."""
        super().ticked(robot, inputs, outputs)
        world, now_s, name = self.cluster.world, self.cluster.now_s, robot.name
        is_led = now_s - self._leased_s.get(name, -inf) <= _LEASE_GAP_S
        if inputs.leases:
            self._leased_s[name] = now_s if outputs else -inf
        report = outputs.report if outputs else None
        if self.alarm.areas and (report is not None or not is_led) and robot.report is not None:
            report = report or robot.report
            self.alarm.feed(
                now_s, world.site, report,
                {*self.owner.nodes_of(name), *self.owner.awaited_by(name)}, self._node_of(name),
                abs(world.v[robot.index]) > STILL_MPS,
                is_led and report.mode == Mode.AUTOMATIC and not report.emergency_stop)

    def _node_of(self, name: str) -> int:
        world, index = self.cluster.world, self.cluster.robots[name].index
        return world.site.node_near(float(world.x[index]), float(world.y[index]))

    def spoke(self, name: str, outputs: Outputs) -> None:
        """Also check the statuses of orders."""
        super().spoke(name, outputs)
        for status in outputs.statuses:
            self.places.feed(status)
            self.waits.feed(status)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Also note what the robots have really done."""
        super().moved(happenings)
        fleet = self.cluster
        self.users['lift'].update(fleet.world.robots[index] for index, *_ in fleet.doors.rides)
        for one in happenings:
            if one.kind == 'dock':
                self.users['docking'].add(one.robot)
            elif one.kind in ('pick', 'drop'):
                self._note(one.robot, self._used_by_handling(one))
        if fleet.steps % _LOOK_STEPS == 0:
            for name in fleet.robots:
                self._note(name, self._used_by_position(name))

    def _note(self, robot: str, used: Dict[str, object]) -> None:
        for feature in filter(used.get, used):
            self.users[feature].add(robot)

    def _used_by_handling(self, step: Happening) -> Dict[str, object]:
        fleet, site = self.cluster, self.cluster.world.site
        is_relayed = fleet.relays is not None and step.robot in fleet.relays.users
        return {
            'polygon': site.polygon_of(step.robot), 'vda5050': step.robot in fleet.bought,
            'free_zone': site.free_zone_at(site.places[step.place].node),
            'groups': getattr(self._orders.get(step.order), step.kind, '') in site.place_groups,
            'confirmations': any(order == step.order for order, _ in self.waits.steps),
            'site_change': site.hash != fleet.site.hash,
            'relays': is_relayed, 'lidars': step.robot in fleet.lidars,
            'authentication': self.authentication is not None and (
                is_relayed or step.robot in self.authentication.receivers)}

    def _used_by_position(self, name: str) -> Dict[str, object]:
        site, robot, node = self.cluster.world.site, self.cluster.robots[name], self._node_of(name)
        parts = filter(None, (part_named(area, site) for area in self.alarm.areas if area))
        needed = {node, robot.report.goal if robot.report else node}
        return {'door': node in site.guards and not site.guards[node].is_lift,
                'alarm': '' in self.alarm.areas,
                'area_alarm': any(needed & part.nodes for part in parts)}
