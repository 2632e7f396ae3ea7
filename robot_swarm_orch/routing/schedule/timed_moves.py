# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The moves of a site with their durations, and how long each keeps its nodes reserved."""

from heapq import heapify, heappop, heappush
from math import atan2, inf
from typing import Dict, FrozenSet, List, NamedTuple, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.move_graph import Lane, Move, MoveGraph
from robot_swarm_orch.routing.planning import stop_cost_s, turn_cost_s, turn_time_s
from robot_swarm_orch.routing.schedule.area_limits import AreaLimit, limits_of
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.bounded_dict import BoundedDict

_GRANT_S = 0.3
"""From the release of a node until the next robot has its grant [s]."""

_DRIVING_SHARE = 0.15
"""Driving costs this much more than waiting, so that a robot that is early stands still."""

LANES_MAX = 1000
"""Sites with more directed lanes get no schedule, which bounds the time of a decision."""

_TINY_SITE_LANES = 20
"""With no more through lanes than this, robots meet mostly at dead ends, whose lanes count too."""

_TABLES, _VIEWS = 256, 16


def suits(site: Site) -> bool:
    """Return whether a site gets a schedule."""
    return not why_unsuited(site)


def why_unsuited(site: Site) -> str:
    """Return why a site gets no schedule, or '' if it gets one."""
    lanes = [(a, b) for a, following in enumerate(site.successors) for b in following]
    if len(lanes) > LANES_MAX:
        return f'the site has {len(lanes):,} directed lanes, more than {LANES_MAX:,}'
    if site.free_zones or site.escape:
        return f'the site has {"free zones" if site.free_zones else "escape routes"}'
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
    released. penalty_s: its cost beyond its time, unless `end` is a stop. areas: those that it
    touches, and when it has left each; inf if it ends there.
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
    areas: Tuple[Tuple[AreaLimit, float], ...]


Turns = Dict[int, float]
"""The moves from one node by number, each with the time lost before it by turning [s]."""

Delays = FrozenSet[Tuple[Lane, float]]
"""Lanes with an obstacle, each with the expected wait [s]."""


class TimedMoves:
    """
    All moves of a site.

    rolling, after_stop: for each move, the Turns into the next one without and with a stop.
    lead_s: a robot needs its nodes this long before it departs, or it has to brake.
    """

    def __init__(self, site: Site, robot: RobotConfig):
        """Time the moves for the robot that the coordinators know."""
        self.site, self.robot, self._stop_s = site, robot, stop_cost_s(robot)
        self.lead_s = _GRANT_S + robot.react_s + robot.brake_distance_m / robot.speed_mps
        self.areas = limits_of(site)
        graph = self.graph = MoveGraph(site, robot.speed_mps)
        self.all = [self._timed(number, move) for number, move in enumerate(
            move for node in site.points for move in graph.moves_from(node))]
        self.along = {move.path: move for move in self.all}
        self._from: Dict[int, List[TimedMove]] = {node: [] for node in site.points}
        self.into: Dict[int, List[TimedMove]] = {node: [] for node in site.points}
        self.over: Dict[Lane, List[int]] = {}  # the numbers of the moves that drive a lane
        for move in self.all:
            for lane in zip(move.path, move.path[1:]):
                self.over.setdefault(lane, []).append(move.number)
            self._from[move.start].append(move)
            self.into[move.end].append(move)
        self.rolling = [self.turns(move.end, move.last_yaw_rad, True) for move in self.all]
        self.after_stop = [self.turns(move.end, move.last_yaw_rad, False) for move in self.all]
        self._views: BoundedDict[object, OpenMoves] = BoundedDict(_VIEWS)

    def turns(self, node: int, yaw_rad: float, is_rolling: bool) -> Turns:
        """Return the moves of a robot that arrives at a node with a heading."""
        return {move.number: self._turn_s(move.first_yaw_rad - yaw_rad, is_rolling)
                for move in self._from[node]}

    def open_to(self, barred: FrozenSet[int], closed_nodes: FrozenSet[int],
                closed_lanes: FrozenSet[Lane], delays: Delays = frozenset()) -> 'OpenMoves':
        """Return the moves that enter no `barred` node, and lock or drive nothing closed."""
        key = barred, closed_nodes, closed_lanes, delays
        if key not in self._views:
            self._views[key] = OpenMoves(self, *key)
        self._views.move_to_end(key)
        return self._views[key]

    def _turn_s(self, angle_rad: float, is_rolling: bool) -> float:
        return (turn_cost_s(angle_rad, self.robot) if is_rolling
                else turn_time_s(angle_rad, self.robot) + self._stop_s)

    def _timed(self, number: int, move: Move) -> TimedMove:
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
        penalty_s = _DRIVING_SHARE * at_s + (
            site.pass_cost_s.item(move.end) if site.place_at(move.end) else 0.0)
        held_s = {node: released_s.get(node, at_s) for node in sorted({move.start, *move.locks})}
        areas = tuple((area, inf if move.end in inside else max(map(held_s.__getitem__, inside)))
                      for area in self.areas if (inside := area.nodes.intersection(held_s)))
        holds = {**{node: held_s[node] for node in sorted(move.locks)},
                 **{area.gate: 0.0 for area, _ in areas if move.start not in area.nodes}}
        return TimedMove(number, move.start, move.end, move.path, move.locks, frozenset(holds),
                         at_s, tuple(passes_s), tuple(holds.items()), held_s[move.start],
                         penalty_s, yaws[0], yaws[-1], areas)


