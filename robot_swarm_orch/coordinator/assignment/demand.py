# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts from recent pick places where idle robots will be needed.

That is the whole forecast. The fleet state keeps the newest orders that ended, so every leader
makes the same one, and nothing has to be stored for it.
"""

from typing import Dict, Iterable, Mapping, Sequence

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Candidate, TravelTimes
from robot_swarm_orch.coordinator.state.records import OrderRecord, RobotRecord
from robot_swarm_orch.site import Site
from scipy.optimize import linear_sum_assignment

ENOUGH = 20
"""Loads without which nothing is foreseen."""

_FAR_S = 1e6


def foreseen(latest: Iterable[OrderRecord], idle: Sequence[Candidate],
             records: Mapping[str, RobotRecord], site: Site,
             travel: TravelTimes) -> Dict[str, int]:
    """
    Return for idle robots, by name, the node where each is expected to take up its next load.

    latest: orders that ended, the newest last. As many of their loads as there are robots go to
    one robot each, so that all ways together are short: where half of the loads come from, half of
    the robots are to wait. Who has a parking place counts as if it were there.
    """
    names = (order.origin if order.follows_load else order.pick for order in latest)
    picks = [site.places[name].node for name in names if name in site.places]
    if len(picks) < ENOUGH or not idle:
        return {}
    goals = picks[-len(idle):]
    kept = [site.places.get(records[robot.name].parking) for robot in idle]
    nodes = [robot.node if place is None else place.node for robot, place in zip(idle, kept)]
    ways_s = travel.routes.between(nodes, [(goal,) for goal in goals]).T
    pairs = zip(*linear_sum_assignment(np.minimum(ways_s, _FAR_S)))  # there may be no way
    return {idle[robot].name: goals[goal] for goal, robot in pairs}
