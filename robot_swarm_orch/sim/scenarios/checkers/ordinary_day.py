# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures a day on which obstacles come and go, and nothing breaks."""

from functools import cache
from typing import Dict, List, Optional, Sequence

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.sim.checkers.help_calls import HelpCalls
from robot_swarm_orch.sim.checkers.holdups import Holdups
from robot_swarm_orch.sim.checkers.reopening_checks import HeldUp, ReopeningChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.model import FINAL_STATES
from robot_swarm_orch.types import Reason

_FEED_STEPS = 50
_WAITS_FOR_ROBOT = frozenset(('held', 'promised', 'oncoming', 'turn', 'plan'))


class OrdinaryDay(FleetChecker):
    """
    Checks how soon lanes reopen, and counts calls for a person.

    Its limits are those of a benchmark, which adds it to the checkers of every scenario.
    """

    name = 'lane_reopening'

    def __init__(self, fleet: ScenarioFleet):
        """Check a fleet that has not started yet."""
        super().__init__()
        self._fleet = fleet
        self.reopening, self.calls = self.use(ReopeningChecker(fleet.world)), HelpCalls()
        places = fleet.site.places
        self._trips = {one.order.order_id: [places[name].node for name in (
            one.order.pick, one.order.drop) if name in places] for one in fleet.script.orders}

    def stepped(self) -> None:
        """Feed both twice a second."""
        fleet = self._fleet
        if fleet.steps % _FEED_STEPS == 0 and (leader := fleet.leader()) is not None:
            self.calls.feed(fleet.now_s, fleet.replicas[leader].stalls())
            self.reopening.feed(fleet.now_s, self._errands(), self._limited_by(Reason.PAYLOAD),
                                self._limited_by(Reason.AUTHORITY),
                                self._held_up(fleet.replicas[leader]))

    def _held_up(self, leader: Replica) -> HeldUp:
        """Return the test for this moment; it asks the leader only when it is called."""
        holdups, robot_of = cache(lambda: self._holdups(leader)), self._open_orders()
        ahead_of = cache(lambda order: self._robot_ahead(leader, order, robot_of))

        def is_held_up(robot: int, trip: Sequence[int]) -> bool:
            if self._fleet.world.robots[robot] in robot_of.values():
                return holdups().is_held_up(robot)
            return all(holdups().is_occupied(ahead_of(order)) for order, name in robot_of.items()
                       if not name and self._trips[order] == trip)
        return is_held_up

    def _holdups(self, leader: Replica) -> Holdups:
        fleet, robots = self._fleet, self._fleet.robots
        passing = [one.index for one in robots.values() if one.report and one.report.passing]
        return Holdups(
            fleet.world, fleet.now_s, self._limited_by(Reason.PAYLOAD),
            passing + self._limited_by(Reason.SCAN) + self._limited_by(Reason.DETECTION),
            {robots[name].index: robots[holder].index for name, _, kind, holder, _
             in leader.words()[0] if kind in _WAITS_FOR_ROBOT and holder})

    def _robot_ahead(self, leader: Replica, order: str, robot_of: Dict[str, str]) -> Optional[int]:
        """Return the robot of the order for which a waiting one is held back, if any."""
        reason = OrderReason.read(leader.waiting_reason(order) or '')
        for part in reason.parts() if reason.code is OrderReason.HELD_BACK else ():
            if 'order' in part.args and (name := robot_of.get(part.args['order'])):
                return int(self._fleet.robots[name].index)
        return None

    def _open_orders(self) -> Dict[str, str]:
        """Return the robot in the status of each order that has not ended."""
        return {name: changes[-1][2] for name, changes in self._fleet.history.items()
                if changes and changes[-1][1] not in FINAL_STATES}

    def _limited_by(self, reason: Reason) -> List[int]:
        return [robot.index for robot in self._fleet.robots.values()
                if robot.report is not None and robot.report.safety == reason]

    def _errands(self) -> Dict[int, List[Sequence[int]]]:
        """Return where each robot's order leads next; a robot without one could take any."""
        fleet, robot_of = self._fleet, self._open_orders()
        waiting = [self._trips[name] for name, robot in robot_of.items() if not robot]
        trip_of = {robot: self._trips[name] for name, robot in robot_of.items()}
        errands: Dict[int, List[Sequence[int]]] = {}
        for name, robot in fleet.robots.items():
            if name in trip_of:
                trip = trip_of[name]
                errands[robot.index] = [
                    trip[-1:] if fleet.world.load(robot.index).carrying else trip[:1]]
            elif fleet.world.battery[robot.index] > fleet.options.coordinator.charge_below:
                errands[robot.index] = list(waiting)
        return errands
