# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The type of `FleetState` for the modules that apply events, which cannot import that class."""

from typing import Any, Dict, Iterable, Optional, Protocol, Set, Tuple

from robot_swarm_orch.coordinator.state.ended_orders import EndedOrders
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord, RobotRecord
from robot_swarm_orch.coordinator.state.saga import Event
from robot_swarm_orch.coordinator.state.slots import Slots


class BaseFleet(Protocol):
    """What these modules share; a module that defines a part of the state adds that part."""

    keeper: Keeper
    slots: Slots
    pauses: Pauses
    ended: EndedOrders
    robots: Dict[str, RobotRecord]
    waiting: Dict[str, Any]
    engaged: Set[str]
    index: int
    time_ms: int
    has_reason_codes: bool
    binds_sequences: bool

    @property
    def live(self) -> Dict[str, OrderRecord]:
        """Return the live orders by id."""

    @property
    def ledger(self) -> Ledger:
        """Return the load ledger."""

    def order(self, order_id: str) -> Optional[OrderRecord]:
        """Return an order, live or ended, or None."""

    def parts_of(self, order: OrderRecord) -> Tuple[OrderRecord, ...]:
        """Return the live parts of an order that was split."""

    def parking_for(self, order: Optional[OrderRecord]) -> str:
        """Return the parking place of a robot that has this order."""

    def can_leave(self, name: str) -> bool:
        """Return whether a robot could drive elsewhere now."""

    def index_order(self, order: OrderRecord) -> None:
        """Bring all indexes up to date with an order."""

    def index_robots(self, names: Iterable[str]) -> None:
        """Update whether a command is due for some robots."""

    def touch(self, order: OrderRecord, effects: Effects) -> None:
        """Record that an order has changed."""

    def move(self, order: OrderRecord, event: Event, effects: Effects, reason: str = '') -> None:
        """Apply an event to an order's saga."""

    def tell_order(self, record: RobotRecord, event: Event, effects: Effects,
                   reason: str = '') -> None:
        """Apply an event to the robot's order, if it has one."""

    def cancel(self, order: OrderRecord, why: str, effects: Effects) -> None:
        """Cancel an order."""
