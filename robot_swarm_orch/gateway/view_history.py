# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet status of the last minutes, so that a replay can show the counts and closures."""

from collections import deque
from dataclasses import replace
from typing import Callable, Deque, List, Tuple

from robot_swarm_orch.network.client.port import Listener
from robot_swarm_orch.types import FleetView, Ways


class ViewHistory(Listener):
    """A listener of a `port.FleetPort`. clock: the fleet's time [s]."""

    def __init__(self, clock: Callable[[], float], kept_s: float):
        """Start empty; keep views for `kept_s`."""
        self._clock, self._kept_s = clock, kept_s
        self._views: Deque[Tuple[float, FleetView]] = deque()

    def hear_view(self, view: FleetView) -> None:
        """Keep a view without its large parts, if it differs from the last."""
        now_s, views = self._clock(), self._views
        view = replace(view, commit_index=0, robots=(), modes=(), silent=(), in_zones=(),
                       street_loads=b'', ways=Ways())
        if not views or views[-1][1] != view:
            views.append((now_s, view))
        while len(views) > 1 and views[1][0] < now_s - self._kept_s:
            views.popleft()

    def between(self, since_s: float, until_s: float) -> List[Tuple[float, FleetView]]:
        """Return (time [s], view) of a range, starting with the view in force at its start."""
        before = [one for one in self._views if one[0] <= since_s]
        return before[-1:] + [one for one in self._views if since_s < one[0] <= until_s]
