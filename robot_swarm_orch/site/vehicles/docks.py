# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses a site file's `docking`, and reserves each docking space together with its place's node.

Every lane that comes too near a docking space locks that node until the robot on it is clear of
the space. So a robot that holds the node has the space to itself, and the reservation protocol and
deadlock resolution need to know nothing of docking.

The space is what the largest robot's circle sweeps. Where that has no room, it is what the true
outlines sweep: at a no-turn node a polygon robot keeps its yaw while it docks (`docking_yaws`).
Circles come first because robots of earlier releases may turn at any dock that they accept, and
must derive the same lock sets from the same site.
"""

from dataclasses import replace
from math import atan2, ceil, cos, degrees, pi, radians, remainder, sin
from typing import Dict, List, Mapping, Optional, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_keys, number_in, some
from robot_swarm_orch.site.lock_sets import point_segment_m, ROUNDING_M, segment_segment_m
from robot_swarm_orch.site.model import RobotKind, Site
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.site.vehicles.driving_rules import angle_between, OFFSETS_RAD
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name, did_you_mean

# Key: (default, least, most).
_NUMBERS = {'distance_m': (0.0, -10.0, 10.0), 'direction_deg': (0.0, -360.0, 360.0),
            'margin_m': (0.0, 0.0, 2.0), 'speed_mps': (0.3, 0.02, 1.0),
            'attempts': (3.0, 1.0, 20.0), 'timeout_s': (60.0, 1.0, 3600.0)}
_KEYS = ('name', 'only', *_NUMBERS)
_SAMPLE_M = 0.05
_STEERED_RAD = radians(15.0)  # docking corrects this much by steering
_DIRECTIONS = np.exp(1j * np.radians(np.arange(360)))  # in which outlines are tested for a gap


def docks_of(drawn: Mapping[Json, Json], site: Site) -> Dict[str, Dock]:
    """Return the docks by place; SiteError for one that is malformed or has no room."""
    docks = [_dock(as_name(place), {} if entry is None else entry, site)
             for place, entry in drawn.items()]
    spacious = [dock for dock in docks if _needs_space(dock, site)]
    for number, dock in enumerate(spacious):
        _check_room(dock, spacious[:number], site)
    return {dock.place: dock for dock in docks}


def _dock(place: str, entry: Json, site: Site) -> Dock:
    if place not in site.places:
        raise SiteError(f'docking names the unknown place {place!r}'
                        + did_you_mean(place, site.places))
    if not isinstance(entry, Mapping):
        raise SiteError(f'docking at {place} is {entry!r}: it must be a mapping such as '
                        f'{{distance_m: 0.5}}; valid keys: {", ".join(_KEYS)}')
    check_keys(f'docking at {place}', entry, _KEYS)
    node = site.places[place].node
    if site.free_zone_at(node) is not None:
        raise SiteError(f'docking at {place}: robots cannot dock in a free zone; move the place '
                        'to a node')
    told = entry.get('only') or []
    only = tuple(map(as_name, told if isinstance(told, (list, tuple)) else [told]))
    unknown = set(only).difference(kind.name for kind in site.robot_kinds)
    if unknown:
        raise SiteError(f'docking at {place} is only for {some(sorted(unknown))}: define that '
                        'type under `robots`')
    value = {key: number_in(f'docking at {place}', entry, key, *_NUMBERS[key]) for key in _NUMBERS}
    distance_m, yaw_rad = value['distance_m'], radians(value['direction_deg'])
    if distance_m and 'direction_deg' not in entry:
        yaw_rad = _default_direction_rad(site, place, only)
    if distance_m:
        _check_direction(site, place, only, yaw_rad)
    return Dock(place, as_name(entry.get('name', place)),
                (float(site.xy[node][0]), float(site.xy[node][1])),
                (round(distance_m * cos(yaw_rad), 6), round(distance_m * sin(yaw_rad), 6)),
                value['margin_m'], value['speed_mps'], round(value['attempts']),
                value['timeout_s'], only)


def _check_direction(site: Site, place: str, only: Tuple[str, ...], way_rad: float) -> None:
    """Raise SiteError if a type that docks would have to turn at a no-turn node to do so."""
    node = site.places[place].node
    for kind, rules in site.driving.items():
        if rules.may_turn(node) or only and kind not in only:
            continue
        yaw_rad = rules.fixed_yaws[node]
        if all(angle_between(way_rad + offset, yaw_rad) > _STEERED_RAD
               for offset in OFFSETS_RAD.values() if offset in (0.0, pi) or rules.sideways_mps):
            who = f'robots of the type {kind}' if kind else 'robots'
            raise SiteError(
                f'docking at {place} goes in the direction {round(degrees(way_rad)) % 360} '
                f'degrees, but {who} face {round(degrees(yaw_rad)) % 360} degrees there and may '
                'not turn: correct direction_deg, allow turning, or use `only`',
                {site.node_names[node]})


def _default_direction_rad(site: Site, place: str, only: Tuple[str, ...]) -> float:
    """Return the place's heading for the robot types that dock, else that of its only lane."""
    node = site.places[place].node
    headings = [site.driving_of_kind(kind).heading_at(node)
                for kind in only or ('', *(kind.name for kind in site.robot_kinds))]
    yaws = [heading.yaw_rad for heading in headings if heading is not None]
    if any(angle_between(yaw_rad, yaws[0]) > 1e-6 for yaw_rad in yaws):
        raise SiteError(f'docking at {place} needs direction_deg, because robot types have '
                        'different headings there', {site.node_names[node]})
    return yaws[0] if yaws else _onward_rad(site, place)


