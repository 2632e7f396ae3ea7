# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated buttons, with the press queue of a real device node."""

from itertools import count
from typing import Dict, Iterable, List

from robot_swarm_orch.domain.buttons import PressQueue
from robot_swarm_orch.types import DeviceRequest, DeviceState


class SimButtons:
    """The buttons of a site; `presses` counts the presses that each has queued."""

    def __init__(self) -> None:
        """Start without buttons."""
        self.presses: Dict[str, int] = {}
        self._queues: Dict[str, PressQueue] = {}
        self._seqs: Dict[str, int] = {}
        self._asked: Dict[str, DeviceRequest] = {}
        self._ids = map(str, count(1))

    def change(self, names: Iterable[str]) -> None:
        """Have other buttons; those that stay keep their presses."""
        self._queues = {name: self._queues.get(name) or PressQueue(self._ids.__next__)
                        for name in names}

    def press(self, now_s: float, name: str) -> None:
        """Press a button, unless a site change has removed it."""
        if name in self._queues:
            self.presses[name] = self.presses.get(name, 0) + self._queues[name].press(now_s)

    def hear(self, request: DeviceRequest) -> None:
        """Note a request, if it is the newest for one of them."""
        if request.device in self._queues and request.seq > self._seqs.get(request.device, 0):
            self._seqs[request.device], self._asked[request.device] = request.seq, request

    def tell(self, now_s: float) -> List[DeviceState]:
        """Return the replies that are due."""
        if not self._asked:
            return []
        asked, self._asked = self._asked, {}
        for name, request in asked.items():
            self._queues[name].receive(now_s, request.opening)
        return [DeviceState(name, request.seq, self._queues[name].opening)
                for name, request in asked.items()]
