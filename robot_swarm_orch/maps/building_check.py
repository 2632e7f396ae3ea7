# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the lanes and nodes of a site against the walls and masks of its building."""

from functools import cached_property
from math import ceil, degrees, inf
from typing import Dict, Iterator, List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.safety import wall_clearance_m
from robot_swarm_orch.maps.building import Building, lane_speed_mps
from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.sensed_walls import (
    corners_near, GAP_TOLERANCE_M, gap_toward_m, lane_width_m, open_edges)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.site.narrow import NARROW_GAP_M
from robot_swarm_orch.site.streets import segments_of
from robot_swarm_orch.site.vehicles.outlines import gaps_to

Spot = Tuple[int, ...]
"""A node, or the two ends of a lane in ascending order."""

_ROUNDING_M = 0.005


class _Gap(NamedTuple):
    """The distance between a robot's body and the nearest pixel, and where that pixel is."""

    size_m: float
    at: Point


def check_building(site: Site, floors: Building) -> List[Finding]:
    """Return where robots would be stopped by a wall, or break a rule of the masks."""
    lanes = segments_of((a, b) for a in site.points for b in site.successors[a]
                        if site.is_street(a, b))
    found: Dict[Optional[Point], Finding] = {}  # a node and its lanes often meet the same pixel
    for level, floor in floors.items():
        check = _FloorCheck(site, floor)
        for spot in (*((node,) for node in site.points), *lanes):
            # All levels lie in one plane in simulation, so the walls of each count everywhere.
            is_own = level is None or site.levels.get(spot[0]) == level
            for finding in (*check.walls(spot, is_own), *(check.masks(spot) if is_own else ())):
                found.setdefault(finding.at, finding)
        found.update((finding.at, finding) for finding in check.free_zones())
    return list(found.values())


def check_spots(site: Site, floor: Floor, spots: List[Spot]) -> List[Finding]:
    """Return the findings at some nodes and lanes of one floor."""
    check = _FloorCheck(site, floor)
    return [finding for spot in spots for finding in (*check.walls(spot), *check.masks(spot))]


