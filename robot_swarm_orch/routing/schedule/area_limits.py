# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a schedule within the `robots_max` of areas.

A robot is in an area while it holds one of its nodes. While others fill an area, all its nodes
count as reserved, so the route search needs no rule of its own. Robots also enter in the order of
the schedule: one that came early could take the last place and then wait for one that is outside.
"""

from math import inf
from typing import Dict, FrozenSet, Iterable, Iterator, List, NamedTuple, Sequence, Tuple

from robot_swarm_orch.site import Site

Hold = Tuple[int, float, float]
"""A resource, and from when until when a robot has it reserved [s]."""

_Span = Tuple[float, float]


class AreaLimit(NamedTuple):
    """An area with a limit; `gate` is a resource that a robot holds at the moment it enters."""

    gate: int
    nodes: FrozenSet[int]
    robots_max: int

    def stays(self, holds: Iterable[Hold]) -> List[_Span]:
        """Return from when until when a robot with these holds is in the area [s]."""
        spans: List[_Span] = []
        for since_s, until_s in sorted(hold[1:] for hold in holds if hold[0] in self.nodes):
            if spans and since_s <= spans[-1][1]:
                spans[-1] = spans[-1][0], max(spans[-1][1], until_s)
            else:
                spans.append((since_s, until_s))
        return spans

    def whole(self, spans: Iterable[_Span]) -> Iterator[Hold]:
        """Yield holds on all nodes of the area."""
        return ((node, *span) for span in spans for node in self.nodes)

    def while_full(self, robots: Iterable[Sequence[Hold]]) -> Iterator[Hold]:
        """Yield holds on all nodes for the times at which some robots fill the area."""
        inside, since_s = 0, -inf
        for at_s, change in sorted(one for holds in robots for span in self.stays(holds)
                                   for one in zip(span, (1, -1))):
            if inside == self.robots_max and change < 0:
                yield from self.whole([(since_s, at_s)])
            inside += change
            if inside == self.robots_max and change > 0:
                since_s = at_s

    def has_room_s(self, robot: int, left_s: Dict[int, float]) -> float:
        """Return from when a robot may enter, given when those before it will have left [s]."""
        others_s = sorted(at_s for other, at_s in left_s.items() if other != robot)
        return others_s[-self.robots_max] if len(others_s) >= self.robots_max else -inf


def limits_of(site: Site) -> List[AreaLimit]:
    """Return the limits of a site; their gates are numbered after the nodes."""
    return [AreaLimit(site.node_count + index, frozenset(area.nodes), area.robots_max)
            for index, area in enumerate(site.areas) if area.robots_max]
