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
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import connected_components

_ROOM = 12
"""So many nodes make more than a room."""


def against_outside_rooms(site: Site) -> Set[Tuple[int, int]]:
    """Return the edges against a street that are in no room."""
    if not site.against:
        return set()
    bridges = {tuple(sorted(bridge)) for bridge in site.bridges}
    ends = np.array([(a, b) for a in range(site.real_count) for b in site.successors[a]
                     if tuple(sorted((a, b))) not in bridges])
    ways = csr_matrix((np.ones(len(ends)), ends.T), shape=(site.real_count, site.real_count))
    _, part = connected_components(ways, directed=False)
    is_room = np.bincount(part)[part] < _ROOM
    return {(a, b) for a, b in site.against if not is_room[a]}
