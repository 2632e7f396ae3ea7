# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Plans the corridor for a vehicle that finds its own path around an obstacle.

Nothing but the vehicle sees the obstacle, so the corridor is as wide as the site and the standing
neighbors allow. It is one straight leg, which may span several lanes.
"""

from itertools import takewhile
from math import ceil, copysign, inf
from typing import AbstractSet, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.control.self_guided import CorridorLeg
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.reservation.reserved_nodes import PassingRequest
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.types import Nodes, Pose

_LENGTH_M = 6.0
_ROOMS_MIN, _ROOMS = 3.0, 6.0  # the least and the wanted length, in radii of the vehicle
_STRAIGHT_M = 0.005            # nodes this near to a line are on it
_WIDTH_MIN_M = 0.2
_SAMPLE_M = 0.1
_SPARE_M = (0.4, 0.2, 0.05)


class CorridorPlan(NamedTuple):
    """A leg along some lanes, and all nodes that a vehicle anywhere in its corridor needs."""

    lane: WideLane
    leg: CorridorLeg
    nodes: Nodes

    @property
    def request(self) -> PassingRequest:
        """Return what to reserve."""
        return PassingRequest(self.nodes, self.lane.nodes)

    def leg_from(self, pose: Pose, is_returning: bool) -> CorridorLeg:
        """Return the part of the leg from the point next to a pose, to its end or its start."""
        leg, start, end = self.leg, complex(*self.leg.start), complex(*self.leg.end)
        share = ((complex(pose.x_m, pose.y_m) - start) / (end - start)).real
        spare = _SAMPLE_M / abs(end - start)  # an edge needs a length to have a left and a right
        foot = _xy(start + min(max(share, spare * is_returning), 1.0 - spare) * (end - start))
        if is_returning:
            return leg._replace(start=foot, end=leg.start, left_m=leg.right_m, right_m=leg.left_m)
        return leg._replace(start=foot)


class CorridorPass:
    """The passing state of such a vehicle. At `due_s` a request begins or times out."""

    def __init__(self) -> None:
        """Start without a corridor."""
        self.phase, self.due_s = Passing.NONE, -inf
        self.plan: Optional[CorridorPlan] = None
        self.sent_for = Passing.NONE  # the phase of the vehicle's order
        self.unhindered_s = -inf  # when no obstacle stopped the vehicle last

    @property
    def is_active(self) -> bool:
        """Return whether the vehicle may be beside its lane."""
        return self.phase in (Passing.DRIVING, Passing.RETURNING)

    def end(self, next_try_s: float = -inf) -> None:
        """Give the corridor up."""
        self.phase, self.plan, self.due_s = Passing.NONE, None, next_try_s


def plan_corridor(track: Track, robot: str, pose: Pose,
                  taken: AbstractSet[int]) -> Optional[CorridorPlan]:
    """Return the widest corridor ahead that needs none of the nodes `taken`, if there is one."""
    site, config = track.roadmap.site, track.config
    room_m = config.footprint_radius_m + config.position_error_m
    from_m = max(0.0, track.offset_m(pose.x_m, pose.y_m))
    to_m = from_m + max(_LENGTH_M, _ROOMS * room_m)
    nodes = _straight_ahead(track, to_m, taken)
    if len(nodes) < 2:
        return None
    lane = WideLane(track.roadmap, robot, nodes, room_m)
    to_m, usable = min(to_m, lane.length_m), lane.reservable() - taken
    if to_m - from_m < _ROOMS_MIN * room_m:
        return None
    speed_mps = min(site.passing.speed_mps, config.speed_mps,
                    *(one.speed_mps for one in lane.edges))
    # A vehicle that has to return needs some distance from the obstacle to regain its lane.
    return (_widest(lane, max(0.0, from_m - room_m), to_m, usable, speed_mps)
            or _widest(lane, from_m, to_m, usable, speed_mps))


def resumed_corridor(lane: WideLane, pose: Pose, held: Nodes, speed_mps: float) -> CorridorPlan:
    """
    Return a corridor for a vehicle that has stopped beside some lanes, inside the nodes `held`.

    Its own corridor was lost in a restart. The new one is as long as those nodes allow at the
    vehicle's distance from the lane, and keeps all of them.
    """
    here, usable = complex(pose.x_m, pose.y_m), frozenset(held)
    lane = _straight_through(lane, here, usable)
    here_m, reach_m = lane.station_of(here), max(_LENGTH_M, _ROOMS * lane.room_m)
    edge = lane.edges[0]
    left_m = edge.left_m(pose.x_m, pose.y_m)

    def free_until(limit_m: float, width_m: float) -> float:
        across = np.linspace(0.0, copysign(width_m, left_m), 12) * 1j * complex(edge.ux, edge.uy)
        stations_m, points = lane.center_line(here_m, min(max(limit_m, 0.0), lane.length_m))
        free = takewhile(lambda row: _is_free(lane, row[1] + across, usable),
                         zip(stations_m.tolist(), points))
        return [here_m, *(station_m for station_m, _ in free)][-1]

    # Room beside the vehicle is worth a little length.
    longest_m = free_until(here_m + reach_m, abs(left_m))
    width_m = next((abs(left_m) + spare_m for spare_m in _SPARE_M
                    if free_until(longest_m, abs(left_m) + spare_m) - here_m
                    > 0.8 * (longest_m - here_m)), abs(left_m))
    from_m = free_until(here_m - reach_m, width_m)
    to_m = max(free_until(longest_m, width_m), from_m + _SAMPLE_M)
    plan = _widest(lane, from_m, to_m, usable, speed_mps)
    leg = plan.leg if plan else CorridorLeg(
        _xy(lane.point_at(from_m)), _xy(lane.point_at(to_m)), 0.0, 0.0, speed_mps)
    if left_m > 0.0:
        leg = leg._replace(left_m=max(leg.left_m, width_m))
    else:
        leg = leg._replace(right_m=max(leg.right_m, width_m))
    return CorridorPlan(lane.part(from_m, to_m), leg, held)


def _straight_through(lane: WideLane, here: complex, held: AbstractSet[int]) -> WideLane:
    """Return the lane beside a point, with the held lanes that continue it in a straight line."""
    roadmap, site = lane.roadmap, lane.roadmap.site
    edge = lane.edges[lane.index_at(lane.station_of(here))]

    def continues(node: int, end: int, sign: float) -> bool:
        point = roadmap.points[node]
        return (node in held and node not in site.guards and site.is_street(node, end)
                and abs(edge.left_m(*point)) <= _STRAIGHT_M
                and sign * (edge.along_m(*point) - edge.along_m(*roadmap.points[end])) > 0.0)

    nodes = [edge.a, edge.b]
    while ahead := [one for one in site.successors[nodes[-1]] if continues(one, nodes[-1], 1.0)]:
        nodes.append(ahead[0])
    while behind := [one for one in roadmap.into(nodes[0]) if continues(one, nodes[0], -1.0)]:
        nodes.insert(0, behind[0])
    return WideLane(roadmap, lane.robot, tuple(nodes), lane.room_m)


def _widest(lane: WideLane, from_m: float, to_m: float, usable: AbstractSet[int],
            speed_mps: float) -> Optional[CorridorPlan]:
    line, edge = lane.center_line(from_m, to_m)[1], lane.edges[0]
    left = 1j * complex(edge.ux, edge.uy)
    left_m, right_m = (
        next((float(width_m) for width_m in np.arange(most_m, _WIDTH_MIN_M, -_SAMPLE_M)
              if _is_free(lane, line + width_m * side, usable)), 0.0)
        for most_m, side in zip(lane.sides_m.min(axis=0), (left, -left)))
    across_m = np.linspace(-right_m, left_m, ceil((left_m + right_m) / _SAMPLE_M) + 1)
    points = np.ravel(line[:, None] + left * across_m)
    locks = lane.locks(points, usable)
    if not ((left_m or right_m) and _is_free(lane, points, frozenset(locks))):
        return None
    yaw_rad = edge.yaw_rad if lane.roadmap.site.polygon_of(lane.robot) else None
    return CorridorPlan(
        lane, CorridorLeg(_xy(line[0]), _xy(line[-1]), left_m, right_m, speed_mps, yaw_rad), locks)


def _is_free(lane: WideLane, points: np.ndarray, held: AbstractSet[int]) -> bool:
    return bool(lane.fits(points).all() and lane.is_clear(points, held).all())


def _straight_ahead(track: Track, length_m: float, taken: AbstractSet[int]) -> Nodes:
    """Return the route for at least a length, but only up to a bend, a door or a taken node."""
    edge, site, nodes, reached_m = track.first, track.roadmap.site, track.nodes[:1], 0.0
    for node in track.nodes[1:]:
        point = track.roadmap.points[node]
        if (edge is None or reached_m >= length_m or node in taken or node in site.guards
                or not site.is_street(nodes[-1], node) or abs(edge.left_m(*point)) > _STRAIGHT_M
                or edge.along_m(*point) <= reached_m):
            break
        nodes, reached_m = (*nodes, node), edge.along_m(*point)
    return nodes


def _xy(point: complex) -> Tuple[float, float]:
    return float(point.real), float(point.imag)
