# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the level at which a lift should open.

For who owns the cabin: where that robot is, until it stands in there and holds a way out; then at
the level of that way. A robot that is not heard may be anywhere in the door, so the lift stays.

For those who come: whoever is at the level at which the cabin stands goes first, since else it
would ride empty. Who has waited for long goes before all others.
"""

from math import hypot
from typing import Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.doorways import Device
from robot_swarm_orch.types import Report

_IN_IT_M = 0.3
"""Who stands nearer than this to the node of a cabin is in it, clear of its door [m]."""

_LONG_S = 60.0


def level_for_rider(site: Site, lift: Device, report: Report) -> str:
    """Return where a lift is to be open for the robot that owns it, by its report."""
    at = {node: level for level, node in lift.levels}
    pose = report.pose

    def off_m(node: int) -> float:
        return hypot(site.xy[node][0] - pose.x_m, site.xy[node][1] - pose.y_m)
    here = min(at, key=off_m)
    if off_m(here) > _IN_IT_M or abs(report.speed_mps) >= STILL_MPS:
        return at[here]
    # The first node outside, in driving order, is the way out; before the robot was all in, that
    # is where it came from.
    outside = next((node for node in (*report.held, *report.wanted) if node not in at), -1)
    return next((level for level, node in lift.levels
                 if node in report.held and site.is_edge(node, outside)), at[here])


def level_for_comers(lift: Device, now_s: float, stands_at: str,
                     comers: Iterable[Tuple[float, int]]) -> Optional[str]:
    """
    Return where a lift without a robot is to open, None if nobody comes.

    comers: since when each wants on [s], and the node at which it enters. stands_at: a level.
    """
    at = {node: level for level, node in lift.levels}

    def rank(comer: Tuple[float, int]) -> Tuple[bool, float]:
        since_s, node = comer
        return at[node] != stands_at and now_s - since_s < _LONG_S, since_s
    first = min(comers, key=rank, default=None)
    return None if first is None else at[first[1]]


def entry_of(lift: Device, wanted: Iterable[int]) -> int:
    """Return the node at which a robot enters a lift, by the nodes that it wants in order."""
    return next(node for node in wanted if node in lift.nodes)


def owner_of(lift: Device, owner: Mapping[int, int]) -> Optional[int]:
    """Return the number of the robot that owns the cabin, None if nobody does."""
    return next((owner[node] for node in sorted(lift.nodes) if node in owner), None)
