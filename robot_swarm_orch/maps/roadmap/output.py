# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns a finished layout into the content of a site file."""

from itertools import count
from math import floor, inf
from typing import Collection, List, Optional, Sequence

from robot_swarm_orch.maps.building import lane_speed_mps
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.roadmap.draft import Draft, NODE_PREFIX
from robot_swarm_orch.maps.roadmap.finishing import Layout
from robot_swarm_orch.maps.roadmap.narrow_key import narrow_places, narrow_width_m
from robot_swarm_orch.maps.roadmap.space import Space
from robot_swarm_orch.site.curves import is_curved
from robot_swarm_orch.site.format import number_or_nan
from robot_swarm_orch.site.narrow import NARROW_MPS
from robot_swarm_orch.util.documents import Document, Json


def site_mapping(draft: Draft, space: Space, layout: Layout, parking: Sequence[int],
                 reserved: Collection[str] = ()) -> Document:
    """
    Return the site of a layout whose first nodes are those of the draft.

    reserved: names not to give out, such as those of rejected places, which the editor keeps.
    """
    names, at = dict(enumerate(draft.nodes)), dict(draft.nodes)
    places = {name: draft.shelves[name].entry(*place) for name, place in draft.places.items()}
    unused = {prefix: (name for name in map((prefix + '{}').format, count(1))
                       if name not in at and name not in places and name not in reserved)
              for prefix in (NODE_PREFIX, 'park_')}
    for node in dict.fromkeys([*parking, *(node for pair in layout.lanes for node in pair)]):
        if node not in names:
            name = names[node] = next(unused['park_' if node in parking else NODE_PREFIX])
            at[name] = space.to_map(layout.points[node])
            if node in parking:
                places[name] = ['parking', name]
    edges: List[List[Json]] = []
    narrow_lanes: List[List[Json]] = []
    for pair, lane in layout.lanes.items():
        a, b = (names[node] for node in pair)
        width_m = narrow_width_m(draft, space, at[a], at[b], lane.row)
        before = None if lane.row is None else draft.edges[lane.row]
        edges.append([a, b, *_options(space.wide, at[a], at[b], lane.is_two_way, before,
                                      is_narrow=width_m is not None)])
        if width_m is not None:
            narrow_lanes.append([a, b, width_m])
    gaps = narrow_places(draft, space, {name for row in narrow_lanes for name in row[:2]})
    narrow = {'lanes': narrow_lanes, **({'places': gaps} if gaps else {})}
    used = {name for row in edges for name in row[:2]}
    return {**draft.rest, 'nodes': {name: list(at[name]) for name in at if name in used},
            'edges': edges, 'places': places,
            **({'headings': draft.headings} if draft.headings else {}),
            **({'narrow': narrow} if narrow_lanes else {})}


def _options(space: Space, a: Point, b: Point, is_two_way: bool,
             before: Optional[List[Json]], is_narrow: bool) -> List[Json]:
    """Return direction, speed limit and free width of a lane; before: its row in the draft."""
    if before is not None and is_curved(before):
        return before[2:]
    limits = [number_or_nan(item) for item in (before or [])[3:] if not isinstance(item, dict)]
    speed_mps = min([*limits, lane_speed_mps(space.floor, a, b)])
    way = 'both' if is_two_way else 'oneway'
    if is_narrow:  # a limit would replace that of narrow lanes, even if it is higher
        return [way, speed_mps] if limits or speed_mps < NARROW_MPS else [way]
    start, end = space.from_map(a), space.from_map(b)
    free_m = [max(0, floor(100.0 * width_m)) / 100.0
              for width_m in (space.free_m(start, end), space.free_m(end, start))]
    return [way, *[speed_mps] * (speed_mps != inf), {'free_m': free_m}]
