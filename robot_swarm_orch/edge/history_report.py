# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reports the journal's history when the robot meets a new cluster, which may be a restored one.

Nothing acknowledges a page, since the robot need not be enrolled yet. So all pages are repeated at
growing intervals, and again for each new leader until the cluster has given the robot a command.
"""

from math import inf
from typing import List, Optional, Tuple

from robot_swarm_orch.domain.work_history import pages_of
from robot_swarm_orch.edge.journal import JournalState

_PAGE_S = 0.2
_FIRST_PAUSE_S, _ROUNDS = 1.0, 8


class HistoryReport:
    """The pages that one cluster is still to get."""

    def __init__(self) -> None:
        """Have nothing to report."""
        self._leadership = (0, 0)
        self._pages: List[Tuple[str, str]] = []
        self._sent = 0
        self._due_s = inf

    def due(self, now_s: float, journal: JournalState, group_id: int,
            term: int) -> Optional[Tuple[str, str]]:
        """Return the page to send now, if any, to the group and term that the robot obeys."""
        if journal.group_id != group_id and self._leadership != (group_id, term):
            self._leadership, self._sent, self._due_s = (group_id, term), 0, now_s
            self._pages = list(pages_of(
                step for step in reversed(journal.history) if step.group_id != group_id))
        if now_s < self._due_s or self._sent >= _ROUNDS * len(self._pages):
            return None
        rounds, number = divmod(self._sent, len(self._pages))
        self._sent += 1
        is_last = number + 1 == len(self._pages)
        self._due_s = now_s + (_FIRST_PAUSE_S * 2 ** rounds if is_last else _PAGE_S)
        return self._pages[number]
