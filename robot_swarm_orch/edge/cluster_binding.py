# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Binds a robot to one coordinator cluster for as long as that cluster has a leader.

By a mistake of people, or across a network in pieces, two groups may lead on one site for a while,
and each would grant the same floor. So no lease counts while the leaders of two groups are heard
(`Leaders`): the robots come to rest. And a robot keeps to the group that it has heard first; it
takes another one's words only when its own has been silent for a while, and then joins anew
(`ClusterBinding`). Terms, and the numbers of leases and commands, belong to a group: between two
they can't be compared.

Group 0 is that of a leader of an earlier release, which does not say: its words always count.
"""

from typing import Dict, Optional

SILENT_S = 2.0
"""A group that was not heard for so long does not lead; a change of leader takes less [s]."""


class Leaders:
    """Which groups have led lately, as far as their leases were heard."""

    def __init__(self) -> None:
        """Start with none."""
        self._heard_s: Dict[int, float] = {}

    def hear(self, group_id: int, now_s: float) -> bool:
        """Take in that a group leads; return whether it is the only one."""
        if group_id:
            self._heard_s = {**self._lately(now_s), group_id: now_s}
        return len(self._heard_s) < 2

    def are_two(self, now_s: float) -> bool:
        """Return whether more than one group leads."""
        return len(self._lately(now_s)) > 1

    def _lately(self, now_s: float) -> Dict[int, float]:
        return {group: heard_s for group, heard_s in self._heard_s.items()
                if now_s - heard_s < SILENT_S}


class ClusterBinding:
    """The group whose words one robot obeys."""

    def __init__(self, group_id: int = 0):
        """Go on with the group that is known from before; 0: none is."""
        self.group_id = group_id
        self._heard_s: Optional[float] = None

    def allows(self, group_id: int, now_s: float) -> bool:
        """
        Return whether a word of a group counts now.

        `group_id` changes to the word's when the robot's own group leads no more.
        """
        if self._heard_s is None or group_id in (0, self.group_id):
            self._heard_s = now_s
        if group_id == 0:
            return True
        if self.group_id == 0 or now_s - self._heard_s >= SILENT_S:
            self.group_id, self._heard_s = group_id, now_s
        return group_id == self.group_id
