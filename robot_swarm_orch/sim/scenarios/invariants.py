# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The invariant checkers of `swarm verify`, extended to orders of every kind."""

from dataclasses import replace
from typing import (
    Callable, Collection, Dict, Iterable, List, Mapping, Optional, Sequence, Set, Tuple)

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.checks import AckJudge, OrderJudge
from robot_swarm_orch.sim.checkers.lidar_checks import BlindDrivingChecker
from robot_swarm_orch.sim.checkers.mixed_fleet_panel import VehicleCheckers
from robot_swarm_orch.sim.checkers.overshoot_checks import OvershootChecker
from robot_swarm_orch.sim.checkers.snapshot_checks import SnapshotChecker
from robot_swarm_orch.sim.checkers.transport_checks import original_of, TransportChecker
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.model import Event
from robot_swarm_orch.sim.scenarios.parse_requests import Send
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import Amendment, Leg, Order, OrderKind


class ScenarioCheckers(VehicleCheckers):
    """All checkers of a scenario."""

    def __init__(self, fleet: ScenarioFleet):
        """Judge a fleet that has not started yet."""
        super().__init__(fleet)
        self.blind_driving = BlindDrivingChecker(fleet.options.robot)
        if fleet.script.actors.clients is not None:
            return  # they order only what the basic checkers know
        orders = [timed.order for timed in fleet.script.orders]
        excused = self.stock.excuses.orders if self.stock else ()
        self.order = DeliveryChecker(orders, lambda: fleet.world.site.place_groups, excused)
        self.transport = TransportChecker({}, excused)
        self.ack = _SubmissionChecker({order.order_id for order in orders})
        if fleet.script.check_log or any(map(_changes_destination, fleet.script.events)):
            self.snapshots = SnapshotChecker()

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Optional[Outputs]) -> None:
        """Also check a robot whose lidars can fail."""
        super().ticked(robot, inputs, outputs)
        fleet = self.cluster
        if outputs is not None and robot.name in fleet.lidars:
            speed_mps = min(abs(outputs.motion.speed_mps), abs(fleet.world.v[robot.index]))
            self.blind_driving.feed(fleet.now_s, robot.name, robot.boots, fleet.lidars[robot.name],
                                    speed_mps > STILL_MPS)

    def _redirected(self, order_id: str, drop: str) -> None:
        if isinstance(self.order, DeliveryChecker):
            self.order.redirect(order_id, drop)

    def _effective(self, events: Sequence[Tuple[str, object]]) -> Sequence[Tuple[str, object]]:
        """Leave out rejected commands: the checkers know only the rules for sensible ones."""
        if self.cluster.script.actors.clients is not None:
            return events
        rejected = self.snapshots.rejected if self.snapshots else ()
        return [(kind, event) for position, (kind, event) in enumerate(events)
                if position not in rejected or not hasattr(event, 'operator_id')]


class OvershootCheckers(ScenarioCheckers):
    """Also limits how far a robot gets past its last node; a sensor fault may break that."""

    def __init__(self, fleet: ScenarioFleet):
        """Check a fleet that has not started yet."""
        super().__init__(fleet)
        self.overshoot = OvershootChecker(fleet.site, fleet.options.robot.position_error_m)


def _changes_destination(event: Event) -> bool:
    """Return whether the checkers need a fleet state, to know if the event came in time."""
    command = event.command
    return bool(isinstance(command, Amendment) and command.drop
                or isinstance(command, Send) and command.values.get('drop'))


class DeliveryChecker(OrderJudge):
    """
    Checks that each transport of an order takes effect once.

    An order may pick again after a drop while it has a delivery left: for its next leg, or because
    the load was set down for another robot. A rescue counts as the order that it continues, and
    must pick where a person has put the load.
    """

    def __init__(self, orders: Iterable[Order],
                 groups: Callable[[], Mapping[str, Tuple[str, ...]]] = dict,
                 excused: Collection[str] = ()):
        """
        Know the orders that will be submitted; groups(): those of the site as it is now.

        excused: the orders that people have interfered with, which the stock checker follows.
        """
        super().__init__()
        self._groups, self._excused = groups, excused
        self._left: Dict[str, List[Tuple[str, ...]]] = {
            order.order_id: _deliveries(order, groups()) for order in orders}
        self._stranded: Dict[str, str] = {}  # order -> where a person has put its load

    def feed(self, happening: Happening) -> None:
        """Judge one `Happening` of the world."""
        if happening.order and self._is_excused(happening.order):
            return
        if happening.order not in self._left and original_of(happening.order) in self._left:
            happening = replace(happening, order=original_of(happening.order))
        super().feed(happening)
        if happening.kind == 'pick' and (
                place := self._stranded.pop(happening.order, happening.place)) != happening.place:
            self.report(happening.time_s, f'{happening.robot} picks for {happening.order} at '
                        f'{happening.place}, but its load is at {place}')
        if happening.kind not in ('drop', 'unloaded'):
            return
        left = self._left.get(happening.order)  # None: the fleet created it, such as a repetition
        if left and happening.place in (*left[0], *self._groups().get(left[0][0], ())):
            del left[0]
        elif happening.kind == 'unloaded':
            self._stranded[happening.order] = happening.place
        self._stands.pop(happening.order, None)  # a delivered load must not be picked again
        if left != []:
            for step in ('pick', 'drop'):
                self._starts.pop((happening.order, step), None)

    def redirect(self, order_id: str, drop: str) -> None:
        """Expect the last load of an order at a destination that the fleet has accepted."""
        if left := self._left.get(original_of(order_id)):
            left[-1] = (drop, *self._groups().get(drop, ()))

    def close(self, ended: Collection[str]) -> None:
        """Judge the orders that are reported as DONE."""
        self.violations += [f'{name} is reported as done, but nothing was dropped at '
                            f'{self._left[name][0][0]}' for name in ended
                            if self._left[name] and not self._is_excused(name)]

    def _is_excused(self, order: str) -> bool:
        return original_of(order) in map(original_of, self._excused)


def _deliveries(order: Order, groups: Mapping[str, Tuple[str, ...]]) -> List[Tuple[str, ...]]:
    """Return where each load of an order may end; the first is its drop as it was ordered."""
    legs = order.legs or (Leg(order.kind, order.pick, order.drop, order.alternates),)
    return [(leg.drop, *groups.get(leg.drop, leg.alternates))
            for leg in legs if leg.kind == OrderKind.MOVE]


class _SubmissionChecker(AckJudge):
    """Ignores orders that no client submitted: parts, rescues and repetitions."""

    def __init__(self, submitted: Set[str]):
        super().__init__()
        self._submitted = submitted

    def feed(self, time_s: float, replica: str, order_id: str, holds: Callable[[int, int], int],
             needed: int) -> None:
        if order_id in self._submitted:
            super().feed(time_s, replica, order_id, holds, needed)
