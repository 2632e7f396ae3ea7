# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Client of a robot's payload device over topics: repeats each request until it is answered."""

from dataclasses import replace
from math import inf
from typing import Optional

from robot_swarm_orch.edge.task_runner import Phase
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest

_ASK_AGAIN_S = 0.5


class PayloadClient:
    """
    Implements `edge.plugins.PayloadDriver` and `edge.hosted_agent.TaskState`.

    Nothing is written down: after a restart the device refuses what it has done already, by the
    action's id.
    """

    def __init__(self) -> None:
        """Have asked for nothing."""
        self.order_id = ''
        self.awaited_id: Optional[str] = None      # the newest action; '' once it is canceled
        self._wish: Optional[LoadRequest] = None   # what the device has not shown to know
        self._newest: Optional[LoadRequest] = None
        self._reading: Optional[LoadReading] = None
        self._since_s, self._asked_s = inf, -inf

    def request(self, request: LoadRequest) -> None:
        """Start an action."""
        self._wish = self._newest = request
        self.awaited_id = request.action_id
        self._since_s, self._asked_s = inf, -inf

    def cancel(self, action_id: str) -> None:
        """Stop an action."""
        if self._newest is not None and self._newest.action_id == action_id:
            self._wish = replace(self._newest, action=LoadAction.CANCEL)
            self.awaited_id = ''
            self._since_s, self._asked_s = inf, -inf

    def reading(self) -> Optional[LoadReading]:
        """Return what the device said last."""
        return self._reading

    def hear(self, reading: Optional[LoadReading]) -> None:
        """Take in what the device says."""
        self._reading, wish = reading, self._wish
        if wish is not None and reading is not None and reading.action_id == wish.action_id and (
                wish.action != LoadAction.CANCEL or not self.is_working):
            self._wish = None

    def due(self, now_s: float) -> Optional[LoadRequest]:
        """Return what to ask the device for now."""
        if self._wish is None or now_s - self._asked_s < _ASK_AGAIN_S:
            return None
        self._since_s, self._asked_s = min(self._since_s, now_s), now_s
        return self._wish

    @property
    def is_working(self) -> bool:
        """Return whether the device does something, so that the robot has to stand."""
        return self._reading is not None and self._reading.status.is_active

    @property
    def is_charging(self) -> bool:
        """Return whether the robot is bound to its charger."""
        newest, reading = self._newest, self._reading
        return (newest is not None and newest.action == LoadAction.CHARGE and self.is_working
                and reading is not None and reading.action_id == newest.action_id)

    # -- what is said of it ---------------------------------------------------------------------

    @property
    def phase(self) -> Phase:
        """Return whether the device was asked for something."""
        return Phase.WORKING if self._wish is not None or self.is_working else Phase.IDLE

    @property
    def lacks_device(self) -> bool:
        """Return whether an action waits for a device that has never spoken."""
        return self._wish is not None and self._reading is None

    @property
    def cancels(self) -> bool:
        """Return whether the device is asked to stop what it does."""
        return self._wish is not None and self._wish.action == LoadAction.CANCEL

    @property
    def action(self) -> str:
        """Return what was asked for last, for people."""
        wish = self._newest
        if wish is None:
            return ''
        return wish.action.name.lower() + (f' at {wish.place}' if wish.place else '')

    def unanswered_s(self, now_s: float) -> float:
        """Return for how long the device has not done what it is asked [s]."""
        return max(0.0, now_s - self._since_s) if self._wish is not None else 0.0
