# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the level at which a lift should open.

For who owns the cabin: where that robot is, until it stands in there and holds a way out; then at
the level of that way. A robot that is not heard may be anywhere in the door, so the lift stays.

For those who come: whoever is at the level at which the cabin stands goes first, since else it
would ride empty. Who has waited for long goes before all others. A cabin that is on its way to a
waiting robot is not redirected.
"""

from functools import lru_cache
from math import hypot, inf
from typing import Dict, Iterable, List, Mapping, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.doorways import Device, in_cabin_m
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.types import Report
from robot_swarm_orch.util.graphs import adjacency

_LONG_TRIPS, _LONG_S = 4.0, 60.0
"""A wait is long after this many of the lift's longest trips, but not before this time [s]."""


def level_for_rider(site: Site, lift: Device, report: Report, asked: str = '') -> str:
    """
    Return where a lift is to be open for the robot that owns it, by its report.

    asked: where it was last sent. That holds for a rider without a way out, whose report names the
    old level until a ride is over: going by it would send the lift back and forth.
    """
    at = {node: level for level, node in lift.levels}
    pose = report.pose

    def off_m(node: int) -> float:
        return hypot(site.xy[node][0] - pose.x_m, site.xy[node][1] - pose.y_m)
    here = min(at, key=off_m)
    if off_m(here) > in_cabin_m(site.pose_error_m):
        level = _level_of(site, report)
        return level if level in lift.openings else at[here]
    if abs(report.speed_mps) >= STILL_MPS:
        return at[here]
    # The first node outside, in driving order, is the way out; before the robot was all in, that
    # is where it came from. Nodes that are only locked beside these lanes say nothing.
    landings = {other for node in at for other in _lanes_at(site).get(node, ())}
    outside = next((node for node in (*report.held, *report.wanted) if node in landings), -1)
    return next((level for level, node in lift.levels
                 if node in report.held and site.is_edge(node, outside)),
                asked if outside < 0 and asked else at[here])


def _level_of(site: Site, report: Report) -> str:
    """
    Return the level of the nearest lane at a node that a robot has reserved; '' if there is none.

    Levels are drawn side by side, so on a long lane the nearest cabin may be on another level.
    """
    lanes = _lanes_at(site)
    near = [(node, other) for node in report.held for other in lanes.get(node, ())]
    if not near:
        return ''
    ends = site.xy[np.asarray(near)]
    off_m = point_segment_m(np.asarray((report.pose.x_m, report.pose.y_m)), ends[:, 0], ends[:, 1])
    return site.levels.get(near[int(off_m.argmin())][0], '')


@lru_cache(maxsize=4)
def _lanes_at(site: Site) -> Dict[int, List[int]]:
    """Return the other ends of the lanes that begin at each node, or that end in a cabin."""
    lanes = [(a, b) for a, after in enumerate(site.successors) for b in after
             if (a, b) not in site.rides]
    return adjacency([*lanes, *((b, a) for a, b in lanes if b in site.guards)])


def level_for_comers(lift: Device, now_s: float, stands_at: str,
                     comers: Iterable[Tuple[float, int]],
                     is_under_way: bool = False) -> Optional[str]:
    """
    Return where a lift without a robot is to open, None if nobody comes.

    comers: since when each wants on [s], and the node at which it enters. stands_at: a level.
    is_under_way: it was sent to that level, and is not open yet.
    """
    at = {node: level for level, node in lift.levels}
    long_s = inf if is_under_way else max(_LONG_S, _LONG_TRIPS * lift.slowest_s)

    def rank(comer: Tuple[float, int]) -> Tuple[bool, float]:
        since_s, node = comer
        return at[node] != stands_at and now_s - since_s < long_s, since_s
    first = min(comers, key=rank, default=None)
    return None if first is None else at[first[1]]


def fetching_s(lift: Device, last_level: str, node: int) -> float:
    """Return how long a lift takes to open at a node; the longest if its last level is unknown."""
    levels, nodes = zip(*lift.levels)
    if last_level not in levels:
        return lift.slowest_s
    return lift.opens_s + lift.rides_s * abs(levels.index(last_level) - nodes.index(node))


def entry_of(lift: Device, wanted: Iterable[int]) -> int:
    """Return the node at which a robot enters a lift, by the nodes that it wants in order."""
    return next(node for node in wanted if node in lift.nodes)


def owner_of(lift: Device, owner: Mapping[int, int]) -> Optional[int]:
    """Return the number of the robot that owns the cabin, None if nobody does."""
    return next((owner[node] for node in sorted(lift.nodes) if node in owner), None)
