# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Model fallback: holds a robot's camera models and picks one for each image."""

from typing import Any, Callable, List, Optional, Sequence

from robot_swarm_orch.perception.onboard.cpu_budget import CpuBudget
from robot_swarm_orch.perception.onboard.model_swap import Watch
from robot_swarm_orch.types import Image, Odometry, Sight


class ModelFallback:
    """Looks with the model that there is time for; `clock` is steady and times each look [s]."""

    def __init__(self, watches: Sequence[Watch], effort: CpuBudget, clock: Callable[[], float]):
        """Begin with the first of some watches (LaneWatch, LaneGuard), the best."""
        self._watches, self.effort, self._clock = list(watches), effort, clock
        self.watch = watches[0]
        self.step = 0       # of the last look: 1 led a step down, -1 up, 0 nowhere

    @property
    def best(self) -> Watch:
        """Return the watch of the best model; another one may take its place."""
        return self._watches[0]

    @best.setter
    def best(self, watch: Watch) -> None:
        if self.watch is self._watches[0]:
            self.watch = watch
        self._watches[0] = watch

    @property
    def models(self) -> List[Any]:
        """Return the models of all watches, the best first."""
        return [watch.model for watch in self._watches]

    def look(self, image: Image, seen: Optional[Odometry]) -> Optional[Sight]:
        """Return what to make of the lane after one more image; None: it was left out."""
        self.step, effort = 0, self.effort
        if effort.skips(image.taken_s, self.watch.wonders):
            return None
        began_s = self._clock()
        sight = self.watch.look(image, seen)
        now_s = self._clock()
        if not sight.frozen:    # another model would take a frozen camera for a fresh one
            self.step = effort.note(now_s - began_s, now_s)
        better = self._watches[effort.model]
        if better is not self.watch:
            better.resume(sight)
            self.watch = better
        return sight

    def __str__(self) -> str:
        """Return the model in use, in words for people."""
        return self.watch.model.name + (', skipping images' if self.effort.is_rare else '')
