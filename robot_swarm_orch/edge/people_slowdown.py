# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Slows robots down where any robot's camera recently detected a person.

Of a person the nearest node of the roadmap is told (`routing/obstacle_reports.py`), for ten
seconds. That makes robots slow and ways past there longer; it never lets a robot drive.
"""

from math import hypot, inf
from typing import List, Optional, Tuple

from robot_swarm_orch.routing.obstacle_reports import OwnObstacles, PERSON
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Sight

# Who is farther from all nodes is in no robot's way [m].
_BESIDE_M = 3.0


class PeopleSlowdown:
    """What one robot tells and knows of people."""

    def __init__(self, notes: OwnObstacles):
        """Write into the robot's notes, and read those of others there."""
        self._notes, self._told_s = notes, -inf

    def look(self, now_s: float, sight: Optional[Sight], site: Site) -> None:
        """Note where the camera sees people; each image counts once."""
        if sight is None or not sight.people or sight.taken_s == self._told_s:
            return
        self._told_s = sight.taken_s
        for x_m, y_m in sight.people:
            node = site.node_near(x_m, y_m)
            node_x_m, node_y_m = site.xy[node]
            if hypot(x_m - node_x_m, y_m - node_y_m) <= _BESIDE_M:
                self._notes.note(now_s, node, PERSON)

    def places(self, now_s: float, site: Site) -> List[Tuple[float, float]]:
        """Return where people were just seen, by whichever robot [m; map frame]."""
        board = self._notes.board
        return [tuple(site.xy[node].tolist())
                for node in board.people(now_s, site)] if board.blocked(now_s) else []
