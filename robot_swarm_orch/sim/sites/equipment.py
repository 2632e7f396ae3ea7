# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives the robots of a generated scenario real bases, and its vehicles liberties."""

from math import inf
from random import Random
from typing import Collection, Dict, Optional, Set

from robot_swarm_orch.integrations.vda5050.liberties.catalog import draw_liberties
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES as BASES
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

LIBERTIES = 'liberties'

_INIT_POSITION_PARAMETERS = 5  # the action by which a vehicle changes its map in a lift
_YAW_ERROR_RAD = 0.15  # a site's default
_YAW_ERROR_JUMPS = 10  # slip and steering add several times the jump of a pose


def base_features() -> Dict[str, str]:
    """Return the name of each base profile, by the name of its feature."""
    return {f'{base}_base': base for base in BASES}


def base_among(features: Collection[str]) -> Optional[str]:
    """Return the base profile that some features name, if any."""
    return next((base for name, base in base_features().items() if name in features), None)


def pose_error_m(base: str) -> float:
    """Return the pose error that a site must allow for a base profile."""
    return float(BASES[base].robot_settings['position_error_m'])


def vehicle_yaw_error_rad(base: str) -> float:
    """Return the heading error to allow a vehicle, which steers without knowing that limit."""
    return round(max(_YAW_ERROR_RAD, _YAW_ERROR_JUMPS * BASES[base].jump_rad), 2)


def with_liberties(scenario: Document, has_slow_lanes: bool) -> Document:
    """Return a scenario whose VDA 5050 vehicles take liberties, but are fit for its site."""
    site = load_site(scenario['site'])
    needed = {'orientation', 'theta'} if site.has_polygons or site.driving else set()
    if has_slow_lanes or site.loaded_limits().speed_mps < inf:
        needed.add('maxSpeed')
    if site.rides:
        needed.add('initPosition')
    if any(place.side for place in site.places.values()):
        needed.add('side')
    rng, robots = Random(f'liberties {scenario["seed"]}'), dict(scenario['robots'])
    readers = scenario['pallets']['readers']
    for name in [name for name, robot in robots.items() if robot.get('vda5050')]:
        liberties = draw_liberties(rng)
        while 'lacks' in liberties or needed & _not_obeyed(liberties):
            liberties = draw_liberties(rng)
        robots[name] = {**robots[name], 'liberties': liberties}
        if not reports_labels(liberties):
            readers = ([one for one in readers if one != name] if isinstance(readers, list)
                       else {**readers, name: 'none'})
    return {**scenario, 'robots': robots, 'pallets': {**scenario['pallets'], 'readers': readers}}


def _not_obeyed(liberties: Document) -> Set[str]:
    """Return the optional fields and actions that a vehicle rejects or ignores."""
    fields = set(liberties.get('unsupported', ()))
    if 'ignores_max_speed' in liberties.get('quirks', ()):
        fields.add('maxSpeed')
    if liberties.get('action_parameters', inf) < _INIT_POSITION_PARAMETERS:
        fields.add('initPosition')
    if not _can_be_told_a_rack_place(liberties):
        fields.add('side')
    return fields


def _can_be_told_a_rack_place(liberties: Document) -> bool:
    """Return whether a pick has room for the height and side of a rack place."""
    keys = {'height', 'side', *liberties.get('required_parameters', ())}
    if liberties.get('version') != '3.0':
        keys.update(('stationType', 'loadType'))
    return bool(len(keys) <= liberties.get('action_parameters', inf))


def reports_labels(liberties: Document) -> bool:
    """Return whether a vehicle can tell the fleet the labels of generated pallets."""
    return not ({'loads', 'loadId'} & set(liberties.get('omits', ()))
                or 0 < liberties.get('load_id_length', 0) < len('PAL-1'))
