# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds where robots may drive against a lane's derived direction: everywhere but in rooms.

Most two-way streets lead one way by derivation, which costs detours where few robots drive. A
robot that knows that nobody comes along a street may as well drive against its direction. Not so
in rooms, small parts of the floor that hang on the rest by single streets: there everybody meets
everybody at the door, and directions are what keeps them out of each other's way.
"""

from typing import Set, Tuple

import numpy as np
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.util.graphs import components

_ROOM = 12
"""So many nodes make more than a room."""


def against_outside_rooms(site: Site) -> Set[Tuple[int, int]]:
    """Return the edges against a street that are in no room."""
    if not site.against:
        return set()
    part = parts_between_bridges(site)
    is_room = np.bincount(part)[part] < _ROOM
    return {(a, b) for a, b in site.against if not is_room[a]}


def parts_between_bridges(site: Site) -> np.ndarray:
    """Return for each node the part of the roadmap that it lies in once the bridges are gone."""
    cut = {*site.bridges, *(pair[::-1] for pair in site.bridges)}
    return components(site.node_count, [(a, b) for a, following in enumerate(site.successors)
                                        for b in following if (a, b) not in cut])
