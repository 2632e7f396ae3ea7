# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which nodes and lanes of a site survive a live change.

A node survives if it stays where it is, and every robot may go on standing there as it did. Any
other node is replaced: it is removed, so that robots leave it, and added again under a new id.
That one rule covers moved nodes, docks, free zones, no-turn nodes and access by robot type.
"""

from itertools import product
from typing import Dict, FrozenSet, Iterable, List, Mapping, Sequence, Set, Tuple

import numpy as np
from numpy.typing import ArrayLike
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.vehicles.driving_rules import angle_between, DrivingRules

BodyYaws = Mapping[str, Mapping[Tuple[int, ...], Tuple[float, ...]]]
"""See `Site.body_yaws`."""

_UM = 1e6  # micrometers in a meter
_SAME_RAD = 1e-4


def kept_nodes(old: Site, new: Site, robots: Iterable[str] = ()) -> Dict[int, int]:
    """Return {node of the new site: the same node of the old one}, for those that survive."""
    at = dict(zip(_positions(old), old.points))
    kept = {node: at[point] for node, point in zip(new.points, _positions(new)) if point in at}
    if old.docks or new.docks or old.free_zones or new.free_zones:
        kept = {node: was for node, was in kept.items() if _space(old, was) == _space(new, node)}
    for before, after in _type_pairs(old, new, robots):
        barred, will_be_barred = old.barred_by_kind[before], new.barred_by_kind[after]
        rules, new_rules = old.driving_of_kind(before), new.driving_of_kind(after)
        unfit, will_be_unfit = _unfit_for_loads(old, rules), _unfit_for_loads(new, new_rules)
        kept = {node: was for node, was in kept.items() if was in barred or (
            node not in will_be_barred and (was in unfit or node not in will_be_unfit)
            and (new_rules.may_turn(node) or not rules.may_turn(was)
                 and _are_among(rules.yaws_at(was), new_rules.yaws_at(node))))}
    for zone in new.free_zones:  # survives only as a whole
        if not kept.keys() >= zone.points.keys():
            kept = {node: was for node, was in kept.items() if node not in zone.spots}
    return kept


def is_beyond_earlier_releases(old: Site, new: Site) -> bool:
    """Return whether robots of earlier releases would go on with outdated docks or shapes."""
    return (old.has_polygons or new.has_polygons or old.docks != new.docks
            or list(map(_geometry, old.free_zones)) != list(map(_geometry, new.free_zones)))


def keeps_yaws(old: BodyYaws, new: BodyYaws, lane: Tuple[int, int]) -> bool:
    """Return whether each polygon type may go on having its body yaws on a lane (a, b), a < b."""
    pairs = [*((kind, kind) for kind in old.keys() & new.keys()),
             *product(old.keys() - new.keys(), new.keys() - old.keys())]  # perhaps renamed
    return all(_are_among(old[before].get(lane, ()), new[after].get(lane, ()))
               for before, after in pairs)


def _are_among(yaws: Sequence[float], allowed: Sequence[float]) -> bool:
    return all(any(angle_between(yaw, one) < _SAME_RAD for one in allowed) for yaw in yaws)


def _rounded(points: ArrayLike) -> List[Tuple[int, int]]:
    return [(x, y) for x, y in np.round(np.multiply(points, _UM)).astype(np.int64).tolist()]


def _positions(site: Site) -> List[Tuple[int, int]]:
    return _rounded(site.xy[:site.real_count])


def _space(site: Site, node: int) -> object:
    """Return the dock or free zone in which a robot may be while it reserves only a node."""
    zone = site.free_zone_at(node)
    return _geometry(zone) if zone else {
        (dock.place, dock.way_m, dock.margin_m, dock.only) for dock in site.docks_at(node)}


def _geometry(zone: FreeZone) -> object:
    return (zone.name, _rounded(zone.polygon), zone.speed_mps, zone.clearance_m,
            sorted(_rounded(list(zone.points.values()))))


def _type_pairs(old: Site, new: Site, robots: Iterable[str]) -> Set[Tuple[str, str]]:
    """Return the types that a robot may have before and after the change; '' for none."""
    def type_of(site: Site, robot: str) -> str:
        kind = site.kind_of_robot(robot)
        return kind.name if kind else ''
    pairs = {(type_of(old, robot), type_of(new, robot)) for robot in robots}
    names = old.barred_by_kind.keys() & new.barred_by_kind.keys()
    return pairs.union((name, name) for name in names if name or not pairs)


def _unfit_for_loads(site: Site, rules: DrivingRules) -> FrozenSet[int]:
    """Return the nodes that a robot with a load cannot leave."""
    return frozenset(a for a, _ in rules.empty_only
                     if not any(rules.loaded.is_open(a, b) for b in site.successors[a]))
