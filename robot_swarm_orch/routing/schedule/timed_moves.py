# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The moves of a site with their durations, and how long each keeps its nodes reserved.

This is all that the planner knows of a site. Doors, lifts, areas, free zones and escape routes
decide here which moves exist, what they reserve, and where a route may end.
"""

from functools import cached_property
from itertools import pairwise
from math import atan2, inf
from typing import Dict, FrozenSet, Iterator, List, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.move_graph import Lane, Move, MoveGraph
from robot_swarm_orch.routing.planning import (
    stop_cost_s, turn_cost_s, turn_costs_s, turn_time_s, turn_times_s)
from robot_swarm_orch.routing.schedule.area_limits import limits_of
from robot_swarm_orch.routing.schedule.kernel import MoveArrays
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import CROSSING_NODES
from robot_swarm_orch.types import Nodes

_GRANT_S = 0.3
"""From the release of a node until the next robot has its grant [s]."""

_FOLLOW_S = 0.1
"""A robot that follows closely sets out at least this long after its next node is clear [s]."""

_DRIVING_SHARE = 0.6
"""All else costs this much more than waiting for robots, which often does not come true."""

LANES_MAX = 25_000
"""Sites with more directed lanes get no schedule, which bounds the memory of its tables."""

_TINY_SITE_LANES = 20
"""With no more through lanes than this, robots meet mostly at dead ends, whose lanes count too."""

_IN_ESCAPE_S = 1000.0
"""The cost of a move that ends in an escape route which the robot could cross in one go [s]."""


def suits(site: Site) -> bool:
    """Return whether a site gets a schedule."""
    return not why_unsuited(site)


def why_unsuited(site: Site) -> str:
    """Return why a site gets no schedule, or '' if it gets one."""
    lanes = [(a, b) for a, following in enumerate(site.successors) for b in following]
    if len(lanes) > LANES_MAX:
        return f'the site has {len(lanes):,} directed lanes, more than {LANES_MAX:,}'
    lanes = [lane for lane in lanes if site.free_zone_on(*lane) is None]
    stubs = frozenset(site.stubs)
    through = [(a, b) for a, b in lanes if a not in stubs and b not in stubs]
    counted = through if len(through) > _TINY_SITE_LANES else lanes
    two_way = sum(site.is_edge(b, a) for a, b in counted)
    return '' if 2 * two_way >= len(counted) else 'most lanes are one-way'


class TimedMove(NamedTuple):
    """
    A move at cruising speed; times count from its departure [s].

    locks: the nodes that it reserves, without `start`. resources: these, and the gates of the
    areas that it enters. passes_s: when it reaches each node of `path` after the first. holds:
    when each resource is released; `end` not before it is reached. clear_s: when `start` is
    released. penalty_s: its cost beyond its time if `end` is no stop. areas: those that it
    touches by index, and when it has left each; inf if it ends there.
    """

    number: int
    start: int
    end: int
    path: Nodes
    locks: FrozenSet[int]
    resources: FrozenSet[int]
    drive_s: float
    passes_s: Tuple[float, ...]
    holds: Tuple[Tuple[int, float], ...]
    clear_s: float
    penalty_s: float
    first_yaw_rad: float
    last_yaw_rad: float
    areas: Tuple[Tuple[int, float], ...]


class TimedMoves:
    """
    All moves of a site, numbered by their start.

    lead_s: a robot needs its nodes this long before it departs. That leaves out its braking
    distance: it loses little by slowing down, and much by the detours that would avoid it.
    may_rest: for each node, whether a robot may stay there only to make way.
    """

    def __init__(self, site: Site, robot: RobotConfig):
        """Time the moves for the robot that the coordinators know."""
        self.site, self.robot, self._stop_s = site, robot, stop_cost_s(robot)
        self.lead_s = _GRANT_S + robot.react_s
        self.areas = limits_of(site)
        self.resource_count = site.node_count + len(site.areas)
        self.graph = MoveGraph(site, robot.speed_mps)
        self.all = [self._timed(number, *move) for number, move in enumerate(
            move for node in site.points for move in self._moves_from(node))]
        self.along = {move.path: move for move in self.all}
        self.out_of: Dict[int, List[TimedMove]] = {node: [] for node in site.points}
        # The numbers of the moves that end on a node, lock it, or drive a lane.
        self.into: Dict[int, List[int]] = {}
        self.locking: Dict[int, List[int]] = {}
        self.over: Dict[Lane, List[int]] = {}
        for move in self.all:
            self.out_of[move.start].append(move)
            self.into.setdefault(move.end, []).append(move.number)
            for node in move.locks:
                self.locking.setdefault(node, []).append(move.number)
            for lane in pairwise(move.path):
                self.over.setdefault(lane, []).append(move.number)
        self.may_rest = np.ones(self.resource_count, dtype=bool)
        self.may_rest[list(site.escape.union(*(zone.doors for zone in site.free_zones)))] = False
        self.arrays = self._arrays()

    def turn_s(self, yaw_rad: float, move: TimedMove, is_rolling: bool) -> float:
        """Return the time that a robot loses before a move if it arrives with a heading."""
        return self._turn_s(move.first_yaw_rad - yaw_rad, is_rolling)

    @cached_property
    def turns(self) -> Tuple[np.ndarray, np.ndarray]:
        """Return the move before and the move after each turn."""
        pairs = np.array([(move.number, after.number) for move in self.all
                          for after in self.out_of[move.end]], dtype=np.int32).reshape(-1, 2)
        return pairs[:, 0], pairs[:, 1]

    def _arrays(self) -> MoveArrays:
        def column(name: str, kind: type = float) -> np.ndarray:
            return np.array([getattr(move, name) for move in self.all], dtype=kind)
        before, after = self.turns
        angles = column('first_yaw_rad')[after] - column('last_yaw_rad')[before]
        return MoveArrays(
            np.array(list(map(self._lead_s, self.all))), column('start', int), column('end', int),
            column('drive_s'), column('clear_s'), column('penalty_s'),
            np.searchsorted(column('start', int), np.arange(self.resource_count + 1)),
            np.searchsorted(before, np.arange(len(self.all))), turn_costs_s(angles, self.robot),
            turn_times_s(angles, self.robot) + self._stop_s,
            *_packed([move.holds for move in self.all]),
            *_packed([move.areas for move in self.all]),
            np.array([area.robots_max for area in self.areas], dtype=int), _DRIVING_SHARE)

    def _lead_s(self, move: TimedMove) -> float:
        """Return `lead_s`, less the time for which a robot can follow another towards the end."""
        site, robot = self.site, self.robot
        if not (robot.follow_closely and len(move.path) == 2 and site.may_move_up(*move.path)):
            return self.lead_s
        return max(_FOLLOW_S, self.lead_s - max(
            0.0, move.drive_s - site.clearance_m / robot.speed_mps))

    def _moves_from(self, start: int) -> Iterator[Tuple[Move, float]]:
        """Yield the moves from a node with their extra costs; one move crosses an escape route."""
        escape = self.site.escape
        for first in self.graph.moves_from(start):
            moves, seen = [first], set(first.path)
            for move in moves:  # grows while it is traversed
                goes_on = (start not in escape and move.end in escape
                           and len(move.path) - 1 <= CROSSING_NODES)
                yield move, _IN_ESCAPE_S * goes_on
                for after in self.graph.moves_from(move.end) if goes_on else ():
                    if seen.isdisjoint(after.path[1:]):
                        seen.add(after.end)
                        moves.append(self.graph.move_along(move.path + after.path[1:]))

    def _turn_s(self, angle_rad: float, is_rolling: bool) -> float:
        return (turn_cost_s(angle_rad, self.robot) if is_rolling
                else turn_time_s(angle_rad, self.robot) + self._stop_s)

    def _timed(self, number: int, move: Move, extra_s: float) -> TimedMove:
        site, at_s, is_rolling = self.site, 0.0, True
        yaws: List[float] = []
        passes_s = []
        released_s: Dict[int, float] = {}
        for a, b in move.lanes:
            if (a, b) in site.rides:
                at_s += site.guards[a].opens_s + site.rides[a, b]
                is_rolling = False
                passes_s.append(at_s)
                continue
            if b in site.guards and site.guards[b].is_lift:
                at_s += site.guards[b].opens_s
            dx, dy = (site.xy[b] - site.xy[a]).tolist()
            yaws.append(atan2(dy, dx))
            if len(yaws) > 1:
                at_s += self._turn_s(yaws[-1] - yaws[-2], is_rolling)
            speed_mps = min(self.robot.speed_mps, site.speed_mps(a, b))
            released_s.update((node, at_s + way_m / speed_mps)
                              for node, way_m in site.release_m(a, b).items())
            at_s += site.edge_length_m(a, b) / speed_mps
            passes_s.append(at_s)
        released_s[move.end] = at_s
        penalty_s = extra_s + _DRIVING_SHARE * at_s + (
            site.pass_cost_s.item(move.end) if site.place_at(move.end) else 0.0)
        held_s = {node: released_s.get(node, at_s) for node in sorted({move.start, *move.locks})}
        areas = tuple((index, inf if move.end in inside else max(map(held_s.__getitem__, inside)))
                      for index, area in enumerate(self.areas)
                      if (inside := area.nodes.intersection(held_s)))
        holds = {**{node: held_s[node] for node in sorted(move.locks)},
                 **{self.areas[index].gate: 0.0 for index, _ in areas
                    if move.start not in self.areas[index].nodes}}
        return TimedMove(number, move.start, move.end, move.path, move.locks, frozenset(holds),
                         at_s, tuple(passes_s), tuple(holds.items()), held_s[move.start],
                         penalty_s, yaws[0], yaws[-1], areas)


def packed_rows(first: np.ndarray, keys: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
    """Return the rows first[key]:first[key + 1] of some keys in turn, and how many each has."""
    ends = first[keys + 1]
    counts = ends - first[keys]
    rows = (ends - counts.cumsum()).repeat(counts)
    return rows + np.arange(len(rows)), counts


def _packed(
        rows: Sequence[Sequence[Tuple[int, float]]]) -> Tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Return where each row of pairs begins, all their first values, and all their second."""
    return (np.cumsum([0, *map(len, rows)]),
            np.array([pair[0] for row in rows for pair in row], dtype=int),
            np.array([pair[1] for row in rows for pair in row], dtype=float))
