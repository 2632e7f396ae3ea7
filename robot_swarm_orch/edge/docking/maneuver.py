# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One docking or undocking action at the robot's device: requested, watched, and cancelled.

Docking is the payload action DOCK, undocking the repeatable custom action `undock`.
"""

from dataclasses import replace
from math import inf
from typing import Optional

from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus, UNDOCK

_REPEAT_S = 0.5
# An action that the device does not list this long after it was cancelled is not running [s].
_UNLISTED_S = 3.0


class Maneuver:
    """Follows one action; `failure` is why it failed, '' if it succeeded or was interrupted."""

    def __init__(self, dock: Dock, action_id: str, docks: bool, now_s: float):
        """Begin to request the action."""
        self.action_id, self.docks, self.failure = action_id, docks, ''
        self._request = LoadRequest(
            action_id, LoadAction.DOCK if docks else LoadAction.REPEATABLE_ACT, '', dock.place,
            '' if docks else UNDOCK, (('dock_id', dock.name),))
        self._timeout_s, self._started_s = dock.timeout_s, now_s
        self._cancelled_s, self._asked_s = inf, -inf
        self._is_listed = False

    @property
    def is_cancelled(self) -> bool:
        """Return whether the action is to stop."""
        return self._cancelled_s < inf

    def ignores_cancel(self, now_s: float) -> bool:
        """Return whether the device has had a whole time limit to stop, and has not."""
        return now_s - self._cancelled_s > self._timeout_s

    def cancel(self, now_s: float, failure: str = '') -> None:
        """Stop the action; with a `failure` that counts as an attempt."""
        if not self.is_cancelled:
            self._cancelled_s, self._asked_s, self.failure = now_s, -inf, failure

    def result(self, now_s: float, reading: Optional[LoadReading]) -> Optional[LoadStatus]:
        """Return how the action ended, IDLE if the device cannot tell, None until it has."""
        if reading is None or reading.action_id != self._request.action_id or (
                reading.status == LoadStatus.IDLE):
            if self._is_listed:
                self.cancel(now_s, 'the device restarted')
            if now_s - self._cancelled_s >= _UNLISTED_S:
                return LoadStatus.IDLE
        elif reading.status.is_active:
            self._is_listed = True
        else:
            if reading.status != LoadStatus.DONE and not self.is_cancelled:
                self.failure = reading.reason or 'the device gave no reason'
            return reading.status
        if now_s - self._started_s >= self._timeout_s:
            self.cancel(now_s, f'not finished within {self._timeout_s:g} s' if self._is_listed
                        else 'the device does not answer')
        return None

    def request(self, now_s: float) -> Optional[LoadRequest]:
        """Return what to send to the device now."""
        if self._is_listed and not self.is_cancelled or now_s - self._asked_s < _REPEAT_S:
            return None
        self._asked_s = now_s
        return (replace(self._request, action=LoadAction.CANCEL) if self.is_cancelled
                else self._request)
