# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Independent judges of a fleet: what must never happen, found without the code under test.

Each judge is fed plain facts as they come and keeps what it found in `violations`, as text. None
of them knows a planner, a protocol or a state machine; they know geometry, stamps and counts.

Invariant (docs/concepts/verification.md)  Judge
1 one history                     LeaderJudge, VoteJudge, PrefixJudge, LossJudge, CommitJudge
2 nodes and bodies                OverlapJudge, HoldJudge, InsideJudge, OwnerJudge, HushJudge,
                                  DoorJudge
3 orders once                     OrderJudge, LoadJudge, SequenceChecker, TransportChecker,
                                  StockChecker
4 nothing stale is acted on       CommandJudge, LeaseJudge
5 no consensus, no motion         LeaseJudge, MandateJudge, RestJudge
6 the limiter only slows down     LimiterJudge
7 nothing accepted is lost        AckJudge, OrderJudge (and `linearizability.py`)
8 snapshots change nothing        SnapshotChecker
9 operator commands hold          RestrictionChecker, OwnerJudge

    OverlapJudge   bodies that touch, from true positions
    HoldJudge      nodes held by two robots at once, from the robots' stamped reports
    InsideJudge    bodies that leave what they hold, from positions and held nodes
    OrderJudge     picks and drops done twice, or out of order, from what really happened

Those of the log are in `log_checks.py`, those of the words to robots in `word_checks.py`; both are
to be imported from here.
"""

from collections import deque
from functools import cache

import numpy as np

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.load_checks import LoadJudge
from robot_swarm_orch.sim.checkers.log_checks import (
    AckJudge, CommitJudge, LeaderJudge, LossJudge, OwnerJudge, PrefixJudge, VoteJudge)
from robot_swarm_orch.sim.checkers.sequence_checks import SequenceChecker
from robot_swarm_orch.sim.checkers.word_checks import (
    CommandJudge, HushJudge, LeaseJudge, LimiterJudge, MandateJudge, RestJudge, SentReports)
from robot_swarm_orch.sim.checkers.zone_checks import ZoneRule
from robot_swarm_orch.site.node_names import node_labels
from robot_swarm_orch.util.compiled import IS_COMPILED
from robot_swarm_orch.util.proximity import any_overlap
from scipy.spatial import cKDTree

__all__ = [
    'AckJudge', 'CommandJudge', 'CommitJudge', 'HoldJudge', 'HushJudge', 'InsideJudge',
    'LeaderJudge', 'LeaseJudge', 'LimiterJudge', 'LoadJudge', 'LossJudge', 'MandateJudge',
    'OrderJudge', 'OverlapJudge', 'OwnerJudge', 'PrefixJudge', 'RestJudge', 'SentReports',
    'SequenceChecker', 'VoteJudge',
]

# How much of the past a judge keeps, to weigh words that arrive late [s].
_MEMORY_S = 10.0
# Comparing so many bodies with each other is faster than building a tree.
_BODIES_WITHOUT_TREE = 300 if IS_COMPILED else 12


class OverlapJudge(Checker):
    """Counts contacts: two centres closer than twice the footprint radius."""

    def __init__(self, robots, radius_m):
        """Know the robots' names, in index order, and the radius of all or of each."""
        self._robots = tuple(robots)
        radius = np.broadcast_to(radius_m, len(self._robots))
        self._reach = radius[:, None] + radius
        self._most_m = 2.0 * radius.max(initial=0.0)
        self._touching = set()

    def feed(self, time_s: float, x, y):
        """Judge true positions (n,) [m]; return the contacts that began as (a, b, gap in m)."""
        if len(x) <= _BODIES_WITHOUT_TREE and not (
                self._touching or any_overlap(x, y, self._reach)):
            return []
        near = cKDTree(np.column_stack((x, y))).query_pairs(self._most_m, output_type='ndarray')
        one, two = np.sort(near, axis=1).T
        gap_m = np.hypot(x[one] - x[two], y[one] - y[two]) - self._reach[one, two]
        now = {(i, j): gap for i, j, gap in zip(one.tolist(), two.tolist(), gap_m.tolist())
               if gap < 0.0}
        begun = []
        for i, j in sorted(now.keys() - self._touching):
            gap = now[i, j]
            begun.append((self._robots[i], self._robots[j], gap))
            self.report(time_s, f'{self._robots[i]} and {self._robots[j]} overlap by {-gap:.3f} m')
        self._touching = now.keys()
        return begun


