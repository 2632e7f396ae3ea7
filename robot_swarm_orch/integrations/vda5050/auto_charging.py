# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when a vehicle that rests on a charger without an order is sent `startCharging`.

The attempts are few and short: a vehicle that charges on contact may reject or ignore the action.
"""

from math import inf
from typing import Optional

from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.integrations.vda5050.state import State
from robot_swarm_orch.site import PlaceKind, Site

_REST_S = 4.0  # longer than a vehicle waits before it docks [s]
_BELOW = 0.95  # a fuller battery is left alone
_ATTEMPTS, _ATTEMPT_S, _PERIOD_S = 3, 4.0, 30.0


class AutoCharging:
    """Watches how long one vehicle has rested on a charger without charging."""

    def __init__(self) -> None:
        """Start away from any charger."""
        self._since_s = inf

    def observe(self, now_s: float, site: Site, base: Base, state: Optional[State]) -> None:
        """Note where the vehicle is; state: None while it has an order or an action."""
        is_wanted = (state is not None and state.is_idle and not state.charging
                     and state.battery < _BELOW and base.ahead is None)
        place = site.place_at(base.node) if is_wanted else None
        rests = place is not None and place.kind == PlaceKind.CHARGER
        self._since_s = min(self._since_s, now_s) if rests else inf

    def is_due(self, now_s: float) -> bool:
        """Return whether an attempt to start charging is under way."""
        late_s = now_s - self._since_s - _REST_S
        return 0.0 <= late_s < _ATTEMPTS * _PERIOD_S and late_s % _PERIOD_S < _ATTEMPT_S
