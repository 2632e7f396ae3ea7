# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How much longer an obstacle is expected to stay; robots, dispatch and the schedule all ask here.

Durations are modeled as a mixture of exponential distributions. The longer an obstacle has been
seen, the likelier it is of a lasting kind. The longer nobody has looked, the likelier it is gone.
"""

from math import exp

# (share, mean duration [s]): a person, a vehicle at work, something left behind. Lasting kinds
# have small shares because a robot that waits in vain can still take the detour.
_KINDS = ((0.95, 8.0), (0.0495, 90.0), (0.0005, 1800.0))

_SETTLED_S = 3600.0  # by then only the last kind is left; much later its weight would underflow


def expected_remaining_s(seen_for_s: float, unseen_for_s: float = 0.0) -> float:
    """Return the expected wait for an obstacle that was seen for a time, and then not checked."""
    kinds = [(share * exp(-min(seen_for_s, _SETTLED_S) / mean_s), mean_s)
             for share, mean_s in _KINDS]
    return sum(weight * mean_s * exp(-max(0.0, unseen_for_s) / mean_s)
               for weight, mean_s in kinds) / sum(weight for weight, _ in kinds)
