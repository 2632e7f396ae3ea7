# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Within what time a fleet must have recovered, once all faults have ended."""

from dataclasses import dataclass, replace
from math import ceil
from typing import Dict, Tuple

from robot_swarm_orch.config import RobotConfig, safe_stop_bound_s
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.site import Site

# Traffic makes a leg longer than a robot alone would need, and a wave of orders is not carried
# out in step. Measured over 1,000 seeds, this leaves room by more than half.
_TRAFFIC_FACTOR = 2.0
_ELECTIONS = 20

_longest_legs_s: Dict[Tuple[int, RobotConfig], float] = {}  # by the site's hash and the robot


@dataclass(frozen=True)
class Bounds:
    """The time until there is a leader and until all orders end, and to stop without one [s]."""

    leader_s: float
    orders_s: float
    rest_s: float


def bounds_of(fleet: SimFleet, orders: int, rows: int) -> Bounds:
    """
    Return the limits for some orders, of which at most `rows` wait for each other in a row.

    After the election, robots that lost their process join again. Orders are then done in waves,
    each of two legs, a pick and a drop. One wave more is for orders that were half done, and one
    for each order in a row.
    """
    robot, coordinator, world = fleet.options.robot, fleet.options.coordinator, fleet.options.world
    leader_s = _ELECTIONS * coordinator.election_max_s
    join_s = coordinator.robot_silent_s + coordinator.lease_s + coordinator.resend_max_s
    leg_s = _longest_leg_s(fleet.site, replace(robot, backwards_mps=0.0))
    wave_s = 2.0 * _TRAFFIC_FACTOR * leg_s + world.pick_s + world.drop_s
    waves = ceil(orders / len(fleet.robots)) + 1 + rows
    return Bounds(leader_s, leader_s + 2.0 * join_s + waves * wave_s,
                  safe_stop_bound_s(robot, coordinator))


def _longest_leg_s(site: Site, robot: RobotConfig) -> float:
    """Return how long a robot alone drives on the longest route between two places."""
    if (site.hash, robot) not in _longest_legs_s:
        planner = Planner(site, robot)  # not the fleet's, whose cached tables affect allocation
        nodes = [site.places[name].node for name in (*site.storage, *site.stations)]
        _longest_legs_s[site.hash, robot] = max(
            drive_time_s(site, planner.route(start, 0.0, goal), 0.0, robot)
            for start in nodes for goal in nodes if start != goal)
    return _longest_legs_s[site.hash, robot]
