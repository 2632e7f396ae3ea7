# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The law behind lock sets: two robots that obey them never touch, on any drawing."""

from hypothesis import assume, given, settings, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.site.lock_sets import (
    close_nodes, lock_sets, point_segment_m, release_distances, Rooms, segment_segment_m)

LARGE, SMALL = 0.85, 0.4  # what robots need round their centres [m]


@st.composite
def drawings(draw, sizes=(LARGE, SMALL)):
    """Draw nodes that robots can stand on, some segments, and the room of both."""
    cells = draw(st.lists(st.tuples(st.integers(0, 12), st.integers(0, 12),
                                    st.sampled_from(sizes)), min_size=6, max_size=14))
    kept = []
    for x, y, room in cells:
        if all(np.hypot(x - u, y - v) * 0.6 >= room + other for u, v, other in kept):
            kept.append((x, y, room))
    assume(len(kept) >= 3)
    xy, rooms = np.asarray([cell[:2] for cell in kept]) * 0.6, np.asarray(kept)[:, 2]
    pairs = [(a, b) for b in range(len(xy)) for a in range(b)]
    segments = sorted(draw(st.lists(
        st.sampled_from(pairs), min_size=2, max_size=6, unique=True)))
    rooms = Rooms(rooms, np.asarray([min(rooms[a], rooms[b]) for a, b in segments]))
    assert not close_nodes(xy, rooms)
    return xy, segments, rooms


def places_on(xy, arc, count=41):
    """Return points along an arc and their distances from its start."""
    start, end = xy[arc[0]], xy[arc[1]]
    part = np.linspace(0.0, 1.0, count)
    return start + part[:, None] * (end - start), part * np.hypot(*(end - start))


def holds(locks, releases, arc, along):
    """Return what is held at a distance along an arc by who lets go as early as allowed."""
    return {n for n in locks[min(arc), max(arc)]
            if n == arc[1] or along < releases[arc][n]}


@pytest.mark.tier('commit')
@settings(max_examples=120, deadline=None)
@given(drawings())
def test_robots_that_let_go_as_early_as_allowed_never_touch(drawing):
    xy, segments, rooms = drawing
    sets, _ = lock_sets(xy, segments, rooms)
    locks, room = dict(zip(segments, sets)), dict(zip(segments, rooms.segments))
    releases = release_distances(xy, segments, sets, rooms)
    for first in releases:
        points, along = places_on(xy, first)
        for second in releases:
            # The second robot enters its segment, all locks in hand, wherever the first is then.
            whole = set(locks[min(second), max(second)])
            for point, s in zip(points, along):
                if holds(locks, releases, first, s) & whole:
                    continue
                rest = points[along >= s]
                gap = segment_segment_m(rest[:1], rest[-1:], xy[[second[0]]], xy[[second[1]]])
                needed = sum(room[min(arc), max(arc)] for arc in (first, second))
                assert gap[0] >= needed - 1e-5
                break


@pytest.mark.tier('commit')
@settings(max_examples=60, deadline=None)
@given(drawings())
def test_everything_but_the_end_is_let_go_by_the_end(drawing):
    xy, segments, rooms = drawing
    sets, _ = lock_sets(xy, segments, rooms)
    for (a, b), at in release_distances(xy, segments, sets, rooms).items():
        length = float(np.hypot(*(xy[b] - xy[a])))
        assert b not in at
        assert all(0.0 <= s <= length + 1e-9 for s in at.values())


@pytest.mark.tier('commit')
@settings(max_examples=60, deadline=None)
@given(drawings())
def test_a_robot_at_rest_is_clear_of_every_segment_that_does_not_lock_its_node(drawing):
    xy, segments, rooms = drawing
    sets, _ = lock_sets(xy, segments, rooms)
    for (a, b), lock, room in zip(segments, sets, rooms.segments):
        for node in set(range(len(xy))) - set(lock):
            assert point_segment_m(xy[node], xy[a], xy[b]) >= room + rooms.nodes[node] - 1e-5


def test_small_robots_lock_less():
    xy, segments = np.asarray([[0.0, 0.0], [2.0, 0.0], [0.0, 1.0], [2.0, 1.0]]), [(0, 1), (2, 3)]
    large, _ = lock_sets(xy, segments, 2.0 * LARGE)
    small, _ = lock_sets(xy, segments, 2.0 * SMALL)
    assert (large, small) == ([(0, 1, 2, 3)] * 2, [(0, 1), (2, 3)])
    mixed, _ = lock_sets(xy, segments, Rooms(np.asarray([LARGE, LARGE, SMALL, SMALL]),
                                             np.asarray([LARGE, SMALL])))
    assert mixed == large  # a large one on the first would touch a small one on the second


def test_distance_between_segments_that_cross_touch_or_miss():
    a = np.asarray([[0.0, 0.0]])
    b = np.asarray([[4.0, 0.0]])
    for c, d, gap in (((2, -1), (2, 1), 0.0), ((2, 1), (2, 3), 1.0), ((5, 0), (7, 0), 1.0),
                      ((0, 2), (4, 2), 2.0), ((7, 4), (9, 9), 5.0)):
        assert segment_segment_m(a, b, np.asarray([c]), np.asarray([d]))[0] == pytest.approx(gap)
