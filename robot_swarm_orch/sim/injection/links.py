# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Cuts the links of a simulated fleet, and makes them bad, for a while each."""

from dataclasses import replace
from typing import Callable, Dict, List, Sequence, Tuple

from robot_swarm_orch.sim.injection.injector import Injector

Pairs = Sequence[Tuple[str, str]]
"""Senders with their receivers."""


class Links:
    """The two networks of a fleet: that between its coordinators, and that of everybody."""

    def __init__(self, injector: Injector):
        """Begin with the links as the scenario has them."""
        self._injector, fleet = injector, injector.fleet
        self._networks = fleet.coordinator_network, fleet.network
        self._usual = [network.options for network in self._networks]
        self._spells: List[Dict[str, float]] = []  # each has fields of `NetworkOptions`
        self._mends: List[Callable[[], None]] = []  # of the cuts that last
        injector.at_healing.append(self._heal)

    def cut(self, between_coordinators: Pairs, with_robots: Pairs, lasts_s: float) -> None:
        """Cut some directions for a while."""
        def mend() -> None:
            self._mends.remove(mend)
            coordinators.mend_pairs(between_coordinators)
            everybody.mend_pairs(with_robots)
        coordinators, everybody = self._networks
        coordinators.cut_pairs(between_coordinators)
        everybody.cut_pairs(with_robots)
        self._mends.append(mend)
        self._injector.later(lasts_s, mend)

    def isolate(self, coordinator: str, lasts_s: float, direction: str) -> None:
        """Cut a coordinator off from the others; direction: 'in', 'out' or 'both'."""
        peers = [other for other in self._injector.fleet.hosts if other != coordinator]
        pairs = [(other, coordinator) for other in peers if direction != 'out']
        pairs += [(coordinator, other) for other in peers if direction != 'in']
        self.cut(pairs, (), lasts_s)

    def degrade(self, lasts_s: float, **changes: float) -> None:
        """Change the options of all links for a while; where spells overlap, the newer counts."""
        def end() -> None:
            self._spells = [spell for spell in self._spells if spell is not changes]
            self._apply()
        self._spells.append(changes)
        self._apply()
        self._injector.later(lasts_s, end)

    def set_loss(self, loss_ratio: float) -> None:
        """Change the share of messages that all links lose when no spell says otherwise."""
        self._usual = [replace(usual, loss_ratio=loss_ratio) for usual in self._usual]
        self._apply()

    def _heal(self) -> None:
        for mend in list(self._mends):
            mend()
        self._spells.clear()
        self._apply()

    def _apply(self) -> None:
        changes = {name: value for spell in self._spells for name, value in spell.items()}
        for network, usual in zip(self._networks, self._usual):
            network.options = replace(usual, **changes)
