# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the phases of one dispatch round have promised, so that nothing is promised twice."""

from dataclasses import dataclass, field
from typing import Counter, Dict, Set, Tuple

from robot_swarm_orch.coordinator.assignment.appointments import Wait
from robot_swarm_orch.coordinator.assignment.load_sequence import Claim


@dataclass
class Claims:
    """The claims of a round. Those of a phase that fails are taken back with its proposals."""

    robots: Dict[str, str] = field(default_factory=dict)  # -> id of the order that it gets
    orders: Set[str] = field(default_factory=set)  # ids of those that a proposal changes
    places: Set[str] = field(default_factory=set)
    loads: Dict[Claim, str] = field(default_factory=dict)  # -> order id
    groups: Counter[Tuple[str, str]] = field(default_factory=Counter)  # see `Promises`
    detained: Dict[str, str] = field(default_factory=dict)  # loaded robot -> why it must wait
    early: Dict[str, Tuple[str, Wait]] = field(default_factory=dict)  # robot -> its appointment

    def copy(self) -> 'Claims':
        """Return claims that change independently of these."""
        return Claims(*(claimed.copy() for claimed in vars(self).values()))
