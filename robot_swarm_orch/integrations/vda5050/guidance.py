# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells the agent what stops a vehicle, and takes its decisions: cancel, or drive in a corridor.

A stopped vehicle keeps its order until the agent decides otherwise, so it drives on by itself when
a person steps away. Without an order its safety field says nothing about the lane.
"""

from math import dist, inf
from typing import Hashable, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.control.self_guided import CorridorLeg, VehicleStatus
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.released_base import Released, Stop
from robot_swarm_orch.integrations.vda5050.state import State
from robot_swarm_orch.integrations.vda5050.state_tracker import StateTracker
from robot_swarm_orch.types import Pose

# With this error a vehicle does not try again until it has a new order (3.0, section 6.4.5).
_UNREACHABLE = 'nodeunreachable'
_RETRY_S = 8.0


class Guidance:
    """Implements `SelfGuided` for one vehicle."""

    def __init__(self, tracker: StateTracker, released: Released, words: Dialect,
                 options: VehicleOptions):
        """Read the vehicle's messages from `tracker`, and its order from `released`."""
        self.corridor: Optional[CorridorLeg] = None
        self._tracker, self._released, self._words = tracker, released, words
        self._options = options
        self._heading_for: Optional[Hashable] = None  # the lane or leg that the agent wants driven
        self._stopped_on: Optional[Hashable] = None
        self._lane: Optional[Tuple[int, int]] = None
        self._unreachable_s = inf
        self._recalled: Optional[str] = None  # the id of that order

    @property
    def status(self) -> VehicleStatus:
        """Return the status. A factsheet that lists no parameters does not offer corridors."""
        tracker = self._tracker
        is_stopped = self._stopped_on is not None and self._stopped_on == self._heading_for
        is_rejected = self.has_corridor_order and bool(self._released.refusal)
        return VehicleStatus(self.has_order, (is_stopped or is_rejected) and tracker.is_heard,
                             bool(self._words['corridor']) and tracker.sheet.lists_corridors)

    @property
    def has_order(self) -> bool:
        """Return whether the vehicle may move without another message."""
        return not self._released.is_over

    @property
    def is_recalled(self) -> bool:
        """Return whether its order is being canceled."""
        return self.has_order and self._recalled == self._released.order_id

    @property
    def has_corridor_order(self) -> bool:
        """Return whether the vehicle's order is a leg with a corridor."""
        return self.has_order and self._released.stops[-1].corridor_m is not None

    def recall(self) -> None:
        """Cancel the order, if there is one."""
        if self.has_order:
            self._recalled = self._released.order_id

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
        if self._released.is_waiting:  # it has driven all of its base instead
            self._recalled = None
        if state is None:
            return
        tries = bool(state.ahead) and self.has_order and not state.paused and (
            state.order_id == self._released.order_id)
        is_hindered = self._reports_obstacle(state)
        if self._tracker.motion.speed_mps >= STILL_MPS or not is_hindered and (
                state.driving or tries and not self.is_recalled):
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
            one.plain_kind == _UNREACHABLE or one.kind in self._options.obstacle_errors
            for one in state.errors)

    def corridor_order(self, node: int, pose: Pose) -> Tuple[Stop, ...]:
        """
        Return the stops of `corridor`, as temporary nodes on the map of `node`.

        The first one is on the leg even if the vehicle is beside it, since widths count from it.
        """
        leg, deviation_m = self.corridor, self._options.deviation_m
        assert leg is not None
        return (Stop(node, dist(leg.start, (pose.x_m, pose.y_m)) + deviation_m, at=leg.start),
                Stop(node, deviation_m, min(leg.speed_mps, self._tracker.sheet.speed_mps),
                     at=leg.end, yaw_rad=leg.yaw_rad, corridor_m=(leg.left_m, leg.right_m)))
