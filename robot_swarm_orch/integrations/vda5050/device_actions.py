# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the actions of a vehicle's order on its payload device, one at a time."""

from math import inf, isnan
from typing import Optional, Tuple

from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.integrations.vda5050.device_ids import DeviceIds
from robot_swarm_orch.integrations.vda5050.parameter_values import for_device
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.reporting_rules import ActionRule, Facts, Progress
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus

# A device reports at least once a second, so one that has not named an action for this long has
# not started it, or has restarted [s].
_ANSWER_S = 3.0
_NO_EFFECT = {LoadAction.PICK: 'the payload device is done, but detects no load',
              LoadAction.DROP: 'the payload device is done, but still detects a load',
              LoadAction.CHARGE: 'the payload device is done, but has not charged'}


class DeviceActions:
    """The newest action of one payload device."""

    def __init__(self, device: PayloadDriver):
        """Have started nothing."""
        self.device_id = ''                       # by which the device knows the action
        self.action_id = ''                       # by which the master control does
        self.load_action: Optional[LoadAction] = None
        self._device, self._ids = device, DeviceIds()
        self._cancelled_s = self._held_s = self._done_s = self._named_s = inf
        self._has_sensed_load = self._is_load_unknown = False

    def start(self, action: Action, load_action: LoadAction, where: Tuple[object, ...]) -> None:
        """Start an action; where: its order, and its place in that."""
        place, parameters = for_device(action)
        self.device_id = self._ids.new(action.action_id, where, load_action,
                                       self._device.reading())
        self.action_id, self.load_action = action.action_id, load_action
        self._cancelled_s = self._held_s = self._done_s = self._named_s = inf
        self._device.request(LoadRequest(
            self.device_id, load_action, '', place,
            action.kind if load_action == LoadAction.ACT else '', parameters))

    def cancel(self, now_s: float) -> None:
        """Ask the device to stop the action, which it may run to its end all the same."""
        self._cancelled_s = min(self._cancelled_s, now_s)
        self._device.cancel(self.device_id)

    def carries(self, reading: Optional[LoadReading]) -> Optional[bool]:
        """Return whether a load is on board; None after a pick by a device without a sensor."""
        if reading is None:
            return False
        self._has_sensed_load = self._has_sensed_load or reading.carrying
        if self._has_sensed_load or not isnan(reading.load_mass_kg):
            return reading.carrying
        if (self.load_action == LoadAction.PICK and reading.action_id == self.device_id
                and reading.status == LoadStatus.DONE):
            self._is_load_unknown = True
        return None if self._is_load_unknown else False

    def charge_status(self, reading: Optional[LoadReading]) -> Optional[LoadStatus]:
        """Return what a reading says of the newest action, if that is a charge."""
        if (self.load_action != LoadAction.CHARGE or reading is None
                or reading.action_id != self.device_id):
            return None
        return reading.status

    def progress(self, reading: Optional[LoadReading], rule: ActionRule, facts: Facts,
                 is_held: bool, now_s: float) -> Progress:
        """Return the status of the action. is_held: no request to start it gets to the device."""
        self._held_s = min(self._held_s, now_s) if is_held else inf
        if reading is None or reading.action_id != self.device_id:
            if now_s - self._cancelled_s >= _ANSWER_S:
                return Progress('FAILED', 'cancelled')
            if reading is not None and now_s - self._named_s >= _ANSWER_S:
                return Progress('FAILED', 'the payload device has lost the action', is_fault=True)
            is_withheld = now_s - self._held_s >= _ANSWER_S
            return Progress('PAUSED' if is_withheld and rule.moves else 'RUNNING')
        self._named_s = now_s
        if reading.status in (LoadStatus.FAILED, LoadStatus.CANCELLED):
            was_asked_for = reading.status == LoadStatus.CANCELLED and self._cancelled_s < inf
            return Progress('FAILED', reading.reason, is_fault=not was_asked_for)
        if reading.status == LoadStatus.PAUSED and rule.moves:
            return Progress('PAUSED')
        is_done = reading.status == LoadStatus.DONE
        # `startCharging` finishes when the charge begins. The device's action lasts to its end.
        if (is_done or self.load_action == LoadAction.CHARGE) and rule.is_finished(facts):
            return Progress('FINISHED', reading.reason)
        if is_done:
            self._done_s = min(self._done_s, now_s)
            if now_s - self._done_s >= rule.timeout_s and self.load_action in _NO_EFFECT:
                return Progress('FAILED', _NO_EFFECT[self.load_action], is_fault=True)
        return Progress('RUNNING')
