# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Rack levels and sides: what a robot needs to know to serve one of several places at a node.

A side is as the robot sees it. It names the same shelf only if robots always face the same way.
"""

from functools import lru_cache
from typing import Dict, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.domain.action_parameters import Parameters, parameters_of
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.vehicles.driving_rules import angle_between

_SAME_WAY_RAD = 0.75  # yaws this close have the same shelf on their left


def with_position(site: Site, place: str, parameters: Parameters) -> Parameters:
    """Return the parameters of a pick or drop with its place's, named as in VDA 5050."""
    found = site.places.get(place)
    pairs = (('height', found.height_m), ('side', found.side)) if found else ()
    own = {name: value for name, value in pairs if value is not None}
    return parameters_of({**dict(parameters), **own}) if own else parameters


def types_out_of_reach(site: Site, places: Tuple[str, ...]) -> FrozenSet[str]:
    """Return the robot types that reach none of some places."""
    heights_m = {site.places[name].height_m for name in places}
    return frozenset(kind.name for kind in site.robot_kinds
                     if heights_m and not any(map(kind.reaches, heights_m)))


def facing_rad(site: Site, node: int) -> Optional[float]:
    """Return the yaw of every robot that works at a node, None if that can differ [rad]."""
    yaws: List[float] = []
    for kind, barred in site.barred_by_kind.items():
        if node in barred:
            continue
        rules = site.driving_of_kind(kind)
        heading = rules.heading_at(node)
        if heading and heading.tolerance_rad <= _SAME_WAY_RAD:
            yaws.append(heading.yaw_rad)
        else:
            yaws += rules.yaws_at(node) or [
                rules.yaw_rad(before, node) for before in predecessors(site).get(node, ())
                if before not in barred and rules.is_open(before, node)]
    is_fixed = yaws and not any(swaps_sides(yaw, yaws[0]) for yaw in yaws)
    return yaws[0] if is_fixed else None


@lru_cache(maxsize=1)
def predecessors(site: Site) -> Dict[int, List[int]]:
    """Return the nodes from which a lane leads to each node."""
    found: Dict[int, List[int]] = {}
    for node in site.points:
        for after in site.successors[node]:
            found.setdefault(after, []).append(node)
    return found


def side_yaws_rad(site: Site) -> Dict[str, Optional[float]]:
    """Return `facing_rad` for each place with a side."""
    sided = [name for name, place in site.places.items() if place.side]
    yaws_rad = {node: facing_rad(site, node) for node in site.nodes_of(sided)}
    return {name: yaws_rad[site.places[name].node] for name in sided}


def swaps_sides(yaw_rad: Optional[float], other_rad: Optional[float]) -> bool:
    """Return whether robots with two yaws have different shelves on their left."""
    return (yaw_rad is not None and other_rad is not None
            and angle_between(yaw_rad, other_rad) > _SAME_WAY_RAD)


def check_sides(site: Site) -> None:
    """Raise SiteError for places whose side depends on where a robot comes from."""
    unclear = [name for name, yaw_rad in side_yaws_rad(site).items() if yaw_rad is None]
    if unclear:
        raise SiteError(f'left and right are ambiguous at {some(unclear)}, '
                        'because robots can face more than one way there: give these places a '
                        'heading for all robots under `headings`, or make the aisle one-way',
                        {site.node_names[node] for node in site.nodes_of(unclear)})
