# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the people of a scenario."""

from dataclasses import replace
from math import hypot
from typing import List, Tuple

from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.walking import Point, SPEED_MPS, Walk
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.util.sections import Section

_KEYS = ('at', 'walks_to', 'trigger_m', 'stay_s', 'speed_mps', 'radius_m', 'hidden_from_lidar')
_PEOPLE_MAX = 50


def parse_people(top: Section, site: Site) -> Tuple[Obstacle, ...]:
    """Return the people, each where they stand at the start."""
    sections = top.items('people', _KEYS)
    if len(sections) > _PEOPLE_MAX:
        raise top.error(f'people has {len(sections)} items: at most {_PEOPLE_MAX} are simulated')
    people = [_person(section) for section in sections]
    return (*people, *(copy for person in people for copy in _at_other_levels(person, site)))


def _at_other_levels(person: Obstacle, site: Site) -> List[Obstacle]:
    """Return a person who stands in a lift as robots find them at the lift's other levels."""
    lifts = [device for device in site.devices if device.is_lift and person.walk is None]
    for lift in lifts:
        cabins = [site.xy[node].tolist() for _, node in lift.levels]
        for x_m, y_m in cabins:
            right_m, up_m = person.x_m - x_m, person.y_m - y_m
            if hypot(right_m, up_m) < site.footprint_radius_m:
                return [replace(person, x_m=other[0] + right_m, y_m=other[1] + up_m)
                        for other in cabins if other != [x_m, y_m]]
    return []


def _person(section: Section) -> Obstacle:
    start, walk = point_of(section, 'at'), None
    if any(key in section for key in ('walks_to', 'trigger_m', 'stay_s', 'speed_mps')):
        values = (point_of(section, 'walks_to'), section.number('trigger_m', 6.0, 0.1, FAR_M),
                  section.number('stay_s', 10.0), section.number('speed_mps', SPEED_MPS, 0.1, 5.0))
        with section.locating():
            walk = Walk(start, *values)
    return Obstacle(*start, section.number('radius_m', 0.3, 0.1, 1.0), 'person', walk=walk,
                    is_hidden_from_lidar=section.flag('hidden_from_lidar'))


def point_of(section: Section, key: str) -> Point:
    """Return the value of a key that is `[x, y]`."""
    value = section.values.get(key)
    if not (isinstance(value, list) and len(value) == 2 and all(
            type(one) in (int, float) and abs(one) < FAR_M for one in value)):
        raise section.error(f'{key} must be [x, y] in meters, within {FAR_M / 1000:.0f} km of the '
                            'origin')
    return float(value[0]), float(value[1])
