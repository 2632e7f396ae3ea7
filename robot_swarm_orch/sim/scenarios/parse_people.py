# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the people of a scenario."""

from typing import Tuple

from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.walking import Point, SPEED_MPS, Walk
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.util.sections import Section

_KEYS = ('at', 'walks_to', 'trigger_m', 'stay_s', 'speed_mps', 'radius_m', 'hidden_from_lidar')
_PEOPLE_MAX = 50


def parse_people(top: Section) -> Tuple[Obstacle, ...]:
    """Return the people, each where they stand at the start."""
    sections = top.items('people', _KEYS)
    if len(sections) > _PEOPLE_MAX:
        raise top.error(f'people has {len(sections)} items: at most {_PEOPLE_MAX} are simulated')
    return tuple(map(_person, sections))


def _person(section: Section) -> Obstacle:
    start, walk = _point(section, 'at'), None
    if any(key in section for key in ('walks_to', 'trigger_m', 'stay_s', 'speed_mps')):
        values = (_point(section, 'walks_to'), section.number('trigger_m', 6.0, 0.1, FAR_M),
                  section.number('stay_s', 10.0), section.number('speed_mps', SPEED_MPS, 0.1, 5.0))
        with section.locating():
            walk = Walk(start, *values)
    return Obstacle(*start, section.number('radius_m', 0.3, 0.1, 1.0), 'person', walk=walk,
                    is_hidden_from_lidar=section.flag('hidden_from_lidar'))


def _point(section: Section, key: str) -> Point:
    value = section.values.get(key)
    if not (isinstance(value, list) and len(value) == 2 and all(
            type(one) in (int, float) and abs(one) < FAR_M for one in value)):
        raise section.error(f'{key} must be [x, y] in meters, within {FAR_M / 1000:.0f} km of the '
                            'origin')
    return float(value[0]), float(value[1])