class _FloorCheck:
    """The checks on one floor."""

    def __init__(self, site: Site, floor: Floor):
        assert floor.occupied is not None
        self._site, self._floor, self._occupied = site, floor, floor.occupied
        self._known = floor.free | floor.occupied
        robot = RobotConfig()
        self._narrow = {*site.narrow, *((a,) for a, _ in site.narrow)}
        room_m = robot.footprint_radius_m + robot.position_error_m
        self._beside_m = wall_clearance_m(robot) - room_m + site.pose_error_m
        self._ahead_m = wall_clearance_m(robot, is_ahead=True) - wall_clearance_m(robot)

    def walls(self, spot: Spot, is_own: bool = True) -> Iterator[Finding]:
        """Check the limiter's clearance, which is larger where a robot drives towards a wall."""
        if spot in self._narrow:
            yield from self._narrow_walls(spot)
            if is_own:
                yield from self._unseen(spot)
                yield from self._wall_gap(spot)
            return
        a, b = spot[0], spot[-1]
        ends = self._site.xy[[a, b]]
        if a != b:
            ahead = (ends[1] - ends[0]) * self._ahead_m / self._site.edge_length_m(a, b)
            ends += [-ahead * self._site.is_edge(b, a), ahead * self._site.is_edge(a, b)]
        gap = self._gap(self._occupied, spot, ends)
        if gap.size_m < self._beside_m - _ROUNDING_M:
            yield self._too_close(spot, gap, self._beside_m, self._as_narrow(spot))

    def _too_close(self, spot: Spot, gap: _Gap, needed_m: float, more: str = '') -> Finding:
        return Finding('lane', gap.at, f'{self._name(spot)} is {needed_m - gap.size_m:.2f} m too '
                       f'close to the wall at {coordinates(gap.at)}',
                       f'move it, or erase from the map what is no longer there{more}')

    def _as_narrow(self, spot: Spot) -> str:
        """Return the advice to declare a lane narrow, if it has the room for that."""
        site, ends = self._site, self._site.xy[[spot[0], spot[-1]]]
        if self._gap(self._occupied, spot, ends).size_m < NARROW_GAP_M - _ROUNDING_M:
            return ''
        if len(spot) == 1:
            return ', or list its lanes in `narrow`'
        width_m = lane_width_m(self._floor, ends[0], ends[1],
                               2.0 * (site.footprint_radius_m + self._beside_m + self._ahead_m))
        a, b = (site.node_names[node] for node in spot)
        return f', or add [{a}, {b}, {width_m:.2f}] to the lanes of `narrow`'

    def _narrow_walls(self, spot: Spot) -> Iterator[Finding]:
        """Check the gap that robots need to steer by their lidar, and the stated width."""
        site, ends = self._site, self._site.xy[[spot[0], spot[-1]]]
        gap = self._gap(self._occupied, spot, ends)
        if gap.size_m < NARROW_GAP_M - _ROUNDING_M:
            yield self._too_close(spot, gap, NARROW_GAP_M)
        elif len(spot) == 2:
            stated_m = site.narrow[spot[0], spot[1]]
            width_m = lane_width_m(self._floor, ends[0], ends[1], stated_m)
            if width_m < stated_m - 2.0 * _ROUNDING_M:
                yield Finding(
                    'lane', tuple(ends.mean(axis=0).tolist()), f'{self._name(spot)} is '
                    f'{width_m:.2f} m wide on the map, but `narrow` states {stated_m:g} m',
                    'state twice the distance from its center line to the nearest wall')

    def _unseen(self, spot: Spot) -> Iterator[Finding]:
        """Check that a narrow lane keeps the ordinary distance from what no lidar sees."""
        ends = self._site.xy[[spot[0], spot[-1]]]
        for layer, what, remedy in (
                (self._floor.keep_out, 'keep-out area', 'make the area smaller'),
                (self._open_edges, 'unmapped floor', 'map that floor, or draw its wall')):
            gap = None if layer is None else self._gap(layer, spot, ends)
            if gap is not None and gap.size_m < self._beside_m - _ROUNDING_M:
                yield Finding(
                    'lane', gap.at, f'{self._name(spot)} is {self._beside_m - gap.size_m:.2f} m '
                    f'too close to the {what} at {coordinates(gap.at)}, which a lidar cannot '
                    'steer by', f'move it, or {remedy}')

    @cached_property
    def _open_edges(self) -> np.ndarray:
        return open_edges(self._floor, self._site.footprint_radius_m)

    def _wall_gap(self, spot: Spot) -> Iterator[Finding]:
        """Check that the wall of a narrow place is where the site says."""
        site = self._site
        if len(spot) > 1 or spot[0] not in site.wall_gaps:
            return
        stated_m, toward_rad = site.wall_gaps[spot[0]]
        at = tuple(site.xy[spot[0]].tolist())
        gap_m = gap_toward_m(self._floor, at, site.footprint_radius_m, toward_rad,
                             stated_m + GAP_TOLERANCE_M)
        # A body with corners, or a smaller one, is farther from the wall than that circle.
        is_round = not site.robot_kinds
        if gap_m == inf or is_round and gap_m < stated_m - GAP_TOLERANCE_M:
            yield Finding('place', at, f'the map shows no wall {stated_m:g} m from a robot at '
                          f'{self._name(spot)}, toward {degrees(toward_rad):.0f} degrees',
                          'correct its entry in `narrow`, or move it')

    def masks(self, spot: Spot) -> Iterator[Finding]:
        """Check keep-out areas, unknown floor and speed limits."""
        site, floor, name = self._site, self._floor, self._name(spot)
        a, b = spot[0], spot[-1]
        ends = site.xy[[a, b]]
        if floor.keep_out is not None:
            gap = self._gap(floor.keep_out, spot, ends)
            if gap.size_m < -_ROUNDING_M:
                yield Finding('lane', gap.at, f'a robot on {name} enters the keep-out area at '
                              f'{coordinates(gap.at)}', 'move it, or make the area smaller')
        if a == b:
            return
        line = np.linspace(ends[0], ends[1],
                           2 + ceil(site.edge_length_m(a, b) / floor.resolution_m))
        unknown = line[~floor.at(self._known, *floor.from_map(line[:, 0], line[:, 1]))]
        if len(unknown) * floor.resolution_m > site.room_m(a, b):  # more than specks
            at = tuple(unknown[len(unknown) // 2].tolist())
            yield Finding('lane', at, f'{name} leaves the mapped floor at {coordinates(at)}',
                          'map that part, or check that site and map have the same origin')
        limit_mps = lane_speed_mps(floor, ends[0], ends[1])
        if any(site.is_edge(*way) and site.speed_mps(*way) > limit_mps + 0.005
               for way in ((a, b), (b, a))):
            yield Finding('lane', tuple(ends.mean(axis=0).tolist()),
                          f'{name} is faster than the speed mask allows',
                          f'give it a speed limit of {limit_mps:g} m/s')

    def free_zones(self) -> Iterator[Finding]:
        """Check that free zones, in which robots may drive anywhere, are empty."""
        floor = self._floor
        blocked = self._occupied if floor.keep_out is None else self._occupied | floor.keep_out
        for zone in self._site.free_zones:
            x, y = np.array(zone.polygon).T
            x, y = floor.to_map(*floor.near(blocked, *floor.from_map(x, y), 0.0))
            for one in np.flatnonzero(gaps_to(zone.polygon, x + 1j * y)[0] < 0.0)[:1]:
                at = x.item(one), y.item(one)
                yield Finding('room', at, f'the free zone {zone.name} contains a wall or keep-out '
                              f'area at {coordinates(at)}', 'make the zone smaller')

    def _name(self, spot: Spot) -> str:
        names = ' - '.join(self._site.node_names[node] for node in spot)
        return f'the {"node" if len(spot) == 1 else "lane"} {names}'

    def _gap(self, layer: np.ndarray, spot: Spot, ends: np.ndarray) -> _Gap:
        points = corners_near(self._floor, layer, ends,
                              self._site.footprint_radius_m + max(self._beside_m, NARROW_GAP_M))
        if not len(points):
            return _Gap(inf, (0.0, 0.0))
        gaps_m = np.full(len(points), inf)
        for one in _body_gaps_m(self._site, spot, ends, points):
            np.minimum(gaps_m, one, out=gaps_m)
        return _Gap(float(gaps_m.min()), tuple(points[gaps_m.argmin()].tolist()))


def _body_gaps_m(site: Site, spot: Spot, ends: np.ndarray,
                 points: np.ndarray) -> Iterator[np.ndarray]:
    """Yield the distances of points from each body that robots sweep between two ends."""
    away_m = (np.linalg.norm(points - ends[0], axis=1) if len(spot) == 1
              else point_segment_m(points, ends[0], ends[1]))
    allowed = site.kinds_at(*spot)
    if allowed is None:
        yield away_m - (site.untyped_radius_m or site.footprint_radius_m)
    for kind in site.robot_kinds:
        if allowed is not None and kind.name not in allowed:
            continue
        if kind.footprint is None:
            yield away_m - kind.footprint_radius_m
            continue
        corners = np.array(kind.footprint.empty + (
            kind.footprint.loaded if _takes_loads(site, kind.name, spot) else ())) @ (1.0, 1j)
        yaws = site.body_yaws[kind.name].get(spot)
        if yaws is None:  # it may turn here
            yield away_m - np.abs(corners).max()
        for yaw in yaws or ():
            turns = np.exp(1j * (yaw + kind.footprint.yaw_error_rad * np.array([-1.0, 0.0, 1.0])))
            swept = np.add.outer(ends @ (1.0, 1j), np.outer(turns, corners)).ravel()
            yield gaps_to(tuple(zip(swept.real, swept.imag)), points @ (1.0, 1j))[0]


def _takes_loads(site: Site, kind: str, spot: Spot) -> bool:
    ways = [(a, b) for a in spot for b in site.successors[a] if len(spot) == 1 or b in spot]
    return not site.driving_of_kind(kind).empty_only.issuperset(ways)
