# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds a robot's node on the roadmap from its pose and its reserved nodes."""

from typing import Iterable, List, Tuple

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.types import Nodes, Pose

# How far a robot may stray from a node, or from its edge, by slip or a late command, and still
# help itself [m]; beside an edge no faster than this [m/s].
STRAY_M = 0.3
STRAY_MPS = 0.5


def locate(roadmap: Roadmap, held: Iterable[int], pose: Pose, tolerance_m: float,
           towards: int = -1, strayed: bool = False) -> Nodes:
    """
    Return the track of a robot that stands somewhere inside the nodes it holds; () if outside.

    Either one node, or the two ends of the edge that it is on: in the direction that ends at the
    node `towards`, else in one that may be driven, else in the one that it faces. So a robot that
    rolled past its goal drives back to it, even on a one-way street: all of that way is its own.
    With `strayed`, one end of the edge must be held, and the rest may be missing.
    """
    owned, site = frozenset(held), roadmap.site
    real = sorted(filter(site.is_point, owned))
    for node in real:
        if roadmap.off_node_m(node, pose.x_m, pose.y_m) <= tolerance_m:
            return (node,)
    best: Tuple[float, ...] = ()
    chosen: Nodes = ()
    for a, b in _edges_at(roadmap, real):
        edge = roadmap.edge(a, b)
        along = edge.along_m(pose.x_m, pose.y_m)
        if (0.0 <= along <= edge.length_m
                and abs(edge.left_m(pose.x_m, pose.y_m)) <= tolerance_m
                and (strayed or owned.issuperset(edge.touched(along)))):
            rank = (b == towards, site.is_edge(a, b),
                    -abs(wrap_rad(edge.yaw_rad - pose.yaw_rad)))
            if rank > best:
                best, chosen = rank, (a, b)
    return chosen


def lanes_beside(roadmap: Roadmap, held: Iterable[int], pose: Pose) -> List[Nodes]:
    """Return the lanes between held nodes that a robot is alongside, the nearest first."""
    real = sorted(filter(roadmap.site.is_point, held))
    edges = [roadmap.edge(a, b) for a, b in _edges_at(roadmap, real)
             if a in real and b in real and roadmap.site.is_edge(a, b)]
    edges.sort(key=lambda edge: (round(abs(edge.left_m(pose.x_m, pose.y_m)), 3),
                                 abs(wrap_rad(edge.yaw_rad - pose.yaw_rad))))
    return [(edge.a, edge.b) for edge in edges
            if 0.0 <= edge.along_m(pose.x_m, pose.y_m) <= edge.length_m]


def node_below(roadmap: Roadmap, pose: Pose) -> Nodes:
    """Return the track of a robot that somebody put onto a node, whoever holds it; () if none."""
    return next(((node,) for node in roadmap.points_near(pose.x_m, pose.y_m, STRAY_M)
                 if roadmap.site.free_zone_at(node) is None), ())


def _edges_at(roadmap: Roadmap, nodes: List[int]) -> List[Tuple[int, int]]:
    """Return, in both directions and sorted, the edges that meet one of `nodes`."""
    site = roadmap.site
    pairs = {(a, b) for a in nodes for b in site.successors[a] if site.is_street(a, b)}
    pairs |= {(a, b) for b in nodes for a in roadmap.into(b)}
    return sorted(pairs | {(b, a) for a, b in pairs})
