# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site as map data for clients: nodes, lanes, places, racks, areas, aisles and free zones."""

from typing import List

from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import aisle_names, floors_of
from robot_swarm_orch.util.documents import Document


def tell_site(site: Site) -> Document:
    """
    Return a site as values for JSON; lengths in metres, in the map frame.

    Streets and held nodes name nodes by their number, the index in `nodes`. A robot may hold
    numbers beyond those: they are crossings of streets, and nowhere to be drawn.
    """
    real = range(site.real_count)
    return {
        **({'footprints': _footprints(site)} if site.has_polygons else {}),
        **({'levels': sorted(set(site.levels.values()))} if site.levels else {}),
        'name': site.name, 'hash': f'{site.hash:016x}',
        'bounds': [round(value, 3) for value in site.bounds],
        'footprint_radius_m': site.footprint_radius_m,
        'nodes': [[round(x, 3), round(y, 3)] for x, y in site.xy[:site.real_count].tolist()],
        'node_names': list(site.node_names[:site.real_count]),
        'streets': _streets(site, real),
        'places': [{'place': place.name, 'kind': place.kind.name.lower(), 'node': place.node,
                    **({} if place.height_m is None else {'height_m': place.height_m}),
                    **({} if place.side is None else {'side': place.side})}
                   for _, place in sorted(site.places.items())],
        'deep_lanes': [{'lane': lane.name, 'access': 'fifo' if lane.is_fifo else 'lifo',
                        'places': list(lane.places)} for lane in site.deep_lanes.values()],
        'racks': [[round(value, 3) for value in rack] for rack in site.racks.tolist()],
        'areas': [{'area': area.name, 'nodes': sorted(filter(site.is_point, area.nodes)),
                   'robots_max': area.robots_max or None} for area in site.areas],
        'aisles': [{'area': name, 'nodes': sorted(aisle.nodes)}
                   for name, aisle in aisle_names(site).items()],
        'floors': [{'area': one.name, 'nodes': sorted(one.nodes)} for one in floors_of(site)],
        'free_zones': [{'zone': zone.name, 'polygon': [
            [round(x, 3), round(y, 3)] for x, y in zone.polygon]} for zone in site.free_zones]}


def _footprints(site: Site) -> List[Document]:
    """Return the body of each robot type, then that of all other robots; the first match holds."""
    return [{'names': list(kind.names), 'radius_m': kind.footprint_radius_m,
             **({'empty': [list(corner) for corner in kind.footprint.empty],
                 'loaded': [list(corner) for corner in kind.footprint.loaded]}
                if kind.footprint else {})}
            for kind in site.robot_kinds] + [{'names': ['*'], 'radius_m': site.untyped_radius_m}]


def _streets(site: Site, real: range) -> List[List[int]]:
    """Return [a, b, 1 if it is driven both ways, else 0] of each street."""
    return [[a, b, int(site.is_edge(b, a))] for a in real for b in site.successors[a]
            if a < b or not site.is_edge(b, a)]
