# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The site key `narrow`: lanes and places where robots keep clear of walls by their lidar.

Such a lane is reserved like any other, with the whole pose error. Only walls may be nearer.
"""

from dataclasses import replace
from math import radians
from typing import Dict, Iterator, List, Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import (
    check_keys, check_known, entries, number_in, number_or_nan, part)
from robot_swarm_orch.site.model import RobotKind, Site, WallGap
from robot_swarm_orch.site.vehicles.driving_format import Layout
from robot_swarm_orch.site.vehicles.driving_rules import Lane
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name

NARROW_FORM = {'lanes': [(str, str)], 'places': {}}
"""Where names stand in the key; see util/yaml_files.py."""

NARROW_GAP_M = 0.1
"""The least gap between a wall and a body on a narrow lane, as the map shows it [m]."""

NARROW_MPS = 0.4
"""The speed limit of a narrow lane that states none [m/s]."""

_ROUNDING_M = 0.005
_GAP_MAX_M, _WIDTH_MAX_M = 1.0, 20.0
_LANE_EXAMPLE = '[a, b, 0.9], with the width between its walls in meters'


def narrow_lanes_of(drawing: Mapping[str, Json], layout: Layout) -> Dict[Lane, float]:
    """Return the width of each narrow lane, in both directions [m]; raises SiteError."""
    given = part(drawing, 'narrow', dict)
    check_keys('narrow', given, NARROW_FORM)
    number, lanes = {name: node for node, name in enumerate(layout.names)}, set(layout.lanes)
    widths_m = {}
    for row in part(given, 'lanes', list):
        if not (isinstance(row, (list, tuple)) and len(row) == 3
                and 0.0 < number_or_nan(row[2]) < _WIDTH_MAX_M):
            raise SiteError(f'narrow: the lane {str(row)[:60]} must be like {_LANE_EXAMPLE} and '
                            'with a decimal point')
        ends = [as_name(name) for name in row[:2]]
        check_known(ends, number, 'narrow: there is no node', '; lanes join nodes, not places'
                    * any(name in layout.places for name in ends))
        a, b = (number[name] for name in ends)
        if lanes.isdisjoint(((a, b), (b, a))):
            raise SiteError(f'narrow: no straight lane joins {ends[0]} and {ends[1]}: add one to '
                            '`edges`, or remove this entry', ends)
        widths_m[a, b] = widths_m[b, a] = number_or_nan(row[2])
    return widths_m


def with_narrow(site: Site, drawing: Mapping[str, Json], widths_m: Dict[Lane, float]) -> Site:
    """Return a site with its narrow lanes and places; raises SiteError."""
    slow = {lane: NARROW_MPS for lane in widths_m if site.is_edge(*lane)}
    site = replace(site, narrow=widths_m, speeds={**slow, **site.speeds})
    for a, b in slow:
        _check_width(site, a, b)
    return replace(site, wall_gaps=dict(_wall_gaps(site, part(drawing, 'narrow', dict))))


def body_width_m(kind: RobotKind, is_loaded: bool) -> float:
    """Return how wide a strip around the center line of its lane a robot covers [m]."""
    if kind.footprint is None:
        return 2.0 * kind.footprint_radius_m
    return 2.0 * max(abs(y) for _, y in kind.footprint.polygon(is_loaded))


def why_too_inexact(site: Site, robot: str, radius_m: float, error_m: float) -> str:
    """Return why a vehicle that steers by its pose alone must not drive on a site, or ''."""
    kind, barred = site.kind_of_robot(robot), site.barred_to(robot)
    empty_only = site.driving_of(robot).empty_only
    for (a, b), width_m in sorted(site.narrow.items(), key=lambda item: (item[1], item[0])):
        body_m = (2.0 * radius_m if kind is None or kind.footprint is None
                  else body_width_m(kind, (a, b) not in empty_only))
        spare_m = 0.5 * (width_m - body_m)
        if barred.isdisjoint((a, b)) and error_m > spare_m + _ROUNDING_M:
            return (f'its position_error_m is {error_m:g}, but the narrow lane '
                    f'{site.node_names[a]} - {site.node_names[b]} leaves it {spare_m:.2f} m on '
                    'either side: state the accuracy that its maker guarantees, or put that lane '
                    'into an area that is `only` for other robot types')
    return ''


def _kinds_on(site: Site, a: int, b: int) -> List[RobotKind]:
    """Return the robot types that may drive a lane."""
    allowed = site.kinds_at(a, b)
    untyped = RobotKind('', (), site.untyped_radius_m or site.footprint_radius_m)
    return [kind for kind in (*site.robot_kinds, untyped)
            if (allowed is None or kind.name in allowed)
            and site.driving_of_kind(kind.name).is_open(a, b)]


def _check_width(site: Site, a: int, b: int) -> None:
    ends = site.node_names[a], site.node_names[b]
    for kind in _kinds_on(site, a, b):
        is_loaded = (a, b) not in site.driving_of_kind(kind.name).empty_only
        needed_m = body_width_m(kind, is_loaded) + 2.0 * NARROW_GAP_M
        if site.narrow[a, b] < needed_m - _ROUNDING_M:
            who = f'robots of the type {kind.name}' if kind.name else 'robots'
            raise SiteError(
                f'narrow: the lane {ends[0]} - {ends[1]} is {site.narrow[a, b]:g} m wide, and '
                f'{who} need {needed_m:.2f} m: remove the lane, or put it into an area that is '
                '`only` for smaller robot types', ends)


def _wall_gaps(site: Site, given: Mapping[str, Json]) -> Iterator[Tuple[int, WallGap]]:
    ends = {a for a, _ in site.narrow}
    for name, entry in entries('narrow place', part(given, 'places', dict)):
        check_known([name], site.places, 'narrow: there is no place')
        where, keys = f'narrow: the place {name}', ('gap_m', 'toward_deg')
        check_keys(where, entry if isinstance(entry, dict) else (), keys)
        if not isinstance(entry, dict) or len(entry) < len(keys):
            raise SiteError(f'{where} must be like {{gap_m: 0.1, toward_deg: 90}}')
        node = site.places[name].node
        if node not in ends:
            raise SiteError(f'{where} is on no narrow lane: add the lane that leads to it to '
                            '`lanes`', [site.node_names[node]])
        yield node, WallGap(
            number_in(where, entry, 'gap_m', 0.0, NARROW_GAP_M - _ROUNDING_M, _GAP_MAX_M, ' m'),
            radians(number_in(where, entry, 'toward_deg', 0.0, -360.0, 360.0, ' degrees')))
