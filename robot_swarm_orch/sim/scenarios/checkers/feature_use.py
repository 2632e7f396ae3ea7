# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Records which robot has really used which feature, for `swarm verify --combinations`."""

from itertools import combinations
from typing import Dict, List, Sequence, Set

from robot_swarm_orch.sim.checkers.alarm_checks import AlarmChecker
from robot_swarm_orch.sim.checkers.workflow_checks import ConfirmationChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.sites.combinations import FEATURES
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.site.named_areas import part_named

PAIRS = {f'{one} + {other}': (one, other) for one, other in combinations(FEATURES, 2)}
_LOOK_STEPS = 20


class FeatureUse(FleetChecker):
    """`users` has the robots that have used each feature."""

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply on request."""
        return 'features' in fleet.script.checks

    def __init__(self, fleet: ScenarioFleet):
        """Start without any use."""
        super().__init__()
        self._fleet, self._alarms = fleet, fleet.judges[AlarmChecker]
        self._orders = {timed.order.order_id: timed.order for timed in fleet.script.orders}
        self.users: Dict[str, Set[str]] = {name: set() for name in FEATURES}

    def covered(self) -> List[str]:
        """Return the pairs of features that one and the same robot has used."""
        return [name for name, (one, other) in PAIRS.items()
                if self.users[one] & self.users[other]]

    def _node_of(self, name: str) -> int:
        world, index = self._fleet.world, self._fleet.robots[name].index
        return world.site.node_near(float(world.x[index]), float(world.y[index]))

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Note what the robots have really done."""
        fleet = self._fleet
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
        fleet, site = self._fleet, self._fleet.world.site
        confirmed = fleet.judges[ConfirmationChecker].steps
        is_relayed = fleet.relays is not None and step.robot in fleet.relays.users
        return {
            'polygon': site.polygon_of(step.robot), 'vda5050': step.robot in fleet.bought,
            'free_zone': site.free_zone_at(site.places[step.place].node),
            'groups': getattr(self._orders.get(step.order), step.kind, '') in site.place_groups,
            'confirmations': any(order == step.order for order, _ in confirmed),
            'site_change': site.hash != fleet.site.hash,
            'relays': is_relayed, 'lidars': step.robot in fleet.lidars,
            'authentication': fleet.authentication is not None and (
                is_relayed or step.robot in fleet.authentication.receivers)}

    def _used_by_position(self, name: str) -> Dict[str, object]:
        site, robot, node = self._fleet.world.site, self._fleet.robots[name], self._node_of(name)
        parts = filter(None, (part_named(area, site) for area in self._alarms.areas if area))
        needed = {node, robot.report.goal if robot.report else node}
        # An alarm does nothing to a robot that is off, or rests without an order.
        is_active = robot.agent is not None and robot.report is not None and bool(
            robot.report.order_id or robot.report.goal >= 0)
        return {'door': node in site.guards and not site.guards[node].is_lift,
                'alarm': is_active and '' in self._alarms.areas,
                'area_alarm': is_active and any(needed & part.nodes for part in parts)}
