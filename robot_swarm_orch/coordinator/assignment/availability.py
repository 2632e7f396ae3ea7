# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One view of what is usable: how long until this robot, as it is loaded, can use this place.

The answer is a reason (`why_unreachable`, with a device `why_closed`, with a load `why_no_drop`)
or else a time (`times_s`). Every choice of a robot, pick, drop, charger, parking place or refuge
asks here, and is made again when its answer turns into a reason.
"""

from collections import defaultdict
from functools import lru_cache
from itertools import islice
from math import inf
from typing import (
    Any, Collection, Dict, FrozenSet, Iterable, Iterator, List, Mapping, Optional, Protocol,
    Sequence, Tuple)
from weakref import proxy

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.deep_lanes import DeepLanes
from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.coordinator.assignment.robot_facts import RobotFacts
from robot_swarm_orch.coordinator.assignment.route_costs import Delays, Lanes, RouteCosts
from robot_swarm_orch.coordinator.assignment.single_file import would_overfill
from robot_swarm_orch.coordinator.assignment.stays import places_left, Stays
from robot_swarm_orch.coordinator.assignment.type_lanes import lanes_barred, TypeLanes
from robot_swarm_orch.coordinator.intents import Intent, Intents, Stage
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import CARRYING
from robot_swarm_orch.domain.order_reasons import (
    BY_ALARM, BY_DEEP_LANE, NEEDS_RECOVERY, OrderReason, released_sentence)
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.routing.open_lanes import OpenLanes
from robot_swarm_orch.routing.schedule.estimates import Delay
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.bounded_dict import BoundedDict

SWAP_S = 15.0
"""Time that a change of robots at a place takes, besides their trips."""

_LOOK_S = 5.0  # for a robot that is already waiting to renew a report, before another is sent
_EXACT_GOALS = 64  # goals of the most urgent orders, to which detours are searched
_REGIONS_EXPLAINED = 4  # the most numerous ones; each costs a route search
_CULPRITS = 2  # a summary names no more
_SUMMARY_MAX = 170  # characters, so that it fits into a status with what is said around it
_PASSING = (*BY_ALARM, *BY_DEEP_LANE, OrderReason.LANE_OBSTRUCTED)

Region = Tuple[TypeLanes, int]
"""Shared by the robots that can reach the same places."""


def why_none(reasons: Iterable[str]) -> str:
    """Return why none of some options will do, given the reason against each; '' if one will."""
    found = []
    for reason in reasons:
        if not reason:
            return ''
        found.append(reason)
    return _summary(*dict.fromkeys(found)) if len(found) > 1 else next(iter(found), '')


@lru_cache(maxsize=1024)
def _summary(*reasons: str) -> str:
    """Return the first reason, and a further robot to recover or kind of closure."""
    read = [as_reason(reason) for reason in reasons]
    first = next((one for one in read if not one.part(
        OrderReason.PLACE_FORBIDDEN, OrderReason.PLACE_OUT_OF_REACH)), read[0])
    passing = next(filter(None, (one.part(*_PASSING) for one in read)), None)
    if passing:  # the order must not time out, whatever is wrong with its other places
        return passing
    named = {part.args.get('robot') for part in first.parts()}
    other = next((part for one in read for part in one.parts()
                  if part.code in NEEDS_RECOVERY and part.args['robot'] not in named), None)
    closures = OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF
    if other is None and first.part(*NEEDS_RECOVERY, *closures):
        other = next(filter(None, (one.part(code) for code in closures if not first.part(code)
                                   for one in read)), None)
    # Measured in words that never change, so that rewording a reason changes no decision.
    if other is None or len(released_sentence(first) + released_sentence(other)) > _SUMMARY_MAX:
        return first
    return OrderReason.BESIDES(why=first, other=other)


class Waits(Protocol):
    """The waits in traffic, as the schedule expects them."""

    @property
    def are_known(self) -> bool:
        """Return whether a schedule is in force."""

    def delay(self, robot: str, order: OrderRecord) -> Delay:
        """Return how traffic would hold up an idle robot that began an order now."""

    def announce(self, robot: str, order: OrderRecord) -> None:
        """Count on an order that a robot is about to begin."""

    def is_in_the_way(self, robot: str) -> bool:
        """Return whether a robot without an order has to make way for another."""

    def arrives_in_s(self, robot: str, node: int) -> float:
        """Return how long a robot is scheduled to take to a node; -inf if it is not."""


class Availability(RobotFacts):
    """
    The floor as of the last `update`. The robot None stands for any working robot.

    out_of_order: places whose conveyor or dispenser has failed, and how. may_interrupt: whether
    all coordinators can read the events that take a robot off its order or its drive.
    """

    def __init__(self, *facts: Any):
        """Take the arguments of RobotFacts, and start with nothing closed."""
        super().__init__(*facts)
        self.stays = Stays(self.state, self.site)
        self.graph = OrderGraph(self.state, self.site, self.parts.ros_time)
        self.deep_lanes = DeepLanes(proxy(self), self.graph)  # a cycle would outlive the leader
        self.out_of_order: Mapping[str, str] = {}
        self.may_interrupt = False
        self.waits: Optional[Waits] = None
        self.intents: Intents = {}  # shared with traffic control
        self._has_types = bool(self.site.only or self.site.driving or self.site.has_reach_limits)
        self._with_reach = {kind.name: kind for kind in self.site.robot_kinds if kind.reach_m}
        self._nodes: FrozenSet[int] = frozenset()  # closed by operators, doors and lifts
        self._shut: Lanes = frozenset()            # closed by operators and alarms
        self._alarms: FrozenSet[str] = frozenset()  # the areas that have one
        self._sighted: Lanes = frozenset()         # where robots see lasting obstacles
        self._delays: Delays = {}
        self._robot_at: Dict[int, str] = {}        # nodes that robots out of service take up
        self._lanes: Dict[Tuple[Optional[str], bool, bool, bool, bool], TypeLanes] = {}
        self._unpaused: BoundedDict[object, OpenLanes] = BoundedDict(16)
        self._reasons: Dict[Tuple[TypeLanes, int, str], str] = {}
        self._rests: Dict[Region, FrozenSet[int]] = {}
        self._regions: Optional[List[List[str]]] = None

    @property
    def is_scheduled(self) -> bool:
        """Return whether robots follow a schedule, so that `waits` can be asked."""
        return self.waits is not None and self.waits.are_known

    def intent(self, robot: str) -> Optional[Intent]:
        """Return the intent of a robot, if it has a place and no order to drive for."""
        return self.intents.get(self.state.keeper.numbers[robot])

    def may_return(self, robot: str) -> bool:
        """Return whether a robot that traffic has moved off its place is to be sent back now."""
        intent = self.intent(robot)
        return (intent is not None and intent.stage is Stage.MAY_RETURN
                and self.state.robots[robot].open is None and self.node(robot) != intent.node)

    def update(self, now_s: float, now_ms: int, closed: Iterable[int],
               out_of_order: Mapping[str, str], may_interrupt: bool,
               dividers: Lanes = frozenset()) -> None:
        """Begin a decision; closed: nodes in doorways and lifts that are out of order."""
        self._observe(now_s, now_ms)
        self.out_of_order, self.may_interrupt, self._regions = out_of_order, may_interrupt, None
        keeper = self.state.keeper
        self._delays = self.parts.floor.delays(now_s, self.site)
        floor = (frozenset(closed).union(keeper.shut_nodes),
                 frozenset(keeper.shut_edges), self.parts.floor.closed(now_s, self.site, _LOOK_S),
                 self._obstacles(), self.state.alarms.areas)
        if dividers and any(floor):  # otherwise no place depends on a route through a deep lane
            floor = (floor[0], floor[1] | dividers, *floor[2:])
        if floor != (self._nodes, self._shut, self._sighted, self._robot_at, self._alarms):
            self._nodes, self._shut, self._sighted, self._robot_at, self._alarms = floor
            self._lanes, self._reasons, self._rests = {}, {}, {}

    def _obstacles(self) -> Dict[int, str]:
        """Return the robot out of service at each node, also one that was cleared."""
        keeper = self.state.keeper
        robot_at = {node: name for name in filter(self.has_failed, self.out_of_service)
                    for number in [keeper.numbers[name]]
                    for node in (*keeper.owned[number], *keeper.awaited.get(number, ()))}
        filled: Dict[int, str] = {}  # areas that admit no further robot
        for area in self.site.areas if robot_at else ():
            inside = {name for node, name in robot_at.items() if node in area.nodes}
            if 0 < area.robots_max <= len(inside):
                filled.update(dict.fromkeys(area.nodes, min(inside)))
        return {**filled, **robot_at,
                **{node: keeper.names[number] for node, number in keeper.blocked.items()}}

    # Lanes

    @property
    def is_uniform(self) -> bool:
        """Return whether every robot can drive every lane, and reach every place."""
        return not self._has_types and self._are_lanes_open

    @property
    def _are_lanes_open(self) -> bool:
        return not (self.site.only or self.site.driving or self._nodes or self._shut
                    or self._sighted or self._robot_at or self._alarms)

    def lanes(self, robot: Optional[str], sightings: bool = True, robots: bool = True,
              alarms: bool = True, loaded: bool = False) -> TypeLanes:
        """
        Return the lanes that are open to a robot, optionally ignoring some kinds of obstacle.

        loaded: as if it carried a load, also if it carries none now.
        """
        kind = self.kind(robot) if robot and self._has_types else None
        narrow = frozenset() if kind is None else self.site.driving_of_kind(kind).empty_only
        if robot and narrow and not (loaded or (last := self.report(robot)) and last.may_carry):
            narrow = frozenset()
        key = (kind, sightings and bool(self._sighted), robots and bool(self._robot_at), alarms,
               bool(narrow))
        if key not in self._lanes:
            parts, closed = self.parts, self._shut.union(self._sighted if sightings else ())
            if not alarms:
                closed -= self.state.alarms.lanes
            if robot is None or kind is None:
                planner = parts.planner.for_estimates()
            else:
                planner = parts.planner.for_robot(robot)
                closed |= lanes_barred(planner, self.site.barred_to(robot)) | narrow
            reach = parts.reach.without(self._closed_nodes(robots), closed)
            self._lanes[key] = TypeLanes(planner, reach, parts.travel.routes)
        return self._lanes[key]

    def _closed_nodes(self, with_robots: bool) -> FrozenSet[int]:
        """Return the closed nodes; a door or lift with a failed robot in it fails by that."""
        if with_robots:
            return self._nodes.union(self._robot_at)
        return self._nodes.difference(self._robot_at.keys() - self.state.keeper.shut_nodes)

    def is_behind_pause(self, robot: str, goal: int) -> bool:
        """Return whether an area is paused, and a robot has no route to a node that avoids it."""
        areas = frozenset(self.state.pauses.areas)
        if not areas:
            return False
        lanes = self.lanes(robot)
        if (lanes, areas) not in self._unpaused:
            parts = filter(None, (part_named(area, self.site) for area in areas))
            self._unpaused[lanes, areas] = self.parts.reach.without(
                frozenset().union(*(part.nodes for part in parts)), lanes.reach.closed_ways)
        return not self._unpaused[lanes, areas].leads(self.node(robot), goal)

    def timed_routes(self, robot: Optional[str]) -> RouteCosts:
        """Return the route costs with the expected waits for obstacles, to choose by."""
        return self.lanes(robot).routes_with(self._delays)

    def routes(self, robot: Optional[str]) -> RouteCosts:
        """Return the route costs that hold for a robot now."""
        return self.lanes(robot).routes

    def region(self, robot: str) -> Region:
        """Return the Region of a robot."""
        lanes = self.lanes(robot)
        return lanes, lanes.reach.component(self.node(robot))

    def regions(self) -> Collection[List[str]]:
        """Return the working robots of each Region, the most numerous first."""
        if self._regions is None:
            found = defaultdict(list)
            for name in filter(self.is_working, self.state.robots):
                found[self.region(name)].append(name)
            self._regions = sorted(found.values(), key=len, reverse=True)
        return self._regions

    @property
    def is_reach_unknown(self) -> bool:
        """Return whether it matters which robot takes an order, and none is working."""
        return not (self.is_uniform or self.regions())

    # Reasons

    def has_route(self, robot: str, place: str, after: Optional[str] = None,
                  sightings: bool = True) -> bool:
        """Return whether open lanes lead to a place; to find out why not takes much longer."""
        start = self.site.places[after].node if after else self.node(robot)
        if start < 0:  # it has not reported to this leader, or is joining
            return True
        lanes = self.lanes(robot, sightings, loaded=bool(after))
        return self._is_usable(lanes, robot, start, self.site.places[place].node)

    def _is_usable(self, lanes: TypeLanes, robot: str, start: int, goal: int) -> bool:
        return bool(lanes.usable_from(start)[goal]) and not would_overfill(
            self, lanes, robot, start, goal)

    def why_unreachable(self, robot: Optional[str], place: str, after: Optional[str] = None,
                        sightings: bool = True) -> str:
        """
        Return why a robot cannot drive to a place, from where it is or `after` another place.

        sightings: whether obstacles that robots have seen count. They may be gone at any moment.
        """
        if self._are_lanes_open:
            return ''
        node, keeper = self.site.places[place].node, self.state.keeper
        if robot and node in self.site.barred_to(robot):
            return OrderReason.PLACE_FORBIDDEN(robot=robot, place=place)
        if self._alarms and node in alarm_nodes(self.site, self._alarms):
            return OrderReason.PLACE_IN_ALARM(place=place, area=self._alarm_at([node]))
        if node in keeper.shut_nodes:
            return OrderReason.PLACE_BLOCKED(place=place)
        if node in keeper.blocked:
            return OrderReason.PLACE_OBSTRUCTED(place=place,
                                                robot=keeper.names[keeper.blocked[node]])
        if not robot:
            robots = [names[0] for names in self.regions()
                      if node not in self.site.barred_to(names[0])]
            return '' if any(self.has_route(one, place, after) for one in robots) else why_none(
                self.why_unreachable(one, place, after) for one in robots[:_REGIONS_EXPLAINED])
        if self.has_route(robot, place, after, sightings):
            return ''
        start = self.site.places[after].node if after else self.node(robot)
        lanes = self.lanes(robot, sightings, loaded=bool(after))
        key = lanes, lanes.reach.component(start), place
        if key not in self._reasons:
            self.parts.show_life()  # many failed robots cut a site into many regions
            self._reasons[key] = why_none(
                OrderReason.ROBOT_IN_THE_WAY(place=place, robot=culprit)
                for culprit in islice(self._in_the_way(robot, start, node), _CULPRITS)
            ) or self._why_cut_off(robot, start, place, bool(after))
        return self._reasons[key]

    def _why_cut_off(self, robot: str, start: int, place: str, loaded: bool) -> str:
        """Return which closure is in the way to a place, or in the way back."""
        goal = self.site.places[place].node
        lanes = self.lanes(robot, False, False, False, loaded) if self._alarms else None
        if lanes is None or not self._is_usable(lanes, robot, start, goal) or self._is_usable(
                self.lanes(robot, False, False, True, loaded), robot, start, goal):
            return OrderReason.PLACE_CUT_OFF(place=place)
        return OrderReason.ALARM_IN_THE_WAY(place=place, area=self._alarm_at([
            end for ends in ((start, goal), (goal, start))
            for _, end in lanes.reach.route(*ends)]))

    def _alarm_at(self, nodes: Collection[int]) -> str:
        """Return the area of an alarm, one that covers some of these nodes if there is one."""
        return min(self._alarms, key=lambda area: (
            alarm_nodes(self.site, frozenset([area])).isdisjoint(nodes), area))

    def _in_the_way(self, robot: str, start: int, goal: int) -> Iterator[str]:
        """Yield the robots out of service that block the route to a goal, or the route back."""
        lanes, cleared = self.lanes(robot), self.lanes(robot, robots=False)
        if not self._is_usable(cleared, robot, start, goal):
            return
        ends = (goal, start) if lanes.reach.leads(start, goal) else (start, goal)
        found = {''}
        for lane in reversed(list(cleared.reach.route(*ends))):
            for node in self.site.lock_set(*lane):
                if (name := self._robot_at.get(node, '')) not in found:
                    found.add(name)
                    yield name
        if len(found) == 1:
            yield from sorted(set(self._robot_at.values()))

    def why_closed(self, robot: Optional[str], place: str, after: Optional[str] = None) -> str:
        """Return why a robot can handle no load at a place."""
        return (self.why_out_of_reach(robot, place) or self.why_unreachable(robot, place, after)
                or self.out_of_order.get(place, ''))

    def why_out_of_reach(self, robot: Optional[str], place: str) -> Optional[str]:
        """Return that a place is too high or too low for a robot."""
        kind = self._with_reach.get(self.kind(robot)) if robot and self._with_reach else None
        if kind is None or place not in self.site.places or kind.reaches(
                self.site.places[place].height_m):
            return None
        return OrderReason.PLACE_OUT_OF_REACH(place=place, robot=robot,
                                              height_m=self.site.places[place].height_m)

    def why_no_drop(self, order: OrderRecord, place: str) -> str:
        """Return why an order's robot cannot set its load down at a place."""
        return (self.state.slots.why_taken(place, order.order_id)
                or self.why_unfit_for_drop(order, order.robot, place))

    def why_unfit_for_drop(self, order: OrderRecord, robot: Optional[str], place: str) -> str:
        """Return the same for any robot, whether the place is free or not."""
        return (self.why_closed(robot, place) or self.deep_lanes.why_no_drop(order, place)
                or ('' if self.site.takes_load(place, order.load_of_leg) else
                    OrderReason.LOAD_NOT_ACCEPTED(place=place))
                or self._why_too_soon(order, place) or '')

    def _why_too_soon(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return which better place a drop would seal, although it may soon be open again."""
        if self._are_lanes_open or order.state not in CARRYING:
            return None
        for better in self.deep_lanes.better_behind(order, place):
            if self.site.places[better].node not in self.site.barred_to(order.robot) and (
                    why := self.why_unreachable(order.robot, better)):
                return OrderReason.LANE_OBSTRUCTED(place=better, why=why) if (
                    self.deep_lanes.keeps_waiting(order, place)) else None
        return None

    def deeper_place(self, order: OrderRecord) -> Optional[str]:
        """Return the place further into its deep lane that an order has to take for its drop."""
        return next((place for place in self.deep_lanes.deeper(order)
                     if not self.why_closed(order.robot, place)), None)

    def is_out_of_turn(self, order: OrderRecord) -> bool:
        """Return whether a robot at its drop place would close a deep lane too early."""
        place = order.place('drop')
        return bool(self.deep_lanes.why_no_drop(order, place) or self._why_too_soon(order, place)
                    or self.deeper_place(order))

    def slots(self) -> List[str]:
        """Return the storage places that can be chosen: those that no site change affects."""
        coming = self.state.versions.coming
        lasting = self.state.slots.places.difference(coming.places if coming else ())
        if self.site.deep_lanes:
            lasting -= self.deep_lanes.not_next()
        return [name for name in self.site.storage if name in lasting]

    def rests(self, robot: str) -> FrozenSet[int]:
        """Return the nodes where a robot can park or charge, and go back to work from."""
        region, site = self.region(robot), self.site
        if region not in self._rests:
            lanes, start = region[0], self.node(robot)
            is_able = lanes.rests_from(start)
            nodes = (site.places[name].node for name in (*site.parking, *site.chargers))
            self._rests[region] = frozenset(
                node for node in filter(is_able.item, nodes)
                if not would_overfill(self, lanes, robot, start, node))
        return self._rests[region]

    def awaits_person(self, place: str, robot: str) -> bool:
        """Return whether another robot waits for a confirmation at a place."""
        state = self.state
        owner = state.keeper.owner.get(self.site.places[place].node)
        order = None if owner is None else state.live.get(
            state.robots[state.keeper.names[owner]].order_id)
        return order is not None and order.robot != robot and bool(order.wait_ms)

    def failed_robot_of(self, reason: str) -> str:
        """Return the robot of the order that a reason names, if that is out of service."""
        orders = (self.state.live.get(part.args.get('order'))
                  for part in as_reason(reason).parts()) if self.out_of_service else ()
        return next((order.robot for order in orders
                     if order is not None and order.robot in self.out_of_service), '')

    # Times

    def times_s(self, robot: str, places: Iterable[str]) -> Dict[str, float]:
        """Return how long it takes a robot to drive to each place, and to wait for its turn."""
        nodes = {name: self.site.places[name].node for name in places}
        times_s = self.node_times_s(robot, np.array(list(nodes.values()), dtype=int))
        return dict(zip(nodes, times_s.tolist()))

    def node_times_s(self, robot: str, nodes: np.ndarray) -> np.ndarray:
        """Return the same for nodes; robots also take turns at different places of one node."""
        times_s = self.consumption(robot).pace * self.timed_routes(robot).from_node(
            self.node(robot))
        is_asked, places = np.zeros(len(times_s), dtype=bool), self.site.places
        is_asked[nodes] = True
        for order in map(self.state.live.__getitem__, sorted(self.state.engaged)):
            if order.robot != robot and order.robot not in self.out_of_service:
                for name in dict.fromkeys(places_left(order)):
                    if name in places and is_asked[node := places[name].node]:
                        times_s[node] += SWAP_S + self.stays.expected_s(order, name, self.now_ms)
        return times_s[nodes]

    def soonest(self, robot: str, places: Collection[str]) -> List[str]:
        """Return places, the one first that a robot can use soonest."""
        if len(places) < 2:
            return list(places)
        times_s = self.times_s(robot, places)
        return sorted(places, key=times_s.__getitem__)

    def way_s(self, robot: str, start: int, *goals: int) -> float:
        """Return the route cost to the nearest goal; if all are cut off, the cost once open."""
        plain = self.parts.travel.routes
        for routes in (self.routes(robot), plain):
            table = routes.within_budget(*goals)
            way_s = (min(plain.at_most_s(start, goal) for goal in goals) if table is None
                     else table.item(start))
            if way_s < inf:
                return way_s
        return 0.0

    def trip_s(self, robot: str, stops: Sequence[int]) -> float:
        """Return the route cost from a robot along some nodes."""
        return self.to_node_s(robot) + sum(
            self.way_s(robot, *leg) for leg in zip((self.node(robot), *stops), stops))

    def on_open_lanes(self, robots: Sequence[Candidate], goals: Sequence[Nodes],
                      costs_s: np.ndarray) -> np.ndarray:
        """
        Return the route costs of robots (rows) to the nearest of some nodes (columns), corrected.

        costs_s: with all lanes open. They become inf where only other robots can get there. Goals
        that nobody reaches keep their costs, so that their orders are offered and then held.
        """
        columns = [column for column, nodes in enumerate(goals) if nodes]
        if self._are_lanes_open and not self._delays or not columns:
            return costs_s
        flat = np.array([node for nodes in goals for node in nodes])
        first = np.cumsum([0, *(len(goals[column]) for column in columns[:-1])])

        def reaches(robot: str, node: int) -> np.ndarray:
            return np.logical_or.reduceat(self.lanes(robot).usable_from(node)[flat], first)
        anybody = np.any([reaches(names[0], self.node(names[0])) for names in self.regions()], 0)
        result, rows_of = costs_s.copy(), defaultdict(list)
        for row, robot in enumerate(robots):
            lanes = self.lanes(robot.name)
            rows_of[lanes, lanes.reach.component(robot.node)].append(row)
        for (lanes, _), rows in rows_of.items():
            starts = np.array([robots[row].node for row in rows])
            able, own_s = reaches(robots[rows[0]].name, starts[0]), result[np.ix_(rows, columns)]
            for index in np.flatnonzero(able)[:_EXACT_GOALS].tolist():
                table = lanes.routes_with(self._delays).within_budget(*goals[columns[index]])
                if table is not None:
                    own_s[:, index] = np.maximum(own_s[:, index], table[starts])
            result[np.ix_(rows, columns)] = np.where(anybody & ~able, inf, own_s)
        return result
