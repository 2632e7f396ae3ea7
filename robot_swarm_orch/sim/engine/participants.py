# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What takes part in a run besides the fleet: actors before each step, and observers after it."""

from typing import Callable, Sequence

from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.options import STEP_S

Actor = Callable[[], object]
"""Does what people, clients or faults do to the fleet."""


class Observer:
    """Checks or measures a run."""

    name = ''
    """Its name among the checkers of a result; '' for one that only measures."""

    awaits = ''
    """What the run has to go on for, in words; most observers wait for nothing."""

    is_over = False
    """Whether the observer has its verdict, so that the run can end."""

    def observe(self) -> None:
        """Look at the fleet after a step."""

    def findings(self) -> Sequence[str]:
        """Return what was wrong; called once, when the run has ended."""
        return ()


class Sampler(Observer):
    """Calls a function at every multiple of a period."""

    def __init__(self, fleet: FleetBase, period_s: float, sample: Callable[[], object]):
        """Take a period that is a multiple of the fleet's step."""
        self._fleet, self._period, self._sample = fleet, round(period_s / STEP_S), sample

    def observe(self) -> None:
        """Take a sample if one is due."""
        if self._fleet.steps % self._period == 0:
            self._sample()
