# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the planner is told of the fleet, and what it answers. All of it can be pickled."""

from math import inf
from typing import Dict, FrozenSet, Mapping, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.types import Nodes

Steps = np.ndarray
"""Rows of (robot, move, departure [s]), in the order in which they use nodes."""

Holds = np.ndarray
"""Rows of (robot, resource, since [s], until [s]); a resource is a node or an area's gate."""

ROBOT, MOVE, DEPART = range(3)
RESOURCE, SINCE, UNTIL = range(1, 4)

NO_STEPS: Steps = np.empty((0, 3))

Delays = FrozenSet[Tuple[Lane, float]]
"""Lanes with an obstacle, each with the expected wait [s]."""


class Stop(NamedTuple):
    """A node that a robot has to visit, and how long it is expected to stay [s]."""

    node: int
    stay_s: float = 0.0
    is_loaded: bool = False  # on the way there


class Errand(NamedTuple):
    """
    A robot from the end of its base on.

    node: that end. ready_s: when it can drive on from there. yaw_rad, is_rolling: how it arrives.
    leaving: its other reserved nodes, and when it will have released each. pace: its time per
    second of a move. weight: of its delay against that of other robots. aside: what each second
    costs in which it makes way after its last stop. barred, closed_lanes: where it may not drive.
    leaves_late: whether it gains by staying, as on a charger; see `Plan.leaves_s`.
    """

    node: int
    ready_s: float = 0.0
    yaw_rad: float = 0.0
    is_rolling: bool = False
    stops: Tuple[Stop, ...] = ()
    leaving: Mapping[int, float] = {}
    pace: float = 1.0
    weight: float = 1.0
    aside: float = 1.0
    barred: FrozenSet[int] = frozenset()
    closed_lanes: FrozenSet[Lane] = frozenset()
    leaves_late: bool = False

    @property
    def last_stop(self) -> Optional[int]:
        """Return the node of the last stop, if there is one."""
        return self.stops[-1].node if self.stops else None

    def with_stops(self, stops: Tuple[Stop, ...]) -> 'Errand':
        """Return the errand with other stops; those at its own node only delay it."""
        ready_s = self.ready_s
        while stops and stops[0].node == self.node:
            ready_s, stops = ready_s + stops[0].stay_s, stops[1:]
        return self._replace(ready_s=ready_s, stops=stops)


class Floor(NamedTuple):
    """
    What is in the way of all robots.

    reported: lanes with an obstacle that cannot be passed. lasting: those where it will stay long.
    penalties_s: costs of entering nodes.
    """

    closed_nodes: FrozenSet[int] = frozenset()
    delays: Delays = frozenset()
    reported: FrozenSet[Lane] = frozenset()
    lasting: FrozenSet[Lane] = frozenset()
    penalties_s: Mapping[int, float] = {}


class Snapshot(NamedTuple):
    """
    The planner's input; `steps` and `tried` come from the last plan, less what has been granted.

    attempts: how often to try to improve the routes, once every robot has one. committed_s: a
    route keeps its first move if that begins earlier, as it may be granted before the plan comes.
    failed: the robots for which the last plan found no route.
    """

    errands: Mapping[int, Errand]
    floor: Floor = Floor()
    steps: Steps = NO_STEPS
    tried: Mapping[int, int] = {}
    seed: int = 0
    attempts: int = 4
    committed_s: float = -inf
    failed: FrozenSet[int] = frozenset()


class Plan(NamedTuple):
    """
    The planner's output.

    tried: attempts for each robot since its last new route. without_route: robots whose steps miss
    a stop. cut_off: those that could not reach their next stop even alone, each with the path of
    the first closed move on its way; they make way like idle ones. in_the_way: those that are to
    rest on another's quickest route. holds: those that begin within the time window.
    leaves_s: until when each robot that leaves late can stay, and delay none that has a stop.
    One that is yet to arrive stays until a later plan says so.
    """

    steps: Steps = NO_STEPS
    holds: Holds = np.empty((0, 4))
    tried: Dict[int, int] = {}
    without_route: FrozenSet[int] = frozenset()
    cut_off: Dict[int, Nodes] = {}
    in_the_way: FrozenSet[int] = frozenset()
    has_improved: bool = False
    leaves_s: Dict[int, float] = {}
