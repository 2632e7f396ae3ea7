# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What simulated doors and lifts share: their faults, and how they are asked and answer."""

from dataclasses import dataclass, field
from math import inf
from typing import Optional, Tuple

from robot_swarm_orch.types import DeviceRequest, DeviceState, SHUT

TELL_S = 0.2
"""How often they tell how they are [s]."""


@dataclass
class DeviceFaults:
    """What is wrong: until when a device sticks, says nothing, or shuts by itself [s]."""

    sticks_until_s: float = -inf
    silent_until_s: float = -inf
    shuts_until_s: float = -inf


@dataclass
class DoorDrive:
    """A door that takes `opens_s` to open. opened: how far, 0 to 1."""

    name: str
    opens_s: float
    opened: float = field(default=0.0, kw_only=True)
    faults: DeviceFaults = field(default_factory=DeviceFaults, kw_only=True)
    request: Optional[DeviceRequest] = field(default=None, init=False)
    told: Tuple[str, bool] = field(default=(SHUT, False), init=False)
    told_s: float = field(default=-inf, init=False)

    def hear(self, request: DeviceRequest) -> None:
        """Take in what is asked; an older request is nothing."""
        if self.request is None or request.seq > self.request.seq:
            self.request = request

    @property
    def _asked(self) -> str:
        return SHUT if self.request is None else self.request.opening

    def _move(self, goal: float, step_s: float) -> None:
        if goal != self.opened:
            most = step_s / self.opens_s if self.opens_s else 1.0
            self.opened += max(-most, min(most, goal - self.opened))

    def _report(self, now_s: float, opening: str, is_moving: bool) -> Optional[DeviceState]:
        """Return the state if it is due; opening: what the device is open at once it is open."""
        told = (opening if self.opened >= 1.0 else SHUT), (
            is_moving or 0.0 < self.opened < 1.0 or self._asked == opening and self.opened == 0.0)
        if self.request is None or now_s < self.faults.silent_until_s or (
                told == self.told and now_s < self.told_s + TELL_S):
            return None
        self.told, self.told_s = told, now_s
        return DeviceState(self.name, self.request.seq, *told)
