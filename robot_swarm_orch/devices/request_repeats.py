# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when a request to an MQTT device is published.

A request to open is repeated for as long as it holds: the device may have been offline, or close
on a timer. A request to close is repeated only until the device reports that it is closed, so that
people can open it afterwards.
"""

from math import inf
from typing import Mapping, Optional

from robot_swarm_orch.types import SHUT
from robot_swarm_orch.util.documents import Json

REPEAT_S = 1.0
"""Default interval between two equal requests [s]."""

NEVER = 'never'
"""The value of `repeat_s` for a device that takes each message as a new command."""


class Repeater:
    """The requests to one device, during one connection to the broker."""

    def __init__(self, device: Mapping[str, Json]):
        """Take the device's entry in the table."""
        value = device.get('repeat_s', REPEAT_S)
        self._interval_s = inf if value == NEVER else float(value)
        self._opening: Optional[str] = None
        self._due_s = inf

    def is_due(self, now_s: float, opening: str, is_shut: bool) -> bool:
        """Return whether to publish a request now. is_shut: what the device reports."""
        if opening == self._opening:
            if now_s < self._due_s:
                return False
            if opening == SHUT and is_shut:
                self._due_s = inf
                return False
        self._opening, self._due_s = opening, now_s + self._interval_s
        return True
