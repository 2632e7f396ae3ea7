# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that are shut in a corridor cannot change their order, so not all can get to its ends."""

from typing import Set

from robot_swarm_orch.coordinator.assignment.availability import Availability


def behind_others(view: Availability, robot: str) -> Set[int]:
    """Return the nodes that a robot cannot get to, since others that it cannot pass need them."""
    reach, start = view.lanes(robot).reach, view.node(robot)
    if start < 0 or reach.sizes[start] == 1 or not (corridor := reach.corridor(start)):
        return set()
    index_of = {node: index for index, node in enumerate(corridor)}
    others = [index_of[view.node(name)] for name in view.state.robots
              if name != robot and view.node(name) in index_of
              and view.lanes(name).usable_from(view.node(name)).sum() <= len(corridor)]
    before = sum(index < index_of[start] for index in others)
    after = len(others) - before
    return {*corridor[:before], *corridor[len(corridor) - after:]}
