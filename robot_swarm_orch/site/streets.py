# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What follows from how streets hang together: neighbours, junctions, bridges, and directions.

Directions say which way to drive on two-way streets, so that robots seldom meet head-on.

Where a person drew one-way streets, they rule. Elsewhere, as on a grid of free cells, a direction
is derived for every street: neighbouring parallel streets lead in opposite directions. It is a
cost for the planner only ("soft"): a robot may still drive against it where the way round is too
long, and safety never looks at it.

1.  *Streets.* At each node, edges that go straight on belong to one street.
2.  *Neighbours.* Parallel streets are cut across at regular intervals; those that follow each
    other in a cut are neighbours, and the more cuts say so, the more it matters.
3.  *Directions.* Neighbours get opposite directions, those that matter most first, as long as that
    contradicts nothing that was decided before (union-find with parity).

A bridge, an edge whose loss would part the roadmap, has no direction: there is no way round.
"""

from collections import Counter
from itertools import pairwise
from math import atan2, cos, hypot, pi, sin

from robot_swarm_orch.util.graphs import bridges

# Edges that part by less than this go straight on; streets within it are parallel [rad].
_STRAIGHT_RAD = pi / 9.0


def topology_of(count, arcs, zones=(), devices=()):
    """Return the fields of a Site that follow from its sorted arcs, free zones and devices."""
    successors, neighbours = neighbours_of(count, arcs)
    stubs = tuple(node for node, near in enumerate(neighbours) if len(near) == 1)
    junctions = list(junctions_of(successors, neighbours, set(stubs)))
    for zone in zones:
        for node in zone.doors + zone.spots:
            junctions[node] = node in zone.doors  # nobody waits in a door
    return {'successors': successors, 'stubs': stubs,
            'bridges': tuple(sorted(bridges(count, segments_of(arcs)))),
            '_junctions': with_doorways(junctions, devices), 'free_zones': zones,
            '_free_zone_at': {spot: zone for zone in zones for spot in zone.spots}}


def segments_of(arcs):
    """Return the lanes of some arcs regardless of direction, sorted, the smaller node first."""
    return sorted({(min(arc), max(arc)) for arc in arcs})


def neighbours_of(count, arcs):
    """Return the successors of each node (sorted), and its neighbours in either direction."""
    successors = [[] for _ in range(count)]
    neighbours = [set() for _ in range(count)]
    for a, b in arcs:
        successors[a].append(b)
        neighbours[a].add(b)
        neighbours[b].add(a)
    return tuple(map(tuple, successors)), neighbours


def junctions_of(successors, neighbours, stubs):
    """Return for each node whether streets part there, stubs and open ground aside."""
    both_ways = [{b for b in after if a in successors[b]} for a, after in enumerate(successors)]
    return tuple(len(near - stubs) >= 3 and sum(n not in stubs for n in after) >= 2
                 and not _is_open(sorted(two_way), both_ways)
                 for after, near, two_way in zip(successors, neighbours, both_ways))


def with_doorways(junctions, devices):
    """Return for each node whether to pass it without a stop: doorways count as junctions."""
    doorways = frozenset().union(*(device.nodes for device in devices))
    return tuple(is_junction or node in doorways for node, is_junction in enumerate(junctions))


def _is_open(near, both_ways):
    """Return whether two of a node's neighbours have another neighbour in common: a square."""
    return any(len(both_ways[a] & both_ways[b]) > 1
               for index, a in enumerate(near) for b in near[index + 1:])


