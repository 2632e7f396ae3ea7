# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides when a vehicle that rests on a charger without an order is sent `startCharging`."""

from math import inf
from typing import Optional

from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.vda5050.state import State

_REST_S = 4.0  # longer than a vehicle waits before it docks [s]
_BELOW = 0.95  # a fuller battery is left alone


class AutoCharging:
    """Watches how long one vehicle has rested on a charger."""

    def __init__(self) -> None:
        """Start away from any charger."""
        self._since_s = inf

    def observe(self, now_s: float, site: Site, base: Base, is_idle: bool) -> None:
        """Note where the vehicle is; is_idle: it has neither an order nor an action."""
        place = site.place_at(base.node) if is_idle and base.ahead is None else None
        rests = place is not None and place.kind == PlaceKind.CHARGER
        self._since_s = min(self._since_s, now_s) if rests else inf

    def is_due(self, now_s: float, state: Optional[State]) -> bool:
        """Return whether the vehicle should charge and does not."""
        return (now_s - self._since_s >= _REST_S and state is not None and state.is_idle
                and not state.charging and state.battery < _BELOW)
