# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends robots to refuges during an alarm, starting with those in escape routes.

A robot that stands in a refuge, or will at the end of what it holds, stays there. The others go to
the nearest free one by the streets that are open, and rather not where somebody else has to pass.
None enters an escape route for that, where people flee, or a doorway, since fire doors shut, or
drives where somebody stands: it stands at any node then at which a robot may wait. So does who
finds no refuge free, or is under way for long. It is asked anew several times a second: who was
pushed out of its refuge, or whose way was closed, is sent again.
"""

from itertools import islice
from math import inf
from typing import Callable, Dict, FrozenSet, Iterable, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import commands
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.reasons import Code
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import CommandKind
from robot_swarm_orch.util.graphs import cheapest_first, path_to

AT_ONCE = 50
"""Robots that are sent in one decision; the others come next time."""

_LOOKED_AT = 1500  # nodes at most, in the search for one robot's refuge
# What it costs to enter a doorway or an escape route, or to pass where somebody stands [m].
_BARRIER_M = 1e6
# Who was under way to a refuge for this long stands at the next node where it may [s]; a slow
# robot, or one on long lanes, gets the time for so many lanes.
_UNDER_WAY_S, _UNDER_WAY_LANES = 20.0, 10


class Floor(NamedTuple):
    """
    What a search for a refuge has to know.

    closed: nodes that nobody enters. shut: ways (from, to) that nobody takes. taken: nodes where
    others stay or go to. passed: nodes that others have to pass. is_urgent: any place will do.
    """

    site: Site
    closed: FrozenSet[int] = frozenset()
    shut: FrozenSet[Tuple[int, int]] = frozenset()
    taken: FrozenSet[int] = frozenset()
    passed: FrozenSet[int] = frozenset()
    is_urgent: bool = False


def way_to_refuge(floor: Floor, start: int,
                  barred: FrozenSet[int] = frozenset()) -> Optional[Tuple[int, ...]]:
    """Return the nodes from `start` to the best place to stand at, None if there is none."""
    def steps(node: int) -> List[Tuple[int, float]]:
        return [(after, _cost_m(floor, node, after)) for after in floor.site.successors[node]
                if after not in floor.closed and after not in barred
                and (node, after) not in floor.shut and after not in parents]

    best: Dict[Tuple[float, int], int] = {}  # (barriers passed, rank) -> node
    parents: Dict[int, int] = {}
    for node, way_m in islice(cheapest_first(start, steps, parents), _LOOKED_AT):
        barriers = way_m // _BARRIER_M
        if best and min(best) <= (barriers, 0):
            break
        rank = _rank(floor, node)
        if rank is not None:
            best.setdefault((barriers, rank), node)
    return path_to(best[min(best)], parents) if best else None


def _rank(floor: Floor, node: int) -> Optional[int]:
    """Return how good it is to stand at a node, 0 for best; None: nobody may."""
    site = floor.site
    if node in floor.taken or node in site.escape or not site.is_point(node):
        return None
    is_refuge = node in site.refuges
    if not is_refuge and site.is_junction(node):
        return None
    return (node in floor.passed) * 2 + (not (is_refuge or floor.is_urgent))


def _cost_m(floor: Floor, node: int, after: int) -> float:
    site = floor.site
    is_barrier = (after in site.guards or after in floor.taken
                  or after in site.escape and node not in site.escape)
    return site.edge_length_m(node, after) + _BARRIER_M * is_barrier


def clear_within_s(site: Site, robot: RobotConfig, coordinator: CoordinatorConfig,
                   inside: int) -> float:
    """
    Return how long it takes until `inside` robots have left the escape routes [s].

    As if the leader died at that moment, all of them had the longest way out, and they left one
    after another. No promise: who stands for a reason of its own is not out by then.
    """
    begins_s = (coordinator.lease_s + coordinator.election_max_s + coordinator.resend_max_s
                + 2.0 * coordinator.traffic_period_s)
    ways = [way_to_refuge(Floor(site), node) or () for node in sorted(site.escape)
            if site.is_point(node)]
    way_m = max((sum(site.edge_length_m(a, b) for a, b in zip(way, way[1:])) for way in ways),
                default=0.0)
    gains_s = robot.speed_mps / robot.acceleration_mps2 + robot.speed_mps / robot.brake_mps2
    follows_s = site.clearance_m / robot.speed_mps + gains_s + coordinator.traffic_period_s
    return begins_s + way_m / robot.speed_mps + gains_s + follows_s * max(0, inside - 1)


class Evacuation:
    """For one leadership: who is sent where while there is an alarm."""

    def __init__(self, state: FleetState, reports: ReportBook,
                 why_not_begin: Callable[[float, str], Optional[Code]],
                 speed_mps: Callable[[str], float] = lambda name: inf):
        """
        Begin to watch.

        state: FleetState. reports: ReportBook. why_not_begin(now_s, robot): what keeps a robot
        from a command to do something new (Bar), or None. speed_mps(robot): its top speed.
        """
        self._speed_mps = speed_mps
        self._state, self._reports, self._why_not_begin = state, reports, why_not_begin
        self._ways: Dict[str, Tuple[int, ...]] = {}
        self._since_s: Dict[str, float] = {}  # robot -> when it was sent to a refuge
        self._alarm_ms = -1                   # which alarm these two are of

    def decide(self, now_s: float, site: Site,
               closed: Iterable[int]) -> List[Tuple[str, CommandKind, int]]:
        """
        Return (robot, PARK or CANCEL, node) of those that are to be told something now.

        closed: nodes in doorways that are out of order.
        """
        state, keeper = self._state, self._state.keeper
        if state.alarms.since_ms != self._alarm_ms:
            self._alarm_ms, self._ways, self._since_s = state.alarms.since_ms, {}, {}
        shut = frozenset(keeper.shut_nodes).union(keeper.blocked, closed)
        told, leaving = [], []
        taken, passed = set(keeper.blocked), set[int]()
        for name, record in state.robots.items():
            node, aim = self._node_of(name), self._aim_of(name, site)
            if not self._may_go(now_s, name) or node is None:
                taken |= keeper.owned[keeper.numbers[name]]
                if (node is not None and node not in site.refuges and record.open is not None
                        and commands.may_break_off(record.open)):
                    told.append((name, CommandKind.CANCEL, node))
            elif aim == node or (aim is not None and aim not in shut and record.open is not None
                                 and not self._is_late(now_s, name, site)):
                taken.add(aim)
                if aim != node:
                    passed.update(self._ways.get(name, ())[:-1])
            else:
                leaving.append((node not in site.refuges, not self.is_in_the_way(name, site),
                                name, node))
        for _, _, name, node in sorted(leaving)[:AT_ONCE]:
            way = way_to_refuge(
                Floor(site, shut, frozenset(keeper.shut_edges), frozenset(taken),
                      frozenset(passed), self._is_late(now_s, name, site)),
                node, site.barred_to(name))
            if way is not None:
                self._ways[name], self._since_s[name] = way, now_s
                taken.add(way[-1])
                passed.update(way[:-1])
                told.append((name, CommandKind.PARK, way[-1]))
        return told

    def _is_late(self, now_s: float, name: str, site: Site) -> bool:
        """Return whether a robot that is in nobody's way looks for its refuge for too long."""
        under_way_s = now_s - self._since_s.setdefault(name, now_s)
        return (under_way_s > _UNDER_WAY_S and not self.is_in_the_way(name, site)
                and under_way_s > _UNDER_WAY_LANES * self._lane_s(name, site))

    def _lane_s(self, name: str, site: Site) -> float:
        """Return how long a robot takes for an average lane on the way to its refuge [s]."""
        way = self._ways.get(name, ())
        times_s = [site.rides.get(lane) or site.edge_length_m(*lane) / min(
            self._speed_mps(name), site.speed_mps(*lane))
            for lane in zip(way, way[1:]) if site.is_edge(*lane)]
        return sum(times_s) / max(1, len(times_s))

    def _may_go(self, now_s: float, name: str) -> bool:
        """Return whether a robot could set out now."""
        return (self._state.can_leave(name) and name not in self._state.pauses.newcomers
                and self._why_not_begin(now_s, name) is None)

    def _node_of(self, name: str) -> Optional[int]:
        """Return the node where what a robot holds ends, None if nothing is known of it."""
        report = self._reports.report_of(self._state.keeper.numbers[name])
        return report.held[-1] if report is not None and report.held else None

    def _aim_of(self, name: str, site: Site) -> Optional[int]:
        """Return the node of the refuge that a robot was told to go to, None if it was not."""
        parking = self._state.robots[name].parking
        aim = site.node_named(parking) if parking else None
        return aim if aim in site.refuges or aim in self._ways.get(name, ())[-1:] else None

    def is_in_the_way(self, name: str, site: Site) -> bool:
        """Return whether a robot is in an escape route, or may still come to enter one."""
        keeper = self._state.keeper
        return not site.escape.isdisjoint(keeper.owned[keeper.numbers[name]])


def name_at(site: Site, node: int) -> str:
    """Return what a node is called as a refuge."""
    place = site.place_at(node)
    return site.node_names[node] if place is None else place.name
