# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulation time in a process that follows the simulator."""

from math import inf
from typing import NamedTuple, Optional

from robot_swarm_orch.domain.simtime.state import ClockState

SILENCE_S = 1.0
"""
After this much real time without a message the simulator counts as dead [s].

Time then runs at real speed, so sensor data ages and leases expire.
"""
# A longer gap between two updates means that this process was frozen, not the simulator [s].
_AWAKE_S = 0.25


class _View(NamedTuple):
    """All that reading the time needs; replaced as a whole, so any thread may read."""

    state: ClockState
    offset_s: float  # added to the state's time
    floor_s: float  # the time never goes back behind this
    timeout_base_s: float  # the timeout clock at `timeout_steady_s`
    timeout_steady_s: float
    timeout_rate: float


class Follower:
    """
    Extrapolates the simulator's clock; runs with the steady clock until that is first received.

    With `continuous`, `now_s` does not jump to the simulator's value at that moment. That suits
    clients, which only measure intervals with it.
    """

    def __init__(self, steady_s: float, continuous: bool = False):
        """Start without a simulator."""
        self.received: Optional[ClockState] = None  # the newest message
        self.is_silent = False  # whether the simulator counts as dead
        self._continuous = continuous
        self._view = _View(ClockState(steady_s, steady_s, 1.0, inf), 0.0, -inf, steady_s,
                           steady_s, 1.0)
        self._updated_s, self._silent_s = steady_s, 0.0

    @property
    def state(self) -> ClockState:
        """Return the clock in force: the simulator's, or a free-running one without it."""
        return self._view.state

    def now_s(self, steady_s: float) -> float:
        """Return the simulation time [s]."""
        view = self._view
        return max(view.floor_s, view.state.at(steady_s) + view.offset_s)

    def ros_ns(self, steady_s: float) -> int:
        """Return the ROS time of the simulated fleet [ns]."""
        view = self._view
        time_s = max(view.floor_s - view.offset_s, view.state.at(steady_s))
        return int(time_s * 1e9) + view.state.ros_offset_ns

    def timeout_s(self, steady_s: float) -> float:
        """
        Return the clock for the timeouts of clients [s].

        It is slow when the simulation is slow. It is never faster than real time, which networks
        and disks need, and it runs during a pause, so that no request waits for ever.
        """
        view = self._view
        return view.timeout_base_s + view.timeout_rate * (steady_s - view.timeout_steady_s)

    def update(self, steady_s: float, state: Optional[ClockState]) -> None:
        """Take the newest message, None if none has arrived; call this several times a second."""
        awake_s, self._updated_s = min(_AWAKE_S, steady_s - self._updated_s), steady_s
        if state is not None:
            self._follow(steady_s, state)
            self.received, self.is_silent, self._silent_s = state, False, 0.0
        elif self.received is not None and not self.is_silent:
            self._silent_s += awake_s
            if self._silent_s >= SILENCE_S:
                self.is_silent = True
                self._follow(steady_s, self.state._replace(
                    steady_s=steady_s, time_s=self.now_s(steady_s) - self._view.offset_s,
                    rate=1.0, limit_s=inf, real_time_factor=1.0, paused=False))

    def _follow(self, steady_s: float, state: ClockState) -> None:
        offset_s, floor_s = self._view.offset_s, self.now_s(steady_s)
        if self.received is None:
            if self._continuous:
                offset_s = floor_s - state.at(steady_s)
            else:
                floor_s = -inf
        rate = 1.0 if state.paused else min(1.0, max(0.05, state.real_time_factor))
        self._view = _View(state, offset_s, floor_s, self.timeout_s(steady_s), steady_s, rate)
