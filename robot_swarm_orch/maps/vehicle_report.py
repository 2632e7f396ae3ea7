# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm map check` reports about footprints, headings and docks, and likely mistakes."""

from math import atan2, degrees, pi, remainder
from typing import List

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.site.vehicles.footprints import Polygon
from scipy.spatial import ConvexHull

_STEP_M = 0.05


def facts(site: Site) -> List[str]:
    """Return a line for each polygon type, and one that counts the rules; none without any."""
    lines = [f'robot type {kind.name}: {_size(kind.footprint.empty)} empty, '
             f'{_size(kind.footprint.loaded)} loaded, turns in a circle of '
             f'{2.0 * kind.footprint.radius_m:.2f} m'
             for kind in site.robot_kinds if kind.footprint is not None]
    lines += [f'robot type {kind.name} reaches {kind.reach_m[0]:g} to {kind.reach_m[1]:g} m; '
              'places beyond that: '
              f'{sum(not kind.reaches(place.height_m) for place in site.places.values())}'
              for kind in site.robot_kinds if kind.reach_m]
    rules = site.driving.values()
    counts = {
        'places with a heading': len({node for one in rules for node in one.headings}),
        'no-turn nodes': len({node for one in rules for node in one.fixed_yaws}),
        'lanes driven backwards or sideways': len(
            {frozenset(lane) for one in rules for lane, offset in one.offsets.items() if offset}),
        'lanes for empty robots only': len(
            {frozenset(lane) for one in rules for lane in one.empty_only}),
        'nodes with several places': sum(len(site.places_at(node)) > 1 for node in site.points),
        'deep lanes': len(site.deep_lanes),
        'docks': len(site.docks)}
    found = ', '.join(f'{what}: {count}' for what, count in counts.items() if count)
    return [*lines, found] if found else lines


def hints(site: Site) -> List[str]:
    """Return what is valid, but probably not what the author means."""
    return [text.format(some(names)) for text, names in (
        ('no robot type that may drive to {} reaches that height: correct height_m or reach_m',
         _out_of_reach(site)),
        ('robots do not dock at {}, but at other places of the same node: list each level under '
         '`docking`', [one.name for node in site.nodes_of(site.docks)
                       for one in site.places_at(node) if one.name not in site.docks]),
        ('the heading or docking direction at {} looks like radians, but yaw_deg and '
         'direction_deg are in degrees', _in_radians(site)),
        ('docking at {} moves the robot into a rack: unless it is built to drive in there, '
         'correct distance_m or direction_deg',
         [place for place, dock in site.docks.items() if _enters_rack(site, dock)]),
        ('the footprint of {} is concave: reservations and lidar checks use its convex hull, so '
         'nothing may stand between its forks',
         [kind.name for kind in site.robot_kinds if kind.footprint is not None and (
             _is_concave(kind.footprint.empty) or _is_concave(kind.footprint.loaded))])) if names]


def _out_of_reach(site: Site) -> List[str]:
    return [name for name, place in site.places.items() if site.has_reach_limits and not any(
        kind.reaches(place.height_m) and place.node not in site.barred_by_kind[kind.name]
        for kind in site.robot_kinds)]


def _size(polygon: Polygon) -> str:
    return '{:.2f} x {:.2f} m'.format(*np.ptp(polygon, axis=0))


def _in_radians(site: Site) -> List[str]:
    """Return the places with an angle such as 1.57 degrees: a right angle if read as radians."""
    def is_suspect(angle_deg: float) -> bool:
        return 1.0 < abs(angle_deg) < 7.0 and abs(remainder(angle_deg, 0.5 * pi)) < 0.01
    nodes = {node for rules in site.driving.values() for node, heading in rules.headings.items()
             if is_suspect(degrees(heading.yaw_rad))}
    docks = {place for place, dock in site.docks.items()
             if is_suspect(remainder(degrees(atan2(dock.way_m[1], dock.way_m[0])), 180.0))}
    return [name for name, place in site.places.items() if place.node in nodes or name in docks]


def _is_concave(polygon: Polygon) -> bool:
    x, y = np.asarray(polygon).T
    area = 0.5 * abs(x @ np.roll(y, 1) - y @ np.roll(x, 1))
    return bool(area < 0.99 * ConvexHull(polygon).volume)


def _enters_rack(site: Site, dock: Dock) -> bool:
    """Return whether a body overlaps a rack on its way to the docked position."""
    if not dock.distance_m or not len(site.racks):
        return False
    node = site.places[dock.place].node
    admitted = site.kinds_at(node)
    bodies = [] if dock.only or admitted is not None else [
        _disc(site.untyped_radius_m or site.footprint_radius_m)]
    for kind in site.robot_kinds:
        if kind.name not in (dock.only or (kind.name,)) or (
                admitted is not None and kind.name not in admitted):
            continue
        rules = site.driving_of_kind(kind.name)
        heading = rules.heading_at(node)
        yaw_rad = heading.yaw_rad if heading else rules.fixed_yaws.get(
            node, atan2(dock.way_m[1], dock.way_m[0]))
        bodies.append(_disc(kind.footprint_radius_m) if kind.footprint is None
                      else _outline(kind.footprint.empty) * np.exp(1j * yaw_rad))
    path = complex(*dock.start_m) + complex(*dock.way_m) * np.linspace(
        0.0, 1.0, 2 + int(dock.distance_m / _STEP_M))
    points = (path[:, None] + np.concatenate([[0j], *bodies])).ravel()
    x, y, racks = points.real, points.imag, site.racks
    near = racks[(racks[:, :2] < (x.max(), y.max())).all(axis=1)
                 & (racks[:, 2:] > (x.min(), y.min())).all(axis=1)]
    return any(((x0 < x) & (x < x1) & (y0 < y) & (y < y1)).any() for x0, y0, x1, y1 in near)


def _disc(radius_m: float) -> np.ndarray:
    return radius_m * np.exp(1j * np.linspace(0.0, 2.0 * pi, 72, endpoint=False))


def _outline(polygon: Polygon) -> np.ndarray:
    corners = np.asarray(polygon) @ (1.0, 1j)
    return np.linspace(corners, np.roll(corners, -1), 20, endpoint=False).ravel()