class HoldJudge(Checker):
    """
    Finds nodes that two robots held at the same instant, in their own beliefs.

    Proof of a double hold: a robot names a node in two reports that follow each other, and the
    stamp of another robot's report that names it lies between theirs.
    """

    def __init__(self):
        """Start without any report."""
        self._last = {}  # robot -> (boot, seq, stamp, held)
        self._spans = {}  # node -> {robot: deque of [first stamp, last stamp, ...]}

    def feed(self, robot: str, boot_id: int, seq: int, stamp_s: float, held) -> None:
        """Judge one report; stamps of all robots must come from one clock."""
        before = self._last.get(robot)
        held = frozenset(held)
        follows = before is not None and before[:2] == (boot_id, seq - 1)
        if before is not None and not follows and before[2] > stamp_s:
            return
        self._last[robot] = (boot_id, seq, stamp_s, held)
        for node in held:
            spans = self._spans.setdefault(node, {})
            mine = spans.get(robot)
            if mine is None:
                mine = spans[robot] = deque(maxlen=64)
            if follows and node in before[3] and mine:
                mine[-1][1] = stamp_s
            else:
                mine.append([stamp_s, stamp_s])
            if len(spans) > 1:
                self._compare(node, robot, mine[-1], spans, stamp_s)

    def _compare(self, node, robot, span, spans, now_s):
        """Compare a span of one robot with those of others on the same node."""
        for other in list(spans):
            if other == robot:
                continue
            while spans[other] and spans[other][0][1] < now_s - _MEMORY_S:
                spans[other].popleft()
            if not spans[other]:
                del spans[other]
                continue
            for first, last in spans[other]:
                # Two stretches of certain holding that share an instant.
                if first <= span[1] and span[0] <= last:
                    one, two = sorted((robot, other))
                    self.report(max(first, span[0]), f'node {node} is reserved by both {one} and '
                                f'{two}', once=(node, one, two))