def against_streets(xy, arcs):
    """
    Return the arcs (a, b) that lead against the direction derived for their street.

    xy: (N, 2) [m]. arcs: directed edges as pairs of nodes. Only two-way edges get a direction.
    """
    there = set(arcs)
    segments = segments_of(arcs)
    single = bridges(len(xy), segments)
    points = [tuple(map(float, point)) for point in xy]
    streets = _streets(points, [pair for pair in segments
                                if pair[::-1] in there and pair in there and pair not in single])
    headings = [_heading(points, street) for street in streets]
    forward = _directions(len(streets), _neighbours(points, streets, headings))
    against = set()
    for street, heading, is_forward in zip(streets, headings, forward):
        for a, b in zip(street, street[1:]):
            along = ((points[b][0] - points[a][0]) * cos(heading)
                     + (points[b][1] - points[a][1]) * sin(heading)) >= 0.0
            against.add((b, a) if along == is_forward else (a, b))
    return frozenset(against)


def _angle(points, a, b):
    return atan2(points[b][1] - points[a][1], points[b][0] - points[a][0])


def _off(one, two, turn=2.0 * pi):
    """Return how far two angles differ, which are the same after each `turn` [rad]."""
    return abs((one - two + turn / 2.0) % turn - turn / 2.0)


def _streets(points, segments):
    """Return the streets as lists of nodes."""
    follows = _straight_on(points, segments)
    left, result = set(segments), []
    for pair in segments:
        if pair not in left:
            continue
        left.remove(pair)
        street = list(pair)
        for _ in range(2):
            street.reverse()
            while (after := follows.get((street[-2], street[-1]))) is not None and (
                    pair := tuple(sorted((street[-1], after)))) in left:
                left.remove(pair)
                street.append(after)
        result.append(street)
    return result


def _straight_on(points, segments):
    """Return {(a, b): c}: from a through b the street goes on to c."""
    near = {}
    for a, b in segments:
        there, back = _angle(points, a, b), _angle(points, b, a)
        near.setdefault(a, []).append((b, back, there))
        near.setdefault(b, []).append((a, there, back))
    follows = {}
    for node, ends in near.items():
        pairs = sorted((off, a, c) for i, (a, toward, _) in enumerate(ends)
                       for c, _, away in ends[i + 1:]
                       if (off := _off(toward, away)) < _STRAIGHT_RAD)
        used = set()
        for off, a, c in pairs:
            if a not in used and c not in used:
                used.update((a, c))
                follows[a, node], follows[c, node] = c, a
    return follows


def _heading(points, street):
    """Return the heading of a street from end to end, in 0 to pi [rad]."""
    ends = (street[0], street[-1]) if street[0] != street[-1] else street[:2]
    return _angle(points, *ends) % pi


def _neighbours(points, streets, headings):
    """Return {(street, street): in how many cuts they follow each other}."""
    nearest_m = min((hypot(points[a][0] - points[b][0], points[a][1] - points[b][1])
                     for street in streets for a, b in zip(street, street[1:])), default=1.0)
    cuts = {}
    for index, (street, heading) in enumerate(zip(streets, headings)):
        family = round(heading / _STRAIGHT_RAD) % round(pi / _STRAIGHT_RAD)
        ux, uy = cos(family * _STRAIGHT_RAD), sin(family * _STRAIGHT_RAD)
        for node in set(street):
            x, y = points[node]
            cuts.setdefault((family, round((x * ux + y * uy) / nearest_m)), []).append(
                (y * ux - x * uy, index))
    return Counter((min(one, two), max(one, two)) for cut in cuts.values()
                   for (_, one), (_, two) in pairwise(sorted(cut)) if one != two)


def _directions(count, neighbours):
    """Return for each street whether it leads along its heading."""
    parent, flipped = list(range(count)), [False] * count

    def root(street):
        """Return the street that stands for a group, and whether this one leads against it."""
        flip = False
        while parent[street] != street:
            flip ^= flipped[street]
            street = parent[street]
        return street, flip

    for (one, two), _ in sorted(neighbours.items(), key=lambda item: (-item[1], item[0])):
        (first, flip_one), (second, flip_two) = root(one), root(two)
        if first != second:
            parent[max(first, second)] = min(first, second)
            flipped[max(first, second)] = not flip_one ^ flip_two
    return [not root(street)[1] for street in range(count)]
