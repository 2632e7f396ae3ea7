# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The simulator's side of simulation time: how fast it runs, and how far.

Two mechanisms work together. The limit is hard: time never passes the moment until which the
slowest process can be left alone. The rate is soft: it follows what the machine achieves, so that
time flows evenly and messages take as little simulated time as possible.

Even a machine with CPU time to spare holds time up for a moment now and then. The rate makes up
for that, or the requested speed could be approached but never reached.
"""

from collections import deque
from math import inf
from typing import Callable, Deque, Dict, List, Tuple

from robot_swarm_orch.domain.simtime.state import (
    ClockState, Command, Control, SPEED_MAX, SPEED_MIN, TickAck)

# The rate and the measured real-time factor are revised this often [s, real].
WINDOW_S = 1.0
# The rate is this much above what the last window achieved, and more if nothing held time up.
HEADROOM, HEADROOM_IDLE = 1.25, 2.0
# Lost time is made up at a speed that is higher by at most this share, and only this much of it
# [s, real].
CATCH_UP, BEHIND_MAX_S = 0.1, 2.0
# Nothing is made up after a window below this share of the speed, or one with a lowered rate.
OVERLOAD = 0.5
# A process without an acknowledgement for this long is no longer waited for [s, real]. One on this
# machine gets longer, since it can be seen to run.
REMOTE_TIMEOUT_S, LOCAL_TIMEOUT_S = 2.0, 30.0
# Starting a process and DDS discovery take real time. So time runs no faster than that for this
# long after a process has joined, and after one was lost, unless it returns [s, real].
JOIN_S, RETURN_S = 2.0, 20.0


class Pacer:
    """Decides the clock of a simulated fleet; `state` is the newest one that was granted."""

    def __init__(self, steady_s: float, ros_ns: int, speed: float = 1.0):
        """Start at ROS time `ros_ns`; simulation time starts equal to the steady clock."""
        self.state = ClockState(steady_s, steady_s, min(1.0, speed), steady_s,
                                ros_ns - int(steady_s * 1e9), speed=speed,
                                real_time_factor=min(1.0, speed))
        self.run = 0
        self._speed, self._rate, self._factor = speed, self.state.rate, self.state.rate
        self._flowing = self._factor  # the same without the windows in which time stood still
        self._behind_s = 0.0  # the delay against the requested speed [s, real]
        self._pause_at_s = inf
        self._ahead_s = -inf  # the latest time that a follower has reached by itself
        self._acks: Dict[str, Tuple[TickAck, float]] = {}  # with when each was received
        self._real_time_until: Dict[str, float] = {'': steady_s + JOIN_S}
        self._requests: Deque[int] = deque([0], maxlen=64)
        self._window = steady_s, steady_s  # steady and simulation time at its start

    @property
    def paused(self) -> bool:
        """Return whether a user has paused the simulation."""
        return self._pause_at_s < inf

    def acknowledge(self, steady_s: float, ack: TickAck) -> None:
        """Take an acknowledgement; the first one of a process makes time wait for it."""
        if ack.until_s == inf:
            self._lose(steady_s, ack.process)
        elif ack.run == self.run:
            known = self._acks.get(ack.process)
            if known is None or (known[0].run, known[0].pid) != (ack.run, ack.pid):
                self._real_time_until[ack.process] = steady_s + JOIN_S
            self._acks[ack.process] = ack, steady_s
            if ack.time_s > self.state.limit_s:
                self._ahead_s = max(self._ahead_s, ack.time_s)

    def laggards(self, due_s: float) -> List[str]:
        """Return the processes that keep time from reaching `due_s`."""
        return [name for name, (ack, _) in self._acks.items() if ack.until_s < due_s]

    def drop_dead(self, steady_s: float, due_s: float,
                  is_running: Callable[[int], bool]) -> List[str]:
        """Stop waiting for laggards that are killed, frozen or timed out; return their names."""
        dead = []
        for name in self.laggards(due_s):
            ack, received_s = self._acks[name]
            timeout_s = LOCAL_TIMEOUT_S if ack.pid else REMOTE_TIMEOUT_S
            if steady_s - received_s > timeout_s or ack.pid and not is_running(ack.pid):
                self._lose(steady_s, name)
                dead.append(name)
        return dead

    def _lose(self, steady_s: float, process: str) -> None:
        if self._acks.pop(process, None) is not None:
            self._real_time_until[process] = steady_s + RETURN_S

    def control(self, control: Control) -> None:
        """Apply a user's command. A pause begins at the limit that followers already have."""
        if control.request_id:
            if control.request_id in self._requests:
                return
            self._requests.append(control.request_id)
        self._behind_s, self._rate = 0.0, min(self._rate, self._speed)
        if control.command == Command.RESUME:
            self._pause_at_s = inf
        elif control.command == Command.SPEED:
            self._speed = control.value
            self._rate = min(control.value, SPEED_MAX if control.value < inf else self._rate)
        elif control.command == Command.RESET:
            self.run += 1
        else:
            if not self.paused:
                self._pause_at_s = self.state.limit_s
            if control.command == Command.STEP:
                self._pause_at_s += control.value

    def grant(self, steady_s: float, until_s: float) -> ClockState:
        """Return the clock to publish now; the simulator itself allows time up to `until_s`."""
        state = self.state
        time_s = state.at(steady_s)
        if self._ahead_s > state.limit_s:
            # Followers took the simulator for dead and ran on. Their time cannot go back.
            time_s = self._ahead_s
            self._pause_at_s = max(self._pause_at_s, time_s)
            self._window = steady_s, time_s
        self._measure(steady_s, time_s)
        allowed_s = min(until_s, self._pause_at_s,
                        *(ack.until_s for ack, _ in self._acks.values()))
        self._real_time_until = {name: end_s for name, end_s in self._real_time_until.items()
                                 if end_s > steady_s}
        self.state = ClockState(
            steady_s, time_s, min(self._rate, 1.0) if self._real_time_until else self._rate,
            max(state.limit_s, time_s, allowed_s), state.ros_offset_ns, self.run, self._speed,
            0.0 if self.paused else self._factor, self.paused, self._requests[-1])
        return self.state

    def _measure(self, steady_s: float, time_s: float) -> None:
        """Measure the real-time factor of a window without a pause, and adapt the rate to it."""
        began_s, began_time_s = self._window
        if not self.paused and not self.state.paused:
            if steady_s - began_s < WINDOW_S:
                return
            achieved = (time_s - began_time_s) / (steady_s - began_s)
            headroom = HEADROOM_IDLE if achieved >= 0.99 * self.state.rate else HEADROOM
            self._factor = 0.5 * (self._factor + achieved)
            share = achieved / self._speed
            is_overloaded = share < OVERLOAD or self._rate < self._speed
            self._behind_s = 0.0 if is_overloaded else min(BEHIND_MAX_S, max(
                0.0, self._behind_s + (1.0 - share) * (steady_s - began_s)))
            wanted = self._speed * (1.0 + min(CATCH_UP, self._behind_s / WINDOW_S))
            if achieved > 0.0:  # a wait for one process says nothing about the machine
                self._flowing = 0.5 * (self._flowing + achieved)
                # The better of two measures, so that one hiccup does not slow the next window too.
                self._rate = max(SPEED_MIN, headroom * max(achieved, self._flowing))
            self._rate = min(self._rate, wanted, SPEED_MAX)
        self._window = steady_s, time_s
