# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends robots to refuges during an alarm, starting with those in escape routes.

A robot that stands in a refuge, or will at the end of what it holds, stays there. The others go to
the free one that they reach soonest by open lanes, and rather not where somebody else has to pass.
None enters an escape route for that, where people flee, or a doorway, since fire doors shut, or
drives where somebody stands: it stands at any node then at which a robot may wait. So does who
finds no refuge free, or is under way for long. It is asked anew several times a second: who was
pushed out of its refuge, or whose way was closed, is sent again.

An alarm in an area closes the lanes into it, and holds the robots whose reserved route ends there.
One whose refuge lies outside works on when it has arrived.
"""

from itertools import islice
from math import inf
from typing import Any, Callable, Dict, FrozenSet, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.state import commands, events
from robot_swarm_orch.coordinator.state.alarms import widened
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.site.named_areas import part_named, ways_in
from robot_swarm_orch.types import CommandKind
from robot_swarm_orch.util.graphs import cheapest_first, path_to

AT_ONCE = 50
"""Robots that are sent in one decision; the others come next time."""

_LOOKED_AT = 1500  # nodes at most, in the search for one robot's refuge
# What it costs to enter a doorway or an escape route, or to pass where somebody stands [s].
_BARRIER_S = 1e6
# Who was under way to a refuge for this long stands at the next node where it may [s]; a slow
# robot, or one on long lanes, gets the time for so many lanes.
_UNDER_WAY_S, _UNDER_WAY_LANES = 20.0, 10


class Floor(NamedTuple):
    """
    What a search for a refuge has to know.

    closed: nodes that nobody enters. shut: ways (from, to) that nobody takes. taken: nodes where
    others stay or go to. passed: nodes that others have to pass. is_urgent: any place will do.
    speed_mps: of the robot on a lane (from, to), apart from speed limits.
    """

    site: Site
    closed: FrozenSet[int] = frozenset()
    shut: FrozenSet[Tuple[int, int]] = frozenset()
    taken: FrozenSet[int] = frozenset()
    passed: FrozenSet[int] = frozenset()
    is_urgent: bool = False
    speed_mps: Callable[[int, int], float] = lambda start, end: 1.0

    def lane_s(self, start: int, end: int) -> float:
        """Return the time for a lane or a lift ride."""
        return self.site.rides.get((start, end)) or self.site.edge_length_m(start, end) / min(
            self.speed_mps(start, end), self.site.speed_mps(start, end))


def floor_of(view: Availability, robot: str, **others: Any) -> Floor:
    """Return the Floor with a robot's open lanes and speeds."""
    rules, top_mps = view.site.driving_of(robot), view.batteries.speed_mps(robot)
    return Floor(view.site, shut=view.lanes(robot).reach.closed_ways, **others,
                 speed_mps=lambda start, end: min(top_mps, rules.speed_mps(start, end) or inf))


def way_to_refuge(floor: Floor, start: int,
                  barred: FrozenSet[int] = frozenset()) -> Optional[Tuple[int, ...]]:
    """Return the nodes from `start` to the best place to stand at, None if there is none."""
    def steps(node: int) -> List[Tuple[int, float]]:
        return [(after, _cost_s(floor, node, after)) for after in floor.site.successors[node]
                if after not in floor.closed and after not in barred
                and (node, after) not in floor.shut and after not in parents]

    best: Dict[Tuple[float, int], int] = {}  # (barriers passed, rank) -> node
    parents: Dict[int, int] = {}
    for node, way_s in islice(cheapest_first(start, steps, parents), _LOOKED_AT):
        barriers = way_s // _BARRIER_S
        if best and min(best) <= (barriers, 0):
            break
        rank = _rank(floor, node)
        if rank is not None:
            best.setdefault((barriers, rank), node)
    return path_to(best[min(best)], parents) if best else None


def _rank(floor: Floor, node: int) -> Optional[int]:
    """Return how good it is to stand at a node, 0 for best; None: nobody may."""
    site = floor.site
    if (node in floor.taken or node in site.escape or not site.is_point(node)
            or site.deep_lane_at(node)):
        return None
    is_refuge = node in site.refuges
    if not is_refuge and site.is_junction(node):
        return None
    return (node in floor.passed) * 2 + (not (is_refuge or floor.is_urgent))


def _cost_s(floor: Floor, node: int, after: int) -> float:
    site = floor.site
    is_barrier = (after in site.guards or after in floor.taken
                  or after in site.escape and node not in site.escape)
    return floor.lane_s(node, after) + _BARRIER_S * is_barrier


