# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the things that a scenario puts on the floor, such as a pallet below the scan plane."""

from math import inf, radians
from typing import Tuple

from robot_swarm_orch.sim.hardware.obstacles import HEIGHTS_M, Obstacle
from robot_swarm_orch.sim.scenarios.parse_people import point_of
from robot_swarm_orch.util.sections import Section

_KEYS = ('at', 'kind', 'radius_m', 'yaw_deg', 'from_s', 'until_s')
_KINDS = [kind for kind in HEIGHTS_M if kind != 'person']
_OBSTACLES_MAX = 50


def parse_obstacles(top: Section) -> Tuple[Obstacle, ...]:
    """Return the obstacles."""
    sections = top.items('obstacles', _KEYS)
    if len(sections) > _OBSTACLES_MAX:
        raise top.error(f'obstacles has {len(sections)} items: at most {_OBSTACLES_MAX} are '
                        'simulated')
    return tuple(map(_obstacle, sections))


def _obstacle(section: Section) -> Obstacle:
    from_s = section.number('from_s', 0.0)
    until_s = section.number('until_s', 0.0) if 'until_s' in section else inf
    if until_s <= from_s:
        raise section.error('until_s must be later than from_s')
    kind = section.name('kind', _KINDS, 'kind of obstacle') if 'kind' in section else 'pallet'
    return Obstacle(*point_of(section, 'at'), section.number('radius_m', 0.5, 0.05, 2.0), kind,
                    from_s, until_s, radians(section.number('yaw_deg', 0.0, -360.0, 360.0)))
