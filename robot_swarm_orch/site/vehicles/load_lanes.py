# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the lanes that a robot type may drive only without a load."""

from dataclasses import replace
from typing import Collection, FrozenSet, Mapping, Sequence

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.site.model import PlaceKind
from robot_swarm_orch.site.vehicles.driving_format import Layout
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules, Lane
from robot_swarm_orch.site.vehicles.swept_bodies import Spot
from robot_swarm_orch.util.graphs import components


def with_load_lanes(kind: str, rules: DrivingRules, narrow: Collection[Spot], layout: Layout,
                    rides: Collection[Lane], only: Mapping[int, FrozenSet[str]],
                    zones: Sequence[FreeZone]) -> DrivingRules:
    """
    Return a type's rules with all of its empty-only lanes.

    These are the ones that the file names, those where the load would touch a rack (`narrow`),
    and those that lead only to such lanes, so that no route or push can strand a loaded robot.
    Raises SiteError if a load could not get from every station and storage place to every other.
    """
    if not narrow and not rules.empty_only:
        return rules
    names, spots = layout.names, frozenset(narrow)
    nodes = {node for node in range(len(names)) if kind in only.get(node, (kind,))}
    lanes = {lane for lane in (*layout.lanes, *rides)
             if nodes.issuperset(lane) and rules.is_open(*lane)}
    closed = {(a, b) for a, b in lanes if (a, b) in rules.empty_only
              or not spots.isdisjoint(((a,), (b,), (min(a, b), max(a, b))))}
    label = components(len(names), sorted(lanes - closed), directed=True)
    with_loads = {place.node: place.name for place in layout.places.values()
                  if place.kind in (PlaceKind.STORAGE, PlaceKind.STATION)}
    with_loads.update((door, f'the free zone {zone.name} ({names[door]})')
                      for zone in zones for door in zone.doors)
    needed = sorted(nodes.intersection(with_loads))
    main = np.bincount(label[needed or sorted(nodes)]).argmax()
    lost = [node for node in needed if label[node] != main or (node,) in spots]
    if lost:
        who = f'robots of the type {kind}' if kind else 'robots'
        cause = ('the load, with position and yaw error, touches a rack at: '
                 + some(' - '.join(names[node] for node in spot) for spot in sorted(spots))
                 + '. Forbid turning there, move the lane or the rack' if spots else
                 'the lanes in `empty_only` cut it off. Add another lane')
        raise SiteError(
            f'{who} cannot carry a load to and from {some(with_loads[node] for node in lost)}: '
            f'{cause}, or put the place into an area that is `only` for other robot types',
            [names[node] for node in lost])
    return replace(rules, empty_only=frozenset(closed).union(
        (a, b) for a, b in lanes if label[a] != main or label[b] != main))
