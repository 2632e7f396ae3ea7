# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the robot types of a site file, and the areas that admit only some of them.

A robot is of a kind by its name. Where an area is `only` for some kinds, streets are drawn for the
largest of these, so they may lie closer together there. All others keep out: they plan no way
through, are sent to no place there, and the leader gives them no node there.
"""

from typing import Dict, FrozenSet, Iterable, List, Mapping, Optional, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.checks import check_connected
from robot_swarm_orch.site.format import (
    check_keys, check_known, entries, HEIGHT_MAX_M, listed, number_in, number_of, number_or_nan,
    some)
from robot_swarm_orch.site.lock_sets import Clearance, Rooms
from robot_swarm_orch.site.model import Area, largest_m, RobotKind
from robot_swarm_orch.site.vehicles.descriptions import description_in, with_bundled_footprint
from robot_swarm_orch.site.vehicles.footprint_format import footprint_in, KEYS
from robot_swarm_orch.site.vehicles.loaded_limits import LoadedLimits, NO_LIMITS
from robot_swarm_orch.util.documents import Json

_FORM = "{names: 'TOT-*', footprint_radius_m: 0.4}"
_LOADED_MAX = {'loaded_speed_mps': 5.0, 'loaded_brake_mps2': 10.0}
_KEYS = ('names', 'footprint_radius_m', *sorted(KEYS), 'backwards_mps', 'sideways_mps',
         'description', 'reach_m', *_LOADED_MAX)

Only = Dict[int, FrozenSet[str]]
"""The names of the kinds that may be at a node, where not all may."""


def robot_kinds_of(kinds: Mapping[Json, Json], footprint_m: float) -> Tuple[RobotKind, ...]:
    """Return the kinds in the order of the file; footprint_m: of the largest robot [m]."""
    result = []
    for name, told in entries('robot type', kinds):
        check_keys(f'robot type {name}', told if isinstance(told, dict) else (), _KEYS)
        if not isinstance(told, dict) or 'names' not in told:
            raise SiteError(f'robot type {name} is {told!r}: it must be like {_FORM}; '
                            'footprint_radius_m is optional')
        names = listed(told['names'])
        description = description_in(name, told)
        footprint = footprint_in(name, with_bundled_footprint(name, told))
        radius_m = (footprint.radius_m if footprint
                    else number_of(told, 'footprint_radius_m', footprint_m))
        if footprint is None and not 0.0 < radius_m <= footprint_m:
            raise SiteError(f'robot type {name}: its footprint_radius_m is {radius_m:g}: it must '
                            f'be above 0 and at most that of the site, {footprint_m:g}, which is '
                            'for the largest robot')
        result.append(RobotKind(name, names, radius_m, footprint, description,
                                _reach_in(name, told), _loaded_in(name, told)))
    return tuple(result)


def _loaded_in(name: str, entry: Mapping[str, Json]) -> LoadedLimits:
    where = f'robot type {name}'
    limits = {key.removeprefix('loaded_'): number_in(where, entry, key, most, 0.05, most)
              for key, most in _LOADED_MAX.items() if key in entry}
    return LoadedLimits(**limits) if limits else NO_LIMITS


def _reach_in(name: str, entry: Mapping[str, Json]) -> Optional[Tuple[float, float]]:
    if 'reach_m' not in entry:
        return None
    given = entry['reach_m']
    ends = list(map(number_or_nan, given if isinstance(given, (list, tuple)) else (0.0, given)))
    if len(ends) != 2 or not 0.0 <= ends[0] <= ends[1] <= HEIGHT_MAX_M:
        raise SiteError(f'robot type {name}: reach_m is {given!r}: it must be a height from 0 to '
                        f'{HEIGHT_MAX_M:g} [m], or [lowest, highest]')
    return ends[0], ends[1]


def only_of(areas: Iterable[Area], kinds: Tuple[RobotKind, ...]) -> Only:
    """Return where not all robots may be; raises SiteError for an area for unknown kinds."""
    known = [kind.name for kind in kinds]
    result: Only = {}
    for area in areas:
        check_known(area.only, known, f'area {area.name} is only for',
                    ', which is not defined in `robots`')
        for node in area.nodes if area.only else ():
            result[node] = result.get(node, frozenset(known)).intersection(area.only)
    return result


def clearance_of(kinds: Tuple[RobotKind, ...], only: Only, nodes: int,
                 segments: List[Tuple[int, int]], sizes: Tuple[float, float]) -> Clearance:
    """Return the room at nodes and segments; sizes: footprint of the largest, and error [m]."""
    radius_m, error_m = sizes
    if not only:
        return 2.0 * (radius_m + error_m)

    def rooms(places: Iterable[Tuple[int, ...]]) -> np.ndarray:
        return np.asarray([largest_m(kinds, only, radius_m, place) + error_m for place in places])
    return Rooms(rooms((node,) for node in range(nodes)), rooms(segments))


def check_kinds(names: Tuple[str, ...], arcs: List[Tuple[int, int]],
                kinds: Tuple[RobotKind, ...], only: Only) -> None:
    """Raise SiteError for streets and nodes that nobody may use, or that cut off a kind."""
    def may(kind: Optional[str], node: int) -> bool:
        return node not in only or kind in only[node]
    if not only:
        return
    of_none = [f'{names[a]} - {names[b]}' for a, b in arcs
               if not any(may(kind.name, a) and may(kind.name, b) for kind in kinds)]
    if of_none:
        raise SiteError('lanes that no robot type may use, because they connect areas for '
                        f'different types: {some(of_none)}')
    for kind in (*(kind.name for kind in kinds), None):
        here = {node for node in range(len(names)) if may(kind, node)}
        check_connected(names, [(a, b) for a, b in arcs if here.issuperset((a, b))], here,
                        f'robots of the type {kind}' if kind else 'robots without a type')
