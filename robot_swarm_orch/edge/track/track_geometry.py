# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The geometry of movement authority: which nodes the body touches, and how far the base reaches.

A robot's `Track` is the node that it stands at or passed last, then the rest of its route. The
*run* is the longest prefix of the track whose edges' lock sets are all held: that is where it may
drive. The *straight* of the run ends where the track first bends: a base whose computer dies keeps
its heading, so only the straight part counts as room to stop in.

Distances along the track are of the robot's centre, from the robot on, in metres.
"""

from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from math import inf, sqrt
from typing import Container, FrozenSet, Iterable, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps, wrap_rad
from robot_swarm_orch.edge.track.corners import Corner
from robot_swarm_orch.edge.track.nearest_node import (  # noqa: F401 - locate, released
    locate, STRAY_M, STRAY_MPS)
from robot_swarm_orch.edge.track.roadmap import (  # noqa: F401 - roadmap_of, released
    Edge, Roadmap, roadmap_of)
from robot_swarm_orch.routing.corner_curves import OVERSHOOT_SHARE
from robot_swarm_orch.types import Nodes, Odometry

# Larger changes of heading are made standing at the node, smaller ones while driving [rad].
BEND_RAD = 0.087
# A stop distance up to this is standing still [m].
_STANDS_M = 0.001
# A horizon that would end on a junction is extended by at most this many nodes beyond it.
_BEYOND_JUNCTION = 4
# A robot with a wide tolerance finds its way back from this far beyond it, as others do [m].
_BEYOND_M = 0.2
_MARGINAL_SHARE = 0.7  # of the position error; beyond it, noise can put a robot beside its lane

Run = Tuple[Tuple[Edge, ...], Optional[Edge]]


@dataclass(frozen=True)
class Progress:
    """A robot's progress along its base."""

    node: int            # node that the robot is at or passed last
    along_m: float       # distance driven since that node [m]
    to_stop_m: float     # distance left on the straight section of the base [m]
    at_node: bool        # whether the robot is stopped at `node`


@lru_cache(maxsize=4096)
def straight_section(edges: Tuple[Edge, ...]) -> Tuple[int, float]:
    """Return how many edges lie before the first bend, and their length [m]."""
    total_m = 0.0
    for count, edge in enumerate(edges):
        if count and abs(wrap_rad(edge.yaw_rad - edges[count - 1].yaw_rad)) > BEND_RAD:
            return count, total_m
        total_m += edge.length_m
    return len(edges), total_m


