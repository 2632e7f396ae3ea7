# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells the agent what stops a vehicle, and takes its decisions: cancel, or drive in a corridor.

A stopped vehicle keeps its order until the agent decides otherwise, so it drives on by itself when
a person steps away. Without an order its safety field says nothing about the lane.
"""

from math import inf
from typing import Hashable, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.control.self_guided import CorridorLeg, VehicleStatus
from robot_swarm_orch.integrations.vda5050.fallbacks import Concession
from robot_swarm_orch.integrations.vda5050.order_life import Phase
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.integrations.vda5050.state import State

# With this error a vehicle does not try again until it has a new order (3.0, section 6.4.5).
_UNREACHABLE = 'nodeunreachable'
_RETRY_S = 8.0


class Guidance:
    """Implements `SelfGuided` for one vehicle."""

    def __init__(self, session: Session):
        """Read the vehicle's messages and its order from a session."""
        self.corridor: Optional[CorridorLeg] = None
        self._session, self._tracker, self._released = session, session.tracker, session.order
        self._knows_corridors = bool(session.address.dialect['corridor'])
        self._heading_for: Optional[Hashable] = None  # the lane or leg that the agent wants driven
        self._stopped_on: Optional[Hashable] = None
        self._lane: Optional[Tuple[int, int]] = None
        self._unreachable_s = inf

    @property
    def status(self) -> VehicleStatus:
        """Return the status. A factsheet that lists no parameters does not offer corridors."""
        tracker = self._tracker
        is_stopped = self._stopped_on is not None and self._stopped_on == self._heading_for
        is_rejected = self._released.phase is Phase.REJECTED and self.has_corridor_order
        takes_corridors = (self._knows_corridors and tracker.sheet.lists_corridors
                           and Concession.NO_CORRIDOR not in self._session.fallbacks.made)
        return VehicleStatus(self.has_order, (is_stopped or is_rejected) and tracker.is_heard,
                             takes_corridors)

    @property
    def has_order(self) -> bool:
        """Return whether the vehicle may move without another message."""
        return not self._released.is_over

    @property
    def has_corridor_order(self) -> bool:
        """Return whether the vehicle's order is a leg with a corridor."""
        return self.has_order and self._released.stops[-1].corridor_m is not None

    def recall(self) -> None:
        """Cancel the order, if there is one."""
        if not self._released.is_waiting:  # else it has driven all of its base instead
            self._released.recall()

    def set_corridor(self, leg: Optional[CorridorLeg]) -> None:
        """Make a leg the next order; an order for another leg is canceled."""
        if leg != self.corridor and self.has_corridor_order:
            self.recall()
        if (leg is None) != (self.corridor is None):
            self._stopped_on = None
        self.corridor = leg

    def update(self, lane: Optional[Tuple[int, int]]) -> None:
        """Judge the last state; lane: the one that the agent wants driven next."""
        state, now_s = self._tracker.state, self._tracker.now_s
        before, self._lane = self._lane, lane or self._lane
        if lane and before and before == self._stopped_on and (
                lane[0] == before[1] and lane[1] != before[0]):
            self._stopped_on = None  # it has reached that lane's end, so the next one is to blame
        self._heading_for = lane if self.corridor is None else self.corridor.end
        if state is None:
            return
        tries = bool(state.ahead) and self.has_order and not state.paused and (
            state.order_id == self._released.order_id)
        is_hindered = self._reports_obstacle(state)
        if self._tracker.motion.speed_mps >= STILL_MPS or not is_hindered and (
                state.driving or tries and not self._released.is_recalled):
            self._stopped_on = None
        elif tries and is_hindered and (self._stopped_on is None or self.corridor):
            # Only one lane is blamed for a stop: the vehicle may be unable to turn to any other.
            self._stopped_on = self._heading_for
        gave_up = tries and any(one.plain_kind == _UNREACHABLE for one in state.errors)
        self._unreachable_s = min(self._unreachable_s, now_s) if gave_up else inf
        if now_s - self._unreachable_s >= _RETRY_S:
            self.recall()

    def _reports_obstacle(self, state: State) -> bool:
        return state.field_violation or any(
            one.plain_kind == _UNREACHABLE or one.kind in self._session.options.obstacle_errors
            for one in state.errors)
