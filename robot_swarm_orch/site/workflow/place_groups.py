# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the place groups of a site file.

    place_groups: {docks: [dock_1, dock_2], racks: 'storage_*'}

They are the leader's policy, and no part of the site's hash.
"""

from fnmatch import fnmatchcase
from typing import Dict, List, Mapping, Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import told_names_of
from robot_swarm_orch.site.model import Place, PlaceKind
from robot_swarm_orch.util.spelling import as_name, did_you_mean

if TYPE_CHECKING:
    from robot_swarm_orch.util.documents import Json

_FOR_LOADS = (PlaceKind.STORAGE, PlaceKind.STATION)


def place_groups_of(groups: Mapping['Json', 'Json'],
                    places: Mapping[str, Place]) -> Dict[str, Tuple[str, ...]]:
    """Return the places of each group, in the order of the file."""
    found = {}
    for name, given in zip(told_names_of('place group', groups), groups.values()):
        if name in places:
            raise SiteError(f'place group {name} has the name of a place: rename one of them')
        patterns = given if isinstance(given, list) else [given]
        if not patterns or any(isinstance(one, (dict, list, type(None))) for one in patterns):
            raise SiteError(f'place group {name} is {str(given)[:60]!r}: it must list places, '
                            "such as [dock_1, 'storage_*']")
        found[str(name)] = tuple(dict.fromkeys(
            place for pattern in patterns for place in _matches(name, as_name(pattern), places)))
    return found


def _matches(group: str, pattern: str, places: Mapping[str, Place]) -> List[str]:
    names = [pattern] if pattern in places else [
        name for name in places if fnmatchcase(name, pattern)]
    if not names:
        raise SiteError(f'place group {group}: no place matches {pattern}'
                        + did_you_mean(pattern, places))
    for name in names:
        if places[name].kind not in _FOR_LOADS:
            raise SiteError(f'place group {group}: {name} is a {places[name].kind.name.lower()} '
                            'place; a group has storage places and stations only', {name})
    return [str(name) for name in names]
