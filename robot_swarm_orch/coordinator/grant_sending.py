# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides when a robot is sent its movement authority: at once, and again on a lossy link."""

from typing import Callable, Dict, List

_REPEAT_S = 0.03
"""The second copy waits this long, so that one burst of losses does not take both [s]."""


class GrantSending:
    """The robots, by number, that have yet to be sent their authority."""

    def __init__(self, is_lossy: Callable[[float, int], bool]):
        """Take is_lossy(now_s, robot): whether the robot's link loses messages."""
        self._is_lossy = is_lossy
        self._new: List[int] = []
        self._repeats_s: Dict[int, float] = {}

    def add(self, robot: int) -> None:
        """Note that a robot does not know its authority."""
        self._new.append(robot)

    def take_due(self, now_s: float) -> List[int]:
        """Return the robots to send to now, each once."""
        if not (self._new or self._repeats_s):
            return []
        new, self._new = self._new, []
        repeated = [robot for robot, due_s in self._repeats_s.items() if due_s <= now_s]
        for robot in repeated:
            del self._repeats_s[robot]
        self._repeats_s.update(
            (robot, now_s + _REPEAT_S) for robot in new if self._is_lossy(now_s, robot))
        return list(dict.fromkeys(new + repeated))