class Base:
    """
    The reserved part of the route for one tick, and the edge that follows it.

    `edges` are the edges that the robot may drive, starting with the one that it is on or about to
    enter. `next_edge` follows them, and is None at the end of the route. `turn_edge` follows the
    straight section. `slack_m` is how far beyond the last node of that section the robot may stop.
    """

    __slots__ = ('node', 'edges', 'next_edge', 'turn_edge', 'straight_m', 'slack_m',
                 'turn_yaw_rad', 'final_yaw_rad', 'approach_mps', 'steer_max_rad')

    corner: Optional[Corner] = None  # the first turn, if it is a curve (`rounded_track.py`)

    def __init__(self, node: int, edges: Tuple[Edge, ...], next_edge: Optional[Edge],
                 slack_m: float):
        """Measure the straight section at the start of the base."""
        self.node, self.edges, self.next_edge, self.slack_m = node, edges, next_edge, slack_m
        # Set on sites with rules: the body yaw on `turn_edge`, and at the end of the route.
        self.turn_yaw_rad: Optional[float] = None
        self.final_yaw_rad: Optional[float] = None
        self.approach_mps = inf  # the speed limit in front of an obstacle that is to be passed
        self.steer_max_rad = inf  # how far from its lane's direction a polygon robot may aim
        count, self.straight_m = straight_section(tuple(edges))
        self.turn_edge = edges[count] if count < len(edges) else next_edge

    def move_up(self, room_m: float) -> None:
        """Extend the straight section by `room_m` into the awaited edge, unless that turns."""
        edge = self.awaited_straight_on
        if edge is not None:
            self.edges += (edge,)
            self.straight_m += room_m

    @property
    def is_empty(self) -> bool:
        """Return whether there is nothing to drive."""
        return not self.edges

    @property
    def awaited_straight_on(self) -> Optional[Edge]:
        """Return the awaited edge if it continues the straight section, else None."""
        edge = self.next_edge
        if edge is None or not self.waits:
            return None
        turns = self.edges and abs(wrap_rad(edge.yaw_rad - self.edges[-1].yaw_rad)) > BEND_RAD
        return None if turns else edge

    def has_moved_up(self, body: Odometry, within_m: float) -> bool:
        """Return whether the robot has advanced as far as permitted into the awaited edge."""
        return (self.edges[-1:] == (self.next_edge,)
                and self.to_stop_m(body.pose.x_m, body.pose.y_m) <= within_m)

    @property
    def waits(self) -> bool:
        """Return whether the straight section ends for lack of a node, not at a turn or goal."""
        return self.next_edge is not None and self.turn_edge is self.next_edge

    @property
    def ahead(self) -> Optional[Edge]:
        """Return the edge to face: the first edge of the base, or else the awaited edge."""
        return self.edges[0] if self.edges else self.next_edge

    def speed_mps(self, x_m: float, y_m: float, brake_mps2: float) -> float:
        """Return the site's speed limit here, allowing for braking before slower edges."""
        fastest, way_m = self.approach_mps, 0.0
        for number, edge in enumerate(self.edges):
            if edge.speed_mps < fastest:
                fastest = min(fastest, sqrt(edge.speed_mps ** 2 + brake_mps2 * max(0.0, way_m)))
            way_m += edge.length_m - (0.0 if number else edge.along_m(x_m, y_m))
        return fastest

    def limit_mps(self, x_m: float, y_m: float, config: RobotConfig) -> float:
        """Return the highest speed at which the watchdog would stop the robot inside the base."""
        return stoppable_speed_mps(self.to_stop_m(x_m, y_m) + self.slack_m, config.react_s,
                                   config.brake_mps2)

    def progress(self, body: Odometry, arrive_m: float) -> Progress:
        """Return the robot's progress; stopped within `arrive_m` of a node counts as at it."""
        x, y = body.pose.x_m, body.pose.y_m
        along = self.ahead.along_m(x, y) if self.ahead is not None else 0.0
        still = abs(body.motion.speed_mps) < STILL_MPS
        return Progress(self.node, along, self.to_stop_m(x, y), still and abs(along) <= arrive_m)

    def to_stop_m(self, x_m: float, y_m: float) -> float:
        """Return the distance left on the straight section [m]; at most 0 for an empty base."""
        if self.edges:
            return self.straight_m - self.edges[0].along_m(x_m, y_m)
        if self.next_edge is not None:
            return -self.next_edge.along_m(x_m, y_m)
        return 0.0


