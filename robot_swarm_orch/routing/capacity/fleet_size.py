# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Estimates how many robots a site carries well: those that can work at once, and those that rest.

By Little's law, the robots at work number (orders per second) x (duration of an order). The rate
is the bottleneck bound without convoys, and with a robot on every parking place and charger. The
duration is that of a robot alone. Each further robot needs a place off the routes, or it has to
make way again and again.

Dispatch leaves robots on those places only while orders wait for dead ends. On other sites, all
robots drive whenever there are enough orders, and jam beyond some density on the routes.
"""

from math import ceil
from typing import Any, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.routing.capacity.bound import Capacity
from robot_swarm_orch.routing.capacity.demand import demands_of, TypeDemand
from robot_swarm_orch.routing.capacity.resources import Array, Timing
from robot_swarm_orch.routing.progress_guarantee import is_crowded
from robot_swarm_orch.routing.single_lanes import SingleLanes
from robot_swarm_orch.site import Site
from scipy import sparse
from scipy.sparse.csgraph import dijkstra

# The robots that the routes hold without a jam; fitted to the runs in docs/how_to/throughput.md.
_DRIVING_MIN, _DRIVING_PER_NODE = 4, 0.2
_STOP_S = 4.0     # to brake, turn and accelerate at a place
_STARTS_MAX = 16  # routes are searched from so many places, evenly spread
_TIE_SHARE = 1e-6  # by which a lane into a place is longer


class FleetSize(NamedTuple):
    """
    The largest fleet that is hardly slower than any smaller one, and how many of it can work.

    resting: the parking places and chargers off the routes. traffic: for each node, how often an
    order passes it on average. lanes_hold: the most robots, however many such places there are.
    """

    robots: int
    working: int
    resting: Tuple[int, ...]
    traffic: Array
    lanes_hold: Optional[int]


def estimate_fleet_size(site: Site, timing: Timing = Timing()) -> Optional[FleetSize]:
    """Return the estimate for the standard orders of a site; None if it has none."""
    demands = demands_of(site)
    if not demands:
        return None
    times_s = lane_times_s(site, timing)
    orders_s, passes = zip(*(_mean_order(site, times_s, one, timing) for one in demands))
    traffic = np.mean(passes, axis=0)
    resting = {node for node in site.nodes_of((*site.parking, *site.chargers))
               if not traffic[node]}
    capacity = Capacity(site, demands, timing, resting.intersection(site.stubs))
    per_hour = capacity.bound({index: one.singly_s for index, one in enumerate(capacity.resources)
                               if one.singly_s is not None}).per_hour
    busy = max(1, int(per_hour / 3600.0 * float(np.mean(orders_s))))
    nodes = int(np.count_nonzero(traffic))
    driving = max(1, min(nodes // 2 + 1, _DRIVING_MIN + int(_DRIVING_PER_NODE * nodes)))
    lanes_hold = None if busy < driving and _waits_for_dead_ends(site, demands) else driving
    robots = busy + len(resting) if lanes_hold is None else min(busy + len(resting), lanes_hold)
    while robots > 1 and is_crowded(site, robots):  # orders would run one at a time
        robots -= 1
    return FleetSize(robots, min(busy, robots), tuple(sorted(resting)), traffic, lanes_hold)


def _waits_for_dead_ends(site: Site, demands: Sequence[TypeDemand]) -> bool:
    """Return whether each order has a place in a dead end."""
    dead_ends = set(SingleLanes(site).dead_ends)
    return all(dead_ends.issuperset(site.nodes_of(one.picks))
               or dead_ends.issuperset(site.nodes_of(one.drops)) for one in demands)


def lane_times_s(site: Site, timing: Timing = Timing()) -> Any:
    """Return the driving time of each lane and lift ride, as a sparse matrix."""
    arcs = [(a, b) for a in site.points for b in site.successors[a]]
    times_s = [site.rides.get((a, b)) or site.edge_length_m(a, b) / min(
        timing.robot.speed_mps, site.speed_mps(a, b)) for a, b in arcs]
    return sparse.csr_matrix((times_s, np.transpose(arcs)), (site.node_count,) * 2)


def _mean_order(site: Site, times_s: Any, demand: TypeDemand,
                timing: Timing) -> Tuple[float, Array]:
    """Return how long an order takes a robot alone [s], and how often it passes each node."""
    picks, drops = site.nodes_of(demand.picks), site.nodes_of(demand.drops)
    usable = np.ones(site.node_count)
    usable[list(site.barred_to(demand.robots[0]))] = 0.0
    # Of equally short routes, robots take one that passes no place.
    entering = usable * (1.0 + _TIE_SHARE * (site.pass_cost_s > 0.0))
    graph = sparse.diags(usable) @ times_s @ sparse.diags(entering)
    trips = [_mean_trip(graph.T, drops, picks)]
    if demand.picks != demand.drops:  # or else the next order begins where this one ends
        trips.append(_mean_trip(graph, drops, picks))
    return (timing.pick_s + timing.drop_s + sum(trip_s + _STOP_S for trip_s, _ in trips),
            np.sum([passes for _, passes in trips], axis=0))


def _mean_trip(graph: Any, starts: Sequence[int], goals: Sequence[int]) -> Tuple[float, Array]:
    """Return the mean time of the shortest routes, and the share of them that passes each node."""
    starts = starts[::ceil(len(starts) / _STARTS_MAX)]
    total_s, trips, passes = 0.0, 0, np.zeros(graph.shape[0])
    for start, costs_s, before in zip(
            starts, *dijkstra(graph, indices=starts, return_predecessors=True)):
        nodes = np.array([goal for goal in goals if goal != start], dtype=int)
        total_s, trips = total_s + costs_s[nodes].sum(), trips + len(nodes)
        while len(nodes := nodes[nodes >= 0]):
            np.add.at(passes, nodes, 1.0)
            nodes = before[nodes]
    return total_s / max(1, trips), passes / max(1, trips)