def _onward_rad(site: Site, place: str) -> float:
    """Return the direction of the only lane that leads to a place."""
    node = site.places[place].node
    before = [other for other in site.points if node in site.successors[other]]
    if len(before) != 1:
        raise SiteError(f'docking at {place} needs direction_deg, because {len(before)} lanes '
                        'lead there', {site.node_names[node]})
    x_m, y_m = site.xy[node] - site.xy[before[0]]
    return atan2(y_m, x_m)


def _needs_space(dock: Dock, site: Site) -> bool:
    """Return whether docking may leave what the node covers; it may also turn a polygon."""
    return bool(dock.distance_m or dock.margin_m) or any(
        (site.places[dock.place].node,) in yaws for kind, yaws in site.body_yaws.items()
        if not dock.only or kind in dock.only)


def _space(dock: Dock, site: Site) -> Tuple[np.ndarray, np.ndarray, float]:
    """Return the ends of the docking path, each (1, 2), and the room needed around it [m]."""
    start = np.asarray([dock.start_m])
    # Never a single point: distances to a segment divide by its length.
    way = dock.way_m if dock.distance_m else (ROUNDING_M, 0.0)
    return (start, start + way,
            site.room_m(site.places[dock.place].node) + dock.margin_m - 2.0 * ROUNDING_M)


def docking_yaws(site: Site, dock: Dock, kind: RobotKind) -> Optional[Tuple[float, ...]]:
    """
    Return a type's body yaws at a dock, each within its yaw error; None if it may turn there.

    They lead from its yaws at the node to those in which it follows the docking path.
    """
    yaws = site.body_yaws.get(kind.name, {}).get((site.places[dock.place].node,))
    if not yaws or not dock.distance_m or kind.footprint is None:
        return yaws
    way_rad, step_rad = atan2(dock.way_m[1], dock.way_m[0]), 0.5 * kind.footprint.yaw_error_rad
    turns = [(yaw, remainder(way_rad - yaw, 0.5 * pi)) for yaw in yaws]
    return tuple(one for yaw, turn in turns
                 for one in np.linspace(yaw, yaw + turn, 1 + ceil(abs(turn) / step_rad)).tolist())


def _reach_m(site: Site, nodes: Tuple[int, ...], dock: Optional[Dock] = None) -> np.ndarray:
    """Return how far bodies at a node, on a lane or at a dock extend in `_DIRECTIONS`."""
    reach_m: np.ndarray = np.zeros(len(_DIRECTIONS))
    allowed = site.kinds_at(*nodes)
    for kind in (*site.robot_kinds, RobotKind('', (), site.untyped_radius_m)):
        if (allowed is not None and kind.name not in allowed
                or dock and dock.only and kind.name not in dock.only):
            continue
        yaws = (docking_yaws(site, dock, kind) if dock
                else site.body_yaws.get(kind.name, {}).get(tuple(sorted(nodes))))
        if yaws is None or kind.footprint is None:
            reach_m = np.maximum(reach_m, kind.footprint_radius_m)
            continue
        corners = np.asarray(kind.footprint.empty + kind.footprint.loaded) @ (1.0, 1j)
        for yaw in yaws:
            seen = np.outer(corners * np.exp(1j * yaw), _DIRECTIONS.conj())
            off_rad = np.maximum(np.abs(np.angle(seen)) - kind.footprint.yaw_error_rad, 0.0)
            reach_m = np.maximum(reach_m, (np.abs(seen) * np.cos(off_rad)).max(axis=0))
    return reach_m + site.pose_error_m


