# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A `FleetPort` for programs that serve routes of the gateway without a fleet."""

from math import inf
import time
from typing import Dict, List, NoReturn, Optional, Sequence, Tuple

from robot_swarm_orch.domain.simtime.state import Command
from robot_swarm_orch.domain.stops.overview import HeldStop
from robot_swarm_orch.network.client.port import Listener, NoConsensus
from robot_swarm_orch.types import EmergencyStop, Order, Report

_WHY = 'this program is not connected to a fleet'
_RETRY_S = 60.0


class NoFleet:
    """Knows no robot and no leader, and rejects every request."""

    async def submit(self, order: Order) -> NoReturn:
        """Raise NoConsensus."""
        raise NoConsensus(_WHY, {}, _RETRY_S)

    async def submit_all(self, orders: Sequence[Order], all_or_none: bool = False) -> NoReturn:
        """Raise NoConsensus."""
        raise NoConsensus(_WHY, {}, _RETRY_S)

    async def operate(self, act: object) -> Tuple[bool, str]:
        """Reject a command for good, so that no audit note waits for a leader."""
        return False, _WHY

    async def ask(self, question: object) -> NoReturn:
        """Raise NoConsensus."""
        raise NoConsensus(_WHY, {}, _RETRY_S)

    async def explain(self, robot: str = '', order_id: str = '') -> NoReturn:
        """Raise NoConsensus."""
        raise NoConsensus(_WHY, {}, _RETRY_S)

    async def stop(self, act: EmergencyStop, robot: str, patience_s: float = 2.5) -> NoReturn:
        """Raise NoConsensus."""
        raise NoConsensus(_WHY, {}, _RETRY_S)

    async def reports(self) -> Dict[str, Tuple[Report, float]]:
        """Return no reports."""
        return {}

    async def stops(self) -> List[HeldStop]:
        """Return no stops."""
        return []

    def last_stops(self) -> List[HeldStop]:
        """Return no stops."""
        return []

    def older_robots(self) -> List[str]:
        """Return no robots."""
        return []

    def enrolled(self) -> None:
        """Return None: no coordinator has listed robots."""

    def view(self) -> None:
        """Return None: there is no leader."""

    def last_view(self) -> None:
        """Return None: there never was a leader."""

    def last_report(self, robot: str) -> Tuple[Optional[Report], float]:
        """Return no report."""
        return None, inf

    def time_s(self) -> float:
        """Return the wall clock."""
        return time.time()

    def clock_s(self) -> float:
        """Return the steady clock."""
        return time.monotonic()

    def simulation(self) -> None:
        """Return None: there is no simulator."""

    async def control_simulation(self, command: Command, value: float = 0.0) -> None:
        """Return None: no simulator confirms."""

    def leader(self) -> dict:
        """Return that nothing is known."""
        return {}

    def listen(self, listener: Listener) -> None:
        """Do nothing: nothing is ever received."""

    def want_reports(self, wanted: bool) -> None:
        """Do nothing."""
