# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds lidars with real drivers' profiles to a generated scenario, with racks and faults."""

from itertools import product
from random import Random
from typing import Sequence, Tuple

import numpy as np
from robot_swarm_orch.sim.hardware.lidar_profiles import DEPTH_CAMERAS, LidarProfile, PROFILES
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

_RACK_M, _HALF_M = 1.0, 0.4  # spacing and half width
_BEARINGS_RAD = np.radians(np.arange(0.0, 360.0, 5.0))
_SPARE_ECHOES = 0.03  # share of the beams, for dropouts and for the way between the spots
_CLOUD_SHARE = 0.125  # of the robots have a 3D lidar, which costs much CPU time
_CAMERA_SHARE = 0.04  # have a depth camera too
_CLEAR_M = 2.0  # from the center of a rack to the nearest lane, along x or y


def with_lidars(scenario: Document, robots: Sequence[str]) -> Document:
    """Return a scenario in which some robots have lidars that see all around, and fail once."""
    rng = Random(f'lidars {scenario["seed"]}')
    centers, spots = _racks([scenario['site'], *(
        event['change_site'] for event in scenario['events'] if 'change_site' in event)])
    racks = np.hstack((centers - _HALF_M, centers + _HALF_M)).round(2).tolist()
    ranges_m = np.array([_ranges_m(centers - spot) for spot in spots])
    suitable = [name for name, one in PROFILES.items() if _has_enough_echoes(one, ranges_m)]
    events = [{**event, 'change_site': {**event['change_site'], 'racks': racks}}
              if 'change_site' in event else event for event in scenario['events']]
    fleet, site = dict(scenario['robots']), load_site(scenario['site'])
    for robot in robots:
        profile = _draw_profile(rng, suitable, is_polygon=bool(site.polygon_of(robot)))
        view_deg = PROFILES[profile].view_deg
        positions = (['center'] if view_deg == 360.0 else ['front_left', 'rear_right']
                     if view_deg >= 270.0 else ['center', 'rear'])
        lidars = [f'{profile} {one}' for one in positions]
        if rng.random() < _CAMERA_SHARE:
            lidars.append(f'{rng.choice(list(DEPTH_CAMERAS))} front')
        fleet[robot] = {**fleet[robot], 'lidars': lidars}
        events.append({
            'at_s': round(rng.uniform(5.0, 45.0), 1), 'for_s': round(rng.uniform(3.0, 10.0), 1),
            rng.choice(('cover_lidar', 'freeze_lidar', 'unplug_lidar')):
                rng.choice((robot, f'{robot} {rng.choice(positions)}'))})
    return {**scenario, 'site': {**scenario['site'], 'racks': racks}, 'robots': fleet,
            'events': events, 'duration_s': scenario['duration_s'] + 10 * len(robots)}


def _draw_profile(rng: Random, names: Sequence[str], is_polygon: bool) -> str:
    """Return a profile. Two of less than 270 degrees would leave a blind spot beside a polygon."""
    names = [name for name in names if PROFILES[name].view_deg >= 270.0 or not is_polygon]
    is_cloud = rng.random() < _CLOUD_SHARE
    return rng.choice([name for name in names if bool(PROFILES[name].rings_deg) == is_cloud]
                      or names)


def with_lidar_profiles(scenario: Document, robots: Sequence[str]) -> Document:
    """Return a scenario without events in which some robots have such lidars, and no faults."""
    equipped = with_lidars({**scenario, 'events': []}, robots)
    return {**scenario, 'site': equipped['site'], 'robots': equipped['robots']}


def _racks(versions: Sequence[Document]) -> Tuple[np.ndarray, np.ndarray]:
    """Return the centers of racks along the lanes and zones, and spots where robots can be."""
    shapes = []
    for version in versions:
        site = load_site(version)
        shapes += [site.xy[[a, b]] for a in site.points for b in site.successors[a]
                   if (a, b) not in site.rides]
        shapes += [np.array(zone['polygon']) for zone in version.get('free_zones', {}).values()]
    low, high = (np.array([end(shape, axis=0) for shape in shapes]) for end in (np.min, np.max))
    centers = np.array(list(product(*(
        np.arange(first - _CLEAR_M, last + _CLEAR_M + _RACK_M, _RACK_M)
        for first, last in zip(low.min(axis=0), high.max(axis=0))))))
    away_m = np.maximum(low - centers[:, None], centers[:, None] - high).max(axis=2).min(axis=1)
    centers = centers[(away_m - _CLEAR_M + 1e-6) // _RACK_M == 0]
    return centers, np.unique(np.vstack([*shapes, 0.5 * (low + high)]), axis=0)


def _ranges_m(centers: np.ndarray) -> np.ndarray:
    """Return how far the nearest rack is at each bearing, inf where there is none."""
    along = (centers[:, 0] + 1j * centers[:, 1])[:, None] * np.exp(-1j * _BEARINGS_RAD)
    half_widths_m = _HALF_M * (np.abs(np.cos(_BEARINGS_RAD)) + np.abs(np.sin(_BEARINGS_RAD)))
    is_hit = (along.real > 0.0) & (np.abs(along.imag) <= half_widths_m)
    return np.asarray(np.where(is_hit, along.real - _HALF_M, np.inf).min(axis=0))


def _has_enough_echoes(profile: LidarProfile, ranges_m: np.ndarray) -> bool:
    """Return whether a lidar counts as uncovered at every spot, whichever way it faces."""
    has_echo = ranges_m <= profile.range_m[1]
    in_view = round(len(_BEARINGS_RAD) * profile.view_deg / 360.0)
    shares = np.mean([np.roll(has_echo, turn, axis=1) for turn in range(in_view)], axis=0)
    return bool(shares.min() >= 1.0 - profile.model.no_echo_max + _SPARE_ECHOES)