def _along_m(points: np.ndarray) -> np.ndarray:
    """Return the coordinates of points (n, 2) in each of `_DIRECTIONS`."""
    return np.outer(points @ (1.0, 1j), _DIRECTIONS.conj()).real


def _swept_m(dock: Dock, site: Site) -> np.ndarray:
    """Return the coordinates up to which the outlines of docking robots extend."""
    ends_m = _along_m(np.vstack(_space(dock, site)[:2])).max(axis=0)
    return ends_m + _reach_m(site, (site.places[dock.place].node,), dock) + dock.margin_m


def _meet(dock: Dock, site: Site, others_m: np.ndarray) -> np.ndarray:
    """Return whether no direction separates a dock's outlines from others of some extents."""
    opposite_m = np.roll(others_m, len(_DIRECTIONS) // 2, axis=-1)
    return np.asarray((_swept_m(dock, site) + opposite_m > 2.0 * ROUNDING_M).all(axis=-1))


def _too_near(dock: Dock, others: List[Dock], site: Site, by_circles: bool) -> List[str]:
    """Return where a docking robot could touch one that stands, docks or is in a zone."""
    start, end, room_m = _space(dock, site)
    node, points = site.places[dock.place].node, list(site.points)
    gaps_m = point_segment_m(site.xy[points], start, end).tolist()
    near = [f'node {site.node_names[point]}' for point, gap_m in zip(points, gaps_m)
            if point != node and gap_m < room_m + site.room_m(point) and (
                by_circles
                or _meet(dock, site, _along_m(site.xy[[point]])[0] + _reach_m(site, (point,))))]
    for other in others:
        if site.places[other.place].node == node:  # one robot at a time uses them
            continue
        one, two, other_m = _space(other, site)
        if segment_segment_m(start, end, one, two)[0] < room_m + other_m and (
                by_circles or _meet(dock, site, _swept_m(other, site))):
            near.append(f'the docking space of {other.place}')
    for zone in site.free_zones:
        corners = np.asarray(zone.polygon, dtype=float)
        if segment_segment_m(corners, np.roll(corners, -1, axis=0), start,
                             end).min() < room_m + site.room_m():
            near.append(f'the free zone {zone.name}')
    return near


def _check_room(dock: Dock, others: List[Dock], site: Site) -> None:
    """Raise SiteError unless a dock has room."""
    near = _too_near(dock, others, site, not site.has_polygons)
    if near:
        raise SiteError(f'a robot that docks at {dock.place} could touch one at {some(near)}: '
                        'reduce distance_m or margin_m, correct direction_deg, or move them apart',
                        {site.node_names[site.places[dock.place].node]})


def with_docking_space(site: Site) -> Site:
    """Return a site on which every lane near a docking space locks the node of its place."""
    docks = [dock for dock in site.docks.values()
             if dock.place in site.places and _needs_space(dock, site)]
    if not docks:
        return site
    locks, releases = dict(site._locks), dict(site._releases)
    lanes = [lane for lane in releases if site.is_street(*lane)]
    starts, ends = (site.xy[[lane[end] for lane in lanes]] for end in (0, 1))
    rooms_m = np.asarray([site.room_m(*lane) for lane in lanes])
    for dock in docks:
        node, (start, end, room_m) = site.places[dock.place].node, _space(dock, site)
        is_tight = site.has_polygons and _too_near(
            dock, [other for other in docks if other is not dock], site, True)
        for index in np.flatnonzero(
                segment_segment_m(starts, ends, start, end) < rooms_m + room_m).tolist():
            lane = lanes[index]
            length_m = float(np.hypot(*(ends[index] - starts[index])))
            along_m = np.arange(0.0, length_m + _SAMPLE_M, _SAMPLE_M)
            points = starts[index] + along_m[:, None] * (ends[index] - starts[index]) / length_m
            near = point_segment_m(points, start, end) < rooms_m[index] + room_m + _SAMPLE_M
            if is_tight:
                near &= _meet(dock, site,
                              _along_m(points) + _reach_m(site, lane) + 0.5 * _SAMPLE_M)
            if lane[1] != node and near.any():
                clear_m = min(length_m, float(along_m[near].max()) + _SAMPLE_M)
                locks[lane] = tuple(sorted({*locks[lane], node}))
                releases[lane] = {**releases[lane],
                                  node: max(clear_m, releases[lane].get(node, 0.0))}
    return replace(site, _locks=locks, _releases=releases)
