# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a schedule within the `robots_max` of areas.

A robot is in an area while it holds one of its nodes. While others fill an area, all its nodes
count as reserved, so the route search needs no rule of its own. Robots also enter in the order of
the schedule: one that came early could take the last place and then wait for one that is outside.
"""

from math import inf
from typing import Dict, FrozenSet, List, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.schedule.errands import Holds, RESOURCE
from robot_swarm_orch.site import Site

_Span = Tuple[float, float]


class AreaLimit(NamedTuple):
    """
    An area with a limit; `gate` is a resource that a robot holds at the moment it enters.

    is_inside: for each resource, whether it is one of `nodes`.
    """

    gate: int
    nodes: FrozenSet[int]
    robots_max: int
    is_inside: np.ndarray

    def stays(self, holds: Holds) -> Dict[int, List[_Span]]:
        """Return from when until when each robot is in the area [s]."""
        stays: Dict[int, List[_Span]] = {}
        inside = holds[self.is_inside[holds[:, RESOURCE].astype(int)]].tolist()
        for robot, _, since_s, until_s in sorted(inside, key=lambda hold: hold[2]):
            spans = stays.setdefault(int(robot), [])
            if spans and since_s <= spans[-1][1]:
                spans[-1] = spans[-1][0], max(spans[-1][1], until_s)
            else:
                spans.append((since_s, until_s))
        return stays

    def whole(self, robot: int, spans: Sequence[_Span]) -> Holds:
        """Return holds on all nodes of the area."""
        return np.array([(robot, node, *span) for span in spans for node in self.nodes],
                        dtype=float).reshape(-1, 4)

    def while_full(self, holds: Holds) -> Holds:
        """Return holds on all nodes for the times at which some robots fill the area."""
        inside, since_s, full = 0, -inf, []
        for at_s, change in sorted(one for spans in self.stays(holds).values() for span in spans
                                   for one in zip(span, (1, -1))):
            if inside == self.robots_max and change < 0:
                full.append((since_s, at_s))
            inside += change
            if inside == self.robots_max and change > 0:
                since_s = at_s
        return self.whole(-1, full)


def limits_of(site: Site) -> List[AreaLimit]:
    """Return the limits of a site; their gates are numbered after the nodes."""
    resources = np.arange(site.node_count + len(site.areas))
    return [AreaLimit(site.node_count + index, frozenset(area.nodes), area.robots_max,
                      np.isin(resources, list(area.nodes)))
            for index, area in enumerate(site.areas) if area.robots_max]
