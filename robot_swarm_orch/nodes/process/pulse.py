# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The beat of a process: one periodic step, and the few topics whose words cannot wait for it.

An executor looks at each of its entities at every wake-up, in Python; for a coordinator, which
wakes up some hundred times a second, that costs more than consensus itself. A pulse waits in rcl
for what it is told to hear or for the next step, and for nothing else.
"""

from typing import Callable, Optional

from robot_swarm_orch.moved import old_names
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.wait_set import WaitSet


class Pulse:
    """
    Calls `step()` every `period_s`, and `hear()` as soon as the ears have something new.

    Steps follow a fixed grid, as those of a ROS timer do: one that comes late does not shift the
    next, and those that a stall left out are left out. `ears()` is asked at every beat, since what
    must be heard at once may change, as `period_s` may. Whoever is late hears first: what came
    meanwhile may say that nothing is amiss but its own lateness.
    """

    def __init__(self, period_s: float, step: Callable[[], None],
                 ears: Optional[Callable[[], Optional[WaitSet]]] = None,
                 hear: Optional[Callable[[], None]] = None,
                 clock: Optional[SteadyClock] = None, slack_s: float = 0.0,
                 phase_s: Optional[float] = None, on_grid: bool = True):
        """
        Make the first step due now, or at the next time that is `phase_s` modulo the period.

        clock: the steady one if None. slack_s: simulation time waits for a step that is this late.
        Without `on_grid`, each step is due a period after the one before began.
        """
        self.period_s, self._step, self._ears, self._hear = period_s, step, ears, hear
        self._clock, self.slack_s, self._on_grid = clock or SteadyClock(), slack_s, on_grid
        self._clock.poll()
        self._run = self._clock.run
        self.due_s = self._clock.now_s()
        if phase_s is not None:
            self.due_s += (phase_s - self.due_s) % period_s

    def listen(self, ears: Callable[[], Optional[WaitSet]], hear: Callable[[], None]) -> None:
        """Replace `ears` and `hear`; while `ears()` returns None, only steps are waited for."""
        self._ears, self._hear = ears, hear

    def beat(self) -> None:
        """Wait for the next thing to do, and do it."""
        clock = self._clock
        clock.acknowledge(self.due_s + self.slack_s, self._run)
        if clock.wait(self.due_s, None if self._ears is None else self._ears()):
            self._hear()
        now_s = clock.now_s()
        if now_s >= self.due_s:
            self._step()
            missed = (now_s - self.due_s) // self.period_s
            self.due_s = (self.due_s + self.period_s * (1 + missed) if self._on_grid
                          else now_s + self.period_s)

    def hurry(self, within_s: float) -> None:
        """Make the next step due within a time; with 0 from `hear`, in this very beat."""
        self.due_s = min(self.due_s, self._clock.now_s() + within_s)


__getattr__ = old_names(__name__)