def clear_within_s(site: Site, robot: RobotConfig, coordinator: CoordinatorConfig,
                   inside: int) -> float:
    """
    Return how long it takes until `inside` robots have left the escape routes [s].

    As if the leader died at that moment, all of them had the longest way out, and they left one
    after another. No promise: who stands for a reason of its own is not out by then.
    """
    robot = site.loaded_limits().applied_to(robot)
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

    def __init__(self, view: Availability):
        """Begin to watch."""
        self._view, self._state, self._site = view, view.state, view.site
        self._ways: Dict[str, Tuple[int, ...]] = {}
        self._since_s: Dict[str, float] = {}  # robot -> when it was sent to a refuge
        self._alarm_ms = -1                   # which alarm these two are of
        self._areas: FrozenSet[str] = frozenset()
        self._entries: Tuple[Tuple[int, int], ...] = ()  # of those areas
        self._has_all = True                             # whether the site has them

    def cover(self) -> List[object]:
        """Return the event by which alarms in areas follow the site and the robots, if due."""
        site, alarms = self._site, self._state.alarms
        nodes = alarm_nodes(site, areas := alarms.areas)
        if areas != self._areas:
            self._areas, self._entries = areas, ways_in(site, nodes)
            self._has_all = all(part_named(area, site) for area in areas)
        if not (self._has_all or alarms.is_site_wide):
            return [widened(one, f'the site no longer has the area {one.area}')
                    for one in alarms.standing.values() if not part_named(one.area, site)]
        robots = {name for name in self._state.robots if areas and self._is_held(name, nodes)}
        if robots == alarms.robots and alarms.lanes == frozenset(self._entries):
            return []
        return [events.AlarmCovered(tuple(sorted(robots)), self._entries)]

    def _is_held(self, name: str, nodes: FrozenSet[int]) -> bool:
        """Return whether a robot is among some nodes, or on its way from them to a refuge."""
        state, node = self._state, self._view.node(name)
        command, owned = state.robots[name].open, state.keeper.owned[state.keeper.numbers[name]]
        if name in state.alarms.robots and command and command.kind == CommandKind.PARK:
            return True
        return not nodes.isdisjoint(owned) and (node in nodes or node not in owned)

    def decide(self) -> List[Tuple[str, CommandKind, int]]:
        """Return (robot, PARK or CANCEL, node) of those that are to be told something now."""
        view, site, state, keeper = self._view, self._site, self._state, self._state.keeper
        if state.alarms.since_ms != self._alarm_ms:
            self._alarm_ms, self._ways, self._since_s = state.alarms.since_ms, {}, {}
        told, leaving = [], []
        taken, passed = set(keeper.blocked), set[int]()
        for name, record in state.robots.items():
            node, aim = view.node(name), self._aim_of(name)
            if not state.alarms.holds(name):
                self._ways.pop(name, None)
                self._since_s.pop(name, None)
                kept = site.node_named(record.parking) if record.parking else None
                is_driving = record.open is not None and record.open.kind in commands.DRIVES
                taken.update([] if kept is None else [kept], [] if is_driving else [node])
            elif not self._may_go(name) or node < 0:
                taken |= keeper.owned[keeper.numbers[name]]
                if (node >= 0 and node not in site.refuges and record.open is not None
                        and commands.may_break_off(record.open)):
                    told.append((name, CommandKind.CANCEL, node))
            elif aim == node or (aim is not None and record.open is not None
                                 and view.lanes(name).reach.leads(node, aim)
                                 and not self._is_late(name)):
                taken.add(aim)
                if aim != node:
                    passed.update(self._ways.get(name, ())[:-1])
            else:
                leaving.append((node not in site.refuges, not self.is_in_the_way(name),
                                name, node))
        for _, _, name, node in sorted(leaving)[:AT_ONCE]:
            way = way_to_refuge(floor_of(view, name, taken=taken, passed=passed,
                                         is_urgent=self._is_late(name)), node)
            if way is not None:
                self._ways[name], self._since_s[name] = way, view.now_s
                taken.add(way[-1])
                passed.update(way[:-1])
                told.append((name, CommandKind.PARK, way[-1]))
        return told

    def _is_late(self, name: str) -> bool:
        """Return whether a robot that is in nobody's way looks for its refuge for too long."""
        under_way_s = self._view.now_s - self._since_s.setdefault(name, self._view.now_s)
        if under_way_s <= _UNDER_WAY_S or self.is_in_the_way(name):
            return False
        way = self._ways.get(name, ())
        times_s = list(map(floor_of(self._view, name).lane_s, way, way[1:]))
        return under_way_s > _UNDER_WAY_LANES * sum(times_s) / max(1, len(times_s))

    def _may_go(self, name: str) -> bool:
        """Return whether a robot could set out now."""
        return (self._state.can_leave(name) and name not in self._state.pauses.newcomers
                and self._view.why_not_drive(name) is None)

    def _aim_of(self, name: str) -> Optional[int]:
        """Return the node of the refuge that a robot was told to go to, None if it was not."""
        site, record = self._site, self._state.robots[name]
        if not record.parking or record.open is not None and record.open.order_id:
            return None  # the place of a park order is no refuge that it was sent to
        aim = site.node_named(record.parking)
        return aim if aim in site.refuges or aim in self._ways.get(name, ())[-1:] else None

    def is_in_the_way(self, name: str) -> bool:
        """Return whether a robot is in an escape route, or may still come to enter one."""
        keeper = self._state.keeper
        return not self._site.escape.isdisjoint(keeper.owned[keeper.numbers[name]])


def name_at(site: Site, node: int) -> str:
    """Return what a node is called as a refuge."""
    place = site.place_at(node)
    return site.node_names[node] if place is None else place.name
