# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
When an open command goes out: at once after commit, then again until the robot has answered.

Repeats back off exponentially with full jitter (M. Brooker, "Exponential backoff and jitter", AWS
Architecture Blog, 2015), so that a hundred robots that come back at once are not all spoken to at
once. A robot that has accepted its command is only reminded, in case its last word got lost; not
while it reports driving (`robot_commands.py`). It starts a command once, however often it comes.
"""

from dataclasses import dataclass
from heapq import heappop, heappush

from robot_swarm_orch.domain.ack_reasons import ASKS_AGAIN
from robot_swarm_orch.types import Outcome


@dataclass(slots=True)
class _Sending:
    """One open command: when it goes out next, and how long the waits have become [s]."""

    seq: int
    next_s: float
    wait_s: float
    accepted: bool = False


class Dispatcher:
    """The open commands of one leadership, by robot name."""

    def __init__(self, config, rng):
        """Take the waits from a CoordinatorConfig; `rng` is a random.Random."""
        self._config = config
        self._rng = rng
        self._open = {}
        self._plan = []  # heap of (when, robot); what was planned anew since then is passed over

    def opened(self, now_s, robot, seq):
        """Send this robot's command `seq` at the next chance."""
        self._open[robot] = _Sending(seq, now_s, self._config.resend_first_s)
        heappush(self._plan, (now_s, robot))

    def closed(self, robot):
        """Send nothing more: the command has its last word."""
        self._open.pop(robot, None)

    def accepted(self, now_s, robot, seq):
        """From here on only remind: the robot has said that it is under way."""
        sending = self._open.get(robot)
        if sending is not None and sending.seq == seq and not sending.accepted:
            sending.accepted = True
            sending.next_s = now_s + self._config.resend_max_s * self._rng.uniform(0.5, 1.0)
            heappush(self._plan, (sending.next_s, robot))

    def due(self, now_s):
        """Return the robots whose command goes out now, ascending, and plan the next time."""
        if not self._plan or self._plan[0][0] > now_s:
            return []
        plan, due = self._plan, set()
        while plan and plan[0][0] <= now_s:
            next_s, robot = heappop(plan)
            sending = self._open.get(robot)
            if sending is not None and sending.next_s == next_s:
                due.add(robot)
        robots = sorted(due)
        for robot in robots:
            sending = self._open[robot]
            if sending.accepted:
                wait_s = self._config.resend_max_s * self._rng.uniform(0.5, 1.0)
            else:
                wait_s = self._config.resend_first_s + self._rng.uniform(0.0, sending.wait_s)
                sending.wait_s = min(2.0 * sending.wait_s, self._config.resend_max_s)
            sending.next_s = now_s + wait_s
            heappush(plan, (sending.next_s, robot))
        return robots


def is_last_word(ack):
    """Return whether a CommandAcked ends its command; else it accepts it, or asks again."""
    if ack.outcome == Outcome.REJECTED:
        return ack.reason.code not in ASKS_AGAIN
    return ack.outcome in (Outcome.DONE, Outcome.FAILED, Outcome.IN_DOUBT)
