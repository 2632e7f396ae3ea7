# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses a site file's `docking`, and reserves each docking space together with its place's node.

Every lane that comes too near a docking space locks that node until the robot on it is clear of
the space. So a robot that holds the node has the space to itself, and the reservation protocol and
deadlock resolution need to know nothing of docking.
"""

from dataclasses import replace
from math import atan2, cos, degrees, pi, radians, sin
from typing import Dict, List, Mapping, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_keys, number_in, some
from robot_swarm_orch.site.lock_sets import point_segment_m, ROUNDING_M, segment_segment_m
from robot_swarm_orch.site.model import Site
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


def _check_room(dock: Dock, others: List[Dock], site: Site) -> None:
    """Raise SiteError if a docking robot could touch one that stands, docks or is in a zone."""
    start, end, room_m = _space(dock, site)
    node, points = site.places[dock.place].node, list(site.points)
    gaps_m = point_segment_m(site.xy[points], start, end).tolist()
    near = [f'node {site.node_names[point]}' for point, gap_m in zip(points, gaps_m)
            if point != node and gap_m < room_m + site.room_m(point)]
    for other in others:
        one, two, other_m = _space(other, site)
        if segment_segment_m(start, end, one, two)[0] < room_m + other_m:
            near.append(f'the docking space of {other.place}')
    for zone in site.free_zones:
        corners = np.asarray(zone.polygon, dtype=float)
        if segment_segment_m(corners, np.roll(corners, -1, axis=0), start,
                             end).min() < room_m + site.room_m():
            near.append(f'the free zone {zone.name}')
    if near:
        raise SiteError(f'a robot that docks at {dock.place} could touch one at {some(near)}: '
                        'reduce distance_m or margin_m, correct direction_deg, or move them apart',
                        {site.node_names[node]})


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
        for index in np.flatnonzero(
                segment_segment_m(starts, ends, start, end) < rooms_m + room_m).tolist():
            lane = lanes[index]
            if lane[1] != node:
                clear_m = _clear_from_m(starts[index], ends[index], (start, end),
                                        float(rooms_m[index]) + room_m)
                locks[lane] = tuple(sorted({*locks[lane], node}))
                releases[lane] = {**releases[lane],
                                  node: max(clear_m, releases[lane].get(node, 0.0))}
    return replace(site, _locks=locks, _releases=releases)


def _clear_from_m(start: np.ndarray, end: np.ndarray, path: Tuple[np.ndarray, np.ndarray],
                  gap_m: float) -> float:
    """Return from where on a lane keeps a gap to a docking path, rounded up [m]."""
    length_m = float(np.hypot(*(end - start)))
    along_m = np.arange(0.0, length_m + _SAMPLE_M, _SAMPLE_M)
    points = start + along_m[:, None] * (end - start) / length_m
    near = point_segment_m(points, *path) < gap_m + _SAMPLE_M
    return min(length_m, float(along_m[near].max(initial=0.0)) + _SAMPLE_M)
