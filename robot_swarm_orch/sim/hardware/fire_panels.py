# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated fire panels, which answer every request and raise an alarm on demand."""

from typing import Dict, Iterable, List

from robot_swarm_orch.types import DeviceRequest, DeviceState, QUIET


class SimPanels:
    """`says` is what each says by its name: ALARM, QUIET, or '' for nothing at all."""

    def __init__(self, names: Iterable[str] = ()):
        """Hang them."""
        self.says: Dict[str, str] = dict.fromkeys(names, QUIET)
        self._asked: Dict[str, int] = {}

    def change(self, names: Iterable[str]) -> None:
        """Have other panels; those that stay say what they said."""
        self.says = {name: self.says.get(name, QUIET) for name in names}

    def hear(self, request: DeviceRequest) -> None:
        """Note a request, if it is for one of them."""
        if request.device in self.says:
            self._asked[request.device] = request.seq

    def tell(self) -> List[DeviceState]:
        """Return the answers that are due."""
        asked, self._asked = self._asked, {}
        return [DeviceState(name, seq, self.says[name]) for name, seq in asked.items()
                if self.says.get(name)]
