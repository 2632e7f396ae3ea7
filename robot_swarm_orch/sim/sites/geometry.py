# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives a layout coordinates, and writes it as the content of a site file."""

from itertools import accumulate
from math import dist
from random import Random
from typing import Dict, List, Sequence

from robot_swarm_orch.sim.sites.features import PARKING, STATION
from robot_swarm_orch.sim.sites.layout import Cell, Layout
from robot_swarm_orch.util.documents import Document

SPACING_MIN_M, SPACING_MAX_M = 1.5, 20.0
SMALL = 'small'
"""The type of small robots, and the beginning of their names."""

_POSE_ERROR_M = 0.1
_LEVEL_GAP_M = 10.0


def draw_spacing_m(rng: Random, speed_mps: float, robots: int) -> float:
    """Return the usual lane length: a second or two of driving, more for few fast robots."""
    if robots <= 3 and speed_mps >= 1.5 and rng.random() < 0.25:
        return rng.uniform(5.0, SPACING_MAX_M)
    return max(SPACING_MIN_M, speed_mps * rng.uniform(0.8, 2.0))


def site_document(rng: Random, layout: Layout, name: str, spacing_m: float) -> Document:
    """Return the content of a site file."""
    fits_m = spacing_m / 2.0 - _POSE_ERROR_M - 0.05
    radius_m = round(min(fits_m, rng.choice((0.35, 0.5, 0.75, 0.75))), 2)
    site: Document = {
        'name': name, 'footprint_radius_m': radius_m, 'pose_error_m': _POSE_ERROR_M,
        'nodes': _nodes(rng, layout.cells, spacing_m),
        'edges': [[a.name, b.name, *(['oneway'] if is_one_way else [])]
                  for (a, b), is_one_way in layout.lanes.items()],
        'places': _places(layout), 'devices': _devices(rng, layout), 'areas': _areas(layout)}
    if layout.small_only:
        site['robots'] = {SMALL: {'names': f'{SMALL}*', 'footprint_radius_m': 0.25}}
    return {key: value for key, value in site.items() if value}


def add_close_station(rng: Random, site: Document) -> bool:
    """Add a station so close to a lane that a robot there blocks it; False if none fits."""
    nodes, room_m = site['nodes'], site['footprint_radius_m'] + _POSE_ERROR_M
    used = {node for _, node in site['places'].values()}
    for start, end, *_ in rng.sample(site['edges'], len(site['edges'])):
        (x0, y0), (x1, y1) = nodes[start], nodes[end]
        aside = rng.choice((-1.6, 1.6)) * room_m / dist((x0, y0), (x1, y1))
        at = [round((x0 + x1) / 2.0 - aside * (y1 - y0), 2),
              round((y0 + y1) / 2.0 + aside * (x1 - x0), 2)]
        if start not in used and all(dist(at, other) > max(SPACING_MIN_M, 2.1 * room_m)
                                     for other in nodes.values()):
            nodes['beside'] = at
            site['edges'].append([start, 'beside'])
            site['places']['station_beside'] = [STATION, 'beside']
            return True
    return False


def add_free_zone(site: Document, entrances: Sequence[Cell], clearance_m: float) -> List[str]:
    """Add a free zone east of two entrances, with three places; return its two stations."""
    (door_x, one_y), (_, other_y) = (site['nodes'][cell.name] for cell in entrances)
    border_m = clearance_m / 2.0 + 0.2  # between a place and the edge of the zone
    x, y, gap_m = door_x + 3.5 * clearance_m, (one_y + other_y) / 2.0, 1.3 * clearance_m
    west, east, south, north = (round(value, 2) for value in (
        door_x + border_m, x + border_m, y - gap_m - border_m, y + gap_m + border_m))
    site['free_zones'] = {'hall': {
        'polygon': [[west, south], [east, south], [east, north], [west, north]],
        'doors': [cell.name for cell in entrances], 'speed_mps': 1.0}}
    for name, kind, side in (('pad_1', STATION, -1), ('bay', PARKING, 0), ('pad_2', STATION, 1)):
        site['places'][name] = [kind, 'hall', round(x, 2), round(y + side * gap_m, 2)]
    return ['pad_1', 'pad_2']


def _nodes(rng: Random, cells: Sequence[Cell], spacing_m: float) -> Dict[str, List[float]]:
    """Return the coordinates; levels lie side by side."""
    xs = _axis(rng, [cell.x for cell in cells], spacing_m)
    ys = _axis(rng, [cell.y for cell in cells], spacing_m)
    level_m = max(ys.values()) + _LEVEL_GAP_M
    return {cell.name: [round(xs[cell.x], 2), round(ys[cell.y] + cell.level * level_m, 2)]
            for cell in cells}


def _axis(rng: Random, indices: Sequence[int], spacing_m: float) -> Dict[int, float]:
    """Return the positions of rows or columns: even or uneven, and rarely with one long gap."""
    spread = rng.choice((1.0, 1.0, 1.4))
    gaps_m = [min(SPACING_MAX_M, spacing_m * rng.uniform(1.0, spread))
              for _ in range(min(indices), max(indices))]
    if gaps_m and rng.random() < 0.06:
        gaps_m[rng.randrange(len(gaps_m))] = rng.uniform(spacing_m, SPACING_MAX_M)
    return dict(enumerate(accumulate(gaps_m, initial=0.0), min(indices)))


def _places(layout: Layout) -> Document:
    places: Document = {}
    for cell, kind in layout.places.items():
        number = 1 + sum(other == kind for other, _ in places.values())
        places[f'{kind}_{number}'] = [kind, cell.name]
    return places


def _devices(rng: Random, layout: Layout) -> Document:
    doors = {f'door_{number}': {'kind': 'door', 'nodes': [cell.name], 'opens_s': rng.randint(1, 4)}
             for number, cell in enumerate(layout.doors, 1)}
    lifts = {f'lift_{number}': {'kind': 'lift', 'opens_s': rng.randint(1, 2),
                                'rides_s': rng.randint(2, 5),
                                'nodes': {f'floor_{cell.level}': cell.name for cell in cabins}}
             for number, cabins in enumerate(layout.lifts, 1)}
    return {**doors, **lifts}


def _areas(layout: Layout) -> Document:
    areas: Document = {
        f'area_{number}': {'nodes': [cell.name for cell in cells], 'robots_max': robots_max}
        for number, (cells, robots_max) in enumerate(layout.areas, 1)}
    if layout.small_only:
        areas['narrow'] = {'nodes': [cell.name for cell in layout.small_only], 'only': SMALL}
    return areas
