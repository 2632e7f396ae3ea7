# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The timer of periodic work."""

from dataclasses import dataclass


@dataclass(slots=True)
class Periodic:
    """Work that is due at `due_s`, and then every `period_s`."""

    period_s: float
    due_s: float

    def is_due(self, now_s: float) -> bool:
        """Return whether the work is due."""
        return now_s >= self.due_s

    def take(self, now_s: float) -> bool:
        """Return whether the work is due; if so, schedule its next run."""
        if now_s < self.due_s:
            return False
        following_s = self.due_s + self.period_s
        # Runs that were missed are not made up for.
        self.due_s = following_s if following_s > now_s else now_s + self.period_s
        return True
