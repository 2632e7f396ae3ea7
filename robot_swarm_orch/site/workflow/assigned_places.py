# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses which robots may use a charger or parking place.

    assigned: {charger_1: [r001, r002], 'park_east_*': forklift}

This is the leader's policy, and no part of the site's hash.
"""

from typing import Dict, Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import matching
from robot_swarm_orch.site.model import Place, PlaceKind
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name


def assigned_of(given: Mapping[Json, Json],
                places: Mapping[str, Place]) -> Dict[str, Tuple[str, ...]]:
    """Return for each assigned place its robot types, and patterns of robot names."""
    names = [name for name, place in places.items()
             if place.kind in (PlaceKind.CHARGER, PlaceKind.PARKING)]
    found: Dict[str, Tuple[str, ...]] = {}
    for pattern, users in zip(map(as_name, given), given.values()):
        users = users if isinstance(users, list) else [users]
        if not users or any(isinstance(one, (dict, list, type(None))) for one in users):
            raise SiteError(f'assigned: {pattern} must list robots or robot types, such as '
                            "[r001, 'fork*']")
        for name in matching('assigned', [pattern], names, 'charger or parking place'):
            found[name] = (*found.get(name, ()), *(str(as_name(one)) for one in users))
    return found
