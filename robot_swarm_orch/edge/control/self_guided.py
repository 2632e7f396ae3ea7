# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of a motion driver whose vehicle executes orders, and has its own scanner."""

from typing import NamedTuple, Optional, Protocol, Tuple

from robot_swarm_orch.edge.journal import JournalState


class CorridorLeg(NamedTuple):
    """A straight line [m; map frame], and how far the vehicle's center may leave it [m]."""

    start: Tuple[float, float]
    end: Tuple[float, float]
    left_m: float
    right_m: float
    speed_mps: float
    yaw_rad: Optional[float] = None  # to have at the end


class VehicleStatus(NamedTuple):
    """What the agent needs to know in order to get a vehicle around an obstacle."""

    has_order: bool        # it may move without another message
    is_obstructed: bool    # an obstacle keeps it from driving where the agent wants
    takes_corridors: bool  # it can drive around an obstacle by itself


class SelfGuided(Protocol):
    """What such a driver offers in addition to `MotionDriver`."""

    @property
    def vehicle_status(self) -> VehicleStatus:
        """Return the status as of the vehicle's last message."""

    def resume(self, journal: JournalState) -> None:
        """Take in what the agent had begun before it started: the vehicle may still be at it."""

    def recall(self) -> None:
        """Cancel the order. It stays in force until `has_order` is false."""

    def set_corridor(self, leg: Optional[CorridorLeg]) -> None:
        """Make a leg the next order in place of the base; None cancels such an order."""
