# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the place groups of a site file.

    place_groups: {docks: [dock_1, dock_2], racks: 'storage_*'}

They are the leader's policy, and no part of the site's hash.
"""

from functools import lru_cache
from typing import Dict, List, Mapping, Optional, Tuple

from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import entries, matching
from robot_swarm_orch.site.model import DeepLane, Place, PlaceKind, Site
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name

VISITS = OrderKind.GO, OrderKind.PARK, OrderKind.ACT
"""The kinds of order, besides MOVE, whose `drop` may be a place group."""

_SUITING = {OrderKind.MOVE: (PlaceKind.STORAGE, PlaceKind.STATION),
            OrderKind.PARK: (PlaceKind.PARKING,)}


@lru_cache(maxsize=256)
def places_for(site: Site, group: str, kind: OrderKind) -> Tuple[str, ...]:
    """Return the places of a group that a kind of order can use; () for an unknown group."""
    return tuple(name for name in site.place_groups.get(group, ()) if name in site.places
                 and site.places[name].kind in _SUITING.get(kind, tuple(PlaceKind)))


def place_groups_of(groups: Mapping[Json, Json], places: Mapping[str, Place],
                    lanes: Optional[Mapping[str, DeepLane]] = None) -> Dict[str, Tuple[str, ...]]:
    """Return the places of each group, in the order of the file; a deep lane is a group too."""
    in_lane = {name: lane.places for name, lane in (lanes or {}).items()}
    found = dict(in_lane)
    for name, given in entries('place group', groups):
        if name in places or name in in_lane:
            raise SiteError(f'place group {name} has the name of a '
                            f'{"place" if name in places else "deep lane"}: rename one of them')
        patterns = given if isinstance(given, list) else [given]
        if not patterns or any(isinstance(one, (dict, list, type(None))) for one in patterns):
            raise SiteError(f'place group {name} is {str(given)[:60]!r}: it must list places, '
                            "such as [dock_1, 'storage_*']")
        found[str(name)] = tuple(dict.fromkeys(
            place for pattern in map(as_name, patterns)
            for place in in_lane.get(pattern) or _matches(name, pattern, places)))
    return found


def _matches(group: str, pattern: str, places: Mapping[str, Place]) -> List[str]:
    names = [str(pattern)] if pattern in places else matching(
        f'place group {group}', [pattern], places)
    for name in names:
        if places[name].kind == PlaceKind.CHARGER:
            raise SiteError(f'place group {group}: {name} is a charger place; a group has storage '
                            'places, stations and parking places only', {name})
    return names
