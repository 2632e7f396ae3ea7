# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that each order takes effect once, from what really happens on the floor."""

from typing import Collection, Dict, Optional, Sequence, Set

from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.raft import Role
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.checkers.delivery_checks import DeliveryChecker
from robot_swarm_orch.sim.checkers.load_checks import LoadJudge
from robot_swarm_orch.sim.checkers.sequence_checks import SequenceChecker
from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.checkers.transport_checks import original_of, TransportChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import (
    AcceptedCommand, Commit, FleetChecker, Restore)
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.types import OrderState


def excused_orders(fleet: ScenarioFleet) -> Collection[str]:
    """Return the orders that people have interfered with; the collection grows during the run."""
    stock = fleet.judges.get(StockChecker)
    return () if stock is None else stock.excuses.orders


class ScriptedOrders(FleetChecker):
    """Each load of a scenario's orders is picked and delivered once, and no place gets two."""

    name = 'orders'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply unless random clients submit the orders."""
        return fleet.script.actors.clients is None

    def __init__(self, fleet: ScenarioFleet):
        """Expect the orders of the script."""
        super().__init__()
        self._fleet, excused = fleet, excused_orders(fleet)
        self._deliveries = self.use(DeliveryChecker(
            (timed.order for timed in fleet.script.orders),
            lambda: fleet.world.site.place_groups, excused))
        self._loads = self.use(LoadJudge(fleet.site.storage, fleet.world.pallets is not None))
        self._loaded_by_hand = self.use(TransportChecker({}, excused))
        self._dropped_s: Dict[str, float] = {}  # by place
        self._touched: Set[str] = set()  # the orders whose load a robot has handled
        self._in_doubt: Set[str] = set()  # after a restore, a person says how these ended

    def committed(self, commit: Commit) -> None:
        """Follow new destinations and cancellations."""
        for kind, event in commit.events:
            self._loaded_by_hand.committed(kind, getattr(event, 'order_id', ''))
        for kind, event in commit.accepted:
            if kind == 'DestinationChanged':
                self._deliveries.redirect(event.order_id, event.drop)

    def restored(self, restore: Restore) -> None:
        """Excuse the outcome of the orders in doubt, and the drops that the backup lacks."""
        self._in_doubt.update(map(original_of, restore.state.live))
        for place, time_s in self._dropped_s.items():
            if time_s >= restore.backup_s:
                self._loads.forget(place)
        world = self._fleet.world
        for index, robot in enumerate(world.robots):
            if world.load(index).carrying:  # its order may be lost, and another one unloads it
                self._deliveries.feed(Happening(world.time_s, 'loaded', robot))

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Note the parameters that the payload device gets."""
        if outputs.load_request is not None:
            self._loaded_by_hand.request(robot.name, outputs.load_request)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Check picks and drops."""
        for happening in happenings:
            self._loaded_by_hand.feed(happening)
            self._deliveries.feed(happening)
            self._loads.feed(happening)
            self._touched.add(original_of(happening.order))
            if happening.kind in ('drop', 'unloaded'):
                self._dropped_s[happening.place] = happening.time_s

    def finished(self) -> None:
        """Check that the orders which are reported as done were delivered."""
        history = self._fleet.history
        names = [timed.order.order_id for timed in self._fleet.script.orders]
        self._deliveries.close([
            name for name in names if name not in self._in_doubt & self._touched
            and history.get(name) and history[name][-1][1] == OrderState.DONE])


class ClientOrders(FleetChecker):
    """
    Each load of the random clients is followed through its legs and rescues, in the right order.

    `sim/actors/recovery_check.py` compares the outcome with what the clients were told.
    """

    name = 'orders'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply if random clients submit the orders."""
        return fleet.script.actors.clients is not None

    def __init__(self, fleet: ScenarioFleet):
        """Start without orders; the clients pass theirs to `TransportChecker.follow`."""
        super().__init__()
        self._fleet = fleet
        self._orders = self.use(OrderJudge())
        self._loads = self.use(LoadJudge(fleet.site.storage, fleet.world.pallets is not None))
        self._transports = self.use(TransportChecker({}))
        self._sequence = self.use(SequenceChecker(self._transports.is_delivered))

    def committed(self, commit: Commit) -> None:
        """Follow assignments and cancellations."""
        for kind, event in commit.events:
            self._transports.committed(kind, getattr(event, 'order_id', ''))

    def handled_commands(self, robot: SimRobot, inputs: Inputs, outputs: Optional[Outputs],
                         accepted: Sequence[AcceptedCommand]) -> None:
        """Check that no order begins before its time or its predecessors."""
        for record, _ in accepted:
            self._sequence.begin(self._fleet.now_s, robot.name, record.order_id,
                                 self._fleet.customers.orders)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Note the parameters that the payload device gets."""
        if outputs.load_request is not None:
            self._transports.request(robot.name, outputs.load_request)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Check picks and drops."""
        for happening in happenings:
            of_one_load = self._transports.feed(happening)
            self._orders.feed(of_one_load)
            self._loads.feed(of_one_load)
            self._sequence.feed(happening)

    def stepped(self) -> None:
        """Note the latest time that a leader's clock has shown."""
        fleet, sequence = self._fleet, self._sequence
        for name, replica in fleet.replicas.items():
            if replica.raft.role is Role.LEADER:
                sequence.latest_s = max(sequence.latest_s,
                                        fleet.now_s + fleet.hosts[name].ros_offset_s)
