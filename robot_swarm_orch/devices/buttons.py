# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the signals of buttons into presses; `domain/buttons.py` takes them to the leader."""

from typing import Dict, Mapping, Optional
from uuid import uuid4

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.domain.buttons import DEBOUNCE_S, PressQueue
from robot_swarm_orch.util.documents import Json


class ButtonInputs:
    """The buttons of one device table."""

    def __init__(self, buttons: Mapping[str, Mapping[str, Json]]):
        """Start without a press, and without knowing whether a button is held."""
        self.queues = {name: PressQueue(lambda: uuid4().hex[:16],
                                        button.get('debounce_s', DEBOUNCE_S))
                       for name, button in buttons.items()}
        self._is_down: Dict[str, Optional[bool]] = {}

    def level(self, name: str, now_s: float, is_down: Optional[bool]) -> None:
        """Note a button's position, None if unknown. Only a change from up to down is a press."""
        if is_down and self._is_down.get(name) is False:
            self.queues[name].press(now_s)
        self._is_down[name] = is_down

    def signal(self, name: str, fault: str = '') -> DeviceSignal:
        """Return what a button reports; a pending press outlasts a fault."""
        queue = self.queues[name]
        return DeviceSignal(queue.opening, fault=fault or queue.is_full * (
            'too many presses wait for a leader, so further ones are ignored'))
