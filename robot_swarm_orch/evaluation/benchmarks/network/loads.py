# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Judges by ground truth what became of each order's load.

A robot that unreachable ones cut off may set its load down for another robot. So a load may be
picked several times, as long as it makes one unbroken journey that ends at its first delivery.
"""

from typing import Collection, Dict, Mapping, Set

from robot_swarm_orch.evaluation.demo.truth import Truth


def delivered(truth: Truth, drop_of: Mapping[str, str]) -> Set[str]:
    """Return the orders whose load was set down at their drop place."""
    return {order for order, places in truth.dropped_at.items() if drop_of[order] in places}


def not_moved_once(truth: Truth, drop_of: Mapping[str, str],
                   done: Collection[str]) -> Dict[str, str]:
    """Return the orders whose load was moved twice, or that are done without a delivery."""
    found = dict.fromkeys(set(done) - delivered(truth, drop_of), 'done, but not delivered')
    for order, steps in truth.started.items():
        takes_turns = all(kind == ('pick', 'drop')[index % 2]
                          for index, (kind, _) in enumerate(steps))
        if not takes_turns or any(dropped != picked or dropped == drop_of[order] for (
                _, dropped), (_, picked) in zip(steps[1::2], steps[2::2])):
            found[order] = ', '.join(f'{kind} at {place}' for kind, place in steps)
    return found
