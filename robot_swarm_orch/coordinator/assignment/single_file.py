# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Robots that are shut in a corridor keep their order, so not each can get to each charger.

Closures and failed robots can leave such a corridor of a site. It may still have one-way entries.
"""

from typing import List, Protocol, Set

from robot_swarm_orch.coordinator.assignment.type_lanes import TypeLanes
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.site import PlaceKind, Site


class _View(Protocol):
    """The part of `Availability` that is needed here."""

    site: Site
    state: FleetState

    def node(self, robot: str) -> int:
        """Return a robot's node, -1 if it is unknown."""

    def lanes(self, robot: str) -> TypeLanes:
        """Return the lanes that are open to a robot."""

    def has_failed(self, robot: str) -> bool:
        """Return whether a robot is out of service and an obstacle."""


def behind_others(view: _View, robot: str) -> Set[int]:
    """Return the nodes of its corridor that a robot cannot get to, since others need them."""
    start = view.node(robot)
    corridor = _corridor(view.lanes(robot), start)
    if not corridor:
        return set()
    others = _others_in(view, robot, corridor)
    before = sum(index < corridor.index(start) for index in others)
    after = len(others) - before
    return {*corridor[:before], *corridor[len(corridor) - after:]}


def would_overfill(view: _View, lanes: TypeLanes, robot: str, start: int, goal: int) -> bool:
    """Return whether a trip ends in a corridor whose chargers cannot serve one more robot."""
    if lanes.reach.component(start) == lanes.reach.component(goal):
        return False
    corridor = _corridor(lanes, goal)
    places = map(view.site.place_at, corridor)
    has_charger = [place is not None and place.kind == PlaceKind.CHARGER for place in places]
    if not any(has_charger):
        return False
    return not _all_can_charge(has_charger, len(_others_in(view, robot, corridor)) + 1)


def _corridor(lanes: TypeLanes, node: int) -> List[int]:
    reach = lanes.reach
    return reach.corridor(node) if node >= 0 and reach.sizes[node] > 1 else []


def _others_in(view: _View, robot: str, corridor: List[int]) -> List[int]:
    """Return where in a corridor the other working robots are that cannot leave it."""
    index_of = {node: index for index, node in enumerate(corridor)}
    keeper = view.state.keeper  # a robot that was cleared away keeps its last report, but no node
    return [index_of[node] for name, owned in zip(keeper.names, keeper.owned)
            if owned and name != robot and (node := view.node(name)) in index_of
            and not view.has_failed(name)
            and view.lanes(name).usable_from(node).sum() <= len(corridor)]


def _all_can_charge(has_charger: List[bool], count: int) -> bool:
    """Return whether each of some robots in a corridor has a charger within its range."""
    spare = len(has_charger) - count
    return spare >= 0 and all(any(has_charger[rank:rank + spare + 1]) for rank in range(count))