class InsideJudge(Checker):
    """
    Finds bodies outside what they hold.

    A body is inside if nobody else could rightly drive or stand within reach of it: each node in
    reach is held, and of each segment in reach at least one locked node is. For free zones see
    `zone_checks.py`.
    """

    def __init__(self, site):
        """Index the site's segments by squares of ground."""
        self._site = site
        self._reach = site.clearance_m - site.pose_error_m  # of the largest robot
        self._cell = self._reach
        arcs = sorted({(min(a, b), max(a, b)) for a in range(site.real_count)
                       for b in site.successors[a] if site.is_street(a, b)})
        self._zones = ZoneRule(site) if site.free_zones else None
        self._points = points = [complex(x, y) for x, y in site.xy.tolist()]
        self._segments = [(frozenset(site.lock_set(a, b)), site.room_m(a, b), points[a],
                           points[b] - points[a]) for a, b in arcs]
        self._room_at = {node: site.room_m(node) for node in site.points}
        self._footprint_of = cache(site.footprint_of)
        self._middles = cKDTree(site.xy[np.array(arcs, dtype=int).reshape(-1, 2)].mean(axis=1))
        self._longest_m = max((abs(way) for *_, way in self._segments), default=0.0)
        self._near = {}
        self._others = {id(site): self}

    def on(self, site):
        """Return the judge of robots that go by another version of the site."""
        judge = self._others.get(id(site))
        if judge is None:
            judge = self._others[id(site)] = InsideJudge(site)
            judge.violations, judge._reported, judge._others = (
                self.violations, self._reported, self._others)
        return judge

    def _segments_near(self, x, y):
        """Return (lock set, room, start, way to its end) of segments near a point's square."""
        cell = (int(x // self._cell), int(y // self._cell))
        found = self._near.get(cell)
        if found is None:
            middle = complex(cell[0] + 0.5, cell[1] + 0.5) * self._cell
            reach = self._reach + 0.75 * self._cell
            some = self._middles.query_ball_point((middle.real, middle.imag),
                                                  reach + self._longest_m / 2.0)
            found = self._near[cell] = [one for one in map(self._segments.__getitem__, some)
                                        if _distance_m(middle, *one[2:]) < reach]
        return found

    def feed(self, time_s: float, robot: str, x: float, y: float, held) -> bool:
        """Judge one body; return whether it is inside what it holds."""
        if self._site.has_polygons:
            return True  # circles say nothing there; `polygon_checks.py` finds contacts
        held = frozenset(held)
        if self._zones is not None and self._zones.allows(x, y, held):
            return True
        point, own_m = complex(x, y), self._footprint_of(robot)
        inside = self._is_inside(point, own_m, held)
        if not inside and robot not in self._reported:  # naming the nodes takes time
            self.report(time_s, f'{robot} at ({x:.2f}, {y:.2f}) is outside its reserved nodes '
                        f'[{node_labels(self._site, sorted(held))}]', once=robot)
        return inside

    def _is_inside(self, point: complex, own_m: float, held: frozenset) -> bool:
        """Return whether a body touches a segment, and nothing that others may use."""
        touches = False
        for lock, room_m, start, way in self._segments_near(point.real, point.imag):
            if touches and lock <= held:
                continue
            if _distance_m(point, start, way) < own_m + room_m:
                touches = True
                if lock.isdisjoint(held):
                    return False
                for node in lock - held:
                    if node in self._room_at and (
                            abs(self._points[node] - point) < own_m + self._room_at[node]):
                        return False
        return touches or any(  # beside a lane, within the free width that the site states
            _distance_m(point, self._points[a], self._points[b] - self._points[a]) < max(widths_m)
            for (a, b), widths_m in self._site.free_m.items() if a in held or b in held)


def _distance_m(point: complex, start: complex, way: complex) -> float:
    """Return how far a point is from the segment from `start` to `start + way`."""
    off = point - start
    share = (off / way).real
    return abs(off if share <= 0.0 else off - way if share >= 1.0 else off - share * way)


class OrderJudge(Checker):
    """Finds picks and drops that were started twice, or out of order, and orders lost."""

    def __init__(self):
        """Start without any order."""
        self._starts = {}  # (order, 'pick' or 'drop') -> count
        self.dropped = {}  # order -> (place, time)
        self._stands = {}  # order -> where its load was set down, until it is picked again
        self._loaded = set()  # robots that a person has loaded

    def feed(self, happening) -> None:
        """Judge one `Happening` of the world."""
        kind, order = happening.kind, happening.order
        if kind == 'loaded':
            self._loaded.add(happening.robot)
        elif kind in ('drop_started', 'unloaded') and happening.robot in self._loaded:
            self._loaded.remove(happening.robot)
            self._starts[order, 'pick'] = 1
        if kind == 'pick_started' and self._stands.pop(order, None) == happening.place:
            # A hand-over: the load is fetched from where it was set down, and is dropped anew.
            self._starts.pop((order, 'drop'), None)
            self._starts[order, 'pick'] = 1
        elif kind in ('pick_started', 'drop_started'):
            key = (order, kind[:4])
            self._starts[key] = self._starts.get(key, 0) + 1
            if self._starts[key] == 2:
                self.report(happening.time_s, f'the {kind[:4]} of {order} was started twice, the '
                            f'second time by {happening.robot}')
            if kind == 'drop_started' and (order, 'pick') not in self._starts:
                self.report(happening.time_s, f'{order} was dropped but never picked')
        elif kind in ('pick_failed', 'drop_failed'):
            self._starts.pop((order, kind[:4]), None)
        elif kind == 'drop':
            self.dropped[order] = (happening.place, happening.time_s)
            self._stands[order] = happening.place

    def close(self, ended) -> None:
        """Judge the orders called DONE, as {order id: name of its drop}."""
        for order, place in sorted(ended.items()):
            found = self.dropped.get(order)
            if found is None or found[0] != place:
                self.violations.append(f'{order} is reported as done, but was dropped at '
                                       f'{found[0] if found else "no place"}, not at {place}')