class Track:
    """
    Where a robot is on the roadmap and where it goes: one node passed, the rest ahead.

    `nodes[0]` is the node that the robot stands at or passed last. While it is between two nodes
    there is always a `nodes[1]`. They stay the same for many ticks, and so does what follows from
    them alone: that is kept for as long as `nodes` is the same object.
    """

    __slots__ = ('roadmap', 'config', 'nodes', 'slack_m', '_first', '_horizon', '_run')

    def __init__(self, roadmap: Roadmap, config: RobotConfig, nodes: Iterable[int]):
        """Start at `nodes[0]`, or between `nodes[0]` and `nodes[1]`."""
        self.roadmap = roadmap
        self.config = config
        self.nodes = tuple(nodes)
        self.slack_m = OVERSHOOT_SHARE * config.position_error_m
        # Each after what it was worked out for.
        self._first: Tuple[Nodes, Optional[Edge]] = ((), None)
        self._horizon: Tuple[Nodes, int, List[int]] = ((), 0, [])
        self._run: Tuple[Nodes, FrozenSet[int], Run] = ((), frozenset(), ((), None))

    def configure(self, config: RobotConfig) -> None:
        """Use settings with another braking rate."""
        self.config = config

    @property
    def first(self) -> Optional[Edge]:
        """Return the edge that the robot is on or drives first, None at the end and in a lift."""
        nodes = self.nodes
        if self._first[0] is not nodes:
            drives = len(nodes) > 1 and nodes[:2] not in self.roadmap.site.rides
            self._first = nodes, self.roadmap.edge(nodes[0], nodes[1]) if drives else None
        return self._first[1]

    def pass_nodes(self, x_m: float, y_m: float, at_rest: bool, region_m: float = 0.0) -> bool:
        """
        Move `nodes[0]` on to the last node passed, or arrived at; return whether it changed.

        region_m: how far short of a node a robot at rest has arrived, if more than `arrive_m`.
        """
        changed = False
        while len(self.nodes) > 1:
            edge = self.first
            short = max(self.config.arrive_m, region_m) if at_rest else 0.0
            if (self._rides_on(x_m, y_m) if edge is None
                    else edge.along_m(x_m, y_m) < edge.length_m - short):
                break
            self.nodes = self.nodes[1:]
            changed = True
        return changed

    def _rides_on(self, x_m: float, y_m: float) -> bool:
        """Return whether a lift has not brought the robot to its next node yet."""
        here_m, there_m = (self.roadmap.off_node_m(node, x_m, y_m) for node in self.nodes[:2])
        return here_m <= there_m

    def offset_m(self, x_m: float, y_m: float) -> float:
        """Return how far the robot is beyond `nodes[0]`, along the track [m]."""
        edge = self.first
        return edge.along_m(x_m, y_m) if edge is not None else 0.0

    def left_behind_m(self, x_m: float, y_m: float, tolerance_m: float) -> float:
        """Return from where on the first edge sweeps all of the body; 0 if that strays [m]."""
        edge = self.first
        if edge is None or not abs(edge.left_m(x_m, y_m)) <= tolerance_m:
            return 0.0
        return edge.along_m(x_m, y_m)

    def committed(self, x_m: float, y_m: float, speed_mps: float) -> int:
        """
        Return the index of the first node of the track at which the robot can still stop.

        A robot that stands may be off its node by the whole error bound, not just the slack. In
        the cabin of a lift it stops whatever comes.
        """
        if len(self.nodes) == 1:
            return 0
        reach = stop_distance_m(speed_mps, self.config.react_s, self.config.brake_mps2)
        slack = self.slack_m if reach > _STANDS_M else self.config.position_error_m
        return self._stops_at(0, slack - self.offset_m(x_m, y_m), reach)

    def _stops_at(self, index: int, room: float, reach: float) -> int:
        """Return the first node from `index` on, `room` ahead, that is `reach` away [m]."""
        nodes, rides = self.nodes, self.roadmap.site.rides
        while room < reach and index < len(nodes) - 1 and nodes[index:index + 2] not in rides:
            room += self.roadmap.edge(nodes[index], nodes[index + 1]).length_m
            index += 1
        return index

    def keep_to(self, way: Nodes) -> int:
        """
        Lead the track along a way that the robot drives whatever comes; return where that ends.

        Returns the index of the way's last node; 0 if the robot is not on that way.
        """
        found = [way[first:] for first, node in enumerate(way) if node == self.nodes[0]]
        if not found and way and way[0] in self.nodes[1:2]:
            found = [self.nodes[:1] + way]  # the robot says that it is there, and is not quite
        if not found:
            return 0
        ahead = next((one for one in found if one == self.nodes[:len(one)]), found[0])
        if self.nodes[:len(ahead)] != ahead:
            self.nodes = ahead
        return len(ahead) - 1

    def touched(self, x_m: float, y_m: float) -> Nodes:
        """Return the nodes of the edge ahead that the body has not left yet."""
        edge = self.first
        return () if edge is None else edge.touched(edge.along_m(x_m, y_m))

    def just_left(self, x_m: float, y_m: float) -> List[int]:
        """
        Return the nodes that the body has left, but that pose noise may make it need again.

        Their release point is close behind, or the body is about to count as beside its lane.
        """
        edge = self.first
        if edge is None:
            return []
        along_m = edge.along_m(x_m, y_m)
        behind_m = STRAY_M if self.is_marginal(x_m, y_m) else self.config.arrive_m
        return [node for node, release_m in edge.release_m
                if 0.0 <= along_m - release_m < behind_m]

    def is_marginal(self, x_m: float, y_m: float) -> bool:
        """Return whether the body is beside the edge ahead, or pose noise can put it there."""
        edge = self.first
        return edge is not None and (
            abs(edge.left_m(x_m, y_m)) > _MARGINAL_SHARE * self.config.position_error_m)

    def is_near_fork(self, x_m: float, y_m: float) -> bool:
        """
        Return whether a lane that leaves `nodes[0]` at an acute angle may still be in reach.

        Release points hold on the center line. A robot beside it is clear of such a lane later.
        """
        edge, config = self.first, self.config
        if edge is None or not (sharpness := self.roadmap.fork_sharpness(edge)):
            return False
        clear_m = dict(edge.release_m)[edge.a] + config.arrive_m * sharpness
        return edge.along_m(x_m, y_m) < min(clear_m, edge.length_m - config.position_error_m)

    def needed(self, x_m: float, y_m: float, committed: int) -> List[int]:
        """Return the nodes that the body is in or cannot be kept out of, in driving order."""
        nodes = self.nodes
        if committed == 0:  # and a lift may take it to any level
            guards = self.roadmap.site.guards
            if nodes[0] not in guards:
                return [nodes[0]]
            cabin = guards[nodes[0]].cabin
            return [nodes[0], *(node for node in sorted(cabin) if node != nodes[0])]
        result = list(self.touched(x_m, y_m))
        for index in range(1, committed):
            edge = self.roadmap.edge(nodes[index], nodes[index + 1])
            result += [node for node in edge.extras + (edge.b,) if node not in result]
        return result

    def inside(self, held: FrozenSet[int], x_m: float, y_m: float, tolerance_m: float,
               speed_mps: float = inf) -> bool:
        """
        Return whether a body centred here is inside the nodes held.

        It is within the tolerance of `nodes[0]`, or of the edge ahead, not behind its start, and
        holds all of that edge's lock set that it has not left; or it has strayed a little from
        `nodes[0]`, or creeps beside that edge, but is in nobody's way and nobody may come in its
        own.
        """
        roadmap, node, edge = self.roadmap, self.nodes[0], self.first
        off = roadmap.off_node_m(node, x_m, y_m) if node in held else inf
        if off <= tolerance_m:
            return True
        if edge is not None and abs(edge.left_m(x_m, y_m)) <= tolerance_m:
            along = edge.along_m(x_m, y_m)
            if along >= 0.0 and held.issuperset(edge.touched(along)):
                return True
        reach_m = max(STRAY_M, tolerance_m + _BEYOND_M)
        strays = off <= reach_m or (
            speed_mps < STRAY_MPS and edge is not None and edge.b in held
            and abs(edge.left_m(x_m, y_m)) <= reach_m
            and 0.0 <= edge.along_m(x_m, y_m) <= edge.length_m)
        site = roadmap.site
        return strays and roadmap.clear(
            held, x_m, y_m, site.room_m(node) + 0.5 * site.clearance_m - tolerance_m,
            self.empty_lane(held))

    def empty_lane(self, held: FrozenSet[int]) -> Optional[Tuple[int, int]]:
        """Return a directed lane beside the robot on which nobody can be, None if unknown."""
        return None

    def missing(self, held: Container[int], x_m: float, y_m: float) -> List[int]:
        """Return the nodes not held that the body is in, at a node or on the edge ahead."""
        edge = self.first
        if edge is None:
            return [node for node in self.nodes[:1] if node not in held]
        along = edge.along_m(x_m, y_m)
        if along < 0.0 and self.roadmap.off_node_m(edge.a, x_m, y_m) <= STRAY_M:
            return [] if edge.a in held else [edge.a]
        if not 0.0 <= along <= edge.length_m:
            return []
        return [node for node in edge.touched(along) if node not in held]

    def horizon(self, count: int) -> List[int]:
        """Return the next `count` nodes each after the off-route nodes of its edge's lock set."""
        if self._horizon[0] is not self.nodes or self._horizon[1] != count:
            self._horizon = self.nodes, count, self._find_horizon(count)
        return list(self._horizon[2])

    def _find_horizon(self, count: int) -> List[int]:
        nodes, site = self.nodes, self.roadmap.site
        result: List[int] = []
        last = min(count, len(nodes) - 1)
        most = min(last + _BEYOND_JUNCTION, len(nodes) - 1)
        while last < most and (site.is_junction(nodes[last]) or nodes[last] in site.escape):
            last += 1
        for index in range(last):
            result += self.roadmap.edge(nodes[index], nodes[index + 1]).wanted
        return result

    def base(self, held: FrozenSet[int], x_m: float, y_m: float, leaving: Nodes = ()) -> Base:
        """
        Return the run under the set of nodes held.

        The edge that the robot is on belongs to it if all is held that the body has not left. At
        the door of a free zone it ends, since from there on the robot finds its own way; and in
        the cabin of a lift, where it stands until that has ridden. leaving: nodes that count as
        held on the first edge alone.
        """
        if self._run[0] is not self.nodes or self._run[1] != held:
            self._run = self.nodes, frozenset(held), self._find_run(held)
        edges, next_edge = self._run[2]
        if edges and not (edges[0].lock <= held or self._may_go_on(held.union(leaving), x_m, y_m)):
            return Base(self.nodes[0], (), edges[0], self.slack_m)
        return Base(self.nodes[0], edges, next_edge, self.slack_m)

    def _find_run(self, held: FrozenSet[int]) -> Run:
        """Return the run's edges if the first one may be driven, and the edge after them."""
        site = self.roadmap.site
        edges: List[Edge] = []
        for a, b in pairwise(self.nodes):
            if not site.is_street(a, b):
                break
            edge = self.roadmap.edge(a, b)
            if edges and not edge.lock <= held:
                return tuple(edges), edge
            edges.append(edge)
        return tuple(edges), None

    def _may_go_on(self, held: FrozenSet[int], x_m: float, y_m: float) -> bool:
        """
        Return whether a robot may drive on to the end of its first edge.

        One within the error bound of that end may have taken itself for there, and let go of the
        rest; it needs none of that to come nearer.
        """
        end = self.nodes[1]
        return held.issuperset(self.touched(x_m, y_m)) or (
            end in held and self.roadmap.off_node_m(end, x_m, y_m) <= self.config.position_error_m)


def until_return(ahead: List[int], held: Iterable[int], needed: Iterable[int]) -> List[int]:
    """
    Return the horizon up to where it comes back to a node that is held from before.

    A way round a block leads back to nodes just left. Wanted at once, they would never be given
    back, and the robot would hold the end of a way whose middle somebody else holds: two such
    robots wait for each other for ever. So a node behind a gap in what is held is first let go
    (unless it is `needed`, since the body is in it), and wanted again with a later report.
    """
    gap = False
    for index, node in enumerate(ahead):
        if node not in held:
            gap = True
        elif gap and node not in needed and node not in ahead[:index]:
            return ahead[:index]
    return ahead
