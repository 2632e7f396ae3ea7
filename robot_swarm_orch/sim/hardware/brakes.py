# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How hard simulated robots can really brake, with and without a load."""

from dataclasses import replace
from typing import Any, Mapping, Sequence

import numpy as np
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.site import Site


class Brakes:
    """The brakes of all robots of a world; `now_mps2` has their present rates."""

    def __init__(self, site: Site, configs: Mapping[str, RobotConfig]):
        """Start without loads."""
        self._names, self._configs = list(configs), list(configs.values())
        self.now_mps2 = np.asarray([one.brake_mps2 for one in self._configs], dtype=float)
        self._loaded_mps2 = {
            index: rate for index, name in enumerate(configs)
            if (rate := site.loaded_limits(name).brake_mps2) < configs[name].brake_mps2}

    def change_site(self, site: Site) -> None:
        """Brake at least as well as every version says, since robots switch at different times."""
        for index, rate in self._loaded_mps2.items():
            self._loaded_mps2[index] = max(rate, (site.following or site).loaded_limits(
                self._names[index]).applied_to(self._configs[index]).brake_mps2)

    def carry(self, bodies: Any, masses_kg: Sequence[float]) -> None:
        """Limit the bodies by their loads; one put on a moving robot counts from its next stop."""
        for index, loaded_mps2 in self._loaded_mps2.items():
            rate = loaded_mps2 if masses_kg[index] else self._configs[index].brake_mps2
            if rate > self.now_mps2[index] or (
                    rate < self.now_mps2[index] and abs(bodies.v[index]) < STILL_MPS):
                self.now_mps2[index] = rate
                bodies.limit_each([replace(one, brake_mps2=now)
                                   for one, now in zip(self._configs, self.now_mps2.tolist())])
