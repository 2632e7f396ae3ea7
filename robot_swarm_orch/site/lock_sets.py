# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which nodes of a roadmap must be held to drive a segment, and from where each may be let go.

Two robots, each the circle of radius R + e around its centre, touch only if their centres come
closer than the clearance 2 (R + e). Robots stand at nodes and drive along straight segments, so:

- the lock set of a segment is its two ends and every node closer than the clearance to it;
- two segments that come closer than the clearance without a common lock node get a conflict node
  of their own: a number to hold, with no place where a robot could stand;
- on the way from a to b, a locked node n may be let go from the distance s on, if from there on
  the centre keeps the clearance to n itself and to every segment that locks n but not b.

Why no two bodies touch: let robot 1 enter its segment E (to b) last, with all of E's lock set in
hand, while robot 2 is on F (to d) and so holds d. Then d is not in E's lock set. Whatever E and F
both lock, robot 2 has let go by then, and the third rule for F promises the clearance to E from
there on, because E locks that node but not d. If they lock nothing in common, the second rule
keeps them apart. A robot at rest is the case of a segment that is one point.

Where only small robots may be, R is theirs: `Rooms` has R + e of the largest robot for each node
and segment, and the clearance between two of them is the sum of both.

With polygon footprints these circles only find candidates, and `Bodies` decides which of them can
touch. The argument is the same with "swept bodies overlap" for "closer than the clearance".
"""

from itertools import chain, combinations_with_replacement, compress
from math import inf
from typing import NamedTuple, Optional, Protocol, Union

import numpy as np
from robot_swarm_orch.errors import SiteError
from scipy.spatial import cKDTree

# Lengths below this are rounding, not geometry [m].
ROUNDING_M = 1e-6
# As many nodes and crossings may a segment lock beside its ends: so a report stays short for each
# edge of its horizon, and one robot closes no whole aisle.
BESIDE_MAX = 6
# So many pairs of segment and locked node are worked on at once: some 100 MB.
_AT_ONCE = 200_000
# Pairs of neighbours that one step of loading may compare. Their number grows with the square of
# what is drawn on top of each other; a roadmap that can be driven has some tens for each node.
PAIRS_MAX = 20_000_000
_CLOSE_NODES_MAX = 1_000_000  # beyond 20 for each node


class Bodies(Protocol):
    """The swept bodies within the rooms; places are the nodes, then the segments."""

    def meet(self, places: np.ndarray, others: np.ndarray) -> np.ndarray:
        """Return for each pair of places whether robots there could touch."""

    def clear_from_m(self, rays: np.ndarray, places: np.ndarray, others: np.ndarray) -> np.ndarray:
        """Return from where on rays along segments a body stays clear of other places."""


class Rooms(NamedTuple):
    """How much room the largest robot needs round its centre, at each node and segment [m]."""

    nodes: np.ndarray
    segments: np.ndarray
    bodies: Optional[Bodies] = None


Clearance = Union[float, Rooms]
"""One distance between any two centres [m], or what each of the two needs."""


def rooms_of(clearance_m: Clearance, nodes: int, segments: int) -> Rooms:
    """Return a clearance as the room at so many nodes and segments."""
    if isinstance(clearance_m, Rooms):
        return clearance_m
    return Rooms(np.full(nodes, 0.5 * clearance_m), np.full(segments, 0.5 * clearance_m))


def point_segment_m(points, starts, ends):
    """
    Return distances between points and segments [m].

    All arguments are arrays (..., 2) that broadcast against each other.
    """
    along = ends - starts
    squared = np.maximum(np.sum(along * along, axis=-1), 1e-18)
    part = np.clip(np.sum((points - starts) * along, axis=-1) / squared, 0.0, 1.0)
    gap = points - (starts + part[..., None] * along)
    return np.hypot(gap[..., 0], gap[..., 1])


def _side(a, b, c):
    """Return twice the signed area of the triangles a, b, c."""
    return ((b[..., 0] - a[..., 0]) * (c[..., 1] - a[..., 1])
            - (b[..., 1] - a[..., 1]) * (c[..., 0] - a[..., 0]))


def segment_segment_m(a, b, c, d):
    """Return distances between segments a-b and c-d [m]; arrays (K, 2) each."""
    ends = np.minimum.reduce([point_segment_m(a, c, d), point_segment_m(b, c, d),
                              point_segment_m(c, a, b), point_segment_m(d, a, b)])
    cross = (_side(a, b, c) * _side(a, b, d) < 0) & (_side(c, d, a) * _side(c, d, b) < 0)
    return np.where(cross, 0.0, ends)


def _check_pairs(count, count_max=PAIRS_MAX):
    """Raise SiteError before so many pairs are listed that memory runs out."""
    if count > count_max:
        raise SiteError(f'too many nodes or lanes are close together: {count:,} pairs would have '
                        f'to be compared, and the limit is {count_max:,}. Check that coordinates '
                        'are in meters, and add nodes to long lanes')


def close_nodes(xy, clearance_m):
    """Return the pairs (a, b) of nodes closer than the clearance, sorted."""
    if len(xy) < 2:
        return []
    room_m, _, bodies = rooms_of(clearance_m, len(xy), 0)
    tree, near_m = cKDTree(xy), 2.0 * room_m.max() - ROUNDING_M
    _check_pairs(tree.count_neighbors(tree, near_m) // 2, _CLOSE_NODES_MAX + 20 * len(xy))
    pairs = sorted(tree.query_pairs(near_m))
    if bodies is not None and pairs:
        pairs = list(compress(pairs, bodies.meet(*np.asarray(pairs).T)))
    return [(a, b) for a, b in pairs
            if np.hypot(*(xy[b] - xy[a])) <= room_m[a] + room_m[b] - ROUNDING_M]


def lock_sets(xy, segments, clearance_m):
    """
    Return the lock set of each segment, and where the added conflict nodes lie.

    `xy` is (N, 2) [m]; `segments` are pairs of nodes, each undirected segment once. Conflict
    nodes are numbered from N. Returns a list of sorted tuples and an array (C, 2) [m].
    clearance_m: a Clearance.
    """
    if not segments:
        return [], np.zeros((0, 2))
    pairs = np.asarray(segments)
    starts, ends = xy[pairs[:, 0]], xy[pairs[:, 1]]
    rooms = rooms_of(clearance_m, len(xy), len(segments))
    index, node = touched(xy, starts, ends, rooms.segments, rooms.nodes).T
    meeting = _meeting(pairs, starts, ends, rooms.segments)
    if rooms.bodies is not None:
        meet = rooms.bodies.meet(len(xy) + index, node)
        index, node = index[meet], node[meet]
        meeting = compress(meeting, rooms.bodies.meet(
            *(len(xy) + np.asarray(meeting, dtype=int).reshape(-1, 2)).T))
    nodes, first = node.tolist(), np.searchsorted(index, np.arange(len(pairs) + 1)).tolist()
    locks = [tuple(nodes[one:two]) for one, two in zip(first, first[1:])]
    conflicts = []
    for one, two in meeting:
        if not set(locks[one]).intersection(locks[two]):
            number = len(xy) + len(conflicts)
            locks[one] += (number,)
            locks[two] += (number,)
            conflicts.append((starts[one] + ends[one] + starts[two] + ends[two]) / 4.0)
    return locks, np.asarray(conflicts).reshape(-1, 2)


def touched(xy, starts, ends, near_m, more_m=0.0):
    """
    Return (segment, node) for every node nearer than `near_m` to a segment, its ends too.

    An array (K, 2), sorted. near_m: for all segments, or for each. more_m: what is added to that
    for all nodes, or for each.
    """
    near_m = np.broadcast_to(near_m, len(starts))
    more_m = np.broadcast_to(more_m, len(xy))
    reach = np.hypot(*(ends - starts).T) / 2.0 + (near_m + more_m.max())
    tree, middles = cKDTree(xy), (starts + ends) / 2.0
    _check_pairs(int(tree.query_ball_point(middles, reach, return_length=True).sum()))
    near = tree.query_ball_point(middles, reach, return_sorted=True)
    index = np.repeat(np.arange(len(starts)), [len(nodes) for nodes in near])
    node = np.fromiter(chain.from_iterable(near), int, len(index))
    close = (point_segment_m(xy[node], starts[index], ends[index])
             < near_m[index] + more_m[node] - ROUNDING_M)
    return np.stack([index[close], node[close]], axis=1)


def _meeting(segments, starts, ends, room_m):
    """Return the sorted pairs of segments without a common end that come too close."""
    pairs = _candidates(starts, ends, 2.0 * room_m.max())
    one, two = segments[pairs[:, 0]], segments[pairs[:, 1]]
    pairs = pairs[((one != two) & (one != two[:, ::-1])).all(axis=1)]
    one, two = pairs.T
    close = (segment_segment_m(starts[one], ends[one], starts[two], ends[two])
             < room_m[one] + room_m[two] - ROUNDING_M)
    return sorted(map(tuple, np.sort(pairs[close], axis=1).tolist()))


def _candidates(starts, ends, near_m):
    """
    Return pairs of segments (K, 2), each once, among which are all that are nearer than `near_m`.

    The middles of such a pair are at most half of both lengths further apart. Segments are grouped
    by length, so that one long lane does not widen the search around all the short ones.
    """
    lengths, middles = np.hypot(*(ends - starts).T), (starts + ends) / 2.0
    _, scale = np.frexp(lengths + near_m + 1.0)
    groups = [(members, cKDTree(middles[members]), lengths[members].max() / 2.0)
              for members in (np.flatnonzero(scale == one) for one in np.unique(scale))]
    searches = [(one, two, one[2] + two[2] + near_m)
                for one, two in combinations_with_replacement(groups, 2)]
    _check_pairs(sum(one[1].count_neighbors(two[1], reach_m) // (1 + (one is two))
                     for one, two, reach_m in searches))
    found = []
    for one, two, reach_m in searches:
        if one is two:
            found.append(one[0][one[1].query_pairs(reach_m, output_type='ndarray')])
        else:
            near = one[1].sparse_distance_matrix(two[1], reach_m, output_type='ndarray')
            found.append(np.stack([one[0][near['i']], two[0][near['j']]], axis=1))
    return np.concatenate(found)


def release_distances(xy, segments, locks, clearance_m):
    """
    Return, for both directions of each segment, from where each locked node may be let go.

    The result maps (a, b) to {node: distance along a->b [m]} for every locked node but b.

    clearance_m: a Clearance.
    """
    if not segments:
        return {}
    lock_of = np.repeat(np.arange(len(locks)), [len(lock) for lock in locks])
    node = np.fromiter(chain.from_iterable(locks), int, len(lock_of))
    users = _Users(lock_of, node)
    ends, rooms = np.asarray(segments), rooms_of(clearance_m, len(xy), len(segments))
    ways = [np.concatenate([
        _release_m(xy, ends, users, lock_of[part], node[part], direction, rooms)
        for part in _parts(len(node))]) for direction in (1, -1)]
    forth, back = (iter(way.tolist()) for way in ways)
    result = {}
    for (a, b), lock in zip(segments, locks):
        result[a, b] = {n: way_m for n, way_m in zip(lock, forth) if n != b}
        result[b, a] = {n: way_m for n, way_m in zip(lock, back) if n != a}
    return result


def _parts(count):
    """Yield slices that are small enough to keep what is computed for each within some MB."""
    return (slice(start, start + _AT_ONCE) for start in range(0, count, _AT_ONCE))


class _Users:
    """Which segments lock a node; made of pairs (segment, node), sorted."""

    def __init__(self, lock_of, node):
        self._count = int(node.max()) + 1
        self._pairs = lock_of * self._count + node
        order = np.argsort(node, kind='stable')
        self._segments = lock_of[order]
        self._first = np.searchsorted(node[order], np.arange(self._count + 1))

    def of(self, nodes):
        """Return (index into nodes, segment) for each segment that locks each of the nodes."""
        start, counts = self._first[nodes], np.diff(self._first)[nodes]
        _check_pairs(int(counts.sum()))
        index = np.repeat(np.arange(len(nodes)), counts)
        step = np.arange(len(index)) - np.repeat(np.cumsum(counts) - counts, counts)
        return index, self._segments[start[index] + step]

    def lock(self, segments, nodes):
        """Return for each pair whether the segment locks the node."""
        pairs = segments * self._count + nodes
        at = np.searchsorted(self._pairs, pairs).clip(max=len(self._pairs) - 1)
        return self._pairs[at] == pairs


def _release_m(xy, ends, users, segment, node, direction, rooms):
    """
    Return the distances along segments after which a robot stays clear of locked nodes.

    segment, node: pairs of which the second is locked by the first. Clear of a node means: of
    itself, and of every segment that locks it but not the end that the robot drives to.
    """
    a, b = ends[segment][:, ::direction].T
    along = xy[b] - xy[a]
    length = np.sqrt((along * along).sum(axis=1))
    rays = np.hstack([xy[a], along / length[:, None]])
    last = np.zeros(len(node))
    real = np.flatnonzero(node < len(xy))

    def refined(circles_m, rows, others):
        """Return the distances of circles, or those of the swept bodies where they are less."""
        return circles_m if rooms.bodies is None else np.minimum(
            circles_m, rooms.bodies.clear_from_m(rays[rows], len(xy) + segment[rows], others))
    np.maximum.at(last, real, refined(_leaves_disc(
        rays[real], xy[node[real]], rooms.segments[segment[real]] + rooms.nodes[node[real]]),
        real, node[real]))
    index, user = users.of(node)
    avoid = ~users.lock(user, b[index])
    index, user = index[avoid], user[avoid]
    np.maximum.at(last, index, refined(_leaves_capsule(
        rays[index], xy[ends[user, 0]], xy[ends[user, 1]],
        rooms.segments[segment[index]] + rooms.segments[user]), index, len(xy) + user))
    return np.minimum(length, last)


def _leaves_capsule(rays, one, two, radius):
    """
    Return where rays leave for good all points within `radius` of a segment; -inf if never in.

    That set is convex (two discs and a rectangle), so a ray meets it in one interval. A ray is
    (x, y, and a direction of length 1); all arguments have a row for each.
    """
    return np.maximum.reduce([_leaves_disc(rays, one, radius), _leaves_disc(rays, two, radius),
                              _leaves_rectangle(rays, one, two, radius)])


def _leaves_disc(rays, centre, radius):
    """Return the distances at which rays leave discs, -inf if they miss them."""
    to = centre - rays[:, :2]
    along = (to * rays[:, 2:]).sum(axis=1)
    rest = radius * radius - ((to * to).sum(axis=1) - along * along)
    return np.where(rest > 0.0, along + np.sqrt(rest.clip(min=0.0)), -inf)


def _leaves_rectangle(rays, one, two, radius):
    """Return where rays leave the rectangles around segments, -inf if they miss them."""
    side = two - one
    length = np.sqrt((side * side).sum(axis=1))
    vx, vy = (side / length[:, None]).T
    x, y = (rays[:, :2] - one).T
    ux, uy = rays[:, 2:].T
    low_u, high_u = _inside(x * vx + y * vy, ux * vx + uy * vy, 0.0, length)
    low_w, high_w = _inside(y * vx - x * vy, uy * vx - ux * vy, -radius, radius)
    low, high = np.maximum(low_u, low_w), np.minimum(high_u, high_w)
    return np.where(low < high, high, -inf)


def _inside(start, rate, low, high):
    """Return the intervals of s in which `start + rate * s` lies strictly between the bounds."""
    level = np.abs(rate) < 1e-12
    within = (low + ROUNDING_M < start) & (start < high - ROUNDING_M)
    rate = np.where(level, 1.0, rate)
    one, two = (low - start) / rate, (high - start) / rate
    return (np.where(level, np.where(within, -inf, inf), np.minimum(one, two)),
            np.where(level, np.where(within, inf, -inf), np.maximum(one, two)))
