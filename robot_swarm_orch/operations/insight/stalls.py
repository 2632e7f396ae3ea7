# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader's stall reports, as causes for `swarm why`."""

from typing import Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.domain.stalls import Stall, stall_from_json, WAIT_KIND
from robot_swarm_orch.operations.insight.cause import Cause
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.locations import location_named
from robot_swarm_orch.operations.insight.picture import Picture, Wait
from robot_swarm_orch.util.wording import joined


def stalls_in(waits: Mapping[str, Wait]) -> Tuple[Stall, ...]:
    """Return the stalls among the leader's waits, the oldest first."""
    found = (stall_from_json(wait.holder) for wait in waits.values() if wait.kind == WAIT_KIND)
    return tuple(stall for stall in found if stall is not None)


def stall_cause(picture: Picture, stall: Stall, robot: str = '') -> Cause:
    """Return a stall as a cause of one of its robots, by default the first, or of its lane."""
    if not stall.robots:
        return Why.LANE_OBSTRUCTED.of(picture, stall.places[0], stall.node, for_s=stall.for_s,
                                      advice=stall.explanation, why=stall.explanation)
    robot = robot or stall.robots[0]
    others = [other for other in stall.robots if other != robot]
    return Why.STALLED.of(
        picture, robot, stall.node, advice=stall.explanation, why=stall.explanation,
        together=f', together with {joined(others)},' if others else '',
        places=location_named(picture.site, *stall.places), for_s=stall.for_s)


def first_stall(picture: Picture, robots: Iterable[str]) -> Optional[Cause]:
    """Return the stall of the first of some robots that is in one, None if none is."""
    stalls = stalls_in(picture.waits)
    return next((stall_cause(picture, stall, robot) for robot in robots for stall in stalls
                 if robot in stall.robots), None)
