# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Whether a drawing makes a site that robots can drive: what is refused, with the nodes named.

Lock sets keep robots from touching on any drawing (`lock_sets.py`), so most of what is refused
here is not a danger but a trap: ways that nobody could drive, or that robots could not leave.
docs/reference/site_format.md lists it all.
"""

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.doorways import with_cabins
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.lock_sets import (
    BESIDE_MAX, close_nodes, rooms_of, segment_segment_m, touched)
from robot_swarm_orch.util.graphs import components

# Importers round points to 0.1 mm, so a street may be that much nearer to a rack [m].
_RACK_ROUNDING_M = 1e-3


class TooClose(SiteError):
    """Nodes or lanes leave too little room for robots of this size."""


def check_apart(names, xy, clearance_m):
    """Raise SiteError naming the nodes at which two robots could not stand at once."""
    close = close_nodes(xy, clearance_m)
    if close:
        rooms = rooms_of(clearance_m, len(xy), 0)
        fault = ('at which two footprints would overlap, with position and yaw error (a robot '
                 'needs its full circle where it may turn)' if rooms.bodies is not None else
                 f'closer than {rooms.nodes[list(close[0])].sum():.3f} m (twice the sum of '
                 'footprint radius and pose error)')
        raise TooClose(f'nodes {fault}: ' + some(f'{names[a]} and {names[b]}' for a, b in close),
                       {names[node] for pair in close for node in pair})


def check_connected(names, arcs, among=None, who='robots'):
    """
    Raise SiteError naming the nodes that cannot be reached from and to the rest.

    among: the nodes that count, None: all. who: what robots these are.
    """
    label = components(len(names), arcs, directed=True)
    nodes = np.arange(len(names)) if among is None else np.asarray(sorted(among), dtype=int)
    largest = np.bincount(label[nodes]).argmax() if len(nodes) else 0
    lost = [names[node] for node in nodes[label[nodes] != largest]]
    if lost:
        raise SiteError(f'{who} cannot both reach and leave the nodes ' + some(lost)
                        + ': add edges, or check the directions of one-way lanes', lost)


def check_streets(names, xy, segments, clearance_m, racks, sensed_m=None):
    """
    Raise SiteError for streets that lead through a node of others, or through a rack.

    clearance_m: a lock_sets.Clearance. Nearer than half of it, a body covers a point.
    sensed_m: by segment, how much nearer racks may be, since robots steer by their lidar there.
    """
    half_m = rooms_of(clearance_m, len(xy), len(segments)).segments
    starts, ends = _ends(xy, segments)
    near = touched(xy, starts, ends, half_m)
    others = (np.asarray(segments)[near[:, 0]] != near[:, 1:]).all(axis=1)
    through = [(segments[index], node) for index, node in near[others].tolist()]
    if through:
        raise SiteError(
            'lanes that pass through an unrelated node: ' + some(
                f'{names[a]} - {names[b]} through {names[node]}' for (a, b), node in through)
            + ': split the lane at that node, or move the node aside',
            {names[node] for pair, node in through for node in (*pair, node)})
    if sensed_m:
        half_m = half_m - [sensed_m.get(tuple(segment), 0.0) for segment in segments]
    found = _through_racks(starts, ends, racks, half_m)
    if found:
        hit = [segments[index] for index in found]
        raise TooClose(
            f'lanes closer than {half_m[found[0]]:.3f} m (footprint radius plus pose error) to a '
            'rack: '
            + some(f'{names[a]} - {names[b]}' for a, b in hit)
            + ': move the lane, correct the rack, or list the lane in `narrow`',
            {names[n] for pair in hit for n in pair})


def _ends(xy, segments):
    pairs = np.asarray(segments, dtype=int).reshape(-1, 2)
    return xy[pairs[:, 0]], xy[pairs[:, 1]]


def _through_racks(starts, ends, racks, half_m):
    """Return the ascending indices of the segments that come too near to a rack."""
    near_m = half_m - _RACK_ROUNDING_M
    low = np.minimum(starts, ends) - near_m[:, None]
    high = np.maximum(starts, ends) + near_m[:, None]
    found = set()
    for x0, y0, x1, y1 in racks:
        close = np.flatnonzero((high > (x0, y0)).all(axis=1) & (low < (x1, y1)).all(axis=1))
        if not len(close):
            continue
        a, b = starts[close], ends[close]
        corners = np.asarray([(x0, y0), (x1, y0), (x1, y1), (x0, y1)])
        gap = np.minimum.reduce([segment_segment_m(a, b, one[None], two[None])
                                 for one, two in zip(corners, np.roll(corners, -1, axis=0))])
        within = ((a > (x0, y0)) & (a < (x1, y1))).all(axis=1)
        found.update(close[(gap < near_m[close]) | within].tolist())
    return sorted(found)


def check_locks(names, segments, arcs, locks, starts=(), devices=()):
    """
    Raise SiteError for lock sets that are too large, and for pairs of nodes that are a trap.

    starts: nodes of places, at which robots may be put. devices: the site's; `locks` are without
    the nodes that cabins have on other levels, which do not count against the limit.
    """
    large = [(pair, len(lock) - 2) for pair, lock in zip(segments, locks)
             if len(lock) - 2 > BESIDE_MAX]
    if large:
        raise SiteError(
            f'lanes that would lock more than {BESIDE_MAX} nodes and crossings besides their '
            'ends: ' + some(f'{names[a]} - {names[b]} ({count})' for (a, b), count in large)
            + ': one robot on such a lane would block all of them; add nodes where it crosses '
            'other lanes, or move it farther away', {names[n] for pair, _ in large for n in pair})
    traps = _traps(len(names), arcs, dict(zip(segments, with_cabins(locks, devices))),
                   frozenset(starts))
    if traps:
        raise SiteError(
            'two robots could never leave the nodes ' + some(
                f'{names[p]} and {names[q]}' for p, q in traps)
            + ': every exit of one passes too close to the other. Move one node away, change the '
            'angle of its lane, or give it another exit',
            {names[node] for pair in traps for node in pair})


def _traps(count, arcs, locks, starts):
    """
    Return the pairs of nodes of which each closes all ways out of the other.

    Two robots that stand there wait for each other for ever, and no other robot can help. A pair
    counts only if both could get there: one drives in while the other stands there, or both were
    put there. On a roadmap of two nodes there is nowhere else to go, so it has no traps.
    """
    closing, entries = [None] * count, [[] for _ in range(count)]
    for a, b in arcs:
        lock = frozenset(locks[min(a, b), max(a, b)])
        closing[a] = lock if closing[a] is None else closing[a] & lock
        entries[b].append(lock)

    def meet(p, q):
        return (any(q not in lock for lock in entries[p])
                or any(p not in lock for lock in entries[q]) or starts.issuperset((p, q)))
    return [(p, q) for p in range(count) for q in sorted(closing[p] or ())
            if p < q < count and p in (closing[q] or ()) and meet(p, q) and count > 2]
