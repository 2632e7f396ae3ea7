# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a fleet whose faults never end does what is still possible."""

from dataclasses import replace
from math import dist
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.why import Answer
from robot_swarm_orch.sim.checkers.breakdown_checks import BreakdownChecker, OrderFacts
from robot_swarm_orch.sim.checkers.feasibility import Floor, Job, Robot
from robot_swarm_orch.sim.checkers.remaining_roadmap import Nodes
from robot_swarm_orch.sim.checkers.transport_checks import original_of
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.engine.checkers.reservations import NodeOwners
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.scenarios.checkers.progress import calm_s_of, limits_of
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import Order, OrderState

_FEED_STEPS = 100
_STILL_S = 2.0
_DRAIN_MIN = 0.085  # the leader would take a smaller step for consumption, and learn from it
_HANDLING = (OrderState.PICKING, OrderState.DROPPING, OrderState.SETTING_DOWN, OrderState.IN_DOUBT)


class Breakdowns(FleetChecker, Observer):
    """Shows `breakdown_checks.py` the ground truth of a scenario of move and go orders."""

    name = 'breakdowns'
    awaits = 'every order and robot had its verdict'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply on request, because it decides when the run ends and drains idle batteries."""
        return 'breakdowns' in fleet.script.checks

    def __init__(self, fleet: ScenarioFleet):
        """Derive the limits from the site and the fleet."""
        super().__init__()
        self._fleet, self._owners = fleet, fleet.judges[NodeOwners]
        script, limits = fleet.script, limits_of(fleet, chargers=1)
        drop_wait_s = fleet.options.coordinator.drop_wait_s
        self.breakdown = self.use(BreakdownChecker(
            replace(limits, standstill_s=limits.standstill_s + drop_wait_s), calm_s_of(fleet),
            self._why))
        self.floor = Floor(fleet.site, {})
        self.timeline: List[Tuple[float, str]] = []
        self._orders = {timed.order.order_id: timed.order for timed in script.orders}
        self._loads: Dict[str, Happening] = {}  # the last pick or drop of each order
        self._goals: Dict[str, int] = {}

    def observe(self) -> None:
        """End the run once every order and robot has its verdict."""
        self.is_over = self.breakdown.is_decided

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Follow the loads."""
        self._loads.update((one.order, one) for one in happenings
                           if one.kind in ('pick_started', 'drop'))

    def stepped(self) -> None:
        """Feed the breakdown checker once a second."""
        fleet = self._fleet
        if fleet.steps % _FEED_STEPS or not all(map(self._owners.nodes_of, fleet.robots)):
            return
        self.floor = Floor(
            fleet.site, {name: self._robot(name) for name in fleet.robots},
            frozenset(event.target for event in fleet.script.events
                      if event.action == 'block' and event.at_s <= fleet.now_s))
        before = dict(self.breakdown.verdicts)
        self.breakdown.feed(fleet.now_s, self.floor,
                            {name: self._facts(self._orders[name]) for name in fleet.history})
        self.timeline += [(fleet.now_s, f'{name} is {verdict.value}') for name, verdict
                          in self.breakdown.verdicts.items() if verdict is not before.get(name)]
        self._note_goals()
        for name in sorted(self.breakdown.awaited):
            self._skip_idle_time(name)

    def _skip_idle_time(self, name: str) -> None:
        """Drain a standing robot until it is due to charge, instead of simulating the wait."""
        fleet, battery = self._fleet, self.floor.robots[name].battery
        above = battery - fleet.options.coordinator.charge_below
        drained = max(above + 0.01, _DRAIN_MIN)
        if above > 0.0 and drained <= self.floor.spare_charge(name) and (
                fleet.now_s - fleet.robots[name].still_since_s >= _STILL_S):
            fleet.world.battery[fleet.world.index_of[name]] -= drained
            self.timeline.append((fleet.now_s, f'{name} is drained to {battery - drained:.0%}'))

    def _note_goals(self) -> None:
        fleet = self._fleet
        for name, node in self.floor.live.items():
            report = fleet.robots[name].report
            if report is not None and report.goal not in (-1, self._goals.get(name)):
                self._goals[name] = report.goal
                self.timeline.append((fleet.now_s, (
                    f'{name} ({report.battery:.0%}) drives from {node_name(fleet.site, node)} to '
                    f'{node_name(fleet.site, report.goal)}')))

    def _why(self, order_id: str) -> Answer:
        self._fleet.ask_about(order_id)
        return explain_order(self._fleet.picture(), order_id)

    def _robot(self, name: str) -> Robot:
        fleet, site, world = self._fleet, self._fleet.site, self._fleet.world
        index, config = world.index_of[name], fleet.config_of(name)
        reserved = frozenset(self._owners.nodes_of(name))
        path = [min(filter(site.is_point, sorted(reserved)),
                    key=lambda node: dist(site.xy[node], (world.x[index], world.y[index])))]
        for node in path:  # it may be too late to stay out of a one-way lane that it has reserved
            path += [to for to in site.successors[node]
                     if to in reserved and to not in path and not site.is_edge(to, node)][:1]
        is_dead = fleet.robots[name].agent is None
        if is_dead:  # nobody can withdraw its claim as the next holder of a node
            reserved = reserved.union(self._owners.awaited_by(name))
        battery = float(world.battery[index])
        return Robot(path[-1], reserved, config.speed_mps, battery,
                     3600.0 * config.battery_drive_h, is_dead, self._unload(name),
                     is_low=battery < fleet.options.coordinator.charge_below)

    def _unload(self, robot: str) -> Optional[Nodes]:
        """Return where a robot may deliver, return or store its load; None if it has none."""
        for name, last in self._loads.items():
            if last.robot == robot and last.kind != 'drop':
                order = self._orders.get(original_of(name))  # None: an event has submitted it
                drops = () if order is None else (order.drop, *order.alternates)
                empty = set(self._fleet.site.storage) - {one.place for one in self._loads.values()}
                return self._nodes(*drops, last.place, *empty)
        return None

    def _nodes(self, *names: str) -> Nodes:
        """Return the nodes of some places and groups, without those that a site change adds."""
        site = self._fleet.site
        return frozenset(site.places[place].node for name in names
                         for place in site.place_groups.get(name, (name,)) if place in site.places)

    def _facts(self, order: Order) -> OrderFacts:
        history, last = self._fleet.history[order.order_id], self._loads.get(order.order_id)
        _, state, robot = history[-1] if history else (0.0, OrderState.UNKNOWN, '')
        drops = self._nodes(order.drop, *order.alternates)
        if last is not None and last.kind != 'drop':
            return OrderFacts(state, Job((drops,), last.robot, True), robot)
        if not order.pick:
            return OrderFacts(state, Job((drops,), order.robot), robot)
        picks = self._nodes(order.pick if last is None else last.place)
        # Only a person can tell whether a robot that died at the load had handled it.
        is_in_doubt = state in _HANDLING and robot in self.floor.faults and (
            self.floor.robots[robot].reserved & picks)
        return OrderFacts(state, Job((picks, drops), robot if is_in_doubt else order.robot), robot)
