# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Proposes small edits of a roadmap that give it a node at a point; the caller validates them."""

from itertools import count
from math import dist, inf
from typing import (
    AbstractSet, Dict, Iterable, Iterator, List, NamedTuple, Optional, Sequence, Set, Tuple)

import numpy as np
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.lock_sets import point_segment_m, ROUNDING_M
from robot_swarm_orch.util.graphs import components

Point = Tuple[float, float]
Arc = Tuple[str, str]

SPUR_MAX_M = 5.0
"""The longest dead end that is added for a place."""

_SPURS_TRIED = 8
_DETOUR_CLEARANCES = 3.5  # traffic must get around removed nodes within this distance of them
_STRAIGHT_M = 0.01


class Lanes(NamedTuple):
    """A roadmap by node names. arcs: the speed limit of each direction [m/s], or inf."""

    nodes: Dict[str, Point]
    arcs: Dict[Arc, float]

    @classmethod
    def of(cls, site: Site) -> 'Lanes':
        """Return the nodes of a site, and its lanes on the floor."""
        names = site.node_names
        return cls({names[node]: tuple(site.xy[node].tolist()) for node in site.points},
                   {(names[a], names[b]): site.speed_mps(a, b) for a in site.points
                    for b in site.successors[a] if site.is_street(a, b)})

    def unused_name(self, wanted: str) -> str:
        """Return a name for a new node."""
        names = (f'{wanted}_{number}' if number > 1 else wanted for number in count(1))
        return next(name for name in names if name not in self.nodes)

    def near(self, point: Point, within_m: float) -> Set[str]:
        """Return the nodes that are closer to a point than a distance."""
        return {name for name, at in self.nodes.items() if dist(at, point) < within_m - ROUNDING_M}

    def passing(self, point: Point, within_m: float) -> List[Arc]:
        """Return the lanes that are closer to a point than a distance, each once."""
        lanes = sorted({(min(arc), max(arc)) for arc in self.arcs})
        ends = np.reshape([self.nodes[name] for lane in lanes for name in lane], (-1, 2, 2))
        away_m = point_segment_m(np.array(point), ends[:, 0], ends[:, 1])
        return [lanes[index] for index in np.flatnonzero(away_m < within_m)]

    def neighbors(self, names: AbstractSet[str]) -> Set[str]:
        """Return the other nodes that share a lane with these."""
        return {name for arc in self.arcs if not names.isdisjoint(arc) for name in arc} - names

    def without(self, names: AbstractSet[str]) -> 'Lanes':
        """Return the roadmap without some nodes and their lanes."""
        return Lanes({name: at for name, at in self.nodes.items() if name not in names},
                     {arc: mps for arc, mps in self.arcs.items() if names.isdisjoint(arc)})

    def through(self, name: str, point: Point, lanes: Iterable[Arc] = (),
                replaced: AbstractSet[str] = frozenset()) -> 'Lanes':
        """Return the roadmap with a node that splits some lanes, and replaces some nodes."""
        split = {arc for a, b in lanes for arc in ((a, b), (b, a))}
        arcs: Dict[Arc, float] = {}
        for arc, mps in self.arcs.items():
            a, b = (name if end in replaced else end for end in arc)
            for part in ((a, name), (name, b)) if arc in split else ((a, b),):
                if part[0] != part[1]:
                    arcs[part] = min(mps, arcs.get(part, inf))
        return Lanes({**self.without(replaced).nodes, name: point}, arcs)

    def straightened(self, names: Iterable[str]) -> Optional['Lanes']:
        """Return the same lanes without some nodes; None if one is a junction, bend or end."""
        lanes = self
        for name in sorted(names):
            ends, arcs = sorted(lanes.neighbors({name})), lanes.arcs
            if len(ends) != 2 or point_segment_m(
                    *np.array([lanes.nodes[one] for one in (name, *ends)])) > _STRAIGHT_M:
                return None
            lanes = lanes.without({name})
            lanes.arcs.update({(a, b): min(arcs[a, name], arcs[name, b])
                               for a, b in (ends, ends[::-1])
                               if (a, name) in arcs and (name, b) in arcs})
        return lanes


def edits_for(lanes: Lanes, name: str, point: Point, clearance_m: float) -> Iterator[Lanes]:
    """Yield roadmaps with a new node at a point, those that disturb traffic least first."""
    near = lanes.near(point, clearance_m)
    yield from _connected(lanes, name, point, clearance_m)  # small robot types need less room
    if near:
        if (straight := lanes.straightened(near)) is not None:
            yield from _connected(straight, name, point, clearance_m)
        if _has_detour(lanes, near, lanes.near(point, _DETOUR_CLEARANCES * clearance_m)):
            yield from _connected(lanes.without(near), name, point, clearance_m)
        yield lanes.through(name, point, lanes.passing(point, 0.5 * clearance_m), near)
    elif beside := lanes.passing(point, clearance_m):
        yield lanes.through(name, point, beside)


def _connected(lanes: Lanes, name: str, point: Point, clearance_m: float) -> Iterator[Lanes]:
    """Yield roadmaps in which lanes lead through a point, or else a dead end leads to it."""
    if crossed := lanes.passing(point, 0.5 * clearance_m):
        yield lanes.through(name, point, crossed)
        return
    # Beside a lane, a long dead end would run along that lane, and block it all the way.
    reach_m = 1.5 * clearance_m if lanes.passing(point, clearance_m - ROUNDING_M) else SPUR_MAX_M
    starts: List[Tuple[Point, str, Sequence[Arc]]] = [
        (lanes.nodes[node], node, ()) for node in sorted(lanes.near(point, reach_m))]
    for a, b in lanes.passing(point, reach_m):
        foot = _foot(point, lanes.nodes[a], lanes.nodes[b])
        if not lanes.near(foot, clearance_m):
            starts.append((foot, lanes.unused_name(f'{name}_entry'), [(a, b)]))
    for at, start, split in sorted(starts, key=lambda one: dist(one[0], point))[:_SPURS_TRIED]:
        nodes, arcs = lanes.through(start, at, split)
        mps = min((mps for arc, mps in arcs.items() if start in arc), default=inf)
        yield Lanes({**nodes, name: point}, {**arcs, (start, name): mps, (name, start): mps})


def _foot(point: Point, start: Point, end: Point) -> Point:
    """Return the nearest point of a lane."""
    along = np.subtract(end, start)
    part = np.clip(np.subtract(point, start) @ along / (along @ along), 0.0, 1.0)
    x_m, y_m = np.round(start + part * along, 4).tolist()
    return x_m, y_m


def _has_detour(lanes: Lanes, removed: Set[str], around: Set[str]) -> bool:
    """Return whether the neighbors of some nodes reach each other through the nodes around."""
    neighbors = lanes.neighbors(removed)
    number = {name: index for index, name in enumerate(sorted((around | neighbors) - removed))}
    arcs = [(number[a], number[b]) for a, b in lanes.arcs if a in number and b in number]
    if len(neighbors) < 2 or not arcs:
        return False
    label = components(len(number), arcs, directed=True)
    return len({label[number[name]] for name in neighbors}) == 1
