# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts the stall alerts, which all ask for a person, in a run in which nobody comes."""

from typing import Dict, FrozenSet, Iterable, List

from robot_swarm_orch.domain.stalls import OBSTRUCTED, Stall


class HelpCalls:
    """A call lasts while an alert names its robots or its lane; if it ends, it was needless."""

    def __init__(self) -> None:
        """Start without calls."""
        self.needless: List[str] = []
        self.open: Dict[str, FrozenSet[str]] = {}  # the text of each, and what it names

    def feed(self, time_s: float, stalls: Iterable[Stall]) -> None:
        """Take in all current stalls."""
        before, self.open = self.open, {}
        for stall in stalls:
            named = {*stall.robots, *([stall.culprit] if stall.cause == OBSTRUCTED else [])}
            known = [text for text, earlier in before.items() if earlier & named]
            for text in known or [f'{time_s:.0f} s: {stall.text}']:
                self.open[text] = self.open.get(text, frozenset()).union(named)
        self.needless += [text for text in before if text not in self.open]
