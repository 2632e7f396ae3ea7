# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulator's clock for tests of clients: it applies commands at once, unless it is deaf."""

from math import inf

from robot_swarm_orch.domain.simtime.state import ClockState, Command


class FakeSimulator:
    """Holds a ClockState; `controls` lists all that was sent to it."""

    def __init__(self):
        """Run at real-time factor 1."""
        self.state = ClockState(0.0, 0.0, 1.0, inf)
        self.controls, self.is_deaf = [], False

    def send_control(self, control):
        """Apply a command."""
        self.controls.append(control)
        if self.is_deaf:
            return
        state = self.state
        speed = control.value if control.command == Command.SPEED else state.speed
        paused = {Command.PAUSE: True, Command.RESUME: False}.get(control.command, state.paused)
        self.state = state._replace(
            paused=paused, speed=speed, rate=min(speed, 8.0), request_id=control.request_id,
            real_time_factor=0.0 if paused else min(speed, 8.0))
