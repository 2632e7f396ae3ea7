# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the signals of buttons into presses; `domain/buttons.py` takes them to the leader."""

from contextlib import suppress
from pathlib import Path
from typing import Dict, Mapping, Optional
from urllib.parse import quote
from uuid import uuid4

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.domain.buttons import DEBOUNCE_S, PressQueue, read_signal, signal_of
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Json


class ButtonInputs:
    """The buttons of one device table."""

    def __init__(self, buttons: Mapping[str, Mapping[str, Json]], data_dir: str = ''):
        """Start with the presses kept in a folder, without knowing whether a button is held."""
        self.queues = {name: PressQueue(lambda: uuid4().hex[:16],
                                        button.get('debounce_s', DEBOUNCE_S))
                       for name, button in buttons.items()}
        self._is_down: Dict[str, Optional[bool]] = {}
        self._files = {name: Path(data_dir, quote(name, safe='') + '.presses')
                       for name in buttons if data_dir}
        self._kept = dict.fromkeys(self._files, '')  # what each file has
        for name, path in self._files.items():
            with suppress(OSError):
                self._kept[name] = path.read_text(errors='replace')
            self.queues[name].pending.extend(
                press for press in map(read_signal, self._kept[name].split()) if press[1])

    def level(self, name: str, now_s: float, is_down: Optional[bool]) -> None:
        """Note a button's position, None if unknown. Only a change from up to down is a press."""
        if is_down and self._is_down.get(name) is False:
            self.queues[name].press(now_s)
        self._is_down[name] = is_down

    def signal(self, name: str, fault: str = '') -> DeviceSignal:
        """Return what a button reports; a pending press outlasts a fault."""
        queue, unkept = self.queues[name], self._keep(name)
        return DeviceSignal(queue.opening, fault=fault or unkept or queue.is_full * (
            'too many presses wait for a leader, so further ones are ignored'))

    def _keep(self, name: str) -> str:
        """Write a button's pending presses if they have changed; return why that failed."""
        text = ''.join(f'{signal_of(*press)}\n' for press in self.queues[name].pending)
        if text != self._kept.get(name, text):
            try:
                self._files[name].parent.mkdir(parents=True, exist_ok=True)
                write_whole(self._files[name], text.encode())
            except OSError as error:
                return f'its presses cannot be stored ({error.strerror}): check data_dir'
            self._kept[name] = text
        return ''