class OpenMoves:
    """The moves that one robot may make, and what they cost without traffic."""

    def __init__(self, moves: TimedMoves, barred: FrozenSet[int], closed_nodes: FrozenSet[int],
                 closed_lanes: FrozenSet[Lane], delays: Delays = frozenset()):
        """Find the open moves; see `TimedMoves.open_to`."""
        self._moves, self.barred = moves, barred
        self.closed_nodes, self.closed_lanes = closed_nodes, closed_lanes
        self.is_open = [
            barred.isdisjoint(move.path[1:]) and closed_nodes.isdisjoint(move.locks)
            and closed_lanes.isdisjoint(zip(move.path, move.path[1:])) for move in moves.all]
        self.waits_s = [0.0] * len(moves.all)  # for obstacles, before each move
        for lane, delay_s in sorted(delays):
            for number in moves.over.get(lane, ()):
                self.waits_s[number] += delay_s
        self._tables: BoundedDict[int, List[float]] = BoundedDict(_TABLES)

    def costs_to(self, goal: int) -> List[float]:
        """Return for each move the cost from its departure to a goal [s]; inf without a route."""
        if goal not in self._tables:
            self._tables[goal] = self._search(goal)
        self._tables.move_to_end(goal)
        return self._tables[goal]

    def leads(self, start: int, goal: int) -> bool:
        """Return whether there is a route from one node to another."""
        costs_s = self.costs_to(goal)
        return start == goal or any(costs_s[number] < inf
                                    for number in self._moves.turns(start, 0.0, False))

    def _search(self, goal: int) -> List[float]:
        moves, is_open = self._moves, self.is_open
        costs_s = [inf] * len(moves.all)
        heap = [(move.drive_s, move.number)  # a goal may be of another version of the site
                for move in moves.into.get(goal, ()) if is_open[move.number]]
        heapify(heap)
        while heap:
            cost_s, number = heappop(heap)
            if costs_s[number] < inf:
                continue
            costs_s[number] = cost_s
            cost_s += self.waits_s[number]
            for before in moves.into[moves.all[number].start]:
                if is_open[before.number] and costs_s[before.number] == inf:
                    heappush(heap, (before.drive_s + before.penalty_s + cost_s
                                    + moves.rolling[before.number][number], before.number))
        return costs_s
