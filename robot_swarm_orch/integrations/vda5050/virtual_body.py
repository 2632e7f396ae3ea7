# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulated base and load handler of a virtual vehicle (`virtual.py`)."""

from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.motion import advance
from robot_swarm_orch.types import (
    LoadAction, LoadReading, LoadRequest, LoadStatus, Motion, Odometry, Pose, STANDSTILL)


class VirtualBody:
    """Moves exactly as it is told, within the limits of the settings."""

    def __init__(self, config: RobotConfig, pose: Pose):
        """Stand at a pose."""
        self._config = config
        self.odometry = Odometry(pose, STANDSTILL, 0.0)

    def move(self, motion: Motion, for_s: float) -> Odometry:
        """Obey a velocity for a while; return where the body is then."""
        self.odometry = advance(self.odometry, motion, for_s, self._config)
        return self.odometry


class VirtualForks:
    """Picks and drops whatever it is told, one thing after the other."""

    def __init__(self, readings: int = 20):
        """Carry nothing; readings: how often it is read until an action is done."""
        self._readings, self._left = readings, 0
        self._request: Optional[LoadRequest] = None
        self._status, self._carries = LoadStatus.IDLE, False

    def request(self, request: LoadRequest) -> None:
        """Start an action, or pause or resume the one that has begun."""
        if request.action.is_start:
            self._request, self._left, self._status = request, self._readings, LoadStatus.RUNNING
        elif request.action == LoadAction.CANCEL:
            self.cancel(request.action_id)
        elif self._status.is_active:
            is_paused = request.action == LoadAction.PAUSE
            self._status = LoadStatus.PAUSED if is_paused else LoadStatus.RUNNING

    def cancel(self, action_id: str) -> None:
        """Stop the action."""
        if self._status.is_active:
            self._status = LoadStatus.CANCELLED

    def reading(self) -> LoadReading:
        """Go on with the action, and return how far it is."""
        if self._status == LoadStatus.RUNNING:
            self._left -= 1
        if self._request is not None and self._status == LoadStatus.RUNNING and self._left <= 0:
            self._status = LoadStatus.DONE
            self._carries = {LoadAction.PICK: True, LoadAction.DROP: False}.get(
                self._request.action, self._carries)
        return LoadReading(self._request.action_id if self._request is not None else '',
                           self._status, self._carries, 100.0 if self._carries else 0.0)
