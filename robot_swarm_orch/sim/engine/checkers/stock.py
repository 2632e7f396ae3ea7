# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the fleet's stock records and its digging against the simulated pallets."""

from typing import Sequence

from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.digging_checks import DiggingChecker
from robot_swarm_orch.sim.checkers.fleet_stock import FleetStock
from robot_swarm_orch.sim.checkers.pallet_contact_checks import PalletContactChecker
from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.engine.checkers.reservations import NodeOwners
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.sim.pallet_work import PalletWork
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.world import Happening
from robot_swarm_orch.site import Site


class Stock(FleetChecker):
    """
    The records agree with the pallets, and loads are dug out only as needed.

    It also lets people do on the floor what each command says, just before that is checked.
    `log` has the fleet's records.
    """

    name = 'stock'

    @classmethod
    def applies(cls, fleet: FleetBase) -> bool:
        """Apply if pallets are simulated."""
        return fleet.world.pallets is not None

    def __init__(self, fleet: FleetBase):
        """Start with a fleet that knows no pallet."""
        super().__init__()
        pallets, options = fleet.world.pallets, fleet.options.pallets
        assert pallets is not None and options is not None
        self._fleet, self.log = fleet, FleetStock()
        self._stock = self.use(StockChecker(pallets, lambda: fleet.now_s))
        self._digging = self.use(DiggingChecker(self._site_of_leader, lambda: fleet.now_s))
        self._people = PalletWork(fleet.world, pallets, self._stock, options.restocks)

    def committed(self, commit: Commit) -> None:
        """Check the records after each event, and compare them with the pallets at the end."""
        if commit.batch is None:
            return
        for event in commit.batch.events:
            self._digging.feed(event, self.log.state.live)
        has_changed = False
        for update in self.log.updates(commit.entry.index, commit.batch):
            has_changed = True
            self._people.make_true(update)
            self._people.restock(update)
            self._stock.feed(update)
        if has_changed:
            self._stock.compare()

    def restored(self, restore: Restore) -> None:
        """Go on with the records of the backup."""
        records = self.log.restore(restore.snapshot.data)
        self._stock.restored(records, restore.backup_s, self._fleet.world.robots)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Report forks that miss their place."""
        for one in happenings:
            if one.kind == 'missed':
                self._stock.report(one.time_s, f'the forks of {one.robot} miss: {one.action}')

    def _site_of_leader(self) -> Site:
        leader = self._fleet.replicas.get(self._fleet.leader() or '')
        return self._fleet.world.site if leader is None else leader.site


class PalletContacts(FleetChecker):
    """No robot runs into a pallet in a deep lane."""

    name, has_checked = 'pallet_contacts', False

    @classmethod
    def applies(cls, fleet: FleetBase) -> bool:
        """Apply if pallets are simulated; a site change can add a deep lane."""
        return fleet.world.pallets is not None

    def __init__(self, fleet: FleetBase):
        """Take the records from `Stock`, and the reservations from `NodeOwners`."""
        super().__init__()
        assert fleet.world.pallets is not None
        self._fleet, self._stock = fleet, fleet.judges[StockChecker]
        self._contacts = self.use(PalletContactChecker(
            fleet.world, fleet.world.pallets, self._is_recorded,
            fleet.judges[NodeOwners].nodes_of))

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Note the robot's goal."""
        self._contacts.sent(robot.name, robot.agent.runner.goal)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Compare bodies and pallets."""
        if self._fleet.world.site.deep_lanes:
            self.has_checked = True
            self._contacts.feed(self._fleet.joysticks)

    def _is_recorded(self, spot: Spot) -> bool:
        records = self._stock.records
        return spot in records.loads or (spot in records.in_transfer
                                         and not self._stock.excuses.covers(records, spot))
