# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Searches for routes where the candidates have none: lane by lane, in any direction.

These routes may branch off anywhere on a lane. At a cost, they also use the least distances that
a site allows: nodes closer than a gap, and as a last resort a lane that locks a node beside it.
"""

from typing import Iterator, List, NamedTuple, Optional

import numpy as np
from robot_swarm_orch.maps.roadmap.candidates import narrow_costs
from robot_swarm_orch.maps.roadmap.network import are_crossing, Network
from robot_swarm_orch.maps.roadmap.space import EPSILON_M, lengths
from robot_swarm_orch.site.lock_sets import point_segment_m
from scipy.spatial import cKDTree

_LANE_GAPS = np.array([1.0, 1.12, 1.25, 1.4, 1.6, 1.85, 2.15, 2.5, 3.0])
_JOINING_GAPS, _JOININGS_MAX = 3.5, 4000
_JUNCTION_STEP_M = 0.1
_CELL_GAPS = 0.12  # of routes that end in the same cell, only the best goes on
_ROUTES_MAX, _RAYS, _RAYS_MIN = 300, 12_000, 40
_RETURNS_MAX = 2  # a route with more lanes must end in a cell that no shorter one has
_TO_GO = 6.0  # estimated cost per meter
_CLOSE_M, _LOCK_M, _IN_DOORWAY_M, _AT_PLACE_M = 6.0, 150.0, 12.0, 25.0  # costs


class Routes(NamedTuple):
    """Routes with the same number of corners: (N, corners, 2), and their costs (N,)."""

    corners: np.ndarray
    costs: np.ndarray

    def take(self, which: np.ndarray) -> 'Routes':
        """Return some of the routes."""
        return Routes(self.corners[which], self.costs[which])


class RaySearch:
    """Searches among the nodes and lanes that a network has now."""

    def __init__(self, network: Network, may_lock: bool = False):
        """Prepare. may_lock: whether lanes may pass so close to a node that they lock it."""
        self._network, self._space = network, network.space
        self._gap_m = self._space.tight_gap_m
        self._beside_m = self._space.beside_m if may_lock else self._gap_m
        self._nodes = network.points[network.is_node]
        self._pairs = np.array(list(network.lanes), dtype=int).reshape(-1, 2)
        self._lanes = network.points[self._pairs]
        self._may_split = np.array([lane.may_split for lane in network.lanes.values()], bool)

    def junctions(self, among: np.ndarray, near: Optional[np.ndarray] = None,
                  within_m: float = np.inf) -> Routes:
        """Return where routes may start or end: the nodes of a mask, and points on their lanes."""
        network = self._network
        nodes = np.flatnonzero(among & network.is_node & ~network.is_siding())
        near = np.zeros(2) if near is None else near
        is_usable = (among[self._pairs].all(axis=1) & self._may_split
                     & (point_segment_m(near, self._lanes[:, 0], self._lanes[:, 1]) <= within_m))
        on_lanes = [np.linspace(a, b, int(lengths(b - a) / _JUNCTION_STEP_M) + 2)
                    for a, b in self._lanes[is_usable]]
        points = np.vstack([network.points[nodes], *on_lanes])
        costs = np.concatenate([_AT_PLACE_M * network.is_place[nodes],
                                *map(self._node_costs, on_lanes)])
        return Routes(points[:, None], costs).take(
            np.isfinite(costs) & (lengths(points - near) <= within_m))

    def route(self, starts: Routes, goals: Routes, lanes_max: int) -> Optional[np.ndarray]:
        """Return the corners of a cheap route from one of some junctions to one of others."""
        if not len(goals.costs):
            return None
        near_goals = cKDTree(goals.corners[:, 0])
        best: Optional[Routes] = None
        for routes in self.spread(starts, lanes_max - 1, near_goals):
            had_one = best is not None
            joined = self._joined(routes, goals, near_goals)
            if len(joined.costs) and (best is None or joined.costs.min() < best.costs[0]):
                best = joined.take(np.array([joined.costs.argmin()]))
            if had_one and best is not None and best.costs[0] < routes.costs.min() + _LOCK_M:
                break
        return None if best is None else best.corners[0]

    def spread(self, routes: Routes, lanes_max: int,
               towards: Optional[cKDTree] = None) -> Iterator[Routes]:
        """Yield routes, and then ever longer ones. Of too many, those near some points go on."""
        seen: np.ndarray = np.zeros(0, np.int64)
        for count in range(lanes_max + 1):
            cells = self._cells(routes.corners[:, -1])
            if count > _RETURNS_MAX:
                routes = routes.take(~np.isin(cells, seen))
            seen = np.union1d(seen, cells)
            if not len(routes.costs):
                return
            yield routes
            if count < lanes_max:
                to_go_m = 0.0 if towards is None else towards.query(routes.corners[:, -1])[0]
                best = np.argsort(routes.costs + _TO_GO * to_go_m, kind='stable')
                routes = self._extended(routes.take(_thinned(best)))

    def _extended(self, routes: Routes) -> Routes:
        """Return routes with one more lane, at most one to each cell."""
        space, count = self._space, len(routes.costs)
        rays = int(np.clip(_RAYS // count, _RAYS_MIN, 360))
        parents = np.arange(count).repeat(rays)
        # Each route gets other directions, so that together they find the few that fit.
        angles = 2.0 * np.pi / rays * (np.tile(np.arange(rays), count) + parents * 0.618 % 1.0)
        along, starts = np.column_stack([np.cos(angles), np.sin(angles)]), routes.corners[:, -1]
        lengths_m = _LANE_GAPS * (self._gap_m + EPSILON_M)
        reach_m = space.reach_m(starts[parents], along, np.full(len(along), lengths_m[-1]),
                                space.side_m)
        ray, step = np.nonzero(reach_m[:, None] > lengths_m)
        parents, ends = parents[ray], starts[parents[ray]] + lengths_m[step, None] * along[ray]
        estimates = routes.costs[parents] + _TO_GO * lengths_m[step]
        some = self._best_of_cells(ends, estimates, 6)
        parents, ends = parents[some], ends[some]
        longer = self._with_lanes(routes.take(parents), ends, self._node_costs(ends))
        return longer.take(self._best_of_cells(longer.corners[:, -1], longer.costs, 1))

    def _cells(self, points: np.ndarray) -> np.ndarray:
        return (points // (_CELL_GAPS * self._gap_m)).astype(np.int64) @ (1, 1 << 32)

    def _best_of_cells(self, points: np.ndarray, costs: np.ndarray, count: int) -> np.ndarray:
        cells = self._cells(points)
        order = np.lexsort((costs, cells))
        rank = np.arange(len(order)) - np.searchsorted(cells[order], cells[order])
        return order[rank < count]

    def _joined(self, routes: Routes, goals: Routes, near_goals: cKDTree) -> Routes:
        """Return the routes that one more lane brings to a goal, with that lane."""
        near = cKDTree(routes.corners[:, -1]).sparse_distance_matrix(
            near_goals, _JOINING_GAPS * self._gap_m, output_type='ndarray')
        near = near[near['v'] >= self._gap_m]
        starts, ends = routes.corners[near['i'], -1], goals.corners[near['j'], 0]
        for part in (0.5, 0.25, 0.75):  # most lead through a wall
            room_m = self._space.at(self._space.grid, starts + part * (ends - starts))
            is_free = room_m > self._space.side_m - self._space.step_m
            near, starts, ends = near[is_free], starts[is_free], ends[is_free]
        estimates = routes.costs[near['i']] + goals.costs[near['j']] + _TO_GO * near['v']
        some = _thinned(np.argsort(estimates, kind='stable'), _JOININGS_MAX)
        return self._with_lanes(routes.take(near['i'][some]), ends[some],
                                goals.costs[near['j'][some]])

    def _with_lanes(self, routes: Routes, ends: np.ndarray, end_costs: np.ndarray) -> Routes:
        """Return the routes that fit with a lane to their one of these ends, with that lane."""
        fits = np.isfinite(end_costs)
        fits[fits] = self._space.are_drivable(routes.corners[fits, -1], ends[fits])
        corners, ends = routes.corners[fits], ends[fits, None]
        starts, before = corners[:, -1:], corners[:, :-1]
        nodes, lanes = self._around(corners[:, -1], _JOINING_GAPS + 1.2)
        away_m = point_segment_m(nodes, starts, ends)
        is_own = np.minimum(lengths(nodes - starts), lengths(nodes - ends)) < EPSILON_M
        own_m = np.hstack([point_segment_m(before, starts, ends),
                           point_segment_m(ends, before, corners[:, 1:])])
        costs = (routes.costs[fits] + end_costs[fits]
                 + narrow_costs(self._space, starts[:, 0], ends[:, 0])
                 + self._crowding(np.hstack([np.where(is_own, np.inf, away_m), own_m]),
                                  self._beside_m)
                 + self._crowding(lengths(corners - ends), self._gap_m))
        crosses = (are_crossing(starts, ends, lanes[:, 0], lanes[:, 1]).any(axis=1)
                   | are_crossing(starts, ends, before[:, :-1], before[:, 1:]).any(axis=1))
        longer = Routes(np.hstack([corners, ends]), costs)
        return longer.take(np.isfinite(costs) & ~crosses)

    def _node_costs(self, points: np.ndarray) -> np.ndarray:
        """Return the costs of new nodes; inf where none may be."""
        nodes, lanes = self._around(points, 1.2)
        away_m = point_segment_m(points[:, None], lanes[:, 0], lanes[:, 1])
        return (self._crowding(lengths(points[:, None] - nodes), self._gap_m)
                + self._crowding(np.where(away_m < EPSILON_M, np.inf, away_m), self._beside_m)
                + _IN_DOORWAY_M * self._network.candidates.doorways.blocking(points))

    def _crowding(self, distances_m: np.ndarray, least_m: float) -> np.ndarray:
        """Return a cost for each row of distances to other nodes and lanes."""
        nearest_m = distances_m.min(axis=1, initial=np.inf)
        return np.where(nearest_m < least_m, np.inf, (
            _CLOSE_M * (nearest_m < self._space.gap_m)
            + _LOCK_M * (distances_m < self._gap_m).sum(axis=1)))

    def _around(self, points: np.ndarray, gaps: float) -> List[np.ndarray]:
        """Return the nodes and lanes in a box around points."""
        reach_m = gaps * self._space.gap_m
        low = points.min(axis=0, initial=np.inf) - reach_m
        high = points.max(axis=0, initial=-np.inf) + reach_m
        nodes, lanes = self._nodes, self._lanes
        return [nodes[((nodes > low) & (nodes < high)).all(axis=1)],
                lanes[((lanes.max(axis=1) > low) & (lanes.min(axis=1) < high)).all(axis=1)]]


def _thinned(ranked: np.ndarray, count: int = _ROUTES_MAX) -> np.ndarray:
    """Return at most about `count` of a ranking: the first ones, and ever fewer of the others."""
    if len(ranked) <= count:
        return ranked
    steps = np.linspace(0.0, 1.0, count)
    return ranked[np.arange(count) + (steps ** 3 * (len(ranked) - count)).astype(int)]
