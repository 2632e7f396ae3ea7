# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What all invariant checkers share: how they keep their findings."""

from functools import cached_property
from typing import Hashable, List, Set


class Checker:
    """Keeps findings as text. Subclasses need not call `__init__`."""

    @cached_property
    def violations(self) -> List[str]:
        """Return what was found, in order."""
        return []

    @cached_property
    def _reported(self) -> Set[Hashable]:
        return set()

    def report(self, time_s: float, text: str, once: Hashable = None) -> None:
        """Note a finding with its time; of those with the same key `once`, only the first."""
        if once is None or once not in self._reported:
            self._reported.add(once)
            self.violations.append(f'{time_s:.2f} s: {text}')
