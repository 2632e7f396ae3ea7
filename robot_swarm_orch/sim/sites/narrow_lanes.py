# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts door frames on lanes of a generated scenario, which makes those lanes narrow."""

from random import Random
from typing import List, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.day.floor_plan import Lane, Lanes
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

NARROW = 'narrow_lanes'

_LANES_MAX = 3
_SIDE_M = 0.1           # that a site must leave on either side of a robot
_SPARE_M = (0.02, 0.3)  # of a gap, beyond its least width
_POST_M = 0.1           # the side of each of the two posts
_MARGIN_M = 0.15        # between a post and a robot that turns or drives on another lane


def with_narrow_lanes(scenario: Document) -> Document:
    """Return a scenario with up to three narrow lanes; raise SiteError if there is no room."""
    rng, site = Random(f'narrow {scenario["seed"]}'), load_site(scenario['site'])
    changes = [event['change_site'] for event in scenario.get('events', ())
               if 'change_site' in event]
    versions = [Lanes(one) for one in (site, *map(load_site, changes))]
    needed_m, radius_m = _sizes_m(site, scenario['robots'])
    clear_m = radius_m + site.pose_error_m + _MARGIN_M + 0.5 * _POST_M
    lanes, posts = [], []
    for lane in rng.sample(versions[0].pairs, len(versions[0].pairs)):
        ends = [site.node_names[node] for node in lane]
        width_m = round(needed_m + rng.uniform(*_SPARE_M), 2)
        frame = _frame(versions[0], lane, width_m)
        if frame and all(_has_room(version, ends, frame, clear_m) for version in versions):
            lanes.append([*ends, width_m])
            posts += [_box(post) for post in frame]
        if len(lanes) == _LANES_MAX:
            break
    if not lanes:
        raise SiteError('no lane has room for a door frame')

    def narrowed(drawing: Document) -> Document:
        return {**drawing, 'narrow': {'lanes': lanes},
                'racks': [*drawing.get('racks', ()), *posts]}
    scenario = {**scenario, 'site': narrowed(scenario['site'])}
    if changes:
        scenario['events'] = [{**event, 'change_site': narrowed(event['change_site'])}
                              if 'change_site' in event else event for event in scenario['events']]
    return scenario


def _sizes_m(site: Site, robots: Document) -> Tuple[float, float]:
    """Return the least width of a narrow lane for some robots, and their largest radius."""
    corners = [complex(*corner) for name in robots if (footprint := site.polygon_of(name))
               for corner in footprint.polygon(True)]
    half_width_m = max([site.footprint_radius_m, *(abs(corner.imag) for corner in corners)])
    has_vehicles = any(robot.get('vda5050') for robot in robots.values())  # they steer by pose
    side_m = max(_SIDE_M, site.pose_error_m * has_vehicles)
    return 2.0 * (half_width_m + side_m), max([site.footprint_radius_m, *map(abs, corners)])


def _frame(lanes: Lanes, lane: Lane, width_m: float) -> Optional[List[complex]]:
    """Return the centers of two posts halfway along a lane; None if it is a diagonal."""
    left = 1j * lanes.direction(*lane)
    if min(abs(left.real), abs(left.imag)) > 1e-6:
        return None
    middle = 0.5 * (lanes.points[lane[0]] + lanes.points[lane[1]])
    return [middle + side * left * 0.5 * (width_m + _POST_M) for side in (-1, 1)]


def _has_room(lanes: Lanes, ends: Sequence[str], frame: Sequence[complex], clear_m: float) -> bool:
    """Return whether a version of the site has a lane, and its posts are clear of all else."""
    site = lanes.site
    nodes = [site.node_named(name) for name in ends]
    own = [set(pair) == set(nodes) for pair in lanes.pairs]
    if not any(own):
        return False
    points = np.array([lanes.points[node] for node in site.points])
    return all(min(lanes.distances_m(post)[np.logical_not(own)].min(initial=np.inf),
                   np.abs(points - post).min()) > clear_m for post in frame)


def _box(center: complex) -> List[float]:
    return [round(value + side * 0.5 * _POST_M, 3)
            for side in (-1, 1) for value in (center.real, center.imag)]
