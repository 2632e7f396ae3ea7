# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site key `passing`: on which lanes robots may drive around an obstacle, and how fast."""

from dataclasses import replace
from typing import Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_keys, check_known, listed, number_in
from robot_swarm_orch.site.model import PassingRules, Site
from robot_swarm_orch.util.documents import Json

WIDTH_MAX_M = 6.0
"""Robots use no more than this of the free floor on either side of a lane [m]."""

NO_WIDTH = (0.0, 0.0)


def with_passing(site: Site, given: Json) -> Site:
    """Return a site with the rules of its key `passing`; raises SiteError."""
    if given is None or isinstance(given, bool):
        return replace(site, passing=PassingRules(is_allowed=given is not False))
    if not isinstance(given, Mapping):
        raise SiteError(f'passing is {str(given)[:60]!r}: write `passing: false`, or a mapping '
                        'such as `passing: {free_m: 2.5}`')
    check_keys('passing', given, ('free_m', 'speed_mps', 'not_in'))
    not_in = listed(given.get('not_in') or [])
    check_known(not_in, [area.name for area in site.areas], 'passing: not_in: there is no area')
    if isinstance(given.get('free_m'), (list, tuple)):
        raise SiteError('passing: free_m is one number for both sides. State left and right on '
                        'a lane, as in [a, b, both, {free_m: [2.5, 0.9]}]')
    width_m = number_in('passing', given, 'free_m', 0.0, 0.0, 100.0, ' m')
    default = {lane: (width_m, width_m) for a in site.points for b in site.successors[a]
               if width_m and site.is_street(a, b) for lane in ((a, b), (b, a))}
    return replace(site, free_m={**default, **site.free_m}, passing=PassingRules(
        True, number_in('passing', given, 'speed_mps', PassingRules.speed_mps, 0.05, 2.0, ' m/s'),
        not_in))


def allows_passing(site: Site) -> bool:
    """Return whether a site states a free width and does not forbid passing."""
    return bool(site.free_m) and site.passing.is_allowed


def is_off_limits(site: Site, node: int) -> bool:
    """Return whether robots must keep to their lanes around a node."""
    return (node in site.guards or any(node in zone.points for zone in site.free_zones)
            or any(node in lane.nodes for lane in site.deep_lanes.values())
            or any(node in area.nodes for area in site.areas if area.name in site.passing.not_in))


def passing_width_m(site: Site, a: int, b: int) -> Tuple[float, float]:
    """Return how far to the left and right of a lane's center line a passing body may be [m]."""
    if (not site.passing.is_allowed or (a, b) not in site.free_m or (a, b) in site.narrow
            or is_off_limits(site, a) or is_off_limits(site, b)):
        return NO_WIDTH
    left_m, right_m = site.free_m[a, b]
    return min(left_m, WIDTH_MAX_M), min(right_m, WIDTH_MAX_M)


def passing_width_for_m(site: Site, robot: str, a: int, b: int) -> Tuple[float, float]:
    """Return the same for one robot, which cannot pass where its yaw is prescribed."""
    return passing_width_m(site, a, b) if may_steer_on(site, robot, a, b) else NO_WIDTH


def may_steer_on(site: Site, robot: str, a: int, b: int) -> bool:
    """Return whether a lane may be part of a pass, which ignores doors, loads and yaw rules."""
    rules = site.driving_of(robot)
    return (site.is_street(a, b) and a not in site.guards and b not in site.guards
            and (a, b) not in site.narrow
            and not (site.deep_lane_at(a) or site.deep_lane_at(b))
            and rules.may_turn(a) and rules.may_turn(b) and not rules.offset_rad(a, b))
