# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of a scenario in which obstacles come and go, and nothing breaks."""

from typing import Dict, List, Sequence

from robot_swarm_orch.sim.checkers.help_calls import HelpCalls
from robot_swarm_orch.sim.checkers.reopening_checks import ReopeningChecker
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.invariants import ScenarioCheckers
from robot_swarm_orch.sim.scenarios.model import FINAL_STATES
from robot_swarm_orch.types import Reason

_FEED_STEPS = 50


class DayCheckers(ScenarioCheckers):
    """Also measures how soon lanes reopen, and counts calls for a person."""

    def __init__(self, fleet: ScenarioFleet):
        """Check a fleet that has not started yet."""
        super().__init__(fleet)
        self.reopening, self.calls = ReopeningChecker(fleet.world), HelpCalls()
        places = fleet.site.places
        self._trips = {one.order.order_id: [places[name].node for name in (
            one.order.pick, one.order.drop) if name in places] for one in fleet.script.orders}

    def stepped(self) -> None:
        """Feed both twice a second."""
        super().stepped()
        fleet = self.cluster
        if fleet.steps % _FEED_STEPS == 0 and (leader := fleet.leader()) is not None:
            self.calls.feed(fleet.now_s, fleet.replicas[leader].stalls())
            self.reopening.feed(fleet.now_s, self._errands(), self._limited_by(Reason.PAYLOAD),
                                self._limited_by(Reason.AUTHORITY))

    def _limited_by(self, reason: Reason) -> List[int]:
        return [robot.index for robot in self.cluster.robots.values()
                if robot.report is not None and robot.report.safety == reason]

    def _errands(self) -> Dict[int, List[Sequence[int]]]:
        """Return where each robot's order leads next; a robot without one could take any."""
        fleet = self.cluster
        robot_of = {name: changes[-1][2] for name, changes in fleet.history.items()
                    if changes and changes[-1][1] not in FINAL_STATES}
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
